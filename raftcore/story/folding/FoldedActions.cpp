// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/FoldedActions.h"

#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Settings.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/folding/FoldedChanges.h"

#include <algorithm>
#include <array>

namespace raft::story {
namespace {

using Kind = StoryKind;

constexpr const char* kAnswersAreDropped = QT_TRANSLATE_NOOP("text", "The answers from %1 to %2 are dropped.");
constexpr const char* kAreShutDown = QT_TRANSLATE_NOOP("text", "%1 are shut down.");
constexpr const char* kSeveralGoDown = QT_TRANSLATE_NOOP("text", "%1 go down.");
constexpr const char* kOneLacks = QT_TRANSLATE_NOOP("text", "The log of %1 lacks %2.");
constexpr const char* kAreDropped = QT_TRANSLATE_NOOP("text", "The messages from %1 to %2 are dropped.");

/// That a majority is back, if one of these restarts has said so and the last one has not.
Text majorityBackBefore(StepRun run) {
    Text text;
    for (const StoryStep& step : run) {
        for (const Text& aside : step.text.next) {
            if (tellsMajorityBack(aside))
                text = &step == &run.back() ? Text() : aside;
        }
    }
    // Its count is that of an earlier moment.
    if (text.source == kReachesAgain)
        text.source = kReachesAgainInShort;
    return text;
}

/// "S1, S2 and S3 crash.", what a leader among them leaves open, and what the last step says about the cluster.
Text textOfStops(StepRun run, const std::string& subject) {
    Text text(run.back().text.source == kCrashes ? kSeveralCrash : QT_TRANSLATE_NOOP("text", "%1 are paused."),
              {subject});
    if (std::ranges::all_of(run, [](const StoryStep& each) { return says(each.text, kIsOnlyLearner); })) {
        addSentences(text, kAreOnlyLearners);
        return text;
    }
    for (const StoryStep& step : run) {
        for (const Text& aside : step.text.next) {
            if (&step == &run.back() || aside.source == kStillOpen || aside.source == kHasNoAnswer)
                addSentences(text, aside);
        }
    }
    return text;
}

/// What the servers that restart in these steps have missed: together if it is the same, and otherwise one by one.
Text lacksOf(StepRun run) {
    const auto isLikeFirst = [&run](const StoryStep& each) { return each.commands == run.front().commands; };
    if (std::all_of(run.begin(), run.end(), isLikeFirst))
        return {QT_TRANSLATE_NOOP("text", "They lack %1."), {commandNames(run.front().commands)}};
    Text text;
    for (const StoryStep& step : run) {
        if (!step.commands.empty())
            addSentences(text, {kOneLacks, {step.text.arguments.front(), commandNames(step.commands)}});
    }
    return text;
}

Steps withShutdownsAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const auto isOfOutsider = [](const StoryStep& step) {
        return step.text.source == kIsShutDown && step.text.next.size() == 1;
    };
    const auto continues = [&](StepRun run, const StoryStep& next) {
        return isOfOutsider(run.back()) && isOfOutsider(next) && next.time - run.back().time < kQuickSuccession &&
               !isPinned(run.back().event);
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        StoryStep all = unionOf(run, Kind::action);
        all.text = {kAreShutDown, {serverNames(serversOf(all), names)}};
        addSentences(all.text, QT_TRANSLATE_NOOP("text", "They are not members, so the cluster does not miss them."));
        return all;
    });
}

/// Whether an aside is about the one server that restarts, and not about the cluster.
bool isOfOneRestart(const Text& aside) {
    constexpr std::array kSentences{kKeepsHigherTerm,  kLedBefore,       kIsFollowerNow,    kIsVoterUnaware,
                                    kIsLearnerUnaware, kHasMissedChange, kTimerBeginsAgain, kStartsFromSnapshot};
    return tellsWhatIsKept(aside) || std::count(kSentences.begin(), kSentences.end(), aside.source) > 0;
}

/// What servers that restart together begin with. A snapshot is known to be committed, but a log is not.
Text keptByDisksText(StepRun run, const Cluster& names) {
    ServerSet restored;
    for (const StoryStep& step : run) {
        if (says(step.text, kStartsFromSnapshot))
            restored.insert(step.servers.front());
    }
    if (restored.empty()) {
        Text text(QT_TRANSLATE_NOOP("text", "Their disks have kept term, vote and log."));
        addSentences(text, kLearnCommitsAgain);
        return text;
    }
    const ServerSet others = serversOf(unionOf(run, Kind::action)).without(restored);
    Text text = counted(restored.size(), QT_TRANSLATE_NOOP("text", "%1 takes its state from its snapshot."),
                        QT_TRANSLATE_NOOP("text", "%1 take their states from their snapshots."),
                        {serverNames(restored, names)});
    if (!others.empty())
        addSentences(text,
                     counted(others.size(),
                             QT_TRANSLATE_NOOP("text", "%1 must learn again how much of its log is committed."),
                             QT_TRANSLATE_NOOP("text", "%1 must learn again how much of their logs is committed."),
                             {serverNames(others, names)}));
    return text;
}

/// Crashes, pauses or restarts that follow each other quickly are one step.
Steps withCrashesAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        // After that time, the first server has heard from a leader, and the cluster has been seen without the second.
        constexpr Time kUntilHeard = 60'000;
        const bool areAlike =
            (next.text.source == kCrashes || (next.text.source == kRestarts && next.time - last.time < kUntilHeard)) &&
            next.commands == last.commands;
        const bool comeBackTogether = next.text.source == kRestarts && next.time == last.time && !isPinned(last.event);
        const bool stops = (next.text.source == kCrashes || next.text.source == kIsPaused) && !isPinned(last.event);
        // The loss of a voter is a different matter from that of a learner.
        if (says(next.text, kIsOnlyLearner) != says(last.text, kIsOnlyLearner) && next.time > last.time)
            return false;
        return next.text.source == last.text.source && next.time - last.time < kQuickSuccession &&
               (areAlike || comeBackTogether || stops);
    };
    const auto firstCommit =
        std::find_if(steps.begin(), steps.end(), [](const StoryStep& each) { return each.kind == Kind::committed; });
    return mergedRuns(steps, continues, [&](StepRun run) {
        StoryStep all = unionOf(run, Kind::action);
        const std::string subject = serverNames(serversOf(all), names);
        if (run.back().text.source != kRestarts) {
            all.text = textOfStops(run, subject);
            return all;
        }
        all.text = {QT_TRANSLATE_NOOP("text", "%1 restart."), {subject}};
        if (!all.commands.empty())
            addSentences(all.text, lacksOf(run));
        else if (firstCommit != steps.end() && firstCommit->event < all.event)
            addSentences(all.text, keptByDisksText(run, names));
        // The first aside of a restart is about that one server.
        const std::vector<Text>& asides = run.back().text.next;
        for (std::size_t i = 0; i < asides.size(); ++i) {
            if (!isOfOneRestart(asides[i]) && (i > 0 || run.back().commands.empty()))
                addSentences(all.text, asides[i]);
        }
        addSentences(all.text, majorityBackBefore(run));
        return all;
    });
}

/// "S1 and S2 run again.", if nothing is said of either by itself.
Steps withResumesAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        return last.text.source == kRunsAgain && next.text.source == kRunsAgain && next.time == last.time &&
               last.commands.empty() && !isPinned(last.event) &&
               std::all_of(next.text.next.begin(), next.text.next.end(), tellsMajorityBack);
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        StoryStep all = unionOf(run, Kind::action);
        all.text = {QT_TRANSLATE_NOOP("text", "%1 run again."), {serverNames(serversOf(all), names)}};
        all.text.next = run.back().text.next;
        addSentences(all.text, majorityBackBefore(run));
        return all;
    });
}

/// "The messages from S2 to S1, S3 and S4 are dropped.", and the same for links that are cut in one direction.
Steps withLossesAsOne(const Steps& steps, const Cluster& names) {
    constexpr Time kSoon = 20'000;
    const auto continues = [](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        const auto share = [&](std::size_t end) {
            return run.front().servers[end] == next.servers[end] && last.servers[end] == next.servers[end];
        };
        return (last.text.source == kIsDropped || last.text.source == kIsCutOneWay) &&
               next.text.source == last.text.source && last.servers.size() == 2 && next.servers.size() == 2 &&
               (share(0) || share(1)) && next.time - last.time < kSoon;
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        ServerSet senders;
        ServerSet receivers;
        for (const StoryStep& step : run) {
            senders.insert(step.servers.front());
            receivers.insert(step.servers.back());
        }
        StoryStep all = unionOf(run, Kind::action);
        const bool isCut = run.back().text.source == kIsCutOneWay;
        const bool areAnswers = std::all_of(run.begin(), run.end(), [](const StoryStep& each) {
            return each.text.arguments.front() == asWords(kAnAnswer);
        });
        all.text = {isCut        ? kIsCutOneWay
                    : areAnswers ? kAnswersAreDropped
                                 : kAreDropped,
                    {serverNames(senders, names), serverNames(receivers, names)}};
        if (isCut || areAnswers)
            all.text.next = run.back().text.next;
        const auto carries = [](const StoryStep& each) { return !each.commands.empty(); };
        if (std::all_of(run.begin(), run.end(), carries))
            addSentences(all.text, {QT_TRANSLATE_NOOP("text", "They carry %1."), {commandNames(all.commands)}});
        else if (!all.commands.empty())
            addSentences(all.text, {QT_TRANSLATE_NOOP("text", "Some carry %1."), {commandNames(all.commands)}});
        return all;
    });
}

/// The server that both steps are about; 0 if there is none.
ServerId serverOfBoth(const StoryStep& one, const StoryStep& other) {
    const auto shared =
        std::find_first_of(one.servers.begin(), one.servers.end(), other.servers.begin(), other.servers.end());
    return shared == one.servers.end() ? 0 : *shared;
}

/// "S3 loses its links to S1, S2 and S4.", and what the last of these steps says about the cluster.
Steps withCutsAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        if (run.back().text.source != kLinkIsCut || isPinned(run.back().event) || next.text.source != kLinkIsCut ||
            next.time - run.back().time >= kQuickSuccession)
            return false;
        const ServerId hub = serverOfBoth(run.front(), run.size() > 1 ? run[1] : next);
        return std::count(next.servers.begin(), next.servers.end(), hub) > 0;
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        StoryStep all = unionOf(run, Kind::action);
        const ServerId hub = serverOfBoth(run[0], run[1]);
        ServerSet others = serversOf(all);
        others.erase(hub);
        all.text = {QT_TRANSLATE_NOOP("text", "%1 loses its links to %2."),
                    {names.nameOf(hub), serverNames(others, names)}};
        // That one follower no longer hears its leader would sound as if the others did.
        for (const Text& aside : run.back().text.next) {
            if (aside.source != kNoLongerHears)
                addSentences(all.text, aside);
        }
        return all;
    });
}

/// To move a partition, people heal the network and split it again at the same moment. For three sides, they split it
/// twice.
Steps withMovedPartitions(const Steps& steps, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        return (run.back().text.source == kHeals || tellsPartition(run.back().text)) && !isPinned(run.back().event) &&
               tellsPartition(next.text) && next.time == run.back().time;
    };
    return mergedRuns(steps, continues, [](StepRun run) {
        StoryStep moved = run.back();
        if (splitsInTwo(moved.text) && !splitsInTwo(run.front().text))
            moved.text.source = kNowCutsOff;
        return moved;
    });
}

/// One click stops a server and loses what it has sent. The run has the losses first, but people think of the crash.
Steps withLossesOfCrash(const Steps& steps) {
    const auto continues = [](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        const bool isDrop =
            last.text.source == kIsDropped || last.text.source == kAreDropped || last.text.source == kAnswersAreDropped;
        // These sentences end with the senders and the receivers.
        return isDrop && next.text.source == kCrashes && next.time == last.time &&
               last.text.arguments.end()[-2] == next.text.arguments.front();
    };
    return mergedRuns(steps, continues, [](StepRun run) {
        StoryStep crash = run.back();
        crash.text.source = QT_TRANSLATE_NOOP("text", "%1 crashes, and its last messages to %2 are lost.");
        crash.text.arguments.push_back(run.front().text.arguments.back());
        return crash;
    });
}

/// The window sets the latency of a link with one action for each direction.
Steps withBothWaysAsOne(const Steps& steps) {
    const auto continues = [](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        return run.size() == 1 && last.text.source == kLinkTakes && next.text.source == kLinkTakes &&
               next.time == last.time && next.text.arguments.front() == last.text.arguments.front() &&
               std::equal(next.servers.begin(), next.servers.end(), last.servers.rbegin(), last.servers.rend());
    };
    return mergedRuns(steps, continues, [](StepRun run) {
        StoryStep both = run.back();
        both.text.source = QT_TRANSLATE_NOOP("text", "Messages between %3 and %2 now take %1 ms.");
        return both;
    });
}

/// Actions of one moment are one step if they are alike, or only settings. Others each need their picture: the second
/// could hide or undo the first.
Steps withActionsAsOne(const Steps& steps) {
    constexpr std::size_t kMostJoined = 4;
    const auto continues = [](StepRun run, const StoryStep& next) {
        return run.back().kind == Kind::action && next.kind == Kind::action && next.time == run.back().time &&
               run.size() < kMostJoined && !tellsWholeChange(run.back()) && next.event != run.back().event &&
               (next.text.source == run.back().text.source || (next.servers.empty() && run.back().servers.empty()));
    };
    return mergedRuns(steps, continues, [](StepRun run) { return joined(run, Kind::action); });
}

} // namespace

Steps withActionsMerged(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const Steps stopped = withCrashesAsOne(withShutdownsAsOne(steps, names, isPinned), names, isPinned);
    const Steps ofServers = withLossesAsOne(withResumesAsOne(stopped, names, isPinned), names);
    return withActionsAsOne(
        withLossesOfCrash(withCutsAsOne(withMovedPartitions(withBothWaysAsOne(ofServers), isPinned), names, isPinned)));
}

Steps withTimeoutsAsOne(const Steps& steps, const Cluster& names) {
    const auto asks = [](const StoryStep& step, const char* sentence) {
        return (step.text.source == kTimerRunsOut || step.text.source == kTimerRunsOutEarly) &&
               step.text.next.size() == 1 && step.text.next.front().source == sentence;
    };
    const auto termOf = [](const StoryStep& step) { return step.text.next.front().arguments.back(); };
    const auto continues = [&](StepRun run, const StoryStep& next) {
        return asks(run.front(), kAsksForVotes) && asks(next, kAsksForVotesToo) && next.time == run.front().time &&
               termOf(next) == termOf(run.front());
    };
    return mergedRuns(steps, continues, [&](StepRun run) {
        StoryStep all = unionOf(run, Kind::action);
        all.text = {QT_TRANSLATE_NOOP("text", "%1 time out together, and ask for votes in term %2."),
                    {serverNames(serversOf(all), names), termOf(run.front())}};
        return all;
    });
}

void keepFewBlockades(Steps& steps) {
    constexpr std::ptrdiff_t kMostKept = 4;
    const auto isBlockade = [](const StoryStep& each) { return isAboutBlockade(each.text); };
    if (std::count_if(steps.begin(), steps.end(), isBlockade) > kMostKept)
        return;
    for (StoryStep& step : steps)
        step.isMinor = step.isMinor && !isBlockade(step);
}

void showWhatCrashForgets(Steps& steps) {
    const auto again = std::find_if(steps.begin(), steps.end(),
                                    [](const StoryStep& each) { return each.text.source == kLearnsCommits; });
    if (again == steps.end())
        return;
    const auto isCrash = [&again](const StoryStep& each) {
        return each.text.source == kCrashes && each.servers.front() == again->servers.front();
    };
    const auto crash = std::find_if(steps.begin(), again, isCrash);
    if (crash == steps.begin() || std::count_if(crash, again, isCrash) != 1 ||
        std::prev(crash)->kind != StoryKind::committed || std::prev(crash)->event + 1 == crash->event)
        return;
    // A leader does not hear of its own commit, and the picture of that commit shows what it knows.
    if (const auto& committers = std::prev(crash)->servers;
        !committers.empty() && committers.front() == crash->servers.front())
        return;
    steps.insert(
        crash,
        {crash->event - 1, crash->time, StoryKind::detail, {kHasApplied, again->text.arguments}, again->servers});
}

void nameShutdowns(Steps& steps) {
    ServerId leaving = 0;
    bool hasLeft = false;
    bool isPlanned = false;
    for (StoryStep& step : steps) {
        if (step.text.source == kCrashes && hasLeft && step.servers.front() == leaving)
            step.text.source = kIsShutDown;
        else if (step.text.source == kSeveralCrash && hasLeft && std::ranges::count(step.servers, leaving) > 0)
            step.text.source = kAreShutDown;
        isPlanned = isPlanned || step.text.source == kIsShutDown;
        if (step.kind == Kind::action)
            leaving = step.text.source == kTransfers ? step.servers.front() : 0;
        hasLeft = leaving != 0 &&
                  (step.kind == Kind::stepsDown || step.kind == Kind::leader || (hasLeft && step.kind != Kind::action));
    }
    // Nobody knows whether the other stops of such a run are planned too. One that loses an answer is hardly so.
    for (StoryStep& step : steps) {
        if (step.text.source == kCrashes && isPlanned && !says(step.text, kStillOpen))
            step.text.source = kGoesDown;
    }
}

void nameStopsNeutrally(Steps& steps) {
    const auto isStop = [](const StoryStep& each) { return tellsStop(each.text) || tellsSeveralStops(each.text); };
    const bool isOnlyStop = std::ranges::count_if(steps, isStop) == 1;
    ServerId leader = 0;
    for (StoryStep& step : steps) {
        // A leader that hands over is about to be stopped on purpose.
        if (step.kind == Kind::leader || step.text.source == kTransfers)
            leader = step.kind == Kind::leader ? step.servers.front() : 0;
        const bool isCrash = (isOnlyStop && std::ranges::contains(step.servers, leader)) || says(step.text, kStillOpen);
        if (isStop(step) && !isCrash)
            step.text.source = tellsStop(step.text) ? kGoesDown : kSeveralGoDown;
    }
}

bool tellsStop(const Text& text) { return text.source == kCrashes || text.source == kGoesDown; }

bool tellsSeveralStops(const Text& text) { return text.source == kSeveralCrash || text.source == kSeveralGoDown; }

void nameEarlyTimeouts(Steps& steps) {
    // Whether a leader steps down before the next one is elected.
    bool deposes = false;
    for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
        deposes = tellsWhoDeposes(step->text) ||
                  std::any_of(step->text.next.begin(), step->text.next.end(), tellsWhoDeposes) ||
                  (deposes && step->kind != Kind::leader);
        if (step->text.source == kTimerRunsOut && deposes)
            step->text.source = kTimerRunsOutEarly;
    }
    // Further timeouts in that election are just as early.
    bool isEarly = false;
    for (StoryStep& step : steps) {
        if (step.text.source == kTimerRunsOut && isEarly)
            step.text.source = kTimerRunsOutEarly;
        isEarly = step.kind != Kind::leader && (isEarly || step.text.source == kTimerRunsOutEarly);
    }
}

} // namespace raft::story
