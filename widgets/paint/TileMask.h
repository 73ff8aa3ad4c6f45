// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Geometry.h"

#include <QRegion>

#include <algorithm>
#include <vector>

/// Tracks which parts of a picture changed, in squares.
namespace raftarium {

/// A picture's area as a grid of squares, each marked or not. Cheaper than a QRegion built from thousands of pieces.
class TileMask {
public:
    /// Covers this area, with no square marked.
    explicit TileMask(scene::Size area);

    /// Marks every square that the rectangle touches, including a margin of one pixel.
    void mark(const scene::Rect& rect);
    void markAll();
    /// Whether the rectangle, including a margin of one pixel, touches a marked square.
    bool meets(const scene::Rect& rect) const;
    bool empty() const { return marked() == 0; }
    /// The marked squares; the whole area if most are marked.
    QRegion region() const;

private:
    struct Span {
        int left;
        int top;
        int right;
        int bottom;
    };
    /// The range of squares, left to right and top to bottom, both ends included; left > right when there are none.
    Span squares(const scene::Rect& rect) const;
    std::size_t marked() const { return static_cast<std::size_t>(std::count(marks_.begin(), marks_.end(), true)); }
    std::size_t squareAt(int row, int column) const {
        return static_cast<std::size_t>(row) * static_cast<std::size_t>(columns_) + static_cast<std::size_t>(column);
    }

    scene::Size area_;
    int columns_;
    int rows_;
    std::vector<bool> marks_;
};

} // namespace raftarium
