// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/Proof.h"
#include "raftcore/explore/Task.h"
#include "raftcore/protocol/Rule.h"

#include <memory>
#include <string_view>

// Could these logs occur? Answered by construction: who led each term, with which log, and who voted.

namespace raft::explore {

/// For each server from S1 on, the terms of its entries from index 1 on.
using LogTable = std::vector<std::vector<Term>>;

inline constexpr std::size_t kMostTableServers = 9;
inline constexpr std::size_t kMostTableEntries = 24;
inline constexpr Term kHighestTableTerm = 30;

/// An error that names the server, the index and what is allowed, unless the table is within those limits.
Expected<void> validate(const LogTable& table);

/// The logs of Figure 7: the leader, then (a) to (f).
LogTable figure7();
/// The logs of a cluster; an error if they do not fit into a table, or begin after a snapshot.
Expected<LogTable> tableOf(const Cluster& cluster);
/// Reads one log per line: "S1: 1 1 2", or just the terms, separated by spaces, commas, semicolons, bars or tabs. A
/// line with only a label or "-" is an empty log. An error names the line, or the cell.
Expected<LogTable> tableFrom(std::string_view text);
/// The table as lines that `tableFrom` reads: "S1: 1 1 2".
std::string textOf(const LogTable& table);
/// A cluster that starts with these logs; an error if no cluster may, because they break Log Matching.
Expected<ClusterConfiguration> clusterWith(const LogTable& table);

struct TableCell {
    ServerId server = 0;
    Index index = 0;
    bool operator==(const TableCell&) const = default;
};

struct OccurrenceReply {
    enum class Verdict : std::uint8_t { searching, yes, no, unknown };
    Verdict verdict = Verdict::searching;
    /// "Yes, in 14 steps", or "No: S1 and S5 would share entry 3, but not entry 2".
    Text brief{};
    /// "3 elections, 7 commands, and followers accept entries 4 times", or the rule in a sentence.
    Text detail{};
    /// With `no`: what forbids them, as a property or a rule, and the cells that show it.
    std::optional<Property> property{};
    std::optional<Rule> rule{};
    std::vector<TableCell> cells{};
    /// With `yes`: a new cluster with empty logs, and the run that leads from it to the table. Its steps are grouped: a
    /// whole election is one, and so is a follower that accepts entries.
    ClusterConfiguration cluster{};
    Shared<Proof> proof{};
    /// With `yes`: the run in at most six scenes, for a storyboard. Each ends at the moment of one of the proof's
    /// captions.
    std::vector<Caption> scenes{};
};

class Occurrence final : public Task {
public:
    /// The table must be valid. Takes no time; all work is done in `advance`.
    explicit Occurrence(LogTable table);
    ~Occurrence() override;

    bool advance(std::size_t effort, const Workers& workers) override;
    [[nodiscard]] OccurrenceReply reply() const;

private:
    class Work;
    std::unique_ptr<Work> work_;
};

} // namespace raft::explore
