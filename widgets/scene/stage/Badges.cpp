// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Badges.h"

#include <algorithm>
#include <cmath>
#include <numbers>

// A clock face, a disk filled partly or to the top, a barred circle, two chevrons, and a table; red for what stops a
// server from working.

namespace scene {

namespace {

constexpr double kBadgeInset = 7;
constexpr double kBetween = 8;

bool isTrouble(BadgeKind kind) { return kind == BadgeKind::fullDisk || kind == BadgeKind::blocked; }

/// A clock's speed: "½", "×0.9", "×2".
std::string speedWords(std::uint32_t speed, const Words& words) {
    if (speed * 2 == raft::kTrueSpeed)
        return "½";
    return "×" + words.figure(raft::speedText(speed));
}

/// "+400 ms", "−50 ms".
std::string jumpWords(raft::Time jump, const Words& words) {
    return (jump < 0 ? "−" : "+") +
           words.say({QT_TRANSLATE_NOOP("text", "%1 ms"), {raft::asFigure(raft::milliseconds(std::abs(jump)))}});
}

/// What is blocked: one kind of message, or a direction.
std::string blockedWords(const ServerFact& fact, const Words& words) {
    if (!fact.blockedKind.empty())
        return fact.blockedKind;
    // These follow a sign that forbids them.
    return words.say(fact.blockedOut && fact.blockedIn ? QT_TRANSLATE_NOOP("text", "send, receive")
                     : fact.blockedOut                 ? QT_TRANSLATE_NOOP("text", "send")
                                                       : QT_TRANSLATE_NOOP("text", "receive"));
}

double widthOf(const Badge& badge, double reach, double font, const TextMeasure& measure) {
    const double words =
        font > 0 && !badge.text.empty() ? 0.4 * font + measure.width(badge.text, {font, Weight::semiBold}) : 0;
    return 2 * reach + words;
}

void drawClock(Sketch& sketch, Point center, double reach, Stroke stroke) {
    sketch.disc(center, reach - stroke.width / 2, {}, stroke);
    sketch.polyline({center + Point{0, -0.55 * reach}, center, center + Point{0.42 * reach, 0.25 * reach}}, stroke);
}

/// Half an ellipse from left to right, or from right to left; above its centre if `up`.
void addHalf(std::vector<Point>& points, Point center, Size half, bool up, bool rightwards) {
    constexpr int kSteps = 8;
    for (int i = 0; i <= kSteps; ++i) {
        const double angle = std::numbers::pi * (rightwards ? kSteps - i : i) / kSteps;
        points.push_back(center + Point{half.width * std::cos(angle), (up ? -1 : 1) * half.height * std::sin(angle)});
    }
}

/// A cylinder, filled from below up to `level`, from 0 to 1.
void drawDisk(Sketch& sketch, Point center, double reach, Stroke stroke, double level) {
    const Size half{0.8 * reach, 0.28 * reach};
    const double high = 0.68 * reach;
    const Point top = center - Point{0, high};
    const Point bottom = center + Point{0, high};
    const Point surface = between(bottom, top, level);
    std::vector<Point> body;
    addHalf(body, top, half, true, true);
    addHalf(body, bottom, half, false, false);
    std::vector<Point> content;
    addHalf(content, surface, half, false, true);
    addHalf(content, bottom, half, false, false);
    sketch.polygon(content, stroke.color);
    sketch.polygon(body, {}, stroke);
    std::vector<Point> rim;
    addHalf(rim, top, half, false, true);
    sketch.polyline(rim, stroke);
}

void drawBarred(Sketch& sketch, Point center, double reach, Stroke stroke) {
    const double radius = reach - stroke.width / 2;
    const Point slant = Point{1, -1} * (radius / std::numbers::sqrt2);
    sketch.disc(center, radius, {}, stroke);
    sketch.line(center - slant, center + slant, stroke);
}

void drawChevrons(Sketch& sketch, Point center, double reach, Stroke stroke) {
    for (const double tip : {-0.7, 0.0}) {
        const Point top = center + Point{0, tip * reach};
        sketch.polyline({top + Point{-0.7, 0.7} * reach, top, top + Point{0.7, 0.7} * reach}, stroke);
    }
}

/// Two lines of a table.
void drawTable(Sketch& sketch, Point center, double reach, Stroke stroke) {
    sketch.box(around(center, 1.7 * reach, 1.5 * reach), 0.2 * reach, {}, stroke);
    sketch.line(center - Point{0.85 * reach, 0}, center + Point{0.85 * reach, 0}, stroke);
    sketch.line(center - Point{0.25 * reach, 0.75 * reach}, center + Point{-0.25 * reach, 0.75 * reach}, stroke);
}

void drawBadge(Sketch& sketch, BadgeKind kind, Point center, double reach, Color color) {
    const Stroke stroke{color, std::max(1.6, reach * 0.17), {}};
    switch (kind) {
    case BadgeKind::clock:
        return drawClock(sketch, center, reach, stroke);
    case BadgeKind::slowDisk:
        return drawDisk(sketch, center, reach, stroke, 0.35);
    case BadgeKind::fullDisk:
        return drawDisk(sketch, center, reach, stroke, 0.95);
    case BadgeKind::blocked:
        return drawBarred(sketch, center, reach, stroke);
    case BadgeKind::priority:
        return drawChevrons(sketch, center, reach, stroke);
    case BadgeKind::keys:
        return drawTable(sketch, center, reach, stroke);
    }
}

} // namespace

std::vector<Badge> badgesOf(const ServerFact& fact, const Words& words) {
    std::vector<Badge> badges;
    if (fact.clockSpeed != raft::kTrueSpeed)
        badges.push_back({BadgeKind::clock, speedWords(fact.clockSpeed, words)});
    else if (fact.clockJump != 0)
        badges.push_back({BadgeKind::clock, jumpWords(fact.clockJump, words)});
    if (fact.disk.full)
        badges.push_back({BadgeKind::fullDisk, words.say(QT_TRANSLATE_NOOP("text", "full"))});
    else if (fact.disk.slow > 0)
        badges.push_back({BadgeKind::slowDisk, words.say(QT_TRANSLATE_NOOP("text", "slow"))});
    // A stopped server sends and receives nothing anyway.
    if ((fact.blockedOut || fact.blockedIn) && fact.health != Health::stopped)
        badges.push_back({BadgeKind::blocked, blockedWords(fact, words)});
    if (fact.priority > 0)
        badges.push_back({BadgeKind::priority, std::to_string(fact.priority)});
    if (!fact.keys.empty())
        badges.push_back({BadgeKind::keys, fact.keys});
    return badges;
}

std::vector<Badge> withoutValues(std::vector<Badge> badges) {
    std::erase_if(badges, [](const Badge& each) { return each.kind == BadgeKind::keys; });
    return badges;
}

Size badgesSize(const std::vector<Badge>& badges, double reach, double font, const TextMeasure& measure) {
    if (badges.empty())
        return {};
    double width = 2 * kBadgeInset + kBetween * static_cast<double>(badges.size() - 1);
    for (const Badge& badge : badges)
        width += widthOf(badge, reach, font, measure);
    return {width, 2 * reach + 10};
}

void drawValueSign(Sketch& sketch, Point center, double reach) {
    drawBadge(sketch, BadgeKind::keys, center, reach, sketch.theme().ink);
}

void drawBadges(Sketch& sketch, const std::vector<Badge>& badges, const Rect& place, double reach, double font) {
    if (badges.empty())
        return;
    const Theme& theme = sketch.theme();
    const bool anyTrouble =
        std::any_of(badges.begin(), badges.end(), [](const Badge& badge) { return isTrouble(badge.kind); });
    const double width = std::max(1.8, theme.minimumLine);
    sketch.box(place.grown(-width / 2), place.height / 2, theme.stage,
               {anyTrouble ? theme.danger : theme.ink, width, {}});
    double x = place.left() + kBadgeInset;
    for (const Badge& badge : badges) {
        const Color color = isTrouble(badge.kind) ? theme.danger : theme.ink;
        const double y = place.center().y;
        drawBadge(sketch, badge.kind, {x + reach, y}, reach, color);
        if (font > 0)
            sketch.centeredText({x + 2 * reach + 0.4 * font, y}, badge.text, {font, Weight::semiBold}, color,
                                Anchor::left);
        x += widthOf(badge, reach, font, sketch.measure()) + kBetween;
    }
}

} // namespace scene
