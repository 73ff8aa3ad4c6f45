// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Division.h"

#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/stage/StageWords.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <utility>

// A drawn line is closed to a polygon along the picture's border. Without one, a curve runs through the gaps between
// the sides. If the sides are intermingled, the line runs where both are equally near: it is a contour of the field
// around the servers, traced by marching squares.

namespace scene {

namespace {

/// The ends of a loop are at most this share of its length apart.
constexpr double kLoopGap = 0.2;
/// The squares of the grid are about this large, in pixels.
constexpr double kSquare = 14;
/// The value at grid points outside the picture, which belong to no side.
constexpr double kNowhere = -1e9;

bool isLoop(const std::vector<Point>& line) {
    double whole = 0;
    for (std::size_t i = 1; i < line.size(); ++i)
        whole += distance(line[i - 1], line[i]);
    return line.size() > 2 && distance(line.front(), line.back()) < kLoopGap * whole;
}

/// Where a ray from a point of the picture leaves it.
Point borderAhead(Point from, Point direction, Size size) {
    double reach = size.width + size.height;
    if (std::abs(direction.x) > 1e-9)
        reach = std::min(reach, ((direction.x > 0 ? size.width : 0) - from.x) / direction.x);
    if (std::abs(direction.y) > 1e-9)
        reach = std::min(reach, ((direction.y > 0 ? size.height : 0) - from.y) / direction.y);
    const Point end = from + direction * std::max(0.0, reach);
    return {std::clamp(end.x, 0.0, size.width), std::clamp(end.y, 0.0, size.height)};
}

/// The direction of a line at its last point, measured over a longer piece so that a shaky hand does not matter.
Point arrival(const std::vector<Point>& line) {
    constexpr double kPart = 40;
    for (std::size_t i = line.size() - 1; i > 0; --i) {
        if (distance(line[i - 1], line.back()) >= kPart)
            return unit(line.back() - line[i - 1]);
    }
    return unit(line.back() - line.front());
}

/// The distance to a point on the border, along it, clockwise from the upper left corner.
double alongBorder(Point p, Size size) {
    if (p.y <= 1e-6)
        return p.x;
    if (p.x >= size.width - 1e-6)
        return size.width + p.y;
    if (p.y >= size.height - 1e-6)
        return 2 * size.width + size.height - p.x;
    return 2 * (size.width + size.height) - p.y;
}

/// The polygon between a line from border to border and the part of the border clockwise from its end to its start.
std::vector<Point> closedAlongBorder(std::vector<Point> line, Size size) {
    const double whole = 2 * (size.width + size.height);
    const double from = alongBorder(line.back(), size);
    const double stretch = std::fmod(alongBorder(line.front(), size) - from + whole, whole);
    const std::array<std::pair<double, Point>, 4> corners{{{size.width, {size.width, 0}},
                                                           {size.width + size.height, {size.width, size.height}},
                                                           {2 * size.width + size.height, {0, size.height}},
                                                           {whole, {0, 0}}}};
    for (const double turn : {0.0, whole}) {
        for (const auto& [place, corner] : corners) {
            if (place + turn > from && place + turn < from + stretch)
                line.push_back(corner);
        }
    }
    return line;
}

/// The area that a drawn line cuts off: inside a loop, or on one side of an open line.
std::vector<Point> areaOf(const std::vector<Point>& line, Size size) {
    return isLoop(line) ? line : closedAlongBorder(completed(line, size), size);
}

/// A source of a side's field: a server, or the end of its log.
struct Source {
    Point place;
    std::size_t side = 0;

    friend bool operator==(const Source&, const Source&) = default;
};

std::vector<Source> sourcesOf(const StageFacts& facts, const StageLayout& layout) {
    std::vector<Source> sources;
    for (const Seat& seat : layout.seats) {
        const std::size_t side = facts.sideOf(seat.id);
        sources.push_back({seat.center, side});
        // It does not cross the link to a neighbour on the same side, which would look cut.
        const Seat& next = &seat == &layout.seats.back() ? layout.seats.front() : *std::next(&seat);
        if (!layout.rows && facts.sideOf(next.id) == side)
            sources.push_back({between(seat.center, next.center, 0.5), side});
        // The line keeps clear of the ends of logs, too.
        const Point tail = seat.tail.center();
        if (!seat.tail.empty())
            sources.push_back({{layout.sizes.tailsBelow ? tail.x
                                : seat.tailOnRight      ? seat.tail.right()
                                                        : seat.tail.left(),
                                tail.y},
                               side});
    }
    // Around a single server, it also leaves out the link between that server's neighbours.
    for (std::size_t side = 0; !layout.rows && layout.seats.size() > 4 && side < facts.sides.size(); ++side) {
        if (facts.sides[side].servers.size() + 1 != layout.seats.size())
            continue;
        Point middle;
        for (const Seat& seat : layout.seats)
            middle = middle + seat.center * (1.0 / static_cast<double>(layout.seats.size()));
        sources.push_back({middle, side});
    }
    return sources;
}

/// Traces the border of one side's area through a grid (marching squares).
class Contour {
public:
    Contour(const std::vector<Source>& sources, std::size_t sides, std::size_t side, Size size)
        : sources_(sources)
        , sides_(sides)
        , side_(side)
        , size_(size)
        , columns_(std::max(2, static_cast<int>(size.width / kSquare)))
        , rows_(std::max(2, static_cast<int>(size.height / kSquare))) {}

    void addTo(Division& division) {
        measure();
        std::map<int, int> next = steps();
        while (!next.empty()) {
            std::vector<Point> area;
            for (auto at = next.begin(); at != next.end();) {
                const int to = at->second;
                area.push_back(pointOn(at->first));
                next.erase(at);
                at = next.find(to);
            }
            if (area.size() > 2)
                finish(std::move(area), division);
        }
    }

private:
    /// Above 0 where this side is nearest. The second value is the nearest of the other sides.
    std::pair<double, std::size_t> valueAt(Point p) const {
        std::vector<double> near(sides_, 0);
        for (const Source& source : sources_) {
            const Point away = source.place - p;
            const double square = std::max(1.0, away.x * away.x + away.y * away.y);
            near[source.side] += 1e12 / (square * square * square);
        }
        std::size_t rival = side_ == 0 ? 1 : 0;
        for (std::size_t i = 0; i < sides_; ++i) {
            if (i != side_ && near[i] > near[rival])
                rival = i;
        }
        return {std::log(near[side_]) - std::log(near[rival]), rival};
    }

    int corner(int column, int row) const { return (row + 1) * (columns_ + 3) + column + 1; }
    Point place(int column, int row) const {
        return {size_.width * std::clamp(column, 0, columns_) / columns_,
                size_.height * std::clamp(row, 0, rows_) / rows_};
    }

    void measure() {
        values_.assign(static_cast<std::size_t>(columns_ + 3) * static_cast<std::size_t>(rows_ + 3), kNowhere);
        for (int row = 0; row <= rows_; ++row) {
            for (int column = 0; column <= columns_; ++column)
                values_[static_cast<std::size_t>(corner(column, row))] = valueAt(place(column, row)).first;
        }
    }
    bool isIn(int column, int row) const { return values_[static_cast<std::size_t>(corner(column, row))] > 0; }

    /// The number of a square's edge, the same for both squares that share it. `side` is 0 for the upper edge, 1 right,
    /// 2 lower, 3 left.
    int edge(int column, int row, int side) const {
        const int across = 2 * corner(column, side == 2 ? row + 1 : row);
        const int down = 2 * corner(side == 1 ? column + 1 : column, row) + 1;
        return side % 2 == 0 ? across : down;
    }

    /// Maps each edge that the contour crosses to the next one. The area is always on the same side of the contour.
    std::map<int, int> steps() const {
        std::map<int, int> next;
        for (int row = -1; row <= rows_; ++row) {
            for (int column = -1; column <= columns_; ++column) {
                // The corners, clockwise from the upper left; edge `side` runs from corner `side` to the next one.
                const std::array inside{isIn(column, row), isIn(column + 1, row), isIn(column + 1, row + 1),
                                        isIn(column, row + 1)};
                const auto isInAt = [&inside](int i) { return inside[static_cast<std::size_t>(i % 4)]; };
                // The contour enters at an edge that leads into the area, and leaves at the next that leads out of it.
                for (int from = 0; from < 4; ++from) {
                    if (isInAt(from) || !isInAt(from + 1))
                        continue;
                    int to = from + 1;
                    while (isInAt(to + 1))
                        ++to;
                    next[edge(column, row, from)] = edge(column, row, to % 4);
                }
            }
        }
        return next;
    }

    /// Where the border crosses the edge with this number.
    Point pointOn(int number) const {
        const int first = number / 2;
        const int column = first % (columns_ + 3) - 1;
        const int row = first / (columns_ + 3) - 1;
        const bool isDown = number % 2 == 1;
        const int second = isDown ? corner(column, row + 1) : corner(column + 1, row);
        const double a = values_[static_cast<std::size_t>(first)];
        const double b = values_[static_cast<std::size_t>(second)];
        return between(place(column, row), isDown ? place(column, row + 1) : place(column + 1, row), a / (a - b));
    }

    bool isOnBorder(Point p) const {
        return p.x < 0.5 || p.y < 0.5 || p.x > size_.width - 0.5 || p.y > size_.height - 0.5;
    }

    /// Adds an area, and the parts of its outline where it meets an earlier side. So each line between two sides is
    /// drawn only once, by the later one.
    void finish(std::vector<Point> area, Division& division) const {
        const std::size_t count = area.size();
        const auto isLine = [&](std::size_t i) {
            const Point from = area[i % count];
            const Point to = area[(i + 1) % count];
            return !(isOnBorder(from) && isOnBorder(to)) && valueAt(between(from, to, 0.5)).second < side_;
        };
        std::size_t start = 0;
        while (start < count && isLine(start))
            ++start;
        std::vector<Point> line;
        for (std::size_t i = start; i < start + count; ++i) {
            if (isLine(i)) {
                if (line.empty())
                    line.push_back(area[i % count]);
                line.push_back(area[(i + 1) % count]);
            } else if (!line.empty()) {
                division.lines.push_back(std::exchange(line, {}));
            }
        }
        if (!line.empty())
            division.lines.push_back(std::move(line));
        division.shaded.push_back(std::move(area));
    }

    const std::vector<Source>& sources_;
    std::size_t sides_;
    std::size_t side_;
    Size size_;
    int columns_;
    int rows_;
    std::vector<double> values_;
};

/// The smallest distance from a curve to the ring or outline of anything on the stage; below 0 if it touches something.
double clearance(const std::vector<Point>& curve, const StageLayout& layout) {
    double least = 1e9;
    for (const Point p : curve) {
        for (const Seat& seat : layout.seats) {
            least = std::min(least, distance(p, seat.center) - layout.edgeOf(seat));
            if (!seat.tail.empty())
                least = std::min(least, distance(p, seat.tail.nearest(p)) - 1);
        }
    }
    return least;
}

/// A gentle curve through two points, from edge to edge of the picture.
std::vector<Point> gentleCurve(Point one, Point other, double wave, Size size) {
    const Point along = unit(other - one);
    const Point from = borderAhead(one, along * -1, size);
    const Point to = borderAhead(other, along, size);
    const Point aside = turned(along) * wave;
    const std::array<Point, 4> curve{from, between(from, to, 0.32) - aside, between(from, to, 0.64) + aside, to};
    std::vector<Point> points;
    constexpr int kPieces = 40;
    for (int i = 0; i <= kPieces; ++i)
        points.push_back(onCurve(curve, static_cast<double>(i) / kPieces));
    points.front() = from;
    points.back() = to;
    return points;
}

/// A curve through the two gaps between the sides; nothing if the ring of servers has more gaps, or if no such curve is
/// clear of everything.
std::optional<std::vector<Point>> curveThroughGaps(const StageFacts& facts, const StageLayout& layout, Size size) {
    // The two servers at each gap, starting with the one on the first side.
    std::vector<std::pair<Point, Point>> gaps;
    const std::size_t count = layout.seats.size();
    for (std::size_t i = 0; count > 1 && i < count; ++i) {
        const Seat& a = layout.seats[i];
        const Seat& b = layout.seats[(i + 1) % count];
        if (facts.sideOf(a.id) < facts.sideOf(b.id))
            gaps.emplace_back(a.center, b.center);
        else if (facts.sideOf(a.id) != facts.sideOf(b.id))
            gaps.emplace_back(b.center, a.center);
    }
    if (facts.sides.size() != 2 || gaps.size() != 2)
        return std::nullopt;
    // A curve that would nearly touch a server moves away from its side, if that helps.
    constexpr double kGoodClearance = 10;
    for (const double least : {kGoodClearance, 3.0}) {
        for (const double part : {0.5, 0.42, 0.58, 0.36, 0.64}) {
            const Point first = between(gaps[0].first, gaps[0].second, part);
            const Point other = between(gaps[1].first, gaps[1].second, part);
            // With two servers, both gaps are the same.
            const Point across = turned(layout.seats[1].center - layout.seats[0].center);
            const Point second = distance(first, other) < 1 ? first + across : other;
            for (const double wave : {0.45, -0.45, 0.2, -0.2, 0.0}) {
                std::vector<Point> curve = gentleCurve(first, second, wave * layout.sizes.radius, size);
                if (clearance(curve, layout) > least)
                    return curve;
            }
        }
    }
    return std::nullopt;
}

/// The division along a line from border to border.
Division dividedBy(std::vector<Point> line, Point shaded, Size size) {
    std::vector<Point> area = closedAlongBorder(line, size);
    if (!isInside(area, shaded)) {
        std::reverse(line.begin(), line.end());
        area = closedAlongBorder(line, size);
    }
    return {{std::move(area)}, {}, {std::move(line)}};
}

/// The division between the sides, cached while consecutive frames ask for the same one.
const Division& cachedDivision(const std::vector<Source>& sources, std::size_t sides, Size size) {
    struct Kept {
        std::vector<Source> sources;
        Size size;
        Division division;
    };
    thread_local std::optional<Kept> kept;
    if (!kept || kept->sources != sources || kept->size != size) {
        kept = {sources, size, {}};
        for (std::size_t side = 1; side < sides; ++side)
            Contour(sources, sides, side, size).addTo(kept->division);
    }
    return kept->division;
}

/// The division along the latest drawn line that separates these two sides.
std::optional<Division> drawnDivision(const StageFacts& facts, const StageLayout& layout, const ViewOptions& options,
                                      Size size) {
    if (facts.sides.size() != 2)
        return std::nullopt;
    const std::vector<raft::ServerId>& first = facts.sides[0].servers;
    const std::vector<raft::ServerId>& second = facts.sides[1].servers;
    for (auto drawn = options.partingLines.rbegin(); drawn != options.partingLines.rend(); ++drawn) {
        std::vector<Point> line = *drawn;
        for (Point& p : line)
            p = {p.x * size.width, p.y * size.height};
        const auto parted = partedBy(layout, line, size);
        if ((parted[0] != first || parted[1] != second) && (parted[0] != second || parted[1] != first))
            continue;
        Division division;
        std::vector<Point> area = areaOf(line, size);
        const bool holdsSecond = isInside(area, layout.find(second.front())->center);
        division.lines.push_back(completed(line, size));
        if (holdsSecond) {
            division.shaded.push_back(std::move(area));
        } else {
            division.shaded.push_back({{0, 0}, {size.width, 0}, {size.width, size.height}, {0, size.height}});
            division.lit.push_back(std::move(area));
        }
        return division;
    }
    return std::nullopt;
}

} // namespace

bool Division::isShaded(Point place) const {
    const auto holds = [place](const std::vector<Point>& area) { return isInside(area, place); };
    return std::any_of(shaded.begin(), shaded.end(), holds) && std::none_of(lit.begin(), lit.end(), holds);
}

std::vector<Point> completed(const std::vector<Point>& line, Size size) {
    std::vector<Point> whole = line;
    if (isLoop(line)) {
        whole.push_back(line.front());
        return whole;
    }
    whole.push_back(borderAhead(line.back(), arrival(line), size));
    std::reverse(whole.begin(), whole.end());
    const std::vector<Point> turned(line.rbegin(), line.rend());
    whole.push_back(borderAhead(line.front(), arrival(turned), size));
    return whole;
}

std::array<std::vector<raft::ServerId>, 2> partedBy(const StageLayout& layout, const std::vector<Point>& line,
                                                    Size size) {
    std::array<std::vector<raft::ServerId>, 2> sides;
    const std::vector<Point> area = line.size() > 1 ? areaOf(line, size) : std::vector<Point>{};
    for (const Seat& seat : layout.seats)
        sides[!area.empty() && isInside(area, seat.center) ? 1 : 0].push_back(seat.id);
    if (sides[0].empty() || (!sides[1].empty() && sides[1].front() < sides[0].front()))
        std::swap(sides[0], sides[1]);
    return sides;
}

raft::ServerId clickedServer(const StageLayout& layout, const std::vector<Point>& line) {
    const auto isFar = [&line](Point each) { return distance(each, line.front()) > kSmallestHit / 2; };
    if (line.empty() || std::any_of(line.begin(), line.end(), isFar))
        return 0;
    for (const Seat& seat : layout.seats) {
        if (layout.rows ? std::abs(seat.center.y - line.front().y) <= layout.rows->logs.rowStep / 2
                        : distance(seat.center, line.front()) <= seat.radius)
            return seat.id;
    }
    return 0;
}

Point asShare(Point place, Size size) {
    return {place.x / std::max(1.0, size.width), place.y / std::max(1.0, size.height)};
}

std::vector<Point> asShares(std::vector<Point> line, Size size) {
    for (Point& p : line)
        p = asShare(p, size);
    return line;
}

Division divisionOf(const StageFacts& facts, const StageLayout& layout, const ViewOptions& options, Size size) {
    if (facts.sides.size() < 2 || size.width < 2 || size.height < 2)
        return {};
    if (auto drawn = drawnDivision(facts, layout, options, size))
        return std::move(*drawn);
    if (auto curve = curveThroughGaps(facts, layout, size))
        return dividedBy(std::move(*curve), layout.find(facts.sides[1].servers.front())->center, size);
    return cachedDivision(sourcesOf(facts, layout), facts.sides.size(), size);
}

Stroke partingStroke(const Theme& theme, const StageSizes& sizes) {
    const double width = std::clamp(sizes.scaled(2), 2.0, 4.5);
    return {theme.danger, width, {width * 3.4, width * 2.6}};
}

void drawDivision(Sketch& sketch, const Division& division, const StageLayout& layout, Size size) {
    const Theme& theme = sketch.theme();
    const Stroke stroke = partingStroke(theme, layout.sizes);
    const Rect inside = Rect{0, 0, size.width, size.height}.grown(-std::max(stroke.width, theme.minimumLine) / 2);
    sketch.show({Subject::partition, 0, 0, 0});
    for (const auto& area : division.shaded)
        sketch.polygon(area, theme.shade);
    for (const auto& area : division.lit)
        sketch.polygon(area, theme.stage);
    for (std::vector<Point> line : division.lines) {
        for (Point& p : line)
            p = inside.nearest(p);
        sketch.polyline(std::move(line), stroke);
    }
}

static bool countsForMajority(const ServerFact& fact) {
    return fact.health == Health::running && fact.membership != Membership::learner;
}

std::vector<std::string> wordsOfSides(const StageFacts& facts, const RowsPlaces& rows, bool isByPlace,
                                      const Canvas& canvas) {
    const Words& words = canvas.words;
    const Font font{rows.logs.texts.least, Weight::regular};
    const double roomOfSide = rows.foot.width / static_cast<double>(std::max<std::size_t>(1, facts.sides.size()));
    const bool isCrowded = facts.sides.size() > 2 && roomOfSide < 9 * font.size;
    const bool hasRoomForNumbers = roomOfSide > 18 * font.size;
    if ((isCrowded || (isByPlace && !hasRoomForNumbers)) && std::ranges::none_of(facts.sides, &SideFact::decides))
        return {words.say(QT_TRANSLATE_NOOP("text", "No side has a majority"))};
    std::vector<std::string> texts;
    for (std::size_t side = 0; side < facts.sides.size(); ++side) {
        const auto [name, numbers] = sideWords(facts, side, words);
        std::vector<raft::ServerId> named;
        std::vector<raft::ServerId> idle;
        for (const raft::ServerId id : facts.sides[side].servers)
            (facts.sides[side].decides && !countsForMajority(*facts.find(id)) ? idle : named).push_back(id);
        const std::string who = isByPlace ? words.say(side == facts.sideOf(facts.servers.front().id)
                                                          //: The upper side of a partition, as in "top: majority"
                                                          ? QT_TRANSLATE_NOOP("text", "top")
                                                          : QT_TRANSLATE_NOOP("text", "bottom"))
                                          : elided(canvas.measure, namesOn(named, facts), font,
                                                   std::max(rows.foot.width / 4, 7 * font.size));
        // Beside the names of a majority of the servers, "no majority" alone would look false.
        std::string brief = !facts.sides[side].decides && facts.sides[side].couldDecide ? numbers : name;
        if (isByPlace && !idle.empty())
            //: %1 names the servers on that side that are stopped, or have no vote
            brief = words.say({QT_TRANSLATE_NOOP("text", "majority without %1"), {namesOn(idle, facts)}});
        texts.push_back(isCrowded && !facts.sides[side].decides
                            ? std::string()
                            : labelled(who, hasRoomForNumbers ? clauses({name, numbers}, words) : brief, words));
    }
    return texts;
}

bool drawSidesAtLine(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Words& words) {
    const RowsPlaces& rows = *layout.rows;
    const std::array fonts{Font{rows.logs.texts.least, Weight::bold}, Font{rows.logs.texts.least, Weight::regular}};
    const std::size_t upper = facts.sideOf(facts.servers.front().id);
    const std::array lines{sideWords(facts, upper, words), sideWords(facts, 1 - upper, words)};
    const double step = 1.2 * fonts[0].size;
    double width = 0;
    for (const auto& [name, numbers] : lines)
        width = std::max({width, sketch.measure().width(name, fonts[0]), sketch.measure().width(numbers, fonts[1])});
    // The notes keep the room that the whole run needs, so the labels stay where they are.
    const double left = rows.notes.width > 0 ? rows.notes.right() : rows.indexes.right() - step;
    if (left + width > layout.area.right() || rows.logs.rowStep < 2.5 * step)
        return false;
    const auto above =
        std::ranges::count_if(facts.servers, [&](const ServerFact& each) { return facts.sideOf(each.id) == upper; });
    const double line = rows.logs.rowToY(static_cast<std::size_t>(above)) - rows.logs.rowGap() / 2;
    for (std::size_t side = 0; side < 2; ++side) {
        sketch.show({Subject::side, 0, 0, side == 0 ? upper : 1 - upper});
        const Point first{layout.area.right(), line + (side == 0 ? -1.8 : 0.8) * step};
        sketch.centeredText(first, lines[side][0], fonts[0], sketch.theme().ink, Anchor::right);
        sketch.centeredText(first + Point{0, step}, lines[side][1], fonts[1], sketch.theme().ink, Anchor::right);
    }
    return true;
}

} // namespace scene
