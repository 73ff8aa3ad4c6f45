// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Repair.h"

#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/SettingActions.h"

#include <algorithm>

// Plays each event twice, with the rules and without them, to find where they first matter.

namespace raft {

namespace {

constexpr EventIndex kFarthestDefect = 100'000;

/// Whether an action came after other events at the same time, as happens when the user acts while stepping.
bool followsItsTime(const BranchHistory& history, const PlacedAction& placed) {
    EventIndex before = placed.event;
    while (before > 0 && history.record(before - 1).kind == EventKind::action)
        --before;
    return before > 0 && history.record(before - 1).time == placed.time;
}

/// A message number refers to a different message in a different future, so choose the oldest message of its kind
/// instead.
void chooseAgain(Action& action, const std::optional<InFlight>& message) {
    action::MessageChoice* choice = choiceOf(action);
    if (!choice || choice->id == 0 || !message)
        return;
    const Message& content = *message->message;
    *choice = {0, content.kind(), content.from, content.to};
}

/// The first event of this branch, up to `event`, in which the omitted rules make a difference; `event` if there is
/// none among the last kFarthestMistake.
EventIndex firstDefect(const Timeline& timeline, EventIndex event) {
    TimelineCursor cursor(timeline);
    const BranchId branch = timeline.branch();
    EventIndex next = event > kFarthestDefect ? event - kFarthestDefect : 0;
    cursor.seek(branch, next);
    for (; next < event; ++next) {
        Cluster right = cursor.cluster().withoutDefects();
        cursor.seek(branch, next + 1);
        if (const PlacedAction* placed = timeline.history().actionAt(next)) {
            right.advanceTo(placed->time);
            if (!right.act(placed->action))
                return next;
        } else {
            right.step();
        }
        right.takeDefects(cursor.cluster());
        if (right.hash() != cursor.cluster().hash())
            return next;
    }
    return event;
}

} // namespace

Expected<BranchId> followRules(Timeline& timeline, EventIndex event, const std::string& name) {
    struct Later {
        PlacedAction placed;
        bool followsItsTime;
    };
    const EventIndex first = firstDefect(timeline, event);
    std::vector<Later> later;
    for (const PlacedAction& placed : timeline.history().actions()) {
        if (placed.event < first)
            continue;
        later.push_back({placed, followsItsTime(timeline.history(), placed)});
        chooseAgain(later.back().placed.action, timeline.event(placed.event).message);
    }
    const Moment before = timeline.moment();
    const auto branch = timeline.editor().startBranch(name, Moment{before.branch, first, 0});
    if (!branch)
        return branch;
    const UndoBlocker blocker(timeline);
    // Earlier random faults are already among the actions.
    timeline.setInputsSuspended(true);
    timeline.act(action::SetDefects{});
    const Moment start = timeline.moment();
    for (const auto& [placed, isAfter] : later) {
        if (placed.action.is<action::SetDefects>())
            continue;
        timeline.seekTime(std::max(start.time, isAfter ? placed.time : placed.time - 1));
        if (placed.time > timeline.moment().time && placed.time <= timeline.nextTime())
            timeline.advanceTo(placed.time);
        timeline.act(placed.action);
    }
    timeline.setInputsSuspended(false);
    timeline.go(start);
    return branch;
}

} // namespace raft
