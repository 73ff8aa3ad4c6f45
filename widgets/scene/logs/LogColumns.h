// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/LogGeometry.h"
#include "widgets/scene/logs/ShownLogs.h"

/// Fits whole logs into a given width.
namespace scene {

/// The width of the widest cell among the last entries of a log, with the fonts and the height of this geometry.
double widestCell(const raft::Log& log, raft::Index entries, const LogGeometry& geometry, const TextMeasure& measure);

/// The widths at which logs are whole.
struct LogWidths {
    /// With terms alone.
    double least = 0;
    /// With commands, and with room to grow.
    double ample = 0;
};

/// For a geometry that has its `texts` and the height of a cell.
LogWidths logWidths(LogGeometry geometry, const ShownLogs& logs, const Frame& frame, const TextMeasure& measure);

/// Sets the columns of a geometry that has its `texts`, its `cells` and the height of a cell. When room runs out,
/// commands give way to terms, first where all logs agree; cells narrow; the common beginning folds; and at last the
/// rest scrolls. What is selected or pointed at stays in sight.
void fitColumns(LogGeometry& geometry, const ShownLogs& logs, const Frame& frame, const TextMeasure& measure);

} // namespace scene
