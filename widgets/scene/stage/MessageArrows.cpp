// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/MessageArrows.h"

#include "widgets/scene/stage/Lanes.h"
#include "widgets/scene/stage/LinkGlyph.h"

#include <algorithm>
#include <set>

namespace scene {

namespace {

using ArrowLine = std::vector<Point>;

/// How much of its way a lost message gets.
constexpr double kLostAfter = 0.6;
/// On closer lanes, a message covers its neighbour's line. In sizes of a message.
constexpr double kLeastLaneStep = 0.75;

double lengthOfArrow(const ArrowLine& line) {
    double length = 0;
    for (std::size_t i = 1; i < line.size(); ++i)
        length += distance(line[i - 1], line[i]);
    return length;
}

/// The beginning of a line, with this length.
ArrowLine beginningOf(const ArrowLine& line, double length) {
    ArrowLine part{line.front()};
    for (std::size_t i = 1; i < line.size() && (length > 0 || part.size() < 2); ++i) {
        const double piece = distance(line[i - 1], line[i]);
        part.push_back(between(line[i - 1], line[i], std::clamp(length / std::max(piece, 1e-9), 0.0, 1.0)));
        length -= piece;
    }
    return part;
}

double arrowHeadOf(const StageLayout& layout) {
    return layout.rows ? std::min(5.5 * layout.sizes.texts.unit, layout.sizes.edge / 3)
                       : std::clamp(0.24 * layout.sizes.glyph, 4.0, 6.5 * layout.sizes.texts.unit);
}

/// Straight from ring to ring, or through the inside if another server is in the way. `aside` moves it off the link,
/// in sizes of its head.
ArrowLine lineInRing(const Seat& from, const Seat& to, double aside, const StageLayout& layout) {
    const auto edgeTowards = [&layout](const Seat& seat, Point other) {
        return seat.center + unit(other - seat.center) * (layout.edgeOf(seat) + 2);
    };
    const bool isFree = std::none_of(layout.seats.begin(), layout.seats.end(), [&](const Seat& seat) {
        return seat.id != from.id && seat.id != to.id &&
               distanceToSegment(seat.center, from.center, to.center) < layout.edgeOf(seat) + 4;
    });
    ArrowLine line{edgeTowards(from, to.center), edgeTowards(to, from.center)};
    if (!isFree) {
        const Route inner = layout.innerRoute(from, to, false, 0);
        line = {edgeTowards(from, inner.from), inner.from, inner.to, edgeTowards(to, inner.to)};
    }
    for (Point& each : line)
        each = each + turned(unit(to.center - from.center)) * (aside * arrowHeadOf(layout));
    return line;
}

ArrowLine lineOfArrow(const MessageFact& message, const StageFacts& facts, const StageLayout& layout) {
    if (layout.rows)
        return laneLine(laneBetween(layout, message.from, message.to));
    if (!layout.find(message.from) || !layout.find(message.to)) {
        const Route route = layout.route(message.from, message.to, message.isReply(), 0);
        return route.via ? ArrowLine{route.from, *route.via, route.to} : ArrowLine{route.from, route.to};
    }
    const bool hasOpposite = std::any_of(facts.messages.begin(), facts.messages.end(), [&](const MessageFact& each) {
        return each.from == message.to && each.to == message.from;
    });
    // The sign of a cut in the other direction would seem to stop it.
    MessageFact back = message;
    std::swap(back.from, back.to);
    const bool passesSign = !message.isLost && isWayBroken(back, facts) && !isWayBroken(message, facts);
    return lineInRing(*layout.find(message.from), *layout.find(message.to),
                      passesSign    ? 2.6
                      : hasOpposite ? 1.2
                                    : 0,
                      layout);
}

/// How far a lost message gets: not beyond a partition, which lies where the nearest server is on another side.
double lengthUntilLost(const ArrowLine& line, const MessageFact& message, const StageFacts& facts,
                       const StageLayout& layout) {
    constexpr int kSteps = 60;
    const double whole = lengthOfArrow(line);
    const std::size_t side = facts.sideOf(message.from);
    const bool isParted = layout.find(message.from) && layout.find(message.to) && side != facts.sideOf(message.to);
    const auto isBeyond = [&](double length) {
        const Point at = beginningOf(line, length).back();
        const auto isNearer = [at](const Seat& one, const Seat& other) {
            return distance(one.center, at) < distance(other.center, at);
        };
        return facts.sideOf(std::min_element(layout.seats.begin(), layout.seats.end(), isNearer)->id) != side;
    };
    for (int step = 1; isParted && step < kSteps; ++step) {
        double length = whole * step / kSteps;
        if (!isBeyond(length))
            continue;
        while (length > whole * (step - 1) / kSteps && isBeyond(length - 1))
            length -= 1;
        return length;
    }
    if (message.meetsOneWayCut)
        return partBeforeOneWayCut(message, facts, layout) * whole;
    // Halfway, the cross would stand beside another server's row.
    if (const ServerFact* receiver = facts.find(message.to); layout.rows && facts.hasArrows && receiver &&
                                                             receiver->health == Health::stopped &&
                                                             !isWayBroken(message, facts))
        return std::max(kLostAfter * whole, whole - 2 * arrowHeadOf(layout));
    // In rows, the sign of a cut is in the middle of its lane. A cross on top of it would make a blot.
    return layout.rows && isWayBroken(message, facts) ? std::max(whole / 4, whole / 2 - layout.sizes.glyph)
                                                      : kLostAfter * whole;
}

/// The glyph at this distance from the arrow's beginning.
DrawnMessage glyphOnArrow(const DrawnArrow& arrow, double along, const StageLayout& layout) {
    const ArrowLine before = beginningOf(arrow.line, along);
    const Route piece{before[before.size() - 2], before.back()};
    const double glyph = layout.sizes.glyph;
    MessagePose pose{piece.to, piece.angle(), glyph, layout.sizes.texts.least};
    if (layout.rows)
        pose.uprightWidth = 2 * std::min(laneMargin(layout), std::max(arrow.laneStep, 0.8 * glyph));
    DrawnMessage drawn{arrow.fact, piece, pose, layout.rows ? uprightReach(glyph) : glyphReach(*arrow.fact, glyph)};
    drawn.count = arrow.count;
    return drawn;
}

/// A figure has few messages, so they take the room of the lanes that are empty.
void spreadArrows(std::vector<DrawnArrow>& arrows, const StageLayout& layout) {
    std::vector<Route> lanes;
    lanes.reserve(arrows.size());
    for (const DrawnArrow& each : arrows) {
        lanes.push_back(laneBetween(layout, each.fact->from, each.fact->to));
        // That is enough for a lane of its own, beside the messages that overtake it.
        lanes.back().from.x -= each.fact->isDelayed ? 0.1 : 0;
    }
    const double step = spreadLanes(lanes, layout);
    for (std::size_t i = 0; i < arrows.size(); ++i) {
        arrows[i].line = laneLine(lanes[i]);
        arrows[i].laneStep = step;
    }
}

/// A link that is cut or slow is drawn on its usual lane, and its messages have to stay there. The others move out
/// beyond such links, if that gives them more room. Otherwise they would seem to run through a cut.
void spreadBeyondLinks(std::vector<DrawnArrow>& arrows, const StageFacts& facts, const StageLayout& layout) {
    std::set<Id> links;
    double outermost = layout.rows->lanes.right();
    for (const LinkFact& each : facts.links) {
        if (facts.sideOf(each.low) != facts.sideOf(each.high))
            continue;
        links.insert(linkId(each.low, each.high));
        outermost = std::min(outermost, laneBetween(layout, each.low, each.high).from.x);
    }
    std::vector<DrawnArrow*> free;
    std::vector<Route> lanes;
    for (DrawnArrow& each : arrows) {
        // On its way out, a shorter arrow would cross the sign of the cut.
        const Route lane = laneBetween(layout, each.fact->from, each.fact->to);
        if (links.contains(linkId(each.fact->from, each.fact->to)) || lane.from.x > outermost)
            continue;
        free.push_back(&each);
        lanes.push_back(lane);
    }
    const double step = spreadLanes(lanes, layout, outermost);
    for (std::size_t i = 0; step > layout.rows->laneStep && i < free.size(); ++i) {
        free[i]->line = laneLine(lanes[i]);
        free[i]->laneStep = step;
    }
}

/// Makes one arrow of the messages of a kind that a server sends up, or down, into a partition.
std::vector<DrawnArrow> withLossesAsOne(const std::vector<DrawnArrow>& arrows, const StageFacts& facts) {
    const auto isStopped = [&facts](const DrawnArrow& each) {
        return each.fact->isLost && !each.fact->isClients &&
               facts.sideOf(each.fact->from) != facts.sideOf(each.fact->to);
    };
    const auto goesUp = [](const DrawnArrow& each) { return each.line.back().y < each.line.front().y; };
    std::vector<DrawnArrow> fewer;
    for (const DrawnArrow& arrow : arrows) {
        const auto same = std::find_if(fewer.begin(), fewer.end(), [&](const DrawnArrow& each) {
            return isStopped(arrow) && isStopped(each) && each.fact->from == arrow.fact->from &&
                   each.fact->shape == arrow.fact->shape && goesUp(each) == goesUp(arrow);
        });
        if (same == fewer.end())
            fewer.push_back(arrow);
        else
            same->count += arrow.count;
    }
    return fewer;
}

/// Whether a partition stops a message before it passes another row.
bool endsInOwnRow(const DrawnArrow& arrow, const StageFacts& facts, const StageLayout& layout) {
    if (!arrow.fact->isLost || facts.sideOf(arrow.fact->from) == facts.sideOf(arrow.fact->to))
        return false;
    const Point end = beginningOf(arrow.line, lengthUntilLost(arrow.line, *arrow.fact, facts, layout)).back();
    return std::abs(end.y - arrow.line.front().y) < layout.rows->logs.rowStep;
}

} // namespace

std::vector<DrawnArrow> arrowsOf(const StageFacts& facts, const StageLayout& layout) {
    std::vector<DrawnArrow> arrows;
    for (const MessageFact& message : facts.messages) {
        if (facts.hasArrows && layout.hasRoute(message.from, message.to))
            arrows.push_back({&message, lineOfArrow(message, facts, layout), layout.rows ? layout.rows->laneStep : 0});
    }
    const auto isDrawn = [&facts](const LinkFact& each) { return facts.sideOf(each.low) == facts.sideOf(each.high); };
    if (layout.rows && !arrows.empty() && std::none_of(facts.links.begin(), facts.links.end(), isDrawn)) {
        spreadArrows(arrows, layout);
        if (arrows.front().laneStep < kLeastLaneStep * layout.sizes.glyph) {
            arrows = withLossesAsOne(arrows, facts);
            spreadArrows(arrows, layout);
        }
        if (std::ranges::all_of(arrows, [&](const DrawnArrow& each) { return endsInOwnRow(each, facts, layout); })) {
            // They have no upright part for their symbols, so the longest one stands for all.
            std::ranges::stable_sort(
                arrows, {}, [](const DrawnArrow& each) { return std::ranges::min(each.line, {}, &Point::x).x; });
            arrows = withLossesAsOne(arrows, facts);
        }
    } else if (layout.rows && facts.servers.size() > kMostWithLanes) {
        spreadBeyondLinks(arrows, facts, layout);
    }
    for (DrawnArrow& each : arrows) {
        if (each.fact->isLost)
            each.line = beginningOf(each.line, lengthUntilLost(each.line, *each.fact, facts, layout));
    }
    return arrows;
}

std::vector<DrawnMessage> placeOnArrows(const std::vector<DrawnArrow>& arrows, const StageLayout& layout,
                                        const std::vector<Rect>& taken) {
    std::vector<DrawnMessage> placed;
    const auto isFree = [&](const DrawnMessage& glyph) {
        const Point center = glyph.pose.center;
        const auto coversSeat = [&](const Seat& seat) {
            return distance(seat.center, center) < layout.edgeOf(seat) + 0.8 * glyph.reach;
        };
        const auto coversPlace = [&](const Rect& place) {
            return distance(place.nearest(center), center) < glyph.reach + 1;
        };
        const auto coversGlyph = [&](const DrawnMessage& other) {
            return distance(other.pose.center, center) < other.reach + glyph.reach;
        };
        const auto coversEnd = [&](const DrawnArrow& arrow) {
            return distance(arrow.line.back(), center) < glyph.reach + 1.5 * arrowHeadOf(layout);
        };
        // On a lane, only the upright part has room.
        const bool isOnLane = !layout.rows || std::abs(glyph.route.to.x - glyph.route.from.x) < 0.01;
        const bool coversFoot =
            layout.rows && !layout.rows->foot.empty() && center.y + glyph.reach > layout.rows->foot.y;
        return isOnLane && !coversFoot && std::none_of(layout.seats.begin(), layout.seats.end(), coversSeat) &&
               std::none_of(taken.begin(), taken.end(), coversPlace) &&
               std::none_of(placed.begin(), placed.end(), coversGlyph) &&
               std::none_of(arrows.begin(), arrows.end(), coversEnd);
    };
    // Short arrows have the fewest places to choose from, so they choose first.
    std::vector<DrawnArrow> byLength = arrows;
    std::stable_sort(byLength.begin(), byLength.end(), [](const DrawnArrow& a, const DrawnArrow& b) {
        return lengthOfArrow(a.line) < lengthOfArrow(b.line);
    });
    for (const DrawnArrow& arrow : byLength) {
        const auto isCopy = [&arrow](const DrawnMessage& each) { return each.fact->id == arrow.fact->id; };
        if (const auto original = std::find_if(placed.begin(), placed.end(), isCopy); original != placed.end()) {
            ++original->count;
            continue;
        }
        std::vector<DrawnMessage> tries;
        std::array parts{0.5, 0.43, 0.57, 0.36, 0.64, 0.29, 0.71, 0.22, 0.78};
        // Its place tells whether it has arrived.
        if (arrow.fact->isDelayed)
            std::ranges::sort(parts, {}, [&arrow](double part) { return std::abs(part - arrow.fact->part); });
        tries.reserve(parts.size() + 2);
        for (const double part : parts)
            tries.push_back(glyphOnArrow(arrow, part * lengthOfArrow(arrow.line), layout));
        // A lane that ends at the partition next to its sender has no upright part to speak of.
        if (layout.rows && arrow.fact->isLost) {
            DrawnMessage level = glyphOnArrow(arrow, lengthOfArrow(arrow.line), layout);
            for (const double part : {1.0, 0.6}) {
                level.pose.center = between(arrow.line.front(), {arrow.line.back().x, arrow.line.front().y}, part);
                if (!layout.rows->foot.empty())
                    level.pose.center.y = std::min(level.pose.center.y, layout.rows->foot.y - level.reach - 0.5);
                tries.push_back(level);
            }
        }
        if (const auto free = std::find_if(tries.begin(), tries.end(), isFree); free != tries.end())
            placed.push_back(*free);
    }
    return placed;
}

std::vector<Point> placesOfCount(const DrawnMessage& drawn, Size size, const std::vector<DrawnArrow>& arrows,
                                 const StageLayout& layout) {
    const double glyph = layout.sizes.glyph;
    std::vector<Point> places;
    for (const Point corner : {Point{1, -1}, Point{-1, -1}, Point{1, 1}, Point{-1, 1}})
        places.push_back(drawn.pose.center +
                         Point{corner.x * (glyph * 0.5 + size.width / 2 + 1), corner.y * glyph * 0.3});
    if (const auto own = std::ranges::find(arrows, drawn.fact, &DrawnArrow::fact);
        own != arrows.end() && drawn.fact->isLost) {
        const double beyond = own->line.back().y < own->line.front().y ? -1 : 1;
        places.push_back(own->line.back() + Point{size.width / 2, beyond * (arrowHeadOf(layout) + 0.7 * size.height)});
    }
    std::ranges::stable_partition(places, [&](Point center) {
        return std::ranges::none_of(arrows, [&](const DrawnArrow& arrow) {
            return std::ranges::adjacent_find(arrow.line, [&](Point from, Point to) {
                       return distanceToSegment(center, from, to) < size.width / 2;
                   }) != arrow.line.end();
        });
    });
    return places;
}

std::vector<Rect> placesAlong(const std::vector<DrawnArrow>& arrows, const StageLayout& layout) {
    std::vector<Rect> places;
    const double side = 1.2 * layout.sizes.glyph;
    for (const DrawnArrow& arrow : arrows) {
        const double length = lengthOfArrow(arrow.line);
        const int steps = 1 + static_cast<int>(2 * length / std::max(1.0, side));
        for (int step = 0; step <= steps; ++step)
            places.push_back(around(beginningOf(arrow.line, length * step / steps).back(), side, side));
    }
    return places;
}

Point placeOfLoss(const MessageFact& message, const StageFacts& facts, const StageLayout& layout) {
    const ArrowLine whole = lineOfArrow(message, facts, layout);
    return beginningOf(whole, lengthUntilLost(whole, message, facts, layout)).back();
}

Point placeBeforeLoss(const DrawnMessage& drawn, const StageFacts& facts, const StageLayout& layout) {
    const ArrowLine whole = lineOfArrow(*drawn.fact, facts, layout);
    const double lost = lengthUntilLost(whole, *drawn.fact, facts, layout);
    return beginningOf(whole, std::max(lost / 2, lost - drawn.reach - 1.5 * arrowHeadOf(layout))).back();
}

Point nearerToLoss(const DrawnMessage& drawn, const StageFacts& facts, const StageLayout& layout) {
    const Point start = drawn.pose.center;
    const Point loss = placeOfLoss(*drawn.fact, facts, layout);
    const double way = std::max(0.0, distance(start, loss) - drawn.reach - arrowHeadOf(layout));
    return start + unit(loss - start) * (way * drawn.fact->towardsLoss.value_or(0));
}

bool isWayBroken(const MessageFact& message, const StageFacts& facts) {
    // It has arrived before the cut.
    if (message.queued > 0)
        return false;
    return facts.sideOf(message.from) != facts.sideOf(message.to) ||
           std::any_of(facts.links.begin(), facts.links.end(), [&message](const LinkFact& each) {
               return linkId(each.low, each.high) == linkId(message.from, message.to) &&
                      (message.from == each.low ? each.up : each.down).cut;
           });
}

void drawBrokenLane(Sketch& sketch, const MessageFact& message, const StageFacts& facts, const StageLayout& layout,
                    Color color) {
    const ArrowLine whole = lineOfArrow(message, facts, layout);
    const double head = arrowHeadOf(layout);
    const ArrowLine line = beginningOf(whole, lengthUntilLost(whole, message, facts, layout));
    sketch.show(linkId(message.from, message.to));
    sketch.polyline(line, {color, 1.3 * layout.sizes.texts.unit, {}});
    if (!message.meetsOneWayCut)
        sketch.cross(line.back(), head, {sketch.theme().danger, head / 2, {}});
}

void drawArrows(Sketch& sketch, const std::vector<DrawnArrow>& arrows, const StageLayout& layout) {
    const Theme& theme = sketch.theme();
    const double head = arrowHeadOf(layout);
    const double width = std::min(2.4 * layout.sizes.texts.unit, head / 2.4);
    for (const auto& [fact, line, laneStep, count] : arrows) {
        const Color color = theme.term(fact->isClients ? 0 : fact->term).line;
        const Point tip = line.back();
        sketch.show(linkId(fact->from, fact->to));
        if (fact->isPending && !fact->isLost) {
            sketch.polyline(line, {color, width, {width, 2.5 * width}});
            continue;
        }
        sketch.polyline(fact->isLost ? line : beginningOf(line, lengthOfArrow(line) - head), {color, width, {}});
        if (fact->isLost && fact->meetsOneWayCut)
            continue;
        if (fact->isLost) {
            sketch.show({Subject::loss, 0, 0, fact->id});
            sketch.cross(tip, head, {theme.danger, 1.3 * width, {}});
            continue;
        }
        const Point along = unit(tip - line[line.size() - 2]) * head;
        sketch.polygon({tip, tip - along * 2 + turned(along), tip - along * 2 - turned(along)}, color);
    }
}

} // namespace scene
