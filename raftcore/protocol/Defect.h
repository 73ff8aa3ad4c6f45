// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>

// Classic mistakes, which show what a rule is for.

namespace raft {

/// A classic mistake: a rule of the paper that a server leaves out. Defects.cpp says what the server does instead,
/// and raftcore/check/DefectText.h puts each into words.
enum class Defect : std::uint8_t {
    ignorePrevLogTerm,       ///< AppendEntries, receiver 2: prevLogTerm is not compared
    forgetVote,              ///< votedFor does not survive a restart
    ignoreLogComparison,     ///< RequestVote, receiver 2: the candidate's log is not compared (§5.4.1)
    commitOldTerms,          ///< Leaders 4: entries of older terms are committed by counting (§5.4.2)
    changeTooEarly,          ///< a leader changes the configuration before it has committed an entry of its term (2015)
    voteAgain,               ///< votes in spite of votedFor
    forgetTerm,              ///< currentTerm does not survive a restart
    clearVoteInTerm,         ///< AppendEntries clears votedFor within its term
    leadOn,                  ///< a leader adopts a higher term and keeps leading
    countOldVotes,           ///< a candidate counts votes of an older term
    countReplies,            ///< a candidate counts granted replies instead of voters
    halfIsEnough,            ///< a candidate wins with half of the votes, rounded down
    forgetOwnVote,           ///< a candidate counts itself, but its votedFor stays empty
    voteForOldTerm,          ///< votes for a candidate of an older term, in that term
    skipJoint,               ///< several voters change at once, without the joint configuration
    answerBeforeWriting,     ///< answers before its state is on disk
    compareLengthOnly,       ///< a voter compares the logs' lengths, not their last terms
    compareTermOnly,         ///< a voter compares the logs' last terms, not their lengths
    compareLengthFirst,      ///< a voter compares the logs' lengths before their last terms
    truncateAlways,          ///< deletes everything after the entries of a message
    countOldReplies,         ///< a leader counts acknowledgements of an older term
    replyMeansAll,           ///< a leader treats any acknowledgement as covering its whole log
    keepMatchIndex,          ///< a new leader trusts the matchIndex from when it last led
    snapshotDropsRest,       ///< InstallSnapshot, receiver 6: the entries after the snapshot are deleted, too
    changeTwice,             ///< a change begins before the last one is committed
    leaveJointEarly,         ///< a leader leaves the joint configuration before it is committed
    countOneMajority,        ///< in a joint configuration, the new majority alone commits
    countLearners,           ///< a leader counts the copies of learners
    countRemovedLeader,      ///< a leader that leaves counts its own copy
    appendAtEndOnly,         ///< a follower appends new entries at the end, whatever its log holds
    keepSuffix,              ///< a follower replaces conflicting entries, but keeps those after them
    snapshotKeepsRest,       ///< InstallSnapshot, receiver 7: entries after a conflicting snapshot are kept
    obeyOldLeader,           ///< a follower obeys a leader of an older term
    commitOwnLast,           ///< AppendEntries, receiver 5: all that a follower holds counts as committed
    applyAtOnce,             ///< applies entries that are not committed
    dropUncommitted,         ///< a leader deletes its uncommitted entries at a heartbeat
    readWithoutMajority,     ///< a leader answers reads without asking whether it still leads
    readTooEarly,            ///< a leader answers reads before it has committed an entry of its term
    answerBeforeCommit,      ///< a leader answers a client once it has appended the command
    anyRequestRestartsTimer, ///< any request restarts the election timer
    refusalRestartsNoTimer,  ///< entries that are refused do not restart the election timer
    steppingDownStartsNoTimer, ///< a leader that steps down starts no election timer
    ignoreLeaderOfTerm,        ///< a candidate keeps campaigning although another server leads its term
    denyRepeatedRequest,       ///< a voter denies a repeated request from the candidate that it voted for
    ignoreLowerPreVotes,       ///< a granted pre-vote carries the voter's term, and is ignored if that is lower
    preVoteRaisesTerm,         ///< a PreVote raises the terms of its receivers
    successorAsksFirst,        ///< the target of a leadership transfer runs PreVote first
    learnersNeverVote,         ///< a server that is a learner by its own log never votes
    neverStepBack,             ///< a leader does not decrease nextIndex after a refusal
    voteByCommitIndex,         ///< a candidate names its commitIndex as the end of its log
    stayJoint,                 ///< a joint configuration is never left
    waitForTransfer,           ///< a leader waits for its successor without a limit
    transferWithoutCatchUp,    ///< a successor campaigns before it has caught up
    leaveAtOnce,               ///< a leader that leaves steps down as soon as it has stored the new configuration
    voteForBetterOnly,         ///< a voter denies a candidate whose log is just as up to date as its own
    commitWaitsForAll,         ///< a leader commits only what all voters hold
    commitStopsAtOldTerm,      ///< a leader does not commit past an uncommitted entry of an older term
    writeOnlyCommitted,        ///< entries that are not known to be committed do not survive a crash
    writeVoteBeforeTerm,       ///< a crash can come after votedFor is written, and before currentTerm is
    noOwnVote,                 ///< a candidate neither votes for itself nor counts itself
    end,                       ///< the number of defects
};

inline constexpr auto kDefects = static_cast<std::size_t>(Defect::end);

/// A set of defects; the correct protocol has none.
class Defects {
public:
    Defects() = default;
    explicit Defects(Defect defect) { insert(defect); }
    void insert(Defect defect) { bits_ |= bit(defect); }
    void erase(Defect defect) { bits_ &= ~bit(defect); }
    [[nodiscard]] bool has(Defect defect) const { return (bits_ & bit(defect)) != 0; }
    [[nodiscard]] bool empty() const { return bits_ == 0; }
    /// The defects as bits, in the order of the enumeration.
    [[nodiscard]] std::uint64_t bits() const { return bits_; }
    [[nodiscard]] std::uint64_t hash() const { return bits_; }
    bool operator==(const Defects&) const = default;

private:
    static constexpr std::uint64_t bit(Defect defect) { return std::uint64_t{1} << static_cast<unsigned>(defect); }
    std::uint64_t bits_ = 0;
};

} // namespace raft
