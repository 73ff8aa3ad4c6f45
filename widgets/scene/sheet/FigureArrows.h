// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/frame/Frame.h"

/// Chooses the messages that a still picture shows.
namespace scene {

/// Makes a frame a figure, with at most one arrow from one server to another. The history is that of the frame's
/// branch, which must be the shown one.
void addArrows(Frame& frame, Arrows which, const raft::BranchHistory& history, EventBook& book);

} // namespace scene
