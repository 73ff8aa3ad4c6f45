// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/Sheet.h"

#include <string>
#include <vector>

/// A sheet as numbers, for the canvas of a web page.
namespace scene {

/// The drawing commands. Each starts with its kind, followed (except for `part`) by the fill colour, the outline's
/// colour and width, and the lengths of its dashes and gaps. Colours are 0xRRGGBBAA.
enum class Draw : std::uint8_t {
    part,   ///< x, y, width, height, colour: later commands draw in this area
    disc,   ///< x, y, radius
    arc,    ///< x, y, radius, start, sweep
    lines,  ///< whether they are closed, how many points, and each point
    curve,  ///< four points
    box,    ///< x, y, width, height, radius, angle
    letter, ///< x, y, size, weight, and where its text begins and ends in `text`
};

/// What the canvas draws, in order. `text` holds all texts concatenated; offsets into it count UTF-16 units, as in
/// JavaScript.
struct DrawList {
    std::vector<double> orders;
    std::string text;
};

DrawList drawList(const Sheet& sheet);

} // namespace scene
