// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <utility>

// The deliberate mistakes of Defect.h; nothing here is Raft. A defect that only skips a rule is a row of kSwitches.
// Any other defect is in a function that the protocol calls if `hasDefects()`; without its own defect, such a function
// changes nothing and returns false or the correct value. Only `votesWanted` and `trustOldMatchIndex` are always
// called.

namespace raft {

/// Each rule that the protocol asks about with `follows`, and the defect that switches it off.
static constexpr auto kSwitches = std::to_array<std::pair<Rule, Defect>>({
    {Rule::statePersistent, Defect::answerBeforeWriting},
    {Rule::appendEntriesReceiver1, Defect::obeyOldLeader},
    {Rule::appendEntriesReceiver2, Defect::ignorePrevLogTerm},
    {Rule::allServers1, Defect::applyAtOnce},
    {Rule::allServers2, Defect::leadOn},
    {Rule::candidates1, Defect::forgetOwnVote},
    {Rule::candidates3, Defect::ignoreLeaderOfTerm},
    {Rule::leaders3Failure, Defect::neverStepBack},
    {Rule::firstComeFirstServed, Defect::voteAgain},
    {Rule::answerAfterApply, Defect::answerBeforeCommit},
    {Rule::ownTermCommit, Defect::commitOldTerms},
    {Rule::leadershipTransfer, Defect::transferWithoutCatchUp},
    {Rule::installSnapshotReceiver6, Defect::snapshotDropsRest},
    {Rule::readIndex, Defect::readWithoutMajority},
    {Rule::jointConsensus, Defect::skipJoint},
    {Rule::singleServerChange, Defect::changeTooEarly},
    {Rule::oneChangeAtATime, Defect::changeTwice},
});

static Defect switchOf(Rule rule) {
    static constexpr auto kByRule = [] {
        std::array<std::optional<Defect>, kRules> all{};
        for (const auto& [each, defect] : kSwitches)
            all[static_cast<std::size_t>(each)] = std::optional(defect);
        return all;
    }();
    const std::optional<Defect>& found = kByRule[static_cast<std::size_t>(rule)];
    RAFT_ASSERT(found.has_value());
    return *found;
}

static void noteDefect(Defect defect, Effects& effects) {
    effects.reasons.add(Reason::ruleLeftOut, {static_cast<std::uint64_t>(defect)});
}

/// True if this server has that defect, which is then recorded as a reason. Ask only where it makes a difference.
bool Server::errs(Defect defect, Effects& effects) const {
    if (!defects_.has(defect))
        return false;
    noteDefect(defect, effects);
    return true;
}

bool Server::leavesOut(Rule rule) const { return defects_.has(switchOf(rule)); }

bool Server::leavesOut(Rule rule, Effects& effects) const { return errs(switchOf(rule), effects); }

// ---- All servers.

/// Records the defect if the entries applied up to `last` are not all committed.
void Server::noteEarlyApply(Index last, Effects& effects) const {
    if (last > state_.committedEnd())
        noteDefect(Defect::applyAtOnce, effects);
}

void Server::startWrongly() {
    // Without the vote on disk a restarted server can vote twice in one term (persistent state, Figure 2).
    if (defects_.has(Defect::forgetVote))
        state_.persistent.votedFor = 0;
    if (defects_.has(Defect::writeOnlyCommitted))
        state_.loadedIndex = state_.persistent.log.lastIndex();
}

bool Server::loseInCrash(PersistentState& disk, Effects& effects) const {
    const Index written = std::max({state_.commitIndex, state_.loadedIndex, disk.snapshotIndex()});
    const bool losesEntries = written < disk.log.lastIndex() && errs(Defect::writeOnlyCommitted, effects);
    if (losesEntries) {
        disk.log.truncateFrom(written + 1);
        disk.appliedConfiguration = std::min(disk.appliedConfiguration, written);
    }
    const Term term =
        state_.termBeforeWrite == 0 ? disk.currentTerm : std::min(disk.currentTerm, state_.termBeforeWrite);
    if (term >= state_.persistent.currentTerm || !errs(Defect::writeVoteBeforeTerm, effects))
        return losesEntries;
    disk.currentTerm = term;
    disk.votedFor = state_.persistent.votedFor;
    return true;
}

/// Follows each message that the rules have handled.
void Server::noteUnwrittenTerm(Term termBefore, const Effects& effects) {
    // Even a write that takes no time may count as unfinished, as long as the server has done nothing since.
    if (defects_.has(Defect::writeVoteBeforeTerm) && effects.messages.empty() && state_.role == Role::follower &&
        termBefore < state_.persistent.currentTerm)
        state_.termBeforeWrite = termBefore;
}

/// Without the term on disk, a restarted server falls back to the term of its last entry.
void Server::forgetTerm() {
    PersistentState& own = state_.persistent;
    if (defects_.has(Defect::forgetTerm) && own.currentTerm > own.log.lastTerm()) {
        own.currentTerm = own.log.lastTerm();
        own.votedFor = 0;
    }
}

/// Sees each message before the rules do. True if it has handled or dropped the message.
bool Server::receiveWrongly(const Message& message, Effects& effects) {
    leaveAtOnce(effects);
    const MessageKind kind = message.kind();
    const bool isFromLeader = kind == MessageKind::appendEntries || kind == MessageKind::installSnapshot;
    const bool isOld = message.term < state_.persistent.currentTerm;
    if (!message.isReply() && (!isFromLeader || isOld) && state_.role != Role::leader &&
        errs(Defect::anyRequestRestartsTimer, effects))
        effects.electionTimer = TimerOrder::restart;
    const bool asksForVote = kind == MessageKind::requestVote || kind == MessageKind::preVote;
    if (asksForVote && !state_.configuration.isVoter(state_.id) && errs(Defect::learnersNeverVote, effects))
        return true;
    if (kind == MessageKind::preVote && message.term > state_.persistent.currentTerm &&
        errs(Defect::preVoteRaisesTerm, effects))
        adoptTerm(message.term, effects);
    if (!voteWrongly(message, effects) && !countWrongly(message, effects))
        return false;
    issueWrite(effects);
    return true;
}

// ---- Elections.

void Server::withholdOwnVote(Effects& effects) {
    if (errs(Defect::noOwnVote, effects))
        state_.persistent.votedFor = 0;
}

bool Server::countsItself() const { return !defects_.has(Defect::noOwnVote); }

/// Grants a RequestVote of an older term, or denies a repeated one. True if it has replied.
bool Server::voteWrongly(const Message& message, Effects& effects) const {
    if (message.kind() != MessageKind::requestVote || (options_.leaderStickiness && isHeldOff(message)))
        return false;
    const PersistentState& own = state_.persistent;
    if (message.term < own.currentTerm && errs(Defect::voteForOldTerm, effects)) {
        effects.messages.emplace_back(state_.id, message.from, message.term, RequestVoteReply{true});
        return true;
    }
    if (message.term == own.currentTerm && own.votedFor == message.from && errs(Defect::denyRepeatedRequest, effects)) {
        effects.reasons.add(Reason::voteRefusedGiven, {own.votedFor, own.currentTerm});
        reply(message, RequestVoteReply{false}, effects);
        return true;
    }
    return false;
}

/// Counts a reply of an older term, or a vote for the second time. True if it has counted the message.
bool Server::countWrongly(const Message& message, Effects& effects) {
    const bool isOld = message.term < state_.persistent.currentTerm;
    const auto* acknowledgement = std::get_if<AppendEntriesReply>(&message.body);
    if (acknowledgement && isOld && state_.role == Role::leader && errs(Defect::countOldReplies, effects)) {
        handle(message, *acknowledgement, effects);
        return true;
    }
    const auto* vote = std::get_if<RequestVoteReply>(&message.body);
    if (!vote || state_.role != Role::candidate || message.term > state_.persistent.currentTerm)
        return false;
    if (isOld && !errs(Defect::countOldVotes, effects))
        return false;
    if (vote->voteGranted && state_.votesGranted.contains(message.from) && errs(Defect::countReplies, effects)) {
        ++state_.repeatedVotes;
        effects.changed |= change::kVotes;
        noteVotes(Reason::voteReceived, effects);
        countVotes(effects);
    } else {
        handle(message, *vote, effects);
    }
    return true;
}

/// The lastLogIndex of this candidate's RequestVote.
Index Server::wrongLastLogIndex(Effects& effects) const {
    const Index last = state_.persistent.log.lastIndex();
    return state_.commitIndex < last && errs(Defect::voteByCommitIndex, effects) ? state_.commitIndex : last;
}

/// True if this voter's comparison of the logs contradicts `isRight`, the verdict of §5.4.1.
bool Server::misjudgesLog(Index lastLogIndex, Term lastLogTerm, bool isRight, Effects& effects) const {
    const Log& log = state_.persistent.log;
    const bool isAsLong = lastLogIndex >= log.lastIndex();
    const bool isAsNew = lastLogTerm >= log.lastTerm();
    const auto isMisjudged = [&](Defect defect, bool verdict) { return verdict != isRight && errs(defect, effects); };
    const bool isEqual = lastLogIndex == log.lastIndex() && lastLogTerm == log.lastTerm();
    return isMisjudged(Defect::ignoreLogComparison, true) ||
           isMisjudged(Defect::voteForBetterOnly, isRight && !isEqual) ||
           isMisjudged(Defect::compareLengthOnly, isAsLong) || isMisjudged(Defect::compareTermOnly, isAsNew) ||
           isMisjudged(Defect::compareLengthFirst, lastLogIndex != log.lastIndex() ? isAsLong : isAsNew);
}

/// How many votes this server thinks it needs, for the reasons that it records: a majority, if it is correct.
std::uint64_t Server::votesWanted() const {
    const std::uint64_t needed = state_.configuration.votesNeeded();
    return defects_.has(Defect::halfIsEnough) ? std::max<std::uint64_t>(1, needed - 1) : needed;
}

/// Becomes leader with votes that were counted twice, or with one vote too few.
void Server::winWithoutMajority(Effects& effects) {
    const std::uint64_t votes = state_.votesGranted.intersection(state_.configuration.voters).size();
    const std::uint64_t needed = state_.configuration.votesNeeded();
    if ((state_.repeatedVotes > 0 && votes + state_.repeatedVotes >= needed) ||
        (votes > 0 && votes + 1 >= needed && errs(Defect::halfIsEnough, effects)))
        becomeLeader(effects);
}

/// The term of the reply that grants a PreVote for the term `asked`.
Term Server::wrongPreVoteTerm(Term asked, Effects& effects) const {
    const Term own = state_.persistent.currentTerm;
    return own + 1 < asked && errs(Defect::ignoreLowerPreVotes, effects) ? own : asked;
}

// ---- Followers.

/// Clears votedFor on hearing from the leader.
void Server::clearVote(Effects& effects) {
    if (state_.persistent.votedFor != 0 && errs(Defect::clearVoteInTerm, effects)) {
        state_.persistent.votedFor = 0;
        mustWrite(change::kVotedFor, effects);
    }
}

/// Does not restart the election timer when it refuses the leader's entries.
void Server::keepTimerRunning(Effects& effects) const {
    if (errs(Defect::refusalRestartsNoTimer, effects))
        effects.electionTimer = TimerOrder::keep;
}

/// Deletes too much or too little before it stores the new `entries`, which belong at `next`. True if it has stored
/// them.
bool Server::storeWrongly(Index next, std::span<const Entry> entries, Effects& effects) {
    const Log& log = state_.persistent.log;
    if (!log.has(next))
        return false;
    if (entries.empty()) {
        if (next <= state_.persistent.snapshotIndex() || !errs(Defect::truncateAlways, effects))
            return false;
        if (!errs(Defect::appendAtEndOnly, effects))
            deleteConflict(next, log.termAt(next), effects);
        mustWrite(change::kLog, effects);
        return true;
    }
    if (errs(Defect::appendAtEndOnly, effects)) {
        appendNewEntries(next, entries, effects);
        return true;
    }
    if (!log.has(next + entries.size()) || !errs(Defect::keepSuffix, effects))
        return false;
    std::vector<Entry> withSuffix = entriesFrom(log, next);
    std::copy(entries.begin(), entries.end(), withSuffix.begin());
    deleteConflict(next, entries.front().term, effects);
    appendNewEntries(next, withSuffix, effects);
    return true;
}

/// The "index of last new entry" of AppendEntries, receiver 5; the correct one is `vouched`.
Index Server::wrongLastNewIndex(const AppendEntries& request, Index vouched, Effects& effects) const {
    const Index last = state_.persistent.log.lastIndex();
    return std::min(request.leaderCommit, last) > vouched && errs(Defect::commitOwnLast, effects) ? last : vouched;
}

/// The entries that this server keeps after a snapshot that conflicts with its log; none is correct.
std::vector<Entry> Server::wronglyKeptEntries(Index lastIncludedIndex, Effects& effects) const {
    const Log& log = state_.persistent.log;
    if (log.has(lastIncludedIndex) && log.lastIndex() > lastIncludedIndex && errs(Defect::snapshotKeepsRest, effects))
        return entriesFrom(log, lastIncludedIndex + 1);
    return {};
}

// ---- Leaders.

bool Server::forgetsTimer(Effects& effects) const { return errs(Defect::steppingDownStartsNoTimer, effects); }

bool Server::readsTooEarly(Effects& effects) const { return errs(Defect::readTooEarly, effects); }

/// Keeps each peer's matchIndex on becoming a follower. True if it has.
bool Server::keepMatchIndex() {
    if (!defects_.has(Defect::keepMatchIndex))
        return false;
    for (Progress& peer : state_.peers)
        peer = Progress{.peer = peer.peer, .matchIndex = peer.matchIndex};
    return true;
}

/// A new leader starts with what keepMatchIndex kept, even if the defect has been switched off since.
void Server::trustOldMatchIndex(const std::vector<Progress>& former, Effects& effects) {
    for (const Progress& each : former) {
        Progress* peer = progressOf(each.peer);
        if (!peer || each.matchIndex == 0)
            continue;
        noteDefect(Defect::keepMatchIndex, effects);
        peer->matchIndex = each.matchIndex;
    }
}

/// Deletes the uncommitted entries of the leader's own log.
void Server::dropUncommitted(Effects& effects) {
    const Log& log = state_.persistent.log;
    const Index next = std::max(state_.commitIndex, state_.persistent.snapshotIndex()) + 1;
    if (!log.has(next) || !errs(Defect::dropUncommitted, effects))
        return;
    effects.reasons.add(Reason::ownEntriesDropped, {next, log.lastIndex()});
    deleteFrom(next, effects);
    refreshPeers(effects);
    for (Progress& peer : state_.peers) {
        peer.isPipelined = false;
        peer.underWay.clear();
        peer.awaitedIndex = 0;
        peer.matchIndex = std::min(peer.matchIndex, next - 1);
        peer.nextIndex = std::clamp(peer.nextIndex, peer.matchIndex + 1, next);
    }
    mustWrite(change::kLog, effects);
    issueWrite(effects);
}

/// The index that this leader takes as acknowledged when a peer acknowledges `matchIndex`.
Index Server::wrongMatchIndex(Index matchIndex, Effects& effects) const {
    const Index last = state_.persistent.log.lastIndex();
    return matchIndex < last && errs(Defect::replyMeansAll, effects) ? last : matchIndex;
}

/// The highest index that this leader believes a majority to hold; the correct one is `right`.
Index Server::wrongReplicatedIndex(Index right, Effects& effects) const {
    const Configuration& now = state_.configuration;
    // With nothing but voters there is no way to count wrongly.
    if (now.learners.empty() && now.outgoing.empty() && now.isVoter(state_.id))
        return right;
    std::optional<Defect> culprit;
    const auto makes = [&](Defect defect) {
        if (defects_.has(defect))
            culprit = defect;
        return defects_.has(defect);
    };
    ServerSet counted = now.voters;
    if (!now.learners.empty() && makes(Defect::countLearners))
        counted = counted.united(now.learners);
    if (!now.isVoter(state_.id) && makes(Defect::countRemovedLeader))
        counted.insert(state_.id);
    std::vector<Index> copies;
    for (const ServerId id : counted)
        copies.push_back(heldBy(id));
    std::sort(copies.begin(), copies.end(), std::greater<>());
    Index careless = copies.empty() ? 0 : copies[now.voters.size() / 2];
    if (!now.outgoing.empty() && !makes(Defect::countOneMajority))
        careless = std::min(careless, replicatedIndex(Configuration{now.outgoing, {}, {}, false}));
    if (careless <= right || careless <= state_.commitIndex)
        return right;
    noteDefect(culprit.value_or(Defect{}), effects);
    return careless;
}

/// How far this leader is willing to commit, when a majority holds the entries up to `replicated`.
Index Server::heldBackIndex(Index replicated, Effects& effects) const {
    if (replicated <= state_.commitIndex)
        return replicated;
    const Log& log = state_.persistent.log;
    if (log.termAt(state_.commitIndex + 1) < log.termAt(replicated) && errs(Defect::commitStopsAtOldTerm, effects))
        return state_.commitIndex;
    Index everywhere = replicated;
    for (const ServerId id : state_.configuration.allVoters())
        everywhere = std::min(everywhere, heldBy(id));
    return everywhere < replicated && errs(Defect::commitWaitsForAll, effects) ? everywhere : replicated;
}

// ---- Configuration changes and leadership transfer.

/// Steps down although the configuration without this leader is not committed yet.
void Server::leaveAtOnce(Effects& effects) {
    if (state_.role != Role::leader || state_.configuration.isVoter(state_.id) || !state_.pendingWrites.empty() ||
        !errs(Defect::leaveAtOnce, effects))
        return;
    state_.leader = 0;
    effects.changed |= change::kLeader;
    becomeFollower(effects);
}

/// Appends the new configuration right after the joint one, without waiting for that to be committed.
void Server::leaveJointEarly(const Configuration& appended, Effects& effects) {
    if (appended.outgoing.empty() || !errs(Defect::leaveJointEarly, effects))
        return;
    Configuration next = appended;
    next.outgoing = {};
    next.leavesOnRequest = false;
    appendConfiguration(next, ChangeStep::joint, effects);
}

bool Server::staysJoint(Effects& effects) const { return errs(Defect::stayJoint, effects); }

bool Server::waitsForTransfer(Effects& effects) const { return errs(Defect::waitForTransfer, effects); }

/// Starts a PreVote instead of an election after TimeoutNow. True if it has.
bool Server::askBeforeSucceeding(Effects& effects) {
    if (!errs(Defect::successorAsksFirst, effects))
        return false;
    requestPreVotes(effects);
    return true;
}

} // namespace raft
