// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/MessageGlyph.h"

#include <cmath>

// The shapes of messages, in design coordinates: 28 high, moving to the right.

namespace scene {

namespace {

/// A capsule shows at most this many entries; if there are more, the last cell says so.
constexpr std::size_t kMostCells = 4;

std::size_t cellsOf(const MessageFact& message) { return std::min(message.entries.size(), kMostCells); }

/// From one entry in a capsule to the next. The last has the highest term.
double cellStep(const MessageFact& message) { return message.entries.empty() || message.entries.back() < 10 ? 17 : 24; }

double capsuleWidth(const MessageFact& message) {
    return cellStep(message) * static_cast<double>(cellsOf(message)) + 10;
}

/// Half the length in design coordinates, measured on the longer side.
double plainReach(const MessageFact& message) {
    switch (message.shape) {
    case MessageShape::appendEntries:
        return capsuleWidth(message) / 2 + 13;
    case MessageShape::heartbeat:
    case MessageShape::requestVote:
    case MessageShape::preVote:
    case MessageShape::timeoutNow:
        return 18;
    case MessageShape::installSnapshot:
        return 20;
    case MessageShape::readIndex:
    case MessageShape::client:
    case MessageShape::granted:
    case MessageShape::denied:
    case MessageShape::undecided:
        break;
    }
    return 19;
}

/// Draws in design coordinates, then rotates, scales and moves.
class Turned {
public:
    Turned(Sketch& sketch, const MessageFact& message, const MessagePose& pose)
        : sketch_(sketch)
        , theme_(sketch.theme())
        , message_(message)
        , colors_(message.isClients ? TermColors{theme_.stage, theme_.ink, theme_.soft} : theme_.term(message.term))
        , pose_(pose)
        , scale_(pose.height / kGlyphHeight)
        , along_{std::cos(pose.angle), std::sin(pose.angle)} {}

    void draw() const {
        switch (message_.shape) {
        case MessageShape::heartbeat:
            return heartbeat();
        case MessageShape::appendEntries:
            return pose_.uprightWidth > 0 ? uprightEntries() : appendEntries();
        case MessageShape::requestVote:
            return tag(true, "?");
        case MessageShape::preVote:
            return tag(false, "?");
        case MessageShape::timeoutNow:
            return tag(true, "!");
        case MessageShape::installSnapshot:
            return stack();
        case MessageShape::readIndex:
            return square("R");
        case MessageShape::client:
            return square(">");
        case MessageShape::granted:
            ring(colors_.line);
            return sketch_.tick(pose_.center, 5.6 * scale_, stroke(theme_.ink, 2.6));
        case MessageShape::denied:
            ring(theme_.danger);
            return sketch_.cross(pose_.center, 4.8 * scale_, stroke(theme_.danger, 2.8));
        case MessageShape::undecided:
            ring(colors_.line);
            return sign("?", theme_.ink);
        }
    }

private:
    Point at(double x, double y) const { return pose_.center + (along_ * x + turned(along_) * y) * scale_; }
    Stroke stroke(Color color, double width) const { return {color, width * scale_, {}}; }
    Color edge() const { return theme_.outlined ? theme_.ink : colors_.line; }

    void box(double x, double y, double width, double height, double radius, Color fill, Stroke rim = {}) const {
        const Point middle = at(x + width / 2, y + height / 2);
        sketch_.box(around(middle, width * scale_, height * scale_), radius * scale_, fill, rim, pose_.angle);
    }
    void arrow(double x, double y) const {
        sketch_.polyline({at(x, -y), at(x + y * 1.1, 0), at(x, y)}, stroke(edge(), 2.5));
    }
    /// Shows the way of a shape that has no direction of its own.
    void tip(Color color, double end = 19) const {
        sketch_.polygon({at(end - 10, -8), at(end, 0), at(end - 10, 8)}, color);
    }
    void write(Point center, std::string_view text, Color color) const {
        if (kGlyphText * scale_ >= pose_.leastText - 1e-6)
            sketch_.centeredText(center, text, {kGlyphText * scale_, Weight::bold}, color);
    }
    void sign(std::string_view text, Color color) const { write(pose_.center, text, color); }
    /// One entry in a capsule. The last of several cells has dots if more entries follow.
    void entry(std::size_t position, std::size_t cells, const Rect& place, double angle) const {
        if (position > 0 && position + 1 == cells && message_.entries.size() > cells) {
            for (const double dot : {-4.5, 0.0, 4.5})
                sketch_.disc(place.center() + Point{dot * scale_, 0}, 1.7 * scale_, theme_.ink);
            return;
        }
        const raft::Term term = message_.entries[position];
        const TermColors& colors = theme_.term(term);
        sketch_.box(place, 3 * scale_, colors.fill, {}, angle);
        if (message_.areTermsShown && term > 0 && term < 100)
            write(place.center(), std::to_string(term), colors.ink);
    }
    void uprightEntries() const {
        const double step = cellStep(message_) * scale_;
        const double rim = 8 * scale_;
        const auto cells =
            std::min(cellsOf(message_), static_cast<std::size_t>(std::max(1.0, (pose_.uprightWidth - rim) / step)));
        const Rect capsule = around(pose_.center, step * static_cast<double>(cells) + rim, 26 * scale_);
        tip(edge(), 21);
        sketch_.box(capsule, 6 * scale_, theme_.stage, stroke(edge(), 2));
        for (std::size_t i = 0; i < cells; ++i) {
            const Point center{capsule.x + rim / 2 + step * (static_cast<double>(i) + 0.5), pose_.center.y};
            entry(i, cells, around(center, step - scale_, 19 * scale_), 0);
        }
    }

    void heartbeat() const {
        sketch_.disc(at(-3, 0), 8 * scale_, colors_.fill, stroke(edge(), 1));
        arrow(9, 6);
    }
    void appendEntries() const {
        const std::size_t cells = cellsOf(message_);
        const double width = capsuleWidth(message_);
        box(-width / 2 - 4, -14, width, 28, 8, theme_.stage, stroke(edge(), 2.4));
        for (std::size_t i = 0; i < cells; ++i) {
            const double step = cellStep(message_);
            const Point center = at(1 - width / 2 + step * (static_cast<double>(i) + 0.5), 0);
            entry(i, cells, around(center, (step - 1) * scale_, 21 * scale_), pose_.angle);
        }
        arrow(width / 2 + 1.5, 6.5);
    }
    void tag(bool filled, std::string_view what) const {
        sketch_.polygon({at(-16, -14), at(5, -14), at(18, 0), at(5, 14), at(-16, 14)},
                        filled ? colors_.fill : theme_.stage, stroke(edge(), filled ? 1.4 : 2.4));
        sign(what, filled ? colors_.ink : theme_.ink);
    }
    void stack() const {
        if (pose_.uprightWidth > 0)
            return uprightStack();
        for (const double shift : {-6.0, 0.0, 6.0})
            box(-14 + shift, -14, 16, 28, 4, colors_.fill, stroke(theme_.stage, 1.6));
        arrow(11, 6.5);
    }
    /// On a lane, it stands like the snapshot in a log. Its own arrow would get in the way of the lane's.
    void uprightStack() const {
        tip(edge());
        for (const double shift : {-5.5, 0.0, 5.5})
            sketch_.box(around(pose_.center + Point{shift * scale_, 0}, 15 * scale_, 23 * scale_), 3.5 * scale_,
                        colors_.fill, stroke(theme_.stage, 1.6));
    }
    void square(std::string_view what) const {
        tip(edge());
        box(-12, -12, 24, 24, 7, theme_.stage, stroke(edge(), 2.4));
        sign(what, theme_.ink);
    }
    /// A vote has the outline of the request that it answers.
    void ring(Color color) const {
        if (message_.isVote)
            return sketch_.polygon({at(-12, -11.5), at(6, -11.5), at(17, 0), at(6, 11.5), at(-12, 11.5)}, theme_.stage,
                                   stroke(color, 2.4));
        tip(color);
        sketch_.disc(pose_.center, 11.5 * scale_, theme_.stage, stroke(color, 2.4));
    }

    Sketch& sketch_;
    const Theme& theme_;
    const MessageFact& message_;
    /// The colours of the message's term; messages to and from clients have neutral ones.
    TermColors colors_;
    const MessagePose& pose_;
    double scale_;
    Point along_;
};

} // namespace

double glyphReach(const MessageFact& message, double height) { return plainReach(message) * height / kGlyphHeight; }

void drawMessage(Sketch& sketch, const MessageFact& message, const MessagePose& pose) {
    Turned(sketch, message, pose).draw();
    if (message.isDelayed)
        sketch.hourglass(pose.center + Point{-0.5, -0.6} * pose.height, 0.36 * pose.height);
}

} // namespace scene
