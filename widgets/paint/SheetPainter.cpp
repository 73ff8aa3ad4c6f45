// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/SheetPainter.h"

#include <QPainter>

#include <cmath>

// Paints each part in its own coordinates, clipped to its place.

namespace raftarium {

void paintSheet(QPainter& painter, const scene::Sheet& sheet, TextForm form, const Illustrations& illustrations) {
    PicturePainter pictures(form);
    painter.fillRect(QRectF(0, 0, sheet.size.width, sheet.size.height), toQColor(sheet.ground));
    for (const scene::PlacedPicture& placed : sheet.parts) {
        painter.save();
        painter.translate(placed.place.x, placed.place.y);
        pictures.paint(painter, placed.picture);
        painter.restore();
    }
    for (const Illustration& each : illustrations) {
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        painter.drawImage(each.place, each.image);
    }
}

QImage toImage(const scene::Sheet& sheet, const QSize& pixels, const Illustrations& illustrations) {
    QImage image(pixels, QImage::Format_RGB32);
    if (image.isNull())
        return image;
    image.fill(toQColor(sheet.ground));
    QPainter painter(&image);
    painter.scale(pixels.width() / sheet.size.width, pixels.height() / sheet.size.height);
    paintSheet(painter, sheet, TextForm::letters, illustrations);
    return image;
}

SheetSurface::SheetSurface(const QSize& pixels) : image_(pixels, QImage::Format_RGB32) {}

const QImage& SheetSurface::draw(const scene::Sheet& sheet, const Illustrations& illustrations) {
    const double ratio = image_.width() / sheet.size.width;
    // Qt does not support a device pixel ratio below 1.
    if (ratio < 1 || !illustrations.empty()) {
        image_ = toImage(sheet, image_.size(), illustrations);
        changed_ = image_.rect();
        places_.clear();
        return image_;
    }
    const auto hasMoved = [this](const scene::PlacedPicture& placed) {
        const auto before = places_.find(placed.part);
        return before == places_.end() || before->second.rect != placed.place;
    };
    // A part that was away, or elsewhere, has been painted over since.
    const bool isNew = places_.size() != sheet.parts.size() || std::ranges::any_of(sheet.parts, hasMoved) ||
                       ratio != image_.devicePixelRatio() || sheet.ground != ground_;
    changed_ = isNew ? QRegion(image_.rect()) : QRegion();
    if (isNew) {
        places_.clear();
        ground_ = sheet.ground;
        image_.fill(toQColor(ground_));
        image_.setDevicePixelRatio(ratio);
    }
    QPainter painter(&image_);
    for (const scene::PlacedPicture& placed : sheet.parts) {
        Place& place = places_[placed.part];
        QRegion changed = place.surface.show(placed.picture, ratio);
        const QRectF whole(0, 0, placed.place.width, placed.place.height);
        if (isNew)
            changed = whole.toAlignedRect();
        place.rect = placed.place;
        // Whole pixels, so that what was drawn before can be copied.
        const QPointF corner(std::round(placed.place.x * ratio), std::round(placed.place.y * ratio));
        for (const QRect& rect : changed)
            changed_ += QRectF(corner + QPointF(rect.topLeft()) * ratio, QSizeF(rect.size()) * ratio).toAlignedRect();
        painter.save();
        painter.translate(corner / ratio);
        // Moving things are painted whole. Without this clip, they would also be painted over their old pixels outside
        // the cleared region.
        painter.setClipRegion(changed.intersected(whole.toAlignedRect()));
        place.surface.paint(painter, changed);
        painter.restore();
    }
    return image_;
}

} // namespace raftarium
