// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/stage/Stage.h"

/// The logs as a table: what is committed in the cluster, then one row per server; one column per index. Only visible
/// cells are visited, however long the logs are.
namespace scene {

/// How far the table is scrolled, in logical pixels; both at least 0.
using LogScroll = Point;

/// The positions of rows and columns. Computed for each frame; tells the view how far it can scroll.
struct LogGeometry {
    TextSizes texts;
    Rect cells;               ///< the part of the picture that shows the servers' cells
    double namesWidth = 0;    ///< of the widest name of a row, including the committed one
    double committedY = 0;    ///< the upper edge of the committed entries, which do not scroll with the rows
    bool hasCommitted = true; ///< whether there is room for them
    double columnStep = 0;    ///< from one column's left edge to the next
    double rowStep = 0;       ///< from one row's upper edge to the next
    Size cell;                ///< of one cell
    raft::Index columns = 0;  ///< number of columns, including one for the next entry
    std::size_t rows = 0;
    LogScroll scroll;

    /// The left edge of an index's column (from 1) in the picture; can lie outside `cells`.
    double indexToX(raft::Index index) const;
    /// The index whose column is at `x`, from 1 to `columns`.
    raft::Index xToIndex(double x) const;
    /// The upper edge of a row (from 0) in the picture.
    double rowToY(std::size_t row) const;
    /// The size of all rows and columns, visible or not.
    Size content() const;
    /// The maximum scroll position; at its x, the end of the longest log is visible.
    LogScroll farthest() const;
};

/// The positions of rows and columns in `logs(frame, …)`. Clamps `scroll` to its range.
LogGeometry logGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas);

/// The picture of the logs. Pure: equal arguments give equal pictures.
Picture logs(const Frame& frame, const LogGeometry& geometry, const Canvas& canvas);

/// Whose nextIndex and matchIndex the table shows: "S1's ▲ nextIndex, ] matchIndex"; empty without a leader.
std::string progressNote(const Frame& frame, const Words& words);

} // namespace scene
