// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/StageLayout.h"

#include <array>
#include <vector>

/// Shows who is cut off from whom: a line between the sides of a partition, and shade over all sides but the first.
namespace scene {

struct Division {
    /// The areas in the shade, each a closed polygon.
    std::vector<std::vector<Point>> shaded;
    /// Areas inside the shaded ones that are not in the shade: the inside of a loop around the first side.
    std::vector<std::vector<Point>> lit;
    std::vector<std::vector<Point>> lines;

    bool isShaded(Point place) const;
};

/// The division along a line that the user drew, if it matches the current partition; else along a computed one.
Division divisionOf(const StageFacts& facts, const StageLayout& layout, const ViewOptions& options, Size size);

/// Draws the shade and the lines.
void drawDivision(Sketch& sketch, const Division& division, const StageLayout& layout, Size size);

/// The servers that a drawn line separates: those on its two sides or, if its ends meet, those outside and inside. The
/// side with the lowest number comes first; the other can be empty.
std::array<std::vector<raft::ServerId>, 2> partedBy(const StageLayout& layout, const std::vector<Point>& line,
                                                    Size size);

/// The server in whose row or disc a line lies that is no more than a click; 0 for any other line.
raft::ServerId clickedServer(const StageLayout& layout, const std::vector<Point>& line);

/// A drawn line, completed to divide the whole stage: an open line extended to the edges, a loop closed.
std::vector<Point> completed(const std::vector<Point>& line, Size size);

/// A point of the picture as shares of its size, as `ViewOptions` keeps places and lines.
Point asShare(Point place, Size size);
/// The same for each point of a line.
std::vector<Point> asShares(std::vector<Point> line, Size size);

/// The stroke of a line between the sides of a partition.
Stroke partingStroke(const Theme& theme, const StageSizes& sizes);

/// In rows: a text for each side, for the line at the foot. If three or more have too little room, only the majority is
/// named. `isByPlace` says "top" and "bottom" instead of the servers' names.
std::vector<std::string> wordsOfSides(const StageFacts& facts, const RowsPlaces& rows, bool isByPlace,
                                      const Canvas& canvas);

/// In rows: labels two sides above and below the line between them, to the right of the logs. False if there is no
/// room.
bool drawSidesAtLine(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Words& words);

} // namespace scene
