// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/stage/MessagePlaces.h"

/// The messages of a figure. Nothing moves there, so each is an arrow from its sender to its receiver.
namespace scene {

struct DrawnArrow {
    const MessageFact* fact = nullptr;
    /// Up to its tip, or to the cross of a lost message.
    std::vector<Point> line;
    /// In rows, the distance to the arrow beside it.
    double laneStep = 0;
    /// For how many messages it stands.
    std::size_t count = 1;
};

/// None unless the facts are those of a figure. The arrows point into `facts`.
std::vector<DrawnArrow> arrowsOf(const StageFacts& facts, const StageLayout& layout);

/// The glyphs that say what the arrows are. A glyph is left out where it would cover a server, a `taken` place or
/// another glyph.
std::vector<DrawnMessage> placeOnArrows(const std::vector<DrawnArrow>& arrows, const StageLayout& layout,
                                        const std::vector<Rect>& taken);

/// Where the count of a message can stand, the best place first: at its corners, or beside the cross that ends its
/// arrow. Places on an arrow come last.
std::vector<Point> placesOfCount(const DrawnMessage& drawn, Size size, const std::vector<DrawnArrow>& arrows,
                                 const StageLayout& layout);

/// Squares that together cover the arrows and their glyphs, for texts to stay clear of.
std::vector<Rect> placesAlong(const std::vector<DrawnArrow>& arrows, const StageLayout& layout);

void drawArrows(Sketch& sketch, const std::vector<DrawnArrow>& arrows, const StageLayout& layout);

/// Where the arrow of a lost message would end.
Point placeOfLoss(const MessageFact& message, const StageFacts& facts, const StageLayout& layout);
/// The last place on its way at which it does not cover that cross.
Point placeBeforeLoss(const DrawnMessage& drawn, const StageFacts& facts, const StageLayout& layout);
/// In the ring, where a message is on its way to the broken link that loses it at once.
Point nearerToLoss(const DrawnMessage& drawn, const StageFacts& facts, const StageLayout& layout);

/// Whether a partition or a cut lies in the way of a message.
bool isWayBroken(const MessageFact& message, const StageFacts& facts);

/// The lane of a moving message whose way is broken. It ends there, in a cross.
void drawBrokenLane(Sketch& sketch, const MessageFact& message, const StageFacts& facts, const StageLayout& layout,
                    Color color);

} // namespace scene
