// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/LogGeometry.h"
#include "widgets/scene/logs/OpenMessage.h"
#include "widgets/scene/picture/Sketch.h"

/// Draws a message above its receiver's log, each entry in its column.
namespace scene {

/// `banner` lies just above the receiver's row, whose upper edge is at `y`.
void drawBanner(Sketch& sketch, const OpenMessage& open, const MessageWords& said, const LogGeometry& geometry,
                const Rect& banner, double y);

} // namespace scene
