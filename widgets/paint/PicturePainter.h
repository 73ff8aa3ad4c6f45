// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PictureFont.h"
#include "widgets/paint/TextOutline.h"
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/picture/Theme.h"

#include <QColor>
#include <QImage>
#include <QRegion>

#include <numbers>
#include <span>

class QPainter;

/// Draws pictures on a QPainter: the screen, an image, a page.
namespace raftarium {

QColor toQColor(scene::Color color);

QRectF toQRect(const scene::Rect& rect);

/// Draws the focus frame of a view, or of an object in it.
void paintFocus(QPainter& painter, const scene::Theme& theme, const QRectF& place, double radius);

/// Arcs are drawn from their start in pieces of at most this angle, in radians. So the part that stays looks the same
/// when only the end changes, or when drawing starts at a later piece.
inline constexpr double kArcPiece = std::numbers::pi / 12;

/// Draws the shapes of pictures and caches text glyphs. Not thread-safe.
class PicturePainter {
public:
    explicit PicturePainter(TextForm form = TextForm::letters) : form_(form) {}

    /// Draws the whole picture, background included, with its upper left corner at the painter's origin.
    void paint(QPainter& painter, const scene::Picture& picture);

    /// Draws the primitives of a layer whose bounds intersect `where`.
    void paintLayer(QPainter& painter, const scene::Layer& layer, const QRegion& where);

    void paintPrimitives(QPainter& painter, std::span<const scene::Primitive> primitives);

private:
    void paintPrimitive(QPainter& painter, const scene::Primitive& primitive);

    TextForm form_;
    TextPainter texts_;
    TextOutline outlines_;
};

/// Renders the picture to an image of its size times `pixelRatio`, for files and tests.
QImage toImage(const scene::Picture& picture, double pixelRatio = 1);

} // namespace raftarium
