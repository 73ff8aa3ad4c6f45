// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Geometry.h"

#include <QPointF>
#include <QTransform>

/// Which part of a picture a view shows, and at what zoom.
namespace raftarium {

/// A zoom and an offset. Invariant: the picture always covers the view.
class Viewport {
public:
    static constexpr double kSmallest = 1;
    static constexpr double kLargest = 6;

    [[nodiscard]] bool isZoomed() const { return zoom_ > kSmallest; }
    [[nodiscard]] QPointF toView(scene::Point place) const {
        return {place.x * zoom_ + offset_.x(), place.y * zoom_ + offset_.y()};
    }
    [[nodiscard]] scene::Point toPicture(QPointF place) const {
        return {(place.x() - offset_.x()) / zoom_, (place.y() - offset_.y()) / zoom_};
    }
    [[nodiscard]] QTransform transform() const { return {zoom_, 0, 0, zoom_, offset_.x(), offset_.y()}; }

    /// Multiplies the zoom and keeps the point under `place` fixed. `size` is the size of the view.
    void zoomAt(QPointF place, double factor, QSizeF size);
    /// Moves the picture as far as it still covers the view.
    void pan(QPointF by, QSizeF size);
    void reset() { *this = Viewport(); }

private:
    double zoom_ = kSmallest;
    QPointF offset_;
};

} // namespace raftarium
