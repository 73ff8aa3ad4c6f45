// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/Stage.h"

#include <string>
#include <vector>

/// Explains the notation by samples that the stage, the logs and the timeline draw themselves.
namespace scene {

/// A key, and what it does, in the user's language.
struct KeyHint {
    std::string key;
    std::string does;
};

/// The legend at this text size, with these keys at its end. The picture is as wide as the canvas, and at least as
/// tall.
Picture legend(const std::vector<KeyHint>& keys, double textScale, const Canvas& canvas);

/// Draws key caps with their descriptions, in lines that begin at the top of `place`; returns their lower edge. Leaves
/// out lines that do not fit into `place`, unless its height is 0.
double drawKeys(Sketch& sketch, const std::vector<KeyHint>& keys, const Rect& place, double font);

} // namespace scene
