// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"
#include "widgets/scene/stage/StageLayout.h"

/// Draws clients: muted boxes beside the servers.
namespace scene {

/// Draws a client, or all of them in one box.
void drawClient(Sketch& sketch, const StageFacts& facts, const ClientSeat& seat, const StageLayout& layout,
                const Words& words);

} // namespace scene
