// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PictureSurface.h"
#include "widgets/scene/sheet/Sheet.h"

#include <map>

/// Draws sheets on a QPainter: images, pages, frames of a video.
namespace raftarium {

/// A picture from a file, which lies on a sheet.
struct Illustration {
    QImage image{};
    QRectF place{};
};

using Illustrations = std::vector<Illustration>;

/// All that a slide or a frame of a video shows.
struct IllustratedSheet {
    scene::Sheet sheet{};
    Illustrations illustrations{};
};

/// Draws the whole sheet with its upper left corner at the painter's origin.
void paintSheet(QPainter& painter, const scene::Sheet& sheet, TextForm form = TextForm::letters,
                const Illustrations& illustrations = {});

/// Renders the sheet to an image of this size in pixels; a null image if there is not enough memory.
QImage toImage(const scene::Sheet& sheet, const QSize& pixels, const Illustrations& illustrations = {});

/// Draws successive sheets into the same image, and redraws only what changed. Not thread-safe, but each thread can
/// have its own.
class SheetSurface {
public:
    /// An image of this size in pixels.
    explicit SheetSurface(const QSize& pixels);

    /// Draws the next sheet. The image is valid until the next call.
    const QImage& draw(const scene::Sheet& sheet, const Illustrations& illustrations = {});
    /// What the last call changed, in pixels.
    [[nodiscard]] const QRegion& changed() const { return changed_; }

private:
    struct Place {
        scene::Rect rect;
        PictureSurface surface;
    };

    QImage image_;
    scene::Color ground_;
    QRegion changed_;
    std::map<scene::Part, Place> places_;
};

} // namespace raftarium
