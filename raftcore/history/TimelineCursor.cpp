// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/TimelineCursor.h"

#include "raftcore/history/Timeline.h"

#include <algorithm>

// Replays from where the cursor is if that is near, and otherwise from a keyframe.

namespace raft {

TimelineCursor::TimelineCursor(const Timeline& timeline) : TimelineCursor(timeline, timeline.present()) {}

TimelineCursor::TimelineCursor(const Timeline& timeline, Cluster present)
    : timeline_(&timeline)
    , version_(timeline.version())
    , cluster_(std::move(present)) {}

void TimelineCursor::seek(BranchId id, EventIndex events, Time time) {
    const BranchHistory& history = timeline_->history(id);
    const BranchVersion wanted = timeline_->version(id);
    // The end can be later than a time that was visited before the branch was started.
    if (events == history.known() && (time == 0 || time >= history.end().now())) {
        cluster_ = history.end();
    } else {
        // Between two events, the cluster's clock must not have passed the wanted time.
        const bool near = version_ == wanted && cluster_.eventCount() <= events &&
                          events - cluster_.eventCount() < BranchHistory::kKeyframeEvery &&
                          cluster_.now() <= std::max(time, history.timeAfter(events));
        if (!near)
            cluster_ = history.keyframeBefore(events).cluster;
        history.replay(cluster_, events);
    }
    version_ = wanted;
    if (time <= cluster_.now())
        return;
    const PlacedAction* placed = history.actionAt(events);
    const Time next = events == history.known() ? timeline_->nextDue(history) : placed ? placed->time : kNever;
    cluster_.advanceTo(std::min({time, next, cluster_.nextEventTime()}));
}

void TimelineCursor::seekTime(BranchId id, Time time) {
    const BranchHistory& history = timeline_->history(id);
    const EventIndex events = history.eventsAt(time);
    seek(id, events, events < history.known() || timeline_->nextDue(history) > time ? time : 0);
}

Event TimelineCursor::event(BranchId id, EventIndex index, Extent extent) {
    const BranchHistory& history = timeline_->history(id);
    RAFT_ASSERT(index < history.known());
    seek(id, index);
    Event event;
    history.replayOne(cluster_, &event, extent);
    return event;
}

} // namespace raft
