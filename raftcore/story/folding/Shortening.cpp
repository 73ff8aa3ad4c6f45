// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/Shortening.h"

#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Retries.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/FoldedChanges.h"
#include "raftcore/story/folding/FoldedRepairs.h"
#include "raftcore/story/folding/StepRuns.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <limits>
#include <map>

namespace raft {

namespace {
using namespace story;
using Kind = StoryKind;
} // namespace

int importanceOf(Kind kind) {
    switch (kind) {
    case Kind::standing:
    case Kind::violation:
        return 9;
    case Kind::mistake:
    case Kind::lost:
        return 8;
    case Kind::stuck:
    case Kind::overwritten:
    case Kind::noMajority:
    case Kind::leader:
        return 7;
    case Kind::read:
    case Kind::configuration:
    case Kind::snapshot:
        return 6;
    case Kind::action:
    case Kind::start:
        return 5;
    case Kind::committed:
    case Kind::caughtUp:
        return 4;
    case Kind::command:
    case Kind::stepsDown:
    case Kind::noWinner:
        return 3;
    case Kind::election:
        return 2;
    case Kind::repair:
    case Kind::detail:
        break;
    }
    return 1;
}

/// Whether a leader refuses a command. It does so only where somebody has arranged for that.
static bool isRefusedByLeader(const StoryStep& step) {
    return step.kind == Kind::command && step.text.source == kSent && !step.commands.empty() &&
           step.commands.front().index == 0 && !step.text.next.empty() && !says(step.text, kRedirects) &&
           !says(step.text, kRefusesWithoutLeader);
}

static int importanceOf(const StoryStep& step) {
    if ((step.text.source == kEndsJoint || step.text.source == kLearnsCommits) && step.kind == Kind::detail)
        return importanceOf(Kind::committed);
    // Without these, what follows looks like a fault of the program.
    if (step.text.source == kAsksThoughRemoved || says(step.text, kNeedsOwnEntry) ||
        step.text.source == kTakesOverLate || step.text.source == kChangeIsStuck ||
        says(step.text, kWaitsForNewEntry) || says(step.text, kLeadsWithoutVote))
        return importanceOf(Kind::mistake);
    if (tellsOutcomeOfRetry(step.text) || says(step.text, kAbsentVoteCounts) || says(step.text, kTermIsTaken) ||
        tellsOvertakenMessage(step.text) || isRefusedByLeader(step) || step.text.source == kTransferTimesOut)
        return importanceOf(Kind::mistake);
    // In the text of a later picture, it would seem to be about the change that goes on there.
    if (std::ranges::any_of(step.text.next, isChangeRefusal))
        return importanceOf(Kind::stuck);
    // No other picture has a snapshot on its way. Of the steps about snapshots, only that one has two servers.
    if (step.kind == Kind::snapshot && step.servers.size() == 2)
        return importanceOf(Kind::lost);
    if (step.text.source == kTakesOver)
        return importanceOf(Kind::read);
    // Such a rule is at work only because somebody has set it up.
    if (step.kind == Kind::detail && step.text.source != kOldLeaderRefused)
        return importanceOf(Kind::read);
    if (step.kind == Kind::caughtUp && says(step.text, kLearnerDoesNotCount))
        return importanceOf(Kind::stuck);
    // Otherwise an entry would vanish between two pictures.
    if (step.kind == Kind::caughtUp &&
        (says(step.text, kHasDeleted) || says(step.text, kHaveDeleted) || says(step.text, kDeletesAndTakes)))
        return importanceOf(Kind::read);
    // A commit with more to say ends what an earlier step has left open.
    if (step.kind == Kind::committed && !step.text.next.empty())
        return importanceOf(Kind::stuck);
    // Something has come between a command and its commit, or they would be one step.
    if (step.kind == Kind::committed && !tellsSendingAndCommit(step))
        return importanceOf(Kind::read);
    if (step.kind == Kind::stepsDown && step.text.source == kHearsOfTerm)
        return importanceOf(Kind::stepsDown);
    // The picture of the next victory has no trace of it.
    if (isRefusedForItsLog(step))
        return importanceOf(Kind::lost);
    // That is the reason for whoever wins next.
    if (step.text.source == kVotesSplit || step.kind == Kind::stepsDown || step.text.source == kRejoinsQuietly ||
        step.text.source == kChangeCommitted || tellsWholeChange(step))
        return importanceOf(Kind::leader);
    // It is told only if the leader has to go back more than once, and somebody has arranged for that.
    if (step.kind == Kind::repair)
        return importanceOf(Kind::read);
    if (step.text.source == kIsShutDown)
        return importanceOf(Kind::committed);
    const bool beginsJoint = step.text.source == kBeginsJoint || step.text.source == kBeginsJointInShort;
    return importanceOf(beginsJoint ? Kind::action : step.kind);
}

/// Whether a server catches up just before the commit that has waited for it.
static bool leadsToCommit(const Steps& steps, std::size_t position) {
    if (steps[position].kind != Kind::caughtUp || position + 1 == steps.size())
        return false;
    const StoryStep& next = steps[position + 1];
    return next.kind == Kind::committed && !tellsSending(next.text) && !tellsSendingAndCommit(next);
}

/// The importance of steps in their places: the first election only sets the scene, and the last step ends it.
static std::vector<int> importancesOf(const Steps& steps, const std::set<EventIndex>& kept) {
    constexpr int kBeginsScene = 0;
    constexpr int kSetsScene = 1;
    constexpr int kAnswersAction = 6;
    constexpr int kLastOutcome = 7;
    constexpr int kIsKept = 10;
    constexpr int kEndsScene = 11;
    std::vector<int> all;
    std::optional<std::size_t> lastOutcome;
    bool awaitsOutcome = false;
    bool hasLostLeader = false;
    bool hasFault = false;
    bool hasViolation = false;
    std::vector<IndexedEntry> stuck;
    for (const StoryStep& step : steps) {
        // After a crash or a cut, an election is no beginning, even if the first one has been left out.
        hasLostLeader = hasLostLeader || tellsStop(step.text) || tellsSeveralStops(step.text) ||
                        says(step.text, kNoLongerHears) || says(step.text, kCannotCommit);
        int own = lastOutcome || hasLostLeader  ? importanceOf(step)
                  : step.kind == Kind::election ? kBeginsScene
                  : step.kind == Kind::leader   ? kSetsScene
                                                : importanceOf(step);
        // Even a routine step is what the action before it was meant to show.
        if (awaitsOutcome && (lastOutcome || step.kind != Kind::leader) && step.isOutcome() &&
            step.kind != Kind::configuration && !leadsToCommit(steps, all.size()) && step.text.source != kEndsJoint)
            own = std::max(own, kAnswersAction);
        // Once a guarantee is broken, an election is only the way back to normal.
        hasViolation = hasViolation || step.kind == Kind::violation;
        if (isSideCandidacy(steps, step) ||
            (hasViolation && (step.kind == Kind::leader || step.kind == Kind::stepsDown)))
            own = importanceOf(Kind::election);
        // What becomes of a command that was stuck matters as much as its loss would.
        if (step.kind == Kind::stuck)
            stuck = step.commands;
        else if (step.kind == Kind::committed && std::find_first_of(stuck.begin(), stuck.end(), step.commands.begin(),
                                                                    step.commands.end()) != stuck.end())
            own = std::max(own, importanceOf(Kind::lost));
        awaitsOutcome = step.kind == Kind::action || (awaitsOutcome && !step.isOutcome());
        // What a client gets during a fault is why the author has asked.
        if (hasFault && tellsAnswerToRead(step))
            own = std::max(own, importanceOf(Kind::lost));
        hasFault = hasFault || step.kind == Kind::action;
        lastOutcome = step.isOutcome() ? std::optional(all.size()) : lastOutcome;
        all.push_back(kept.contains(step.event) ? kIsKept : own);
    }
    if (lastOutcome)
        all[*lastOutcome] = std::max(all[*lastOutcome], kLastOutcome);
    if (!all.empty())
        all.back() = kEndsScene;
    return all;
}

std::optional<std::size_t> actionDuring(const std::vector<StoryStep>& steps, std::size_t election) {
    std::size_t next = election + 1;
    while (next < steps.size() && steps[next].kind == Kind::detail)
        ++next;
    const bool isSo = steps[election].kind == Kind::election && next < steps.size() &&
                      (steps[next].kind == Kind::command || says(steps[next].text, kWasCandidate));
    return isSo ? std::optional(next) : std::nullopt;
}

static bool namesCommand(const Text& text, const IndexedEntry& command) {
    const auto hasIt = [name = commandNames({command})](const std::string& each) {
        return each.find(name) != std::string::npos;
    };
    return std::any_of(text.arguments.begin(), text.arguments.end(), hasIt) ||
           std::any_of(text.next.begin(), text.next.end(),
                       [&](const Text& each) { return namesCommand(each, command); });
}

/// For each step, the earlier ones without which it cannot be understood: the latest action, the one before that about
/// the same servers, and the arrival of each of its commands. What a log has caught up on counts only if it is named.
static std::vector<std::set<std::size_t>> causesOf(const Steps& steps) {
    std::vector<std::set<std::size_t>> causes(steps.size());
    std::optional<std::size_t> lastAction;
    std::optional<std::size_t> lastChange;
    std::map<ServerId, std::size_t> lastActionOn;
    ServerId leader = 0;
    std::size_t elected = 0;
    bool hasChangedLeader = false;
    std::map<std::pair<Index, Term>, std::size_t> arrivals;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const StoryStep& step = steps[i];
        for (const IndexedEntry& each : step.commands) {
            if (const std::size_t first = arrivals.try_emplace({each.index, each.entry.term}, i).first->second;
                first != i && each.index > 0 && (step.kind != Kind::caughtUp || namesCommand(step.text, each)))
                causes[i].insert(first);
        }
        // An action about no server in particular, such as healing, undoes the one before it.
        if (lastAction && step.kind != Kind::standing && (step.kind != Kind::action || step.servers.empty()))
            causes[i].insert(*lastAction);
        // Once the first leader is gone, a commit or a read needs the election of the one who serves it, or who cannot.
        const bool isStuckAtLeader = step.kind == Kind::stuck && step.servers.front() == leader;
        const bool isReadAtLeader = step.kind == Kind::read && step.servers.front() == leader;
        if ((step.kind == Kind::committed || isStuckAtLeader || isReadAtLeader) && hasChangedLeader)
            causes[i].insert(elected);
        if (const auto action = actionDuring(steps, i))
            causes[*action].insert(i);
        if (i > 0 && followsItsRequest(step))
            causes[i].insert(i - 1);
        // Majorities are counted among those voters from then on.
        if (lastChange && step.kind != Kind::standing)
            causes[i].insert(*lastChange);
        if (step.text.source == kChangeCommitted || tellsWholeChange(step) ||
            (step.text.source == kEndsJoint && step.kind != Kind::detail))
            lastChange = i;
        // An election is explained by what was done to the leader before.
        if (step.kind == Kind::leader) {
            if (const auto done = lastActionOn.find(leader); done != lastActionOn.end() && done->second > elected)
                causes[i].insert(done->second);
            // The first election may have been left out.
            hasChangedLeader = leader != 0 || lastChange.has_value();
            std::tie(leader, elected) = std::pair(step.servers.empty() ? 0 : step.servers.front(), i);
        }
        if (step.kind != Kind::action)
            continue;
        for (const ServerId id : step.servers) {
            if (const auto before = lastActionOn.find(id); before != lastActionOn.end())
                causes[i].insert(before->second);
            lastActionOn[id] = i;
        }
        lastAction = i;
    }
    return causes;
}

std::vector<std::size_t> orderOfLeavingOut(const std::vector<StoryStep>& steps, const std::set<EventIndex>& kept) {
    const std::vector<int> importances = importancesOf(steps, kept);
    const std::vector<std::set<std::size_t>> causes = causesOf(steps);
    std::vector<std::size_t> effects(steps.size());
    for (const std::set<std::size_t>& each : causes) {
        for (const std::size_t cause : each)
            ++effects[cause];
    }
    // Of equally important steps, the later ones go first: they repeat what the first has shown.
    std::set<std::pair<int, std::size_t>> free;
    const auto release = [&](std::size_t step) { free.emplace(importances[step], steps.size() - step); };
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (effects[i] == 0)
            release(i);
    }
    std::vector<std::size_t> order;
    while (!free.empty()) {
        order.push_back(steps.size() - free.extract(free.begin()).value().second);
        for (const std::size_t cause : causes[order.back()]) {
            if (--effects[cause] == 0)
                release(cause);
        }
    }
    return order;
}

std::set<EventIndex> beyondRoutine(const std::vector<StoryStep>& steps, const std::set<EventIndex>& kept) {
    const std::vector<int> importances = importancesOf(steps, kept);
    std::set<EventIndex> events;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (importances[i] >= importanceOf(Kind::action) || steps[i].kind == Kind::command || actionDuring(steps, i))
            events.insert(steps[i].event);
    }
    return events;
}

void shorten(std::vector<StoryStep>& steps, std::size_t most, const std::set<EventIndex>& kept) {
    std::vector<std::size_t> order = orderOfLeavingOut(steps, kept);
    order.erase(order.begin(), order.end() - static_cast<std::ptrdiff_t>(std::min(most, order.size())));
    std::sort(order.begin(), order.end());
    Steps left;
    left.reserve(order.size());
    for (const std::size_t position : order)
        left.push_back(std::move(steps[position]));
    steps = std::move(left);
}

/// Whether this is the first step, and the only one that shows the cluster at work before a crash.
static bool showsLeaderFirst(const Steps& steps, std::size_t position) {
    return position == 0 && steps.size() > 1 && steps[0].kind == Kind::committed && !steps[0].servers.empty() &&
           tellsStop(steps[1].text) && steps[1].servers.front() == steps[0].servers.front();
}

/// Whether the next picture would contradict a commit. A whole network does not show that it was made in spite of a
/// fault, and after any other action, the servers that it has needed are no longer the same.
static bool clashesWithNextPicture(const Steps& steps, std::size_t position) {
    const StoryStep& step = steps[position];
    if (step.kind != Kind::committed || position + 1 == steps.size())
        return false;
    const StoryStep& next = steps[position + 1];
    return next.text.source == kHeals || (!step.text.next.empty() && next.kind == Kind::action);
}

/// Whether a leader sends its snapshot to the server that has just come back.
static bool isSnapshotForReturn(const StoryStep& action, const StoryStep& next) {
    return next.kind == Kind::snapshot && !action.commands.empty() && !action.servers.empty() &&
           std::ranges::contains(next.servers, action.servers.front());
}

/// Whether the next text names this step if it has no picture.
static bool canBeNamed(const StoryStep& step) { return step.isAction() || !shortestTextOf(step).empty(); }

/// For each of the `shown` steps, those of `all` since the picture before it that its text will have to name.
static std::vector<Steps> namedBefore(const Steps& shown, const Steps& all) {
    std::vector<Steps> named(shown.size());
    std::size_t next = 0;
    for (auto step = all.begin(); step != all.end() && next < shown.size(); ++step) {
        const bool setsScene = step == all.begin() && step->kind == Kind::leader;
        if (step->event == shown[next].event)
            ++next;
        else if (!setsScene && canBeNamed(*step))
            named[next].push_back(*step);
    }
    return named;
}

/// With this many sentences, a text is too long for one picture.
static constexpr std::size_t kCrowded = 5;

/// The number of sentences in the longest text, with those for the steps that it names.
static std::size_t longestTextOf(const Steps& shown, const Steps& all) {
    const std::vector<Steps> named = namedBefore(shown, all);
    std::size_t longest = 0;
    for (std::size_t i = 0; i < shown.size(); ++i) {
        std::size_t sentences = 1 + briefTextOf(shown[i]).next.size();
        for (const StoryStep& each : named[i])
            sentences += 1 + shortestTextOf(each).next.size();
        // Even in few words, three steps are too many for one picture.
        longest = std::max(longest, named[i].empty() ? 0 : std::max(sentences, named[i].size() + 2));
    }
    return longest;
}

/// Whether the next text can name this step at little cost: it is an action of which there is nothing to say, such as a
/// healing, or neither text names any other.
static bool canSparePicture(const Steps& shown, const std::vector<Steps>& named, std::size_t i) {
    return (shown[i].isAction() && shown[i].text.next.empty()) ||
           (named[i].empty() && named[i + 1].empty() && !shortestTextOf(shown[i]).empty() &&
            !clashesWithNextPicture(shown, i) && shown[i].kind != Kind::lost);
}

/// Gives one step's picture to a step that crowds another text. Empty if no exchange shortens the longest text.
static Steps withShorterLongestText(const Steps& shown, const Steps& all, const std::set<EventIndex>& kept) {
    const std::size_t before = longestTextOf(shown, all);
    if (before < kCrowded)
        return {};
    const std::vector<Steps> named = namedBefore(shown, all);
    const std::vector<int> importances = importancesOf(shown, kept);
    Steps best;
    std::pair<std::size_t, int> least{before - 1, std::numeric_limits<int>::max()};
    Steps withoutPicture;
    for (const Steps& each : named)
        withoutPicture.append_range(each);
    for (const StoryStep& wanted : withoutPicture) {
        for (std::size_t i = 0; i + 1 < shown.size(); ++i) {
            if (kept.contains(shown[i].event) || !canSparePicture(shown, named, i))
                continue;
            Steps tried = shown;
            tried[i] = wanted;
            std::ranges::sort(tried, {}, &StoryStep::event);
            // Of equally good ones, the latest shows most.
            if (const std::pair cost{longestTextOf(tried, all), importances[i]}; cost <= least)
                std::tie(best, least) = std::pair(std::move(tried), cost);
        }
    }
    return best;
}

/// Where each step is the cause of the next, the last would have to go. Rather than that, the next text names an
/// earlier one. `taken` counts the steps that each text names already.
static std::optional<std::size_t> leastNeededPicture(const Steps& steps, const std::vector<std::size_t>& taken,
                                                     const std::set<EventIndex>& kept) {
    const auto costOf = [&](std::size_t i) { return std::pair(taken[i] + taken[i + 1], importanceOf(steps[i])); };
    std::optional<std::size_t> least;
    for (std::size_t i = 0; i + 1 < steps.size(); ++i) {
        if (!kept.contains(steps[i].event) && !shortestTextOf(steps[i]).empty() &&
            (!least || costOf(i) < costOf(*least)))
            least = i;
    }
    return least;
}

void shortenForPictures(std::vector<StoryStep>& steps, std::size_t most, const std::set<EventIndex>& kept) {
    const Steps all = steps;
    // With more, a text is about another picture than its own.
    constexpr std::size_t kMostJoined = 2;
    std::set<EventIndex> joinedTo;
    // For each step, how many before it have given up their pictures.
    std::vector<std::size_t> taken(steps.size() + 1);
    while (steps.size() > most) {
        std::size_t next = orderOfLeavingOut(steps, kept).front();
        const bool isRoutine = importancesOf(steps, kept)[next] <= importanceOf(Kind::action) &&
                               taken[next] + taken[next + 1] < kMostJoined && !showsLeaderFirst(steps, next) &&
                               !clashesWithNextPicture(steps, next);
        std::optional<int> least;
        for (std::size_t i = 0; i + 1 < steps.size() && !isRoutine; ++i) {
            const StoryStep& after = steps[i + 1];
            // The picture of a command's arrival shows little, so it gives way in any case.
            const int crowd = steps[i].kind == Kind::command ? 0 : static_cast<int>(taken[i] + taken[i + 1]);
            const int both = importanceOf(steps[i]) + importanceOf(after) + crowd * importanceOf(Kind::command);
            // A change that is refused is another request, and no outcome of the one before.
            const bool isItsOutcome = (after.isOutcome() || isSnapshotForReturn(steps[i], after)) &&
                                      std::ranges::none_of(after.text.next, isChangeRefusal);
            const bool fits = steps[i].kind == Kind::command
                                  ? after.kind != Kind::standing && !isRefusedByLeader(steps[i])
                                  : steps[i].kind == Kind::action && isItsOutcome;
            if (fits && !kept.contains(steps[i].event) && !joinedTo.contains(after.event) && (!least || both <= *least))
                std::tie(next, least) = std::pair(i, both);
        }
        if (least)
            joinedTo.insert(steps[next + 1].event);
        else if (next + 1 == steps.size())
            next = leastNeededPicture(steps, taken, kept).value_or(next);
        taken[next + 1] += taken[next] + 1;
        taken.erase(taken.begin() + static_cast<std::ptrdiff_t>(next));
        steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(next));
    }
    for (Steps better; !(better = withShorterLongestText(steps, all, kept)).empty();)
        steps = better;
}

bool tellsAsMuch(const std::vector<StoryStep>& fewer, const std::vector<StoryStep>& more,
                 const std::vector<StoryStep>& all) {
    const std::vector<int> importances = importancesOf(more, {});
    for (std::size_t i = 0; i < more.size(); ++i) {
        const bool needsPicture =
            canBeNamed(more[i]) ? importances[i] >= importanceOf(Kind::lost) : !isSideCandidacy(all, more[i]);
        if (needsPicture && !std::ranges::contains(fewer, more[i].event, &StoryStep::event))
            return false;
    }
    return longestTextOf(fewer, all) <= std::max(kCrowded - 1, longestTextOf(more, all));
}

} // namespace raft
