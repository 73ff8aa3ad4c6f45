// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/StageLayout.h"

/// The words that say which side of a partition has a majority, on the stage in rows.
namespace scene {

/// A text for each side, for the line below the rows. If three or more have too little room, only the majority is
/// named. `isByPlace` says "top" and "bottom" instead of the servers' names.
std::vector<std::string> wordsOfSides(const StageFacts& facts, const RowsPlaces& rows, bool isByPlace,
                                      const Canvas& canvas);

/// Labels two sides above and below the line between them, to the right of the logs. False if there is no room.
bool drawSidesAtLine(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Words& words);

} // namespace scene
