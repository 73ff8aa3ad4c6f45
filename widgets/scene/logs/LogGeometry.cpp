// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/LogGeometry.h"

#include <algorithm>
#include <cmath>

namespace scene {

double LogGeometry::indexToX(raft::Index index) const {
    const double left = cells.left() - scroll.x;
    if (index <= folded)
        return index == 0 ? left - columnStep : left;
    const raft::Index lastNarrow = std::min(index - 1, std::max(narrowed, folded));
    return left + foldStep + static_cast<double>(lastNarrow - folded) * narrowStep +
           static_cast<double>(index - 1 - lastNarrow) * columnStep;
}

Rect LogGeometry::cellAt(raft::Index index, double y) const {
    const double step = index == 0          ? columnStep
                        : index <= folded   ? foldStep
                        : index <= narrowed ? narrowStep
                                            : columnStep;
    return {indexToX(index), y, step - (columnStep - cell.width), cell.height};
}

raft::Index LogGeometry::xToIndex(double x) const {
    const bool isNarrow = narrowed > folded && x < indexToX(narrowed + 1);
    const raft::Index first = (isNarrow ? folded : std::max(narrowed, folded)) + 1;
    const double column =
        std::floor((x - indexToX(first)) / (isNarrow ? narrowStep : columnStep)) + static_cast<double>(first);
    return static_cast<raft::Index>(std::clamp(column, 1.0, std::max(1.0, static_cast<double>(columns))));
}

double LogGeometry::rowToY(std::size_t row) const {
    return cells.top() - scroll.y + static_cast<double>(row) * rowStep;
}

Size LogGeometry::content() const {
    return {static_cast<double>(columns) * columnStep, static_cast<double>(rows) * rowStep};
}

LogScroll LogGeometry::farthest() const {
    return {std::max(0.0, content().width - cells.width), std::max(0.0, content().height - cells.height)};
}

} // namespace scene
