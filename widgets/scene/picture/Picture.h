// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Color.h"
#include "widgets/scene/picture/Geometry.h"
#include "widgets/scene/picture/Id.h"
#include "widgets/scene/picture/TextMeasure.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// A picture as a value: a flat list of shapes in layers, each with the id of what it shows.
namespace scene {

struct Disc {
    Point center;
    double radius = 0;

    friend bool operator==(const Disc&, const Disc&) = default;
};

/// An arc of a circle, clockwise from `start` (radians, clockwise from growing x) over `sweep` radians.
struct Arc {
    Point center;
    double radius = 0;
    double start = 0;
    double sweep = 0;

    friend bool operator==(const Arc&, const Arc&) = default;
};

/// Straight segments from point to point, and back to the first if `closed`.
struct Polyline {
    std::vector<Point> points;
    bool closed = false;

    friend bool operator==(const Polyline&, const Polyline&) = default;
};

/// A cubic Bézier curve; the first and last points are its ends.
struct Curve {
    std::array<Point, 4> points;

    friend bool operator==(const Curve&, const Curve&) = default;
};

/// A rectangle with rounded corners, rotated by `angle` radians clockwise about its centre.
struct Box {
    Rect rect;
    double radius = 0;
    double angle = 0;

    friend bool operator==(const Box&, const Box&) = default;
};

/// Which point of a text a position refers to.
enum class Anchor : std::uint8_t { left, middle, right };

/// One line of text starting at `origin`, the left end of its baseline. `width` is as measured.
struct Text {
    Point origin;
    std::string text;
    Font font;
    double width = 0;
    /// The point that stays fixed if the text is edited.
    Anchor anchor = Anchor::left;

    friend bool operator==(const Text&, const Text&) = default;
};

using Shape = std::variant<Disc, Arc, Polyline, Curve, Box, Text>;

/// How a line is drawn; width 0 draws none. `dash` is the length of a dash and of the gap after it, in pixels; both 0
/// give a solid line. Dashes have flat ends, solid lines round ones; a dash of length 0 is a round dot.
struct Stroke {
    Color color;
    double width = 0;
    std::array<double, 2> dash{0, 0};

    bool visible() const { return width > 0 && color.visible(); }

    friend bool operator==(const Stroke&, const Stroke&) = default;
};

/// A shape with its fill (for text, its colour), its outline, and the id of what it shows.
struct Primitive {
    Shape shape;
    Color fill;
    Stroke stroke;
    Id id;

    friend bool operator==(const Primitive&, const Primitive&) = default;
};

/// The axis-aligned bounding box of everything drawn, including the outline.
Rect bounds(const Primitive& primitive);

Primitive moved(Primitive primitive, Point by);

/// The kinds of layers, back to front.
enum class LayerKind : std::uint8_t {
    ground,    ///< links, and what is behind everything else
    bodies,    ///< servers, or rows of a table
    selection, ///< rings around the selection
    timers,    ///< what changes in place as time passes
    messages,  ///< what moves across the picture as time passes
    words,     ///< captions, hints, previews
};

/// A group of primitives that is drawn before the next layer.
struct Layer {
    LayerKind kind = LayerKind::ground;
    /// A hash of all primitives: layers with equal keys look the same and need no redraw.
    std::uint64_t key = 0;
    /// Whether it stays the same between two events, so that it pays to cache its pixels.
    bool still = true;
    std::vector<Primitive> primitives;

    friend bool operator==(const Layer&, const Layer&) = default;
};

/// The area in which the pointer hits a thing: never narrower than `kSmallestHit`.
struct HitShape {
    /// A disc, an axis-aligned box, or a band of width 2 × `halfWidth` along a segment.
    struct Band {
        Point from;
        Point to;
        double halfWidth = 0;

        friend bool operator==(const Band&, const Band&) = default;
    };
    std::variant<Disc, Rect, Band> shape;
    /// Where two shapes overlap, the higher rank wins; with equal ranks, the closer one.
    int rank = 0;
    Id id;

    friend bool operator==(const HitShape&, const HitShape&) = default;
};

/// The minimum diameter, side or width of a hit shape, in logical pixels.
inline constexpr double kSmallestHit = 24;

/// The hit area of an object that fills this rectangle.
inline Rect hitArea(const Rect& place) {
    return around(place.center(), std::max(kSmallestHit, place.width), std::max(kSmallestHit, place.height));
}

/// Ranks of hit shapes.
inline constexpr int kLinkRank = 1;
inline constexpr int kServerRank = 2;
inline constexpr int kPartRank = 3;
inline constexpr int kMessageRank = 4;

/// Everything that is drawn, and the areas that the pointer can hit.
struct Picture {
    Size size;
    Color ground;
    std::vector<Layer> layers;
    std::vector<HitShape> hits;

    /// The id of the thing under this point, if any.
    std::optional<Id> hitTest(double x, double y) const;
    /// The hit shape of this thing; null if it has none.
    const HitShape* hitShape(const Id& id) const;

    friend bool operator==(const Picture&, const Picture&) = default;
};

/// The distance from the shape's middle to the point, or nothing if the point is outside.
std::optional<double> reach(const HitShape& hit, Point place);

Rect bounds(const HitShape& hit);

/// The hash of these primitives, used as a layer's key; equal primitives have the same hash on every platform.
std::uint64_t layerKey(const std::vector<Primitive>& primitives);

} // namespace scene
