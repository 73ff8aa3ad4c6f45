// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Assert.h"

#include <array>
#include <cstdint>
#include <initializer_list>

// Why a server did what it did: one reason for each thing done, with the deciding values. raftcore/explain has one row
// for each reason, with its rules, its weight and its words.

namespace raft {

/// What was done and why. The comments name the values, in order.
enum class Reason : std::uint8_t {
    termAdopted,          ///< old term, new term
    leaderSteppedDown,    ///< new term
    candidateGaveUp,      ///< new term, 1 if it was only a pre-candidate
    candidateFoundLeader, ///< leader, term, 1 if it was only a pre-candidate
    electionStarted,      ///< new term, votes needed, votes needed from outgoing voters or 0
    electionRestarted,    ///< new term, votes needed, votes needed from outgoing voters or 0
    votesRequested,       ///< last log index, last log term
    voteRefusedOldTerm,   ///< candidate's term, own term
    voteRefusedGiven,     ///< candidate voted for, term
    voteRefusedLog,       ///< candidate's last term, candidate's last index, own last term, own last index
    voteGranted,          ///< candidate's last term, candidate's last index, own last term, own last index
    voteGrantedAgain,     ///< term
    voteReceived,         ///< votes now, votes needed, the same two for outgoing voters or 0
    voteDenied,           ///< votes now, votes needed, the same two for outgoing voters or 0
    electionWon,          ///< term, votes, votes from outgoing voters, number of outgoing voters
    noOpAppended,         ///< index, term
    appendRefusedOldTerm, ///< leader's term, own term
    secondLeader,         ///< the other leader, term
    appendRefusedMissing, ///< prevLogIndex, prevLogTerm, own last index
    appendRefusedTerm,    ///< prevLogIndex, prevLogTerm, own term there
    conflictNamed,        ///< conflictIndex, conflictTerm
    logsAgree,            ///< index up to which logs agree, own snapshot's last index or 0
    entriesDeleted,       ///< first index, last index, own term at the first, leader's term there
    entriesAppended,      ///< first index, last index
    entriesKnown,         ///< first index, last index, own snapshot's last index or 0
    commitFollowed,       ///< old commitIndex, new commitIndex, leaderCommit
    leaderHeard,          ///< leader, term
    replyLate,            ///< reply's term, own term
    voteReplyUnneeded,    ///< own term
    refusalOutdated,      ///< refused prevLogIndex, nextIndex
    matchAdvanced,        ///< peer, old matchIndex, new matchIndex
    matchConfirmed,       ///< peer, matchIndex
    nextSteppedBack,      ///< peer, old nextIndex, new nextIndex
    nextSkippedBack,      ///< peer, old nextIndex, new nextIndex, term found there
    commitAdvanced,       ///< old commitIndex, new commitIndex, outgoing voters that hold it, number of outgoing voters
    commitHeldBack,       ///< index, its term, own term
    heartbeatsSent,       ///< term
    entriesSent,          ///< peer or 0 for several, first index, last index
    entriesRepeated,      ///< last index of the leader's log
    commandAppended,      ///< index, term
    commandRefused,       ///< known leader or 0
    entriesApplied,       ///< first index, last index
    stateWritten,         ///< term, last index, candidate voted for or 0
    restarted,            ///< term, last index, snapshot's last index or 0, candidate voted for or 0
    timeoutWithoutEffect, ///< why (0 leader, 1 non-voter, 2 snapshot, 3 configuration not applied, 4 disk full)
    heartbeatWithoutEffect, ///< nothing
    voteHeldOff,            ///< asked term, known leader, time since it was heard, shortest election timeout
    preVoteStarted,         ///< asked term, votes needed, votes needed from outgoing voters or 0
    preVoteGranted,         ///< asked term
    preVoteRefusedTerm,     ///< asked term, own term
    preVoteRefusedGiven,    ///< candidate voted for, term
    preVoteRefusedLog,      ///< asker's last term, asker's last index, own last term, own last index
    preVoteRefusedLeader,   ///< asked term, known leader, time since it was heard, shortest election timeout
    preVoteReceived,        ///< votes now, votes needed, the same two for outgoing voters or 0
    preVoteDenied,          ///< votes now, votes needed, the same two for outgoing voters or 0
    electionAfterPreVote,   ///< new term, votes needed, votes needed from outgoing voters or 0
    quorumLost,             ///< term, time since a majority was heard, which majority (0 all, 1 new, 2 outgoing voters)
    transferStarted,        ///< target, its matchIndex, own last index
    transferSent,           ///< target, last index
    transferGivenUp,        ///< target, time since it began; 0 if the target is no longer a voter
    electionTransferred,    ///< new term, votes needed, votes needed from outgoing voters or 0
    timeoutNowOutdated,     ///< its term, own term
    timeoutNowIgnored,      ///< why (0 leader, 1 non-voter, 2 snapshot, 3 configuration not applied, 4 disk full)
    commandHeldBack,        ///< target
    snapshotTaken,          ///< lastIncludedIndex, lastIncludedTerm, entries discarded, bytes
    snapshotRefusedOldTerm, ///< leader's term, own term
    snapshotKnown,          ///< lastIncludedIndex, own commitIndex
    chunkStored,            ///< offset, bytes there now, lastIncludedIndex
    chunkMisplaced,         ///< offset, bytes there, lastIncludedIndex
    snapshotInstalled,      ///< lastIncludedIndex, lastIncludedTerm, bytes, old commitIndex
    suffixKept,             ///< lastIncludedIndex, last index
    logDiscarded,           ///< lastIncludedIndex, old last index
    snapshotApplied,        ///< lastIncludedIndex
    chunkSent,              ///< peer, lastIncludedIndex, bytes sent with it, total bytes
    snapshotAccepted,       ///< peer, matchIndex
    chunkReplyOutdated,     ///< answered offset, awaited offset
    readByLease,            ///< index, time left of the lease
    readRefused,            ///< known leader or 0
    readForwarded,          ///< leader
    readKnown,              ///< follower that asks
    readIndexLearned,       ///< readIndex, own lastApplied
    readAwaitsCommit,       ///< term
    readIndexNoted,         ///< index, round
    roundBegun,             ///< round
    roundConfirmed,         ///< round, 1 when it renews a lease
    readAnswered,           ///< index, how (0 after a round, 1 by lease, 2 on a follower)
    readIndexSent,          ///< follower, readIndex
    readsFailed,            ///< how many
    voteHeldAfterRestart,   ///< asked term, time left
    clientAsks,             ///< server, how it reads (ReadMode), serial, session
    clientRetries,          ///< server, attempt, serial, session
    clientEnqueues,         ///< nothing
    commandKnown,           ///< index, session, serial, 1 if its answer is kept
    clientAnswered,         ///< server, request, index, how it reads (ReadMode)
    clientRefused,          ///< server, known leader or 0, server that the client tries next or 0 for any
    clientExpired,          ///< server, request, index
    clientIgnores,          ///< server
    requestKnown,           ///< client (see clientParty)
    readBehind,             ///< client (see clientParty), index that it has seen, own lastApplied
    changeRefused,          ///< why (ChangeRefusal), known leader or 0, 1 with applyTimeConfiguration
    catchUpBegan,           ///< voters wanted, own last index
    catchUpDone,            ///< rounds, index
    catchUpGivenUp,         ///< rounds, duration of the last, how many joined for it and leave again
    configurationAppended,  ///< index, 1 if joint, 2 if left only on request, kind of change (ChangeStep)
    configurationAdopted,   ///< index
    configurationRolledBack, ///< its index, index of the one in force again
    leaderRemoved,           ///< term, index of the configuration
    commandWithoutRoom,      ///< nothing
    entriesWithoutRoom,      ///< first index, last index
    snapshotWithoutRoom,     ///< lastIncludedIndex
    answerOfEarlierLife,     ///< sender, index of the configuration with which it joined again
    pipelineOpened,          ///< peer, window
    pipelineBroken,          ///< peer, refused prevLogIndex, old nextIndex, new nextIndex
    sentAhead,               ///< first index that its own disk does not hold yet, last index sent
    writeGathered,           ///< nothing
    commandRefusedFull,      ///< uncommitted entries of its term, their limit
    configurationProposed,   ///< index, 1 if joint, 2 if left only on request, kind of change (ChangeStep)
    configurationAwaited,    ///< index
    configurationEnforced,   ///< index
    configurationDropped,    ///< its index, index of the one in force
    removedHelps,            ///< the candidate that was denied
    electionLeftToOthers,    ///< own priority, priority waited for, priority waited for from now on
    peerWithoutRoom,         ///< the server whose disk is full
    readRepeated,            ///< leader, how many reads
    readIndexRefused,        ///< asker's term, own term
    readReplyUnneeded,       ///< why (0 the read has ended, 1 its index is known, 2 this server leads)
    readDropped,             ///< the server that no longer leads
    clientOpens,             ///< server
    outcomeUnknown,          ///< server, server that the client tries next or 0 for any
    refusalBelowMatch,       ///< refused prevLogIndex, matchIndex
    readLocally,             ///< own lastApplied
    answerKnown,             ///< 1 if granted, 1 for an answer to PreVote
    clientSentOn,            ///< server, attempt, serial, session
    leaderWithoutRoom,       ///< term
    termReported,            ///< old term, new term
    roleReported,            ///< new role (Role), term
    voteReported,            ///< candidate or 0, term
    entriesReported,         ///< first index, last index
    deletionReported,        ///< first index, last index
    commitReported,          ///< old commitIndex, new commitIndex
    appliedReported,         ///< old lastApplied, new lastApplied
    ruleLeftOut,             ///< the mistake (Defect)
    ownEntriesDropped,       ///< first index, last index
    end,                     ///< the number of reasons
};

inline constexpr auto kReasons = static_cast<std::size_t>(Reason::end);

/// A reason with its deciding values.
struct Because {
    Reason reason{};
    std::array<std::uint64_t, 4> values{};
    bool operator==(const Because&) const = default;
};

/// The reasons of one event, in order; of fixed capacity, so that recording them allocates nothing.
class ReasonList {
public:
    /// Adds a reason. Once the list is full, further reasons are dropped.
    void add(Reason reason, std::initializer_list<std::uint64_t> values = {}) {
        if (size_ == kRoom)
            return;
        Because& because = items_[size_++];
        because.reason = reason;
        RAFT_ASSERT(values.size() <= because.values.size());
        because.values = {};
        std::size_t i = 0;
        for (const auto value : values)
            because.values[i++] = value;
    }
    void add(const Because& because) {
        if (size_ < kRoom)
            items_[size_++] = because;
    }
    void clear() { size_ = 0; }
    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] const Because* begin() const { return items_.data(); }
    [[nodiscard]] const Because* end() const { return items_.data() + size_; }

private:
    static constexpr std::size_t kRoom = 24;
    std::size_t size_ = 0;
    std::array<Because, kRoom> items_;
};

} // namespace raft
