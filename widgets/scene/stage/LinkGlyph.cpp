// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/LinkGlyph.h"
#include "widgets/scene/stage/Lanes.h"

#include <algorithm>
#include <vector>

// A cut link is red from end to end, with a gap between two bars. If only one direction is cut, an arrow leads up to
// one bar, which is where its messages stop.

namespace scene {

namespace {

/// With at most this many servers, every link is drawn.
constexpr std::size_t kMostWithLinks = 9;

/// Half the size of a link's sign.
double signReach(const StageLayout& layout) {
    return layout.rows ? 0.22 * layout.sizes.glyph : std::clamp(layout.sizes.scaled(6), 4.0, 10.0);
}

/// Where to put a link's sign along its line: near the middle, and clear of servers and other signs if possible.
double freePlace(const Route& line, const StageLayout& layout, const std::vector<Point>& taken) {
    const double reach = signReach(layout);
    for (const double place : {0.5, 0.43, 0.57, 0.36, 0.64, 0.3, 0.7}) {
        const Point there = line.at(place);
        const bool isTaken =
            std::any_of(
                layout.seats.begin(), layout.seats.end(),
                [&](const Seat& seat) { return distance(seat.center, there) < layout.sizes.edge + 1.5 * reach; }) ||
            std::any_of(taken.begin(), taken.end(), [&](Point p) { return distance(p, there) < 2.6 * reach; });
        if (!isTaken)
            return place;
    }
    return 0.5;
}

/// Where a line between two sides crosses a link, from 0 to 1; the middle if both ends are in the shade.
double crossing(const Route& line, const Division& division) {
    constexpr int kSteps = 80;
    const bool begins = division.isShaded(line.from);
    for (int i = 1; i < kSteps; ++i) {
        const double part = static_cast<double>(i) / kSteps;
        if (division.isShaded(line.at(part)) != begins)
            return part;
    }
    return 0.5;
}

struct LinkGlyph {
    const LinkFact& link;
    const Route line;
    const StageLayout& layout;
    const double place; ///< of the sign, from 0 at `low` to 1 at `high`
    /// Whether an end is stopped, so that it does not matter what is blocked.
    const bool isIdle;
    /// Whether the line of a partition already says that it is cut.
    const bool isParted;

    Stroke trouble(const Sketch& sketch) const {
        return {sketch.theme().danger, std::clamp(layout.sizes.scaled(2.4), 2.0, 4.0), {}};
    }

    void drawBreak(Sketch& sketch) const {
        const double reach = signReach(layout);
        Stroke bar = trouble(sketch);
        if (isParted)
            bar = {faded(bar.color, sketch.theme().outlined ? 1 : 0.5), 0.6 * bar.width, {}};
        const Stroke dashes{bar.color, bar.width, {2.6 * bar.width, 2.2 * bar.width}};
        const double half = std::min(0.25, 1.6 * reach / std::max(1.0, line.length()));
        const Point aside = turned(unit(line.to - line.from)) * (1.3 * reach);
        for (const bool isLow : {true, false}) {
            const Point end = line.at(std::clamp(isLow ? place - half : place + half, 0.0, 1.0));
            const Route part = isLow ? line : line.reversed();
            sketch.polyline(line.ports ? laneLine(part, end) : std::vector{part.from, end}, dashes);
            if (!isParted)
                sketch.line(end - aside, end + aside, bar);
        }
    }

    /// Draws a bar, shifted towards the unreachable end, and an arrow that leads up to it.
    void drawOneWayBreak(Sketch& sketch, bool up) const {
        const double reach = signReach(layout);
        const Point along = unit(line.to - line.from) * (up ? 1.0 : -1.0);
        const Point bar = line.at(place) + along * std::min(reach * 1.5, line.length() * 0.1);
        drawOneWaySign(sketch, bar, along * reach, trouble(sketch));
    }

    /// Draws a bar across the link near the sender, with a small cross: some kind of message is blocked.
    void drawBlock(Sketch& sketch, bool up) const {
        const double reach = 0.8 * signReach(layout);
        const Point along = unit(line.to - line.from) * (up ? 1.0 : -1.0);
        const Point start = up ? line.from : line.to;
        const Point center = line.ports
                                 ? line.at(up ? 0.8 : 0.2)
                                 : start + along * std::max(reach * 3.4, std::min(line.length() * 0.25, reach * 5));
        const Point aside = turned(along) * (reach * 1.8);
        const Stroke stroke = trouble(sketch);
        sketch.line(center - aside, center + aside, stroke);
        sketch.cross(center - along * (reach * 2), reach * 0.8, stroke);
    }

    void draw(Sketch& sketch) const {
        sketch.show(linkId(link.low, link.high));
        const Theme& theme = sketch.theme();
        const bool slow = link.up.latency > 0 || link.down.latency > 0 || link.up.loss > 0 || link.down.loss > 0;
        const Stroke stroke = slow ? Stroke{theme.soft, 1.8, {10, 6}} : Stroke{theme.line, 1.2, {}};
        if (link.up.cut && link.down.cut)
            return drawBreak(sketch);
        // Rows have only the links that matter.
        if (layout.rows && isIdle && !slow && !link.up.cut && !link.down.cut)
            return;
        drawRoute(sketch, line, stroke);
        if (isIdle)
            return;
        if (link.up.blocked && !link.up.cut)
            drawBlock(sketch, true);
        if (link.down.blocked && !link.down.cut)
            drawBlock(sketch, false);
    }
};

} // namespace

void drawRoute(Sketch& sketch, const Route& route, Stroke stroke) {
    if (route.ports)
        sketch.polyline(laneLine(route), stroke);
    else if (route.via)
        sketch.polyline({route.from, *route.via, route.to}, stroke);
    else
        sketch.line(route.from, route.to, stroke);
}

void drawOneWaySign(Sketch& sketch, Point bar, Point step, const Stroke& stroke) {
    const Point head = bar - step;
    sketch.line(bar - turned(step) * 1.3, bar + turned(step) * 1.3, stroke);
    sketch.line(head - step * 3, head, stroke);
    sketch.polyline({head - step + turned(step) * 0.8, head, head - step - turned(step) * 0.8}, stroke);
}

bool drawsPlainLinks(const StageFacts& facts) { return facts.servers.size() <= kMostWithLinks; }

Route linkLine(const StageLayout& layout, raft::ServerId low, raft::ServerId high) {
    if (layout.rows)
        return laneBetween(layout, low, high);
    const Seat& a = *layout.find(low);
    const Seat& b = *layout.find(high);
    const Point along = unit(b.center - a.center);
    const double gap = distance(a.center, b.center) - layout.edgeOf(a) - layout.edgeOf(b);
    if (gap <= 0)
        return {between(a.center, b.center, 0.5), between(a.center, b.center, 0.5)};
    return {a.center + along * layout.edgeOf(a), b.center - along * layout.edgeOf(b)};
}

std::vector<Id> busyLinks(const StageFacts& facts) {
    std::vector<Id> links;
    links.reserve(facts.messages.size());
    for (const MessageFact& message : facts.messages)
        links.push_back(linkId(message.from, message.to));
    for (const LinkFact& link : facts.links) {
        if (facts.sideOf(link.low) == facts.sideOf(link.high))
            links.push_back(linkId(link.low, link.high));
    }
    std::sort(links.begin(), links.end());
    return links;
}

void drawLinks(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Division& division) {
    const bool drawsAll = drawsPlainLinks(facts) && !layout.rows;
    const bool drawsWholeLanes = facts.servers.size() <= kMostWithLanes && facts.isAboutLinks;
    std::vector<Point> signs;
    auto remarkable = facts.links.begin();
    const auto isNext = [&](raft::ServerId low, raft::ServerId high) {
        return remarkable != facts.links.end() && remarkable->low == low && remarkable->high == high;
    };
    for (std::size_t i = 0; i < facts.servers.size(); ++i) {
        for (std::size_t j = i + 1; j < facts.servers.size(); ++j) {
            const raft::ServerId low = facts.servers[i].id;
            const raft::ServerId high = facts.servers[j].id;
            const bool isParted = !facts.sides.empty() && facts.sideOf(low) != facts.sideOf(high);
            if (isNext(low, high)) {
                const LinkFact& link = *remarkable++;
                if (isParted && !drawsAll)
                    continue;
                const Route line = linkLine(layout, low, high);
                const double place = isParted ? crossing(line, division) : freePlace(line, layout, signs);
                signs.push_back(line.at(place));
                const bool isIdle =
                    facts.servers[i].health == Health::stopped || facts.servers[j].health == Health::stopped;
                LinkGlyph{link, line, layout, place, isIdle, isParted}.draw(sketch);
            } else if (drawsAll || drawsWholeLanes) {
                const Route line = linkLine(layout, low, high);
                sketch.show(linkId(low, high));
                drawRoute(sketch, line, {sketch.theme().line, 1.2, {}});
            }
        }
    }
    if (layout.rows && !facts.hasArrows)
        drawBusyLanes(sketch, facts, layout);
}

static std::vector<LinkGlyph> oneWayCuts(const StageFacts& facts, const StageLayout& layout) {
    std::vector<Point> signs;
    std::vector<LinkGlyph> cuts;
    for (const LinkFact& link : facts.links) {
        if (facts.sideOf(link.low) != facts.sideOf(link.high))
            continue;
        const Route line = linkLine(layout, link.low, link.high);
        const double place = freePlace(line, layout, signs);
        signs.push_back(line.at(place));
        if (link.up.cut != link.down.cut)
            cuts.push_back({link, line, layout, place, false, false});
    }
    return cuts;
}

void drawOneWayCuts(Sketch& sketch, const StageFacts& facts, const StageLayout& layout) {
    for (const LinkGlyph& cut : oneWayCuts(facts, layout)) {
        sketch.show(linkId(cut.link.low, cut.link.high));
        cut.drawOneWayBreak(sketch, cut.link.up.cut);
    }
}

double partBeforeOneWayCut(const MessageFact& message, const StageFacts& facts, const StageLayout& layout) {
    for (const LinkGlyph& cut : oneWayCuts(facts, layout)) {
        if (linkId(cut.link.low, cut.link.high) == linkId(message.from, message.to))
            return message.from == cut.link.low ? cut.place : 1 - cut.place;
    }
    return 0.5;
}

std::vector<Rect> placesOfOneWayCuts(const StageFacts& facts, const StageLayout& layout) {
    std::vector<Rect> places;
    for (const LinkGlyph& cut : oneWayCuts(facts, layout))
        places.push_back(around(cut.line.at(cut.place), 4 * signReach(layout), 4 * signReach(layout)));
    return places;
}

void drawChosenLink(Sketch& sketch, const StageLayout& layout, const Id& link, bool selected) {
    if (layout.find(link.server) == nullptr || layout.find(link.peer) == nullptr)
        return;
    const Route line = linkLine(layout, link.server, link.peer);
    const Point aside = turned(unit(line.to - line.from)) * 4;
    const Stroke stroke{sketch.theme().accent, 2, {}};
    sketch.show(link);
    if (layout.rows)
        return drawRoute(sketch, line, {stroke.color, selected ? 3.6 : 2, {}});
    sketch.line(line.from + aside, line.to + aside, stroke);
    if (selected)
        sketch.line(line.from - aside, line.to - aside, stroke);
}

} // namespace scene
