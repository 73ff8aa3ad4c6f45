// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/stage/StageLayout.h"

/// Draws the stage: servers in a ring or in rows, links, and messages in flight.
namespace scene {

/// The picture of a frame. Pure: equal arguments give equal pictures.
Picture stage(const Frame& frame, const Canvas& canvas, const StageSurroundings& surroundings = {});

/// The same, from facts of any origin; `frame` supplies only the view, never the cluster.
Picture stage(const StageFacts& facts, const Frame& frame, const Canvas& canvas);
Picture stage(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas);

/// The positions of the servers in `stage(frame, …)`.
StageLayout stageLayout(const Frame& frame, const Canvas& canvas, const StageSurroundings& surroundings = {});

} // namespace scene
