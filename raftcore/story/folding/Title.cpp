// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/Title.h"

#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Retries.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>

// A title names what was done and what came of it, and draws no lesson. The same run can teach many, and only its
// author knows which one is meant.

namespace raft {

/// Nobody does these things in passing, so they are the subject. Empty for other actions.
static Text titleOfAction(const Action& action) {
    const Time usual = Timing().link.latency.high;
    if (const auto* options = action.as<action::SetOptions>(); options && options->preVote == true)
        return QT_TRANSLATE_NOOP("text", "PreVote: a server asks before it begins a new term");
    if (const auto* options = action.as<action::SetOptions>(); options && options->checkQuorum == true)
        return QT_TRANSLATE_NOOP("text", "CheckQuorum: a leader needs to hear from a majority");
    if (action.is<action::Stop>() && story::isTampering(action))
        return QT_TRANSLATE_NOOP("text", "When a disk forgets what it has written");
    if (const auto* disk = action.as<action::Disk>(); disk && disk->state == DiskState::lost)
        return QT_TRANSLATE_NOOP("text", "When a server loses its disk");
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

/// Several clicks at one moment make one partition.
static bool hasDifferentPartitions(const std::vector<Action>& actions, const std::vector<StoryStep>& steps) {
    const auto first = std::find_if(actions.begin(), actions.end(), std::mem_fn(&Action::is<action::Partition>));
    std::set<Time> moments;
    for (const StoryStep& step : steps) {
        if (story::tellsPartition(step.text))
            moments.insert(step.time);
    }
    return moments.size() > 1 && std::any_of(first, actions.end(), [&first](const Action& each) {
               return each.is<action::Partition>() && each != *first;
           });
}

namespace {

/// A kind of action, with its words for one and for several.
struct KindWords {
    bool (*isOfKind)(const Action&);
    const char* one;
    const char* several;
};

bool isSwap(const Action& action) {
    return action.is<action::Submit>() && action.as<action::Submit>()->command.kind == CommandKind::compareAndSet;
}

bool isRead(const Action& action) {
    return action.is<action::Read>() ||
           (action.is<action::Submit>() && action.as<action::Submit>()->command.kind == CommandKind::get);
}

template <typename... Kinds>
bool isOf(const Action& action) {
    return action.is<Kinds...>();
}

constexpr auto kKindWords = std::to_array<KindWords>({
    {isChangeOfMembers, QT_TRANSLATE_NOOP("text", "a change of members"),
     QT_TRANSLATE_NOOP("text", " changes of members")},
    {isOf<action::TakeSnapshot>, QT_TRANSLATE_NOOP("text", "a snapshot"), QT_TRANSLATE_NOOP("text", " snapshots")},
    {isOf<action::Transfer>, QT_TRANSLATE_NOOP("text", "a handover"), QT_TRANSLATE_NOOP("text", " handovers")},
    // It can take several actions to make one partition, so their number says nothing.
    {isOf<action::Partition>, QT_TRANSLATE_NOOP("text", "a partition"), nullptr},
    {isOf<action::Cut>, QT_TRANSLATE_NOOP("text", "a cut link"), QT_TRANSLATE_NOOP("text", " cut links")},
    {isOf<action::Pause>, QT_TRANSLATE_NOOP("text", "a pause"), QT_TRANSLATE_NOOP("text", " pauses")},
    {isOf<action::Stop>, QT_TRANSLATE_NOOP("text", "a crash"), QT_TRANSLATE_NOOP("text", " crashes")},
    {isSwap, QT_TRANSLATE_NOOP("text", "a compare-and-set"), QT_TRANSLATE_NOOP("text", " compare-and-sets")},
    {isOf<action::Drop>, QT_TRANSLATE_NOOP("text", "a lost message"), QT_TRANSLATE_NOOP("text", " lost messages")},
    {isRead, QT_TRANSLATE_NOOP("text", "a read"), QT_TRANSLATE_NOOP("text", " reads")},
    {isOf<action::Timeout>, QT_TRANSLATE_NOOP("text", "a forced timeout"),
     QT_TRANSLATE_NOOP("text", " forced timeouts")},
});

} // namespace

/// It is no fault to shut down a server that is not a member, or that has handed over.
static std::vector<Action> withoutShutdowns(std::vector<Action> actions, const std::vector<StoryStep>& steps) {
    for (const StoryStep& step : steps) {
        const auto stopsIt = [&step](const Action& each) {
            return each.is<action::Stop>() && each.as<action::Stop>()->server == step.servers.front();
        };
        const auto stop = step.text.source == story::kIsShutDown || step.text.source == story::kGoesDown
                              ? std::find_if(actions.rbegin(), actions.rend(), stopsIt)
                              : actions.rend();
        if (stop != actions.rend())
            actions.erase(std::next(stop).base());
    }
    return actions;
}

static bool tells(const std::vector<StoryStep>& steps, const char* sentence) {
    return std::ranges::any_of(steps, [sentence](const StoryStep& each) { return story::says(each.text, sentence); });
}

/// Whether the changes of members, however many they are, end with another voter in the place of a removed one.
static bool replacesServer(const std::vector<StoryStep>& steps) {
    const auto removesOne = [](const StoryStep& each) {
        return story::says(each.text, story::kIsRemoved) || story::says(each.text, story::kHasReplaced);
    };
    const auto first =
        std::ranges::find_if(steps, [](const StoryStep& each) { return each.text.source == story::kBeginsJoint; });
    const auto last = std::find_if(steps.rbegin(), steps.rend(),
                                   [](const StoryStep& each) { return each.text.source == story::kChangeCommitted; });
    if (first == steps.end() || last == steps.rend() || std::ranges::count_if(steps, removesOne) != 1 ||
        tells(steps, story::kAreRemoved))
        return false;
    int growth = 0;
    for (const StoryStep& step : steps) {
        for (const Text& aside : step.text.next) {
            // Its second and fourth argument are the numbers of voters after and before.
            if (aside.source == story::kMajorityIsNow)
                growth += std::stoi(aside.arguments[1]) - std::stoi(aside.arguments[3]);
        }
    }
    const std::string& oldVoters = first->text.arguments[1];
    return growth == 0 && last->text.arguments.front() != oldVoters;
}

/// The kinds of these actions, in their order: "a partition", "2 crashes".
static std::vector<std::string> kindsOf(const std::vector<Action>& actions, const std::vector<StoryStep>& steps) {
    // A timeout at the start only chooses the first leader.
    const auto first = std::find_if_not(actions.begin(), actions.end(), isOf<action::Timeout>);
    const auto refusedChanges =
        static_cast<std::size_t>(std::ranges::count_if(steps, story::isChangeRefusal, &StoryStep::text));
    std::vector<std::string> kinds;
    for (auto each = first; each != actions.end(); ++each) {
        for (const auto& [isOfKind, one, several] : kKindWords) {
            if (!isOfKind(*each) || std::any_of(first, each, isOfKind))
                continue;
            auto count = static_cast<std::size_t>(std::count_if(each, actions.end(), isOfKind));
            if (isChangeOfMembers(*each))
                count -= std::min(count, refusedChanges);
            if (each->is<action::Partition>() && hasDifferentPartitions(actions, steps))
                kinds.push_back(asWords(QT_TRANSLATE_NOOP("text", "changing partitions")));
            else if (isChangeOfMembers(*each) && replacesServer(steps))
                kinds.push_back(asWords(QT_TRANSLATE_NOOP("text", "the replacement of a server")));
            else if (each->is<action::Stop>() && !tells(steps, story::kCrashes) && tells(steps, story::kGoesDown))
                kinds.push_back(count > 1 ? number(count) + asWords(QT_TRANSLATE_NOOP("text", " stops"))
                                          : asWords(QT_TRANSLATE_NOOP("text", "a stopped server")));
            else if (each->is<action::Transfer>() && count == 1 && tells(steps, story::kTransferTimesOut) &&
                     !tells(steps, story::kTakesOverLate))
                kinds.push_back(asWords(QT_TRANSLATE_NOOP("text", "a failed handover")));
            else
                kinds.push_back(count > 1 && several ? number(count) + asWords(several) : asWords(one));
        }
    }
    return kinds;
}

/// A read through the log is a command too, and can be lost or stay unanswered.
static bool hasWrite(const StoryStep& step) {
    return std::ranges::any_of(step.commands, [](const IndexedEntry& each) {
        return each.entry.command() && each.entry.command()->kind != CommandKind::get;
    });
}

/// What a client has had to put up with. That says more than any list of faults. Empty if there is nothing like it.
static std::string troubleOfClients(const std::vector<StoryStep>& steps) {
    const auto isViolation = [](const StoryStep& each) { return each.kind == StoryKind::violation; };
    const auto isStuck = [](const StoryStep& each) {
        return each.kind == StoryKind::stuck && story::tellsSending(each.text);
    };
    const auto losesWrite = [](const StoryStep& each) { return each.kind == StoryKind::lost && hasWrite(each); };
    const auto leavesWriteOpen = [](const StoryStep& each) {
        return story::says(each.text, story::kHasNoAnswer) && hasWrite(each);
    };
    if (std::ranges::any_of(steps, isViolation))
        return asWords(QT_TRANSLATE_NOOP("text", "a stale read"));
    if (std::ranges::any_of(steps, losesWrite))
        return asWords(QT_TRANSLATE_NOOP("text", "a lost write"));
    if (std::ranges::any_of(steps, story::tellsOutcomeOfRetry, &StoryStep::text))
        return asWords(QT_TRANSLATE_NOOP("text", "a retry that runs twice"));
    if ((tells(steps, story::kUnansweredIsKept) || tells(steps, story::kUnansweredAreKept)) &&
        std::ranges::any_of(steps, leavesWriteOpen))
        return asWords(QT_TRANSLATE_NOOP("text", "a write that survives without an answer"));
    if (std::ranges::any_of(steps, isStuck))
        return asWords(QT_TRANSLATE_NOOP("text", "a stalled write"));
    return tells(steps, story::kRedirects) ? asWords(QT_TRANSLATE_NOOP("text", "a client that is sent to the leader"))
                                           : "";
}

/// An election that the author has worked towards. Empty if there is none.
static std::string notableElection(const std::vector<StoryStep>& steps, const std::vector<Action>& actions) {
    if (std::ranges::any_of(steps, [&steps](const StoryStep& each) { return unseatsLeader(steps, each); }))
        return asWords(QT_TRANSLATE_NOOP("text", "a returning server that unseats the leader"));
    const auto isRefusedOnPurpose = [&actions](const StoryStep& step) {
        return isRefusedForItsLog(step) && std::ranges::any_of(actions, [&step](const Action& each) {
                   return each.is<action::Timeout>() && each.as<action::Timeout>()->server == step.servers.front();
               });
    };
    return std::ranges::any_of(steps, isRefusedOnPurpose)
               ? asWords(QT_TRANSLATE_NOOP("text", "a candidate with an outdated log"))
               : "";
}

/// What has come of the actions, in a few words; empty if nothing stands out.
static std::string outcomeOf(const std::vector<StoryStep>& steps) {
    const auto count = [&steps](StoryKind kind) {
        return std::count_if(steps.begin(), steps.end(), [kind](const StoryStep& each) { return each.kind == kind; });
    };
    // The first leader only sets the scene.
    if (const auto later = count(StoryKind::leader) - 1; later > 0)
        return asWords(later == 1 ? QT_TRANSLATE_NOOP("text", "a new election")
                                  : QT_TRANSLATE_NOOP("text", "new elections"));
    if (tells(steps, story::kCannotCommit))
        return asWords(QT_TRANSLATE_NOOP("text", "a lost majority"));
    if (const auto repaired = count(StoryKind::caughtUp); repaired > 0)
        return asWords(repaired == 1 ? QT_TRANSLATE_NOOP("text", "a catch-up")
                                     : QT_TRANSLATE_NOOP("text", "servers that catch up"));
    return isAboutApplyingAgain(steps) ? asWords(QT_TRANSLATE_NOOP("text", "a restart")) : "";
}

static std::vector<std::string> wordsWithOutcome(const std::vector<Action>& actions,
                                                 const std::vector<StoryStep>& steps) {
    std::vector<std::string> words = kindsOf(actions, steps);
    // "A handover and a new election" would name one thing twice.
    if (const std::string outcome = outcomeOf(steps);
        !outcome.empty() && words.size() == 1 && std::ranges::none_of(actions, isOf<action::Transfer>))
        words.push_back(outcome);
    return words;
}

/// The point of a run comes last, and alone if many kinds of actions would bury it.
static std::vector<std::string> wordsEndingOnPoint(std::vector<Action> actions, const std::vector<StoryStep>& steps,
                                                   const std::string& point) {
    constexpr std::size_t kMostBefore = 2;
    // A forced timeout is only how the author has brought it about.
    std::erase_if(actions, isOf<action::Timeout>);
    std::vector<std::string> words = kindsOf(actions, steps);
    if (words.size() > kMostBefore)
        words.clear();
    words.push_back(point);
    return words;
}

Text titleOf(std::vector<StoryStep> steps, const std::vector<Action>& actions) {
    for (const Action& action : actions) {
        if (Text title = titleOfAction(action); !title.empty())
            return title;
    }
    const auto broken = std::find_if(steps.begin(), steps.end(),
                                     [](const StoryStep& each) { return each.kind == StoryKind::violation; });
    // After a read, Raft has kept its promises. It is the client that has asked for less.
    if (broken != steps.end() && (broken == steps.begin() || std::prev(broken)->kind != StoryKind::read))
        return {QT_TRANSLATE_NOOP("text", "A run that breaks %1"), {broken->text.arguments.front()}};
    story::nameShutdowns(steps);
    std::vector<Action> done = withoutShutdowns(actions, steps);
    story::nameStopsNeutrally(steps);
    // The stale read is named as what has come of the others.
    if (broken != steps.end())
        std::erase_if(done, isRead);
    std::string point = troubleOfClients(steps);
    if (point.empty())
        point = notableElection(steps, actions);
    const std::vector<std::string> words =
        point.empty() ? wordsWithOutcome(done, steps) : wordsEndingOnPoint(done, steps, point);
    if (words.empty())
        return {};
    //: Before a list such as "a partition and 2 crashes"
    return {QT_TRANSLATE_NOOP("text", "Raft, step by step: %1"), {story::enumerated(words)}};
}

} // namespace raft
