// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Svg.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

// One element for each shape. Attributes rather than styles, since a page's policy can forbid styles.

namespace scene {

std::string escaped(const std::string& text) {
    std::string result;
    for (const char letter : text) {
        switch (letter) {
        case '&':
            result += "&amp;";
            break;
        case '<':
            result += "&lt;";
            break;
        case '>':
            result += "&gt;";
            break;
        case '"':
            result += "&quot;";
            break;
        default:
            // XML does not allow control characters.
            result += static_cast<unsigned char>(letter) < 0x20 && letter != '\n' ? ' ' : letter;
            // Nor U+FFFE and U+FFFF, which become U+FFFD.
            if (result.ends_with("\xef\xbf\xbe") || result.ends_with("\xef\xbf\xbf"))
                result.back() = '\xbd';
        }
    }
    return result;
}

namespace {

/// Two decimals are finer than the eye can see.
std::string number(double value) {
    const auto parts = static_cast<std::int64_t>(std::llround(value * 100));
    return (parts < 0 ? "-" : "") + raft::decimalText(static_cast<std::uint64_t>(std::abs(parts)), 100);
}

std::string attribute(const char* name, double value) { return std::string(" ") + name + "=\"" + number(value) + "\""; }

std::string pair(Point point) { return number(point.x) + " " + number(point.y); }

/// A colour as the attribute `name`, with its opacity beside it.
std::string color(const char* name, Color color) {
    constexpr std::string_view kDigits = "0123456789abcdef";
    std::string text = std::string(" ") + name + "=\"#";
    for (const std::uint8_t part : {color.red, color.green, color.blue}) {
        text += kDigits[part >> 4U];
        text += kDigits[part & 15U];
    }
    text += '"';
    return color.alpha == 255 ? text : text + attribute((std::string(name) + "-opacity").c_str(), color.alpha / 255.0);
}

/// Writes the shapes of one part.
class Writer {
public:
    Writer(std::string& text, const SvgWords& words) : text_(text), words_(words) {}

    void write(const Primitive& primitive) {
        primitive_ = &primitive;
        std::visit(*this, primitive.shape);
    }

    void operator()(const Disc& disc) {
        text_ += "<circle" + attribute("cx", disc.center.x) + attribute("cy", disc.center.y) +
                 attribute("r", disc.radius) + paint() + "/>";
    }
    void operator()(const Arc& arc) {
        const auto at = [&](double angle) { return arc.center + Point{std::cos(angle), std::sin(angle)} * arc.radius; };
        const std::string radii = "A" + number(arc.radius) + " " + number(arc.radius) + " 0 0 1 ";
        // Two halves, because an arc of more than half a turn would need another flag.
        path("M" + pair(at(arc.start)) + radii + pair(at(arc.start + arc.sweep / 2)) + radii +
             pair(at(arc.start + arc.sweep)));
    }
    void operator()(const Polyline& line) {
        std::string steps;
        for (const Point& point : line.points)
            steps += (steps.empty() ? "M" : "L") + pair(point);
        path(steps + (line.closed ? "Z" : ""));
    }
    void operator()(const Curve& curve) {
        path("M" + pair(curve.points[0]) + "C" + pair(curve.points[1]) + " " + pair(curve.points[2]) + " " +
             pair(curve.points[3]));
    }
    void operator()(const Box& box) {
        text_ += "<rect" + attribute("x", box.rect.x) + attribute("y", box.rect.y) +
                 attribute("width", box.rect.width) + attribute("height", box.rect.height);
        if (box.radius > 0)
            text_ += attribute("rx", box.radius);
        if (box.angle != 0) {
            const Point center = box.rect.center();
            text_ += " transform=\"rotate(" + number(box.angle * 57.29577951308232) + " " + pair(center) + ")\"";
        }
        text_ += paint() + "/>";
    }
    void operator()(const Text& text) {
        if (words_.outline) {
            text_ += "<path aria-label=\"" + escaped(text.text) + "\" d=\"" + words_.outline(text) + "\"" +
                     color("fill", primitive_->fill) + "/>";
            return;
        }
        static constexpr std::array kWeights{"400", "500", "600", "700"};
        static constexpr std::array kAnchors{"", " text-anchor=\"middle\"", " text-anchor=\"end\""};
        // Anchor the text so that it stays in place if it is edited.
        const double before = text.anchor == Anchor::left     ? 0
                              : text.anchor == Anchor::middle ? text.width / 2
                                                              : text.width;
        text_ += "<text" + attribute("x", text.origin.x + before) + attribute("y", text.origin.y) +
                 attribute("font-size", text.font.size) + " font-weight=\"" +
                 kWeights[static_cast<std::size_t>(text.font.weight)] + "\"" +
                 kAnchors[static_cast<std::size_t>(text.anchor)] + color("fill", primitive_->fill) + ">" +
                 escaped(text.text) + "</text>";
    }

private:
    void path(const std::string& steps) { text_ += "<path d=\"" + steps + "\"" + paint() + "/>"; }

    /// The attributes for fill and outline, if they are visible.
    [[nodiscard]] std::string paint() const {
        std::string text;
        if (primitive_->fill.visible())
            text += color("fill", primitive_->fill);
        const Stroke& stroke = primitive_->stroke;
        if (!stroke.visible())
            return text;
        text += color("stroke", stroke.color) + attribute("stroke-width", stroke.width);
        if (stroke.dash[1] <= 0)
            return text;
        // Qt draws no dot for a dash without length.
        constexpr double kDotLength = 0.01;
        text +=
            " stroke-dasharray=\"" + number(std::max(kDotLength, stroke.dash[0])) + " " + number(stroke.dash[1]) + "\"";
        return stroke.dash[0] > 0 ? text + " stroke-linecap=\"butt\"" : text;
    }

    std::string& text_;
    const SvgWords& words_;
    const Primitive* primitive_ = nullptr;
};

/// Gives every group an id of its own.
class Ids {
public:
    explicit Ids(const SvgWords& words) : words_(words) {}

    /// The attribute for this thing; empty if it has no name.
    std::string attributeOf(const Sheet::Hit& hit) {
        std::string name = words_.idOf ? words_.idOf(hit) : std::string();
        if (name.empty())
            return {};
        const int number = ++used_[name];
        if (number > 1)
            name += "-" + raft::number(number);
        return " id=\"" + escaped(name) + "\"";
    }

private:
    const SvgWords& words_;
    std::map<std::string, int> used_;
};

std::string rectOf(Size size) { return "<rect" + attribute("width", size.width) + attribute("height", size.height); }

bool sticksOut(const Picture& picture) {
    const Rect whole = Rect{0, 0, picture.size.width, picture.size.height}.grown(1);
    return std::any_of(picture.layers.begin(), picture.layers.end(), [&whole](const Layer& layer) {
        return std::any_of(layer.primitives.begin(), layer.primitives.end(),
                           [&whole](const Primitive& each) { return !whole.contains(bounds(each)); });
    });
}

/// Writes a part as a group. Qt and office programs misplace a nested `<svg>`, or leave it out.
void writePart(const PlacedPicture& placed, const SvgWords& words, Ids& ids, std::string& text) {
    const Picture& picture = placed.picture;
    const Size size{placed.place.width, placed.place.height};
    std::string clip;
    if (sticksOut(picture)) {
        // Several pictures can share a page, so one name must always mean the same rectangle.
        const std::string name = "clip-" + raft::number(static_cast<int>(placed.part)) + "-" + number(size.width) +
                                 "x" + number(size.height);
        text += "\n<defs><clipPath id=\"" + name + "\">" + rectOf(size) + "/></clipPath></defs>";
        clip = " clip-path=\"url(#" + name + ")\"";
    }
    text += "\n<g" + ids.attributeOf({placed.part, {}}) + " transform=\"translate(" +
            pair({placed.place.x, placed.place.y}) + ")\"" + clip + ">";
    text += rectOf(size) + color("fill", picture.ground) + "/>";
    Writer writer(text, words);
    for (const Layer& layer : picture.layers) {
        for (std::size_t at = 0; at < layer.primitives.size();) {
            const Id id = layer.primitives[at].id;
            const bool isThing = id != Id{};
            const std::string name = words.describe && isThing ? words.describe({placed.part, id}) : std::string();
            const std::string own = isThing ? ids.attributeOf({placed.part, id}) : std::string();
            const bool isGroup = !name.empty() || !own.empty();
            if (isGroup)
                text += "<g" + own + ">" + (name.empty() ? "" : "<title>" + escaped(name) + "</title>");
            for (; at < layer.primitives.size() && layer.primitives[at].id == id; ++at)
                writer.write(layer.primitives[at]);
            if (isGroup)
                text += "</g>";
        }
    }
    text += "</g>";
}

} // namespace

std::string svg(const Sheet& sheet, const SvgWords& words, const std::optional<Size>& size, const std::string& unit) {
    std::string text = "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + number(sheet.size.width) + " " +
                       number(sheet.size.height) + "\"";
    if (size)
        text += " width=\"" + number(size->width) + unit + "\" height=\"" + number(size->height) + unit + "\"";
    text += " role=\"img\" font-family=\"'Inter Tabular',Inter,system-ui,'Noto Sans CJK SC','PingFang SC',"
            "'Microsoft YaHei',sans-serif\" fill=\"none\" "
            "stroke-linecap=\"round\" stroke-linejoin=\"round\" font-kerning=\"none\">";
    if (!words.title.empty())
        text += "<title>" + escaped(words.title) + "</title>";
    if (!words.style.empty())
        text += "<style>" + words.style + "</style>";
    text += rectOf(sheet.size) + color("fill", sheet.ground) + "/>";
    Ids ids(words);
    for (const PlacedPicture& placed : sheet.parts)
        writePart(placed, words, ids, text);
    return text + "\n</svg>";
}

} // namespace scene
