// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/ClusterConfiguration.h"
#include "raftcore/simulation/Event.h"

#include <QString>
#include <optional>
#include <string>
#include <vector>

/// `raftarium explore`.
namespace raftarium {

/// The seeds from `first` to `last`, both included.
struct SeedRange {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
};

struct ExploreArguments {
    /// The starting point, unless a file gives it; must be valid.
    raft::ClusterConfiguration configuration{};
    /// The run from which the search starts; empty for a new cluster.
    QString file{};
    /// Its branch; empty means the first.
    std::string branch{};
    /// The moment of that run, by at most one of them; with neither, its end.
    std::optional<raft::EventIndex> atEvent{};
    std::optional<raft::Time> atTime{};
    /// The rules that all servers of the file also leave out from that moment on.
    raft::Defects defects{};
    /// What to look for, as it was typed: it can name servers, so it is read once the cluster is known.
    std::string until = "broken";
    /// "winners" or "entries", to ask about the moment instead; `term` is the one to win, or 0 for the next election.
    std::string ask{};
    raft::Term term = 0;
    bool asksSince = false;
    /// Lists that change the usual limits, in order.
    std::vector<std::string> allowed{};
    std::optional<std::uint64_t> states{};
    /// In bytes.
    std::optional<std::uint64_t> memory{};
    std::optional<double> seconds{};
    /// 0 means one for each core.
    std::size_t threads = 0;
    /// The seeds of random runs to try instead of a search.
    std::optional<SeedRange> walk{};
    /// Where to write the run that was found; empty for nowhere.
    QString path{};
    bool asJson = false;
};

struct Option;
/// The options that only `explore` has. They store their values in `to`, which must outlive them.
std::vector<Option> exploreOptions(ExploreArguments& to);

/// Searches, or tries random runs, and prints the result. Returns the exit status: 1 if it found a run, 0 if there is
/// none within what was allowed, 3 if it was stopped before it knew, 2 for bad input.
int exploreRuns(const ExploreArguments& arguments);

} // namespace raftarium
