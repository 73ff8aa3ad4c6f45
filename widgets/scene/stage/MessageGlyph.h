// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"

/// Draws messages: the shape is the kind, the colour the term. They point in the direction of travel.
namespace scene {

/// The height of a message in the design, and the font size of the sign or the terms in it.
inline constexpr double kGlyphHeight = 28;
inline constexpr double kGlyphText = 15;

/// Half the length of a message along its path, when messages are `height` high.
double glyphReach(const MessageFact& message, double height);

/// The same on a lane, where all messages are equally long.
inline double uprightReach(double height) { return height * 20 / kGlyphHeight; }

struct MessagePose {
    Point center;
    double angle = 0; ///< the direction of travel, in radians
    double height = kGlyphHeight;
    double leastText = kSmallestText; ///< a sign with smaller text is left out
    /// On a lane, entries stay upright, side by side within this width. 0 turns them with the message.
    double uprightWidth = 0;
};

void drawMessage(Sketch& sketch, const MessageFact& message, const MessagePose& pose);

} // namespace scene
