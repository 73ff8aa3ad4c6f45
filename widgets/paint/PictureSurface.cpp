// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/PictureSurface.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>

// The static background layers are cached as one image and repainted where they change; moving objects are drawn over a
// copy.

namespace raftarium {

namespace {

/// Groups of primitives larger than this, in pixels, are not cached as images.
constexpr double kLargestSprite = 160;
/// If more primitives than this have changed, they lie all over the picture.
constexpr std::size_t kMostCompared = 2000;

/// The bounding box of part of an arc: at most half a turn, starting at `from` (radians).
scene::Rect boxOfPart(const scene::Arc& arc, double from, double sweep, const scene::Stroke& stroke) {
    // The box around its ends and its middle, plus a margin for the bend.
    scene::Rect box;
    for (const double share : {0.0, 0.5, 1.0}) {
        const double angle = from + sweep * share;
        const scene::Point place = arc.center + scene::Point{std::cos(angle), std::sin(angle)} * arc.radius;
        box = box.united(scene::around(place, 1, 1));
    }
    const double bend = arc.radius * (1 - std::cos(sweep / 4));
    return box.grown(stroke.width / 2 + bend + 1);
}

/// Marks what an arc gained or lost at its end; false if anything else about it differs. Timers change in every frame,
/// and their rings are large.
bool markArcsEnd(const scene::Primitive& before, const scene::Primitive& after, TileMask& mask) {
    const auto* a = std::get_if<scene::Arc>(&before.shape);
    const auto* b = std::get_if<scene::Arc>(&after.shape);
    if (a == nullptr || b == nullptr || before.stroke != after.stroke || before.fill != after.fill ||
        a->center != b->center || a->radius != b->radius || a->start != b->start)
        return false;
    const double sweep = std::abs(a->sweep - b->sweep);
    if (sweep > std::numbers::pi)
        return false;
    mask.mark(boxOfPart(*a, a->start + std::min(a->sweep, b->sweep), sweep, before.stroke));
    return true;
}

/// Marks where two versions of a layer differ. An insertion or removal shifts the rest, so this skips what is equal at
/// both ends and treats the middle as changed.
void markDifferences(const scene::Layer& before, const scene::Layer& after, TileMask& mask) {
    const auto& a = before.primitives;
    const auto& b = after.primitives;
    if (before.key == after.key)
        return;
    const auto fromFront = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    const auto fromBack = std::mismatch(a.rbegin(), std::make_reverse_iterator(fromFront.first), b.rbegin(),
                                        std::make_reverse_iterator(fromFront.second));
    const std::span<const scene::Primitive> removed(fromFront.first, fromBack.first.base());
    const std::span<const scene::Primitive> added(fromFront.second, fromBack.second.base());
    if (added.size() > kMostCompared)
        return mask.markAll();
    for (std::size_t i = 0; i < std::max(removed.size(), added.size()); ++i) {
        if (i < removed.size() && i < added.size() &&
            (removed[i] == added[i] || markArcsEnd(removed[i], added[i], mask)))
            continue;
        if (i < removed.size())
            mask.mark(scene::bounds(removed[i]));
        if (i < added.size())
            mask.mark(scene::bounds(added[i]));
    }
}

bool haveSameLayers(const scene::Picture& a, const scene::Picture& b) {
    return std::equal(
        a.layers.begin(), a.layers.end(), b.layers.begin(), b.layers.end(),
        [](const scene::Layer& x, const scene::Layer& y) { return x.kind == y.kind && x.still == y.still; });
}

/// The run of primitives, starting at `first`, that show the same thing.
std::span<const scene::Primitive> groupAt(const std::vector<scene::Primitive>& all, std::size_t first) {
    std::size_t last = first + 1;
    while (last < all.size() && all[last].id == all[first].id)
        ++last;
    return std::span(all).subspan(first, last - first);
}

scene::Rect boundsOf(std::span<const scene::Primitive> group) {
    scene::Rect all;
    for (const scene::Primitive& primitive : group)
        all = all.united(scene::bounds(primitive));
    return all;
}

} // namespace

std::size_t PictureSurface::stillLayers() const {
    const auto moving = std::find_if(picture_.layers.begin(), picture_.layers.end(),
                                     [](const scene::Layer& layer) { return !layer.still; });
    return static_cast<std::size_t>(moving - picture_.layers.begin());
}

QRegion PictureSurface::show(scene::Picture picture, double pixelRatio) {
    TileMask changed(picture.size);
    TileMask stillChanged(picture.size);
    if (still_.isNull() || picture.size != picture_.size || picture.ground != picture_.ground ||
        pixelRatio != pixelRatio_ || !haveSameLayers(picture, picture_)) {
        const QSize pixels(static_cast<int>(std::ceil(picture.size.width * pixelRatio)),
                           static_cast<int>(std::ceil(picture.size.height * pixelRatio)));
        if (still_.size() != pixels)
            still_ = QImage(pixels, QImage::Format_RGB32);
        still_.setDevicePixelRatio(pixelRatio);
        pixelRatio_ = pixelRatio;
        changed.markAll();
        stillChanged.markAll();
    } else {
        const std::size_t still = stillLayers();
        for (std::size_t i = 0; i < picture.layers.size(); ++i) {
            markDifferences(picture_.layers[i], picture.layers[i], changed);
            if (i < still)
                markDifferences(picture_.layers[i], picture.layers[i], stillChanged);
        }
    }
    picture_ = std::move(picture);
    if (!stillChanged.empty())
        drawStill(stillChanged);
    return changed.region();
}

void PictureSurface::drawStill(const TileMask& changed) {
    if (still_.isNull())
        return;
    const QRegion where = changed.region();
    QPainter painter(&still_);
    painter.setClipRegion(where);
    painter.fillRect(where.boundingRect(), toQColor(picture_.ground));
    for (std::size_t i = 0; i < stillLayers(); ++i)
        painter_.paintLayer(painter, picture_.layers[i], where);
}

/// Draws a primitive; of an arc, only the parts that touch marked squares. A timer's ring is large, and in most frames
/// only its end changes.
void PictureSurface::paintSeen(QPainter& painter, const scene::Primitive& primitive, const TileMask& where) {
    const auto* arc = std::get_if<scene::Arc>(&primitive.shape);
    if (arc == nullptr || primitive.stroke.dash[1] > 0) {
        painter_.paintPrimitives(painter, {&primitive, 1});
        return;
    }
    // The start of the visible part being collected; negative if there is none.
    double from = -1;
    for (double done = 0; done < arc->sweep + kArcPiece; done += kArcPiece) {
        const double sweep = std::min(kArcPiece, arc->sweep - done);
        const bool isSeen = sweep > 0 && where.meets(boxOfPart(*arc, arc->start + done, sweep, primitive.stroke));
        if (isSeen && from < 0)
            from = done;
        if (isSeen || from < 0)
            continue;
        scene::Primitive part = primitive;
        part.shape = scene::Arc{arc->center, arc->radius, arc->start + from, std::min(done, arc->sweep) - from};
        painter_.paintPrimitives(painter, {&part, 1});
        from = -1;
    }
}

void PictureSurface::paintMoving(QPainter& painter, const scene::Layer& layer, const TileMask& where) {
    const auto draw = [this](QPainter& onSprite, std::span<const scene::Primitive> group) {
        painter_.paintPrimitives(onSprite, group);
    };
    for (std::size_t at = 0; at < layer.primitives.size();) {
        const auto group = groupAt(layer.primitives, at);
        at += group.size();
        const scene::Rect bounds = boundsOf(group);
        if (!where.meets(bounds))
            continue;
        // A loss fades, so it looks different in every frame.
        const bool keep =
            layer.kind == scene::LayerKind::messages && group.front().id.subject == scene::Subject::message;
        if (keep && std::max(bounds.width, bounds.height) <= kLargestSprite)
            sprites_.paint(painter, group, pixelRatio_, draw);
        else
            std::for_each(group.begin(), group.end(),
                          [&](const scene::Primitive& primitive) { paintSeen(painter, primitive, where); });
    }
}

/// Copies pixels unchanged. With a clip region of many rectangles, or with scaling, Qt would blend them one by one.
void PictureSurface::copyStill(QPainter& painter, const QRect& rect) const {
    const QRect pixels =
        QRectF(rect.x() * pixelRatio_, rect.y() * pixelRatio_, rect.width() * pixelRatio_, rect.height() * pixelRatio_)
            .toAlignedRect();
    painter.save();
    painter.scale(1 / pixelRatio_, 1 / pixelRatio_);
    painter.setClipRect(pixels, Qt::IntersectClip);
    painter.drawImage(pixels, still_, pixels);
    painter.restore();
}

void PictureSurface::paint(QPainter& painter, const QRegion& where) {
    if (still_.isNull())
        return;
    TileMask mask(picture_.size);
    for (const QRect& rect : where) {
        const scene::Rect part{static_cast<double>(rect.x()), static_cast<double>(rect.y()),
                               static_cast<double>(rect.width()), static_cast<double>(rect.height())};
        mask.mark(part.grown(-1));
        copyStill(painter, rect);
    }
    for (std::size_t i = stillLayers(); i < picture_.layers.size(); ++i)
        paintMoving(painter, picture_.layers[i], mask);
}

} // namespace raftarium
