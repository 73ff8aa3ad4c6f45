// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Lanes.h"

#include "widgets/scene/stage/MessageArrows.h"

#include <limits>
#include <map>
#include <set>

// The further apart two rows are, the further out is their lane. So the lanes of one server never cross each other.

namespace scene {

/// Further clients share these lanes.
static constexpr std::size_t kMostClientLanes = 2;

/// The number of lanes for all links that span fewer than `span` rows.
static std::size_t lanesWithin(std::size_t span, std::size_t servers) {
    std::size_t count = 0;
    for (std::size_t each = 1; each < span; ++each)
        count += std::min(each, servers - each);
    return count;
}

std::size_t laneCount(std::size_t servers, std::size_t clients) {
    return lanesWithin(servers, servers) + std::min(clients, kMostClientLanes);
}

/// Where the lane to another row meets a disc. Each has its own point, so that an arrowhead belongs to one lane.
static Point portOf(const StageLayout& layout, std::size_t row, std::size_t other) {
    const std::size_t servers = layout.rows->seatsKept;
    const double edge = layout.sizes.edge + 1;
    // From the top: the rows above, the nearest first; then those below, the farthest first. A client is in between.
    const double place =
        other == row ? static_cast<double>(row) : static_cast<double>((row + servers - other) % servers) - 0.5;
    const double y = servers > 1 ? 1.5 * edge * (place / static_cast<double>(servers - 1) - 0.5) : 0;
    return layout.seats[row].center + Point{-std::sqrt(edge * edge - y * y), y};
}

Route laneBetween(const StageLayout& layout, raft::ServerId from, raft::ServerId to) {
    if (layout.findClient(to))
        return laneBetween(layout, to, from).reversed(); // NOLINT(readability-suspicious-call-argument)
    const RowsPlaces& rows = *layout.rows;
    const auto rowOf = [&layout](raft::ServerId id) {
        return static_cast<std::size_t>(layout.find(id) - layout.seats.data());
    };
    const std::size_t end = rowOf(to);
    std::array<Point, 2> ports;
    std::size_t lane = 0;
    if (const ClientSeat* client = layout.findClient(from)) {
        ports = {Point{client->place.left(), client->place.center().y}, portOf(layout, end, end)};
        lane =
            laneCount(rows.seatsKept, 0) + static_cast<std::size_t>(client - layout.clients.data()) % kMostClientLanes;
    } else {
        const std::size_t begin = rowOf(from);
        const std::size_t span = std::max(begin, end) - std::min(begin, end);
        ports = {portOf(layout, begin, end), portOf(layout, end, begin)};
        lane = lanesWithin(span, rows.seatsKept) + std::min(begin, end) % span;
    }
    const double x = rows.lanes.right() - laneMargin(layout) - static_cast<double>(lane) * rows.laneStep;
    // Messages keep away from the corners, where the server's other lanes pass. Those that leave together start at
    // different heights.
    const double height = ports[1].y - ports[0].y;
    const double inset =
        std::copysign(std::min(0.3 * std::abs(height), 0.4 * layout.sizes.glyph + 0.18 * std::abs(height)), height);
    return {{x, ports[0].y + inset}, {x, ports[1].y - inset}, {}, ports};
}

double spreadLanes(std::vector<Route>& lanes, const StageLayout& layout, std::optional<double> taken) {
    // In sizes of a message.
    constexpr double kWidestStep = 1.4;
    std::set<double, std::greater<>> used;
    const double right = taken.value_or(layout.rows->lanes.right() - laneMargin(layout));
    if (taken)
        used.insert(std::numeric_limits<double>::max());
    for (const Route& each : lanes)
        used.insert(each.from.x);
    const double gaps = std::max(1.0, static_cast<double>(used.size()) - 1);
    const double step =
        std::min(kWidestStep * layout.sizes.glyph, (right - layout.rows->lanes.x - laneMargin(layout)) / gaps);
    for (Route& each : lanes) {
        const auto further = static_cast<double>(std::distance(used.begin(), used.find(each.from.x)));
        each.from.x = each.to.x = right - further * step;
    }
    return step;
}

std::vector<Point> laneLine(const Route& lane, std::optional<Point> end) {
    static constexpr double kCornerRadius = 12;
    const auto corner = [](Point port, Point upright) {
        const double radius = std::min(kCornerRadius, std::abs(upright.y - port.y));
        const double down = std::copysign(radius, upright.y - port.y);
        std::vector<Point> points{port};
        for (const Point share : {Point{1, 0}, Point{0.5, 0.134}, Point{0.134, 0.5}, Point{0, 1}})
            points.push_back({upright.x + share.x * radius, port.y + share.y * down});
        return points;
    };
    std::vector<Point> line = corner(lane.ports->front(), lane.from);
    const std::vector<Point> rest = end ? std::vector{*end} : corner(lane.ports->back(), lane.to);
    line.insert(line.end(), rest.rbegin(), rest.rend());
    return line;
}

void drawBusyLanes(Sketch& sketch, const StageFacts& facts, const StageLayout& layout) {
    const Theme& theme = sketch.theme();
    // By whether it matters, so that those lanes lie on top.
    std::map<std::tuple<bool, raft::ServerId, raft::ServerId>, Color> lanes;
    for (const MessageFact& message : facts.messages) {
        const bool matters = message.shape != MessageShape::heartbeat && !message.isClients;
        if (!layout.hasRoute(message.from, message.to))
            continue;
        if (!message.isClients && (message.isLost || isWayBroken(message, facts)))
            drawBrokenLane(sketch, message, facts, layout, theme.term(matters ? message.term : 0).line);
        else
            lanes[{matters, message.from, message.to}] = theme.term(matters ? message.term : 0).line;
    }
    // Thin lines are much cheaper to paint, and many thick ones would merge anyway.
    const double unit = layout.rows->laneStep < 2 ? 0.5 : layout.sizes.texts.unit;
    const double head = std::min(5.5 * layout.sizes.texts.unit, layout.sizes.edge / 3);
    for (const auto& [way, color] : lanes) {
        const auto [matters, from, to] = way;
        std::vector<Point> line = laneLine(laneBetween(layout, from, to));
        const Point tip = line.back();
        line.back().x -= head;
        sketch.show(linkId(from, to));
        sketch.polyline(std::move(line), {color, (matters ? 2 : 1.3) * unit, {}});
        sketch.polygon({tip, tip + Point{-2 * head, -head}, tip + Point{-2 * head, head}}, color);
    }
}

} // namespace scene
