// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/MessageKey.h"

#include "widgets/scene/stage/LinkGlyph.h"

namespace scene {

/// The width of a sample with the gap after it, and the height of a line, relative to a message.
static constexpr double kKeySample = 1.45;
static constexpr double kKeyLine = 1.04;

static raft::Text kindOf(const MessageFact& message) {
    if (message.isLost)
        return message.meetsOneWayCut ? QT_TRANSLATE_NOOP("text", "cut in this direction")
                                      : QT_TRANSLATE_NOOP("text", "lost message");
    if (message.isDelayed)
        return kDelayedMessage;
    switch (message.shape) {
    case MessageShape::requestVote:
        return "RequestVote";
    case MessageShape::preVote:
        return "PreVote";
    case MessageShape::appendEntries:
        return "AppendEntries";
    case MessageShape::heartbeat:
        return QT_TRANSLATE_NOOP("text", "heartbeat");
    case MessageShape::installSnapshot:
        return "InstallSnapshot";
    case MessageShape::timeoutNow:
        return "TimeoutNow";
    case MessageShape::readIndex:
        return "ReadIndex";
    case MessageShape::client:
        return QT_TRANSLATE_NOOP("text", "client's request");
    case MessageShape::granted:
        return message.isVote ? QT_TRANSLATE_NOOP("text", "vote granted") : QT_TRANSLATE_NOOP("text", "reply: success");
    case MessageShape::denied:
        return message.isVote ? QT_TRANSLATE_NOOP("text", "vote denied") : QT_TRANSLATE_NOOP("text", "reply: refused");
    case MessageShape::undecided:
        break;
    }
    return QT_TRANSLATE_NOOP("text", "reply: unknown");
}

MessageKey::MessageKey(const std::vector<MessageFact>& messages, double fontSize, const Canvas& canvas)
    : font_{fontSize, Weight::regular}
    , glyph_(fontSize * kGlyphHeight / kGlyphText) {
    // Where room is short, the last items are left out. A heartbeat is guessed more easily than a red cross.
    const auto order = [](const MessageFact& each) {
        return std::tuple(!each.isDelayed, each.shape == MessageShape::heartbeat && !each.isLost, each.isLost,
                          each.shape, each.isVote);
    };
    const auto add = [&](const MessageFact& sample) {
        const std::string name = canvas.words.say(kindOf(sample));
        if (std::none_of(items_.begin(), items_.end(), [&](const Item& each) { return each.name == name; }))
            items_.push_back({sample, name, kKeySample * glyph_ + canvas.measure.width(name, font_)});
    };
    for (MessageFact message : messages) {
        if (message.isLost)
            add(message);
        message.isLost = false;
        if (message.isDelayed)
            add(message);
        message.isDelayed = false;
        message.entries.resize(std::min<std::size_t>(message.entries.size(), 1));
        add(message);
    }
    std::sort(items_.begin(), items_.end(),
              [&order](const Item& a, const Item& b) { return order(a.sample) < order(b.sample); });
}

double MessageKey::lineHeight(double fontSize) { return kKeyLine * fontSize * kGlyphHeight / kGlyphText; }

Size MessageKey::size() const {
    Size all{0, static_cast<double>(items_.size()) * kKeyLine * glyph_};
    for (const Item& item : items_)
        all.width = std::max(all.width, item.width);
    return all;
}

void MessageKey::draw(Sketch& sketch, const Rect& place) const {
    const Rect room = place.grown(0.01);
    Rect next{place.x, place.y, 0, kKeyLine * glyph_};
    sketch.show({});
    for (const Item& item : items_) {
        next.width = item.width;
        if (next.right() > room.right())
            next = {place.x, next.bottom(), next.width, next.height};
        if (!room.contains(next))
            return;
        const Point left{next.x, next.center().y};
        const Point center = left + Point{0.58 * glyph_, 0};
        if (item.sample.isLost && item.sample.meetsOneWayCut)
            drawOneWaySign(sketch, center + Point{0.4 * glyph_, 0}, {0.2 * glyph_, 0},
                           {sketch.theme().danger, 0.09 * glyph_, {}});
        else if (item.sample.isLost)
            sketch.cross(center, 0.25 * glyph_, {sketch.theme().danger, 0.12 * glyph_, {}});
        else if (item.sample.isDelayed)
            sketch.hourglass(center, 0.36 * glyph_);
        else
            drawMessage(sketch, item.sample, {center, 0, glyph_, font_.size, glyph_});
        sketch.centeredText(left + Point{kKeySample * glyph_, 0}, item.name, font_, sketch.theme().soft, Anchor::left);
        next.x = next.right() + font_.size / 2;
    }
}

} // namespace scene
