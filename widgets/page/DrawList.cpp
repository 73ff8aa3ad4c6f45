// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/DrawList.h"

#include "widgets/scene/picture/InterMeasure.h"

// One function for each kind of shape.

namespace scene {

namespace {

class Lister {
public:
    void beginPart(const Rect& place, Color ground) { putAll(Draw::part, place, ground); }
    void add(const Picture& picture) {
        for (const Layer& layer : picture.layers) {
            for (const Primitive& primitive : layer.primitives) {
                primitive_ = &primitive;
                std::visit(*this, primitive.shape);
            }
        }
    }

    void operator()(const Disc& disc) { putShape(Draw::disc, disc.center, disc.radius); }
    void operator()(const Arc& arc) { putShape(Draw::arc, arc.center, arc.radius, arc.start, arc.sweep); }
    void operator()(const Polyline& line) {
        putShape(Draw::lines, line.closed ? 1.0 : 0.0, static_cast<double>(line.points.size()));
        for (const Point& point : line.points)
            put(point);
    }
    void operator()(const Curve& curve) {
        putShape(Draw::curve, curve.points[0], curve.points[1], curve.points[2], curve.points[3]);
    }
    void operator()(const Box& box) { putShape(Draw::box, box.rect, box.radius, box.angle); }
    void operator()(const Text& text) {
        for (const InterMeasure::Run& run : InterMeasure::runs(text.text, text.font)) {
            const double begin = units_;
            for (std::size_t at = 0; at < run.text.size();)
                units_ += nextCharacter(run.text, at) > 0xFFFF ? 2 : 1;
            putShape(Draw::letter, Point{text.origin.x + run.x, text.origin.y}, text.font.size,
                     static_cast<double>(text.font.weight), begin, units_);
            list_.text += run.text;
        }
    }

    DrawList list() && { return std::move(list_); }

private:
    void put(double value) { list_.orders.push_back(value); }
    void put(Draw kind) { put(static_cast<double>(kind)); }
    void put(Color color) {
        put(static_cast<double>(std::uint32_t{color.red} << 24 | std::uint32_t{color.green} << 16 |
                                std::uint32_t{color.blue} << 8 | color.alpha));
    }
    void put(Point point) { putAll(point.x, point.y); }
    void put(const Rect& rect) { putAll(rect.x, rect.y, rect.width, rect.height); }
    template <typename... Values>
    void putAll(const Values&... values) {
        (put(values), ...);
    }
    template <typename... Values>
    void putShape(Draw kind, const Values&... values) {
        const Stroke& stroke = primitive_->stroke;
        putAll(kind, primitive_->fill, stroke.visible() ? stroke.color : Color{}, stroke.width, stroke.dash[0],
               stroke.dash[1], values...);
    }

    DrawList list_;
    double units_ = 0;
    const Primitive* primitive_ = nullptr;
};

} // namespace

DrawList drawList(const Sheet& sheet) {
    Lister lister;
    // The background of the whole sheet comes first, so that nothing of the previous sheet remains between the parts.
    lister.beginPart({0, 0, sheet.size.width, sheet.size.height}, sheet.ground);
    for (const PlacedPicture& placed : sheet.parts) {
        lister.beginPart(placed.place, placed.picture.ground);
        lister.add(placed.picture);
    }
    return std::move(lister).list();
}

} // namespace scene
