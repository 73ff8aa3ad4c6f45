// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Configuration.h"
#include "raftcore/protocol/Log.h"
#include "raftcore/protocol/Snapshot.h"
#include "raftcore/values/Boxed.h"

#include <algorithm>
#include <optional>
#include <vector>

// The full state of a server (Figure 2, "State"), including what the features beyond Figure 2 add.

namespace raft {

/// A server's current role (§5.1; dissertation, section 9.6).
enum class Role : std::uint8_t {
    follower,
    preCandidate, ///< asks whether it could win an election (option preVote)
    candidate,
    leader,
};

/// The role's name in files: "follower", "preCandidate", "candidate", "leader".
const char* roleName(Role role);

/// What must survive a crash (Figure 2, persistent state).
struct PersistentState {
    /// The latest term that the server has seen; 0 at first, never decreases.
    Term currentTerm = 0;
    /// The candidate that this server voted for in this term; 0 if none.
    ServerId votedFor = 0;
    /// The log; after a snapshot, the part that follows it.
    Log log;
    /// The latest snapshot; none at first. Invariant: the log holds every entry after it, and at most
    /// SnapshotOptions::keepEntries of the entries that it covers (§7).
    Shared<Snapshot> snapshot;
    /// The index of the latest configuration that took effect under the option applyTimeConfiguration; 0 if none. A
    /// restarted server does not know what is committed, but must not go back to a configuration whose servers may be
    /// gone by now.
    Index appliedConfiguration = 0;
    bool operator==(const PersistentState&) const = default;
    /// The last index that the snapshot covers; 0 if there is none.
    [[nodiscard]] Index snapshotIndex() const { return snapshot ? snapshot->lastIncludedIndex : 0; }
};

/// An AppendEntries with entries that is in flight in a leader's pipeline.
struct SentEntries {
    Index lastIndex = 0;
    std::uint64_t bytes = 0;
    bool operator==(const SentEntries&) const = default;
};

/// What a leader knows of one other server (Figure 2, volatile state on leaders).
struct Progress {
    ServerId peer = 0;
    /// Index of the next entry to send; always above matchIndex.
    Index nextIndex = 1;
    /// The highest index known to be replicated; never decreases within a term.
    Index matchIndex = 0;
    /// Last index of the entries in flight; 0 when there are none, and while pipelining.
    Index awaitedIndex = 0;
    /// The local time of its last answer in this term; initially the time of the leader's election.
    Time heardAt = 0;
    /// The snapshot being sent to it, or none. Stays the same until all of it has arrived.
    Shared<Snapshot> snapshot{};
    /// The offset of the chunk in flight, in bytes from the snapshot's beginning.
    std::uint64_t snapshotOffset = 0;
    /// The highest round that it has answered.
    std::uint64_t ackedRound = 0;
    /// The index of the configuration with which it joined in this term; 0 if it was a member at the election. Answers
    /// that name a different index are from before it was removed and added again; its disk may have held more.
    Index memberSince = 0;
    /// True while several AppendEntries may be in flight to it: nextIndex then advances when they are sent, and
    /// awaitedIndex is 0 (option pipelining).
    bool isPipelined = false;
    /// The messages in flight in the pipeline, by ascending index, all above matchIndex.
    std::vector<SentEntries> underWay{};
    bool operator==(const Progress&) const = default;
    /// True while the leader, without a pipeline, waits for an answer before it sends more.
    [[nodiscard]] bool awaitsAnswer() const { return awaitedIndex != 0 || snapshot; }
};

/// A write that was issued and is not yet durable.
struct PendingWrite {
    std::uint64_t number = 0;
    /// The last log index that this write makes durable. Lowered if the log is truncated meanwhile, so that the
    /// completed write never vouches for entries that replaced those written.
    Index lastIndex = 0;
    bool operator==(const PendingWrite&) const = default;
};

/// A read without a log entry that this server is handling (§8; dissertation, section 6.4).
struct PendingRead {
    /// The number that the asker gave it.
    std::uint64_t read = 0;
    /// The follower that asks for its client; 0 for this server's own client.
    ServerId from = 0;
    /// The read can be answered once all entries up to here are applied; 0 while that is not known.
    Index index = 0;
    /// The round that must be confirmed first; 0 if none, or not known yet.
    std::uint64_t round = 0;
    /// The local time at which this server last asked the leader about it; 0 if it never did.
    Time askedAt = 0;
    bool operator==(const PendingRead&) const = default;
};

/// How a leader knows that it still leads (dissertation, section 6.4).
struct Leadership {
    /// The number of the last round of heartbeats started to confirm it.
    std::uint64_t round = 0;
    /// The last round that a majority answered.
    std::uint64_t confirmed = 0;
    /// When the last round started.
    Time roundBegan = 0;
    /// When the latest confirmed round started, and the lease with it; none before, and after the lease was ended.
    std::optional<Time> leaseBegan{};
    /// Rounds up to this one give no lease.
    std::uint64_t leaselessUpTo = 0;
    bool operator==(const Leadership&) const = default;
};

/// A configuration and the index of its log entry; 0 for the cluster's initial configuration.
struct ConfigurationAt {
    Index index = 0;
    Configuration configuration;
    bool operator==(const ConfigurationAt&) const = default;
};

/// A change of the configuration that waits until its new voters have caught up (§6; dissertation, section 4.2.1).
struct PendingChange {
    /// The configuration to reach.
    Configuration target;
    /// By joint consensus; else by a single-server change.
    bool joint = true;
    /// The number of the catch-up round, from 1, and when it started.
    std::uint32_t round = 1;
    Time roundBegan = 0;
    /// The round ends when all new voters hold the entries up to here.
    Index roundEnd = 0;
    /// The servers that became learners for this change; they leave again if it is given up.
    ServerSet joining;
    /// True if it was given up and the servers that joined for it have yet to leave.
    bool isGivenUp = false;
    bool operator==(const PendingChange&) const = default;
};

/// Dissertation, section 4.2.1: after this many rounds, or election timeouts in one round, the leader gives up on a
/// server that still lags.
inline constexpr std::uint32_t kMaximumRounds = 10;

/// Why a leader does not start a configuration change.
enum class ChangeRefusal : std::uint8_t {
    none,        ///< it can start
    noLeader,    ///< this server does not lead
    pending,     ///< an earlier change is not committed yet
    tooEarly,    ///< the leader has not committed an entry of its own term yet (2015)
    tooMany,     ///< more than one voter would change at once
    noVoters,    ///< there would be no voters
    unchanged,   ///< it is already in force
    noRoom,      ///< its disk is full
    notJoint,    ///< there is no joint configuration to leave
    handingOver, ///< it is transferring its leadership
};

/// The kind of change that a configuration entry belongs to.
enum class ChangeStep : std::uint8_t {
    learners, ///< only learners come or go
    joint,    ///< joint consensus: into the joint configuration, or out of it
    single,   ///< one voter comes or goes
};

/// The full state of a server. Anyone can read it; only `Server` changes it.
struct ServerState {
    ServerId id = 0;
    PersistentState persistent;
    /// Highest index known to be committed; never decreases while the server runs.
    Index commitIndex = 0;
    /// Highest index applied. Invariant: lastApplied ≤ commitIndex.
    Index lastApplied = 0;
    Role role = Role::follower;
    /// The leader of currentTerm; 0 if unknown.
    ServerId leader = 0;
    /// The local time at which this server last heard from a leader; none if it has not since it started.
    std::optional<Time> leaderHeardAt;
    /// The configuration in force: the latest in the log, committed or not (§6). With applyTimeConfiguration, the one
    /// waiting in nextConfiguration is not in force yet.
    Configuration configuration;
    /// The index of its entry; 0 for the cluster's initial configuration.
    Index configurationIndex = 0;
    /// Earlier configurations, oldest first: those that come back into force if entries are deleted, and the last one
    /// applied.
    std::vector<ConfigurationAt> earlierConfigurations;
    /// With applyTimeConfiguration: the latest configuration in the log, while it is not in force yet.
    Boxed<ConfigurationAt> nextConfiguration;
    /// With applyTimeConfiguration: this server is no longer a voter, but refused its vote to a voter that lacks
    /// entries. That voter may not have applied the removal yet and may need this server's vote, so this server
    /// campaigns.
    bool helpsOut = false;
    /// A leader's change while its new voters catch up.
    Boxed<PendingChange> pendingChange;
    /// With electionPriority: this server campaigns only if its priority is at least this. None until the first timeout
    /// without a leader; that means the highest priority of all voters.
    std::optional<std::uint32_t> targetPriority;
    /// The votes for this candidate (its own once durable) or the pre-votes for this pre-candidate; empty in other
    /// roles.
    ServerSet votesGranted;
    /// The servers that refused this candidate a vote in this term, or this pre-candidate a pre-vote.
    ServerSet votesDenied;
    /// What a leader knows of the other servers, in ascending order; empty in other roles.
    std::vector<Progress> peers;
    /// The server to which a leader is transferring its leadership; 0 if none, and in other roles.
    ServerId transferTarget = 0;
    /// How a leader knows that it still leads; reset in other roles.
    Leadership leadership;
    /// Reads that are not answered yet, oldest first.
    std::vector<PendingRead> reads;
    /// This server grants no vote before this time, unless that is 0: it may have supported a leader's lease before it
    /// restarted (option leaseReads).
    Time votesFrom = 0;
    /// The part of a leader's snapshot received so far, or none.
    Boxed<PartialSnapshot> receiving;
    /// Entries up to here are on this server's own disk.
    Index durableIndex = 0;
    /// Number of writes issued since the start.
    std::uint64_t writesIssued = 0;
    /// Writes in flight, oldest first.
    std::vector<PendingWrite> pendingWrites;
    /// True while the disk has no room for new entries. Term and vote are overwritten in place, so they always fit.
    bool diskFull = false;
    /// How many votes this candidate has counted twice; 0 unless it makes that mistake (Defect::countReplies).
    std::uint64_t repeatedVotes = 0;
    /// With Defect::writeOnlyCommitted: the entries up to here came from the disk at the start. Otherwise 0.
    Index loadedIndex = 0;
    /// With Defect::writeVoteBeforeTerm: the previous term, until something shows that the new one was written.
    Term termBeforeWrite = 0;

    /// See Hasher::addFields.
    static constexpr std::size_t kEarlyFields = 26;
    bool operator==(const ServerState&) const = default;
    /// The last committed entry that the log holds: commitIndex, or the log's end if that is lower. It is lower only if
    /// a rule was left out and committed entries were deleted; see Defect.
    [[nodiscard]] Index committedEnd() const { return std::min(commitIndex, persistent.log.lastIndex()); }
    /// The last applied entry that the log holds; as above.
    [[nodiscard]] Index appliedEnd() const { return std::min(lastApplied, persistent.log.lastIndex()); }
    /// The last entry that a snapshot can cover: applied and committed.
    [[nodiscard]] Index settledEnd() const { return std::min(lastApplied, committedEnd()); }
    [[nodiscard]] std::uint64_t hash() const;
    /// The servers that a leader knows to hold the entry at `index` on their disks.
    [[nodiscard]] ServerSet holdersOf(Index index) const;
    /// What a leader knows of `peer`; null if this server does not lead or has no such peer.
    [[nodiscard]] const Progress* progressOf(ServerId peer) const;
};

} // namespace raft
