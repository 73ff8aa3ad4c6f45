// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"
#include "widgets/scene/stage/StageLayout.h"

#include <optional>
#include <string>
#include <vector>

/// Shows a joint configuration as two rings: the old voters outside, the new ones inside.
namespace scene {

/// The position of the rings and their text.
struct RingsPlace {
    /// The bounding box; no part of a server is inside.
    Rect whole;
    Point center;
    /// Outer radius of the outer ring; 0 if there is only room for the text.
    double radius = 0;
    /// The lines of text, one below the other, and their font size.
    Rect words;
    double font = 0;
};

/// The lines beside the rings: what is being counted, and how far each majority has got.
std::vector<std::string> majorityLines(const StageFacts& facts, const Words& words);
/// The same about an entry as a sentence; empty if something else is counted.
std::string majoritySentence(const StageFacts& facts, const Words& words);

/// The free place closest to the middle, with the largest rings that fit. Nothing if the configuration is not joint, or
/// if there is no room.
std::optional<RingsPlace> majorityRingsPlace(const StageFacts& facts, const StageLayout& layout,
                                             const TextMeasure& measure, const Words& words);

/// Draws the rings and their text, if there is a place for them.
void drawMajorityRings(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Words& words);

} // namespace scene
