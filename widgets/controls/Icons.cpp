// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/Icons.h"

#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>

#include <map>
#include <vector>

// Every icon is a path in a square of 16 units.

namespace raftarium {

namespace {

void addTriangle(QPainterPath& path, double tip, double base) {
    path.moveTo(base, 3);
    path.lineTo(tip, 8);
    path.lineTo(base, 13);
    path.closeSubpath();
}

void addBar(QPainterPath& path, double left, double width) {
    path.addRoundedRect(QRectF(left, 3, width, 10), 0.8, 0.8);
}

/// A crossed-out eye with this stroke width; the line leaves `gap` free on both sides.
void addCrossedEye(QPainterPath& path, double width, double gap) {
    const auto stroked = [](const QPainterPath& line, double thickness) {
        QPainterPathStroker stroker;
        stroker.setWidth(thickness);
        stroker.setCapStyle(Qt::RoundCap);
        stroker.setJoinStyle(Qt::RoundJoin);
        return stroker.createStroke(line);
    };
    QPainterPath lids(QPointF(1.2, 8));
    lids.quadTo(8, 0.2, 14.8, 8);
    lids.quadTo(8, 15.8, 1.2, 8);
    QPainterPath eye = stroked(lids, width);
    eye.addEllipse(QPointF(8, 8), 2, 2);
    QPainterPath line(QPointF(3, 13.5));
    line.lineTo(13, 2.5);
    path.addPath(eye.subtracted(stroked(line, width + 2 * gap)).united(stroked(line, width)));
}

/// A shape, with the two arguments of the function that draws it.
struct Part {
    void (*add)(QPainterPath& path, double first, double second);
    double first;
    double second;
};
const std::map<Icon, std::vector<Part>> kParts{
    {Icon::play, {{addTriangle, 13.5, 4}}},
    {Icon::pause, {{addBar, 3.5, 3}, {addBar, 9.5, 3}}},
    {Icon::forward, {{addBar, 2.5, 2.2}, {addTriangle, 14, 6.5}}},
    {Icon::back, {{addTriangle, 2, 9.5}, {addBar, 11.3, 2.2}}},
    {Icon::next, {{addTriangle, 8.4, 1.6}, {addTriangle, 15, 8.2}}},
    {Icon::previous, {{addTriangle, 7.6, 14.4}, {addTriangle, 1, 7.8}}},
    {Icon::toStart, {{addBar, 2.5, 2.2}, {addTriangle, 5.5, 13}}},
    {Icon::toEnd, {{addTriangle, 10.5, 3}, {addBar, 11.3, 2.2}}},
    {Icon::hidden, {{addCrossedEye, 1.4, 1}}},
};

/// Draws the icon on demand, at the resolution of the screen.
class IconEngine final : public QIconEngine {
public:
    IconEngine(Icon icon, const QColor& color, const QColor& disabled)
        : icon_(icon)
        , color_(color)
        , disabled_(disabled) {}

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State /*state*/) override {
        const QColor color = mode == QIcon::Disabled ? disabled_ : color_;
        const double side = std::min(rect.width(), rect.height());
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->translate(QRectF(rect).center() - QPointF(side / 2, side / 2));
        painter->scale(side / 16, side / 16);
        QPainterPath path;
        for (const Part& part : kParts.at(icon_))
            part.add(path, part.first, part.second);
        painter->fillPath(path, color);
        painter->restore();
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State state) override {
        QPixmap pixmap(size);
        pixmap.fill(Qt::transparent);
        QPainter painter(&pixmap);
        paint(&painter, QRect(QPoint(), size), mode, state);
        return pixmap;
    }
    [[nodiscard]] QIconEngine* clone() const override { return new IconEngine(*this); }

private:
    Icon icon_;
    QColor color_;
    QColor disabled_;
};

} // namespace

QIcon makeIcon(Icon icon, const QColor& color, const QColor& disabled) {
    return QIcon(new IconEngine(icon, color, disabled));
}

} // namespace raftarium
