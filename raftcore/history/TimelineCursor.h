// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/BranchInfo.h"
#include "raftcore/simulation/Cluster.h"

// For callers that look at other moments of a run without leaving the present one.

namespace raft {

class Timeline;

/// A cluster of its own that can be moved to any known moment of any branch. Moving a little forward on the same branch
/// is fast. The timeline must stay where it is, but a different run may be assigned to it.
class TimelineCursor {
public:
    /// Starts at the timeline's present moment.
    explicit TimelineCursor(const Timeline& timeline);

    [[nodiscard]] const Cluster& cluster() const { return cluster_; }
    /// Goes to just after the first `events` known events, and on to `time` if that is before the next event.
    void seek(BranchId id, EventIndex events, Time time = 0);
    /// Goes to `time`, or to the last known event if that is earlier.
    void seekTime(BranchId id, Time time);
    /// A known event in full; the cursor is then just after it.
    Event event(BranchId id, EventIndex index, Extent extent = Extent::full);

private:
    friend class Timeline;
    TimelineCursor(const Timeline& timeline, Cluster present);

    const Timeline* timeline_;
    BranchVersion version_;
    Cluster cluster_;
};

} // namespace raft
