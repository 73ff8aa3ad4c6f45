// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/Workspace.h"

#include <functional>

namespace raftarium {

/// Whether the window has a cluster to play with: no scenario, lesson, lecture, log or lab.
bool isFreeCluster(const Workspace& work);

/// Calls `follow` now, and whenever that changes, for as long as `context` exists.
void followFreeCluster(const Workspace& work, const QObject& context, const std::function<void(bool isFree)>& follow);

} // namespace raftarium
