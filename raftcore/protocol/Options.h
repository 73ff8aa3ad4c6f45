// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"
#include "raftcore/values/Hash.h"

#include <cstddef>
#include <cstdint>
#include <vector>

// Options that extend or change the protocol of Figure 2, and classic mistakes to inject.

namespace raft {

inline constexpr std::uint32_t kMaximumEntriesPerMessage = 1000;

/// The highest allowed number of AppendEntries with entries in flight to one follower.
inline constexpr std::uint32_t kMaximumWindow = 1000;
/// The highest allowed limit on bytes of entries, per message or in flight to one follower.
inline constexpr std::uint32_t kMaximumByteLimit = 1'000'000'000;
/// The highest allowed limit on a leader's uncommitted entries.
inline constexpr std::uint32_t kMaximumUncommitted = 1'000'000;

/// The highest allowed number of entries between snapshots.
inline constexpr std::uint32_t kMaximumSnapshotEntries = 1'000'000;
/// The largest allowed chunk of a snapshot in one message, in bytes.
inline constexpr std::uint32_t kMaximumChunkBytes = 1'000'000;

/// When servers take snapshots of their state machines and discard the log entries that they cover (§7).
struct SnapshotOptions {
    /// Whether they take snapshots at all.
    bool on = false;
    /// How many applied entries trigger the next snapshot; 0 means only on request. At most kMaximumSnapshotEntries.
    std::uint32_t everyEntries = 100;
    /// How many bytes of a snapshot one InstallSnapshot carries; from 1 to kMaximumChunkBytes.
    std::uint32_t chunkBytes = 1'000;
    /// How many entries the log keeps although a snapshot covers them, so that followers which lag a little need no
    /// snapshot. At most kMaximumSnapshotEntries.
    std::uint32_t keepEntries = 0;
    /// See Hasher::addFields.
    static constexpr std::size_t kEarlyFields = 3;
    bool operator==(const SnapshotOptions&) const = default;
};

/// Features of the protocol that can be switched on and off. The defaults are the preset `paper-basic`: Figure 2 alone.
struct Options {
    /// A new leader appends a no-op entry of its term (§8).
    bool noOp = false;
    /// The most entries per AppendEntries while `batching` is off; from 1 to kMaximumEntriesPerMessage.
    std::uint32_t entriesPerMessage = 1;
    /// A refusal says where the leader should look next, so that nextIndex skips whole terms (§5.3, last paragraphs).
    bool acceleratedBackoff = false;
    /// A server that has heard from a leader within the shortest election timeout ignores RequestVote (§6, last
    /// paragraph).
    bool leaderStickiness = false;
    /// Before it campaigns, a server asks whether it could win, without changing terms (dissertation, section 9.6).
    bool preVote = false;
    /// A leader that has not heard from a majority for the shortest election timeout steps down (dissertation, section
    /// 6.2).
    bool checkQuorum = false;
    /// A leader can transfer its leadership on request (dissertation, section 3.10).
    bool leadershipTransfer = false;
    /// Servers replace old log entries by snapshots (§7).
    SnapshotOptions snapshots;
    /// Reads need no log entry once a majority has confirmed who leads (§8; dissertation, section 6.4).
    bool readIndex = false;
    /// Leaders can answer reads at once while no other leader can have been elected (dissertation, section 6.4.1).
    /// Needs checkQuorum and leaderStickiness.
    bool leaseReads = false;
    /// The load's clients have sessions and number their commands, so that each command is executed once, however often
    /// it is sent (§8).
    bool sessions = false;
    /// The configuration can change by joint consensus (§6).
    bool jointConsensus = false;
    /// The configuration can change by one server at a time (dissertation, section 4.1).
    bool singleServerChanges = false;
    /// A server whose election timer runs out lets voters with a higher priority campaign first. It waits for the
    /// highest priority at first; each timeout without a leader lowers that to the next one among the voters.
    bool electionPriority = false;
    /// A configuration takes effect on a server when its entry is applied there, not as soon as it is in the log, and
    /// no change starts before the previous one is applied. One production system works this way. Do not switch this in
    /// a cluster whose configuration has changed.
    bool applyTimeConfiguration = false;
    // In the limits below, 0 means no limit; files write it as false.
    /// The most AppendEntries with entries in flight to one follower whose log is known to agree; when off, each waits
    /// for the answer to the previous one (dissertation, section 10.2.2). At most kMaximumWindow.
    std::uint32_t pipelining = 0;
    /// The most entries per AppendEntries when several have accumulated; replaces entriesPerMessage. Writes are batched
    /// too: whatever a server has to write while its disk is busy shares the next write, unless `asyncWrites` lets it
    /// start at once (dissertation, section 10.2.2). At most kMaximumEntriesPerMessage.
    std::uint32_t batching = 0;
    /// The most bytes of entries per AppendEntries; the first entry is always sent. At most kMaximumByteLimit.
    std::uint32_t bytesPerMessage = 0;
    /// With `pipelining`: a follower is sent no more entries while this many bytes of them are in flight to it. At most
    /// kMaximumByteLimit.
    std::uint32_t inFlightBytes = 0;
    /// A leader refuses commands while this many entries of its term are uncommitted. At most kMaximumUncommitted.
    std::uint32_t uncommittedEntries = 0;
    /// A leader sends entries while its own disk is still writing them, and counts its own copy once it is written
    /// (dissertation, section 10.2.1); several writes can be in flight.
    bool asyncWrites = false;
    /// A leader whose disk is full steps down, and a server with a full disk does not campaign, so that one with room
    /// leads. Several production systems have such a switch.
    bool stepDownWhenFull = false;

    /// See Hasher::addFields.
    static constexpr std::size_t kEarlyFields = 21;
    bool operator==(const Options&) const = default;
};

/// The range of a numeric option. It starts at 0, which files write as false, if the option can be off.
struct OptionRange {
    std::uint32_t least = 0;
    std::uint32_t most = 0;
};

/// Calls `visit(name, option, change, range)` for each option, in the order of files: its name in files, its value, the
/// member of the same name in `set` (a change of options, or other options), and its range if it is a number.
template <typename Values, typename Set, typename Visit>
void forEachOption(Values& options, Set& set, const Visit& visit) {
    const auto on = [&visit](const char* name, auto& option, auto& change) {
        visit(name, option, change, OptionRange{});
    };
    visit("entriesPerMessage", options.entriesPerMessage, set.entriesPerMessage,
          OptionRange{1, kMaximumEntriesPerMessage});
    on("noOp", options.noOp, set.noOp);
    on("acceleratedBackoff", options.acceleratedBackoff, set.acceleratedBackoff);
    on("leaderStickiness", options.leaderStickiness, set.leaderStickiness);
    on("preVote", options.preVote, set.preVote);
    on("checkQuorum", options.checkQuorum, set.checkQuorum);
    on("leadershipTransfer", options.leadershipTransfer, set.leadershipTransfer);
    on("readIndex", options.readIndex, set.readIndex);
    on("leaseReads", options.leaseReads, set.leaseReads);
    on("sessions", options.sessions, set.sessions);
    on("jointConsensus", options.jointConsensus, set.jointConsensus);
    on("singleServerChanges", options.singleServerChanges, set.singleServerChanges);
    on("applyTimeConfiguration", options.applyTimeConfiguration, set.applyTimeConfiguration);
    on("electionPriority", options.electionPriority, set.electionPriority);
    on("asyncWrites", options.asyncWrites, set.asyncWrites);
    on("stepDownWhenFull", options.stepDownWhenFull, set.stepDownWhenFull);
    visit("pipelining", options.pipelining, set.pipelining, OptionRange{0, kMaximumWindow});
    visit("batching", options.batching, set.batching, OptionRange{0, kMaximumEntriesPerMessage});
    visit("bytesPerMessage", options.bytesPerMessage, set.bytesPerMessage, OptionRange{0, kMaximumByteLimit});
    visit("inFlightBytes", options.inFlightBytes, set.inFlightBytes, OptionRange{0, kMaximumByteLimit});
    visit("uncommittedEntries", options.uncommittedEntries, set.uncommittedEntries,
          OptionRange{0, kMaximumUncommitted});
    on("snapshots", options.snapshots, set.snapshots);
}

/// Checks that all values are allowed; the error names the first field that is not, and its range.
Expected<void> validate(const Options& options);
/// The same for one server's own options.
Expected<void> validateOwn(const Options& options);

/// The names of the presets, from the fewest features to the most.
const std::vector<const char*>& presetNames();
/// The features of the preset at `position` in presetNames().
Options presetAt(std::size_t position);

} // namespace raft
