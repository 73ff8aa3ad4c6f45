// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Touch.h"

#include "raftcore/values/Text.h"

#include <algorithm>
#include <array>

namespace scene {

/// The shape as large as a finger needs it.
static HitShape widened(HitShape hit) {
    if (auto* disc = std::get_if<Disc>(&hit.shape))
        disc->radius = std::max(disc->radius, kFinger / 2);
    else if (auto* rect = std::get_if<Rect>(&hit.shape))
        *rect = around(rect->center(), std::max(rect->width, kFinger), std::max(rect->height, kFinger));
    else if (auto* band = std::get_if<HitShape::Band>(&hit.shape))
        band->halfWidth = std::max(band->halfWidth, kFinger / 2);
    return hit;
}

/// The thing of a part that a finger touches, among those that count.
template <class Counts>
static std::optional<Sheet::Hit> touched(const PlacedPicture& placed, Point place, const Counts& counts) {
    Picture near;
    for (const HitShape& each : placed.picture.hits) {
        if (counts(each.id.subject))
            near.hits.push_back(widened(each));
    }
    const auto id = near.hitTest(place.x - placed.place.x, place.y - placed.place.y);
    return id ? std::optional(Sheet::Hit{placed.part, *id}) : std::nullopt;
}

/// A message is hit well beyond its glyph, and would take the taps on an entry beside it.
static Id messageOrEntry(const PlacedPicture& placed, Point place, const Id& message, bool isPlaying) {
    const Point inside{place.x - placed.place.x, place.y - placed.place.y};
    Id nearest = message;
    double least = isPlaying ? kFinger : distance(bounds(*placed.picture.hitShape(message)).center(), inside);
    for (const HitShape& each : placed.picture.hits) {
        const double away = distance(bounds(each).center(), inside);
        if (each.id.subject == Subject::entry && reach(each, inside) && away < least) {
            nearest = each.id;
            least = away;
        }
    }
    return nearest;
}

std::optional<Sheet::Hit> tappedAt(const Sheet& sheet, Point place, bool isPlaying) {
    std::optional<Sheet::Hit> hit = sheet.hitTest(place);
    if (!hit || hit->part == Part::strip)
        return hit;
    if (hit->part == Part::stage && hit->id.subject == Subject::message)
        hit->id = messageOrEntry(*sheet.find(hit->part), place, hit->id, isPlaying);
    const Subject below = hit->id.subject;
    const bool isPassing = isPlaying && below == Subject::message;
    if (below != Subject::nothing && below != Subject::link && below != Subject::nextIndex && !isPassing)
        return hit;
    const auto counts = [&](Subject each) {
        if (isPassing)
            return each == Subject::server;
        // Messages are small and many, and would cover the links; the marks of nextIndex would cover the entries.
        return each == Subject::message ? below == Subject::nothing : each != Subject::nextIndex;
    };
    if (const auto found = touched(*sheet.find(hit->part), place, counts))
        return found;
    // A thing at the edge of its part reaches into the next one.
    for (const PlacedPicture& placed : sheet.parts) {
        const bool isOther = below == Subject::nothing && placed.part != hit->part && placed.part != Part::strip;
        if (const auto found = isOther ? touched(placed, place, counts) : std::nullopt)
            return found;
    }
    return hit;
}

std::string forTouch(const std::string& source) {
    // Listed so that they are translated. Each has a twin that says "click".
    static constexpr std::array kTapped{
        QT_TRANSLATE_NOOP("text", "Tap a server to act on it"),
        QT_TRANSLATE_NOOP("text", "Tap the leader, and stop it"),
        QT_TRANSLATE_NOOP("text",
                          "Tap a server and stop it. What happens then becomes a branch of its own; this run stays."),
        QT_TRANSLATE_NOOP("text", "Nothing more happens until you act. Election timers are manual: tap a server and "
                                  "trigger its election timeout."),
        QT_TRANSLATE_NOOP("text", "Tap a server, or type its number."),
        QT_TRANSLATE_NOOP("text", "Tap an entry, or type its index."),
        QT_TRANSLATE_NOOP("text", "Tap %1 and choose “%2”."),
        QT_TRANSLATE_NOOP("text", "Tap the link between %1 and %2, and choose “%3”."),
        QT_TRANSLATE_NOOP("text", "Tap a server or a link to act on it, then let the cluster play."),
        QT_TRANSLATE_NOOP("text", "Find a line about an election, tap its server and its term, and say what they are."),
        QT_TRANSLATE_NOOP("text", "Tap a word to say what it is. The picture changes at once."),
    };
    constexpr std::string_view kEnd = "lick ";
    const std::size_t at = source.find(kEnd);
    if (at == std::string::npos || at == 0)
        return source;
    const std::string tapped =
        source.substr(0, at - 1) + (source[at - 1] == 'C' ? "Tap " : "tap ") + source.substr(at + kEnd.size());
    return std::find(kTapped.begin(), kTapped.end(), tapped) == kTapped.end() ? source : tapped;
}

} // namespace scene
