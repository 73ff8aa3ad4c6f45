// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/Sheet.h"

#include <optional>
#include <string>

/// What differs for a reader who has a finger instead of a mouse.
namespace scene {

/// The least width and height of what a finger aims at, in pixels.
inline constexpr double kFinger = 44;

/// The thing that a tap at this point means: the one below it, or else the nearest one that a finger there touches.
/// While the run plays, a message that passes over a server or an entry does not take the tap from it.
std::optional<Sheet::Hit> tappedAt(const Sheet& sheet, Point place, bool isPlaying);

/// The English template that says "tap" where this one says "click"; the same one if it does not.
std::string forTouch(const std::string& source);

} // namespace scene
