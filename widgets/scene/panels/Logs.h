// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/LogPainter.h"
#include "widgets/scene/stage/Stage.h"

/// The logs as a table: what is committed in the cluster, then one row per server; one column per index. Only visible
/// cells are visited, however long the logs are.
namespace scene {

/// The positions of rows and columns in `logs(frame, …)`. Clamps `scroll` to its range.
LogGeometry logGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas);

/// The picture of the logs. Pure: equal arguments give equal pictures.
Picture logs(const Frame& frame, const LogGeometry& geometry, const Canvas& canvas);

} // namespace scene
