// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/StageLayout.h"
#include "widgets/scene/stage/Lanes.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <utility>

// Finds the largest discs with room for everything: an ellipse that fits the panel, S1 at 12 o'clock, and the servers
// clockwise at equal distances along it.

namespace scene {

namespace {

constexpr double kMargin = 8;
constexpr std::size_t kTailCells = 4;
/// With at most this many servers, there is room to keep links clear of the other servers.
constexpr std::size_t kFewServers = 5;
constexpr std::size_t kSteps = 256;
/// The ellipse determines where tails and votes go, and they limit its size: this many rounds are enough to converge.
constexpr int kRounds = 4;

/// The gap between the rings of two neighbours on a cramped stage, where messages pass inside the ellipse.
constexpr double kNarrowestGap = 6;
/// A cramped stage keeps terms visible. That is not worth it with more servers than this, or on a stage smaller than
/// that of the smallest window, relative to the text size.
constexpr std::size_t kMostCramped = 25;
constexpr Size kLeastStage{590, 200};
/// With more servers than this, a narrow stage has no room for their logs.
constexpr std::size_t kMostWithTailsBelow = 7;
/// With fewer entries, the end of a log would not show the differences.
constexpr std::size_t kFewestTailsBelow = 3;

/// An axis-aligned ellipse.
struct Ellipse {
    Point middle;
    double rx = 0;
    double ry = 0;
};

/// How far things extend from a server's centre.
struct Extent {
    double left = 0;
    double right = 0;
    double top = 0;
    double bottom = 0;

    void include(Point p, double radius) {
        left = std::max(left, radius - p.x);
        right = std::max(right, p.x + radius);
        top = std::max(top, radius - p.y);
        bottom = std::max(bottom, p.y + radius);
    }
    void include(const Rect& r) {
        left = std::max(left, -r.left());
        right = std::max(right, r.right());
        top = std::max(top, -r.top());
        bottom = std::max(bottom, r.bottom());
    }
};

/// The input for a layout.
struct Task {
    Rect area;
    TextSizes texts;
    Crowd crowd;
    /// Whether neighbours are as close together as a message between them allows.
    bool isTight = false;
    /// Whether the layout may be cramped, because nothing else needs the space between the servers.
    bool mayBeCramped = false;
    /// The maximum ratio of the ellipse's width to its height.
    double flattest = 2.3;
    /// Whether there is a table of logs beside the stage.
    bool hasLogsBeside = false;
    /// Whether each link should have room for an arrow with its message, even if the discs get smaller for that.
    bool needsArrows = false;

    friend bool operator==(const Task&, const Task&) = default;
};

/// Sine and cosine at the middle of each step around the circle.
const std::array<Point, kSteps>& circle() {
    static const std::array<Point, kSteps> table = [] {
        std::array<Point, kSteps> points{};
        for (std::size_t i = 0; i < kSteps; ++i) {
            const double angle = (static_cast<double>(i) + 0.5) * 2 * std::numbers::pi / kSteps;
            points[i] = {std::cos(angle), std::sin(angle)};
        }
        return points;
    }();
    return table;
}

/// The angles from 12 o'clock at which `count` points divide an ellipse into arcs of equal length.
std::vector<double> equalParts(std::size_t count, double rx, double ry) {
    const double step = 2 * std::numbers::pi / kSteps;
    std::array<double, kSteps + 1> along{};
    for (std::size_t i = 0; i < kSteps; ++i)
        along[i + 1] = along[i] + step * length({rx * circle()[i].x, ry * circle()[i].y});
    std::vector<double> angles;
    std::size_t at = 0;
    for (std::size_t i = 0; i < count; ++i) {
        const double wanted = along[kSteps] * static_cast<double>(i) / static_cast<double>(count);
        while (along[at + 1] < wanted)
            ++at;
        const double share = (wanted - along[at]) / (along[at + 1] - along[at]);
        angles.push_back((static_cast<double>(at) + share) * step);
    }
    return angles;
}

bool hasTails(const StageSizes& sizes) { return sizes.detail >= Detail::term; }

/// The rectangle of a tail relative to its server's centre: to one side, at half the angle at which the server faces up
/// or down, and outside everything around the server. On a narrow stage it is below the server.
Rect tailPlace(const StageSizes& sizes, std::size_t cells, Point outward, bool right) {
    if (cells == 0 || !hasTails(sizes))
        return {};
    const double width = sizes.cell.width * static_cast<double>(cells);
    if (sizes.tailsBelow)
        return {-width / 2, sizes.selection + 1, width, sizes.cell.height};
    const double steep = std::atan2(outward.y, std::abs(outward.x)) / 2;
    const double y = sizes.outer * std::sin(steep);
    const double near = std::max(0.0, std::abs(y) - sizes.cell.height / 2);
    const double x = std::sqrt(sizes.outer * sizes.outer - near * near);
    return {right ? x : -x - width, y - sizes.cell.height / 2, width, sizes.cell.height};
}

Point pipPlace(const StageSizes& sizes, Point outward, std::size_t place, std::size_t count) {
    const double middle = static_cast<double>(count - 1) / 2;
    const double angle = angleOf(outward) + (static_cast<double>(place) - middle) * sizes.pipStep;
    return {sizes.pipDistance * std::cos(angle), sizes.pipDistance * std::sin(angle)};
}

Extent extentOf(const StageSizes& sizes, const Task& task, const Rect& tail, Point outward) {
    Extent extent;
    extent.include(Point{}, sizes.selection);
    if (sizes.pips) {
        for (std::size_t i = 0; i < task.crowd.voters; ++i)
            extent.include(pipPlace(sizes, outward, i, task.crowd.voters), sizes.pipRadius);
    }
    if (!tail.empty())
        extent.include(tail);
    return extent;
}

/// The outward direction at the point of the ellipse with this angle from 12 o'clock.
Point outwardAt(double angle, double rx, double ry) { return unit({std::sin(angle) / rx, -std::cos(angle) / ry}); }

/// Seats on an ellipse. Their centres are positions in the picture; their tails are relative to those centres.
std::vector<Seat> seatsOn(const Ellipse& ellipse, const StageSizes& sizes, std::size_t cells, std::size_t count) {
    std::vector<Seat> seats(count);
    const std::vector<double> angles = equalParts(count, ellipse.rx, ellipse.ry);
    for (std::size_t i = 0; i < count; ++i) {
        const double angle = angles[i];
        Seat& seat = seats[i];
        seat.center = ellipse.middle + Point{ellipse.rx * std::sin(angle), -ellipse.ry * std::cos(angle)};
        seat.radius = sizes.radius;
        seat.outward = outwardAt(angle, ellipse.rx, ellipse.ry);
        seat.tailOnRight = i <= count / 2;
        seat.tail = tailPlace(sizes, cells, seat.outward, seat.tailOnRight);
    }
    return seats;
}

/// The largest ellipse that keeps these seats inside the area.
Ellipse fitted(const std::vector<Seat>& seats, const Ellipse& before, const StageSizes& sizes, const Task& task) {
    const Rect& area = task.area;
    const double middleX = area.center().x;
    double rx = area.width;
    double lowest = 0;
    Extent up;
    Extent down;
    std::vector<std::pair<Point, Extent>> all;
    for (const Seat& seat : seats) {
        const Point place{(seat.center.x - before.middle.x) / before.rx, (seat.center.y - before.middle.y) / before.ry};
        const Extent extent = extentOf(sizes, task, seat.tail, seat.outward);
        const double room = area.width / 2 - (place.x > 0 ? extent.right : extent.left);
        if (std::abs(place.x) > 0.01)
            rx = std::min(rx, room / std::abs(place.x));
        if (all.empty())
            up = extent;
        if (place.y >= lowest) {
            lowest = place.y;
            down = extent;
        }
        all.emplace_back(place, extent);
    }
    const double highY = area.top() + up.top;
    const double lowY = area.bottom() - down.bottom;
    const double middleY = (lowY + lowest * highY) / (1 + lowest);
    double ry = area.height;
    for (const auto& [place, extent] : all) {
        const double room = place.y > 0 ? area.bottom() - extent.bottom - middleY : middleY - area.top() - extent.top;
        if (std::abs(place.y) > 0.01)
            ry = std::min(ry, room / std::abs(place.y));
    }
    return {{middleX, middleY}, rx, ry};
}

/// Limits how flat the ellipse is: a few servers on a very flat one would be far apart for no benefit.
Ellipse rounded(Ellipse ellipse, double flattest) {
    ellipse.rx = std::min(ellipse.rx, ellipse.ry * flattest);
    ellipse.ry = std::min(ellipse.ry, ellipse.rx * 1.5);
    return ellipse;
}

/// The minimum gap between the rings of two neighbours.
double leastGap(const StageSizes& sizes, const Task& task) {
    const Crowd& crowd = task.crowd;
    if (crowd.servers == 2)
        return std::max(sizes.glyph * 4, sizes.radius * 2.2);
    if (crowd.isCramped)
        return kNarrowestGap;
    if (crowd.servers <= 9)
        return task.isTight ? sizes.glyph * 1.7 : std::max(sizes.glyph * (task.needsArrows ? 3.4 : 2.0), sizes.radius);
    if (sizes.detail == Detail::dot)
        return 3;
    const double rings = sizes.selection - sizes.edge;
    return crowd.servers <= 25 ? std::max(rings + 3, sizes.radius * 0.5) : rings;
}

/// A seat with its tail and pips.
struct Surroundings {
    const Seat& seat;
    Rect tail;
    std::vector<Point> pips;
};

/// Whether everything around `a` is clear of `b`. One direction only; call it both ways.
bool isClear(const Surroundings& a, const Surroundings& b, const StageSizes& sizes) {
    if (!a.tail.empty()) {
        if (distance(b.seat.center, a.tail.nearest(b.seat.center)) < sizes.outer)
            return false;
        if (!b.tail.empty() && a.tail.grown(3).intersects(b.tail))
            return false;
    }
    for (const Point pip : a.pips) {
        if (distance(pip, b.seat.center) < sizes.selection + sizes.pipRadius)
            return false;
        for (const Point other : b.pips) {
            if (distance(pip, other) < 2 * sizes.pipRadius + 2)
                return false;
        }
    }
    return true;
}

/// Whether the link between a server's two neighbours passes clear of it. Always true with many servers, where there is
/// no room for that.
bool isBesideLink(const std::vector<Seat>& seats, std::size_t place, const StageSizes& sizes) {
    const std::size_t count = seats.size();
    if (count < 4 || count > kFewServers)
        return true;
    const Point before = seats[(place + count - 1) % count].center;
    const Point after = seats[(place + 1) % count].center;
    return distanceToSegment(seats[place].center, before, after) >= sizes.edge + 5;
}

bool areClear(const std::vector<Seat>& seats, const StageSizes& sizes, const Task& task) {
    const Crowd& crowd = task.crowd;
    std::vector<Surroundings> all;
    for (const Seat& seat : seats) {
        all.push_back({seat, seat.tail.moved(seat.center), {}});
        for (std::size_t i = 0; sizes.pips && i < crowd.voters; ++i)
            all.back().pips.push_back(seat.center + pipPlace(sizes, seat.outward, i, crowd.voters));
    }
    // On a convex curve, only close neighbours can collide; tails reach further, but only small clusters have them.
    const std::size_t count = seats.size();
    const std::size_t reach = count <= 25 ? count - 1 : 2;
    const double apart = 2 * sizes.edge + leastGap(sizes, task);
    for (std::size_t i = 0; i < count; ++i) {
        if (!task.isTight && !isBesideLink(seats, i, sizes))
            return false;
        for (std::size_t step = 1; step <= reach; ++step) {
            const Surroundings& a = all[i];
            const Surroundings& b = all[(i + step) % count];
            if (distance(a.seat.center, b.seat.center) < apart || !isClear(a, b, sizes) || !isClear(b, a, sizes))
                return false;
        }
    }
    return true;
}

/// A layout with discs of this radius, or nothing if there is no room.
std::optional<StageLayout> tryRadius(const Task& task, double radius, std::size_t cells) {
    StageLayout layout;
    layout.area = task.area;
    layout.sizes = stageSizes(radius, task.texts, task.crowd, task.area);
    layout.tailCells = hasTails(layout.sizes) ? cells : 0;
    const std::size_t count = task.crowd.servers;
    Ellipse ellipse{task.area.center(), task.area.width / 3, task.area.height / 3};
    if (count > 1) {
        for (int round = 0; round < kRounds; ++round) {
            const auto seats = seatsOn(ellipse, layout.sizes, layout.tailCells, count);
            ellipse = rounded(fitted(seats, ellipse, layout.sizes, task), task.flattest);
            if (ellipse.rx < radius || ellipse.ry < radius)
                return std::nullopt;
        }
        // Filling the last ellipse still moves the seats a little; reserve a pixel for that.
        ellipse.rx -= 1;
        ellipse.ry -= 1;
    }
    layout.middle = ellipse.middle;
    layout.seats = seatsOn(ellipse, layout.sizes, layout.tailCells, count);
    if (count == 1)
        layout.seats[0].center = task.area.center();
    for (const Seat& seat : layout.seats) {
        const Extent extent = extentOf(layout.sizes, task, seat.tail, seat.outward);
        const Rect all{seat.center.x - extent.left, seat.center.y - extent.top, extent.left + extent.right,
                       extent.top + extent.bottom};
        if (!task.area.grown(0.5).contains(all))
            return std::nullopt;
    }
    if (!areClear(layout.seats, layout.sizes, task))
        return std::nullopt;
    layout.isCramped = task.crowd.isCramped;
    return layout;
}

/// The layout with the largest discs between two radii; nothing if even the smaller one does not fit.
std::optional<StageLayout> largest(const Task& task, double low, double high, std::size_t cells) {
    std::optional<StageLayout> best = tryRadius(task, low, cells);
    if (!best)
        return best;
    for (int round = 0; round < 9 && high - low > 0.25; ++round) {
        const double middle = (low + high) / 2;
        if (auto found = tryRadius(task, middle, cells)) {
            best = std::move(found);
            low = middle;
        } else {
            high = middle;
        }
    }
    return best;
}

/// Finds the largest discs with tails, then longer tails as long as neither the discs nor the ellipse have to shrink.
std::optional<StageLayout> withTails(const Task& task, double low, double high) {
    for (std::size_t cells = kTailCells; cells > 0; --cells) {
        auto found = largest(task, low, high, cells);
        for (std::size_t more = cells + 1; found && more <= kMostTailEntries; ++more) {
            auto longer = tryRadius(task, found->sizes.radius, more);
            const std::size_t side = task.crowd.servers > 2 ? 1 : 0;
            if (!longer || longer->seats[side].center.x < found->seats[side].center.x - 1)
                break;
            found = std::move(longer);
        }
        if (found)
            return found;
    }
    return std::nullopt;
}

/// The largest discs with a term on a stage that is too small for the usual distances.
std::optional<StageLayout> cramped(Task task, double low, double high) {
    std::optional<StageLayout> best;
    task.isTight = task.crowd.isCramped = true;
    for (const double flattest : {2.3, 3.0, 4.0}) {
        task.flattest = flattest;
        auto found = largest(task, low, high, 0);
        if (found && (!best || found->sizes.radius >= best->sizes.radius))
            best = std::move(found);
    }
    return best;
}

/// The layout for a narrow stage, such as a phone's, with the logs below their servers. Names, terms and logs matter
/// more there than room for messages, which pass behind the servers.
std::optional<StageLayout> withTailsBelow(Task task, double most) {
    const double least = kTermRadius * task.texts.unit;
    if (task.crowd.servers > kMostWithTailsBelow || most < least)
        return std::nullopt;
    task.isTight = task.crowd.isCramped = task.crowd.hasTailsBelow = true;
    std::optional<StageLayout> found;
    for (std::size_t cells = kTailCells + 1; !found && cells >= kFewestTailsBelow; --cells)
        found = largest(task, least, most, cells);
    // Accept slightly smaller discs in exchange for more entries.
    const double radius = found ? std::max(least, found->sizes.radius * 0.9) : 0;
    for (std::size_t more = kTailCells; found && more <= kMostTailEntries; ++more) {
        if (auto longer = tryRadius(task, radius, more); longer && more > found->tailCells)
            found = std::move(longer);
    }
    return found;
}

/// The layout for a low stage, such as the one above a lesson: no room for roles, but for logs beside the discs.
std::optional<StageLayout> lowWithTails(Task task, double most) {
    const double least = kTermRadius * task.texts.unit;
    if (!task.mayBeCramped || task.hasLogsBeside || task.crowd.servers > kMostWithTailsBelow || most < least ||
        task.area.width < 2 * task.area.height)
        return std::nullopt;
    task.isTight = task.crowd.isCramped = true;
    task.flattest = 3;
    return withTails(task, least, std::min(most, 1.2 * least));
}

StageLayout bestLayout(const Task& task) {
    const double unit = task.texts.unit;
    const double most = std::min(task.area.width, task.area.height) * (task.crowd.servers == 1 ? 0.24 : 0.18);
    Task tight = task;
    tight.isTight = true;
    const bool isNarrow = task.mayBeCramped && task.area.width < kLeastStage.width * unit;
    const bool hasTails = !isNarrow || !task.hasLogsBeside;
    const auto below = isNarrow && hasTails ? withTailsBelow(task, most) : std::nullopt;
    for (const Task& each : {task, tight}) {
        if (most <= kFullRadius * unit || !hasTails)
            break;
        const auto found = withTails(each, kFullRadius * unit, most);
        if (found && below && below->sizes.detail == Detail::full && below->tailCells > found->tailCells)
            return *below;
        if (found)
            return *found;
    }
    if (below)
        return *below;
    // Drop the ends of logs before names and roles.
    if (most > kFullRadius * unit) {
        if (auto found = largest(tight, kFullRadius * unit, most, 0))
            return *found;
    }
    if (auto low = lowWithTails(task, most))
        return *low;
    const std::array<double, 5> steps{kLeastRadius, kNameRadius * unit, kTermRadius * unit, kFullRadius * unit, most};
    for (std::size_t band = steps.size() - 1; band > 0; --band) {
        const double high = band + 1 == steps.size() ? most : std::min(most, std::nextafter(steps[band], 0.0));
        if (steps[band - 1] >= high)
            continue;
        if (auto found = largest(task, steps[band - 1], high, 0))
            return *found;
        // Showing the term matters more than the space around its server.
        const bool isWindow =
            task.area.width >= kLeastStage.width * unit && task.area.height >= kLeastStage.height * unit;
        if (steps[band - 1] != kTermRadius * unit || !task.mayBeCramped || !isWindow)
            continue;
        if (auto found = cramped(task, steps[band - 1], high))
            return *found;
    }
    // Too small for anything else: dots that can touch.
    StageLayout layout;
    layout.area = task.area;
    layout.sizes = stageSizes(std::min(kLeastRadius, most), task.texts, task.crowd, task.area);
    layout.middle = task.area.center();
    const double inset = layout.sizes.edge + 1;
    const Ellipse ellipse{layout.middle, std::max(1.0, task.area.width / 2 - inset),
                          std::max(1.0, task.area.height / 2 - inset)};
    layout.seats = seatsOn(ellipse, layout.sizes, 0, task.crowd.servers);
    return layout;
}

/// The best layout, cached while consecutive frames ask for the same one.
const StageLayout& cachedLayout(const Task& task) {
    thread_local std::optional<std::pair<Task, StageLayout>> kept;
    if (!kept || kept->first != task)
        kept = {task, bestLayout(task)};
    return kept->second;
}

/// Moves servers to where the user placed them, but keeps them inside the picture.
void placeByHand(const ViewOptions& options, Size size, StageLayout& layout) {
    for (Seat& seat : layout.seats) {
        const auto wanted = options.places.find(seat.id);
        if (wanted == options.places.end())
            continue;
        const Point place{wanted->second.x * size.width, wanted->second.y * size.height};
        seat.center = layout.area.grown(-layout.sizes.selection).nearest(place);
        seat.outward = unit(seat.center - layout.middle);
        seat.tailOnRight = seat.center.x >= layout.middle.x;
        seat.tail = tailPlace(layout.sizes, layout.tailCells, seat.outward, seat.tailOnRight);
    }
}

} // namespace

const Seat* StageLayout::find(raft::ServerId id) const { return withServerId(seats, id); }

Point StageLayout::pip(const Seat& seat, std::size_t place, std::size_t count) const {
    return seat.center + pipPlace(sizes, seat.outward, place, count);
}

bool StageLayout::hasRoute(raft::ServerId from, raft::ServerId to) const {
    const auto stands = [this](raft::ServerId end) { return find(end) != nullptr || findClient(end) != nullptr; };
    return from != to && stands(from) && stands(to);
}

Route StageLayout::route(raft::ServerId from, raft::ServerId to, bool reply, double reach) const {
    if (rows)
        return laneBetween(*this, from, to);
    if (const ClientSeat* client = findClient(from))
        return clientRoute(*client, *find(to), reply, reach);
    if (const ClientSeat* client = findClient(to))
        return clientRoute(*client, *find(from), reply, reach).reversed();
    const Seat& a = *find(from);
    const Seat& b = *find(to);
    const Point along = unit(b.center - a.center);
    const Point aside = turned(along) * (reply ? sizes.track : 0);
    const double half = std::max(reach, sizes.glyph / 2) + 2;
    const double gap = distance(a.center, b.center) - edgeOf(a) - edgeOf(b);
    // Between close servers, a long message can start over the edge of a large disc, where there is no text.
    const double over = sizes.detail == Detail::full ? std::min(half - sizes.glyph / 2 - 2, sizes.radius * 0.2) : 0;
    const double room = std::clamp((gap - sizes.glyph * 0.75) / 2, half - over, half);
    const Route direct{a.center + along * (edgeOf(a) + room) + aside, b.center - along * (edgeOf(b) + room) + aside};
    const double clear = sizes.edge + sizes.glyph / 2 + 3;
    // Most servers are far to one side, which is quicker to see than how far they are from the route.
    const auto isNear = [&](Point center) {
        const Point away = center - direct.from;
        return std::abs(away.x * along.y - away.y * along.x) < clear;
    };
    const bool isFree =
        gap - 2 * room >= sizes.glyph / 2 && std::none_of(seats.begin(), seats.end(), [&](const Seat& seat) {
            return isNear(seat.center) && seat.id != from && seat.id != to &&
                   distanceToSegment(seat.center, direct.from - along * half, direct.to + along * half) < clear;
        });
    if (isFree)
        return direct;
    return innerRoute(a, b, reply, half);
}

Route StageLayout::innerRoute(const Seat& a, const Seat& b, bool reply, double half) const {
    Point along = unit(b.center - a.center);
    Route route;
    // How far inside a message must pass depends on its angle, and its angle on where it passes: iterate.
    for (int round = 0; round < 3; ++round) {
        const Point aside = turned(along) * (reply ? sizes.track : 0);
        const auto port = [&](const Seat& seat) {
            const double straight = std::abs(along.x * seat.outward.x + along.y * seat.outward.y);
            const double across = std::sqrt(std::max(0.0, 1 - straight * straight));
            const double depth = edgeOf(seat) + 2 + sizes.track + half * straight + sizes.glyph / 2 * across;
            return seat.center - seat.outward * depth + aside;
        };
        route = {port(a), port(b)};
        along = unit(route.to - route.from);
    }
    return route;
}

bool StageLayout::isClear(const Rect& place, double margin) const {
    const Rect wide = place.grown(margin);
    if (!area.grown(4).contains(place) || corner.intersects(wide))
        return false;
    const auto touchesClient = [&](const ClientSeat& seat) { return seat.place.intersects(wide); };
    return std::none_of(clients.begin(), clients.end(), touchesClient) &&
           std::none_of(seats.begin(), seats.end(), [&](const Seat& seat) {
               return distance(wide.nearest(seat.center), seat.center) < sizes.selection || seat.tail.intersects(wide);
           });
}

StageLayout stageLayout(const StageFacts& facts, const ViewOptions& options, Size size,
                        const StageSurroundings& surroundings) {
    Task task;
    task.hasLogsBeside = surroundings.hasLogs;
    task.texts = textSizes(options, size.height);
    task.area = Rect{0, 0, size.width, size.height}.grown(-kMargin);
    StageLayout withClients;
    placeClients(std::max(facts.clients.size(), options.room.clients), withClients, task.area, task.texts);
    withClients.clients.resize(std::min(withClients.clients.size(), facts.clients.size()));
    task.crowd.servers = std::max<std::size_t>({1, facts.servers.size(), options.room.servers});
    task.mayBeCramped = facts.servers.size() <= kMostCramped && (!facts.joint || options.room.servers > 0);
    task.needsArrows = options.isRecording && options.presentation && task.crowd.servers == 3;
    task.flattest = task.crowd.servers <= 9 ? 2.3 : 4.0;
    task.crowd.voters = std::max<std::size_t>({1, facts.voters, options.room.servers});
    task.crowd.greatestId = facts.servers.empty() ? 1 : facts.servers.back().id;
    StageLayout layout = cachedLayout(task);
    layout.seats.resize(std::max<std::size_t>(1, facts.servers.size()));
    layout.corner = {0, 0, size.width / 3, task.area.top() + options.keptCorner + kCornerHeight * task.texts.least};
    // The rules that are turned off take a few lines below the committed entries.
    if (!facts.defects.empty())
        layout.corner = {0, 0, size.width / 2, layout.corner.height + 4 * task.texts.least};
    layout.clients = std::move(withClients.clients);
    layout.wideClients = withClients.wideClients;
    for (std::size_t i = 0; i < facts.servers.size(); ++i) {
        layout.seats[i].id = facts.servers[i].id;
        if (facts.servers[i].membership == Membership::learner)
            layout.seats[i].radius *= kLearnerShare;
    }
    placeByHand(options, size, layout);
    for (Seat& seat : layout.seats)
        seat.tail = seat.tail.moved(seat.center);
    return layout;
}

} // namespace scene
