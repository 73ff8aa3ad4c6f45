// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Picture.h"

/// The stage as Figure 4 of the paper: a box for each role with its servers in it, and arrows between the boxes.
namespace scene {

Picture rolesPicture(const StageFacts& facts, const Frame& frame, const Canvas& canvas);

/// The place of each server in that picture, in the order of the facts.
std::vector<Disc> placesInRoles(const StageFacts& facts, const Frame& frame, const Canvas& canvas);

} // namespace scene
