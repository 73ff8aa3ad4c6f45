// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/LogGeometry.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace scene {

double LogGeometry::stepOf(raft::Index index) const {
    if (index == 0 || index > folded + ownSteps.size())
        return columnStep;
    return index <= folded ? foldStep : ownSteps[static_cast<std::size_t>(index - folded - 1)];
}

double LogGeometry::indexToX(raft::Index index) const {
    const double left = cells.left() - scroll.x;
    if (index <= folded)
        return index == 0 ? left - columnStep : left;
    const raft::Index before = index - 1 - folded;
    const raft::Index own = std::min<raft::Index>(before, ownSteps.size());
    return std::accumulate(ownSteps.begin(), ownSteps.begin() + static_cast<std::ptrdiff_t>(own), left + foldStep) +
           static_cast<double>(before - own) * columnStep;
}

Rect LogGeometry::cellAt(raft::Index index, double y) const {
    return {indexToX(index), y, stepOf(index) - (columnStep - cell.width), cell.height};
}

raft::Index LogGeometry::xToIndex(double x) const {
    raft::Index first = folded + 1;
    while (first <= folded + ownSteps.size() && x >= indexToX(first + 1))
        ++first;
    const double column = std::floor((x - indexToX(first)) / stepOf(first)) + static_cast<double>(first);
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
