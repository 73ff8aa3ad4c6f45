// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/PicturePainter.h"

#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>

// One branch per kind of shape; the scene has already decided every position and colour.

namespace raftarium {

QRectF toQRect(const scene::Rect& rect) { return {rect.x, rect.y, rect.width, rect.height}; }

void paintFocus(QPainter& painter, const scene::Theme& theme, const QRectF& place, double radius) {
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(toQColor(theme.accent), 2));
    painter.drawRoundedRect(place, radius, radius);
}

namespace {

QPointF toQt(scene::Point p) { return {p.x, p.y}; }

/// Degrees, counter-clockwise, as Qt expects for arcs.
double toQtDegrees(double radians) { return -radians * 180 / std::numbers::pi; }

QPen toQPen(const scene::Stroke& stroke) {
    if (!stroke.visible())
        return Qt::NoPen;
    QPen pen(toQColor(stroke.color), stroke.width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    if (stroke.dash[1] > 0) {
        const bool dots = stroke.dash[0] <= 0;
        pen.setCapStyle(dots ? Qt::RoundCap : Qt::FlatCap);
        pen.setDashPattern({dots ? 0.001 : stroke.dash[0] / stroke.width, stroke.dash[1] / stroke.width});
    }
    return pen;
}

/// Draws the outlines of shapes with the painter's pen and brush.
struct Drawer {
    QPainter& painter;

    void operator()(const scene::Disc& s) const { painter.drawEllipse(toQt(s.center), s.radius, s.radius); }
    void operator()(const scene::Arc& s) const {
        const QRectF box = toQRect(scene::around(s.center, 2 * s.radius, 2 * s.radius));
        QPainterPath path;
        path.arcMoveTo(box, toQtDegrees(s.start));
        for (double done = 0; done < s.sweep; done += kArcPiece)
            path.arcTo(box, toQtDegrees(s.start + done), toQtDegrees(std::min(kArcPiece, s.sweep - done)));
        painter.drawPath(path);
    }
    void operator()(const scene::Polyline& s) const {
        QPolygonF points;
        points.reserve(static_cast<qsizetype>(s.points.size()));
        for (const scene::Point& p : s.points)
            points.append(toQt(p));
        if (s.closed)
            painter.drawPolygon(points);
        else
            painter.drawPolyline(points);
    }
    void operator()(const scene::Curve& s) const {
        QPainterPath path(toQt(s.points[0]));
        path.cubicTo(toQt(s.points[1]), toQt(s.points[2]), toQt(s.points[3]));
        painter.drawPath(path);
    }
    void operator()(const scene::Box& s) const {
        if (s.angle == 0) {
            painter.drawRoundedRect(toQRect(s.rect), s.radius, s.radius);
            return;
        }
        const QTransform before = painter.transform();
        const scene::Point center = s.rect.center();
        painter.translate(center.x, center.y);
        painter.rotate(-toQtDegrees(s.angle));
        painter.drawRoundedRect(toQRect(scene::around({0, 0}, s.rect.width, s.rect.height)), s.radius, s.radius);
        painter.setTransform(before);
    }
    void operator()(const scene::Text&) const {}
};

/// A primitive's bounds in whole pixels, plus one pixel for antialiasing.
QRect pixelBounds(const scene::Primitive& primitive) {
    return toQRect(scene::bounds(primitive)).toAlignedRect().adjusted(-1, -1, 1, 1);
}

/// Qt fills a line with round caps as a path, at ten times the cost. On a long, thin line the caps are not noticeable.
bool isLongAndThin(const scene::Primitive& primitive) {
    const auto* line = std::get_if<scene::Polyline>(&primitive.shape);
    return line && line->points.size() == 2 && primitive.stroke.width <= 3 &&
           scene::distance(line->points[0], line->points[1]) > 40;
}

/// For a dashed line without length, Qt writes an empty path into a PDF, which readers report as an error.
bool hasNoDashes(const scene::Primitive& primitive) {
    const auto* line = std::get_if<scene::Polyline>(&primitive.shape);
    return line && line->points.size() == 2 && primitive.stroke.dash[0] > 0 &&
           scene::distance(line->points[0], line->points[1]) < 1e-6;
}

/// The outline of an arc with round caps. Timers are painted in every frame, and filling this is much cheaper than
/// letting Qt stroke the curve.
QPolygonF outlineOf(const scene::Arc& arc, double width) {
    constexpr int kCapPoints = 8;
    // The chords stay within a twentieth of a pixel of the circle.
    const double step = kArcPiece / std::ceil(kArcPiece * std::sqrt(2.5 * arc.radius));
    std::vector<scene::Point> rays;
    for (int i = 0; i <= static_cast<int>(std::ceil(arc.sweep / step)); ++i) {
        const double angle = arc.start + std::min(arc.sweep, i * step);
        rays.push_back({std::cos(angle), std::sin(angle)});
    }
    QPolygonF outline;
    for (const double half : {width / 2, -width / 2}) {
        for (const scene::Point ray : rays)
            outline += toQt(arc.center + ray * (arc.radius + half));
        const scene::Point last = rays.back();
        for (int i = 1; i < kCapPoints; ++i) {
            const double turn = std::numbers::pi * i / kCapPoints;
            outline += toQt(arc.center + last * (arc.radius + half * std::cos(turn)) +
                            scene::turned(last) * (half * std::sin(turn)));
        }
        std::ranges::reverse(rays);
    }
    return outline;
}

} // namespace

QColor toQColor(scene::Color color) { return QColor(color.red, color.green, color.blue, color.alpha); }

void PicturePainter::paintPrimitive(QPainter& painter, const scene::Primitive& primitive) {
    if (const auto* text = std::get_if<scene::Text>(&primitive.shape)) {
        if (form_ == TextForm::outlines) {
            painter.fillPath(outlines_.of(*text), toQColor(primitive.fill));
            return;
        }
        painter.setPen(toQColor(primitive.fill));
        texts_.draw(painter, toQt(text->origin), text->text, text->font);
        return;
    }
    const auto* arc = std::get_if<scene::Arc>(&primitive.shape);
    if (arc && arc->radius > 0 && arc->sweep > 0 && primitive.stroke.dash[1] <= 0 &&
        painter.paintEngine()->type() == QPaintEngine::Raster) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(toQColor(primitive.stroke.color));
        painter.drawPolygon(outlineOf(*arc, primitive.stroke.width), Qt::WindingFill);
        return;
    }
    if (hasNoDashes(primitive))
        return;
    QPen pen = toQPen(primitive.stroke);
    if (isLongAndThin(primitive))
        pen.setCapStyle(Qt::FlatCap);
    painter.setPen(pen);
    painter.setBrush(primitive.fill.visible() ? QBrush(toQColor(primitive.fill)) : QBrush(Qt::NoBrush));
    std::visit(Drawer{painter}, primitive.shape);
}

void PicturePainter::paintLayer(QPainter& painter, const scene::Layer& layer, const QRegion& where) {
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    for (const scene::Primitive& primitive : layer.primitives) {
        if (where.intersects(pixelBounds(primitive)))
            paintPrimitive(painter, primitive);
    }
}

void PicturePainter::paintPrimitives(QPainter& painter, std::span<const scene::Primitive> primitives) {
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    for (const scene::Primitive& primitive : primitives)
        paintPrimitive(painter, primitive);
}

void PicturePainter::paint(QPainter& painter, const scene::Picture& picture) {
    const QRectF whole(0, 0, picture.size.width, picture.size.height);
    painter.save();
    painter.setClipRect(whole, Qt::IntersectClip);
    painter.fillRect(whole, toQColor(picture.ground));
    for (const scene::Layer& layer : picture.layers)
        paintLayer(painter, layer, QRegion(whole.toAlignedRect()));
    painter.restore();
}

QImage toImage(const scene::Picture& picture, double pixelRatio) {
    QImage image(qCeil(picture.size.width * pixelRatio), qCeil(picture.size.height * pixelRatio), QImage::Format_RGB32);
    image.setDevicePixelRatio(pixelRatio);
    QPainter painter(&image);
    PicturePainter().paint(painter, picture);
    return image;
}

} // namespace raftarium
