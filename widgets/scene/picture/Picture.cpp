// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/Picture.h"

#include <bit>
#include <cstring>
#include <span>

// Queries on a picture: the bounds of its shapes, what is under a point, whether a layer changed.

namespace scene {

namespace {

Rect pointBounds(std::span<const Point> points) {
    if (points.empty())
        return {};
    Point low = points.front();
    Point high = low;
    for (const Point p : points) {
        low = {std::min(low.x, p.x), std::min(low.y, p.y)};
        high = {std::max(high.x, p.x), std::max(high.y, p.y)};
    }
    return {low.x, low.y, high.x - low.x, high.y - low.y};
}

struct ShapeBounds {
    Rect operator()(const Disc& s) const { return around(s.center, 2 * s.radius, 2 * s.radius); }
    Rect operator()(const Arc& s) const { return around(s.center, 2 * s.radius, 2 * s.radius); }
    Rect operator()(const Polyline& s) const { return pointBounds(s.points); }
    Rect operator()(const Curve& s) const { return pointBounds(s.points); }
    Rect operator()(const Box& s) const {
        const double c = std::abs(std::cos(s.angle));
        const double n = std::abs(std::sin(s.angle));
        return around(s.rect.center(), s.rect.width * c + s.rect.height * n, s.rect.width * n + s.rect.height * c);
    }
    Rect operator()(const Text& s) const {
        return {s.origin.x, s.origin.y - kAscent * s.font.size, s.width, (kAscent + kDescent) * s.font.size};
    }
};

/// Combines values into a 64-bit hash (multiply and rotate; it only has to tell pictures apart).
class KeyMaker {
public:
    void add(std::uint64_t value) { key_ = std::rotl((key_ ^ value) * 0x9E3779B97F4A7C15ULL, 29); }
    void add(double value) {
        std::uint64_t bits = 0; // memcpy, because the browser build's library has no std::bit_cast
        std::memcpy(&bits, &value, sizeof bits);
        add(bits);
    }
    void add(Point p) { addAll(p.x, p.y); }
    void add(const Rect& r) { addAll(r.x, r.y, r.width, r.height); }
    void add(Color c) {
        add(std::uint64_t{c.red} << 24 | std::uint64_t{c.green} << 16 | std::uint64_t{c.blue} << 8 | c.alpha);
    }
    void add(const Id& id) {
        addAll(static_cast<std::uint64_t>(id.subject) << 32 | id.server, std::uint64_t{id.peer}, id.number);
    }
    void add(const Stroke& s) { addAll(s.color, s.width, s.dash[0], s.dash[1]); }
    template <typename... Values>
    void addAll(const Values&... values) {
        (add(values), ...);
    }

    void operator()(const Disc& s) { addAll(s.center, s.radius); }
    void operator()(const Arc& s) { addAll(s.center, s.radius, s.start, s.sweep); }
    void operator()(const Polyline& s) {
        add(static_cast<std::uint64_t>(s.points.size() * 2 + (s.closed ? 1 : 0)));
        for (const Point& p : s.points)
            add(p);
    }
    void operator()(const Curve& s) { addAll(s.points[0], s.points[1], s.points[2], s.points[3]); }
    void operator()(const Box& s) { addAll(s.rect, s.radius, s.angle); }
    void operator()(const Text& s) {
        addAll(s.origin, s.font.size, static_cast<std::uint64_t>(s.font.weight) << 32 | s.text.size());
        for (const char c : s.text)
            add(static_cast<std::uint64_t>(static_cast<unsigned char>(c)));
    }
    std::uint64_t key() const { return key_ ^ key_ >> 32; }

private:
    std::uint64_t key_ = 0x243F6A8885A308D3ULL;
};

} // namespace

Rect bounds(const Primitive& primitive) {
    const Rect plain = std::visit(ShapeBounds{}, primitive.shape);
    return primitive.stroke.visible() ? plain.grown(primitive.stroke.width / 2) : plain;
}

Primitive moved(Primitive primitive, Point by) {
    std::visit(
        [by](auto& shape) {
            if constexpr (requires { shape.center; })
                shape.center = shape.center + by;
            else if constexpr (requires { shape.rect; })
                shape.rect = shape.rect.moved(by);
            else if constexpr (requires { shape.origin; })
                shape.origin = shape.origin + by;
            else
                std::transform(shape.points.begin(), shape.points.end(), shape.points.begin(),
                               [by](Point p) { return p + by; });
        },
        primitive.shape);
    return primitive;
}

std::uint64_t layerKey(const std::vector<Primitive>& primitives) {
    KeyMaker maker;
    for (const Primitive& p : primitives) {
        maker.add(static_cast<std::uint64_t>(p.shape.index()));
        std::visit(maker, p.shape);
        maker.addAll(p.fill, p.stroke, p.id);
    }
    return maker.key();
}

std::optional<double> reach(const HitShape& hit, Point place) {
    if (const auto* disc = std::get_if<Disc>(&hit.shape)) {
        const double far = distance(disc->center, place);
        return far <= disc->radius ? std::optional(far) : std::nullopt;
    }
    if (const auto* rect = std::get_if<Rect>(&hit.shape))
        return rect->contains(place) ? std::optional(distance(rect->center(), place)) : std::nullopt;
    const auto& band = std::get<HitShape::Band>(hit.shape);
    const double far = distanceToSegment(place, band.from, band.to);
    return far <= band.halfWidth ? std::optional(far) : std::nullopt;
}

Rect bounds(const HitShape& hit) {
    if (const auto* disc = std::get_if<Disc>(&hit.shape))
        return around(disc->center, 2 * disc->radius, 2 * disc->radius);
    if (const auto* rect = std::get_if<Rect>(&hit.shape))
        return *rect;
    const auto& band = std::get<HitShape::Band>(hit.shape);
    return pointBounds(std::array{band.from, band.to}).grown(band.halfWidth);
}

std::optional<Id> Picture::hitTest(double x, double y) const {
    const HitShape* best = nullptr;
    double nearest = 0;
    for (const HitShape& hit : hits) {
        if (best != nullptr && hit.rank < best->rank)
            continue;
        const auto far = reach(hit, {x, y});
        if (far && (best == nullptr || hit.rank > best->rank || *far < nearest)) {
            best = &hit;
            nearest = *far;
        }
    }
    return best != nullptr ? std::optional(best->id) : std::nullopt;
}

const HitShape* Picture::hitShape(const Id& id) const {
    const auto found = std::find_if(hits.begin(), hits.end(), [&](const HitShape& h) { return h.id == id; });
    return found != hits.end() ? &*found : nullptr;
}

} // namespace scene
