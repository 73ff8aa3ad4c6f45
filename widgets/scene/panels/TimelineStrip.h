// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/overtime/TimelineFrame.h"
#include "widgets/scene/stage/Stage.h"

#include <optional>
#include <vector>

/// The timeline: captions, a row per branch, and a line at the present moment. A row has bands for who leads, a thin
/// line for a deposed leader that has not noticed, and each trouble from when it began to when it was repaired.
namespace scene {

/// The positions of times and branches.
struct TimelineGeometry {
    TextSizes texts;
    Rect strip; ///< the area of the rows
    Spacing spacing;
    /// The positions at the strip's edges.
    Stretch places;
    double marksY = 0; ///< middle of the lane of bookmarks
    double rowStep = 0;
    double rowHeight = 0;
    /// The visible branches, in order.
    std::vector<std::size_t> rows;

    /// The x of a moment; can lie outside the strip.
    double timeToX(raft::Time time) const;
    /// The moment at `x`, within the strip.
    raft::Time xToTime(double x) const;
    /// The upper edge of a branch's band, if the branch is visible.
    std::optional<double> rowToY(std::size_t branch) const;
    /// The branch whose row is at `y`, if any.
    std::optional<std::size_t> yToRow(double y) const;
};

/// The time span that shows the whole run with a small margin after it. While the future is hidden, it ends shortly
/// after the current moment, so that it does not give away the length of the run.
Stretch wholeRun(const TimelineFrame& frame);

/// The height that this many branches need.
double timelineHeight(std::size_t branches, bool captions, double textScale);

/// The positions of times and branches in `timeline(frame, …)`. If there is not enough room for all branches, the first
/// one and those around the present one are visible.
TimelineGeometry timelineGeometry(const TimelineFrame& frame, const Canvas& canvas);

/// The picture of the timeline. Pure: equal arguments give equal pictures.
Picture timeline(const TimelineFrame& frame, const TimelineGeometry& geometry, const Canvas& canvas);

/// One sentence about the thing with this id on the timeline; empty if there is nothing to say.
std::string describe(const TimelineFrame& frame, const Id& id, const Words& words);

/// The id of a branch's bookmark or trouble span, by their positions.
constexpr Id bookmarkId(std::size_t branch, std::size_t number) {
    return {Subject::bookmark, static_cast<std::uint32_t>(branch), 0, number};
}
constexpr Id troubleId(std::size_t branch, std::size_t number) {
    return {Subject::trouble, static_cast<std::uint32_t>(branch), 0, number};
}

} // namespace scene
