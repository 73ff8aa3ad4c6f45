// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Picture.h"

#include <QImage>

#include <functional>
#include <span>
#include <unordered_map>

class QPainter;

/// Caches images of small moving things: a message is rasterized once and then copied along its path.
namespace raftarium {

/// Images of groups of primitives, keyed by how they look, not by where they are. Positions are rounded to half a
/// device pixel.
class SpriteCache {
public:
    /// Draws the primitives on the given painter.
    using Draw = std::function<void(QPainter&, std::span<const scene::Primitive>)>;

    /// Draws a group from its image; `draw` makes the image if there is none yet. Apart from the device's pixel ratio,
    /// the painter may only be translated.
    void paint(QPainter& painter, std::span<const scene::Primitive> group, double pixelRatio, const Draw& draw);

    std::size_t size() const { return sprites_.size(); }

private:
    struct Sprite {
        QImage image;
        /// The image's upper left corner, in device pixels relative to the group's position.
        int left = 0;
        int top = 0;
    };

    std::unordered_map<std::uint64_t, Sprite> sprites_;
    std::size_t bytes_ = 0;
};

} // namespace raftarium
