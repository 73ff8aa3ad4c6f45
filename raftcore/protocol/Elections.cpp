// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>

// Elections (§5.2, §5.4.1): candidates, RequestVote and its answers.

namespace raft {

void Server::electionTimeout(Effects& effects) {
    state_.termBeforeWrite = 0;
    if (const auto obstacle = obstacleToElection()) {
        effects.reasons.add(Reason::timeoutWithoutEffect, {reasonValue(*obstacle)});
        // Leaders and non-voters have no timer.
        if (obstacle != ElectionObstacle::leads && obstacle != ElectionObstacle::notVoter)
            effects.electionTimer = TimerOrder::restart;
        return;
    }
    if (options_.electionPriority && letsOthersGoFirst(effects)) {
        effects.electionTimer = TimerOrder::restart;
        return;
    }
    // Followers 2, candidates 4: the timer ran out without word from a leader.
    if (options_.preVote) {
        requestPreVotes(effects);
    } else {
        campaign(state_.role == Role::candidate ? Reason::electionRestarted : Reason::electionStarted, effects);
    }
    issueWrite(effects);
}

/// Why this server would not start an election now; nothing if it would.
std::optional<ElectionObstacle> Server::obstacleToElection() const {
    if (state_.role == Role::leader)
        return ElectionObstacle::leads;
    if (!mayCampaign())
        return ElectionObstacle::notVoter;
    // The state machine has not loaded the latest snapshot yet, so this server could not answer clients as leader.
    if (isSnapshotPending())
        return ElectionObstacle::snapshotNotApplied;
    if (hasUnappliedConfiguration())
        return ElectionObstacle::configurationNotApplied;
    return state_.diskFull && options_.stepDownWhenFull ? std::optional(ElectionObstacle::diskFull) : std::nullopt;
}

/// Election priority: while servers with a higher priority may still campaign, this one waits for another timeout, then
/// only for the next lower priority. This only delays, so it is safe; and each timeout lowers the target, so some
/// server campaigns in the end, whichever are up.
bool Server::letsOthersGoFirst(Effects& effects) {
    const std::uint32_t own = priority();
    const ServerSet voters = state_.configuration.allVoters();
    std::uint32_t target = own;
    std::uint32_t next = own;
    for (const ServerId id : voters)
        target = std::max(target, priorityOf(id));
    target = state_.targetPriority.value_or(target);
    if (own >= target)
        return false;
    for (const ServerId id : voters) {
        const std::uint32_t each = priorityOf(id);
        if (each < target)
            next = std::max(next, each);
    }
    state_.targetPriority = next;
    effects.reasons.add(Reason::electionLeftToOthers, {own, target, next});
    return true;
}

/// Candidates 1: start a new election, whatever triggered it.
void Server::campaign(Reason why, Effects& effects) {
    becomeCandidate(effects);
    effects.reasons.add(why,
                        {state_.persistent.currentTerm, votesWanted(), state_.configuration.outgoingVotesNeeded()});
    requestVotes(why == Reason::electionTransferred, effects);
}

/// Candidates 1: RequestVote to all other voters.
void Server::requestVotes(bool isTransfer, Effects& effects) {
    const Log& log = state_.persistent.log;
    const Index last = hasDefects() ? wrongLastLogIndex(effects) : log.lastIndex();
    for (const ServerId peer : state_.configuration.allVoters()) {
        if (peer == state_.id)
            continue;
        send(peer, RequestVote{.lastLogIndex = last, .lastLogTerm = log.lastTerm(), .leadershipTransfer = isTransfer},
             effects);
    }
    effects.reasons.add(Reason::votesRequested, {last, log.lastTerm()});
}

void Server::handle(const Message& message, const RequestVote& request, Effects& effects) {
    PersistentState& own = state_.persistent;
    const Log& log = own.log;
    // RequestVote, receiver 1: a candidate of an older term learns that its term is over.
    if (message.term < own.currentTerm) {
        effects.reasons.add(Reason::voteRefusedOldTerm, {message.term, own.currentTerm});
        return reply(message, RequestVoteReply{false}, effects);
    }
    // RequestVote, receiver 2: one vote per term. The same candidate may ask again, because the first answer may be
    // lost.
    if (own.votedFor != 0 && own.votedFor != message.from && follows(Rule::firstComeFirstServed, effects)) {
        effects.reasons.add(Reason::voteRefusedGiven, {own.votedFor, own.currentTerm});
        return reply(message, RequestVoteReply{false}, effects);
    }
    // §5.4.1: a candidate that lacks entries may lack committed ones, which would be lost if it won.
    if (!isUpToDate(request.lastLogIndex, request.lastLogTerm, effects)) {
        effects.reasons.add(Reason::voteRefusedLog,
                            {request.lastLogTerm, request.lastLogIndex, log.lastTerm(), log.lastIndex()});
        helpOut(message.from, effects);
        return reply(message, RequestVoteReply{false}, effects);
    }
    if (own.votedFor == message.from) {
        effects.reasons.add(Reason::voteGrantedAgain, {own.currentTerm});
    } else {
        effects.reasons.add(Reason::voteGranted,
                            {request.lastLogTerm, request.lastLogIndex, log.lastTerm(), log.lastIndex()});
        own.votedFor = message.from;
        mustWrite(change::kVotedFor, effects);
    }
    // Only a granted vote restarts the timer. Otherwise a candidate that cannot win would keep the others from
    // campaigning.
    effects.electionTimer = TimerOrder::restart;
    reply(message, RequestVoteReply{true}, effects);
}

/// This server leads, or has heard from a leader within the shortest election timeout: no server that heard that leader
/// too can have timed out since.
///
/// The leader's term does not matter. Say a voter answers S1 in term 1, which supports S1's lease, and a late reply
/// shows it term 2 a millisecond later. If it voted at once, S4 could become leader and answer writes while S1 still
/// answers reads under that lease. The wait is short: a leader of an older term is refused before it counts as heard,
/// so candidates are held off for one shortest election timeout after the last message from a valid leader. This server
/// itself waits at least as long before it campaigns, unless its timeout is forced: leases rely on timers that do not
/// fire early, as they rely on clocks.
///
/// There are three exceptions. A leader that steps down is not held by its own leadership, because it no longer answers
/// reads under it. TimeoutNow passes (isHeldOff), because it ends its leader's lease. And a restart forgets the leader
/// (but see isAfterRestart).
bool Server::hasRecentLeader() const {
    if (state_.role == Role::leader)
        return true;
    return state_.leaderHeardAt && now_ - *state_.leaderHeardAt < shortestTimeout_;
}

/// This server may have supported a leader's lease before it restarted, and no longer knows. It votes for nobody until
/// that lease has run out.
bool Server::isAfterRestart() const { return options_.leaseReads && state_.votesFrom != 0 && now_ < state_.votesFrom; }

/// Leader stickiness: true if a candidate asks for a vote while a leader is heard. One of an older term is still
/// refused, so that it learns the term; one that campaigns at the leader's request is not held off.
bool Server::isHeldOff(const Message& message) const {
    const auto* request = std::get_if<RequestVote>(&message.body);
    return request && !request->leadershipTransfer && message.term >= state_.persistent.currentTerm &&
           (hasRecentLeader() || isAfterRestart());
}

/// Records why a candidate is held off: a leader is heard, or this server has just restarted.
void Server::noteHeldOff(const Message& message, Reason byLeader, Effects& effects) const {
    if (!hasRecentLeader()) {
        effects.reasons.add(Reason::voteHeldAfterRestart,
                            {message.term, static_cast<std::uint64_t>(state_.votesFrom - now_)});
        return;
    }
    const Time silence = std::max<Time>(0, now_ - state_.leaderHeardAt.value_or(now_));
    effects.reasons.add(byLeader, {message.term, state_.leader, static_cast<std::uint64_t>(silence),
                                   static_cast<std::uint64_t>(shortestTimeout_)});
}

/// §5.4.1: the candidate's log is at least as up to date as this server's.
bool Server::isUpToDate(Index lastLogIndex, Term lastLogTerm, Effects& effects) const {
    const Log& log = state_.persistent.log;
    // The term comes first: a leader that was cut off can have the longest log, and still lack committed entries.
    const bool verdict = lastLogTerm != log.lastTerm() ? lastLogTerm > log.lastTerm() : lastLogIndex >= log.lastIndex();
    if (hasDefects() && misjudgesLog(lastLogIndex, lastLogTerm, verdict, effects))
        return !verdict;
    return verdict;
}

void Server::handle(const Message& message, const RequestVoteReply& answer, Effects& effects) {
    // The election is over: won, or lost to a leader of the same term.
    if (state_.role != Role::candidate) {
        effects.reasons.add(Reason::voteReplyUnneeded, {state_.persistent.currentTerm});
        return;
    }
    // A duplicated answer is counted once: votes are a set.
    const bool isNew = (answer.voteGranted ? state_.votesGranted : state_.votesDenied).insert(message.from);
    if (!isNew) {
        effects.reasons.add(Reason::answerKnown, {answer.voteGranted});
        return;
    }
    effects.changed |= change::kVotes;
    noteVotes(answer.voteGranted ? Reason::voteReceived : Reason::voteDenied, effects);
    if (answer.voteGranted)
        countVotes(effects);
}

/// Records how many votes or pre-votes there are, and how many are needed.
void Server::noteVotes(Reason reason, Effects& effects) const {
    const Configuration& now = state_.configuration;
    effects.reasons.add(reason, {state_.votesGranted.intersection(now.voters).size(), votesWanted(),
                                 state_.votesGranted.intersection(now.outgoing).size(), now.outgoingVotesNeeded()});
}

/// Candidates 2: a majority of distinct voters elects a leader. Its own vote counts once it is on disk.
void Server::countVotes(Effects& effects) {
    if (state_.pendingWrites.empty() && (!hasDefects() || countsItself()) && state_.votesGranted.insert(state_.id))
        effects.changed |= change::kVotes;
    if (state_.configuration.isMajority(state_.votesGranted))
        becomeLeader(effects);
    else if (hasDefects())
        winWithoutMajority(effects);
}

} // namespace raft
