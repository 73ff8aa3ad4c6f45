// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/stage/StageLayout.h"

#include <algorithm>
#include <array>

// Places the clients, and routes messages between them and the servers.

namespace scene {

namespace {

constexpr double kColumnGap = 6;
/// The largest share of a picture's width that a column of wide client boxes can take.
constexpr double kWidestShare = 0.2;
/// How many gaps between servers, nearest first, to try for a route to a server behind others.
constexpr std::size_t kGapsTried = 9;

/// The height of a column of equal boxes, one per client.
double columnHeight(Size box, std::size_t count) {
    return static_cast<double>(count) * (box.height + kColumnGap) - kColumnGap;
}

} // namespace

void placeClients(std::size_t count, StageLayout& layout, Rect& area, const TextSizes& texts) {
    if (count == 0)
        return;
    // The upper left corner is reserved.
    const double top = area.top() + kCornerHeight * texts.least + kColumnGap;
    const double room = area.bottom() - top;
    const Size wide{9 * texts.least, 2 * kSmallestHit * texts.unit};
    const Size narrow{3.8 * texts.least, kSmallestHit * texts.unit};
    const bool isWide = wide.width <= area.width * kWidestShare && columnHeight(wide, count) <= room;
    const bool isGroup = !isWide && columnHeight(narrow, count) > room;
    const Size box = isWide ? wide : isGroup ? Size{7 * texts.least, wide.height} : narrow;
    const std::size_t boxes = isGroup ? 1 : count;
    layout.wideClients = isWide;
    double y = top + std::max(0.0, room - columnHeight(box, boxes)) / 2;
    for (std::size_t i = 0; i < boxes; ++i) {
        layout.clients.push_back({isGroup ? 0 : i + 1, {area.left(), y, box.width, box.height}});
        y += box.height + kColumnGap;
    }
    const double taken = box.width + 3 * kColumnGap;
    area.x += taken;
    area.width -= taken;
}

const ClientSeat* StageLayout::findClient(raft::ServerId end) const {
    if (!raft::isClientParty(end) || clients.empty())
        return nullptr;
    if (clients.front().client == 0)
        return &clients.front();
    const std::uint64_t client = raft::clientAt(end);
    return client <= clients.size() ? &clients[static_cast<std::size_t>(client - 1)] : nullptr;
}

bool StageLayout::isFree(const Route& route, raft::ServerId except, Clearance clearance) const {
    const std::array<std::array<Point, 2>, 2> pieces{
        {{route.from, route.via.value_or(route.to)}, {route.via.value_or(route.from), route.to}}};
    const auto isNear = [&pieces](Point place, double clear) {
        return std::any_of(pieces.begin(), pieces.end(), [&](const std::array<Point, 2>& piece) {
            return distanceToSegment(place, piece[0], piece[1]) < clear;
        });
    };
    return std::none_of(seats.begin(), seats.end(), [&](const Seat& seat) {
        const double clear =
            clearance == Clearance::names ? seat.radius * 0.7 + sizes.glyph / 2 : edgeOf(seat) + sizes.glyph / 2 + 2;
        if (seat.id != except && isNear(seat.center, clear))
            return true;
        if (clearance != Clearance::tails || seat.tail.empty())
            return false;
        // A tail is a flat box: check points along its middle line.
        const auto shares = {0.0, 0.2, 0.4, 0.6, 0.8, 1.0};
        return std::any_of(shares.begin(), shares.end(), [&](double share) {
            const Point place{seat.tail.left() + seat.tail.width * share, seat.tail.center().y};
            return isNear(place, (seat.tail.height + sizes.glyph) / 2);
        });
    });
}

Route StageLayout::clientRoute(const ClientSeat& client, const Seat& server, bool reply, double reach) const {
    const double half = std::max(reach, sizes.glyph / 2) + 2;
    const auto routeVia = [&](std::optional<Point> via) {
        const Point before = via.value_or(Point{client.place.right(), client.place.center().y});
        const Point along = unit(server.center - before);
        const Point aside = turned(along) * (reply ? -sizes.track / 2 : sizes.track / 2);
        Route route;
        route.from = Point{client.place.right() + half, client.place.center().y + aside.y};
        route.to = server.center - along * (edgeOf(server) + half) + aside;
        if (via)
            route.via = *via + aside;
        return route;
    };
    std::vector<Route> routes{routeVia(std::nullopt)};
    if (isFree(routes.front(), server.id, Clearance::tails))
        return routes.front();
    // Go through the gap between two neighbours, or around them on the outside, and on from there.
    std::vector<std::array<Point, 2>> gaps;
    for (std::size_t i = 0; seats.size() > 2 && i < seats.size(); ++i)
        gaps.push_back({seats[i].center, seats[(i + 1) % seats.size()].center});
    const Point start = client.place.center();
    std::sort(gaps.begin(), gaps.end(), [&start](const auto& a, const auto& b) {
        return distance(start, between(a[0], a[1], 0.5)) < distance(start, between(b[0], b[1], 0.5));
    });
    gaps.resize(std::min(gaps.size(), kGapsTried));
    for (const auto& [one, other] : gaps) {
        for (const double share : {0.35, 0.5, 0.65}) {
            for (const double depth : {-0.6, -0.3, 0.0, 0.2, 0.5})
                routes.push_back(routeVia(between(between(one, other, share), middle, depth)));
        }
    }
    routes.push_back(routeVia(middle));
    std::sort(routes.begin(), routes.end(), [](const Route& a, const Route& b) { return a.length() < b.length(); });
    for (const Clearance clearance : {Clearance::tails, Clearance::rings, Clearance::names}) {
        for (const Route& route : routes) {
            if (isFree(route, server.id, clearance))
                return route;
        }
    }
    return routes.front();
}

} // namespace scene
