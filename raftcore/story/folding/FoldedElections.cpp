// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/FoldedElections.h"

#include "raftcore/story/Elections.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <array>
#include <map>

namespace raft::story {

bool isAboutElections(const Steps& steps) {
    constexpr std::ptrdiff_t kMostLeaders = 3;
    const auto isOther = [](const StoryStep& each) {
        return each.kind == StoryKind::command || each.kind == StoryKind::stuck || each.kind == StoryKind::committed ||
               each.kind == StoryKind::configuration || each.kind == StoryKind::read;
    };
    const auto isLeader = [](const StoryStep& each) { return each.kind == StoryKind::leader; };
    return std::none_of(steps.begin(), steps.end(), isOther) &&
           std::count_if(steps.begin(), steps.end(), isLeader) <= kMostLeaders;
}

namespace {

/// A candidate that is refused for its log.
struct Refused {
    std::string candidate;
    std::string lacked;
    std::string term;
};

} // namespace

/// Nothing for other steps, and for a refusal in a pre-vote, which has no term.
static std::optional<Refused> refusedIn(const StoryStep& step) {
    const auto lack = std::ranges::find(step.text.next, std::string_view(kLacks), &Text::source);
    if (!isRefusedForItsLog(step) || lack == step.text.next.end() || lack->arguments.size() < 3)
        return std::nullopt;
    return Refused{lack->arguments[0], lack->arguments[1], lack->arguments[2]};
}

/// Lets a victory, a refusal or a leader's stepping down say why there was an election, if the candidate's own timeout
/// has begun it.
static void addTimeout(StoryStep& outcome, const StoryStep& attempt, const StoryStep& before) {
    Text& text = outcome.text;
    // The attempt has the candidate and the term as its arguments.
    if (attempt.text.source == kHearsNoLeader && text.source == kHearsOfTermFrom &&
        attempt.text.arguments == std::vector{text.arguments[2], text.arguments[1]})
        text.source = kTimesOutAndDeposes;
    if (attempt.text.source == kHearsNoLeader && isRefusedForItsLog(outcome) &&
        outcome.servers.front() == attempt.servers.front())
        addSentences(text, std::exchange(text, attempt.text));
    const bool hasTimedOut = attempt.text.source == kHearsNoLeader || attempt.text.source == kTriesAfterFailure ||
                             attempt.text.source == kBeginsPreVote ||
                             (attempt.text.source == kAsksForVotes && isRefusedForItsLog(before));
    if (!hasTimedOut || outcome.kind != StoryKind::leader || outcome.servers.front() != attempt.servers.front())
        return;
    if (text.source == kWinsWithVote)
        text.source = kTimesOutWithVote;
    else if (text.source == kWinsWithVotes)
        text.source = kTimesOutWithVotes;
}

/// Whether somebody has begun one of the elections that these steps end with.
static bool hasTimeoutByHand(StepRun steps) {
    std::size_t first = steps.size();
    while (first > 0 && (steps[first - 1].kind == StoryKind::election || steps[first - 1].kind == StoryKind::detail))
        --first;
    return first > 0 && first < steps.size() &&
           (steps[first - 1].text.source == kTimerRunsOut || steps[first - 1].text.source == kTimersAligned);
}

void tellRepeatedRefusals(Steps& steps) {
    for (auto step = steps.begin(); step != steps.end(); ++step) {
        // A long text can do without, since the victory says that it has taken a while.
        if (!isRefusedForItsLog(*step) || step->text.next.size() > (says(step->text, kTermIsUseless) ? 2U : 1U))
            continue;
        const auto end = std::find_if(std::next(step), steps.end(), [](const StoryStep& each) {
            return each.kind == StoryKind::leader || each.isAction();
        });
        const ServerId refused = step->servers.front();
        const auto triesAgain = [refused](const StoryStep& each) {
            return each.kind == StoryKind::election && each.servers.front() == refused;
        };
        if (end != steps.end() && end->kind == StoryKind::leader && end->servers.front() != refused &&
            std::any_of(std::next(step), end, triesAgain))
            addSentences(step->text, kFailsAgain);
    }
}

void tellUselessTerms(Steps& steps) {
    std::string raised;
    for (StoryStep& step : steps) {
        if (const auto aside = std::ranges::find(step.text.next, std::string_view(kHasRaisedTerm), &Text::source);
            aside != step.text.next.end())
            raised = aside->arguments.back();
        else if (step.kind == StoryKind::leader)
            raised.clear();
        // One that only falls short has got a vote.
        else if (const std::optional<Refused> refused = refusedIn(step);
                 refused && refused->candidate == raised && !says(step.text, kFallsShort))
            addSentences(step.text, {kTermIsUseless, {std::exchange(raised, {})}});
    }
}

/// The position of the first read that is stale, or is made in a partition. The number of steps if there is none.
static std::size_t firstTellingRead(const Steps& steps) {
    bool isSplit = false;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        isSplit = tellsPartition(steps[i].text) || (isSplit && steps[i].text.source != kHeals);
        const bool isStale = i + 1 < steps.size() && steps[i + 1].kind == StoryKind::violation;
        if (tellsAnswerToRead(steps[i]) && (isSplit || isStale))
            return i;
    }
    return steps.size();
}

/// Without a word about a refusal that has no step, the winner's term and the candidate's defeat would have no reason.
static void addRefusal(Steps& later, const StoryStep& refusal) {
    const std::optional<Refused> refused = refusedIn(refusal);
    const auto victory = std::ranges::find_last(later, StoryKind::leader, &StoryStep::kind).begin();
    if (refused && victory != later.end() && isVictory(victory->text) && !says(victory->text, kWasRefused) &&
        std::stoull(refused->term) < std::stoull(victory->text.arguments[1]))
        addSentences(victory->text, {kWasRefused, {refused->candidate, refused->lacked, refused->term}});
}

/// Whether the step before a refusal begins the election of a later term. The picture of the refusal would be of that.
static bool isDuringLaterElection(const StoryStep& refusal, const StoryStep& before) {
    const std::optional<Refused> refused = refusedIn(refusal);
    const Text& text = before.text;
    const bool beginsElection =
        text.source == kTriesAfterFailure || text.source == kAsksForVotes || text.source == kHearsNoLeader;
    // These are the point of a run.
    const bool isRare =
        says(refusal.text, kTermIsUseless) || says(refusal.text, kHasOlderTerm) || says(refusal.text, kEndsInOlderTerm);
    return refused && beginsElection && !isRare && std::stoull(refused->term) < std::stoull(text.arguments[1]);
}

bool endsWithSplitVote(StepRun steps) {
    const auto last = std::find_if(steps.rbegin(), steps.rend(),
                                   [](const StoryStep& each) { return each.kind != StoryKind::election; });
    return last != steps.rend() && last->text.source == kVotesSplit;
}

Steps withoutAttempts(const Steps& steps) {
    Steps result;
    bool isWonLater = false;
    const std::size_t read = firstTellingRead(steps);
    for (std::size_t i = steps.size(); i-- > 0;) {
        const StoryStep& step = steps[i];
        // A transfer that has had to wait would otherwise look like an election that deposes the leader.
        const bool hasWaited = step.text.source == kTakesOverLate ||
                               (step.text.source == kTakesOver && i > 0 && steps[i - 1].text.source != kTransfers);
        // After such a read, the election that the returning server loses is only the way back to normal.
        const bool isAside = i > read || (i > 0 && isDuringLaterElection(step, steps[i - 1]));
        const bool isAttempt = (step.kind == StoryKind::election && !hasWaited) ||
                               (step.kind == StoryKind::noWinner && (!isRefusedForItsLog(step) || isAside));
        const bool isByHand = i > 0 && steps[i - 1].event == step.event && steps[i - 1].kind == StoryKind::action;
        const bool failsByHand = step.kind == StoryKind::noWinner && hasTimeoutByHand(StepRun(steps).first(i));
        // It would read as if the chosen server refused the handover.
        if (step.text.source == kOldLeaderRefused && i > 0 && steps[i - 1].text.source == kTakesOver)
            continue;
        // The election of the others would play under the words about a candidate that cannot win.
        if (step.text.source == kCannotWin && i > 0 && steps[i - 1].text.source == kHearsNoLeader &&
            i + 1 < steps.size() && isVictory(steps[i + 1].text))
            continue;
        // Where elections are not the subject, one split vote stands for those that follow it.
        if (step.text.source == kVotesSplit && !failsByHand && endsWithSplitVote(StepRun(steps).first(i)))
            continue;
        if (!isAttempt || !isWonLater || isByHand || failsByHand)
            result.push_back(step);
        else if (isRefusedForItsLog(step))
            addRefusal(result, step);
        else if (i > 0)
            addTimeout(*std::find_if(result.rbegin(), std::prev(result.rend()),
                                     [](const StoryStep& each) { return each.text.source != kOldLeaderRefused; }),
                       step, steps[i - 1]);
        // The picture of an action or a command would show a candidate of whom nobody has heard.
        isWonLater = step.kind == StoryKind::leader ||
                     (isWonLater && step.kind != StoryKind::action && step.kind != StoryKind::command);
    }
    std::reverse(result.begin(), result.end());
    return result;
}

void dropFirstCandidacy(Steps& steps, const IsPinned& isPinned) {
    constexpr std::ptrdiff_t kFewActions = 3;
    if (std::count_if(steps.begin(), steps.end(), std::mem_fn(&StoryStep::isAction)) > kFewActions &&
        steps[0].text.source == kHearsNoLeader && steps[1].kind == StoryKind::leader && !isPinned(steps[0].event))
        steps.erase(steps.begin());
}

void takeBackFalseDefeats(Steps& steps) {
    std::map<ServerId, StoryStep*> hopeless;
    for (StoryStep& step : steps) {
        if (step.text.source == kCannotWin)
            hopeless[step.servers.front()] = &step;
        // Late votes can give a term its winner after a later one has had its own.
        for (StoryStep* earlier = steps.data(); says(step.text, kWinsTooLate) && earlier != &step; ++earlier)
            std::erase(earlier->text.next, Text(kNoWinnerBefore, {step.text.arguments[1]}));
        const auto failed = step.kind == StoryKind::leader ? hopeless.find(step.servers.front()) : hopeless.end();
        // Both texts have the term as their second argument.
        if (failed == hopeless.end() || failed->second->text.arguments[1] != step.text.arguments[1])
            continue;
        failed->second->kind = StoryKind::election;
        failed->second->text = {kAsksForVotes, failed->second->text.arguments};
    }
}

void takeBackFalseRescues(Steps& steps) {
    for (std::size_t i = 0; i + 1 < steps.size(); ++i) {
        std::vector<Text>& asides = steps[i].text.next;
        if (steps[i + 1].text.source == kHearsNoLeader)
            std::replace(asides.begin(), asides.end(), Text(kBackInTime), Text(kBackTooLate));
        // The election takes that majority away before the leader has used it.
        if (steps[i + 1].text.source == kHearsNoLeader && steps[i].text.source == kRestarts)
            std::erase_if(asides, [](const Text& each) { return each.source == kReachesAgain; });
        // Otherwise the healing would seem to cause the election that deposes the leader.
        if (steps[i].text.source == kHeals && asides.empty() && steps[i + 1].text.source == kHearsNoLeader &&
            i + 2 < steps.size() && steps[i + 2].kind == StoryKind::stepsDown)
            asides.push_back(
                {QT_TRANSLATE_NOOP("text", "But no heartbeat reaches %1 in time."), steps[i + 1].text.arguments});
    }
}

void leaveOutOvertakenElections(Steps& steps) {
    const auto isElectionOrAction = [](const StoryStep& each) {
        return each.kind == StoryKind::election || each.kind == StoryKind::action;
    };
    for (auto step = steps.begin(); step != steps.end(); ++step) {
        if (!says(step->text, kNoLongerHears))
            continue;
        const auto next = std::find_if(std::next(step), steps.end(), isElectionOrAction);
        if (next == steps.end() || next->text.source != kCrashes)
            continue;
        for (Text& aside : step->text.next) {
            if (aside.source == kNoLongerHears)
                aside.source = kOnlyNoLongerHears;
        }
    }
}

Steps withoutRepeatedFailures(const Steps& steps, const IsPinned& isPinned) {
    Steps result;
    ServerSet hopeless;
    for (const StoryStep& step : steps) {
        const bool isByHand = !result.empty() && result.back().event == step.event;
        if (step.kind != StoryKind::noMajority || isByHand || !hopeless.contains(step.servers.front()) ||
            says(step.text, kIsTooOldForVote))
            result.push_back(step);
        for (const ServerId id : step.servers) {
            if (step.kind == StoryKind::noMajority)
                hopeless.insert(id);
            else if (step.kind == StoryKind::leader || step.kind == StoryKind::caughtUp)
                hopeless.erase(id);
        }
    }
    // A commit is a better end than one more of them.
    if (result.size() > 2 && result.back().kind == StoryKind::noMajority &&
        result.end()[-2].kind == StoryKind::committed &&
        std::ranges::count(result, StoryKind::noMajority, &StoryStep::kind) > 1 && !isPinned(result.back().event))
        result.pop_back();
    return result;
}

Steps withoutLateRefusals(const Steps& steps, const IsPinned& isPinned) {
    Steps result;
    ServerSet refused;
    std::string wonTerm;
    for (const StoryStep& step : steps) {
        const std::optional<Refused> now = refusedIn(step);
        if (!now || now->term != wonTerm || !refused.contains(step.servers.front()) || isPinned(step.event))
            result.push_back(step);
        if (isRefusedForItsLog(step))
            refused.insert(step.servers.front());
        else if (isVictory(step.text))
            wonTerm = step.text.arguments[1];
    }
    return result;
}

Steps withRefusalsAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        const std::optional<Refused> first = refusedIn(run.front());
        const std::optional<Refused> second = refusedIn(next);
        return run.size() == 1 && first && second && first->term == second->term &&
               next.commands == run.front().commands && !isPinned(next.event);
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        StoryStep both = run.front();
        std::erase(both.text.next, Text(kFailsAgain));
        addSentences(both.text, {kRefusedAlike, {names.nameOf(run.back().servers.front())}});
        return both;
    });
}

void joinLateEndsOfHandovers(Steps& steps, const IsPinned& isPinned) {
    constexpr Time kSoon = 30'000;
    const auto isHandover = [](const StoryStep& order, const StoryStep& outcome) {
        return order.text.source == kTakesOver && isVictory(outcome.text) &&
               order.servers.front() == outcome.servers.front();
    };
    for (auto order = steps.begin(); (order = std::adjacent_find(order, steps.end(), isHandover)) != steps.end();
         ++order) {
        const auto victory = std::next(order);
        const auto end = std::find_if(std::next(victory), steps.end(),
                                      [](const StoryStep& each) { return each.text.source != kOldLeaderRefused; });
        if (end == steps.end() || end->kind != StoryKind::stepsDown || end->time - victory->time > kSoon ||
            std::any_of(victory, end, [&isPinned](const StoryStep& each) { return isPinned(each.event); }) ||
            std::erase_if(victory->text.next, [](const Text& each) { return each.source == kStillActsAsLeader; }) == 0)
            continue;
        addSentences(victory->text, {QT_TRANSLATE_NOOP("text", "%1 hears of that term a moment later, and steps down."),
                                     {end->text.arguments.front()}});
        std::tie(victory->event, victory->time) = std::tie(end->event, end->time);
        steps.erase(std::next(victory), std::next(end));
    }
}

Steps withFailuresAsOne(const Steps& steps, const Cluster& names) {
    const auto continues = [](StepRun run, const StoryStep& next) {
        return run.back().text.source == kCannotWin && next.text.source == kCannotWin && says(next.text, kRaisesTerm) &&
               next.servers.front() != run.back().servers.front();
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        StoryStep all = unionOf(run, StoryKind::noMajority);
        ServerSet candidates;
        for (const StoryStep& step : run)
            candidates.insert(step.servers.front());
        all.text = {candidates.size() == 2
                        ? QT_TRANSLATE_NOOP("text", "%1 ask for votes, but neither reaches a majority.")
                        : QT_TRANSLATE_NOOP("text", "%1 ask for votes, but none of them reaches a majority."),
                    {serverNames(candidates, names)}};
        addSentences(all.text, QT_TRANSLATE_NOOP("text", "Each attempt raises their terms."));
        return all;
    });
}

/// Whether a leader was deposed by the candidacy that is refused. Otherwise the picture of the refusal has another
/// term.
static bool isOfSameAttempt(const Text& stepDown, const StoryStep& refusal) {
    const std::optional<Refused> refused = refusedIn(refusal);
    return refused && refused->candidate == stepDown.arguments.back() && refused->term == stepDown.arguments[1];
}

/// Says that the candidate who has deposed a leader is refused in a later term. The picture shows that term.
static void addLaterAttempt(StoryStep& refusal, const StoryStep& stepDown) {
    const std::optional<Refused> refused = refusedIn(refusal);
    if (!refused || !tellsWhoDeposes(stepDown.text) || refused->candidate != stepDown.text.arguments.back() ||
        isOfSameAttempt(stepDown.text, refusal))
        return;
    Text text(kAsksAgain, {refused->candidate, refused->term});
    addSentences(text, refusal.text);
    refusal.text = std::move(text);
}

/// A leader that hears of a term from a voter names no candidate, so the term would come from nowhere.
static void addCandidacy(StoryStep& election, const Steps& unfolded) {
    Text& text = election.text;
    if (election.kind != StoryKind::leader || text.source != kHearsOfTermFrom)
        return;
    // The attempt has the candidate and the term as its arguments.
    const auto attempt = std::ranges::find_if(unfolded, [&](const StoryStep& each) {
        return each.text.source == kHearsNoLeader && each.servers.front() == election.servers.front() &&
               each.text.arguments[1] == text.arguments[1] && each.text.arguments[0] != text.arguments[2];
    });
    if (attempt != unfolded.end())
        addSentences(text, std::exchange(text, firstSentenceOf(attempt->text)));
}

Steps withWholeElections(const Steps& steps, const Steps& unfolded, bool isSubject) {
    Steps result;
    for (const StoryStep& step : steps) {
        result.push_back(step);
        if (step.kind != StoryKind::leader && !isRefusedForItsLog(step))
            continue;
        std::size_t first = result.size() - 1;
        // After another attempt, the term that the old leader has heard of is no longer the one in the picture.
        const auto isAttempt = [&](const StoryStep& each) {
            return each.kind == StoryKind::election ||
                   (each.kind == StoryKind::noWinner && step.kind == StoryKind::leader);
        };
        const auto after = [&unfolded](EventIndex event) {
            return std::partition_point(unfolded.begin(), unfolded.end(),
                                        [event](const StoryStep& each) { return each.event <= event; });
        };
        // A leader that has removed itself steps down with that commit, long before the election.
        const bool hasLeft = first > 1 && result[first - 2].kind == StoryKind::configuration &&
                             result[first - 2].event == result[first - 1].event;
        // One that hears no majority does so by itself, whatever the others do.
        const bool givesWay = first > 0 && result[first - 1].kind == StoryKind::stepsDown && !hasLeft &&
                              result[first - 1].text.source != kLosesQuorum &&
                              (result[first - 1].text.arguments.size() < 2 || result[first - 1].event == step.event ||
                               std::none_of(after(result[first - 1].event), after(step.event - 1), isAttempt));
        if (first > 0 && !givesWay && isRefusedForItsLog(step) && !says(step.text, kHearsNoLeader))
            addLaterAttempt(result[first], result[first - 1]);
        first -= givesWay ? 1 : 0;
        if (!isSubject && first > 1 && result[first - 1].kind == StoryKind::election &&
            result[first - 2].event == result[first - 1].event &&
            result[first - 1].servers.front() == step.servers.front()) {
            result.erase(result.begin() + static_cast<std::ptrdiff_t>(first - 1));
            first -= 2;
        }
        StoryStep whole = joined(StepRun(result).subspan(first), step.kind);
        whole.servers = step.servers;
        // What is said of a timeout by hand explains the candidate's term.
        if (const Text& timeout = result[first].text;
            timeout.source == kTimerRunsOut && result[first].event < step.event)
            whole.text.next.insert_range(whole.text.next.begin(), timeout.next);
        if (givesWay && isRefusedForItsLog(step) &&
            (whole.text.source == kHearsOfTerm || (tellsWhoDeposes(whole.text) && !isOfSameAttempt(whole.text, step))))
            whole.text.source = kHearsOfHigherTerm;
        // The picture shows the votes, and not that rejection.
        else if (givesWay && whole.text.source == kRejectsOldLeader)
            whole.text.source = kHearsOfTermFrom;
        if (givesWay && !isSubject)
            addCandidacy(whole, unfolded);
        result.resize(first);
        result.push_back(std::move(whole));
    }
    return result;
}

void placeFailedElections(Text& victory, bool areTold) {
    const auto failed = std::find_if(victory.next.begin(), victory.next.end(), [](const Text& each) {
        return each.source == kNoWinnerBefore || each.source == kSplitBefore || each.source == kNoWinnersBefore;
    });
    if (failed == victory.next.end() || !isVictory(victory))
        return;
    // One step tells only one of them.
    const Text failures = std::move(*failed);
    victory.next.erase(failed);
    if (areTold && failures.source != kNoWinnersBefore)
        return;
    const bool isOneVote = victory.source == kWinsWithVote || victory.source == kTimesOutWithVote;
    victory.next.insert(victory.next.begin(), {isOneVote ? QT_TRANSLATE_NOOP("text", "%1 has voted for it.")
                                                         : QT_TRANSLATE_NOOP("text", "%1 have voted for it."),
                                               {victory.arguments.back()}});
    const bool timesOut = victory.source == kTimesOutWithVote || victory.source == kTimesOutWithVotes;
    victory.source = failures.source == kSplitBefore       ? kWinsAfterSplit
                     : failures.source == kNoWinnersBefore ? kWinsAfterFailures
                     : timesOut                            ? kTimesOutAfterFailure
                                                           : kWinsAfterFailure;
    victory.arguments.back() = failures.arguments.front();
}

void dropOwnInheritance(Steps& steps) {
    ServerId leader = 0;
    bool isElectedAgain = false;
    for (StoryStep& step : steps) {
        if (step.kind == StoryKind::leader)
            isElectedAgain = std::exchange(leader, step.servers.front()) == step.servers.front();
        if (isElectedAgain)
            std::erase_if(step.text.next, tellsInheritance);
    }
}

void shortenRepeatedStepDowns(Steps& steps) {
    std::vector<Text*> afterVictories;
    for (std::size_t i = 1; i < steps.size(); ++i) {
        if (steps[i].kind == StoryKind::stepsDown && tellsWhoDeposes(steps[i].text) &&
            steps[i - 1].kind == StoryKind::leader && steps[i - 1].servers.front() != steps[i].servers.front())
            afterVictories.push_back(&steps[i].text);
    }
    for (std::size_t i = 1; i < afterVictories.size(); ++i)
        afterVictories[i]->source = kHearsOfTerm;
}

static Text textOfVictories(std::span<const Steps::const_iterator> victories) {
    constexpr std::size_t kMostNamed = 3;
    const bool areMany = victories.size() > kMostNamed;
    Text text(areMany ? kGoesOnLong : kGoesOn, {number(victories.size())});
    for (const auto each : areMany ? victories.last(1) : victories)
        addSentences(text, shortestTextOf(*each));
    // The picture shows the second crown.
    for (const Text& each : victories.back()->text.next) {
        if (namesOldLeaders(each))
            addSentences(text, each);
    }
    return text;
}

Steps withLaterLeadersAsOne(const Steps& steps) {
    constexpr std::size_t kToldWhole = 2;
    // Each new leader repairs logs, and that is no news either.
    const auto isOfElections = [](const StoryStep& each) {
        constexpr std::array kKinds{StoryKind::leader,   StoryKind::stepsDown,  StoryKind::election,
                                    StoryKind::noWinner, StoryKind::noMajority, StoryKind::repair,
                                    StoryKind::caughtUp};
        return std::count(kKinds.begin(), kKinds.end(), each.kind) > 0 || each.text.source == kOldLeaderRefused ||
               each.text.source == kOfEarlierTerm;
    };
    Steps result;
    for (auto first = steps.begin(); first != steps.end();) {
        const auto end = std::max(std::next(first), std::find_if_not(first, steps.end(), isOfElections));
        std::vector<Steps::const_iterator> victories;
        for (auto each = first; each != end; ++each) {
            // The first leader of a run has deposed nobody.
            if (each->kind == StoryKind::leader && each != steps.begin())
                victories.push_back(each);
        }
        if (victories.size() <= kToldWhole) {
            result.insert(result.end(), std::exchange(first, end), end);
            continue;
        }
        result.insert(result.end(), first, std::next(victories[kToldWhole - 1]));
        result.emplace_back(*victories.back()).text = textOfVictories(std::span(victories).subspan(kToldWhole));
        result.insert(result.end(), std::next(victories.back()), end);
        first = end;
    }
    return result;
}

} // namespace raft::story
