// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Geometry.h"
#include "widgets/scene/picture/TextMeasure.h"
#include "widgets/scene/picture/Theme.h"
#include "widgets/scene/picture/Words.h"

namespace scene {

/// What every picture needs besides its content.
struct Canvas {
    Size size;
    const Theme& theme;
    const TextMeasure& measure;
    const Words& words;
};

} // namespace scene
