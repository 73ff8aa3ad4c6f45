// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/Title.h"

#include "raftcore/explain/Majorities.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Settings.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <span>

namespace raft {

/// By what has ended the rule of the first leader. The steps go from its election to just before the next one.
static Text titleOfChange(std::span<const StoryStep> steps) {
    const ServerId leader = steps.front().servers.empty() ? 0 : steps.front().servers.front();
    Text title = QT_TRANSLATE_NOOP("text", "The cluster elects a new leader");
    bool hasCommitted = false;
    bool hasOtherCrash = false;
    const bool stopsAll = std::any_of(steps.begin(), steps.end(), [](const StoryStep& each) {
        return std::count(each.text.next.begin(), each.text.next.end(), Text(explaining::kNoServerRuns)) > 0;
    });
    const bool isBackAtOnce = std::any_of(
        steps.begin(), steps.end(), [](const StoryStep& each) { return story::says(each.text, story::kLedBefore); });
    for (const StoryStep& step : steps) {
        const bool hitsLeader = leader == 0 || std::count(step.servers.begin(), step.servers.end(), leader) > 0;
        hasCommitted = hasCommitted || step.kind == StoryKind::committed;
        if (hitsLeader && step.text.source == story::kCrashes && hasCommitted && stopsAll)
            return QT_TRANSLATE_NOOP("text", "What is committed survives a crash of all servers");
        if (hitsLeader && step.text.source == story::kCrashes && !step.commands.empty())
            return QT_TRANSLATE_NOOP("text", "A leader crashes before a command is committed");
        if (hitsLeader && step.text.source == story::kCrashes && isBackAtOnce)
            return QT_TRANSLATE_NOOP("text", "A leader that restarts is only a follower");
        // The leader's crash is only a part of the run then.
        if (hitsLeader && step.text.source == story::kCrashes && hasOtherCrash)
            return {};
        hasOtherCrash = hasOtherCrash || (!hitsLeader && step.text.source == story::kCrashes);
        if (hitsLeader && step.text.source == story::kCrashes)
            return hasCommitted ? QT_TRANSLATE_NOOP("text", "What is committed survives a leader's crash")
                                : QT_TRANSLATE_NOOP("text", "A new election after a crash");
        if (hitsLeader && step.text.source == story::kIsPaused)
            return QT_TRANSLATE_NOOP("text", "A paused leader is replaced");
        if (step.kind == StoryKind::stepsDown && step.text.arguments.size() > 1)
            title = QT_TRANSLATE_NOOP("text", "A higher term makes the leader step down");
    }
    return title;
}

/// Nobody does these things in passing, so they are the subject. Empty for other actions.
static Text titleOfAction(const Action& action) {
    const Time usual = Timing().link.latency.high;
    if (const auto* options = action.as<action::SetOptions>(); options && options->preVote == true)
        return QT_TRANSLATE_NOOP("text", "PreVote: a server asks before it begins a new term");
    if (const auto* options = action.as<action::SetOptions>(); options && options->checkQuorum == true)
        return QT_TRANSLATE_NOOP("text", "CheckQuorum: a leader needs to hear from a majority");
    if (const auto* disk = action.as<action::Disk>(); disk && disk->state != DiskState::ok)
        return disk->state == DiskState::slow ? QT_TRANSLATE_NOOP("text", "When a disk is slow")
                                              : QT_TRANSLATE_NOOP("text", "When a disk is full");
    if (const auto* cut = action.as<action::Cut>(); cut && cut->oneWay)
        return QT_TRANSLATE_NOOP("text", "When messages get through in one direction only");
    if (const auto* block = action.as<action::Block>();
        block && !block->blockade.message && (block->blockade.from == 0) != (block->blockade.to == 0))
        return block->blockade.from == 0 ? QT_TRANSLATE_NOOP("text", "A server that can send, but not receive")
                                         : QT_TRANSLATE_NOOP("text", "A server that can receive, but not send");
    if (const auto* timing = action.as<action::SetTiming>(); timing && timing->latency && timing->to != 0)
        return timing->latency->low > usual ? QT_TRANSLATE_NOOP("text", "When a link is slow")
                                            : QT_TRANSLATE_NOOP("text", "When one link has a different latency");
    if (const auto* timing = action.as<action::SetTiming>();
        timing && (timing->latency || timing->electionTimeout || timing->heartbeat || timing->diskWrite))
        return QT_TRANSLATE_NOOP("text", "What timing does to Raft");
    if (const auto* timing = action.as<action::SetTiming>(); timing && (timing->loss > 0U || timing->duplication > 0U))
        return QT_TRANSLATE_NOOP("text", "Raft on an unreliable network");
    if (const auto* block = action.as<action::Block>(); block && block->blockade.message == MessageKind::requestVote)
        return QT_TRANSLATE_NOOP("text", "When requests for votes get lost");
    if (const auto* options = action.as<action::SetOptions>(); options && options->noOp == true)
        return QT_TRANSLATE_NOOP("text", "A new leader begins with an empty entry");
    if (const auto* block = action.as<action::Block>();
        block && block->blockade.message == MessageKind::requestVoteReply)
        return QT_TRANSLATE_NOOP("text", "When votes get lost");
    if (action.is<action::SetPriority>())
        return QT_TRANSLATE_NOOP("text", "Priorities in elections");
    if (action.is<action::Clock>())
        return QT_TRANSLATE_NOOP("text", "When a server's clock is wrong");
    if (action.is<action::Delay>())
        return QT_TRANSLATE_NOOP("text", "When a message arrives late");
    if (action.is<action::Duplicate>())
        return QT_TRANSLATE_NOOP("text", "When a message arrives twice");
    return {};
}

static bool isSwap(const Action& action) {
    return action.is<action::Submit>() && action.as<action::Submit>()->command.kind == CommandKind::compareAndSet;
}

static bool disturbs(const Action& action) {
    return action.is<action::Cut, action::Partition, action::Stop, action::Pause>();
}

/// For a run that shows a fault first, and then turns on the cure.
static Text titleOfComparison(const std::vector<Action>& actions) {
    for (auto each = std::find_if(actions.begin(), actions.end(), disturbs); each != actions.end(); ++each) {
        const auto* options = each->as<action::SetOptions>();
        if (options && (options->preVote == true || options->checkQuorum == true))
            return {QT_TRANSLATE_NOOP("text", "First without %1, then with it"),
                    {options->preVote == true ? "PreVote" : "CheckQuorum"}};
    }
    return {};
}

static Text titleOfActions(const std::vector<Action>& actions) {
    if (Text title = titleOfComparison(actions); !title.empty())
        return title;
    const auto isDrop = [](const Action& each) { return each.is<action::Drop>(); };
    const auto isLate = [](const Action& each) { return each.is<action::Duplicate, action::Delay>(); };
    if (std::any_of(actions.begin(), actions.end(), isDrop) && std::any_of(actions.begin(), actions.end(), isLate))
        return QT_TRANSLATE_NOOP("text", "Raft on an unreliable network");
    for (const Action& action : actions) {
        if (Text title = titleOfAction(action); !title.empty())
            return title;
    }
    if (std::count_if(actions.begin(), actions.end(), isSwap) > 1)
        return QT_TRANSLATE_NOOP("text", "The order of the log decides between commands");
    return {};
}

namespace {

/// Finds steps by their kind or their sentence.
struct Search {
    using Place = std::vector<StoryStep>::const_iterator;
    const std::vector<StoryStep>& steps;

    [[nodiscard]] Place first(StoryKind kind) const { return next(steps.begin(), kind); }
    [[nodiscard]] Place next(Place from, StoryKind kind) const {
        return std::find_if(from, steps.end(), [kind](const StoryStep& each) { return each.kind == kind; });
    }
    [[nodiscard]] Place saying(const char* sentence) const {
        return std::find_if(steps.begin(), steps.end(),
                            [sentence](const StoryStep& each) { return each.text.source == sentence; });
    }
    /// Null if nothing has come of the run.
    [[nodiscard]] const StoryStep* lastOutcome() const {
        const auto last = std::find_if(steps.rbegin(), steps.rend(), std::mem_fn(&StoryStep::isOutcome));
        return last == steps.rend() ? nullptr : &*last;
    }
    [[nodiscard]] bool follows(Place from, StoryKind kind) const { return next(from, kind) != steps.end(); }
    [[nodiscard]] bool has(StoryKind kind) const { return follows(steps.begin(), kind); }
    [[nodiscard]] bool says(const char* sentence) const { return saying(sentence) != steps.end(); }
    /// The same for any sentence of a step, and not only its first.
    [[nodiscard]] bool mentions(const char* sentence) const {
        return std::any_of(steps.begin(), steps.end(),
                           [sentence](const StoryStep& each) { return story::says(each.text, sentence); });
    }
};

} // namespace

/// Whether one server is down or cut off for a commit, and another one for a later commit, when the first is back.
static bool commitsWithoutDifferentServers(const Search& run) {
    // By their names, since the step of a partition is about all servers.
    std::set<std::string> away;
    std::set<std::string> missing;
    for (const StoryStep& step : run.steps) {
        if (step.text.source == story::kCutsOff || step.text.source == story::kHeals)
            away.clear();
        if (step.text.source == story::kCrashes || step.text.source == story::kCutsOff)
            away.insert(step.text.arguments.front());
        else if (step.text.source == story::kRestarts)
            away.erase(step.text.arguments.front());
        if (step.kind != StoryKind::committed || away.empty())
            continue;
        if (!std::includes(away.begin(), away.end(), missing.begin(), missing.end()) &&
            !std::includes(missing.begin(), missing.end(), away.begin(), away.end()))
            return true;
        missing = away;
    }
    return false;
}

/// For a run in which the first leader stays.
static Text titleOfOneTerm(const Search& run) {
    if (run.says(story::kHeldUnheard))
        return QT_TRANSLATE_NOOP("text", "A leader that hears no answers cannot commit");
    if (run.mentions(story::kHeldUnknown))
        return QT_TRANSLATE_NOOP("text", "A leader commits only when it hears from a majority");
    if (run.mentions(story::kAbsentCopyCounts))
        return QT_TRANSLATE_NOOP("text", "A copy counts even after its server is gone");
    if (run.has(StoryKind::stuck))
        return QT_TRANSLATE_NOOP("text", "No commit without a majority");
    if (commitsWithoutDifferentServers(run))
        return QT_TRANSLATE_NOOP("text", "Each commit can have a different majority");
    if (run.mentions(story::kIsStillInTerm))
        return QT_TRANSLATE_NOOP("text", "With PreVote, a server that returns does not disturb the leader");
    if (run.has(StoryKind::noMajority))
        return QT_TRANSLATE_NOOP("text", "No election without a majority");
    if (run.follows(run.saying(story::kIsDropped), StoryKind::committed))
        return QT_TRANSLATE_NOOP("text", "A lost message does not stop a commit");
    if (const auto first = run.first(StoryKind::caughtUp); first != run.steps.end()) {
        const auto isOther = [&first](const StoryStep& each) {
            return each.kind == StoryKind::caughtUp && each.servers.front() != first->servers.front();
        };
        return std::any_of(first, run.steps.end(), isOther)
                   ? QT_TRANSLATE_NOOP("text", "Followers fall behind, and catch up")
                   : QT_TRANSLATE_NOOP("text", "A follower falls behind, and catches up");
    }
    if (run.next(run.saying(story::kCrashes), StoryKind::committed) < run.saying(story::kRestarts))
        return QT_TRANSLATE_NOOP("text", "A majority is enough to commit");
    return {};
}

static Text titleOfTransfer(const Search& run) {
    const auto transfer = run.saying(story::kTransfers);
    const auto next = run.next(transfer, StoryKind::leader);
    if (next != run.steps.end() && next->servers.front() == transfer->servers.back())
        return QT_TRANSLATE_NOOP("text", "A leader hands over to another server");
    return QT_TRANSLATE_NOOP("text", "A leader tries to hand over");
}

static bool hasDifferentPartitions(const std::vector<Action>& actions) {
    const auto first = std::find_if(actions.begin(), actions.end(), std::mem_fn(&Action::is<action::Partition>));
    return std::any_of(first, actions.end(),
                       [&first](const Action& each) { return each.is<action::Partition>() && each != *first; });
}

namespace {

/// A kind of action, with its words for one and for several.
struct KindWords {
    bool (*isOfKind)(const Action&);
    const char* one;
    const char* several;
};

template <typename... Kinds>
bool isOf(const Action& action) {
    return action.is<Kinds...>();
}

constexpr auto kKindWords = std::to_array<KindWords>({
    {isOf<action::ChangeConfiguration, action::AddServer, action::RemoveServer, action::Promote>,
     QT_TRANSLATE_NOOP("text", "a change of members"), QT_TRANSLATE_NOOP("text", " changes of members")},
    {isOf<action::TakeSnapshot>, QT_TRANSLATE_NOOP("text", "a snapshot"), QT_TRANSLATE_NOOP("text", " snapshots")},
    {isOf<action::Transfer>, QT_TRANSLATE_NOOP("text", "a handover"), QT_TRANSLATE_NOOP("text", " handovers")},
    // It can take several actions to make one partition, so their number says nothing.
    {isOf<action::Partition>, QT_TRANSLATE_NOOP("text", "a partition"), nullptr},
    {isOf<action::Cut>, QT_TRANSLATE_NOOP("text", "a cut link"), QT_TRANSLATE_NOOP("text", " cut links")},
    {isOf<action::Pause>, QT_TRANSLATE_NOOP("text", "a pause"), QT_TRANSLATE_NOOP("text", " pauses")},
    {isOf<action::Stop>, QT_TRANSLATE_NOOP("text", "a crash"), QT_TRANSLATE_NOOP("text", " crashes")},
    {isSwap, QT_TRANSLATE_NOOP("text", "a compare-and-set"), QT_TRANSLATE_NOOP("text", " compare-and-sets")},
    {isOf<action::Timeout>, QT_TRANSLATE_NOOP("text", "a forced timeout"),
     QT_TRANSLATE_NOOP("text", " forced timeouts")},
});

} // namespace

/// Timeouts, the last kind, do not count, because they often only choose who wins.
static bool hasSeveralKinds(const std::vector<Action>& actions) {
    return std::count_if(kKindWords.begin(), std::prev(kKindWords.end()), [&actions](const KindWords& kind) {
               return std::any_of(actions.begin(), actions.end(), kind.isOfKind);
           }) > 1;
}

/// For a run that no single lesson covers. It claims nothing but what was done, in that order.
static Text titleOfKinds(const std::vector<Action>& actions) {
    // A timeout at the start only chooses the first leader.
    const auto first = std::find_if_not(actions.begin(), actions.end(), std::mem_fn(&Action::is<action::Timeout>));
    std::vector<std::string> kinds;
    for (auto each = first; each != actions.end(); ++each) {
        for (const auto& [isOfKind, one, several] : kKindWords) {
            if (!isOfKind(*each) || std::any_of(first, each, isOfKind))
                continue;
            const auto count = static_cast<std::size_t>(std::count_if(each, actions.end(), isOfKind));
            if (each->is<action::Partition>() && hasDifferentPartitions(actions))
                kinds.push_back(asWords(QT_TRANSLATE_NOOP("text", "changing partitions")));
            else
                kinds.push_back(count > 1 && several ? number(count) + asWords(several) : asWords(one));
        }
    }
    //: Before a list such as "a partition and 2 crashes"
    return {QT_TRANSLATE_NOOP("text", "Raft, step by step: %1"), {story::enumerated(kinds)}};
}

static constexpr const char* kLearnsAfterRestart =
    QT_TRANSLATE_NOOP("text", "A restarted server must learn again what is committed");

/// Whether a restarted server is read from before it has learnt the commits again, or nothing else comes of the faults.
static bool isAboutRestart(const Search& run) {
    const auto crash = run.saying(story::kCrashes);
    const auto learning = run.saying(story::kLearnsCommits);
    const auto isOtherOutcome = [](const StoryStep& each) {
        return each.isOutcome() && each.kind != StoryKind::detail;
    };
    return learning != run.steps.end() && (run.next(run.saying(story::kRestarts), StoryKind::read) < learning ||
                                           std::none_of(crash, run.steps.end(), isOtherOutcome));
}

/// Whether a leader crashes with commands that it has not committed.
static bool leavesOpen(const StoryStep& step) { return step.text.source == story::kCrashes && !step.commands.empty(); }

/// Empty if the members stay, and no learner matters.
static Text titleOfMembers(const Search& run) {
    const auto endsChange = [](const StoryStep& each) { return each.text.source == story::kChangeCommitted; };
    const auto changes = std::count_if(run.steps.begin(), run.steps.end(), endsChange);
    if (run.follows(run.saying(story::kAsksThoughRemoved), StoryKind::stepsDown) && changes <= 1)
        return QT_TRANSLATE_NOOP("text", "A removed server disturbs the cluster");
    if (run.says(story::kIsNoVoter) && changes == 1)
        return QT_TRANSLATE_NOOP("text", "A leader removes itself, and then steps down");
    if (run.says(story::kChangeIsPending))
        return QT_TRANSLATE_NOOP("text", "Only one change of members at a time");
    if (run.says(story::kIsToBeLearner) && changes == 1)
        return QT_TRANSLATE_NOOP("text", "A voter becomes a learner, and no longer counts");
    if (run.has(StoryKind::configuration) || run.says(story::kIsToJoin))
        return QT_TRANSLATE_NOOP("text", "Changing the members of a Raft cluster");
    // A learner can also be added to show how a snapshot is sent.
    if (((run.says(story::kJoinsAsLearner) || run.says(story::kJoinAsLearners)) && !run.has(StoryKind::snapshot)) ||
        ((run.has(StoryKind::stuck) || run.has(StoryKind::noMajority)) && run.mentions(story::kLearnerDoesNotCount)))
        return QT_TRANSLATE_NOOP("text", "A learner gets the log, but does not count");
    return {};
}

/// Empty if no election has an unusual cause or course.
static Text titleOfOddElection(const Search& run) {
    if (run.mentions(story::kWasCandidate) && !run.has(StoryKind::noMajority) && !run.has(StoryKind::lost))
        return QT_TRANSLATE_NOOP("text", "A candidate crashes during its election");
    if (run.mentions(story::kHeartbeatsTooRare) && run.has(StoryKind::stepsDown))
        return QT_TRANSLATE_NOOP("text", "Heartbeats must come sooner than election timeouts");
    if (run.mentions(story::kAbsentVoteCounts))
        return QT_TRANSLATE_NOOP("text", "A vote counts even after its server has crashed");
    if (run.mentions(story::kFirstByClock))
        return QT_TRANSLATE_NOOP("text", "A server with a fast clock times out first");
    return {};
}

/// Empty if Raft's promises and assumptions hold.
static Text titleOfBreach(const Search& run, const std::vector<Action>& actions) {
    if (run.says(story::kLosesDisk))
        return QT_TRANSLATE_NOOP("text", "When a server loses its disk");
    if (run.says(story::kDiskForgets))
        return QT_TRANSLATE_NOOP("text", "When a disk forgets what it has written");
    // Raft has kept its promises then. It is the client that has asked for less.
    const auto isLocalRead = [](const Action& each) {
        return each.is<action::Read>() && each.as<action::Read>()->mode == ReadMode::local;
    };
    if (const auto broken = run.first(StoryKind::violation); broken != run.steps.end() && broken != run.steps.begin() &&
                                                             std::prev(broken)->kind == StoryKind::read &&
                                                             std::any_of(actions.begin(), actions.end(), isLocalRead))
        return isAboutRestart(run) ? kLearnsAfterRestart
                                   : QT_TRANSLATE_NOOP("text", "A local read can return an old value");
    if (run.has(StoryKind::violation))
        return {QT_TRANSLATE_NOOP("text", "A run that breaks %1"),
                {run.first(StoryKind::violation)->text.arguments.front()}};
    return {};
}

/// These things take several actions that fit together, so the run was made for them. Empty if it has none.
static Text titleOfArrangement(const Search& run) {
    if (run.mentions(story::kHeldByMajority))
        return QT_TRANSLATE_NOOP("text", "An entry on a majority can still be overwritten");
    if (run.mentions(story::kRemembersVote))
        return QT_TRANSLATE_NOOP("text", "A vote survives a crash");
    if (run.says(story::kRollsBack) && !run.says(story::kChangeCommitted))
        return QT_TRANSLATE_NOOP("text", "A change of members can be undone until it is committed");
    if (run.mentions(story::kLacksNewMajority) || run.mentions(story::kLacksOldMajority))
        return QT_TRANSLATE_NOOP("text", "Joint consensus needs both majorities");
    if (run.says(story::kGivesUpTransfer) || run.says(story::kTransferTimesOut))
        return QT_TRANSLATE_NOOP("text", "When a transfer of leadership fails");
    const auto repeats = [](const StoryStep& each) { return story::says(each.text, story::kAppendsDuplicate); };
    if (const auto retry = std::find_if(run.steps.begin(), run.steps.end(), repeats);
        std::any_of(run.steps.begin(), retry, leavesOpen) && run.follows(retry, StoryKind::committed))
        return QT_TRANSLATE_NOOP("text", "A retry can execute a command twice");
    return {};
}

/// The rarer a thing is, the more likely the run was made for it. Empty if it has nothing rare.
static Text titleOfRareThings(const Search& run, const std::vector<Action>& actions) {
    if (isAboutRestart(run))
        return kLearnsAfterRestart;
    if (Text title = titleOfMembers(run); !title.empty())
        return title;
    const auto faults = std::count_if(actions.begin(), actions.end(), disturbs);
    // Among other actions, a single refusal is only a sign of who leads.
    const auto redirects = std::count_if(run.steps.begin(), run.steps.end(), [](const StoryStep& each) {
        return story::says(each.text, story::kRedirects);
    });
    if (redirects > (faults > 0 || run.says(story::kTransfers) ? 1 : 0) && !run.has(StoryKind::read))
        return QT_TRANSLATE_NOOP("text", "Only the leader takes commands");
    if (run.says(story::kTransfers) && run.says(story::kIsShutDown))
        return QT_TRANSLATE_NOOP("text", "A leader hands over before it is shut down");
    if (run.says(story::kTransfers))
        return titleOfTransfer(run);
    if (run.says(story::kLosesQuorum) && titleOfComparison(actions).empty())
        return run.says(story::kRejoinsQuietly)
                   ? QT_TRANSLATE_NOOP("text",
                                       "CheckQuorum and PreVote: a cut-off leader steps down, and returns quietly")
                   : QT_TRANSLATE_NOOP("text", "CheckQuorum: a leader without a majority steps down");
    if (Text title = titleOfOddElection(run); !title.empty())
        return title;
    if (Text title = titleOfActions(actions); !title.empty())
        return title;
    if (run.has(StoryKind::snapshot))
        return QT_TRANSLATE_NOOP("text", "Snapshots in Raft");
    const auto refusal = std::find_if(run.steps.begin(), run.steps.end(), [](const StoryStep& each) {
        return story::says(each.text, story::kEndsInOlderTerm);
    });
    if (refusal != run.steps.end() && run.saying(story::kTimerRunsOut) < refusal)
        return QT_TRANSLATE_NOOP("text", "A log's last term matters more than its length");
    if (run.has(StoryKind::lost))
        return QT_TRANSLATE_NOOP("text", "What is not committed can be lost");
    if (isAboutSearch(run.steps))
        return QT_TRANSLATE_NOOP("text", "A leader goes back until a follower's log matches");
    return {};
}

static bool isCommittedIn(std::span<const StoryStep> steps, const IndexedEntry& command) {
    return std::any_of(steps.begin(), steps.end(), [&command](const StoryStep& each) {
        return each.kind == StoryKind::committed && std::count(each.commands.begin(), each.commands.end(), command) > 0;
    });
}

/// Among faults, a single `get` only shows what has survived.
static bool onlyChecksOutcome(const Search& run, const std::vector<Action>& actions) {
    const auto reads = [](const Action& each) {
        return each.is<action::Read>() ||
               (each.is<action::Submit>() && each.as<action::Submit>()->command.kind == CommandKind::get);
    };
    return std::any_of(actions.begin(), actions.end(), disturbs) && !run.says(story::kAsksThroughLog) &&
           std::count_if(actions.begin(), actions.end(), reads) == 1 &&
           std::none_of(actions.begin(), actions.end(), std::mem_fn(&Action::is<action::Read>));
}

static bool hasOnlyOneCut(const std::vector<Action>& actions) {
    return std::count_if(actions.begin(), actions.end(), disturbs) == 1 &&
           std::find_if(actions.begin(), actions.end(), disturbs)->is<action::Cut>();
}

/// It is no fault to shut down a server that is not a member, or that has handed over.
static std::vector<Action> withoutShutdowns(std::vector<Action> actions, const std::vector<StoryStep>& steps) {
    for (const StoryStep& step : steps) {
        const auto stopsIt = [&step](const Action& each) {
            return each.is<action::Stop>() && each.as<action::Stop>()->server == step.servers.front();
        };
        const auto stop = step.text.source == story::kIsShutDown
                              ? std::find_if(actions.rbegin(), actions.rend(), stopsIt)
                              : actions.rend();
        if (stop != actions.rend())
            actions.erase(std::next(stop).base());
    }
    return actions;
}

/// For a run whose faults have no common subject: what they have led to, or else their list.
static Text titleOfOutcome(const Search& run, const std::vector<Action>& actions) {
    const auto refusal = std::find_if(run.saying(story::kCrashes), run.steps.end(), isRefusedForItsLog);
    // A server that comes back with an old log is refused in passing.
    const auto crashes = std::count_if(actions.begin(), actions.end(), std::mem_fn(&Action::is<action::Stop>));
    if (crashes > 1 && !run.says(story::kRestarts) && run.follows(refusal, StoryKind::leader) &&
        isCommittedIn({run.steps.begin(), refusal}, refusal->commands.back()))
        return QT_TRANSLATE_NOOP("text", "Only a server with all committed entries can win");
    if (run.mentions(story::kStillActAsLeaders))
        return QT_TRANSLATE_NOOP("text", "Several servers can act as leader, but only the newest commits");
    if (const StoryStep* last = run.lastOutcome(); last && last->text.source == story::kSkipsTerms)
        return QT_TRANSLATE_NOOP("text", "A server that has missed elections jumps to the current term");
    return titleOfKinds(actions);
}

static Text titleOfStory(const std::vector<StoryStep>& steps, const std::vector<Action>& actions) {
    const Search run{steps};
    if (Text title = titleOfRareThings(run, actions); !title.empty())
        return title;
    const auto isFault = [](const StoryStep& each) { return each.kind == StoryKind::action && !each.isMinor; };
    const auto leading = std::min(run.first(StoryKind::leader), run.first(StoryKind::start));
    const auto fault = std::find_if(leading, steps.end(), isFault);
    // An election can fail by chance in any run. That is the subject only if somebody began it, or did nothing else.
    const auto isByHand = [](const StoryStep& each) {
        return each.text.source == story::kTimerRunsOut || each.text.source == story::kTimersAligned;
    };
    // A single timeout at the start only chooses the first leader.
    const bool isAboutVotes = fault == steps.end() || std::any_of(leading, steps.end(), isByHand) ||
                              std::count_if(steps.begin(), leading, isByHand) > 1;
    if (hasOnlyOneCut(actions) && run.mentions(story::kNoLongerHears) && run.follows(fault, StoryKind::stepsDown)) {
        const auto elections =
            std::count_if(fault, steps.end(), [](const StoryStep& each) { return each.kind == StoryKind::leader; });
        return elections > 1 && !std::any_of(fault, steps.end(), isByHand)
                   ? QT_TRANSLATE_NOOP("text", "One cut link causes election after election")
                   : QT_TRANSLATE_NOOP("text", "One cut link deposes a healthy leader");
    }
    // It takes two faults to make a server with an old log ask. With more, that is only one of the things that happen.
    const bool hasFewFaults = std::count_if(actions.begin(), actions.end(), disturbs) <= 2;
    if ((isAboutVotes || (run.says(story::kRestarts) && hasFewFaults)) &&
        std::any_of(steps.begin(), steps.end(), isRefusedForItsLog))
        return QT_TRANSLATE_NOOP("text", "A server with an old log is refused a vote");
    if (isAboutVotes && run.says(story::kVotesSplit))
        return QT_TRANSLATE_NOOP("text", "A split vote");
    if (isAboutVotes && run.says(story::kHasVoted))
        return QT_TRANSLATE_NOOP("text", "Each server has one vote in each term");
    const auto nextLeader = run.next(fault, StoryKind::leader);
    const auto noMajority = run.first(StoryKind::noMajority);
    if (run.has(StoryKind::read) && !onlyChecksOutcome(run, actions) &&
        (run.first(StoryKind::read) < nextLeader || run.saying(story::kCrashes) > nextLeader))
        return QT_TRANSLATE_NOOP("text", "Reading from a Raft cluster");
    // A timeout by hand is a fault of its own if it deposes a leader. After a crash, it only chooses the next one.
    const auto deposing = std::find_if(leading, steps.end(), isByHand);
    const bool isDeposedByHand = deposing != steps.end() && deposing->text.source == story::kTimerRunsOut &&
                                 run.next(deposing, StoryKind::stepsDown) < run.next(deposing, StoryKind::leader);
    // Somebody had to bring a majority back.
    const bool waitsForMajority =
        noMajority < nextLeader && nextLeader != steps.end() && std::any_of(noMajority, nextLeader, isFault);
    if ((isDeposedByHand && std::any_of(actions.begin(), actions.end(), disturbs)) ||
        (hasDifferentPartitions(actions) && !waitsForMajority &&
         (nextLeader != steps.end() || !commitsWithoutDifferentServers(run))))
        return titleOfOutcome(run, actions);
    if (run.first(StoryKind::stuck) < nextLeader && noMajority < nextLeader)
        return QT_TRANSLATE_NOOP("text", "Without a majority, no commit and no election");
    if (run.follows(noMajority, StoryKind::stepsDown))
        return QT_TRANSLATE_NOOP("text", "A higher term makes the leader step down");
    if (waitsForMajority)
        return QT_TRANSLATE_NOOP("text", "No election without a majority");
    const auto rescue = std::find_if(fault, nextLeader,
                                     [](const StoryStep& each) { return story::says(each.text, story::kBackInTime); });
    if (nextLeader != steps.end() && rescue != nextLeader && std::any_of(std::next(rescue), nextLeader, isFault))
        return QT_TRANSLATE_NOOP("text", "A short fault causes no election, but a long one does");
    if (nextLeader == steps.end())
        return titleOfOneTerm(run);
    // The change of leader is only the way there.
    if (const StoryStep* last = run.lastOutcome();
        last && last->kind == StoryKind::stuck && last->text.source == story::kSent)
        return QT_TRANSLATE_NOOP("text", "No commit without a majority");
    if (Text title = titleOfChange({leading, nextLeader}); !title.empty())
        return title;
    return titleOfOutcome(run, actions);
}

Text titleOf(std::vector<StoryStep> steps, const std::vector<Action>& actions) {
    story::nameShutdowns(steps);
    const std::vector<Action> done = withoutShutdowns(actions, steps);
    if (Text title = titleOfBreach({steps}, done); !title.empty())
        return title;
    if (Text title = titleOfArrangement({steps}); !title.empty())
        return title;
    if (!hasSeveralKinds(done))
        return titleOfStory(steps, done);
    // Only the author knows which of them is the point, and which just set the scene.
    Text title = titleOfActions(done);
    return title.empty() ? titleOfKinds(done) : title;
}

} // namespace raft
