// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/SheetParts.h"

#include "widgets/scene/panels/Sentence.h"
#include "widgets/scene/picture/Sketch.h"

#include <algorithm>
#include <array>
#include <cmath>

// Lines of text in boxes, and icons on buttons.

namespace scene {

static constexpr double kSide = 16;
static constexpr double kLine = 1.34;

Picture titleLine(const std::string& title, const std::string& note, double textScale, const Canvas& canvas) {
    Sketch words(canvas.theme, canvas.measure);
    const Font small{kSmallestText * textScale, Weight::regular};
    const double middle = canvas.size.height / 2 + 2;
    const double right = canvas.size.width - kSide;
    // A long title becomes smaller before it is cut short.
    constexpr double kLarge = 19;
    constexpr double kLeast = 14;
    const double room = right - kSide;
    const double whole = canvas.measure.width(title, {kLarge * textScale, Weight::bold}) + 1;
    const Font large{std::clamp(kLarge * room / whole, kLeast, kLarge) * textScale, Weight::bold};
    const std::string shown = elided(canvas.measure, title, large, room);
    words.text({kSide, middle + kCapHeight * large.size / 2}, shown, large, canvas.theme.ink);
    if (kSide + canvas.measure.width(shown, large) + 2 * kSide + canvas.measure.width(note, small) <= right)
        words.text({right, middle + kCapHeight * large.size / 2}, note, small, canvas.theme.soft, Anchor::right);
    return {canvas.size, canvas.theme.stage, {std::move(words).layer(LayerKind::words, true)}, {}};
}

namespace {

class ListPainter {
public:
    ListPainter(double textScale, const Canvas& canvas) : unit_(textScale), canvas_(canvas) {}

    Picture picture(const std::vector<TimelineBookmark>& captions, std::optional<std::size_t> present,
                    const std::string& hint) {
        std::vector<Item> items;
        items.reserve(captions.size());
        for (const TimelineBookmark& each : captions)
            items.push_back(itemOf(each));
        std::size_t first = firstShown(items, present.value_or(0));
        double y = kTop * unit_;
        for (; first < items.size() && y + items[first].height <= canvas_.size.height; ++first) {
            draw(items[first], first, first == present, y);
            y += items[first].height;
        }
        if (first == items.size())
            drawHint(hint, y + 10 * unit_);
        boxes_.show({});
        boxes_.line({0.5, 8}, {0.5, canvas_.size.height - 8}, {canvas_.theme.track, 1, {}});
        return {canvas_.size,
                canvas_.theme.stage,
                {std::move(boxes_).layer(LayerKind::bodies, true), std::move(words_).layer(LayerKind::words, true)},
                std::move(hits_)};
    }

private:
    struct Item {
        std::vector<std::string> lines;
        std::string time;
        double height = 0;
    };
    static constexpr double kTop = 6;
    static constexpr double kPadding = 8;

    [[nodiscard]] Font bold() const { return {14 * unit_, Weight::semiBold}; }
    [[nodiscard]] Font quiet() const { return {kSmallestText * unit_, Weight::regular}; }
    [[nodiscard]] double room() const { return canvas_.size.width - 2 * kSide - 8; }

    Item itemOf(const TimelineBookmark& caption) const {
        Item item{wrapped(canvas_.measure, caption.caption, bold(), room(), 3),
                  canvas_.words.say({QT_TRANSLATE_NOOP("text", "%1 s"), {secondsText(caption.time, 1'000)}}), 0};
        item.height =
            2 * kPadding * unit_ + kLine * (bold().size * static_cast<double>(item.lines.size()) + quiet().size);
        return item;
    }

    /// The first item to show, so that the present one and, where possible, the one after it are visible.
    std::size_t firstShown(const std::vector<Item>& items, std::size_t present) const {
        std::size_t first = 0;
        const auto heightTo = [&](std::size_t last) {
            double sum = kTop * unit_;
            for (std::size_t i = first; i <= last && i < items.size(); ++i)
                sum += items[i].height;
            return sum;
        };
        while (first < present && heightTo(present + 1) > canvas_.size.height)
            ++first;
        return first;
    }

    void draw(const Item& item, std::size_t number, bool isPresent, double top) {
        const Rect place{8, top, canvas_.size.width - 16, item.height};
        boxes_.show(captionId(number));
        words_.show(captionId(number));
        if (isPresent)
            boxes_.box(place, 6 * unit_, faded(canvas_.theme.accent, 0.16));
        const double end = write(item.lines, bold(), canvas_.theme.ink, top + kPadding * unit_);
        write({item.time}, quiet(), canvas_.theme.soft, end);
        hits_.push_back({hitArea(place), kPartRank, captionId(number)});
    }

    void drawHint(const std::string& hint, double y) {
        words_.show({Subject::hint, 0, 0, 0});
        const std::vector<std::string> lines = wrapped(canvas_.measure, hint, quiet(), room(), 5);
        if (y + kLine * quiet().size * static_cast<double>(lines.size()) <= canvas_.size.height)
            write(lines, quiet(), canvas_.theme.soft, y);
    }

    /// Writes lines from `y` down, and returns where they end.
    double write(const std::vector<std::string>& lines, Font font, Color color, double y) {
        return words_.lines({kSide + 4, y}, lines, font, color, kLine * font.size,
                            (kLine + kCapHeight) / 2 * font.size);
    }

    double unit_;
    const Canvas& canvas_;
    Sketch boxes_{canvas_.theme, canvas_.measure};
    Sketch words_{canvas_.theme, canvas_.measure};
    std::vector<HitShape> hits_;
};

/// Draws a sign in a square of 16 units around `middle`.
class SignPainter {
public:
    SignPainter(Sketch& sketch, Point middle, double unit, Color color)
        : sketch_(sketch)
        , corner_(middle - Point{8 * unit, 8 * unit})
        , unit_(unit)
        , color_(color) {}

    void draw(Control control, const ControlState& state) {
        if (control == Control::layout) {
            if (state.layout == Layout::rows)
                servers();
            else
                rows();
        } else if (control == Control::back) {
            triangle(2, 9.5);
            bar(11.3, 2.2);
        } else if (control == Control::forward) {
            bar(2.5, 2.2);
            triangle(14, 6.5);
        } else if (state.isPlaying) {
            bar(3.5, 3);
            bar(9.5, 3);
        } else {
            triangle(13.5, 4);
        }
    }

private:
    [[nodiscard]] Point at(double x, double y) const { return corner_ + Point{x, y} * unit_; }
    void triangle(double tip, double base) { sketch_.polygon({at(base, 3), at(tip, 8), at(base, 13)}, color_); }
    /// Three rows of entries.
    void rows() {
        for (const double top : {2.5, 6.6, 10.7}) {
            for (const double left : {1.0, 6.0, 11.0}) {
                const Point corner = at(left, top);
                if (top < 10 || left < 10)
                    sketch_.box({corner.x, corner.y, 4 * unit_, 3 * unit_}, 0.6 * unit_, color_);
            }
        }
    }
    /// Three servers.
    void servers() {
        for (const Point place : {at(8, 3.5), at(3.4, 11.5), at(12.6, 11.5)})
            sketch_.disc(place, 2.9 * unit_, color_);
    }
    void bar(double left, double width) {
        const Point corner = at(left, 3);
        sketch_.box({corner.x, corner.y, width * unit_, 10 * unit_}, 0.8 * unit_, color_);
    }

    Sketch& sketch_;
    Point corner_;
    double unit_;
    Color color_;
};

} // namespace

Picture captionList(const std::vector<TimelineBookmark>& captions, std::optional<std::size_t> present,
                    const std::string& hint, double textScale, const Canvas& canvas) {
    return ListPainter(textScale, canvas).picture(captions, present, hint);
}

std::string speedFactor(double speed, const Words& words) {
    const double factor = std::max(speed, 1 / speed);
    const long long tenths = std::llround(10 * factor);
    if (tenths >= 100 || tenths % 10 == 0)
        return std::to_string(std::llround(factor));
    return words.figure(raft::asFigure(std::to_string(tenths / 10) + "." + std::to_string(tenths % 10)));
}

std::string speedLabel(double speed, const Words& words) {
    const std::string factor = speedFactor(speed, words);
    return speed < 1 && factor != "1" ? "1/" + factor : factor + "×";
}

Picture controls(const ControlState& state, double textScale, const Canvas& canvas) {
    constexpr double kGap = 8;
    constexpr double kTallestButton = 46;
    Sketch sketch(canvas.theme, canvas.measure);
    std::vector<HitShape> hits;
    const double height = std::min(kTallestButton * textScale, canvas.size.height - 2 * kGap);
    std::vector<Control> shown{Control::back, Control::play, Control::forward, Control::layout};
    if (state.speed)
        shown.push_back(Control::speed);
    const double top = canvas.size.height - (std::min(canvas.size.height, kControlsRow * textScale) + height) / 2;
    const auto count = static_cast<double>(shown.size());
    const double gaps = (count - 1) * kGap;
    const double width = (canvas.size.width - kSide - gaps) / count;
    double left = canvas.size.width > count * (kTallestButton * textScale + 20) ? kSide : kSide / 2;
    const double each = (canvas.size.width - left - kSide - gaps) / count;
    for (const Control control : shown) {
        const Rect place{left, top, std::min(width, each), height};
        const bool isMain = control == Control::play;
        sketch.show(controlId(control));
        sketch.box(place, 7 * textScale, isMain ? canvas.theme.accent : canvas.theme.panel,
                   isMain ? Stroke{} : Stroke{canvas.theme.line, 1, {}});
        const Color ink = isMain ? canvas.theme.accentInk : canvas.theme.ink;
        if (control == Control::speed && state.speed)
            sketch.centeredText(place.center(), speedLabel(*state.speed, canvas.words),
                                {kSmallestText * textScale, Weight::semiBold}, ink);
        else
            SignPainter(sketch, place.center(), height / 16 * 0.5, ink).draw(control, state);
        hits.push_back({hitArea(place), kPartRank, controlId(control)});
        left += place.width + kGap;
    }
    return {canvas.size, canvas.theme.panel, {std::move(sketch).layer(LayerKind::bodies, true)}, std::move(hits)};
}

std::string controlWords(Control control, const ControlState& state, const Words& words) {
    static constexpr std::array kControlWords{
        QT_TRANSLATE_NOOP("text", "One event back"), QT_TRANSLATE_NOOP("text", "Play"),
        QT_TRANSLATE_NOOP("text", "One event forward"), QT_TRANSLATE_NOOP("text", "Show rows")};
    if (control == Control::speed)
        return words.say({QT_TRANSLATE_NOOP("text", "Speed: %1"), {speedLabel(state.speed.value_or(1), words)}});
    if (control == Control::layout && state.layout == Layout::rows)
        return words.say(QT_TRANSLATE_NOOP("text", "Show the ring"));
    if (control == Control::play && state.isPlaying)
        return words.say(QT_TRANSLATE_NOOP("text", "Pause"));
    return words.say(kControlWords[static_cast<std::size_t>(control)]);
}

} // namespace scene
