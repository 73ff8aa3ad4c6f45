// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/picture/Theme.h"

#include <string>
#include <string_view>
#include <vector>

/// Collects the primitives of one layer.
namespace scene {

/// Draws one layer. Each primitive gets the id that was set last.
class Sketch {
public:
    Sketch(const Theme& theme, const TextMeasure& measure) : theme_(&theme), measure_(&measure) {}

    /// Sets the id for everything drawn from now on.
    void show(const Id& id) { id_ = id; }
    /// Sets the opacity factor (0 to 1) for everything drawn from now on.
    void fade(double share) { opacity_ = share; }

    void disc(Point center, double radius, Color fill, Stroke stroke = {});
    /// An arc clockwise from 12 o'clock; `share` of the full circle, 0 to 1.
    void arcFromNoon(Point center, double radius, double share, Stroke stroke);
    void line(Point from, Point to, Stroke stroke);
    void polyline(std::vector<Point> points, Stroke stroke);
    void polygon(std::vector<Point> points, Color fill, Stroke stroke = {});
    void curve(const Curve& curve, Stroke stroke);
    void box(const Rect& rect, double radius, Color fill, Stroke stroke = {}, double angle = 0);
    /// One line of text; `at` is the point of its baseline that `anchor` names.
    void text(Point at, std::string_view text, Font font, Color color, Anchor anchor = Anchor::left);
    /// One line of text with its capitals vertically centred on a point; `anchor` sets the horizontal alignment.
    void centeredText(Point center, std::string_view text, Font font, Color color, Anchor anchor = Anchor::middle);

    /// Lines of text from `corner` down, each `step` tall, with its baseline `drop` below its upper edge. Returns where
    /// the next line would begin.
    double lines(Point corner, const std::vector<std::string>& lines, Font font, Color color, double step, double drop);

    /// A cross of two strokes that extends `reach` to each side.
    void cross(Point center, double reach, Stroke stroke);
    /// A tick that extends `reach` to each side.
    void tick(Point center, double reach, Stroke stroke);
    /// An hourglass on a disc, for something that takes longer than usual.
    void hourglass(Point center, double radius);

    /// Everything in another picture, with its upper left corner at `corner` and without its ids.
    void picture(const Picture& picture, Point corner);

    const Theme& theme() const { return *theme_; }
    const TextMeasure& measure() const { return *measure_; }

    Layer layer(LayerKind kind, bool still) &&;

private:
    void add(Shape shape, Color fill, Stroke stroke);

    const Theme* theme_;
    const TextMeasure* measure_;
    Id id_;
    double opacity_ = 1;
    std::vector<Primitive> primitives_;
};

} // namespace scene
