// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/StageLayout.h"

/// The links of the stage in rows. Each has a lane of its own, which is in the same place whatever the others carry.
namespace scene {

/// How many lanes lie side by side. Links whose rows do not overlap lie one below the other.
std::size_t laneCount(std::size_t servers, std::size_t clients);

/// The space beside the first and the last lane, for half a message.
inline double laneMargin(const StageLayout& layout) {
    return std::min(0.35 * layout.rows->lanes.width, layout.sizes.glyph);
}

/// The lane from one end to the other. Both must have a place, and differ.
Route laneBetween(const StageLayout& layout, raft::ServerId from, raft::ServerId to);

/// Moves lanes sideways, so that they share the room of all lanes evenly, or the room beyond a lane at `taken`. They
/// keep their order. Returns the distance between two of them.
double spreadLanes(std::vector<Route>& lanes, const StageLayout& layout, std::optional<double> taken = {});

/// With more servers, lanes that carry nothing could not be told apart.
inline constexpr std::size_t kMostWithLanes = 4;

/// The points of a lane's line: from its sender to its receiver, or to a point on its route.
std::vector<Point> laneLine(const Route& lane, std::optional<Point> end = {});

/// Draws the lanes that carry something, with an arrowhead at each receiver. Those with only heartbeats are faint.
void drawBusyLanes(Sketch& sketch, const StageFacts& facts, const StageLayout& layout);

} // namespace scene
