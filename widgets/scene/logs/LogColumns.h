// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/LogGeometry.h"
#include "widgets/scene/logs/ShownLogs.h"

/// Fits whole logs into a given width.
namespace scene {

/// The width of the widest label among the last entries of a log.
double widestLabel(const raft::Log& log, raft::Index entries, const TextMeasure& measure, Font font);

/// Sets the columns of a geometry that has its `texts`, its `cells` and the height of a cell. When room runs out,
/// commands give way to terms, first where all logs agree; cells narrow; the common beginning folds; and at last the
/// rest scrolls. What is selected or pointed at stays in sight.
void fitColumns(LogGeometry& geometry, const ShownLogs& logs, const Frame& frame, const TextMeasure& measure);

} // namespace scene
