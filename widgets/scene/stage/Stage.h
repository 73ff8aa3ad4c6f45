// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/picture/TextMeasure.h"
#include "widgets/scene/picture/Theme.h"
#include "widgets/scene/picture/Words.h"
#include "widgets/scene/stage/StageLayout.h"

/// Draws the stage: servers on an ellipse, links, and messages in flight.
namespace scene {

/// What every picture needs besides its content.
struct Canvas {
    Size size;
    const Theme& theme;
    const TextMeasure& measure;
    const Words& words;
};

/// The picture of a frame. Pure: equal arguments give equal pictures.
Picture stage(const Frame& frame, const Canvas& canvas, const StageSurroundings& surroundings = {});

/// The same, from facts of any origin; `frame` supplies only the view, never the cluster.
Picture stage(const StageFacts& facts, const Frame& frame, const Canvas& canvas);

/// The positions of the servers in `stage(frame, …)` at this size.
StageLayout stageLayout(const Frame& frame, Size size, const StageSurroundings& surroundings = {});

} // namespace scene
