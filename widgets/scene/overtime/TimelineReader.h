// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/overtime/TimelineFrame.h"
#include "widgets/scene/picture/Words.h"

#include <map>
#include <memory>
#include <vector>

/// Reads a run and its branches for the timeline.
namespace scene {

/// The properties broken in the first `shown` events of the present branch, in time order.
std::vector<ViolationMark> violationMarks(const raft::Timeline& timeline, raft::EventIndex shown, const Words& words);

/// Reads each event of each branch once, and keeps who led when and what was broken.
class TimelineReader {
public:
    /// The timeline must outlive it.
    explicit TimelineReader(const raft::Timeline& timeline) : timeline_(timeline) {}

    /// The run as known now or, with `hidesFuture`, only what led to the present moment. Leaves out captions of the
    /// main branch after its first `captionsUntil` events. `steps`, if there are any, replace those captions. The
    /// caller sets the visible stretch.
    [[nodiscard]] TimelineFrame frame(bool hidesFuture, raft::EventIndex captionsUntil = raft::kNoEvent,
                                      const std::vector<raft::Bookmark>& steps = {});
    /// The branch at this position in the last frame.
    [[nodiscard]] raft::BranchId branchAt(std::size_t place) const { return order_[place]; }

    /// Where a bookmark of the last frame stands; none if the mark is not a bookmark.
    [[nodiscard]] std::optional<raft::Moment> momentOf(const Id& mark) const;

    /// The most marks for lost messages per branch. Beyond that, neighbours are merged, because they would fall on the
    /// same pixel.
    static constexpr std::size_t kMostLosses = 2000;

private:
    /// What is known about a branch's own events.
    struct Track {
        /// The BranchVersion that was read; undo gives the branch a new one.
        raft::BranchVersion version{};
        /// The event at which the branch begins; an earlier one once its parent has been removed.
        raft::EventIndex fork = 0;
        raft::EventIndex read = 0;
        std::shared_ptr<TrackFacts> facts;
        /// The leader whose band is still open, or 0, and the open bands of stale leaders, as positions in
        /// `facts->stale`.
        raft::ServerId leader = 0;
        std::map<raft::ServerId, std::size_t> stale;
        /// Ongoing troubles by server (0 for the network), as positions in `facts->troubles`.
        std::map<raft::ServerId, std::size_t> open;
        /// The minimum time between two marks for lost messages, in microseconds.
        raft::Time spacing = 0;
    };

    Track& trackOf(const raft::BranchInfo& info);
    void read(Track& track, const raft::BranchInfo& info);
    static void note(Track& track, const raft::Cluster& after, raft::Time time);
    static void noteLeaders(Track& track, const raft::Cluster& after, raft::Time time);
    static void noteLoss(Track& track, raft::Time time);
    void addBookmark(TimelineFrame& frame, const raft::Bookmark& bookmark);

    const raft::Timeline& timeline_;
    /// The run that was read.
    raft::RunId run_;
    std::map<raft::BranchId, Track> tracks_;
    std::vector<raft::BranchId> order_;
    /// Those of the last frame.
    std::vector<raft::Moment> bookmarks_;
};

} // namespace scene
