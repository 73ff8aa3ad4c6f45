// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/OpenMessage.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/StageLayout.h"

/// Draws the fields of the chosen message in the ring.
namespace scene {

/// The card stands in the corner where it covers least, above all of the sender and the receiver. A stage that is too
/// small has none.
void drawMessageCard(Sketch& sketch, const OpenMessage& open, const MessageWords& said, const StageLayout& layout,
                     double keptCorner);

} // namespace scene
