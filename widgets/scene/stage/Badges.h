// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"

#include <string>
#include <vector>

/// Draws the signs at a server's rim, each shown as long as a condition lasts.
namespace scene {

/// The conditions that have a sign.
enum class BadgeKind : std::uint8_t {
    clock,    ///< its clock runs slower or faster than logical time, or has jumped
    slowDisk, ///< its writes are slow
    fullDisk, ///< it cannot store anything more
    blocked,  ///< messages that it sends or receives are blocked
    priority, ///< it is preferred in elections
    keys,     ///< what its state machine holds
};

/// A sign with its number or word.
struct Badge {
    BadgeKind kind = BadgeKind::clock;
    std::string text;
};

/// The signs of a server; none in normal conditions.
std::vector<Badge> badgesOf(const ServerFact& fact, const Words& words);

/// Those of them that say something without their texts.
std::vector<Badge> withoutValues(std::vector<Badge> badges);

/// The size of these signs in one frame, with text of this size; without their texts if `font` is 0.
Size badgesSize(const std::vector<Badge>& badges, double reach, double font, const TextMeasure& measure);

/// Draws the sign for a server's values without a frame, for a key.
void drawValueSign(Sketch& sketch, Point center, double reach);

/// Draws them into a place of that size. `reach` is half the height of a sign.
void drawBadges(Sketch& sketch, const std::vector<Badge>& badges, const Rect& place, double reach, double font);

} // namespace scene
