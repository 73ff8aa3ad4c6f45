// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"

/// Draws messages: the shape is the kind, the colour the term. They point in the direction of travel.
namespace scene {

/// Half the length of a message along its path, when messages are `height` high.
double glyphReach(const MessageFact& message, double height);

struct MessagePose {
    Point center;
    double angle = 0; ///< the direction of travel, in radians
    double height = 28;
    double leastText = kSmallestText; ///< a sign with smaller text is left out
};

void drawMessage(Sketch& sketch, const MessageFact& message, const MessagePose& pose);

} // namespace scene
