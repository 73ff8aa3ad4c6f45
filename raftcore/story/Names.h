// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/StoryStep.h"

#include <algorithm>

// How a story names servers and commands. The results are arguments for a `Text`.

namespace raft::story {

/// Sentences that folding or a title has to recognise.
inline constexpr const char* kSent = QT_TRANSLATE_NOOP("text", "A client sends %2 to %1.");
inline constexpr const char* kAsksThroughLog = QT_TRANSLATE_NOOP("text", "A client asks %1 for %2, through the log.");
inline constexpr const char* kAsksForVotes = QT_TRANSLATE_NOOP("text", "%1 asks for votes in term %2.");
inline constexpr const char* kAsksForVotesToo = QT_TRANSLATE_NOOP("text", "%1 asks for votes in term %2, too.");
inline constexpr const char* kBeginsPreVote =
    QT_TRANSLATE_NOOP("text", "%1 asks the others whether it could win an election.");
inline constexpr const char* kCrashes = QT_TRANSLATE_NOOP("text", "%1 crashes.");
inline constexpr const char* kRestarts = QT_TRANSLATE_NOOP("text", "%1 restarts.");
inline constexpr const char* kRunsAgain = QT_TRANSLATE_NOOP("text", "%1 runs again.");
inline constexpr const char* kLaterTermWaits =
    QT_TRANSLATE_NOOP("text", "Messages from a later term wait in its queue.");
inline constexpr const char* kIsHeldNowhere = QT_TRANSLATE_NOOP("text", "%1 is lost: no server holds it any more.");
inline constexpr const char* kWasNeverCommitted = QT_TRANSLATE_NOOP("text", "It was never committed.");
inline constexpr const char* kKeepsMajority = QT_TRANSLATE_NOOP("text", "%1 still reaches a majority: %2 of %3.");
inline constexpr const char* kLacks = QT_TRANSLATE_NOOP("text", "%1 lacks %2.");
inline constexpr const char* kHasDeleted = QT_TRANSLATE_NOOP("text", "%1 has deleted %2 because of a conflict.");
inline constexpr const char* kIsPaused = QT_TRANSLATE_NOOP("text", "%1 is paused.");
inline constexpr const char* kTimerRunsOut = QT_TRANSLATE_NOOP("text", "The election timer of %1 runs out.");
inline constexpr const char* kIsDropped = QT_TRANSLATE_NOOP("text", "%1 from %2 to %3 is dropped.");
inline constexpr const char* kAnAnswer = QT_TRANSLATE_NOOP("text", "An answer");
inline constexpr const char* kCutsOff = QT_TRANSLATE_NOOP("text", "The network splits, and cuts off %1.");
inline constexpr const char* kTransferTimesOut =
    QT_TRANSLATE_NOOP("text", "%2 has not taken over within %3 ms, so %1 gives up the transfer, and goes on leading.");
/// Has one half as its argument, since it becomes the next sentence if the network was divided before.
inline constexpr const char* kSplitsInHalves = QT_TRANSLATE_NOOP("text", "The network splits into two halves.");
inline constexpr const char* kNowCutsOff = QT_TRANSLATE_NOOP("text", "The network changes, and now cuts off %1.");
inline constexpr const char* kSplitsIntoGroups = QT_TRANSLATE_NOOP("text", "The network splits into the groups %1.");
inline constexpr const char* kJoinsSides = QT_TRANSLATE_NOOP("text", "The network changes, and joins %1 on one side.");
inline constexpr const char* kHeals = QT_TRANSLATE_NOOP("text", "The network heals.");
inline constexpr const char* kLastMessage =
    QT_TRANSLATE_NOOP("text", "%1 gets %3 from a message that %2 sent before it stopped.");
inline constexpr const char* kLastMessages =
    QT_TRANSLATE_NOOP("text", "%1 get %3 from messages that %2 sent before it stopped.");
inline constexpr const char* kReadThroughLog = QT_TRANSLATE_NOOP("text", "This read went through the log.");
inline constexpr const char* kTimerRunsOutEarly = QT_TRANSLATE_NOOP("text", "The election timer of %1 runs out early.");
inline constexpr const char* kLearnerDoesNotCount = QT_TRANSLATE_NOOP("text", "The learner %1 does not count.");
inline constexpr const char* kLearnersDoNotCount = QT_TRANSLATE_NOOP("text", "The learners %1 do not count.");
inline constexpr const char* kLinkIsCut = QT_TRANSLATE_NOOP("text", "The link between %1 and %2 is cut.");
inline constexpr const char* kIsCutOneWay = QT_TRANSLATE_NOOP("text", "Messages from %1 no longer get to %2.");
inline constexpr const char* kIsToJoin = QT_TRANSLATE_NOOP("text", "An operator asks to add %1.");
inline constexpr const char* kLosesDisk = QT_TRANSLATE_NOOP("text", "%1 loses all that was on its disk.");
inline constexpr const char* kTransfers =
    QT_TRANSLATE_NOOP("text", "An operator asks %1 to transfer its leadership to %2.");
inline constexpr const char* kHearsNoLeader =
    QT_TRANSLATE_NOOP("text", "%1 hears from no leader, and asks for votes in term %2.");
inline constexpr const char* kReachesAgain = QT_TRANSLATE_NOOP("text", "%1 reaches a majority again: %2 of %3.");
inline constexpr const char* kReachesAgainInShort = QT_TRANSLATE_NOOP("text", "%1 reaches a majority again.");
inline constexpr const char* kReachesBothAgain = QT_TRANSLATE_NOOP("text", "%1 reaches both majorities again.");
inline constexpr const char* kKeepsBothMajorities = QT_TRANSLATE_NOOP("text", "%1 still reaches both majorities.");
inline constexpr const char* kLacksNewMajority =
    QT_TRANSLATE_NOOP("text", "%1 needs both majorities, but reaches only %2 of the new voters %3.");
inline constexpr const char* kCanStillElect =
    QT_TRANSLATE_NOOP("text", "A majority is left, and can still elect a leader.");
inline constexpr const char* kHearsOfHigherTerm =
    QT_TRANSLATE_NOOP("text", "%1 hears of a higher term, and steps down.");
inline constexpr const char* kBackInTime =
    QT_TRANSLATE_NOOP("text", "That was in time: no election timer has run out.");
inline constexpr const char* kBackTooLate = QT_TRANSLATE_NOOP("text", "But its next heartbeat will come too late.");
inline constexpr const char* kIsStillCutOff = QT_TRANSLATE_NOOP("text", "%1 is still cut off from the leader.");
inline constexpr const char* kCanElectAgain = QT_TRANSLATE_NOOP("text", "A majority can elect a leader again.");
inline constexpr const char* kHasCaughtUp = QT_TRANSLATE_NOOP("text", "%1 has caught up: it got %2.");
inline constexpr const char* kInheritedEntry =
    QT_TRANSLATE_NOOP("text", "The entry comes from the new leader %1, but keeps its term %2.");
inline constexpr const char* kInheritedEntries =
    QT_TRANSLATE_NOOP("text", "The entries come from the new leader %1, but keep their term %2.");
inline constexpr const char* kNeedsOwnEntry =
    QT_TRANSLATE_NOOP("text", "%1 can commit it only together with an entry of its own term.");
inline constexpr const char* kOneRejoins = QT_TRANSLATE_NOOP("text", "%1 is back with the others.");
inline constexpr const char* kSeveralRejoin = QT_TRANSLATE_NOOP("text", "%1 are back with the others.");
inline constexpr const char* kInstallsSnapshot =
    QT_TRANSLATE_NOOP("text", "%1 installs the snapshot up to entry %2, and still lacks what came after it.");
inline constexpr const char* kGoesDown = QT_TRANSLATE_NOOP("text", "%1 goes down.");
inline constexpr const char* kHeartbeatsGoOn =
    QT_TRANSLATE_NOOP("text", "The followers still get heartbeats, so they begin no election.");
inline constexpr const char* kCopiesOnlyTo =
    QT_TRANSLATE_NOOP("text", "%1 can copy it only to %2, and so cannot commit it.");
inline constexpr const char* kCopiesSeveralOnlyTo =
    QT_TRANSLATE_NOOP("text", "%1 can copy them only to %2, and so cannot commit them.");
inline constexpr const char* kLeadsWithoutVote =
    QT_TRANSLATE_NOOP("text", "%1 no longer counts itself, but leads until that is committed.");
inline constexpr const char* kIsNoVoter = QT_TRANSLATE_NOOP("text", "%1 is no longer a voter, and steps down.");
inline constexpr const char* kCannotWin = QT_TRANSLATE_NOOP("text", "%1 asks for votes, but cannot win.");
inline constexpr const char* kRaisesTerm = QT_TRANSLATE_NOOP("text", "Each attempt raises its term.");
inline constexpr const char* kGoesOn = QT_TRANSLATE_NOOP("text", "So the leader keeps changing.");
//: The number is 4 or more
inline constexpr const char* kGoesOnLong = QT_TRANSLATE_NOOP("text", "So it goes on, with %1 more leaders.");
inline constexpr const char* kCatchesUp = QT_TRANSLATE_NOOP("text", "%1 catches up on %2.");
inline constexpr const char* kNoLongerHears =
    QT_TRANSLATE_NOOP("text", "%1 no longer hears its leader, but reaches enough others for an election.");
inline constexpr const char* kRedirects =
    QT_TRANSLATE_NOOP("text", "%1 does not lead, so it refuses, and sends the client to %2.");
inline constexpr const char* kTimersAligned =
    QT_TRANSLATE_NOOP("text", "The election timers are set to run out together.");
inline constexpr const char* kWasCandidate =
    QT_TRANSLATE_NOOP("text", "%1 was a candidate, with %2 of the %3 votes that it needed.");
inline constexpr const char* kTermIsTaken =
    QT_TRANSLATE_NOOP("text", "But a majority has already given its votes of term %2 to %1.");
inline constexpr const char* kRivalGivesUp =
    QT_TRANSLATE_NOOP("text", "%1 hears from the winner %2, and becomes a follower.");
inline constexpr const char* kVotesForStopped =
    QT_TRANSLATE_NOOP("text", "%1 still votes for %2, but a stopped server counts no votes.");
inline constexpr const char* kSeveralVoteForStopped =
    QT_TRANSLATE_NOOP("text", "%1 still vote for %2, but a stopped server counts no votes.");
inline constexpr const char* kVoteIsLate =
    QT_TRANSLATE_NOOP("text", "The vote of %1 is for term %3, so %2 does not count it in term %4.");
inline constexpr const char* kVotesAreLate =
    QT_TRANSLATE_NOOP("text", "The votes of %1 are for term %3, so %2 does not count them in term %4.");
inline constexpr const char* kRefusesOvertaken =
    QT_TRANSLATE_NOOP("text", "%1 is already in term %4, and so refuses %3 from %2.");
inline constexpr const char* kRefuseOvertaken =
    QT_TRANSLATE_NOOP("text", "%1 are already in term %4, and so refuse %3 from %2.");
inline constexpr const char* kIsVoterUnaware =
    QT_TRANSLATE_NOOP("text", "%1 is a voter by now, but does not know that yet.");
inline constexpr const char* kIsLearnerUnaware =
    QT_TRANSLATE_NOOP("text", "%1 is only a learner by now, but still believes that it votes.");
inline constexpr const char* kHasMissedChange = QT_TRANSLATE_NOOP("text", "%1 has missed the change of members.");
inline constexpr const char* kIsTooOldForVote =
    QT_TRANSLATE_NOOP("text", "%1 has missed the change of members, and its log is too old for a vote.");
inline constexpr const char* kIsOnlyLearner =
    QT_TRANSLATE_NOOP("text", "%1 is only a learner, so no majority needs it.");
inline constexpr const char* kRejoinsQuietly =
    QT_TRANSLATE_NOOP("text", "%1 hears from the leader %2, and follows it without causing an election.");
inline constexpr const char* kRefusesWithoutLeader = QT_TRANSLATE_NOOP("text", "%1 does not lead, and refuses.");
inline constexpr const char* kHasApplied =
    QT_TRANSLATE_NOOP("text", "%1 has heard of that commit, and has applied %3.");
inline constexpr const char* kLearnsCommits =
    QT_TRANSLATE_NOOP("text", "%1 hears from %2 how much is committed, and applies %3 again.");
inline constexpr const char* kLedBefore = QT_TRANSLATE_NOOP(
    "text", "%1 comes back as a follower. Its disk has kept term, vote and log, but not its role or its commit index.");
inline constexpr const char* kIsFollowerNow = QT_TRANSLATE_NOOP("text", "%1 comes back as a follower.");
inline constexpr const char* kHeldByFew = QT_TRANSLATE_NOOP("text", "%1 hold %2, which is too few for a commit.");
inline constexpr const char* kWinsWithVote = QT_TRANSLATE_NOOP("text", "%1 wins term %2 with the vote of %3.");
inline constexpr const char* kWinsWithVotes = QT_TRANSLATE_NOOP("text", "%1 wins term %2 with the votes of %3.");
inline constexpr const char* kHearsOfTerm = QT_TRANSLATE_NOOP("text", "%1 hears of term %2, and steps down.");
inline constexpr const char* kHearsOfTermFrom =
    QT_TRANSLATE_NOOP("text", "%1 hears of term %2 from %3, and steps down.");
inline constexpr const char* kTimesOutAndDeposes =
    QT_TRANSLATE_NOOP("text", "%3 times out, and asks for votes in term %2. %1 hears of that, and steps down.");
inline constexpr const char* kRejectsOldLeader =
    QT_TRANSLATE_NOOP("text", "%3 has the higher term %2, and rejects a message from %1. %1 steps down.");
inline constexpr const char* kTakesOverLate =
    QT_TRANSLATE_NOOP("text", "Only now does %1 get the request to take over, and so it asks for votes in term %2.");
inline constexpr const char* kTakesOver =
    QT_TRANSLATE_NOOP("text", "%1 is told to take over, and asks for votes in term %2.");
inline constexpr const char* kCatchesUpFirst = QT_TRANSLATE_NOOP("text", "%1 must catch up first.");
inline constexpr const char* kSameLogs = QT_TRANSLATE_NOOP("text", "All servers have the same log.");
inline constexpr const char* kIsShutDown = QT_TRANSLATE_NOOP("text", "%1 is shut down.");
inline constexpr const char* kHearsOfTermLate =
    QT_TRANSLATE_NOOP("text", "%1 hears of term %2 from a late request for its vote, and steps down.");
inline constexpr const char* kLosesQuorum =
    QT_TRANSLATE_NOOP("text", "With CheckQuorum, %1 steps down: it has not heard from a majority for too long.");
inline constexpr const char* kStillActsAsLeader =
    QT_TRANSLATE_NOOP("text", "%1 has not heard of term %2, and still acts as leader.");
inline constexpr const char* kStillActAsLeaders =
    QT_TRANSLATE_NOOP("text", "%1 have not heard of term %2, and still act as leaders.");
inline constexpr const char* kHearOfHigherTerm = QT_TRANSLATE_NOOP("text", "%1 hear of a higher term, and step down.");
inline constexpr const char* kAsksThoughRemoved =
    QT_TRANSLATE_NOOP("text", "%1 does not know that it was removed, and asks for votes.");
inline constexpr const char* kRemembersVote =
    QT_TRANSLATE_NOOP("text", "Its disk has kept that vote through the crash.");
inline constexpr const char* kEndsInOlderTerm =
    QT_TRANSLATE_NOOP("text", "The last term matters more than the length, and its log ends in term %1, not %2.");
inline constexpr const char* kHasOlderTerm = QT_TRANSLATE_NOOP("text", "Its log ends in term %1, not %2.");
inline constexpr const char* kFallsShort =
    QT_TRANSLATE_NOOP("text", "So %1 stays short of the %2 votes that it needs.");
inline constexpr const char* kCompetingSent = QT_TRANSLATE_NOOP("text", "Competing clients send %2 to %1.");
inline constexpr const char* kHasMissed = QT_TRANSLATE_NOOP("text", "%1 has missed %2.");
inline constexpr const char* kHasMissedElection =
    QT_TRANSLATE_NOOP("text", "%1 has missed the election of %3, and lacks %2.");
inline constexpr const char* kNobodyLeads = QT_TRANSLATE_NOOP("text", "The heartbeats stop, and nobody leads.");
inline constexpr const char* kOnlyAppends = QT_TRANSLATE_NOOP("text", "%1 appends it, but cannot commit it.");
inline constexpr const char* kOnlyAppendsSeveral =
    QT_TRANSLATE_NOOP("text", "%1 appends them, but cannot commit them.");
inline constexpr const char* kTriesAfterFailure =
    QT_TRANSLATE_NOOP("text", "Nobody has won term %3, and %1 asks for votes in term %2.");
inline constexpr const char* kSplitBefore = QT_TRANSLATE_NOOP("text", "The votes of term %1 had split.");
inline constexpr const char* kWinsAfterSplit = QT_TRANSLATE_NOOP("text", "After a split vote, %1 wins term %2.");
inline constexpr const char* kNoWinnerBefore = QT_TRANSLATE_NOOP("text", "Term %1 had no winner.");
//: The number is 2 or more
inline constexpr const char* kNoWinnersBefore = QT_TRANSLATE_NOOP("text", "%1 earlier elections had no winner.");
inline constexpr const char* kVotesSplit =
    QT_TRANSLATE_NOOP("text", "The votes of term %1 split %2 between %3, so nobody has a majority.");
inline constexpr const char* kNotHeld = QT_TRANSLATE_NOOP("text", "The new leader does not hold %1.");
//: %2 is a number, and %3 a number with its noun: "3 servers" or "3 voters"
inline constexpr const char* kReachesOnly = QT_TRANSLATE_NOOP("text", "%1 can count on only %2 of %3.");
//: %2 is a number, and %3 a number with its noun: "3 servers" or "3 voters"
inline constexpr const char* kHearsOnly = QT_TRANSLATE_NOOP("text", "%1 can count on the answers of only %2 of %3.");
inline constexpr const char* kHeldUnknown =
    QT_TRANSLATE_NOOP("text", "A majority holds %2, but %1 does not know that, and cannot commit yet.");
inline constexpr const char* kHeldUnheard =
    QT_TRANSLATE_NOOP("text", "A majority holds %2, but too few answers reach %1. So it is not committed.");
inline constexpr const char* kCannotCommit =
    //: %2 is a number, and %3 a number with its noun: "3 servers" or "3 voters"
    QT_TRANSLATE_NOOP("text", "%1 still leads, but with only %2 of %3 it cannot commit.");
inline constexpr const char* kOfEarlierTerm =
    QT_TRANSLATE_NOOP("text", "%1 of %2 hold %3, but it is from an earlier term.");
inline constexpr const char* kSwapFindsNothing =
    QT_TRANSLATE_NOOP("text", "%1 fails and changes nothing: it expects %5, but %2 has no value.");
inline constexpr const char* kSwapFindsOther =
    QT_TRANSLATE_NOOP("text", "%1 fails and changes nothing: it expects %5, but %2 is %3.");
inline constexpr const char* kStepsDown = QT_TRANSLATE_NOOP("text", "%1 steps down.");
inline constexpr const char* kWaitsForNewEntry = QT_TRANSLATE_NOOP(
    "text", "A majority holds %1, but it is from an earlier term, so its commit waits for a new entry.");
inline constexpr const char* kAbsentVoteCounts =
    QT_TRANSLATE_NOOP("text", "A vote counts even if its server has crashed since.");
inline constexpr const char* kReadMisses =
    QT_TRANSLATE_NOOP("text", "%1 was committed, but the read does not return it.");
inline constexpr const char* kStillOpen = QT_TRANSLATE_NOOP("text", "%1 had not yet committed %2.");
inline constexpr const char* kHasNoAnswer = QT_TRANSLATE_NOOP("text", "The client gets no answer.");
inline constexpr const char* kUnansweredIsKept = QT_TRANSLATE_NOOP("text", "So the unanswered %1 was not lost.");
inline constexpr const char* kUnansweredAreKept = QT_TRANSLATE_NOOP("text", "So the unanswered %1 were not lost.");
inline constexpr const char* kAppendsDuplicate =
    QT_TRANSLATE_NOOP("text", "%1 treats it as a new command, although it repeats entry %2.");
inline constexpr const char* kExecutedAgain =
    QT_TRANSLATE_NOOP("text", "So the command of entry %1 is executed a second time.");
inline constexpr const char* kHasSurvived = QT_TRANSLATE_NOOP(
    "text", "The earlier commit of %2 has survived. %1 could confirm it only with an entry of its own term.");
inline constexpr const char* kIsCommitted = QT_TRANSLATE_NOOP("text", "%1 is committed.");
inline constexpr const char* kCommittedAgain = QT_TRANSLATE_NOOP("text", "%1 is committed a second time.");
inline constexpr const char* kOldLeaderRefused =
    QT_TRANSLATE_NOOP("text", "%1 refuses a message from %2, because its own term is higher.");
inline constexpr const char* kOneCommitted = QT_TRANSLATE_NOOP("text", "A client sends %2 to %1, and it is committed.");
inline constexpr const char* kSomeCommitted =
    QT_TRANSLATE_NOOP("text", "A client sends %2 to %1, and they are committed.");
inline constexpr const char* kSeveralCrash = QT_TRANSLATE_NOOP("text", "%1 crash.");
inline constexpr const char* kWins = QT_TRANSLATE_NOOP("text", "%1 wins term %2.");
inline constexpr const char* kWinsAfterFailure =
    QT_TRANSLATE_NOOP("text", "After term %3 without a winner, %1 wins term %2.");
//: The last number is 2 or more
inline constexpr const char* kWinsAfterFailures =
    QT_TRANSLATE_NOOP("text", "After %3 terms without a winner, %1 wins term %2.");
inline constexpr const char* kWinsInTheEnd = QT_TRANSLATE_NOOP("text", "In the end, %1 wins term %2.");
inline constexpr const char* kTimesOutAfterFailure =
    QT_TRANSLATE_NOOP("text", "After term %3 without a winner, %1 times out, and wins term %2.");
inline constexpr const char* kTimesOutWithVote =
    QT_TRANSLATE_NOOP("text", "%1 times out, and wins term %2 with the vote of %3.");
inline constexpr const char* kTimesOutWithVotes =
    QT_TRANSLATE_NOOP("text", "%1 times out, and wins term %2 with the votes of %3.");
inline constexpr const char* kBeginsJointInShort = QT_TRANSLATE_NOOP("text", "%1 begins a joint configuration.");

/// Whether any sentence of a text is this one.
inline bool says(const Text& text, const char* sentence) {
    return text.source == sentence || std::any_of(text.next.begin(), text.next.end(),
                                                  [sentence](const Text& each) { return says(each, sentence); });
}

/// Such a sentence has the other server as its last argument.
inline bool tellsWhoDeposes(const Text& sentence) {
    return sentence.source == kHearsOfTermFrom || sentence.source == kTimesOutAndDeposes ||
           sentence.source == kRejectsOldLeader;
}

inline bool tellsMajorityKept(const Text& sentence) {
    return sentence.source == kKeepsMajority || sentence.source == kKeepsBothMajorities;
}

inline bool tellsMajorityBack(const Text& sentence) {
    return sentence.source == kReachesAgain || sentence.source == kReachesBothAgain ||
           sentence.source == kReachesAgainInShort || sentence.source == kCanElectAgain;
}

inline bool splitsInTwo(const Text& sentence) {
    return sentence.source == kCutsOff || sentence.source == kSplitsInHalves;
}

inline bool tellsPartition(const Text& sentence) {
    return splitsInTwo(sentence) || sentence.source == kNowCutsOff || sentence.source == kSplitsIntoGroups ||
           sentence.source == kJoinsSides;
}

inline bool tellsUncounted(const Text& sentence) {
    return sentence.source == kLearnerDoesNotCount || sentence.source == kLearnersDoNotCount;
}

inline bool tellsLastMessage(const Text& sentence) {
    return sentence.source == kLastMessage || sentence.source == kLastMessages;
}

inline bool tellsVotesForStopped(const Text& sentence) {
    return sentence.source == kVotesForStopped || sentence.source == kSeveralVoteForStopped;
}

inline bool tellsOvertakenMessage(const Text& sentence) {
    return sentence.source == kVoteIsLate || sentence.source == kVotesAreLate || sentence.source == kRefusesOvertaken ||
           sentence.source == kRefuseOvertaken;
}

inline bool namesOldLeaders(const Text& sentence) {
    return sentence.source == kStillActsAsLeader || sentence.source == kStillActAsLeaders;
}

/// "a, b and c".
std::string enumerated(const std::vector<std::string>& names);
/// "S1, S4 and S5". Of very many, it gives only the number.
std::string serverNames(const ServerSet& servers, const Cluster& cluster);

enum class Place : std::uint8_t { within, atBeginning };
/// "x=1, x=2 and “del y”", or "7 commands". An entry whose command is not known is "entry 3".
std::string commandNames(const std::vector<IndexedEntry>& commands, Place place = Place::within);

/// "3 servers", or "3 voters" if the picture has other servers too.
std::string countOfVoters(const ServerSet& voters, const Cluster& cluster);
/// "The learner S4 does not count." Empty if there are none.
Text uncountedText(const ServerSet& learners, const Cluster& cluster);

/// A value by itself. A word stands in quotes, or it would read as a part of the sentence.
std::string valueName(const std::string& value);

/// The names of commands with their term, if that is all that tells one of them from one of the `others`: "x=1 of term
/// 2".
std::string commandNamesBeside(const std::vector<IndexedEntry>& commands, const std::vector<IndexedEntry>& others,
                               Place place = Place::within);

/// What a log has in the places of these commands.
std::vector<IndexedEntry> inPlacesOf(const std::vector<IndexedEntry>& commands, const Log& log);

/// The commands with a name that a message carries.
std::vector<IndexedEntry> commandsIn(const Message& message);

/// `one` for a single thing, `several` otherwise.
inline Text counted(std::size_t count, const char* one, const char* several, std::vector<std::string> arguments) {
    return {count == 1 ? one : several, std::move(arguments)};
}

/// `first`, and then the others.
std::vector<ServerId> serversWith(ServerId first, const ServerSet& others = {});

} // namespace raft::story
