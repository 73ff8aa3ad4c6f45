// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/Folding.h"

#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/Clients.h"
#include "raftcore/story/CommitReasons.h"
#include "raftcore/story/Followers.h"
#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Retries.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/FoldedChanges.h"
#include "raftcore/story/folding/FoldedElections.h"
#include "raftcore/story/folding/FoldedRepairs.h"
#include "raftcore/story/folding/Shortening.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <array>
#include <set>

// Each pass replaces runs of neighbouring steps.

namespace raft {
namespace {

using namespace story;
using Kind = StoryKind;

// ---- Commands.

bool isArrival(const StoryStep& step) {
    return step.kind == Kind::command && step.commands.size() == 1 && step.commands.front().index > 0 &&
           step.text.next.empty();
}

/// A commit about which there is nothing more to say.
bool isPlainCommit(const StoryStep& step) {
    return step.kind == Kind::committed && step.text.next.empty() && step.text.source != kCommittedAgain;
}

/// Whether both are compare-and-sets of which only one can succeed. No single client would send them together.
bool competes(const IndexedEntry& one, const IndexedEntry& other) {
    const Command& a = *one.entry.command();
    const Command& b = *other.entry.command();
    return a.kind == CommandKind::compareAndSet && b.kind == a.kind && a.key == b.key && a.expected == b.expected &&
           (one.index == other.index || a.value != b.value);
}

StoryStep commandsAsOne(StepRun run, const Cluster& names) {
    StoryStep all = unionOf(run, Kind::committed);
    std::size_t sent = 0;
    std::size_t committed = 0;
    for (const StoryStep& step : run)
        (isArrival(step) ? sent : committed) += step.commands.size();
    const std::vector<std::string> arguments{all.servers.empty() ? "" : names.nameOf(all.servers.front()),
                                             commandNames(all.commands)};
    const bool isNamed = all.commands.front().entry.command()->isNamed();
    if (committed == 0) {
        all.kind = Kind::command;
        all.text = {isNamed ? kSent : QT_TRANSLATE_NOOP("text", "%1 gets commands, and stores them as %2."), arguments};
        if (std::ranges::all_of(all.commands,
                                [&all](const IndexedEntry& each) { return competes(each, all.commands.front()); }))
            all.text.source = kCompetingSent;
    } else if (sent == committed && isNamed && all.servers.size() == 1) {
        all.text = counted(sent, kOneCommitted, kSomeCommitted, arguments);
    } else {
        // Others among those committed were sent in an earlier step.
        if (isNamed && sent > 0 && all.servers.size() == 1) {
            Steps arrivals;
            std::copy_if(run.begin(), run.end(), std::back_inserter(arrivals), isArrival);
            all.text = {kSent, {arguments.front(), commandNames(unionOf(arrivals, Kind::command).commands)}};
        }
        addSentences(all.text, counted(committed, kIsCommitted, QT_TRANSLATE_NOOP("text", "%1 are committed."),
                                       {commandNames(all.commands, Place::atBeginning)}));
    }
    return all;
}

bool isLoggedRead(const StoryStep& step) {
    return step.commands.size() == 1 && step.commands.front().entry.command()->kind == CommandKind::get;
}

/// That is so where there are few writes, and nobody does anything else but read.
bool isAboutCommands(const Steps& steps) {
    constexpr std::ptrdiff_t kMostCommands = 5;
    return std::none_of(steps.begin(), steps.end(), [](const StoryStep& each) { return each.kind == Kind::action; }) &&
           std::ranges::count_if(steps, [](const StoryStep& each) { return isArrival(each) && !isLoggedRead(each); }) <=
               kMostCommands;
}

/// People act as soon as they read of a commit, which is just before its answer. The answer is told first all the same.
void answerAtCommit(Steps& steps) {
    for (auto commit = steps.begin(); commit != steps.end(); ++commit) {
        if (commit->kind != Kind::committed || !isLoggedRead(*commit))
            continue;
        const auto answer = std::find_if(commit, steps.end(), [&commit](const StoryStep& each) {
            return each.time != commit->time || says(each.text, kReadThroughLog);
        });
        if (answer == steps.end() || answer->time != commit->time)
            continue;
        // The answer takes the place of the commit, so an aside would only keep the request apart from it.
        commit->text.next.clear();
        if (std::none_of(commit, answer,
                         [](const StoryStep& each) { return each.isAction() || each.kind == Kind::read; }))
            continue;
        answer->event = commit->event;
        std::rotate(std::next(commit), answer, std::next(answer));
    }
}

/// Merges commands with their commits, as far as none of them is left open. One after the other, they merge unless they
/// are the subject, or one is a retry.
Steps withWholeCommands(const Steps& steps, const Cluster& names) {
    const bool isSubject = isAboutCommands(steps);
    const std::set<EventIndex> retries = retriesIn(steps, names);
    Steps result;
    for (std::size_t first = 0; first < steps.size();) {
        std::set<Index> open;
        std::size_t closed = first;
        std::size_t arrivals = first;
        for (std::size_t i = first; i < steps.size() && (isArrival(steps[i]) || isPlainCommit(steps[i])); ++i) {
            // After the commit of an earlier command, the sentence would not say that this one is sent.
            if (isArrival(steps[i]) && !isArrival(steps[first]))
                break;
            const bool hasRetry = retries.contains(steps[first].event) || retries.contains(steps[i].event);
            if (i > first && closed == i && (isSubject || hasRetry || isLoggedRead(steps[i])))
                break;
            for (const IndexedEntry& each : steps[i].commands)
                static_cast<void>(isArrival(steps[i]) ? open.insert(each.index).second : open.erase(each.index) > 0);
            closed = open.empty() ? i + 1 : closed;
            arrivals += arrivals == i && isArrival(steps[i]) && steps[i].servers == steps[first].servers ? 1 : 0;
        }
        const std::size_t count = std::max<std::size_t>(1, (closed > first ? closed : arrivals) - first);
        result.push_back(count == 1 ? steps[first] : commandsAsOne(StepRun(&steps[first], count), names));
        first += count;
    }
    return result;
}

/// An entry of an earlier term need not be said to wait if its commit is the next thing that happens.
Steps withoutShortWaits(const Steps& steps, const IsPinned& isPinned) {
    Steps result;
    for (auto step = steps.begin(); step != steps.end(); ++step) {
        const auto isNews = [](const StoryStep& each) {
            return each.kind != Kind::caughtUp && each.kind != Kind::repair && each.text.source != kEndsJoint;
        };
        const auto next =
            step->text.source == kOfEarlierTerm ? std::find_if(std::next(step), steps.end(), isNews) : steps.end();
        if (next == steps.end() || next->kind != Kind::committed || isPinned(step->event))
            result.push_back(*step);
    }
    return result;
}

/// A command also shares a step with a commit that has more to say, or that takes older commands along.
Steps withArrivalsInCommits(const Steps& steps, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        return isArrival(last) && last.text.source == kSent && next.kind == Kind::committed &&
               !tellsSendingAndCommit(next) && next.text.source != kSent &&
               next.commands.back() == last.commands.front() && !isPinned(last.event);
    };
    return mergedRuns(steps, continues, [](StepRun run) {
        StoryStep all = unionOf(run, Kind::committed);
        all.text = run.front().text;
        addSentences(all.text, run.back().text);
        // The same command need not be named twice in a row.
        if (run.size() == 2 && all.commands.size() == 1 && run.back().text.source == kIsCommitted) {
            all.text.source = kOneCommitted;
            all.text.next.erase(all.text.next.begin());
            for (Text& aside : all.text.next) {
                if (aside.source == kSwapSucceeds || aside.source == kSwapFindsOther ||
                    aside.source == kSwapFindsNothing)
                    //: The subject of a sentence about what a compare-and-set does
                    aside.arguments.front() = asWords(QT_TRANSLATE_NOOP("text", "The compare-and-set"));
            }
        }
        return all;
    });
}

/// Moves the step of a command that cannot be committed to the moment at which it has got as far as it can.
void awaitCopies(Steps& steps, const IsPinned& isPinned) {
    StoryStep* last = nullptr;
    for (StoryStep& step : steps) {
        if (step.text.source == kHeldByFew && last && last->kind == Kind::stuck && last->commands == step.commands &&
            !isPinned(last->event))
            std::tie(last->event, last->time) = std::tie(step.event, step.time);
        last = step.isMinor ? last : &step;
    }
}

Steps withStuckCommandsAsOne(const Steps& steps) {
    const auto isStuckOnArrival = [](const StoryStep& step) {
        return step.kind == Kind::stuck && step.text.source == kSent;
    };
    const auto continues = [&](StepRun run, const StoryStep& next) {
        return isStuckOnArrival(run.back()) && isStuckOnArrival(next) && next.servers == run.back().servers;
    };
    return mergedRuns(steps, continues, [](StepRun run) {
        StoryStep all = unionOf(run, Kind::stuck);
        all.text = run.back().text;
        all.text.arguments[1] = commandNames(all.commands);
        for (Text& each : all.text.next) {
            if (each.source == kCopiesOnlyTo)
                each.source = kCopiesSeveralOnlyTo;
            else if (each.source == kOnlyAppends)
                each.source = kOnlyAppendsSeveral;
        }
        return all;
    });
}

/// The picture of its arrival would only suggest that a command does not get through, when it is the answers that
/// don't.
Steps withUnheardCommandsAsOne(const Steps& steps, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        return last.kind == Kind::stuck && last.text.source == kSent && next.text.source == kHeldUnheard &&
               next.commands == last.commands && !isPinned(last.event);
    };
    return mergedRuns(steps, continues, [](StepRun run) { return joined(run, Kind::stuck); });
}

// ---- Repetitions.

/// The same often happens to several servers. Both sentences have those as their first argument, and the server at the
/// other end of their messages as their second.
Steps withReceiversAsOne(const Steps& steps, const char* ofOne, const char* ofSeveral, const Cluster& names,
                         const IsPinned& isPinned) {
    const auto continues = [&](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        return last.text.source == ofOne && next.text.source == ofOne && next.commands == last.commands &&
               next.text.arguments[1] == last.text.arguments[1] && !isPinned(last.event);
    };
    return mergedRuns(steps, continues, [&](StepRun run) {
        StoryStep all = unionOf(run, Kind::detail);
        all.text = {ofSeveral, run.back().text.arguments};
        all.text.arguments.front() = serverNames(serversOf(all), names);
        return all;
    });
}

/// Servers that take the same snapshot one after the other share a step.
Steps withSnapshotsAsOne(const Steps& steps, const Cluster& names, const IsPinned& isPinned) {
    const auto isTaken = [](const StoryStep& step) { return step.text.source == kTakesSnapshot; };
    const auto continues = [&](StepRun run, const StoryStep& next) {
        return isTaken(run.back()) && isTaken(next) && next.text.arguments.back() == run.back().text.arguments.back() &&
               !isPinned(run.back().event);
    };
    return mergedRuns(steps, continues, [&names](StepRun run) {
        StoryStep all = run.back();
        all.text.source =
            QT_TRANSLATE_NOOP("text", "%1 take snapshots of their state, and discard their logs up to entry %2.");
        all.text.arguments.front() = serverNames(serversOf(unionOf(run, Kind::snapshot)), names);
        return all;
    });
}

/// That an entry of an earlier term waits is said once for each leader: by its own step, or else by a catch-up.
void tellWaitOnce(Steps& steps) {
    const auto isLeader = [](const StoryStep& each) { return each.kind == Kind::leader; };
    for (auto first = steps.begin(); first != steps.end();) {
        const auto end = std::find_if(std::next(first), steps.end(), isLeader);
        bool isTold = std::any_of(first, end, [](const StoryStep& each) { return says(each.text, kOfEarlierTerm); });
        for (; first != end; ++first) {
            if (says(first->text, kWaitsForNewEntry) && std::exchange(isTold, true))
                std::erase_if(first->text.next, [](const Text& each) { return each.source == kWaitsForNewEntry; });
        }
    }
}

/// How a leader checks a read is told once. A later read that is answered right away needs only its answer.
Steps withoutRepeatedChecks(const Steps& steps, const IsPinned& isPinned) {
    Steps result;
    bool isTold = false;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const StoryStep& step = steps[i];
        const bool isRepeated = says(step.text, kChecksLeadership) && std::exchange(isTold, true);
        const bool isAnswered = i + 1 < steps.size() && steps[i + 1].kind == Kind::read &&
                                steps[i + 1].servers == step.servers && steps[i + 1].commands == step.commands;
        if (!isRepeated || step.kind != Kind::action || !isAnswered || isPinned(step.event))
            result.push_back(step);
    }
    return result;
}

/// Whether a step only ends a repair that is among those `told`, after a command or a commit has come between.
bool isStraggler(const StoryStep& step, const Steps& told) {
    const auto before = std::find_if(told.rbegin(), told.rend(), [](const StoryStep& each) {
        return !isArrival(each) && each.kind != Kind::committed;
    });
    return step.kind == Kind::caughtUp && step.text.next.empty() && before != told.rend() && before != told.rbegin() &&
           before->kind == Kind::caughtUp;
}

/// Leaves out the parts of a repair that another step covers: a late message or a snapshot before the catch-up that
/// names it, and a straggler.
Steps withoutRepeatedRepairs(const Steps& steps, const IsPinned& isPinned) {
    // Where members change, a snapshot is only one of many phases.
    const bool hasChange = std::ranges::contains(steps, Kind::configuration, &StoryStep::kind);
    Steps result;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const StoryStep& step = steps[i];
        const StoryStep* next = i + 1 < steps.size() ? &steps[i + 1] : nullptr;
        const bool isCovered =
            next && next->servers == step.servers &&
            ((step.text.source == kLastMessage && next->kind == Kind::caughtUp) ||
             (hasChange && step.text.source == kInstallsSnapshot && next->text.source == kCaughtUpAfterSnapshot));
        // All that it still lacked was the entry of a change. Its commands were needed for the commit before.
        const bool isOfChange = step.text.source == kHasCaughtUp && step.text.next.empty() && next &&
                                (next->text.source == kChangeCommitted || next->text.source == kEndsJoint) && i > 0 &&
                                steps[i - 1].kind == Kind::committed &&
                                std::ranges::contains(step.commands, steps[i - 1].commands.back());
        if ((!isCovered && !isOfChange && !isStraggler(step, result)) || isPinned(step.event))
            result.push_back(step);
    }
    return result;
}

// ---- Sentences.

/// Whether these steps have one of this kind since the last leader.
bool hasSinceLastLeader(StepRun steps, Kind kind) {
    const auto last = std::find_if(steps.rbegin(), steps.rend(), [kind](const StoryStep& each) {
        return each.kind == Kind::leader || each.kind == kind;
    });
    return last != steps.rend() && last->kind == kind;
}

/// Whether the server that restarts in the first of these steps is said to learn the commits again, or is read from.
bool learnsCommitsLater(StepRun steps) {
    return steps.front().text.source == kRestarts &&
           std::any_of(steps.begin(), steps.end(), [&steps](const StoryStep& each) {
               return (each.text.source == kLearnsCommits || each.kind == Kind::read) &&
                      each.servers == steps.front().servers;
           });
}

/// What the disk of a restarted server has kept would stand before the news.
void leaveOutDisk(Text& text) {
    if (tellsWhatIsKept(text.next.front()))
        text.next.erase(text.next.begin());
    else if (text.next.front().source == kLedBefore)
        text.next.front().source = kIsFollowerNow;
}

/// Why a command is stuck need not be said right after the step that has given that reason.
void leaveOutKnownObstacle(StoryStep& step, const StoryStep& before) {
    std::vector<Text>& asides = step.text.next;
    // The fewest words for other steps leave it out.
    const bool keepsReason = before.text.source == kChangeIsStuck || says(before.text, kHeartbeatsGoOn);
    if (keepsReason && step.kind == Kind::stuck && asides.size() > 1 &&
        (asides.front().source == kOnlyAppends || asides.front().source == kCopiesOnlyTo) &&
        std::ranges::contains(before.text.next, asides[1]))
        asides.resize(1);
}

/// Leaves out what an earlier step has said, and an aside that would stand before the news.
Steps withShortTexts(Steps steps, const Cluster& end) {
    const bool hasRandomTimeouts = end.timing().electionTimeout.low < end.timing().electionTimeout.high;
    bool isJointExplained = false;
    bool areLearnersExplained = false;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        Text& text = steps[i].text;
        const bool followsAction = i > 0 && steps[i - 1].kind == Kind::action && steps[i - 1].event == steps[i].event;
        if (followsAction && text.source == kBeginsJoint)
            text.source = kBeginsJointInShort;
        if (text.next.size() > 1 && !learnsCommitsLater(StepRun(steps).subspan(i)))
            leaveOutDisk(text);
        // A count of its servers would make a leader that is still heard sound like one in a minority.
        if (const auto count = std::ranges::find(text.next, std::string_view(kCannotCommit), &Text::source);
            count != text.next.end() && says(text, kHeartbeatsGoOn))
            count->source = std::next(count)->source == kHeartbeatsGoOn
                                ? QT_TRANSLATE_NOOP("text", "%1 cannot commit without answers.")
                                : QT_TRANSLATE_NOOP("text", "Now %1 cannot commit.");
        // The open command is the news of such a crash.
        if (says(text, kStillOpen))
            std::erase(text.next, Text(kNobodyLeads));
        const auto isCounted = [&](const Text& each) {
            return each.source == kReachesOnly && i > 0 &&
                   std::count(steps[i - 1].text.next.begin(), steps[i - 1].text.next.end(),
                              Text(kCannotCommit, each.arguments)) > 0;
        };
        std::erase_if(text.next, isCounted);
        if (i > 0)
            leaveOutKnownObstacle(steps[i], steps[i - 1]);
        // A command that waits behind a change is stuck for the same reason, which the next step gives.
        if (i + 1 < steps.size() && steps[i].kind == Kind::stuck && steps[i + 1].text.source == kChangeIsStuck)
            std::erase_if(text.next, [&next = steps[i + 1].text.next](const Text& each) {
                return std::ranges::count(next, each) > 0;
            });
        const bool breaksTie = isVictory(text) && endsWithSplitVote(StepRun(steps).first(i));
        placeFailedElections(text, breaksTie || hasSinceLastLeader(StepRun(steps).first(i), Kind::noWinner));
        // The attempts of a candidate without a majority are not counted.
        if (text.source == kWinsAfterFailures && hasSinceLastLeader(StepRun(steps).first(i), Kind::noMajority))
            text.source = kWinsInTheEnd;
        else if ((text.source == kWinsAfterFailure || text.source == kTimesOutAfterFailure) &&
                 hasSinceLastLeader(StepRun(steps).first(i), Kind::noMajority))
            text.source = kWins;
        if (says(text, kNeedsBothMajorities) && std::exchange(isJointExplained, true))
            std::erase(text.next, Text(kNeedsBothMajorities));
        // A learner looks like a help in a commit or an election, so those steps say it again.
        if (std::any_of(text.next.begin(), text.next.end(), tellsUncounted) &&
            std::exchange(areLearnersExplained, true) && steps[i].kind == Kind::action)
            std::erase_if(text.next, tellsUncounted);
        if (breaksTie && hasRandomTimeouts)
            addSentences(text, QT_TRANSLATE_NOOP("text", "Random timeouts have broken the tie."));
        // The step of the read says the same in plain words.
        if (steps[i].kind == Kind::violation && i > 0 && steps[i - 1].kind == Kind::read &&
            steps[i - 1].event == steps[i].event && steps[i - 1].text.next.size() > (says(text, kReadMisses) ? 1U : 0U))
            text.next.clear();
    }
    return steps;
}

/// Once a leader lacks a committed entry, getting its log is no recovery.
void rewordCatchUpsAfterLoss(Steps& steps) {
    const auto reword = [](Text& text) {
        if (text.source == kHasCaughtUp)
            text.source = QT_TRANSLATE_NOOP("text", "%1 now has the leader's log: it got %2.");
    };
    const auto isLoss = [](const StoryStep& each) { return says(each.text, kLeadsWithoutCommitted); };
    for (auto step = std::ranges::find_if(steps, isLoss); step != steps.end(); ++step) {
        reword(step->text);
        std::ranges::for_each(step->text.next, reword);
    }
}

// ---- Moments.

/// Of a mistake that is made again after a fault, the last time is the one that does harm.
Steps withoutEarlierMistakes(const Steps& steps, const IsPinned& isPinned) {
    Steps result;
    for (auto step = steps.begin(); step != steps.end(); ++step) {
        const auto isSame = [&step](const StoryStep& each) {
            return each.kind == Kind::mistake && each.text.next == step->text.next;
        };
        if (step->kind != Kind::mistake || step->text.next.empty() || isPinned(step->event) ||
            std::none_of(std::next(step), steps.end(), isSame))
            result.push_back(*step);
    }
    return result;
}

/// A read through the log needs no step for its commit, and nothing is told twice in a row.
Steps withoutDoubles(const Steps& steps, const IsPinned& isPinned) {
    const auto continues = [&isPinned](StepRun run, const StoryStep& next) {
        const StoryStep& last = run.back();
        const bool isAnswer =
            last.kind == Kind::committed && next.kind == Kind::read && last.time == next.time && isLoggedRead(last);
        // The refusal of an old leader's message is only how it hears of the new term.
        const bool isHowItHears =
            last.text.source == kOldLeaderRefused && ((next.kind == Kind::leader && !next.text.next.empty()) ||
                                                      (next.text.source == kHearsOfTermFrom && !isPinned(last.event)));
        return isAnswer || isHowItHears || (next.kind == Kind::command && next.text == last.text && !isArrival(next));
    };
    return mergedRuns(steps, continues, [](StepRun run) { return run.back(); });
}

Steps withOneStepPerEvent(const Steps& steps) {
    const auto continues = [](StepRun run, const StoryStep& next) { return next.event == run.back().event; };
    return mergedRuns(steps, continues, [](StepRun run) {
        const auto isLess = [](const StoryStep& a, const StoryStep& b) {
            return importanceOf(a.kind) < importanceOf(b.kind);
        };
        const Kind kind = std::max_element(run.begin(), run.end(), isLess)->kind;
        // A change of members is the cause of what follows, like any other action.
        StoryStep all =
            joined(run, kind == Kind::configuration && run.front().kind == Kind::action ? Kind::action : kind);
        // A change that is refused is the cause of nothing.
        if (run.size() == 2 && isChangeRefusal(run.back().text))
            all.kind = Kind::configuration;
        // Behind another command's commit, "It was never committed" would be taken for that command. A catch-up need
        // not repeat the deletion that has just been told.
        if (run.size() == 2 && ((run.front().kind == Kind::committed && run.back().kind == Kind::lost) ||
                                (run.front().kind == Kind::overwritten && run.back().kind == Kind::caughtUp))) {
            all.text = run.front().text;
            addSentences(all.text, firstSentenceOf(run.back().text));
        } else if (run.front().text.source == kChangeCommitted && run.back().kind == Kind::committed) {
            // The command is the news, and details of the change would bury it.
            std::erase_if(all.text.next, [](const Text& each) {
                return each.source == kIsRemoved || each.source == kAreRemoved || each.source == kStoppedIsVoter;
            });
        } else if (run.size() == 2 && run.front().kind == Kind::noMajority && run.back().kind == Kind::read) {
            // The candidacy only says why the read ends.
            all.text = firstSentenceOf(run.front().text);
            addSentences(all.text, run.back().text);
        } else if (run.size() == 2 && run.front().kind == Kind::lost && run.back().kind == Kind::caughtUp) {
            all.text = replacementText(run.back().text, run.front().text);
        }
        return all;
    });
}

} // namespace

bool isAboutApplyingAgain(const std::vector<StoryStep>& steps) {
    const auto last = std::find_if(steps.rbegin(), steps.rend(), [](const StoryStep& each) {
        return each.text.source == kLearnsCommits || (!each.isMinor && each.kind != Kind::standing);
    });
    const auto restarts = [](const StoryStep& each) { return each.text.source == kRestarts; };
    return last != steps.rend() && (last->text.source == kLearnsCommits ||
                                    (says(last->text, kHasSurvived) && std::ranges::any_of(steps, restarts)));
}

bool isAboutSearch(const std::vector<StoryStep>& steps) {
    const auto isSearch = [](const StoryStep& each) { return each.kind == Kind::repair && !each.isMinor; };
    const auto isOtherSubject = [](const StoryStep& each) {
        return each.kind == Kind::snapshot || each.kind == Kind::configuration || each.kind == Kind::read ||
               each.kind == Kind::noMajority || each.text.source == kTransfers || says(each.text, kOwnTermCommits);
    };
    return std::any_of(steps.begin(), steps.end(), isSearch) &&
           std::none_of(steps.begin(), steps.end(), isOtherSubject);
}

std::vector<StoryStep> folded(std::vector<StoryStep> steps, const Cluster& end, const IsPinned& isPinned) {
    keepFewBlockades(steps);
    awaitCopies(steps, isPinned);
    answerAtCommit(steps);
    tellUselessTerms(steps);
    tellRepeatedRefusals(steps);
    const auto isMinor = [](const StoryStep& each) { return each.isMinor; };
    if (!std::all_of(steps.begin(), steps.end(), isMinor))
        std::erase_if(steps, isMinor);
    if (!isAboutSearch(steps))
        std::erase_if(steps, [&](const StoryStep& each) { return each.kind == Kind::repair && !isPinned(each.event); });
    takeBackFalseDefeats(steps);
    takeBackFalseRescues(steps);
    leaveOutOvertakenElections(steps);
    joinLateEndsOfHandovers(steps, isPinned);
    steps = withRefusalsAsOne(withoutLateRefusals(steps, isPinned), end, isPinned);
    steps = withFailuresAsOne(withoutRepeatedFailures(steps, isPinned), end);
    steps = withReceiversAsOne(steps, kVotesForStopped, kSeveralVoteForStopped, end, isPinned);
    steps = withReceiversAsOne(steps, kVoteIsLate, kVotesAreLate, end, isPinned);
    steps = withReceiversAsOne(steps, kRefusesOvertaken, kRefuseOvertaken, end, isPinned);
    steps = withWholeChanges(withoutEarlierMistakes(steps, isPinned), isPinned);
    foldRoutineEndsOfJoint(steps, isPinned);
    tellMajorityBeforeFault(steps);
    steps = withSnapshotsAsOne(withoutRepeatedChecks(steps, isPinned), end, isPinned);
    dropFirstCandidacy(steps, isPinned);
    const bool isSubject = isAboutElections(steps);
    steps = withWholeElections(withShortTexts(isSubject ? steps : withoutAttempts(steps), end), steps, isSubject);
    steps = withReceiversAsOne(withLaterLeadersAsOne(steps), kLastMessage, kLastMessages, end, isPinned);
    steps = withUnheardCommandsAsOne(withoutShortWaits(steps, isPinned), isPinned);
    steps = withoutDoubles(withStuckCommandsAsOne(withWholeCommands(withoutRepeatedRepairs(steps, isPinned), end)),
                           isPinned);
    steps = withOneStepPerEvent(withActionsMerged(withRepairsAsOne(steps, end), end, isPinned));
    tellWaitOnce(steps);
    shortenRepeatedStepDowns(steps);
    dropOwnInheritance(steps);
    if (isAboutApplyingAgain(steps))
        showWhatCrashForgets(steps);
    rewordCatchUpsAfterLoss(steps);
    nameShutdowns(steps);
    if (end.timing().electionTimers == TimerMode::automatic)
        nameEarlyTimeouts(steps);
    steps = withArrivalsInCommits(steps, isPinned);
    tellWritesDuringChange(steps);
    if (end.clients().empty())
        nameRetries(steps, end.committed());
    return withTimeoutsAsOne(steps, end);
}

/// Whether a step ends something, so that it is a better end than a list of who leads and who is stopped.
static bool isConclusion(const StoryStep& step) {
    return step.kind == Kind::committed || step.kind == Kind::caughtUp || step.kind == Kind::lost ||
           step.kind == Kind::read || step.text.source == kChangeCommitted || tellsWholeChange(step) ||
           step.text.source == kChangeIsStuck || step.text.source == kLearnsCommits ||
           (step.kind == Kind::stuck && tellsSending(step.text));
}

Text whatHasLasted(const std::vector<StoryStep>& steps, const Cluster& end) {
    const auto isOf = [](Kind kind) { return [kind](const StoryStep& each) { return each.kind == kind; }; };
    // After a step with other news, it would only distract.
    constexpr std::array kEndsWithoutNews{Kind::standing, Kind::caughtUp, Kind::read};
    if (steps.empty() || std::ranges::count(kEndsWithoutNews, steps.back().kind) == 0 || knownLeader(end) == 0 ||
        !isPredictable(end))
        return {};
    // It would seem to be about the command that a follower has just got.
    if (!steps.back().commands.empty() && steps.back().commands.back().index > end.committed().lastIndex())
        return {};
    // After a command that has run twice or an old value, or beside a deleted key, it would reassure about the wrong
    // thing.
    if (says(steps.back().text, kStaysDeleted) || std::ranges::any_of(steps, [](const StoryStep& each) {
            return says(each.text, kIsRetry) || says(each.text, kAvoidsStaleRead);
        }))
        return {};
    // A commit shares its step with the loss of the command whose place it takes.
    const auto commit = std::ranges::find_if(steps, [](const StoryStep& each) {
        return each.kind == Kind::committed || (each.kind == Kind::lost && tellsSendingAndCommit(each));
    });
    // Nobody doubts that after a handover.
    const auto handovers =
        std::count_if(commit, steps.end(), [](const StoryStep& each) { return each.text.source == kTransfers; });
    // Beside a command that is lost, the other one needs its name.
    if (std::count_if(commit, steps.end(), isOf(Kind::leader)) > handovers)
        return commit->kind == Kind::lost && commit->text.source != kSomeCommitted
                   ? Text(QT_TRANSLATE_NOOP("text", "The committed %2 has survived."), commit->text.arguments)
                   : QT_TRANSLATE_NOOP("text", "Nothing that was committed is lost.");
    const auto fault =
        std::find_if(steps.begin(), steps.end(), [](const StoryStep& each) { return says(each.text, kKeepsMajority); });
    if (std::count_if(steps.begin(), steps.end(), isOf(Kind::leader)) > 1)
        return {};
    // A leader that cannot commit would need a successor, or soon gets one.
    const auto endsRule = [](const StoryStep& each) {
        return each.kind == Kind::leader || says(each.text, kCannotCommit) || says(each.text, kNoLongerHears);
    };
    // After a catch-up or a recovery, it would read as the lesson of a run in which nobody has doubted the leader.
    const bool hasRecovered = std::any_of(steps.begin(), steps.end(), isOf(Kind::caughtUp)) ||
                              (steps.size() > 1 && steps[steps.size() - 2].text.source == kLearnsCommits);
    if (steps.back().kind == Kind::standing && !hasRecovered && fault != steps.end() &&
        std::none_of(fault, steps.end(), endsRule) && isSettled(end) && prospectOf(end) == Prospect::leaderHasMajority)
        return QT_TRANSLATE_NOOP("text", "No new leader was needed.");
    return {};
}

/// Names the running servers whose logs end in the same command beyond the leader's. Empty if there are none.
static Text strayCommandsText(const Cluster& end) {
    if (knownLeader(end) == 0 || !isPredictable(end))
        return {};
    const Log& leading = end.server(end.leader()).persistent.log;
    std::optional<IndexedEntry> stray;
    ServerSet holders;
    for (const Host& host : end.hosts()) {
        const Log& log = host.server.state().persistent.log;
        const Index last = log.lastIndex();
        if (!stray && host.isActive() && last > leading.lastIndex() && log.has(last) && log.at(last).command())
            stray = {last, log.at(last)};
        if (stray && host.isActive() && holdsEntry(log, stray->index, stray->entry.term))
            holders.insert(host.id());
    }
    if (!stray)
        return {};
    return counted(holders.size(), QT_TRANSLATE_NOOP("text", "%1 still holds %2, which the leader does not have."),
                   QT_TRANSLATE_NOOP("text", "%1 still hold %2, which the leader does not have."),
                   {serverNames(holders, end), commandNames({*stray})});
}

void endOnStanding(std::vector<StoryStep>& steps, const Cluster& end) {
    const auto isViolation = [](const StoryStep& each) { return each.kind == Kind::violation; };
    Text standing = standingOf(end);
    if (standing.empty() || end.eventCount() == 0 || std::any_of(steps.begin(), steps.end(), isViolation) ||
        (!steps.empty() && steps.back().event + 1 >= end.eventCount()))
        return;
    // That all is well would be the wrong moral. Whoever ends on a read wants to show its answer.
    if (!steps.empty() && (says(steps.back().text, kRetryMisleads) || steps.back().kind == Kind::read))
        return;
    if (const Text first = firstSentenceOf(standing);
        !steps.empty() && std::count(steps.back().text.next.begin(), steps.back().text.next.end(), first) > 0)
        return;
    // The last fault has said that already, and has said why.
    if (!steps.empty() && steps.back().kind == Kind::action && says(steps.back().text, kCannotCommit) &&
        prospectOf(end) == Prospect::leaderLacksMajority)
        return;
    const auto hasAllCommitted = [&end](const Host& host) {
        const Log& log = host.server.state().persistent.log;
        // After a snapshot, the logs do not look the same.
        return !host.isGuest() && log.baseIndex() == 0 && log.hash() == end.committed().hash();
    };
    const auto isBehind = [&end](const Host& host) {
        return host.isActive() && end.leader() != 0 &&
               end.server(end.leader()).configuration.members().contains(host.id()) && !missedBy(end, host).empty();
    };
    if (standing.next.empty() && end.hosts().size() > 1 && end.committed().lastIndex() > 0 &&
        std::all_of(end.hosts().begin(), end.hosts().end(), hasAllCommitted)) {
        addSentences(standing, kSameLogs);
    } else if (!steps.empty() && isConclusion(steps.back())) {
        return;
    } else if (const auto behind = std::find_if(end.hosts().begin(), end.hosts().end(), isBehind);
               behind != end.hosts().end()) {
        addSentences(standing, {kLacks, {end.nameOf(behind->id()), commandNames(missedBy(end, *behind))}});
    } else {
        addSentences(standing, strayCommandsText(end));
    }
    steps.push_back({end.eventCount() - 1, end.now(), Kind::standing, std::move(standing)});
}

} // namespace raft
