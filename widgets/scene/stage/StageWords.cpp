// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/StageWords.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/simulation/Parting.h"
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/EntryKey.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/ClientGlyph.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/scene/stage/LinkGlyph.h"
#include "widgets/scene/stage/MajorityRings.h"
#include "widgets/scene/stage/MessageArrows.h"
#include "widgets/scene/stage/MessageCard.h"
#include "widgets/scene/stage/MessageKey.h"
#include "widgets/scene/stage/ServerGlyph.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <string_view>

// Text is placed after everything else, and cut short rather than drawn over a server.

namespace scene {

namespace {

/// Whether the segment between two points crosses the segment between two others.
bool isCrossed(Point a, Point b, Point c, Point d) {
    const auto turn = [](Point p, Point q, Point r) { return (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x); };
    return turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;
}

constexpr double kFromEdge = 16;
/// The upper edge of the row of committed entries.
constexpr double kCorner = 10;
constexpr double kCellGap = 3;
constexpr double kNameGap = 10;
/// The distance between baselines, relative to the font size.
constexpr double kLineSpacing = 1.4;

class WordsPainter {
public:
    WordsPainter(const StageFacts& facts, const Frame& frame, const StageLayout& layout, const Division& division,
                 const Canvas& canvas)
        : facts_(facts)
        , frame_(frame)
        , layout_(layout)
        , division_(division)
        , canvas_(canvas) {}

    Layer layer() {
        // Badges go above the messages, so that they stay readable while one passes.
        for (std::size_t i = 0; i < facts_.servers.size(); ++i) {
            const ServerGlyph glyph{facts_.servers[i], layout_.seats[i], layout_, canvas_.words};
            if (const Rect place = glyph.drawBadges(sketch_); !place.empty())
                taken_.push_back(place);
            for (const ReplacedTag& tag : glyph.tags(facts_.lost, canvas_.measure))
                taken_.push_back(tag.place);
            if (!glyph.fact.votes.empty())
                taken_.push_back(glyph.countPlace(voteCount(glyph.fact, canvas_.words), canvas_.measure));
        }
        for (std::size_t i = 0; layout_.sizes.pips && i < facts_.servers.size(); ++i) {
            const std::size_t votes = facts_.servers[i].votes.size();
            for (std::size_t vote = 0; vote < votes; ++vote)
                taken_.push_back(
                    around(layout_.pip(layout_.seats[i], vote, votes), 0, 0).grown(layout_.sizes.pipRadius + 2));
        }
        if (const auto rings = majorityRingsPlace(facts_, layout_, canvas_.measure, canvas_.words))
            taken_.push_back(rings->whole);
        for (const Rect& place : placesAlong(arrowsOf(facts_, layout_), layout_))
            taken_.push_back(place);
        // A lesson can pause just as a request is leaving its client.
        for (const ClientSeat& client : layout_.clients) {
            const double reach = layout_.sizes.glyph * 0.75;
            const Point start{client.place.right() + reach, client.place.center().y};
            taken_.push_back(Rect{start.x, start.y, 0, 0}.grown(reach + layout_.sizes.track / 2));
        }
        const double kept = frame_.options.keptCorner;
        if (kept > 0)
            taken_.push_back({0, 0, 5 * kept, kept});
        double y = kept + kFromEdge;
        // An audience would take the row for that of the side on which it stands.
        const bool isAmbiguous = frame_.options.presentation && !facts_.sides.empty();
        if (const double height = frame_.options.committedRow && !isAmbiguous ? drawCommitted() : 0; height > 0)
            y = kept + kCorner + height + 7;
        belowWords_ = drawDefects(y);
        drawHint(belowWords_);
        if (const raft::Request* request = requestToShow(frame_))
            drawRequest(*request);
        // It needs a corner, while the words of a side can stand anywhere on it.
        if (needsEntryKey(frame_))
            drawEntryKey();
        if (frame_.partingLine.size() > 1) {
            drawPreview();
        } else {
            for (std::size_t i = 0; i < facts_.sides.size(); ++i)
                drawSide(i);
        }
        for (const LinkFact& link : facts_.links)
            drawLatency(link);
        if (const auto open = openMessage(frame_))
            drawMessageCard(sketch_, *open, wordsOf(*open, frame_.cluster, canvas_.words), layout_,
                            frame_.options.keptCorner);
        else if (frame_.isStepping && !frame_.options.lesson.reveals)
            drawKey();
        return std::move(sketch_).layer(LayerKind::words, true);
    }

private:
    /// Among the servers, the samples of a key would look like messages or entries.
    std::optional<Rect> freeCorner(Size size) const {
        const Rect& area = layout_.area;
        const Point far{area.right() - size.width, area.bottom() - size.height};
        const double below = layout_.corner.bottom() + 4;
        // At the left, it lines up with the other words if there is room.
        const double left = std::max(area.x, kFromEdge);
        for (const Point corner : {far, Point{left, far.y}, Point{area.x, far.y}, Point{far.x, area.y},
                                   Point{left, below}, Point{area.x, below}, Point{left, belowWords_ + 4}}) {
            const Rect place{corner.x, corner.y, size.width, size.height};
            if (layout_.isClear(place, 2) && isUntaken(place) && !isOnWay(place) && !isAmongMessages(place))
                return place;
        }
        return std::nullopt;
    }

    /// Dashes alone could also mean that a link is cut. The words stand beside the way of its messages.
    void drawLatency(const LinkFact& link) {
        const raft::Time latency = std::max(link.up.latency, link.down.latency);
        if (latency == 0 || link.up.cut || link.down.cut || !frame_.options.isRecording)
            return;
        const Font font{layout_.sizes.texts.least, Weight::semiBold};
        const std::string text = canvas_.words.say({QT_TRANSLATE_NOOP("text", "%1 ms"), {raft::milliseconds(latency)}});
        const Size size{canvas_.measure.width(text, font), font.size};
        const Route line = linkLine(layout_, link.low, link.high);
        const Point side = turned(unit(line.to - line.from));
        const double reach = layout_.sizes.track + 0.6 * layout_.sizes.glyph +
                             (std::abs(side.x) * size.width + std::abs(side.y) * size.height) / 2;
        for (const double sign : {1.0, -1.0}) {
            const Rect place = around(line.at(0.5) + side * (sign * reach), size.width, size.height);
            if (!layout_.isClear(place, 2) || !isUntaken(place))
                continue;
            sketch_.show(linkId(link.low, link.high));
            sketch_.centeredText(place.center(), text, font, canvas_.theme.ink);
            return taken_.push_back(place);
        }
    }

    void drawKey() {
        const MessageKey key(facts_.messages, layout_.sizes.texts.least, canvas_);
        if (const std::optional<Rect> place = freeCorner(key.size()))
            key.draw(sketch_, *place);
    }

    void drawEntryKey() {
        const auto holder = std::find_if(facts_.servers.begin(), facts_.servers.end(),
                                         [](const ServerFact& each) { return !each.tail.empty(); });
        if (holder == facts_.servers.end())
            return;
        const Font font{layout_.sizes.texts.least, Weight::regular};
        std::vector<std::pair<std::optional<EntryFact>, const char*>> rows{{std::nullopt, kEntryFields}};
        for (const auto& [state, words] : kEntryKey)
            rows.emplace_back(EntryFact{1, holder->tail.front().term, state}, words);
        if (const auto change =
                std::find_if(holder->tail.begin(), holder->tail.end(), std::mem_fn(&EntryFact::isConfiguration));
            change != holder->tail.end())
            rows.emplace_back(*change, QT_TRANSLATE_NOOP("text", "a change of members"));
        const char* snapshot = QT_TRANSLATE_NOOP("text", "snapshot");
        if (std::ranges::any_of(facts_.servers, &ServerFact::snapshotIndex))
            rows.emplace_back(EntryFact{1, holder->tail.front().term, EntryState::applied}, snapshot);
        for (const auto& [sign, words] : signsIn(facts_))
            rows.emplace_back(EntryFact{.sign = sign}, words);
        const bool hasValues = std::any_of(facts_.servers.begin(), facts_.servers.end(),
                                           [](const ServerFact& each) { return !each.keys.empty(); });
        if (hasValues)
            rows.emplace_back(EntryFact{}, QT_TRANSLATE_NOOP("text", "applied value"));
        const double line = 1.25 * font.size;
        Size size{0, static_cast<double>(rows.size()) * line};
        for (const auto& [sample, words] : rows)
            size.width =
                std::max(size.width, (sample ? line : 0) + canvas_.measure.width(canvas_.words.say(words), font));
        const std::optional<Rect> place = freeCorner(size);
        if (!place)
            return;
        // The words of a side would be taken for one more row.
        taken_.push_back(place->grown(facts_.sides.empty() ? 0 : line));
        sketch_.show({});
        // The line of a partition would run through its words.
        if (!facts_.sides.empty())
            sketch_.box(place->grown(6), 6, canvas_.theme.stage, {canvas_.theme.line, 1.5, {}});
        Point at{place->x, place->y + line / 2};
        for (const auto& [sample, words] : rows) {
            const Point middle = at + Point{font.size / 2, 0};
            if (hasValues && words == rows.back().second)
                drawValueSign(sketch_, middle, 0.55 * font.size);
            else if (words == snapshot)
                drawSnapshot(sketch_, around(middle, font.size, font.size), *sample, {}, canvas_.words);
            else if (sample)
                drawKeySample(sketch_, middle, font.size, *sample);
            sketch_.centeredText(at + Point{sample ? line : 0, 0}, canvas_.words.say(words), font, canvas_.theme.soft,
                                 Anchor::left);
            at.y += line;
        }
    }

    /// Draws the last entries that are committed in the cluster, as many as fit, and returns the height they take.
    double drawCommitted() {
        if (facts_.committed.empty())
            return 0;
        const Font font{layout_.sizes.texts.least, Weight::semiBold};
        const double height = 1.75 * font.size;
        const Rect line{kFromEdge, frame_.options.keptCorner + kCorner, 0, height};
        const double end = line.x + std::max(0.0, freeWidth(line));
        const std::string name = canvas_.words.say(QT_TRANSLATE_NOOP("text", "Committed"));
        double x = line.x + cornerWidth(name, end - line.x);
        const std::size_t first = firstCommitted(end - x, font);
        clearRow(line, x, first, font);
        if (x > line.x) {
            sketch_.show({Subject::committed, 0, 0, 0});
            sketch_.centeredText({line.x, line.center().y}, name, {font.size, Weight::medium}, canvas_.theme.soft,
                                 Anchor::left);
        }
        if (first < facts_.committed.size() && facts_.committed[first].entry.index > 1) {
            sketch_.centeredText({x, line.center().y}, "…", font, canvas_.theme.soft, Anchor::left);
            x += dotsBefore(facts_.committed[first], font);
        }
        for (std::size_t i = first; i < facts_.committed.size(); ++i) {
            const NamedEntry& each = facts_.committed[i];
            const double width = cellWidth(each, font);
            sketch_.show({Subject::committed, 0, 0, each.entry.index});
            drawEntry(sketch_, {x, line.y, width, height}, each.entry, isBrief_ ? "" : each.command,
                      {layout_.sizes.texts.leastName, font.size});
            x += width + kCellGap;
        }
        taken_.push_back({line.x, line.y, x - line.x, height});
        return height;
    }

    /// The width of the row's name with its gap; 0 if the name does not fit beside one cell. If the last entry does not
    /// fit even without the name, all entries are shortened to their terms.
    double cornerWidth(const std::string& name, double room) {
        const Font font{layout_.sizes.texts.least, Weight::medium};
        const double width = canvas_.measure.width(name, font) + kNameGap;
        const NamedEntry& last = facts_.committed.back();
        const auto fits = [&](double before) {
            return before + dotsBefore(last, font) + cellWidth(last, font) <= room;
        };
        isBrief_ = !fits(0);
        return fits(width) ? width : 0;
    }

    /// The width of the dots that stand for the entries before this one.
    static double dotsBefore(const NamedEntry& entry, Font font) { return entry.entry.index > 1 ? font.size * 1.3 : 0; }

    /// Keeps the line of a partition from running through the row.
    void clearRow(const Rect& line, double x, std::size_t first, Font font) {
        if (division_.lines.empty() || first == facts_.committed.size())
            return;
        for (std::size_t i = first; i < facts_.committed.size(); ++i)
            x += cellWidth(facts_.committed[i], font) + kCellGap;
        sketch_.show({Subject::committed, 0, 0, 0});
        sketch_.box(Rect{line.x, line.y, x - line.x, line.height}.grown(4), 6, canvas_.theme.stage);
    }

    double cellWidth(const NamedEntry& named, Font font) const {
        const std::string_view words = isBrief_ ? "" : cellWords(named.entry, named.command);
        return scene::cellWidth(named.entry.term, words, font.size, {layout_.sizes.texts.leastName, font.size},
                                canvas_.measure) +
               0.4 * font.size;
    }

    /// The first of the last entries that fit side by side into `room`.
    std::size_t firstCommitted(double room, Font font) const {
        double used = 0;
        std::size_t first = facts_.committed.size();
        while (first > 0) {
            const NamedEntry& next = facts_.committed[first - 1];
            used += cellWidth(next, font) + kCellGap;
            // The dots for the entries before it need room, too.
            if (used + dotsBefore(next, font) > room + kCellGap)
                break;
            --first;
        }
        return first;
    }

    /// How far a line of text can extend from the left edge, at this height, before it hits something around a server.
    double freeWidth(const Rect& line) const {
        double right = canvas_.size.width - kFromEdge;
        for (std::size_t i = 0; i < layout_.seats.size(); ++i) {
            const Seat& seat = layout_.seats[i];
            // Any server can become a candidate; the text here must not move when one does.
            const std::string all = std::to_string(facts_.servers.size());
            const std::string count = canvas_.words.say({QT_TRANSLATE_NOOP("text", "%1 of %2 ✓"), {all, all}});
            const Rect votes =
                ServerGlyph{facts_.servers[i], seat, layout_, canvas_.words}.countPlace(count, canvas_.measure);
            if (!votes.empty() && votes.intersects({line.x, line.y - 6, canvas_.size.width, line.height + 12}))
                right = std::min(right, votes.left() - 6);
            const double reach = layout_.sizes.outer;
            const double off = std::max({0.0, line.top() - seat.center.y, seat.center.y - line.bottom()});
            if (off < reach)
                right = std::min(right, seat.center.x - std::sqrt(reach * reach - off * off));
            if (!seat.tail.empty() && seat.tail.grown(4).intersects({0, line.y, canvas_.size.width, line.height}))
                right = std::min(right, seat.tail.left() - 4);
        }
        return right - line.x;
    }

    /// Lists the rules that are turned off, and returns where the next line goes.
    double drawDefects(double y) {
        if (facts_.defects.empty())
            return y;
        std::string text;
        std::string brief;
        for (const DefectFact& each : facts_.defects) {
            const std::string before = text.empty() ? "× " : " · ";
            text += before + defectWords(each, canvas_.words);
            // In a small window, omitting the server is clear enough for a mistake that all servers make.
            brief += before + (each.server.empty() ? canvas_.words.say(raft::defectText(each.defect).title)
                                                   : defectWords(each, canvas_.words));
        }
        const Font font{layout_.sizes.texts.least, Weight::semiBold};
        sketch_.show({Subject::defect, 0, 0, raft::kDefectTexts});
        const Rect line{kFromEdge, y, 0, font.size};
        return drawLines(blockOf(text, font, line).lines.empty() ? brief : text, font, line, canvas_.theme.danger) +
               font.size * 0.6;
    }

    /// The lines of a text and their positions; none if the whole text doesn't fit.
    struct Block {
        std::vector<std::string> lines;
        Point corner;
        /// Whether the lines begin at the requested position.
        bool isUsual = false;
    };

    /// Puts a text on one line, or on several if a server is in the way. If that would truncate it, the text moves to
    /// the nearest place where all of it fits.
    Block blockOf(std::string_view text, Font font, const Rect& line) const {
        const double step = kLineSpacing * font.size;
        std::vector<std::string> lines = linesOf(text, font, [&](std::size_t i) {
            return freeWidth(line.moved({0, step * static_cast<double>(i)}));
        });
        Point corner{line.x, line.y};
        const bool isUsual = !lines.empty();
        for (double room = canvas_.size.width / 2; lines.empty() && room > 4 * font.size; room *= 0.8) {
            std::vector<std::string> block = linesOf(text, font, [room](std::size_t) { return room; });
            double width = 0;
            for (const std::string& each : block)
                width = std::max(width, canvas_.measure.width(each, font));
            const auto place = nearestClear({width, step * static_cast<double>(block.size())}, corner,
                                            [this](const Rect& each) { return !isOnWay(each); });
            if (block.empty() || !place)
                continue;
            lines = std::move(block);
            corner = {place->x, place->y};
        }
        return {std::move(lines), corner, isUsual};
    }

    /// Draws a text where there is room for it, cut if there is none. Returns where the next text goes.
    double drawLines(std::string_view text, Font font, const Rect& line, Color ink) {
        const double step = kLineSpacing * font.size;
        auto [lines, corner, isUsual] = blockOf(text, font, line);
        if (lines.empty())
            lines.push_back(elided(canvas_.measure, text, font, freeWidth(line)));
        Rect whole{corner.x, corner.y, 0, step * static_cast<double>(lines.size())};
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const Rect place{corner.x, corner.y + step * static_cast<double>(i), canvas_.measure.width(lines[i], font),
                             font.size};
            whole.width = std::max(whole.width, place.width);
            // The line between the sides of a partition must not run through the words.
            if (!facts_.sides.empty())
                sketch_.box(place.grown(2), 4, canvas_.theme.stage);
            sketch_.text({place.x, place.y + kCapHeight * font.size}, lines[i], font, ink);
        }
        taken_.push_back(whole);
        return isUsual ? whole.bottom() : line.y;
    }

    /// Whether messages between servers pass this place.
    bool isOnWay(const Rect& place) const {
        std::vector<Point> centers;
        centers.reserve(layout_.seats.size());
        for (const Seat& seat : layout_.seats)
            centers.push_back(seat.center);
        for (const double x : {place.left(), place.center().x, place.right()}) {
            for (const double y : {place.top(), place.center().y, place.bottom()}) {
                if (isInside(centers, {x, y}))
                    return true;
            }
        }
        return false;
    }

    /// The text wrapped at word boundaries onto a few lines, each with its own width; none if it needs more lines.
    template <typename Room>
    std::vector<std::string> linesOf(std::string_view text, Font font, const Room& roomOf) const {
        constexpr std::size_t kMostLines = 5;
        std::vector<std::string> lines;
        while (!text.empty() && lines.size() < kMostLines) {
            const std::string_view words = wordsThatFit(text, font, roomOf(lines.size()));
            if (words.empty())
                return {};
            lines.emplace_back(words);
            text.remove_prefix(words.size());
            text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
        }
        return text.empty() ? lines : std::vector<std::string>();
    }

    /// The longest prefix of the text, in whole words, that fits into `room`.
    std::string_view wordsThatFit(std::string_view text, Font font, double room) const {
        std::string_view fitting;
        for (std::size_t end = 0; end < text.size();) {
            end = raft::nextLineEnd(text, end);
            if (canvas_.measure.width(text.substr(0, end), font) > room)
                break;
            fitting = text.substr(0, end);
        }
        return fitting;
    }

    /// Draws what to do next, or which messages are blocked everywhere, below the committed entries.
    void drawHint(double y) {
        const Font font{layout_.sizes.texts.least, Weight::medium};
        const Rect line{kFromEdge, y, 0, font.size};
        if (!facts_.blocked.empty()) {
            sketch_.show({Subject::condition, 0, 0, 0});
            drawLines(blockedWords(facts_, canvas_.words), font, line, canvas_.theme.danger);
            return;
        }
        const std::string hint = shownHint(facts_, frame_, canvas_.words);
        if (hint.empty())
            return;
        sketch_.show({Subject::hint, 0, 0, 0});
        drawLines(hint, font, line, canvas_.theme.ink);
    }

    void drawRequest(const raft::Request& request) {
        const RequestBox box(request, frame_.cluster, layout_.sizes.texts.least, RequestBox::Form::labelled, canvas_);
        const Seat& seat = *layout_.find(request.server);
        const auto isAtServer = [&](const Rect& each) {
            return &nearestSeat(each.center()) == &seat && !isOnWay(each);
        };
        const auto place = nearestClear(box.size(), seat.center, isAtServer);
        if (!place)
            return;
        const Point from = place->nearest(seat.center);
        box.draw(sketch_, *place, between(seat.center, from, layout_.sizes.edge / distance(seat.center, from)));
        taken_.push_back(*place);
    }

    /// Labels the sides that the line being drawn would create, beside its end.
    void drawPreview() {
        const Font font{std::max(layout_.sizes.texts.leastName, 15 * layout_.sizes.texts.unit), Weight::semiBold};
        const std::string text = partingPreview(facts_, frame_, layout_, canvas_, font);
        if (text.empty())
            return;
        const Size size{canvas_.measure.width(text, font) + 12, font.size * 1.5};
        const Point end = frame_.partingLine.back();
        sketch_.show({Subject::partition, 0, 0, 0});
        const Rect place = nearestClear(size, end).value_or(
            Rect{kFromEdge, canvas_.size.height - kFromEdge - size.height, size.width, size.height});
        sketch_.box(place, 6, canvas_.theme.stage);
        sketch_.centeredText(place.center(), text, font, canvas_.theme.danger);
    }

    /// The clear place of this size nearest to a point, among those that `wanted` accepts, if it is given.
    std::optional<Rect> nearestClear(Size size, Point to, const std::function<bool(const Rect&)>& wanted = {}) const {
        std::optional<Rect> best;
        const double step = std::max(6.0, canvas_.size.width / 90);
        for (double y = layout_.area.top(); y + size.height <= layout_.area.bottom() + 1; y += step) {
            for (double x = layout_.area.left() + 4; x + size.width <= layout_.area.right() + 1; x += step) {
                const Rect place{x, y, size.width, size.height};
                const bool isNearer = !best || distance(place.nearest(to), to) < distance(best->nearest(to), to) - 1;
                // `wanted` can be slow.
                if (isNearer && layout_.isClear(place, 2) && isUntaken(place) && (!wanted || wanted(place)))
                    best = place;
            }
        }
        return best;
    }
    bool isUntaken(const Rect& place) const {
        return std::none_of(taken_.begin(), taken_.end(), [&](const Rect& each) { return each.intersects(place); });
    }

    /// Whether a place lies entirely on a side: in the shade if its servers are, and with more than two sides also next
    /// to one of them.
    bool isIn(std::size_t side, const Rect& place) const {
        if (facts_.sides.size() > 2 && facts_.sideOf(nearestSeat(place.center()).id) != side)
            return false;
        const std::array corners{Point{place.left(), place.top()}, Point{place.right(), place.top()},
                                 Point{place.left(), place.bottom()}, Point{place.right(), place.bottom()},
                                 place.center()};
        const bool isOnIt =
            std::all_of(corners.begin(), corners.end(), [&](Point p) { return division_.isShaded(p) == (side > 0); });
        return isOnIt && (facts_.sides.size() == 2 || isBesideServer(place));
    }

    const Seat& nearestSeat(Point place) const {
        return *std::min_element(layout_.seats.begin(), layout_.seats.end(), [&](const Seat& a, const Seat& b) {
            return distance(a.center, place) < distance(b.center, place);
        });
    }

    /// Whether no line between the sides runs through a place, or between it and the nearest server.
    bool isBesideServer(const Rect& place) const {
        const Point middle = place.center();
        const Seat& nearest = nearestSeat(middle);
        const std::array ways{std::pair(middle, nearest.center), std::pair(Point{place.left(), middle.y}, middle),
                              std::pair(Point{place.right(), middle.y}, middle)};
        return std::none_of(division_.lines.begin(), division_.lines.end(), [&](const std::vector<Point>& line) {
            for (std::size_t i = 1; i < line.size(); ++i) {
                for (const auto& [from, to] : ways) {
                    if (isCrossed(from, to, line[i - 1], line[i]) ||
                        distanceToSegment(from, line[i - 1], line[i]) < place.height)
                        return true;
                }
            }
            return false;
        });
    }

    /// Whether messages between neighbours, which fly furthest out, would pass over a place.
    bool isAmongMessages(const Rect& place) const {
        const Rect near = place.grown(layout_.sizes.track + layout_.sizes.glyph / 2);
        const std::vector<Seat>& seats = layout_.seats;
        for (std::size_t i = 0; i < seats.size(); ++i) {
            for (const double part : {0.3, 0.4, 0.5, 0.6, 0.7}) {
                if (near.contains(between(seats[i].center, seats[(i + 1) % seats.size()].center, part)))
                    return true;
            }
        }
        return false;
    }

    /// Writes what a side can do at the free place nearest to the left end of the line between the sides.
    void drawSide(std::size_t number) {
        const SideFact& side = facts_.sides[number];
        const auto [name, numbers] = sideWords(facts_, number, canvas_.words);
        const double size = std::max(layout_.sizes.texts.least, std::min(layout_.sizes.scaled(11), 30.0));
        const Font bold{size, Weight::bold};
        const Font plain{size, Weight::medium};
        const double first = canvas_.measure.width(name, bold);
        const double second = canvas_.measure.width(numbers, plain);
        const Point end = leftEnd(side);
        for (const bool isWhole : {true, false}) {
            const Size room{first + (isWhole ? size * 0.5 + second : 0), size * 1.15};
            const auto isOnSide = [&](const Rect& each) { return isIn(number, each.grown(4)); };
            auto place = nearestClear(room, end, [&](const Rect& each) {
                return !isAmongMessages(each) && isOnSide(each) && !isOnWay(each);
            });
            if (!place)
                place = nearestClear(room, end, isOnSide);
            if (!place)
                continue;
            const double middle = place->center().y;
            sketch_.show({Subject::side, 0, 0, number});
            sketch_.centeredText({place->left(), middle}, name, bold, canvas_.theme.ink, Anchor::left);
            if (isWhole)
                sketch_.centeredText({place->right(), middle}, numbers, plain, canvas_.theme.soft, Anchor::right);
            taken_.push_back(place->grown(4));
            return;
        }
    }

    /// The leftmost point of the lines between the sides; of several, the one nearest to this side's servers.
    Point leftEnd(const SideFact& side) const {
        const Point home = layout_.find(side.servers.front())->center;
        Point best = home;
        double least = std::numeric_limits<double>::max();
        for (const auto& line : division_.lines) {
            for (const Point p : line) {
                const double far = p.x + (facts_.sides.size() > 2 ? distance(p, home) : 0);
                if (far < least) {
                    least = far;
                    best = p;
                }
            }
        }
        return best;
    }

    const StageFacts& facts_;
    const Frame& frame_;
    const StageLayout& layout_;
    const Division& division_;
    const Canvas& canvas_;
    /// Whether committed entries show only their terms.
    bool isBrief_ = false;
    Sketch sketch_{canvas_.theme, canvas_.measure};
    /// Places that later texts must leave free.
    std::vector<Rect> taken_;
    /// Where the words in the upper left corner end.
    double belowWords_ = 0;
};

} // namespace

raft::Text stageHint(const StageFacts& facts) {
    const auto all = [&](auto&& what) { return std::all_of(facts.servers.begin(), facts.servers.end(), what); };
    if (all([](const ServerFact& server) { return server.health == Health::stopped; }))
        return QT_TRANSLATE_NOOP("text", "Every server is stopped. Click one to restart it.");
    const bool nobodyActs = all([](const ServerFact& server) { return server.role == RoleFact::follower; });
    if (facts.manualTimers && facts.quiet && nobodyActs)
        return QT_TRANSLATE_NOOP("text",
                                 "Election timers are manual. Select a server and press T to trigger its timeout.");
    return {};
}

std::string shownHint(const StageFacts& facts, const Frame& frame, const Words& words) {
    // The audience of a presentation presses no keys.
    const ViewOptions& options = frame.options;
    const bool givesHint = frame.hint.empty() && options.inWindow && !options.presentation && !options.lesson.isOpen;
    return givesHint ? words.say(stageHint(facts)) : frame.hint;
}

std::string blockedWords(const StageFacts& facts, const Words& words) {
    if (facts.blocked.empty())
        return {};
    if (std::find(facts.blocked.begin(), facts.blocked.end(), "") != facts.blocked.end())
        return words.say(QT_TRANSLATE_NOOP("text", "All messages are blocked"));
    return words.say({QT_TRANSLATE_NOOP("text", "Blocked: %1"), {enumeration(facts.blocked, words)}});
}

std::string namesOn(const std::vector<raft::ServerId>& side, const StageFacts& facts) {
    std::string names;
    for (const raft::ServerId id : side) {
        const ServerFact* fact = facts.find(id);
        names += (names.empty() ? "" : " ") + (fact != nullptr ? fact->name : std::string());
    }
    return names;
}

std::string partingPreview(const StageFacts& facts, const Frame& frame, const StageLayout& layout, const Canvas& canvas,
                           Font font) {
    const auto sides = partedBy(layout, frame.partingLine, canvas.size);
    if (sides[0].empty() || sides[1].empty())
        return {};
    raft::Sides parts{sides[0], sides[1]};
    if (!facts.sides.empty()) {
        raft::Sides present;
        for (const SideFact& side : facts.sides)
            present.push_back(side.servers);
        parts = raft::divided(present, parts);
    }
    const double room = canvas.size.width * 0.7 / static_cast<double>(parts.size());
    std::vector<std::string> names;
    for (const auto& part : parts)
        names.push_back(elided(canvas.measure, namesOn(part, facts), font, room));
    return raft::listOf(names, " | ");
}

std::string defectWords(const DefectFact& fact, const Words& words) {
    const std::string title = words.say(raft::defectText(fact.defect).title);
    //: A server, and the mistake that it makes
    return fact.server.empty() ? words.say({QT_TRANSLATE_NOOP("text", "Every server: %1"), {title}})
                               : words.say({QT_TRANSLATE_NOOP("text", "%1: %2"), {fact.server, title}});
}

std::array<std::string, 2> sideWords(const StageFacts& facts, std::size_t number, const Words& words) {
    const SideFact& side = facts.sides[number];
    const std::string all = std::to_string(side.all);
    const std::string count =
        side.allOutgoing == 0 ? words.say({QT_TRANSLATE_NOOP("text", "%1 of %2"), {std::to_string(side.voters), all}})
                              //: Of the voters before and after a change of the cluster
                              : words.say({QT_TRANSLATE_NOOP("text", "old %1 of %2, new %3 of %4"),
                                           {std::to_string(side.outgoing), std::to_string(side.allOutgoing),
                                            std::to_string(side.voters), all}});
    const std::string running =
        side.running > 0 && side.running < side.voters && side.allOutgoing == 0
            ? words.say({QT_TRANSLATE_NOOP("text", "%1 of %2 running"), {std::to_string(side.running), all}})
            : count;
    if (side.decides)
        return {words.say(QT_TRANSLATE_NOOP("text", "majority")), running};
    if (side.couldDecide)
        return {words.say(QT_TRANSLATE_NOOP("text", "no majority")),
                side.running == 0
                    ? words.say(QT_TRANSLATE_NOOP("text", "none running here"))
                    : words.say({QT_TRANSLATE_NOOP("text", "only %1 running"), {std::to_string(side.running)}})};
    if (side.voters == 0 && side.outgoing == 0)
        return {words.say(QT_TRANSLATE_NOOP("text", "cut off")), words.say(QT_TRANSLATE_NOOP("text", "no voter"))};
    const bool isMinority = side.voters * 2 < side.all && side.outgoing * 2 <= side.allOutgoing;
    return {words.say(isMinority ? QT_TRANSLATE_NOOP("text", "minority") : QT_TRANSLATE_NOOP("text", "no majority")),
            running};
}

Layer stageWords(const StageFacts& facts, const Frame& frame, const StageLayout& layout, const Division& division,
                 const Canvas& canvas) {
    return WordsPainter(facts, frame, layout, division, canvas).layer();
}

} // namespace scene
