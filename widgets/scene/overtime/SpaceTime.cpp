// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/overtime/SpaceTime.h"

#include "widgets/scene/picture/Joining.h"

#include <algorithm>

// Lines, arrows, marks, words: each in a layer of its own, and words only where there is room.

namespace scene {

namespace {

/// The height of a row of clients' operations.
constexpr double kOperation = 24;
constexpr std::size_t kMostOperationRows = 2;
/// With more arrows than this, they are drawn as plain lines.
constexpr std::size_t kManyArrows = 300;
constexpr double kDimmed = 0.28;

class SpaceTimePainter {
public:
    SpaceTimePainter(const SpaceTimeFrame& frame, const Canvas& canvas)
        : frame_(frame)
        , canvas_(canvas)
        , axis_(spaceTimeAxis(frame, canvas))
        , unit_(textSizes(frame.options, canvas.size.height).unit)
        , font_{kSmallestText * unit_, Weight::regular} {
        top_ = (kTimeTop + kOperation * static_cast<double>(operationRows())) * unit_;
        const double room = canvas.size.height - top_ - 8 * unit_;
        step_ = room / static_cast<double>(std::max<std::size_t>(1, frame.lines.size()));
    }

    Picture picture() {
        drawCone(true);
        drawCone(false);
        drawTimeAxis(ground_, canvas_.words, axis_, (kTimeTop - 4) * unit_, canvas_.size.height - 4, font_);
        drawUnit();
        drawOperations();
        drawSplit();
        double labelled = -1000;
        for (std::size_t row = 0; row < frame_.lines.size(); ++row) {
            drawLine(row);
            drawName(row, labelled);
        }
        for (const Arrow& arrow : frame_.arrows)
            drawArrow(arrow);
        drawHappenings();
        drawPresent();
        drawHint();
        return {canvas_.size,
                canvas_.theme.panel,
                {std::move(ground_).layer(LayerKind::ground, true), std::move(arrows_).layer(LayerKind::ground, true),
                 std::move(lines_).layer(LayerKind::bodies, true), std::move(marks_).layer(LayerKind::words, true),
                 std::move(now_).layer(LayerKind::timers, false)},
                std::move(hits_)};
    }

private:
    double rowY(std::size_t row) const { return top_ + (static_cast<double>(row) + 0.5) * step_; }
    std::optional<std::size_t> rowOf(raft::ServerId server) const {
        const auto found = std::find_if(frame_.lines.begin(), frame_.lines.end(),
                                        [server](const LifeLine& line) { return line.server == server; });
        if (found == frame_.lines.end())
            return std::nullopt;
        return static_cast<std::size_t>(found - frame_.lines.begin());
    }
    double clampedX(const Instant& instant) const { return std::clamp(axis_.x(instant), axis_.left, axis_.right); }
    bool isSeen(const Instant& instant) const {
        const double x = axis_.x(instant);
        return x >= axis_.left - 1 && x <= axis_.right + 1;
    }

    void drawUnit() {
        const std::string word = canvas_.words.say(QT_TRANSLATE_NOOP("text", "seconds"));
        const bool fits = canvas_.measure.width(word, font_) <= axis_.left - kTimeSides - 8;
        if (axis_.steps.empty())
            ground_.text({kTimeSides, (kTimeTop - 4) * unit_ - 6}, fits ? word : "s", font_, canvas_.theme.soft);
    }

    // ---- Clients.
    std::size_t operationRows() const {
        // In a short picture, the servers need the room.
        const bool isLow = canvas_.size.height < 300 * unit_;
        return std::min(isLow ? 1 : kMostOperationRows, frame_.operations.size());
    }

    void drawOperations() {
        const std::size_t rows = operationRows();
        if (rows == 0)
            return;
        std::vector<double> freeFrom(rows, 0);
        lines_.show({});
        lines_.text({kTimeSides, (kTimeTop + 6) * unit_ + font_.size * 0.7},
                    elided(canvas_.measure, canvas_.words.say(QT_TRANSLATE_NOOP("text", "Clients")),
                           {font_.size, Weight::bold}, axis_.left - kTimeSides - 4),
                    {font_.size, Weight::bold}, canvas_.theme.ink);
        for (const OperationFact& operation : frame_.operations) {
            const double left = clampedX(operation.submitted);
            const double right = clampedX(operation.last);
            const std::string text = labelled(operation.command, outcomeWords(operation, canvas_.words), canvas_.words);
            const double end = right + 16 * unit_ + canvas_.measure.width(text, font_);
            const auto row =
                std::find_if(freeFrom.begin(), freeFrom.end(), [left](double free) { return free <= left; });
            if (row == freeFrom.end())
                continue;
            *row = end;
            const double y = (kTimeTop + kOperation * (0.5 + static_cast<double>(row - freeFrom.begin()))) * unit_;
            const Id id{Subject::operation, 0, 0, operation.request};
            lines_.show(id);
            drawOperation(lines_, operation, axis_, y, end, font_, canvas_.words);
            hits_.push_back({hitArea({left, y - 8, std::max(1.0, right - left), 16}), kPartRank, id});
        }
    }

    // ---- Causality.
    /// Shades the past or the future of the chosen event: on each line, up to where the past ends, or from where the
    /// future begins.
    void drawCone(bool isPast) {
        if (!frame_.chosen || frame_.lines.empty())
            return;
        const double outside = isPast ? axis_.left : axis_.right;
        std::vector<Point> edge;
        for (std::size_t row = 0; row < frame_.lines.size(); ++row) {
            const auto& end = isPast ? frame_.lines[row].past : frame_.lines[row].future;
            edge.push_back({end ? clampedX(*end) : outside, rowY(row)});
        }
        std::vector<Point> area{{outside, rowY(0) - step_ / 2}, {edge.front().x, rowY(0) - step_ / 2}};
        area.insert(area.end(), edge.begin(), edge.end());
        const double bottom = rowY(frame_.lines.size() - 1) + step_ / 2;
        area.push_back({edge.back().x, bottom});
        area.push_back({outside, bottom});
        ground_.show({});
        ground_.polygon(std::move(area), blended(faded(canvas_.theme.accent, 0.08), canvas_.theme.panel));
    }

    double shareOf(Relation relation) const { return frame_.chosen && relation == Relation::apart ? kDimmed : 1; }

    // ---- Servers.
    void drawName(std::size_t row, double& labelled) {
        const LifeLine& line = frame_.lines[row];
        const Font bold{font_.size, Weight::bold};
        if (rowY(row) - labelled < bold.size * 1.15)
            return;
        labelled = rowY(row);
        lines_.show(serverId(line.server));
        lines_.centeredText({kTimeSides, rowY(row)},
                            elided(canvas_.measure, line.name, bold, axis_.left - kTimeSides - 4), bold,
                            canvas_.theme.ink, Anchor::left);
        hits_.push_back({hitArea({kTimeSides, rowY(row) - 10, axis_.left - kTimeSides - 4, 20}), kServerRank,
                         serverId(line.server)});
    }

    void drawLine(std::size_t row) {
        const std::vector<Life>& lives = *frame_.lines[row].lives;
        const auto first = std::partition_point(lives.begin(), lives.end(),
                                                [&](const Life& life) { return axis_.x(life.from) <= axis_.left; });
        double drawnTo = axis_.left;
        const double end = clampedX(frame_.end);
        for (auto life = first == lives.begin() ? first : first - 1; life != lives.end(); ++life) {
            const double left = std::max(drawnTo, clampedX(life->from));
            const double right = std::min(end, life + 1 == lives.end() ? end : clampedX((life + 1)->from));
            // Later lives may not be shown yet.
            if (left >= axis_.right || life->from.events > frame_.end.events)
                break;
            // Of several changes on one pixel, only the last is drawn.
            if (right - left < 1)
                continue;
            drawLife(row, *life, left, right);
            drawnTo = right;
        }
    }

    void drawLife(std::size_t row, const Life& life, double left, double right) {
        const Theme& theme = canvas_.theme;
        const TermColors& colors = theme.term(life.term);
        const double y = rowY(row);
        const double thick = std::min(14 * unit_, step_ * 0.6);
        const double thin = std::min(5 * unit_, step_ * 0.3) * theme.weight;
        lines_.show(serverId(frame_.lines[row].server));
        const Color line = theme.outlined ? theme.ink : colors.line;
        if (life.health != Health::running) {
            lines_.line({left, y}, {right, y}, {theme.faint, std::max(1.4, thin / 2), {2, 4}});
        } else if (life.role == RoleFact::leader) {
            lines_.box({left, y - thick / 2, right - left, thick}, 3, colors.fill,
                       theme.outlined ? Stroke{theme.ink, theme.minimumLine, {}} : Stroke{});
            drawReign(life, left, right, y, thick);
        } else if (life.role == RoleFact::follower) {
            lines_.box({left, y - thin / 2, right - left, thin}, 0, line);
        } else {
            lines_.box({left, y - thick / 2, right - left, thick}, 2, theme.panel, {line, 1.8, {4, 3}});
        }
    }

    void drawReign(const Life& life, double left, double right, double y, double thick) {
        const Font font{font_.size, Weight::semiBold};
        if (thick < font.size * 0.95)
            return;
        for (const std::string& text :
             {canvas_.words.say({QT_TRANSLATE_NOOP("text", "leads term %1"), {std::to_string(life.term)}}),
              std::to_string(life.term)}) {
            const double width = canvas_.measure.width(text, font);
            if (const auto place = freePlace(y, left + 7, right - 7, width)) {
                lines_.centeredText({*place, y}, text, font, canvas_.theme.term(life.term).ink, Anchor::left);
                return;
            }
        }
    }
    /// The first place on a line for something of this width that no mark covers.
    std::optional<double> freePlace(double y, double left, double right, double width) const {
        const double reach = std::min(5 * unit_, step_ * 0.3) + 3 * unit_;
        double place = left;
        for (const EventMarker& each : frame_.happenings) {
            const auto row = rowOf(each.server);
            const double x = axis_.x(each.instant);
            if (row && rowY(*row) == y && x + reach > place && x - reach < place + width)
                place = x + reach;
        }
        return place + width <= right ? std::optional(place) : std::nullopt;
    }

    void drawSplit() {
        if (frame_.splitAfter == 0)
            return;
        const double y = rowY(frame_.splitAfter) - step_ / 2;
        const double left = clampedX(frame_.splitFrom);
        const bool isHealed = frame_.splitTo && frame_.splitTo->events <= frame_.end.events;
        const double right = clampedX(isHealed ? *frame_.splitTo : frame_.end);
        if (right - left < 1)
            return;
        lines_.show({});
        lines_.line({left, y}, {right, y}, {canvas_.theme.danger, 2, {7, 5}});
        const std::string text = canvas_.words.say(QT_TRANSLATE_NOOP("text", "the network is split"));
        const Font font{font_.size, Weight::semiBold};
        const double width = canvas_.measure.width(text, font);
        if (step_ > 3 * font.size && width + 12 < right - left) {
            // In a figure, most words stand near the two ends.
            const double x = frame_.hasPresent ? left + 6 : (left + right - width) / 2;
            splitWords_ = {x - 2, y - 5 - font.size, width + 4, font.size};
            lines_.box(splitWords_, 3, canvas_.theme.panel);
            lines_.text({x, y - 7}, text, font, canvas_.theme.danger);
        }
        if (isHealed && isSeen(*frame_.splitTo))
            lines_.disc({right, y}, 4 * unit_, canvas_.theme.panel, {canvas_.theme.danger, 2, {}});
    }

    // ---- Messages.
    void drawArrow(const Arrow& arrow) {
        const auto from = rowOf(arrow.message.from);
        const auto to = rowOf(arrow.message.to);
        if (!from || !to || *from == *to)
            return;
        const double direction = *to > *from ? 1 : -1;
        const double gap = std::min(7 * unit_, step_ * 0.2);
        const Point begin{axis_.x(arrow.sent), rowY(*from) + direction * gap};
        Point end{axis_.x(arrow.ended), rowY(*to) - direction * gap};
        const bool isLostAtOnce = arrow.isLost && arrow.ended.time == arrow.sent.time;
        // Anywhere else, the cross could seem to belong to a message that does arrive.
        const bool hitsSplit = !frame_.hasPresent && (*from < frame_.splitAfter) != (*to < frame_.splitAfter) &&
                               arrow.ended.events >= frame_.splitFrom.events &&
                               (!frame_.splitTo || arrow.ended.events <= frame_.splitTo->events);
        if (arrow.isLost && hitsSplit)
            end.y = rowY(frame_.splitAfter) - step_ / 2;
        else if (isLostAtOnce)
            end.y = begin.y + direction * std::min(14 * unit_, step_ * 0.3);
        else if (arrow.isLost || !arrow.event)
            end.y = begin.y + (end.y - begin.y) * std::clamp(arrow.message.part, 0.0, 1.0);
        const std::optional<std::pair<Point, Point>> seen = clipped(begin, end);
        if (!seen)
            return;
        const Id id = arrow.event ? Id{Subject::event, 0, 0, *arrow.event} : messageId(arrow.message.id);
        const Theme& theme = canvas_.theme;
        arrows_.show(id);
        if (arrow.relation == Relation::cause)
            arrows_.line(seen->first, seen->second, {faded(theme.accent, 0.35), 9 * unit_, {}});
        const Stroke stroke = strokeOf(arrow);
        arrows_.line(seen->first, seen->second, stroke);
        if (arrow.isLost && seen->second == end)
            arrows_.cross(end, 4 * unit_, {theme.danger, 2 * unit_, {}});
        else if (arrow.event && seen->second == end && !areManyArrows())
            drawHead(begin, end, {stroke.color, 2 * unit_, {}});
        arrows_.fade(shareOf(arrow.relation));
        if (!arrow.message.entries.empty() && !isLostAtOnce && step_ > 26 * unit_)
            drawEntries(arrow, between(begin, end, 0.5));
        arrows_.fade(1);
        hits_.push_back({HitShape::Band{seen->first, seen->second, kSmallestHit / 4}, kLinkRank, id});
    }

    bool areManyArrows() const { return frame_.arrows.size() > kManyArrows; }

    /// Mixes colours with the background, because opaque ones are painted faster than transparent ones.
    Stroke strokeOf(const Arrow& arrow) const {
        const Theme& theme = canvas_.theme;
        const Color color = theme.outlined ? theme.ink : theme.term(arrow.message.term).line;
        const double share = shareOf(arrow.relation) * (areManyArrows() && arrow.message.isReply() ? 0.5 : 1);
        Stroke stroke{blended(faded(color, share), theme.panel), areManyArrows() ? 1 : 2 * unit_, {}};
        if (areManyArrows())
            return stroke;
        if (arrow.message.shape == MessageShape::requestVote || arrow.message.shape == MessageShape::preVote)
            stroke.dash = {6, 4};
        if (arrow.message.isReply())
            stroke.dash = {2, 3};
        return stroke;
    }

    /// The part of a line between the edges, if any.
    std::optional<std::pair<Point, Point>> clipped(Point begin, Point end) const {
        if (end.x < axis_.left + 1 || begin.x > axis_.right - 1)
            return std::nullopt;
        const double width = end.x - begin.x;
        const auto at = [&](double x) { return between(begin, end, width <= 0 ? 0 : (x - begin.x) / width); };
        return std::pair{begin.x < axis_.left ? at(axis_.left) : begin, end.x > axis_.right ? at(axis_.right) : end};
    }

    void drawHead(Point begin, Point end, Stroke stroke) {
        const Point along = unit(end - begin);
        const Point side = turned(along);
        const Point back = end - along * (8 * unit_);
        arrows_.polyline({back + side * (4.5 * unit_), end, back - side * (4.5 * unit_)}, stroke);
    }

    void drawEntries(const Arrow& arrow, Point middle) {
        if (middle.x < axis_.left || middle.x > axis_.right)
            return;
        const double side = 12 * unit_;
        const Theme& theme = canvas_.theme;
        arrows_.box(around(middle, side + 2, side + 2), 3, theme.panel);
        arrows_.box(around(middle, side, side), 2.5, theme.term(arrow.message.entries.back()).fill,
                    theme.outlined ? Stroke{theme.ink, 1, {}} : Stroke{});
    }

    // ---- Events.
    void drawHappenings() {
        std::vector<const EventMarker*> all;
        for (const EventMarker& happening : frame_.happenings) {
            if (rowOf(happening.server) && isSeen(happening.instant))
                all.push_back(&happening);
        }
        for (const EventMarker* happening : all)
            drawMark(*happening);
        // The most important events, and those related to the chosen one, are labelled first.
        const auto rank = [](const EventMarker* each) {
            return each->weight + (each->relation == Relation::cause     ? 20
                                   : each->relation == Relation::related ? 4
                                                                         : 0);
        };
        std::stable_sort(all.begin(), all.end(),
                         [&](const EventMarker* a, const EventMarker* b) { return rank(a) > rank(b); });
        std::vector<Rect> taken{splitWords_};
        for (const EventMarker* happening : all)
            placeWords(*happening, taken);
    }

    void drawMark(const EventMarker& happening) {
        const Theme& theme = canvas_.theme;
        const Point place{axis_.x(happening.instant), rowY(*rowOf(happening.server))};
        const double radius = std::min(5 * unit_, step_ * 0.3);
        const Id id{Subject::event, 0, 0, happening.event};
        marks_.show(id);
        marks_.fade(shareOf(happening.relation));
        if (frame_.chosen == happening.event)
            marks_.disc(place, radius + 5 * unit_, {}, {theme.accent, 2.4 * unit_, {}});
        if (happening.sign == EventSign::broken)
            marks_.cross(place, radius, {theme.danger, 2.4 * unit_, {}});
        else
            marks_.disc(place, radius, theme.panel,
                        {happening.sign == EventSign::mended ? theme.danger : theme.ink, 2 * unit_, {}});
        marks_.fade(1);
        hits_.push_back({hitArea(around(place, 2 * radius, 2 * radius)), kMessageRank, id});
    }

    void placeWords(const EventMarker& happening, std::vector<Rect>& taken) {
        const bool isChosen = frame_.chosen == happening.event;
        const Font font{font_.size, isChosen ? Weight::bold : Weight::regular};
        // Without a present moment, nothing is related to it.
        const bool isApart = frame_.hasPresent && happening.relation == Relation::apart;
        if (step_ < 2.6 * font.size || isApart)
            return;
        const double x = axis_.x(happening.instant);
        const double y = rowY(*rowOf(happening.server));
        const double width = canvas_.measure.width(happening.words, font);
        for (const bool isAbove : {true, false}) {
            const double baseline = isAbove ? y - 12 * unit_ : y + 12 * unit_ + kCapHeight * font.size;
            const double left =
                std::clamp(x - width / 2, axis_.left + 2, std::max(axis_.left + 2, axis_.right - width));
            const Rect place{left - 3, baseline - font.size * 0.85, width + 6, font.size * 1.15};
            if (place.top() < top_ - 4 || place.bottom() > canvas_.size.height ||
                std::any_of(taken.begin(), taken.end(), [&](const Rect& other) { return other.intersects(place); }))
                continue;
            taken.push_back(place);
            marks_.show({Subject::event, 0, 0, happening.event});
            marks_.box(place, 3, faded(canvas_.theme.panel, 0.82));
            marks_.text({left, baseline}, happening.words, font, canvas_.theme.ink);
            return;
        }
    }

    void drawPresent() {
        if (!frame_.hasPresent || !isSeen(frame_.present))
            return;
        const double x = axis_.x(frame_.present);
        const double top = (kTimeTop - 6) * unit_;
        now_.show({Subject::present, 0, 0, 0});
        now_.line({x, top}, {x, canvas_.size.height - 4}, {canvas_.theme.ink, 2, {}});
        now_.disc({x, top}, 4 * unit_, canvas_.theme.ink);
    }

    void drawHint() {
        if (!frame_.isCrowded)
            return;
        const std::string text = canvas_.words.say(
            frame_.options.inWindow ? QT_TRANSLATE_NOOP("text", "Zoom in with the wheel to see single messages.")
                                    : QT_TRANSLATE_NOOP("text", "A shorter stretch would show single messages."));
        marks_.show({Subject::hint, 0, 0, 0});
        const double width = canvas_.measure.width(text, font_);
        const Rect place{axis_.right - width - 16, canvas_.size.height - 30 * unit_, width + 16, 24 * unit_};
        marks_.box(place, 6, canvas_.theme.panel, {canvas_.theme.line, 1, {}});
        marks_.centeredText(place.center(), text, font_, canvas_.theme.soft);
    }

    const SpaceTimeFrame& frame_;
    const Canvas& canvas_;
    TimeAxis axis_;
    double unit_;
    Font font_;
    double top_ = 0;
    double step_ = 0;
    Rect splitWords_;
    Sketch ground_{canvas_.theme, canvas_.measure};
    Sketch lines_{canvas_.theme, canvas_.measure};
    Sketch arrows_{canvas_.theme, canvas_.measure};
    Sketch marks_{canvas_.theme, canvas_.measure};
    Sketch now_{canvas_.theme, canvas_.measure};
    std::vector<HitShape> hits_;
};

} // namespace

TimeAxis spaceTimeAxis(const SpaceTimeFrame& frame, const Canvas& canvas) {
    const double unit = textSizes(frame.options, canvas.size.height).unit;
    const Font bold{kSmallestText * unit, Weight::bold};
    double names = frame.operations.empty()
                       ? 0
                       : canvas.measure.width(canvas.words.say(QT_TRANSLATE_NOOP("text", "Clients")), bold);
    for (const LifeLine& line : frame.lines)
        names = std::max(names, canvas.measure.width(line.name, bold));
    TimeAxis axis = frame.axis;
    axis.left = kTimeSides + std::min(names, canvas.size.width * 0.2) + 14;
    axis.right = std::max(axis.left + 1, canvas.size.width - kTimeSides);
    return axis;
}

Picture spaceTime(const SpaceTimeFrame& frame, const Canvas& canvas) {
    return SpaceTimePainter(frame, canvas).picture();
}

} // namespace scene
