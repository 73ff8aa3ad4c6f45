// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/panels/LessonCard.h"

/// The card of a lesson for complete beginners.
namespace scene {

/// One idea in one or two sentences, and one thing to do.
LessonCard introductionCard(const raft::GuidedRun& run, const Words& words);

} // namespace scene
