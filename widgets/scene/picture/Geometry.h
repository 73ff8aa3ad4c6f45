// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

/// Points, sizes and rectangles of a picture, in logical pixels; x grows to the right, y downwards.
namespace scene {

/// A point in a picture, or the difference of two points.
struct Point {
    double x = 0;
    double y = 0;

    friend bool operator==(const Point&, const Point&) = default;
    friend Point operator+(Point a, Point b) { return {a.x + b.x, a.y + b.y}; }
    friend Point operator-(Point a, Point b) { return {a.x - b.x, a.y - b.y}; }
    friend Point operator*(Point a, double factor) { return {a.x * factor, a.y * factor}; }
};

/// The distance of the point from the origin.
inline double length(Point p) { return std::sqrt(p.x * p.x + p.y * p.y); }

inline double distance(Point a, Point b) { return length(b - a); }

/// The unit vector in the direction of `p`; for the origin, the direction of growing x.
inline Point unit(Point p) {
    const double size = length(p);
    return size > 0 ? p * (1 / size) : Point{1, 0};
}

/// `p` rotated by 90 degrees, clockwise on the screen.
inline Point turned(Point p) { return {-p.y, p.x}; }

/// The direction of `p` in radians, clockwise on the screen from growing x.
inline double angleOf(Point p) { return std::atan2(p.y, p.x); }

/// The point at `share` (0 to 1) of the way from `a` to `b`.
inline Point between(Point a, Point b, double share) { return a + (b - a) * share; }

/// The point at `share` (0 to 1) of a cubic curve.
inline Point onCurve(const std::array<Point, 4>& curve, double share) {
    const double rest = 1 - share;
    return curve[0] * (rest * rest * rest) + curve[1] * (3 * rest * rest * share) +
           curve[2] * (3 * rest * share * share) + curve[3] * (share * share * share);
}

/// The distance from `p` to the nearest point of the segment from `a` to `b`.
inline double distanceToSegment(Point p, Point a, Point b) {
    const Point along = b - a;
    const double square = along.x * along.x + along.y * along.y;
    if (square <= 0)
        return distance(p, a);
    const double share = ((p.x - a.x) * along.x + (p.y - a.y) * along.y) / square;
    return distance(p, between(a, b, std::clamp(share, 0.0, 1.0)));
}

/// Whether `p` is inside a closed polygon, by the even-odd rule.
inline bool isInside(const std::vector<Point>& polygon, Point p) {
    bool inside = false;
    for (std::size_t i = 0, j = polygon.size() - 1; i < polygon.size(); j = i++) {
        const Point a = polygon[i];
        const Point b = polygon[j];
        if ((a.y > p.y) != (b.y > p.y) && p.x < (b.x - a.x) * (p.y - a.y) / (b.y - a.y) + a.x)
            inside = !inside;
    }
    return inside;
}

struct Size {
    double width = 0;
    double height = 0;

    friend bool operator==(const Size&, const Size&) = default;
};

/// An axis-aligned rectangle; empty unless both sides are above 0.
struct Rect {
    double x = 0;
    double y = 0;
    double width = 0;
    double height = 0;

    double left() const { return x; }
    double top() const { return y; }
    double right() const { return x + width; }
    double bottom() const { return y + height; }
    Point center() const { return {x + width / 2, y + height / 2}; }
    bool empty() const { return width <= 0 || height <= 0; }

    bool contains(Point p) const { return p.x >= x && p.x <= right() && p.y >= y && p.y <= bottom(); }
    bool contains(const Rect& other) const {
        return other.x >= x && other.right() <= right() && other.y >= y && other.bottom() <= bottom();
    }
    bool intersects(const Rect& other) const {
        return other.x < right() && other.right() > x && other.y < bottom() && other.bottom() > y;
    }
    /// The rectangle grown by `margin` on every side; a negative margin shrinks it.
    Rect grown(double margin) const { return {x - margin, y - margin, width + 2 * margin, height + 2 * margin}; }
    Rect moved(Point by) const { return {x + by.x, y + by.y, width, height}; }
    /// The smallest rectangle that contains both; empty ones are ignored.
    Rect united(const Rect& other) const {
        if (empty())
            return other;
        if (other.empty())
            return *this;
        const double l = std::min(x, other.x);
        const double t = std::min(y, other.y);
        return {l, t, std::max(right(), other.right()) - l, std::max(bottom(), other.bottom()) - t};
    }
    /// The part that both cover; empty if there is none.
    [[nodiscard]] Rect intersected(const Rect& other) const {
        const double l = std::max(x, other.x);
        const double t = std::max(y, other.y);
        return {l, t, std::max(0.0, std::min(right(), other.right()) - l),
                std::max(0.0, std::min(bottom(), other.bottom()) - t)};
    }
    /// The point of the rectangle closest to `p`. Of a width or height that has shrunk below zero, the middle is left.
    [[nodiscard]] Point nearest(Point p) const {
        return {width < 0 ? center().x : std::clamp(p.x, x, right()),
                height < 0 ? center().y : std::clamp(p.y, y, bottom())};
    }

    friend bool operator==(const Rect&, const Rect&) = default;
};

/// The rectangle of this size centred on a point.
inline Rect around(Point center, double width, double height) {
    return {center.x - width / 2, center.y - height / 2, width, height};
}

} // namespace scene
