// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/paint/SpriteCache.h"
#include "widgets/paint/TileMask.h"

#include <QImage>
#include <QRegion>

/// Shows a picture on the screen, frame after frame, and redraws only what changed.
namespace raftarium {

/// Keeps the last picture and the pixels of its static layers. A view passes in each new picture, requests an update of
/// the region it gets back, and paints from here. Not thread-safe.
class PictureSurface {
public:
    /// Takes the next picture. Returns the region that differs from the last one and must be repainted.
    QRegion show(scene::Picture picture, double pixelRatio);

    /// Paints the part of the current picture inside `where`, with its upper left corner at the painter's origin.
    void paint(QPainter& painter, const QRegion& where);

    /// The picture on the screen, for hit tests.
    const scene::Picture& picture() const { return picture_; }

private:
    std::size_t stillLayers() const;
    void drawStill(const TileMask& changed);
    void copyStill(QPainter& painter, const QRect& rect) const;
    void paintSeen(QPainter& painter, const scene::Primitive& primitive, const TileMask& where);
    void paintMoving(QPainter& painter, const scene::Layer& layer, const TileMask& where);

    scene::Picture picture_;
    double pixelRatio_ = 0;
    /// The static background layers of `picture_`.
    QImage still_;
    PicturePainter painter_;
    SpriteCache sprites_;
};

} // namespace raftarium
