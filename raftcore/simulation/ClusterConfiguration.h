// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Behaviour.h"
#include "raftcore/protocol/Defect.h"
#include "raftcore/protocol/Options.h"
#include "raftcore/protocol/Server.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "raftcore/simulation/environment/Load.h"
#include "raftcore/simulation/environment/Timing.h"
#include "raftcore/simulation/environment/Weather.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

// What a cluster starts from: its servers and their logs, the seed, protocol options, defects and times.

namespace raft {

/// The largest number of servers that a cluster starts with.
inline constexpr std::size_t kMaximumServers = 101;
/// The largest seed: 2^53 − 1, which every JSON reader represents exactly.
inline constexpr std::uint64_t kMaximumSeed = (std::uint64_t{1} << 53) - 1;
/// The largest term at the start.
inline constexpr Term kMaximumStartTerm = (std::uint64_t{1} << 53) - 1;

/// The last entry that a snapshot can cover at the start.
inline constexpr Index kMaximumStartIndex = 1'000'000;

/// A snapshot on a server's disk at the start.
struct StartingSnapshot {
    /// The last entry that it covers, from 1 on, and that entry's term.
    Index lastIncludedIndex = 0;
    Term lastIncludedTerm = 0;
    /// The state machine's keys and their values.
    std::map<std::string, std::string> keys{};
    bool operator==(const StartingSnapshot&) const = default;
};

/// How one server starts.
struct StartingServer {
    ServerId id = 0;
    /// Its display name; empty means "S" and its number.
    std::string name;
    /// Absent means the last term of the log, or 0.
    std::optional<Term> currentTerm;
    /// The vote in currentTerm; 0 means none.
    ServerId votedFor = 0;
    /// The log's entries from index 1, or after the snapshot.
    std::vector<Entry> log;
    /// False for a learner.
    bool voting = true;
    bool stopped = false;
    /// From 0 to kMaximumPriority: with the option electionPriority, servers of the highest priority campaign first.
    /// Servers added later start with 0.
    std::uint32_t priority = 0;
    std::optional<StartingSnapshot> snapshot{};
    /// The last index that it knows to be committed, and has applied; raised to the snapshot's last index if it is
    /// lower.
    Index commitIndex = 0;
    /// Where its options differ from the cluster's.
    action::SetOptions options{};
    /// The rules that it leaves out, where they are not those of the whole cluster.
    std::optional<Defects> defects{};
    /// True for a guest: a server that is computed externally, and that we only observe.
    bool guest = false;
    /// False for a guest whose state is unknown at the start.
    bool known = true;
    bool operator==(const StartingServer&) const = default;

    /// The last entry that its snapshot covers; 0 if there is none.
    [[nodiscard]] Index covered() const { return snapshot ? snapshot->lastIncludedIndex : 0; }
    [[nodiscard]] Index lastIndex() const { return covered() + log.size(); }
    [[nodiscard]] Term lastTerm() const { return termAt(lastIndex()); }
    [[nodiscard]] std::string displayName() const { return name.empty() ? "S" + number(id) : name; }
    /// The term of its entry at `index`, from covered() to lastIndex(); 0 at index 0.
    [[nodiscard]] Term termAt(Index index) const {
        if (index > covered())
            return log[static_cast<std::size_t>(index - covered() - 1)].term;
        return snapshot ? snapshot->lastIncludedTerm : 0;
    }
};

/// How the service and the network treat live servers.
struct Surroundings {
    /// The service takes a snapshot whenever it has applied so many entries; 0 means only on request.
    std::uint32_t snapshotEvery = 0;
    /// How long the service is busy with each entry.
    Time applyPause = 0;
    /// How much later than other lost calls a call to a server that is stopped or cut off returns, at most.
    Time unreachableDelay = 0;
    bool operator==(const Surroundings&) const = default;
};

/// Everything that determines a run, except the user's actions.
struct ClusterConfiguration {
    /// In any order; at least one is a voter.
    std::vector<StartingServer> servers;
    /// From 0 to kMaximumSeed.
    std::uint64_t seed = 0;
    Options options;
    Defects defects;
    Timing timing;
    /// The requests that clients send automatically.
    Load load;
    /// The initial rates of random faults.
    Weather weather;
    /// The simulation's behaviour where no option decides. It stays the same for the whole run.
    Behaviour behaviour = kPresentBehaviour;
    /// True if its guests get inputs: the cluster simulates the network and the clients, and only the servers are
    /// external.
    bool isLive = false;
    /// The server that has just won its currentTerm; 0 if all start as followers.
    ServerId leader = 0;
    /// The last index that is committed, even if no server knows it. The most up-to-date log holds those entries.
    Index committed = 0;
    Surroundings surroundings{};
    bool operator==(const ClusterConfiguration&) const = default;

    /// The position of the first server with the most up-to-date log (§5.4.1).
    [[nodiscard]] std::size_t mostUpToDate() const;
    /// True if it says who leads or what is committed.
    [[nodiscard]] bool tellsPast() const { return leader != 0 || committed != 0; }

    /// `servers` servers (1 to kMaximumServers), numbered from 1, with empty logs and the preset `paper-basic`.
    static ClusterConfiguration ofSize(std::size_t servers, std::uint64_t seed);
};

/// Every problem of a configuration, each with its place as a JSON pointer below `cluster`; empty when it is valid.
/// Among other things, numbers must be unique, terms must not decrease along a log nor exceed currentTerm, and Log
/// Matching must hold. Whether Raft can reach it is a different question (raftcore/check/Reachability.h).
std::vector<Error> problemsOf(const ClusterConfiguration& configuration);

} // namespace raft
