// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/TextSizes.h"
#include "widgets/scene/logs/EntryCell.h"

/// Where the cells of logs are.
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
    /// The columns up to `folded` share one step.
    raft::Index folded = 0;
    double foldStep = 0;
    /// The steps of the first columns after those, if they differ from `columnStep`.
    std::vector<double> ownSteps;
    /// The last index up to which all logs agree, if any columns are folded.
    raft::Index common = 0;
    /// How many columns after `columns` are scrolled out of sight.
    raft::Index beyond = 0;
    CellFonts fonts;

    [[nodiscard]] double rowGap() const { return rowStep - cell.height; }
    /// From the left edge of this column to the next.
    [[nodiscard]] double stepOf(raft::Index index) const;
    /// The place of an index in the row whose upper edge is at `y`.
    [[nodiscard]] Rect cellAt(raft::Index index, double y) const;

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

} // namespace scene
