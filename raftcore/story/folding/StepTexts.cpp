// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/StepTexts.h"

#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/Clients.h"
#include "raftcore/story/Commands.h"
#include "raftcore/story/CommitReasons.h"
#include "raftcore/story/Elections.h"
#include "raftcore/story/Followers.h"
#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Retries.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/FoldedChanges.h"
#include "raftcore/story/folding/FoldedElections.h"
#include "raftcore/story/folding/FoldedRepairs.h"

#include <algorithm>

namespace raft {

namespace {
using namespace story;
using Kind = StoryKind;

constexpr const char* kCatchesUpInShort = QT_TRANSLATE_NOOP("text", "%1 catches up.");
constexpr const char* kWaitsInShort =
    QT_TRANSLATE_NOOP("text", "%1 is on a majority, but from an earlier term, so its commit has to wait.");
} // namespace

bool isRefusedForItsLog(const StoryStep& step) { return step.kind == Kind::noWinner && !step.commands.empty(); }

bool tellsAnswerToRead(const StoryStep& step) {
    const bool isUnlogged = step.commands.size() == 1 && step.commands.front().index == 0;
    return isUnlogged && step.commands.front().entry.command()->kind == CommandKind::get &&
           (step.kind == Kind::read || step.text.source == kSent || step.text.source == kAsksThroughLog);
}

bool isVictory(const Text& text) {
    return text.source == kWinsWithVote || text.source == kWinsWithVotes || text.source == kTimesOutWithVote ||
           text.source == kTimesOutWithVotes;
}

bool unseatsLeader(const std::vector<StoryStep>& story, const StoryStep& step) {
    if (step.text.source != kCannotWin)
        return false;
    // Once somebody is elected, a higher term may be that one's.
    const auto next = std::ranges::find_if(story, [&step](const StoryStep& each) {
        return each.event > step.event && (tellsWhoDeposes(each.text) || each.kind == Kind::leader);
    });
    return next != story.end() && tellsWhoDeposes(next->text) &&
           next->text.arguments.back() == step.text.arguments.front();
}

bool isSideCandidacy(const std::vector<StoryStep>& story, const StoryStep& step) {
    const auto later = std::ranges::upper_bound(story, step.event, {}, &StoryStep::event);
    const auto meetsOthers = [&step](const StoryStep& each) {
        return (each.kind == Kind::leader || each.kind == Kind::stepsDown || each.kind == Kind::noWinner ||
                each.kind == Kind::caughtUp) &&
               std::ranges::find_first_of(each.servers, step.servers) != each.servers.end();
    };
    const auto comesLater = [&](Kind kind) {
        return std::ranges::contains(later, story.end(), kind, &StoryStep::kind);
    };
    return step.text.source == kCannotWin &&
           (comesLater(Kind::violation) ||
            (comesLater(Kind::committed) && std::none_of(later, story.end(), meetsOthers)));
}

bool leavesNoTrace(const StoryStep& step) {
    return step.kind == Kind::detail && step.text.source != kEndsJoint && step.text.source != kAsksThoughRemoved &&
           !tellsLastMessage(step.text) && !says(step.text, kRemembersVote) && step.text.source != kRivalGivesUp &&
           step.text.source != kTransferTimesOut && !tellsVotesForStopped(step.text) &&
           !tellsOvertakenMessage(step.text);
}

Keeping keepingOf(const StoryStep& step) {
    // Without its failure, a change or a handover would seem to have been made.
    if (step.isAction() || tellsSending(step.text) || tellsSendingAndCommit(step) ||
        step.text.source == kChangeIsStuck || step.text.source == kTransferTimesOut || tellsOutcomeOfRetry(step.text) ||
        tellsAnswerToRead(step) || step.kind == Kind::violation || says(step.text, kOwnTermCommits))
        return Keeping::longest;
    // Without the last, the wrong servers would seem to vote, or to win, in what disturbs a change.
    if (step.text.source == kLosesQuorum || says(step.text, kWaitsForNewEntry) ||
        (step.kind == Kind::configuration && (step.text.source == kEndsJoint || says(step.text, kCountsAsVoter))))
        return Keeping::usually;
    // A leader's stepping down is the cause of the next election.
    const bool isOnWay =
        (isRefusedForItsLog(step) || step.kind == Kind::caughtUp) && stepDownOf(forVideo(step)).empty();
    // A term that rises without a word puzzles less than a crown that comes from nowhere.
    return isOnWay || step.kind == Kind::stepsDown || step.kind == Kind::noMajority ||
                   step.text.source == kOfEarlierTerm || step.text.source == kEndsJoint ||
                   step.text.source == kBeginsJoint || step.text.source == kBeginsJointInShort
               ? Keeping::briefly
               : Keeping::usually;
}

/// Leaves out the names of the voters, which the picture shows.
static void shortenVictory(Text& text) {
    if (isVictory(text))
        text.source = kWins;
    else if (text.source == kTimesOutAfterFailure)
        text.source = kWinsAfterFailure;
}

Text firstSentenceOf(Text text) {
    text.next.clear();
    return text;
}

bool tellsInheritance(const Text& aside) {
    return aside.source == kInheritedEntry || aside.source == kInheritedEntries;
}

/// Whether a majority is left where few would expect one.
static bool isMajorityThePoint(const Text& text) {
    return text.source == kSplitsInHalves || says(text, kTooFewBeforeChange);
}

Text briefTextOf(const StoryStep& step) {
    Text text = step.text;
    std::erase_if(text.next, [](const Text& each) { return tellsInheritance(each) || each.source == kFallsShort; });
    // That several can crash at once, that a half is enough, or that a working leader can be unseated, is rather the
    // point than an aside.
    const bool keepsMajority = isMajorityThePoint(text) || tellsSeveralStops(text) || says(text, kNoLongerHears);
    std::erase_if(
        text.next, [keepsMajority, isLong = text.next.size() > 1 && !isRefusedForItsLog(step)](const Text& each) {
            return ((tellsMajorityKept(each) || each.source == kCanStillElect) && !keepsMajority) ||
                   (isLong && (each.source == kNotHeld || each.source == kReachesOnly ||
                               each.source == kGetsTooFewVotes || each.source == kHearsOnly || each.source == kLacks));
        });
    if (text.source == kBeginsJoint)
        text.source = kBeginsJointInShort;
    // Without its count, "cannot win" would have no reason.
    if (text.source == kCannotWin && text.next.size() < step.text.next.size())
        text.source = shortFailureOf(step).source;
    // Where a vote should not have been given, it matters whose it was.
    if (!text.next.empty() && !says(text, kAbsentVoteCounts) && step.kind != Kind::violation)
        shortenVictory(text);
    std::for_each(text.next.begin(), text.next.end(), shortenVictory);
    return text;
}

bool tellsSendingAndCommit(const StoryStep& step) {
    return step.text.source == kOneCommitted || step.text.source == kSomeCommitted ||
           step.text.source == kRetryCommitted;
}

static Text commitOf(const StoryStep& step) {
    return {step.text.source == kSomeCommitted ? QT_TRANSLATE_NOOP("text", "%1 are committed.") : kIsCommitted,
            {step.text.arguments[1]}};
}

/// The sentence for the sending alone, of a step that begins with one.
static const char* sendingIn(const StoryStep& step) {
    return step.text.source == kRetried || step.text.source == kRetryCommitted ? kRetried : kSent;
}

static Text withoutTimeout(const StoryStep& step) {
    std::vector<Text> sentences = step.text.next;
    sentences.insert(sentences.begin(), firstSentenceOf(step.text));
    Text text;
    for (Text& each : sentences) {
        if (each.source == kTimesOutWithVote || each.source == kTimesOutWithVotes)
            each.source = each.source == kTimesOutWithVote ? kWinsWithVote : kWinsWithVotes;
        else if (each.source == kTimesOutAfterFailure)
            each.source = kWinsAfterFailure;
        else if (each.source == kTimesOutAndDeposes)
            each.source = kHearsOfTermFrom;
        if (each.source != kTimerRunsOut && each.source != kTimerRunsOutEarly && each.source != kHearsNoLeader &&
            each.source != kAsksAgain)
            addSentences(text, std::move(each));
    }
    return text;
}

StoryStep forVideo(StoryStep step) {
    // Nothing moves while a restart is read, and the election that follows shows that a majority is back.
    if (says(step.text, kLearnCommitsAgain))
        std::erase_if(step.text.next, [](const Text& each) { return each.source == kCanElectAgain; });
    // The words on the way to the victory say so.
    std::erase(step.text.next, Text(kFailsAgain));
    if (step.kind == Kind::leader || isVictory(step.text) || isRefusedForItsLog(step) ||
        step.text.source == kTimesOutAndDeposes) {
        step.text = withoutTimeout(step);
    } else if (tellsSendingAndCommit(step)) {
        step.text.next.insert(step.text.next.begin(), commitOf(step));
        step.text.source = sendingIn(step);
    } else if (step.text.source == kChangeCommitted || tellsWholeChange(step)) {
        step.text = changeForVideo(step.text);
    }
    return step;
}

Text sendingOf(const StoryStep& step) {
    if (tellsWholeChange(step))
        return firstSentenceOf(changeForVideo(step.text));
    if (step.kind == Kind::read && !step.text.next.empty() && step.text.next.front().source == kReadThroughLog)
        return {kAsksThroughLog, step.text.arguments};
    const bool isCopied = !step.text.next.empty() && step.text.next.front().source == kCopiesOnlyTo;
    const bool isLater = tellsSending(step.text) && (step.commands.size() > 1 || isCopied ||
                                                     says(step.text, kHeldUnheard) || step.kind == Kind::committed);
    return tellsSendingAndCommit(step) || isLater ? Text(sendingIn(step), step.text.arguments) : Text();
}

Text majorityOf(const StoryStep& step, const Cluster& then) {
    const ServerId leader = knownLeader(then);
    if (step.kind != Kind::committed || !step.text.next.empty() || leader == 0 || !isPredictable(then))
        return {};
    const Configuration& members = then.server(leader).configuration;
    const ServerSet reached = reachOf(then, leader, MessageKind::appendEntries).intersection(members.voters);
    if (!members.outgoing.empty() || (reached == members.voters && members.learners.empty()))
        return {};
    if (reached.size() == members.votesNeeded())
        return {QT_TRANSLATE_NOOP("text", "%1 are a majority."), {serverNames(reached, then)}};
    if (reached.size() < members.votesNeeded() || reached == members.voters)
        return {};
    return {QT_TRANSLATE_NOOP("text", "The leader has a majority without %1."),
            {serverNames(members.voters.without(reached), then)}};
}

Text stepDownOf(const StoryStep& step) {
    const bool beginsSo = step.text.source == kHearsOfTerm || tellsWhoDeposes(step.text) ||
                          step.text.source == kHearsOfTermLate || step.text.source == kHearsOfHigherTerm ||
                          step.text.source == kHearOfHigherTerm || step.text.source == kLosesQuorum;
    return beginsSo && !step.text.next.empty() ? firstSentenceOf(step.text) : Text();
}

static Text shortRefusalOf(const StoryStep& step) {
    Text text = stepDownOf(step);
    const auto refusal = std::ranges::find(step.text.next, std::string_view(kGetsNoVote), &Text::source);
    const std::string& voters = (refusal == step.text.next.end() ? step.text : *refusal).arguments.back();
    for (const Text& each : step.text.next) {
        // It could win without the entry if it did not need that one vote.
        if (each.source == kLacks && each.arguments.size() > 2 && step.servers.size() == 2)
            addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 lacks %2, so %4 denies its vote in term %3."),
                                {each.arguments[0], each.arguments[1], each.arguments[2], voters}});
        else if (each.source == kLacks)
            addSentences(text, {each.arguments.size() > 2
                                    ? QT_TRANSLATE_NOOP("text", "%1 lacks %2, and so cannot win term %3.")
                                    : QT_TRANSLATE_NOOP("text", "%1 lacks %2, and so cannot win."),
                                each.arguments});
        else if (each.source == kEndsInOlderTerm || each.source == kTermIsUseless ||
                 (each.source == kHasOlderTerm && !says(step.text, kLacks)))
            addSentences(text, each);
    }
    return text;
}

static bool raisesMajority(const Text& sentence) {
    return sentence.source == kMajorityIsNow && std::stoull(sentence.arguments[0]) > std::stoull(sentence.arguments[2]);
}

/// The fewest words for a step in which a change is committed.
static Text shortChangeOf(const StoryStep& step) {
    Text text = step.text;
    // Later steps count on another number of votes. A leader that has removed itself steps down with the commit.
    std::erase_if(text.next, [needsMore = std::ranges::any_of(text.next, raisesMajority)](const Text& each) {
        return each.source == kMajorityIsNow ? each.arguments[0] == each.arguments[2]
               : each.source == kStoppedIsVoter
                   ? !needsMore
                   : !tellsVotersAfterJoint(each) && each.source != kIsNoVoter && each.source != kAbsentCopyCounts;
    });
    return changeForVideo(text);
}

/// The joint entry can take a command along that has waited.
static Text shortEndOfJointOf(const StoryStep& step) {
    Text text = says(step.text, kCountsAsVoter)
                    ? step.text.next.front()
                    : Text(QT_TRANSLATE_NOOP("text", "Both majorities agree, so %1 appends the new configuration."),
                           step.text.arguments);
    if (says(step.text, kLeadsWithoutVote))
        text = {QT_TRANSLATE_NOOP("text", "%1 no longer counts itself, but leads until the change is committed."),
                step.text.arguments};
    for (const Text& each : step.text.next) {
        if (each.source == kIsCommitted || each.source == kMajorityIsNow)
            addSentences(text, each);
    }
    return changeForVideo(text);
}

static Text shortVictoryOf(const StoryStep& step) {
    Text text = firstSentenceOf(step.text);
    shortenVictory(text);
    // The victory can follow a timeout by hand, or the old leader's stepping down.
    const std::vector<Text> later = briefTextOf(step).next;
    const auto victory = std::find_if(later.begin(), later.end(), [](const Text& each) {
        return each.source == kWins || each.source == kWinsAfterSplit || each.source == kWinsAfterFailure ||
               each.source == kWinsAfterFailures || each.source == kWinsInTheEnd;
    });
    return victory == later.end() ? text : *victory;
}

/// Whether the first sentence of a step would miss its point.
static bool needsItsAsides(const StoryStep& step) {
    return step.kind == Kind::lost || says(step.text, kCountsAtOnce) || says(step.text, kAppendsDuplicate) ||
           tellsOutcomeOfRetry(step.text) || says(step.text, kExecutedAgain) || says(step.text, kWaitsForNewEntry) ||
           step.text.source == kAsksThroughLog || step.text.source == kLosesQuorum ||
           says(step.text, kHeartbeatsGoOn) || says(step.text, kRemembersVote) || says(step.text, kChangeIsStuck) ||
           says(step.text, kTermIsTaken) || says(step.text, kWinsTooLate) || says(step.text, kWinsByOpenChange) ||
           says(step.text, kDeletesAndTakes) || says(step.text, kAvoidsStaleRead) ||
           (step.kind == Kind::read && says(step.text, kChecksLeadership)) || says(step.text, kWasQueued) ||
           (step.kind == Kind::committed && says(step.text, kAbsentCopyCounts)) || says(step.text, kSwapFindsNothing) ||
           says(step.text, kSwapFindsOther) ||
           std::any_of(step.text.next.begin(), step.text.next.end(), isChangeRefusal);
}

static Text shortActionOf(const StoryStep& step) {
    Text text = firstSentenceOf(step.text);
    // The logs show these entries, so they need a word. So does an action that changes nothing after all.
    static constexpr std::array kKept{kTooFewBeforeChange, kOthersCanElectNow, kBackInTime,     kBackTooLate,
                                      kIsStillCutOff,      kQueueOutlastsCut,  kFirstLearner,   kFirstLearners,
                                      kBeginsJointInShort, kHasNoAnswer,       kHeldUnknown,    kCatchesUpFirst,
                                      kKeepsHigherTerm,    kOneRejoins,        kSeveralRejoin,  kIsOnlyLearner,
                                      kAreOnlyLearners,    kIsLearnerUnaware,  kChangeIsOpen,   kVoteComesTooLate,
                                      kVotesComeTooLate,   kTargetIsDown,      kTargetIsPaused, kTargetIsCutOff,
                                      kNeedsSlowDisk,      kNeedsSlowLink};
    for (const Text& each : step.text.next) {
        if (std::ranges::contains(kKept, each.source) || tellsUncounted(each) ||
            (isMajorityThePoint(step.text) && tellsMajorityKept(each)) ||
            (each.source == kBelievesItLeads && says(step.text, kQueueOutlastsCut)))
            addSentences(text, each);
        else if (each.source == kOtherSideIsShort)
            addSentences(text, {QT_TRANSLATE_NOOP("text", "Without %1, neither side has a majority."), each.arguments});
    }
    return text;
}

/// That a read is stale, and why, matters more than the name of the guarantee that it breaks.
static Text shortViolationOf(const StoryStep& step) {
    Text text = step.text;
    text.next.resize(std::min<std::size_t>(text.next.size(), 2));
    return text;
}

Text shortestTextOf(const StoryStep& step) {
    if (step.text.source == kTimesOutAndDeposes)
        return shortestTextOf(forVideo(step));
    Text text = firstSentenceOf(step.text);
    if (text.source == kHasCaughtUp && says(step.text, kWaitsForNewEntry)) {
        text.source = kCatchesUpInShort;
        addSentences(text, {kWaitsInShort, step.text.next.back().arguments});
        return text;
    }
    if (text.source == kGoesOn || text.source == kGoesOnLong) {
        std::ranges::remove_copy_if(step.text.next, std::back_inserter(text.next), namesOldLeaders);
        return text;
    }
    if (says(step.text, kIsRetry)) {
        addSentences(text, kIsRetry);
        return text;
    }
    if (step.kind == Kind::violation)
        return shortViolationOf(step);
    if (says(step.text, kNeedsOwnEntry) && step.kind == Kind::configuration)
        return QT_TRANSLATE_NOOP("text", "The change is from an earlier term, so its commit waits for a new entry.");
    if (needsItsAsides(step))
        return briefTextOf(step);
    if (step.kind == Kind::stepsDown && text.source == kHearsOfTerm)
        return {kStepsDown, text.arguments};
    const bool addsLearners = says(step.text, kFirstLearner) || says(step.text, kFirstLearners);
    if ((step.kind == Kind::read && tellsAnswerToRead(step)) || (step.kind == Kind::command && addsLearners))
        return text;
    if (text.source == kEndsJoint)
        return shortEndOfJointOf(step);
    // Otherwise the try that has failed would seem to be committed.
    if (text.source == kRetryCommitted)
        return text;
    if (tellsSendingAndCommit(step))
        text = commitOf(step);
    if (step.kind == Kind::committed && tellsSending(text))
        return step.text.next.front();
    // It has been said to wait for that entry.
    if (text.source == kIsCommitted && says(step.text, kOwnTermCommits))
        text.source = QT_TRANSLATE_NOOP("text", "With an entry of the new term, %1 is committed.");
    // A later command can fail because of it.
    if (step.kind == Kind::committed && !step.text.next.empty() && step.text.next.back().source == kSwapSucceeds)
        addSentences(text, step.text.next.back());
    if (step.kind == Kind::committed || text.source == kHeldUnheard || text.source == kRivalGivesUp ||
        text.source == kTakesOver || text.source == kTakesOverLate || text.source == kTransferTimesOut ||
        tellsVotesForStopped(text) || tellsOvertakenMessage(text))
        return text;
    if (isRefusedForItsLog(step))
        return shortRefusalOf(step);
    if (text.source == kBeginsJoint || text.source == kBeginsJointInShort)
        return {QT_TRANSLATE_NOOP("text", "%1 begins a joint configuration, which needs an old and a new majority."),
                text.arguments};
    if (text.source == kOfEarlierTerm)
        return {kWaitsInShort, {commandNames(step.commands, Place::atBeginning)}};
    if (step.kind == Kind::leader)
        return shortVictoryOf(step);
    if (text.source == kChangeCommitted || tellsWholeChange(step))
        return shortChangeOf(step);
    // A crown must not vanish without a word or without its cause, and a log must not grow without one.
    if (step.kind == Kind::stepsDown || step.kind == Kind::caughtUp || step.kind == Kind::snapshot ||
        tellsLastMessage(text) || text.source == kAsksThoughRemoved || !stepDownOf(step).empty())
        return text;
    const bool isSending = (tellsSending(text) || text.source == kCompetingSent) && !step.commands.empty() &&
                           step.commands.front().index > 0;
    if (step.kind != Kind::action && !isSending)
        return {};
    return shortActionOf(step);
}

/// What is said in run after run, and what the picture shows anyway.
static bool isCommonAside(const Text& aside) {
    static constexpr std::array kCommon{kCannotCommit,        kHasMissed,    kHasMissedElection,
                                        kNobodyLeads,         kOnlyAppends,  kCopiesOnlyTo,
                                        kCopiesSeveralOnlyTo, kLacks,        kNotHeld,
                                        kReachesOnly,         kRaisesTerm,   kStillOpen,
                                        kCanStillElect,       kSameLogs,     kAsksForVotes,
                                        kNeedsBothMajorities, kHasDeleted,   kOnlyAppendsSeveral,
                                        kWasRefused,          kRefusedAlike, kGetsTooFewVotes};
    return tellsMajorityKept(aside) || tellsMajorityBack(aside) || namesOldLeaders(aside) || tellsWhatIsKept(aside) ||
           std::any_of(kCommon.begin(), kCommon.end(), [&aside](const char* each) { return aside.source == each; });
}

bool losesRareAside(const StoryStep& step) {
    // Their fewest words say the same in another way.
    if (tellsWholeChange(step) || isRefusedForItsLog(step) || (tellsSendingAndCommit(step) && step.text.next.empty()))
        return false;
    const Text shortest = shortestTextOf(step);
    const std::vector<Text> asides = briefTextOf(forVideo(step)).next;
    return std::any_of(asides.begin(), asides.end(), [&shortest](const Text& each) {
        return !isCommonAside(each) && !says(shortest, each.source.c_str());
    });
}

Text shortFailureOf(const StoryStep& step) {
    Text text = firstSentenceOf(step.text);
    if (text.source == kCannotWin)
        text.source = says(step.text, kHearsOnly)
                          ? QT_TRANSLATE_NOOP("text", "%1 asks for votes, but hears too few answers.")
                          : QT_TRANSLATE_NOOP("text", "%1 asks for votes, but reaches no majority.");
    return text;
}

Text withShortestReason(Text text, const StoryStep& step, const Cluster& before, const Cluster& after) {
    if (text.source == kSplitsInHalves && text.next.empty() && says(step.text, kOthersCannotElect))
        addSentences(text, QT_TRANSLATE_NOOP("text", "Neither of them can commit, or elect a leader."));
    if (step.kind == Kind::action && text.next.empty())
        addSentences(text, changeOfMajority(before, after));
    const auto old = std::find_if(step.text.next.begin(), step.text.next.end(), namesOldLeaders);
    if (old != step.text.next.end() && !text.empty() &&
        std::none_of(text.next.begin(), text.next.end(), namesOldLeaders))
        addSentences(text, {old->source == kStillActsAsLeader ? QT_TRANSLATE_NOOP("text", "%1 still acts as leader.")
                                                              : QT_TRANSLATE_NOOP("text", "%1 still act as leaders."),
                            old->arguments});
    return text;
}

Text tersely(Text text, const StoryStep& step) {
    // Both sentences of a pair have the same arguments.
    static constexpr auto kTerse = std::to_array<std::pair<const char*, const char*>>({
        {kCutsOff, QT_TRANSLATE_NOOP("text", "A partition cuts off %1.")},
        {kRejectsOldLeader, QT_TRANSLATE_NOOP("text", "The higher term of %3 deposes %1.")},
        {kTakesSnapshot, QT_TRANSLATE_NOOP("text", "%1 takes a snapshot, and shortens its log.")},
        {kSendsSnapshot, QT_TRANSLATE_NOOP("text", "%1 has to send %2 its snapshot.")},
        {kTransferTimesOut, QT_TRANSLATE_NOOP("text", "%2 is too late, so %1 gives up the transfer.")},
    });
    // A stepping down that only begins the text has been shown earlier, in its own words.
    if (const auto found = std::ranges::find(kTerse, text.source, [](const auto& each) { return each.first; });
        found != kTerse.end() && stepDownOf(step).empty())
        text.source = found->second;
    for (Text& each : text.next) {
        if (each.source == kLosesItsPlace)
            each.source = QT_TRANSLATE_NOOP("text", "So %1 is lost.");
    }
    return text;
}

Text pastStepDownOf(const StoryStep& step) {
    // That one is about several leaders.
    if (step.text.source == kHearOfHigherTerm)
        return firstSentenceOf(step.text);
    return {tellsWhoDeposes(step.text) ? QT_TRANSLATE_NOOP("text", "The higher term %2 of %3 has made %1 step down.")
            : step.text.source == kLosesQuorum
                ? QT_TRANSLATE_NOOP("text", "With CheckQuorum, %1 has stepped down for lack of answers.")
                : QT_TRANSLATE_NOOP("text", "%1 has had to step down."),
            step.text.arguments};
}

Text afterOtherSentences(Text text) {
    std::erase_if(text.next, [](const Text& each) { return tellsWhatIsKept(each) || tellsInheritance(each); });
    // After "S4 restarts", it would seem to have come back with them.
    if (text.source == kHasCaughtUp && !says(text, kHasDeleted))
        text.source = kCatchesUp;
    return text;
}

/// Whether the last sentence of a step says why the next step is possible, or why it fails.
static bool explainsNext(const StoryStep& step, const StoryStep& next, bool isAlone) {
    if (!next.isOutcome() || step.text.next.empty())
        return false;
    const Text& last = step.text.next.back();
    // The fewest words of a split have their own sentence for the other side.
    const bool takesMajority = step.kind == Kind::action && next.kind == Kind::noMajority && !tellsMajorityKept(last) &&
                               last.source != kOtherSideIsShort;
    return last.source == kNoLongerHears || (isAlone && (tellsMajorityBack(last) || takesMajority));
}

/// The step of a write that is stuck leaves the count of servers to the fault before it. Empty for other steps.
static Text countBeforeStuckWrite(const StoryStep& step, const StoryStep& next) {
    const auto count = std::ranges::find(step.text.next, std::string_view(kCannotCommit), &Text::source);
    if (count == step.text.next.end() || next.kind != Kind::stuck || !says(next.text, kCopiesOnlyTo))
        return {};
    return {QT_TRANSLATE_NOOP("text", "That leaves %1 with only %2 of %3."), count->arguments};
}

/// Other words for a step whose own would not suit the next picture, or would repeat its text. Empty for other steps.
static Text rewordedBefore(const StoryStep& step, const StoryStep& next) {
    // Nothing else says where the command comes from.
    if (step.text.source == kOneCommitted && shortestTextOf(step) == commitOf(step))
        return {QT_TRANSLATE_NOOP("text", "A client's %1 is committed."), commitOf(step).arguments};
    // In the next picture, it may lack nothing any more.
    if (step.text.source == kInstallsSnapshot)
        return {QT_TRANSLATE_NOOP("text", "%1 installs the snapshot up to entry %2."), step.text.arguments};
    // The commit would name the last of its commands again.
    if (step.text.source == kHasCaughtUp && next.kind == Kind::committed && !step.commands.empty() &&
        std::ranges::contains(next.commands, step.commands.back()))
        return {kCatchesUpInShort, step.text.arguments};
    // The next sentence names the two majorities.
    if (step.text.source == kBeginsJoint && next.text.source == kEndsJoint)
        return {kBeginsJointInShort, step.text.arguments};
    return {};
}

Text mentionOf(const StoryStep& step, const StoryStep& next, bool isAlone) {
    const bool isRefusal = step.kind == Kind::command && !step.commands.empty() && step.commands.front().index == 0;
    // The picture shows that server with a crown.
    if (tellsSending(step.text) && says(step.text, kRefusesWithoutLeader) && next.kind == Kind::leader &&
        next.servers.front() == step.servers.front())
        return {QT_TRANSLATE_NOOP("text", "A client sends %2 to %1 before the election is won, and is refused."),
                step.text.arguments};
    // The picture has its majority back, so the loss is told as something past.
    if (const auto back = std::find_if(next.text.next.begin(), next.text.next.end(), tellsMajorityBack);
        isAlone && step.kind == Kind::action && back != next.text.next.end()) {
        Text text = shortestTextOf(step);
        if (step.time == next.time)
            return text;
        addSentences(text,
                     {back->source == kCanElectAgain ? QT_TRANSLATE_NOOP("text", "For a while, nobody can be elected.")
                                                     : QT_TRANSLATE_NOOP("text", "For a while, %1 cannot commit."),
                      back->arguments});
        return text;
    }
    const bool isNotLeader = says(step.text, kRedirects) || says(step.text, kRefusesWithoutLeader);
    if (isRefusal && isNotLeader && !isAlone && tellsSending(step.text))
        return {QT_TRANSLATE_NOOP("text", "%1 does not lead, and refuses %2."), step.text.arguments};
    if (isRefusal || step.text.source == kChangeCommitted || tellsWholeChange(step) ||
        (isAlone && tellsSeveralStops(step.text)))
        return briefTextOf(step);
    // How long it has taken can be the reason for the write.
    if (isAlone && tellsSendingAndCommit(step))
        return briefTextOf(step);
    if (Text text = rewordedBefore(step, next); !text.empty())
        return text;
    // Nothing else says what that entry is. Between an action and its commit, that would bury both.
    if (says(step.text, kNeedsBothMajorities) && next.text.source != kEndsJoint &&
        (next.text.source != kChangeCommitted || (isAlone && !step.isAction())))
        return briefTextOf(step);
    Text text = shortestTextOf(step);
    if (text.empty())
        text = firstSentenceOf(step.text);
    // The next picture shows the entries that it has got after it has stepped down.
    for (const Text& each : step.kind == Kind::caughtUp && isAlone ? step.text.next : std::vector<Text>()) {
        if (each.source == kCatchesUp)
            addSentences(text, each);
    }
    const bool hasTwoLeaders =
        isAlone && (next.kind == Kind::committed || next.kind == Kind::command || next.kind == Kind::stuck ||
                    next.kind == Kind::lost || next.kind == Kind::read || next.kind == Kind::configuration ||
                    says(next.text, kBeginsJointInShort));
    // The picture shows the second crown, so it needs a word.
    for (const Text& each : step.kind == Kind::leader ? step.text.next : std::vector<Text>()) {
        if (namesOldLeaders(each) && hasTwoLeaders && stepDownOf(next).empty())
            addSentences(text, each);
    }
    if (text.next.empty())
        addSentences(text, countBeforeStuckWrite(step, next));
    // The refusal has more to say than that a majority is back.
    if (says(step.text, kHasRaisedTerm) && says(next.text, kTermIsUseless))
        return text;
    if (explainsNext(step, next, isAlone) && std::count(text.next.begin(), text.next.end(), step.text.next.back()) == 0)
        addSentences(text, step.text.next.back());
    // The next sentence is about that election.
    if (!text.next.empty() && text.next.back().source == kNoLongerHears)
        text.next.back().source = kOnlyNoLongerHears;
    return text;
}

} // namespace raft
