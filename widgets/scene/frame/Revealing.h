// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"

/// What an introduction shows of the stage.
namespace scene {

/// Simplifies the stage for complete beginners: removes everything that has not been revealed from the facts. Each
/// server is shown as its value, and each entry as its command.
void showOnly(const raft::Reveals& revealed, const raft::Cluster& cluster, StageFacts& facts);

} // namespace scene
