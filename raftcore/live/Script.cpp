// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/Script.h"

#include "raftcore/history/Faults.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"

#include <algorithm>

// Extracts the user's actions from a run, and replays them in another.

namespace raft {

static ScriptPlace placeAt(const BranchHistory& history, EventIndex events, Time time) {
    ScriptPlace place{std::max(time, history.timeAfter(events))};
    while (place.after < events && history.record(events - place.after - 1).time == place.time)
        ++place.after;
    return place;
}

/// The user's action; nothing for a server's own event or a random fault.
static std::optional<Action> userAction(const PlacedAction& placed, BranchId branch, TimelineCursor& cursor) {
    if (isServersOwn(placed.action))
        return std::nullopt;
    const Observation* seen = liveObservation(placed.action);
    Action action = seen ? *seen->action : placed.action;
    cursor.seek(branch, placed.event);
    const Cluster& before = cursor.cluster();
    if (nextFault(before, before.configuration().seed).action == TimedAction{placed.time, action})
        return std::nullopt;
    if (action::MessageChoice* choice = choiceOf(action)) {
        const InFlight& flight = *before.findMessage(*before.choose(*choice));
        *choice = {flight.id, flight.message->kind(), flight.message->from, flight.message->to};
    }
    return action;
}

static std::vector<ScriptStep> stepsOf(const Timeline& timeline, const BranchInfo& info) {
    std::vector<ScriptStep> steps;
    const BranchHistory& history = timeline.history(info.id);
    TimelineCursor cursor(timeline);
    for (const PlacedAction& placed : history.actions()) {
        if (auto action = placed.event < info.fork ? std::nullopt : userAction(placed, info.id, cursor))
            steps.push_back({placeAt(history, placed.event, placed.time), std::move(*action)});
    }
    for (const Bookmark& each : timeline.tree().bookmarks()) {
        if (each.branch != info.id)
            continue;
        const ScriptPlace place = placeAt(history, each.events, 0);
        const auto later = std::find_if(steps.begin(), steps.end(), [&place](const ScriptStep& step) {
            return std::pair(step.place.time, step.place.after) >= std::pair(place.time, place.after);
        });
        steps.insert(later, {place, std::nullopt, each});
    }
    return steps;
}

Script scriptOf(const Timeline& timeline) {
    Script script{timeline.configuration()};
    const std::vector<BranchInfo> all = timeline.tree().branches();
    const auto positionOf = [&all](BranchId id) {
        return static_cast<std::size_t>(
            std::find_if(all.begin(), all.end(), [id](const BranchInfo& each) { return each.id == id; }) - all.begin());
    };
    for (const BranchInfo& info : all) {
        const BranchHistory& history = timeline.history(info.id);
        ScriptBranch& branch = script.branches.emplace_back(
            ScriptBranch{info.name, positionOf(info.parent), placeAt(history, info.fork, 0), stepsOf(timeline, info)});
        for (EventIndex event = 0; event < info.known; ++event)
            branch.events.push_back(history.record(event));
    }
    const Moment present = timeline.moment();
    script.branch = positionOf(present.branch);
    script.present = placeAt(timeline.history(), present.events, present.time);
    return script;
}

void reach(Timeline& timeline, LiveRun& live, const ScriptPlace& place) {
    live.setHorizon(std::max(place.time, timeline.moment().time));
    if (place.time > timeline.moment().time)
        timeline.seekTime(place.time - 1);
    const auto isThere = [&] {
        return placeAt(timeline.history(), timeline.moment().events, place.time).after >= place.after;
    };
    while (!isThere() && timeline.nextTime() <= place.time && timeline.seek(timeline.moment().events + 1)) {
    }
    if (place.time > timeline.moment().time)
        timeline.advanceTo(place.time);
}

bool take(Timeline& timeline, LiveRun& live, Action action) {
    const Cluster& cluster = timeline.present();
    if (action::MessageChoice* choice = choiceOf(action); choice && choice->id != 0 && choice->message) {
        const InFlight* same = cluster.findMessage(choice->id);
        action::MessageChoice alike = *choice;
        alike.id = 0;
        *choice = same && alike.fits(same->id, *same->message) ? action::MessageChoice{same->id, {}, 0, 0} : alike;
    }
    const std::optional<Action> observed = live.interpret(cluster, action);
    return observed && timeline.act(*observed);
}

std::size_t take(Timeline& timeline, LiveRun& live, const std::vector<ScriptStep>& steps) {
    std::size_t leftOut = 0;
    for (const ScriptStep& step : steps) {
        reach(timeline, live, step.place);
        if (step.action) {
            leftOut += take(timeline, live, *step.action) ? 0 : 1;
            continue;
        }
        Bookmark bookmark = step.caption;
        bookmark.branch = timeline.branch();
        bookmark.events = timeline.moment().events;
        timeline.editor().setBookmark(std::move(bookmark));
    }
    return leftOut;
}

/// Advances to a place in small steps, so that it can be cancelled.
static bool approach(Timeline& timeline, LiveRun& live, Time time, const GoOn& keepRunning) {
    constexpr Time kStride = 1'000'000;
    while (!keepRunning || keepRunning(timeline.history().known())) {
        if (timeline.moment().time + kStride >= time)
            return true;
        reach(timeline, live, {timeline.moment().time + kStride});
    }
    return false;
}

static void repeatBranch(const ScriptBranch& branch, Repetition& result, LiveRun& live, const GoOn& keepRunning) {
    Timeline& timeline = result.timeline;
    for (const ScriptStep& step : branch.steps) {
        if (approach(timeline, live, step.place.time, keepRunning))
            result.leftOut += take(timeline, live, std::vector{step});
    }
    const Time end = branch.events.empty() ? 0 : branch.events.back().time;
    const auto last = std::count_if(branch.events.begin(), branch.events.end(),
                                    [end](const EventRecord& each) { return each.time == end; });
    if (approach(timeline, live, end, keepRunning))
        reach(timeline, live, {end, static_cast<EventIndex>(last)});
    EventIndex same = 0;
    while (same < branch.events.size() && same < timeline.history().known() &&
           timeline.history().record(same) == branch.events[static_cast<std::size_t>(same)])
        ++same;
    if (same < branch.events.size())
        result.difference = std::min(result.difference, same);
}

Repetition repeat(const Script& script, const std::shared_ptr<LiveRun>& live, const GoOn& keepRunning) {
    ClusterConfiguration cluster = liveCluster(script.cluster, live->traits());
    for (std::size_t i = 0; i < cluster.servers.size(); ++i)
        cluster.servers[i].name = script.cluster.servers[i].name;
    Repetition result{LiveRun::timelineOf(live, cluster)};
    Timeline& timeline = result.timeline;
    std::vector<BranchId> ids;
    for (const ScriptBranch& branch : script.branches) {
        if (ids.empty()) {
            std::ignore = timeline.editor().rename(kMainBranch, branch.name);
        } else {
            timeline.go({ids[branch.parent], 0, 0});
            reach(timeline, *live, branch.fork);
            std::ignore = timeline.editor().startBranch(branch.name);
        }
        ids.push_back(timeline.branch());
        repeatBranch(branch, result, *live, keepRunning);
    }
    timeline.go({ids[script.branch], 0, 0});
    if (approach(timeline, *live, script.present.time, keepRunning))
        reach(timeline, *live, script.present);
    live->setHorizon(kNever);
    return result;
}

Expected<BranchId> addCorrectBranch(Timeline& timeline, LiveRun& live, const std::string& name) {
    const BranchInfo mainBranch = timeline.tree().branchInfo(kMainBranch);
    std::vector<ScriptStep> steps = stepsOf(timeline, mainBranch);
    std::erase_if(steps, [](const ScriptStep& each) { return !each.action; });
    const UndoBlocker blocker(timeline);
    auto branch = timeline.editor().startBranch(name, Moment{kMainBranch, 0, 0});
    if (!branch)
        return branch;
    if (const auto taken = timeline.act(action::TakeOver()); !taken) {
        std::ignore = timeline.editor().remove(*branch);
        return std::unexpected(taken.error());
    }
    take(timeline, live, steps);
    timeline.seekTime(std::max(mainBranch.knownTime, timeline.moment().time));
    live.setHorizon(kNever);
    return branch;
}

std::string firstFailureOf(const BranchHistory& history, const Text::Wording& say) {
    for (const PlacedAction& placed : history.actions()) {
        if (const Observation* seen = liveObservation(placed.action); seen && !seen->live->remark.empty())
            return seen->live->remark.text();
    }
    return history.safety().holds() ? std::string() : history.safety().violations()[0].text.in(say);
}

} // namespace raft
