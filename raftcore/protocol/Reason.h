// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/ReasonValues.h"
#include "raftcore/values/Assert.h"

#include <array>
#include <cstdint>
#include <initializer_list>

// Why a server did what it did: one reason for each thing done, with the deciding values. raftcore/explain has one row
// for each reason, with its rules, its weight and its words.

namespace raft {

/// What was done and why. The comments name the values, in order, or the struct of ReasonValues.h that does.
enum class Reason : std::uint8_t {
    termAdopted,             ///< old term, new term
    leaderSteppedDown,       ///< new term
    candidateGaveUp,         ///< of::Withdrawal
    candidateFoundLeader,    ///< of::FoundLeader
    electionStarted,         ///< of::Campaign
    electionRestarted,       ///< of::Campaign
    votesRequested,          ///< of::VoteRequest
    voteRefusedOldTerm,      ///< candidate's term, own term
    voteRefusedGiven,        ///< of::Vote
    voteRefusedLog,          ///< of::LastEntries
    voteGranted,             ///< of::LastEntries
    voteGrantedAgain,        ///< term
    voteReceived,            ///< of::Tally
    voteDenied,              ///< of::Tally
    electionWon,             ///< of::Victory
    noOpAppended,            ///< of::NewEntry
    appendRefusedOldTerm,    ///< leader's term, own term
    secondLeader,            ///< the other leader, term
    appendRefusedMissing,    ///< of::Missing
    appendRefusedTerm,       ///< of::Mismatch
    conflictNamed,           ///< of::Conflict
    logsAgree,               ///< of::Agreement
    entriesDeleted,          ///< of::Deletion
    entriesAppended,         ///< of::Range
    entriesKnown,            ///< of::Range, with the snapshot
    commitFollowed,          ///< of::FollowedCommit
    leaderHeard,             ///< leader, term
    replyLate,               ///< of::Terms
    voteReplyUnneeded,       ///< own term
    refusalOutdated,         ///< refused prevLogIndex, nextIndex
    matchAdvanced,           ///< of::PeerIndex, for matchIndex
    matchConfirmed,          ///< peer, matchIndex
    nextSteppedBack,         ///< of::PeerIndex, for nextIndex
    nextSkippedBack,         ///< of::PeerIndex, for nextIndex, with the term
    commitAdvanced,          ///< of::Commit
    commitHeldBack,          ///< index, its term, own term
    heartbeatsSent,          ///< term
    entriesSent,             ///< of::Sent; peer 0 for several
    entriesRepeated,         ///< last index of the leader's log
    commandAppended,         ///< of::NewEntry
    commandRefused,          ///< of::Redirect
    entriesApplied,          ///< of::Range
    stateWritten,            ///< of::Written
    restarted,               ///< of::Restart
    timeoutWithoutEffect,    ///< of::Why, an ElectionObstacle
    heartbeatWithoutEffect,  ///< nothing
    voteHeldOff,             ///< of::LeaderHeard
    preVoteStarted,          ///< of::Campaign
    preVoteGranted,          ///< asked term
    preVoteRefusedTerm,      ///< asked term, own term
    preVoteRefusedGiven,     ///< of::Vote
    preVoteRefusedLog,       ///< of::LastEntries
    preVoteRefusedLeader,    ///< of::LeaderHeard
    preVoteReceived,         ///< of::Tally
    preVoteDenied,           ///< of::Tally
    electionAfterPreVote,    ///< of::Campaign
    quorumLost,              ///< of::LostQuorum
    transferStarted,         ///< of::Transfer
    transferSent,            ///< target, last index
    transferGivenUp,         ///< of::FailedTransfer; no time if the target is no longer a voter
    electionTransferred,     ///< of::Campaign
    timeoutNowOutdated,      ///< its term, own term
    timeoutNowIgnored,       ///< of::Why, an ElectionObstacle
    commandHeldBack,         ///< target
    snapshotTaken,           ///< lastIncludedIndex, lastIncludedTerm, entries discarded, bytes
    snapshotRefusedOldTerm,  ///< leader's term, own term
    snapshotKnown,           ///< lastIncludedIndex, own commitIndex
    chunkStored,             ///< of::StoredChunk
    chunkMisplaced,          ///< offset, bytes there, lastIncludedIndex
    snapshotInstalled,       ///< of::Installed
    suffixKept,              ///< of::Suffix
    logDiscarded,            ///< of::Suffix, with the old last index
    snapshotApplied,         ///< lastIncludedIndex
    chunkSent,               ///< of::SentChunk
    snapshotAccepted,        ///< peer, matchIndex
    chunkReplyOutdated,      ///< answered offset, awaited offset
    readByLease,             ///< index, time left of the lease
    readRefused,             ///< of::Redirect
    readForwarded,           ///< leader
    readKnown,               ///< follower that asks
    readIndexLearned,        ///< of::ReadIndex
    readAwaitsCommit,        ///< term
    readIndexNoted,          ///< index, round
    roundBegun,              ///< round
    roundConfirmed,          ///< of::Round
    readAnswered,            ///< of::Read
    readIndexSent,           ///< follower, readIndex
    readsFailed,             ///< how many
    voteHeldAfterRestart,    ///< asked term, time left
    clientAsks,              ///< of::Request, with a ReadMode
    clientRetries,           ///< of::Request, with the attempt
    clientEnqueues,          ///< nothing
    commandKnown,            ///< of::Duplicate
    clientAnswered,          ///< of::Answer
    clientRefused,           ///< of::Refusal
    clientExpired,           ///< server, request, index
    clientIgnores,           ///< server
    requestKnown,            ///< client (see clientParty)
    readBehind,              ///< client (see clientParty), index that it has seen, own lastApplied
    changeRefused,           ///< of::RefusedChange, with a ChangeRefusal
    catchUpBegan,            ///< voters wanted, own last index
    catchUpDone,             ///< rounds, index
    catchUpGivenUp,          ///< of::CatchUp; those who joined for it leave again
    configurationAppended,   ///< of::Change, with a ChangeStep
    configurationAdopted,    ///< of::Change, only the index
    configurationRolledBack, ///< its index, index of the one in force again
    leaderRemoved,           ///< term, index of the configuration
    commandWithoutRoom,      ///< nothing
    entriesWithoutRoom,      ///< of::Range
    snapshotWithoutRoom,     ///< lastIncludedIndex
    answerOfEarlierLife,     ///< sender, index of the configuration with which it joined again
    pipelineOpened,          ///< peer, window
    pipelineBroken,          ///< peer, refused prevLogIndex, old nextIndex, new nextIndex
    sentAhead,               ///< of::Range, from the first that its own disk does not hold yet
    writeGathered,           ///< nothing
    commandRefusedFull,      ///< uncommitted entries of its term, their limit
    configurationProposed,   ///< of::Change, with a ChangeStep
    configurationAwaited,    ///< index
    configurationEnforced,   ///< of::Change, only the index
    configurationDropped,    ///< its index, index of the one in force
    removedHelps,            ///< the candidate that was denied
    electionLeftToOthers,    ///< own priority, priority waited for, priority waited for from now on
    peerWithoutRoom,         ///< the server whose disk is full
    readRepeated,            ///< of::RepeatedRead
    readIndexRefused,        ///< of::Terms
    readReplyUnneeded,       ///< of::Why, an UnneededRead
    readDropped,             ///< the server that no longer leads
    clientOpens,             ///< server
    outcomeUnknown,          ///< of::Unknown
    refusalBelowMatch,       ///< of::StaleRefusal
    readLocally,             ///< of::LocalRead
    answerKnown,             ///< of::KnownAnswer
    clientSentOn,            ///< of::Request, with the attempt
    leaderWithoutRoom,       ///< term
    termReported,            ///< old term, new term
    roleReported,            ///< of::NewRole
    voteReported,            ///< of::Vote
    entriesReported,         ///< of::Range
    deletionReported,        ///< of::Range
    commitReported,          ///< old commitIndex, new commitIndex
    appliedReported,         ///< old lastApplied, new lastApplied
    snapshotReported,        ///< the last index that it covers
    ruleLeftOut,             ///< of::Why, a Defect
    ownEntriesDropped,       ///< of::Range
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
