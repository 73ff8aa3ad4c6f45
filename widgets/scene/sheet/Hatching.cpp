// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Sheet.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <utility>

// Makes sheets for monochrome printers and readers. Patterns consist of separate lines, because not every format and
// program supports pattern fills.

namespace scene {

namespace {

/// The lines over one grey: their angles in degrees, and whether they are rows of dots.
struct Hatch {
    std::vector<double> angles{};
    bool isDotted = false;
};

/// In the order of `Theme::terms`. Light greys, which are hard to tell apart, have patterns.
const std::array<Hatch, kTermColors> kHatches{
    {{}, {}, {{-45}}, {}, {}, {}, {{0}}, {{0}, true}, {{90}}, {{45}}, {{0, 90}}, {{-45, 45}}}};

constexpr double kHatchStep = 5.5;
constexpr double kHatchLine = 0.8;
constexpr double kHatchDot = 2;

/// A box with round corners, rotated by `angle`. A disc is such a box whose corners meet.
struct Area {
    Point center;
    double halfWidth = 0;
    double halfHeight = 0;
    double radius = 0;
    double angle = 0;

    [[nodiscard]] double reach() const { return std::hypot(halfWidth, halfHeight); }
    /// How far a point is outside; negative inside. Along any line, it falls and then rises.
    [[nodiscard]] double outside(Point place) const {
        const Point from = place - center;
        const double x = std::abs(from.x * std::cos(angle) + from.y * std::sin(angle)) - halfWidth + radius;
        const double y = std::abs(from.y * std::cos(angle) - from.x * std::sin(angle)) - halfHeight + radius;
        return std::hypot(std::max(x, 0.0), std::max(y, 0.0)) + std::min(std::max(x, y), 0.0) - radius;
    }
};

std::optional<Area> areaOf(const Shape& shape) {
    if (const auto* disc = std::get_if<Disc>(&shape))
        return Area{disc->center, disc->radius, disc->radius, disc->radius};
    if (const auto* box = std::get_if<Box>(&shape)) {
        const double least = std::min(box->rect.width, box->rect.height) / 2;
        return Area{box->rect.center(), box->rect.width / 2, box->rect.height / 2, std::min(box->radius, least),
                    box->angle};
    }
    return std::nullopt;
}

/// The part of the line through `middle` that is inside the area and at least `margin` away from its edge, if any:
/// where it begins and ends, measured from `middle`.
std::optional<std::pair<double, double>> inside(const Area& area, Point middle, Point along, double margin) {
    constexpr int kHalvings = 24;
    const auto outside = [&](double at) { return area.outside(middle + along * at) + margin; };
    double low = -area.reach();
    double high = area.reach();
    for (int i = 0; i < 2 * kHalvings; ++i) {
        const double third = (high - low) / 3;
        if (outside(low + third) < outside(high - third))
            high -= third;
        else
            low += third;
    }
    const double deepest = (low + high) / 2;
    if (outside(deepest) >= 0)
        return std::nullopt;
    const auto edge = [&](double out) {
        double in = deepest;
        for (int i = 0; i < kHalvings; ++i) {
            const double half = (in + out) / 2;
            (outside(half) < 0 ? in : out) = half;
        }
        return in;
    };
    return std::pair(edge(-area.reach() - 1), edge(area.reach() + 1));
}

/// Redraws the shapes of one part with patterns.
class Hatcher {
public:
    explicit Hatcher(const Theme& theme) : theme_(theme) {}

    void hatch(Layer& layer) {
        std::vector<Primitive> before = std::move(layer.primitives);
        done_.clear();
        for (Primitive& each : before) {
            if (const auto* text = std::get_if<Text>(&each.shape))
                clearBehind(*text, each);
            const auto area = each.fill.visible() ? areaOf(each.shape) : std::nullopt;
            const Color fill = each.fill;
            const Id id = each.id;
            const Stroke rim = std::exchange(each.stroke, {});
            const Shape shape = each.shape;
            done_.push_back(std::move(each));
            const bool isHatched = area && draw(*area, fill, id);
            if (area)
                areas_.push_back({*area, fill, isHatched});
            // The outline goes over the pattern.
            if (rim.visible() && isHatched)
                done_.push_back({shape, {}, rim, id});
            else
                done_.back().stroke = rim;
        }
        layer.primitives = std::move(done_);
        layer.key = layerKey(layer.primitives);
    }

private:
    struct Filled {
        Area area;
        Color fill;
        bool isHatched = false;
    };

    /// Draws the pattern of the term with this grey, faint where the grey is; false if it has none.
    bool draw(const Area& area, Color fill, const Id& id) {
        for (std::size_t term = 0; term < kTermColors; ++term) {
            const Color grey = theme_.terms[term].fill;
            if (grey.red != fill.red || grey.green != fill.green || grey.blue != fill.blue)
                continue;
            const Hatch& hatch = kHatches[term];
            const Color color = faded(theme_.soft, fill.alpha / 255.0);
            const Stroke stroke =
                hatch.isDotted ? Stroke{color, kHatchDot, {0, kHatchStep}} : Stroke{color, kHatchLine, {}};
            for (const double degrees : hatch.angles) {
                const double angle = degrees * std::numbers::pi / 180;
                const Point along{std::cos(angle), std::sin(angle)};
                const double most = std::floor(area.reach() / kHatchStep) * kHatchStep;
                for (double off = -most; off <= most; off += kHatchStep) {
                    const Point middle = area.center + turned(along) * off;
                    const auto line = inside(area, middle, along, stroke.width);
                    if (!line)
                        continue;
                    // Align the dots of all rows.
                    const double begin =
                        hatch.isDotted ? std::ceil(line->first / kHatchStep) * kHatchStep : line->first;
                    if (begin < line->second)
                        done_.push_back(
                            {Polyline{{middle + along * begin, middle + along * line->second}, false}, {}, stroke, id});
                }
            }
            return !hatch.angles.empty();
        }
        return false;
    }

    /// Covers the pattern behind a text.
    void clearBehind(const Text& text, const Primitive& primitive) {
        const double middle = text.origin.y - kCapHeight * text.font.size / 2;
        const Point center{text.origin.x + text.width / 2, middle};
        const auto under = std::find_if(areas_.rbegin(), areas_.rend(),
                                        [center](const Filled& each) { return each.area.outside(center) < 0; });
        if (under == areas_.rend() || !under->isHatched)
            return;
        done_.push_back({Box{around(center, text.width + 4, text.font.size), 3, 0},
                         blended(under->fill, theme_.stage),
                         {},
                         primitive.id});
    }

    const Theme& theme_;
    std::vector<Filled> areas_;
    std::vector<Primitive> done_;
};

} // namespace

Picture hatched(Picture picture, const Theme& theme) {
    if (theme.kind != ThemeKind::paper)
        return picture;
    Hatcher hatcher(theme);
    for (Layer& layer : picture.layers)
        hatcher.hatch(layer);
    return picture;
}

} // namespace scene
