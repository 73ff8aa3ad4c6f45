// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lesson.h"
#include "widgets/scene/frame/StageFacts.h"

/// A simplified stage for complete beginners.
namespace scene {

/// Removes everything that has not been revealed from the facts. Each server is shown as its value, and each entry as
/// its command.
void showOnly(const raft::Reveals& revealed, const raft::Cluster& cluster, StageFacts& facts);

} // namespace scene
