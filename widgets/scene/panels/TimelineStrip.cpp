// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/TimelineStrip.h"

#include "widgets/scene/frame/BranchNames.h"
#include "widgets/scene/picture/Sketch.h"

#include <algorithm>
#include <cmath>
#include <map>

// However long a run is, this draws no more shapes than there are pixels: bands that fall on the same pixel merge, and
// crowded troubles turn into bars whose height counts them.

namespace scene {

/// The shortest time span that the strip shows, even if the run has just begun, in microseconds.
static constexpr raft::Time kShortestRun = 300'000;
static constexpr raft::Time kShortestLog = 5'000;

namespace {

constexpr double kSides = 12;
constexpr double kNamesShare = 0.2;
constexpr double kStub = 6;
/// Room for a term of one digit.
constexpr double kLeastBand = 24;
// Heights at a text scale of 1.
constexpr double kCaptions = 23;
constexpr double kNoCaptions = 8;
constexpr double kBand = 20;
constexpr double kStale = 4;
/// From a band's lower edge to the middle of its trouble.
constexpr double kTrouble = 12;
constexpr double kRow = 37;
/// The maximum number of trouble markers in a row; with more, bars show their number by height.
constexpr std::size_t kCrowded = 24;
/// The width of one bar of crowded trouble, and how many heights there are.
constexpr double kBar = 6;
constexpr std::uint32_t kTallest = 4;

Font nameFont(const TextSizes& texts, bool present) { return {texts.least, present ? Weight::bold : Weight::regular}; }

/// Draws a bookmark's flag with its upper edge at `top`; a cross instead if it marks a wrong step.
void drawFlag(Sketch& sketch, Point top, double unit, bool isWrong) {
    if (isWrong)
        return sketch.cross(top + Point{0, 6 * unit}, 4.5 * unit, {sketch.theme().danger, 2.4 * unit, {}});
    const auto at = [&](double x, double y) { return top + Point{x, y} * unit; };
    sketch.polygon({at(-3.5, 0), at(3.5, 0), at(3.5, 12), at(0, 8.5), at(-3.5, 12)}, sketch.theme().accent);
}

class TimelinePainter {
public:
    TimelinePainter(const TimelineFrame& frame, const TimelineGeometry& geometry, const Canvas& canvas)
        : frame_(frame)
        , geometry_(geometry)
        , canvas_(canvas)
        , unit_(geometry.texts.unit) {}

    Picture picture() {
        for (const std::size_t branch : geometry_.rows)
            drawBranch(branch);
        drawCaptions();
        drawCloseUp();
        drawPresent();
        return {canvas_.size,
                canvas_.theme.panel,
                {std::move(ground_).layer(LayerKind::ground, true), std::move(bands_).layer(LayerKind::bodies, true),
                 std::move(now_).layer(LayerKind::timers, false)},
                std::move(hits_)};
    }

private:
    double clampedX(raft::Time time) const {
        return std::clamp(geometry_.timeToX(time), geometry_.strip.left(), geometry_.strip.right());
    }

    /// The time up to which a branch is shown; none if it is hidden. While the future is hidden, only the present
    /// branch and its ancestors are shown, the ancestors up to where it split off.
    std::optional<raft::Time> horizonOf(std::size_t number) const {
        if (!frame_.hideFuture)
            return frame_.to;
        raft::Time limit = frame_.present;
        std::optional<std::size_t> at = frame_.branch;
        for (std::size_t steps = 0; at && *at < frame_.branches.size() && steps < frame_.branches.size(); ++steps) {
            if (*at == number)
                return limit;
            limit = std::min(limit, frame_.branches[*at].begin);
            at = frame_.branches[*at].parent;
        }
        return std::nullopt;
    }

    void drawBranch(std::size_t number) {
        const TimelineBranch& branch = frame_.branches[number];
        const std::optional<raft::Time> limit = horizonOf(number);
        if (!limit)
            return;
        if (frame_.branches.size() > 1)
            drawName(number, branch);
        const double y = *geometry_.rowToY(number);
        const raft::Time end = std::min(branch.end, *limit);
        const double left = clampedX(branch.begin);
        // Even an empty branch must be visible and clickable.
        const bool isEmpty = end <= branch.begin && branch.begin >= frame_.from && branch.begin <= frame_.to;
        const double right = std::max(clampedX(end), isEmpty ? left + kStub : 0);
        if (right - left >= 1) {
            ground_.show({Subject::branch, 0, 0, number});
            ground_.box({left, y, right - left, geometry_.rowHeight}, 4, canvas_.theme.track);
            hits_.push_back({around({(left + right) / 2, y + geometry_.rowHeight / 2},
                                    std::max(kSmallestHit, right - left), std::max(kSmallestHit, geometry_.rowHeight)),
                             kLinkRank,
                             {Subject::branch, 0, 0, number}});
        }
        drawBands(number, branch, end);
        drawStale(*branch.facts, y + geometry_.rowHeight + 1.5 * unit_, end);
        drawTroubles(number, *branch.facts, y + geometry_.rowHeight + kTrouble * unit_, end);
        if (number != frame_.branch)
            drawOwnBookmarks(number, branch, end);
        if (branch.parent && geometry_.rowToY(*branch.parent))
            drawFork(number, branch);
    }

    void drawName(std::size_t number, const TimelineBranch& branch) {
        const bool present = number == frame_.branch;
        const Font font = nameFont(geometry_.texts, present);
        const double middle = *geometry_.rowToY(number) + geometry_.rowHeight / 2;
        double room = geometry_.strip.left() - kSides - 12;
        ground_.show({Subject::branch, 0, 0, number});
        // The last row shows how many branches did not fit.
        if (const std::size_t hidden = frame_.branches.size() - geometry_.rows.size();
            hidden > 0 && number == geometry_.rows.back()) {
            const std::string more = "+" + std::to_string(hidden);
            ground_.centeredText({kSides + room, middle}, more, font, canvas_.theme.soft, Anchor::right);
            room -= canvas_.measure.width(more, font) + 6;
        }
        ground_.centeredText({kSides, middle},
                             elided(canvas_.measure, branchName(branch.name, canvas_.words), font, room), font,
                             present ? canvas_.theme.ink : canvas_.theme.soft, Anchor::left);
    }

    /// Draws the line from the parent's row down to where the branch begins.
    void drawFork(std::size_t number, const TimelineBranch& branch) {
        const double x = geometry_.timeToX(branch.begin);
        if (x < geometry_.strip.left() || x > geometry_.strip.right() - 2 || branch.begin > *horizonOf(number))
            return;
        const double from = *geometry_.rowToY(*branch.parent) + geometry_.rowHeight;
        const double to = *geometry_.rowToY(number) + geometry_.rowHeight / 2;
        const double bend = std::min(8.0, x - geometry_.strip.left());
        ground_.show({Subject::branch, 0, 0, number});
        ground_.curve({{Point{x - bend, from}, Point{x - bend, (from + to) / 2}, Point{x - bend, to}, Point{x, to}}},
                      {canvas_.theme.soft, 1.6, {}});
    }

    void drawBands(std::size_t number, const TimelineBranch& branch, raft::Time end) {
        const auto& all = branch.facts->bands;
        auto band =
            std::partition_point(all.begin(), all.end(), [&](const LeadingBand& b) { return b.to <= frame_.from; });
        const auto last = std::partition_point(
            band, all.end(), [&](const LeadingBand& b) { return b.from <= end && b.from < frame_.to; });
        // A leader that is stopped at once takes no time, and gets room all the same, unless there are many.
        const double least =
            std::min(kLeastBand * unit_, geometry_.strip.width / 4 / static_cast<double>(last - band + 1));
        double drawnTo = geometry_.strip.left();
        for (; band != last; ++band) {
            const double left = std::max(drawnTo, clampedX(band->from));
            const double right = std::clamp(band->to <= end && least >= 2 ? left + least : 0,
                                            clampedX(std::min(band->to, end)), geometry_.strip.right());
            if (right - left < 1)
                continue;
            drawBand(number, static_cast<std::size_t>(band - all.begin()),
                     {left, *geometry_.rowToY(number), right - left, geometry_.rowHeight});
            drawnTo = right;
        }
    }

    void drawBand(std::size_t branch, std::size_t number, Rect place) {
        const LeadingBand& band = frame_.branches[branch].facts->bands[number];
        const TermColors& colors = canvas_.theme.term(band.term);
        place.width = std::max(1.0, place.width - 1);
        const Id id{Subject::band, static_cast<std::uint32_t>(branch), 0, number};
        bands_.show(id);
        const Stroke rim = canvas_.theme.outlined && place.width > 8
                               ? Stroke{canvas_.theme.ink, canvas_.theme.minimumLine, {}}
                               : Stroke{};
        bands_.box(place.grown(-rim.width / 2), 4, colors.fill, rim);
        hits_.push_back({hitArea(place), kServerRank, id});
        const Font font{geometry_.texts.least, Weight::semiBold};
        const std::string term = std::to_string(band.term);
        const double now = geometry_.timeToX(frame_.present);
        for (const std::string& label :
             {canvas_.words.say({QT_TRANSLATE_NOOP("text", "%1 leads, term %2"), {band.leader, term}}),
              canvas_.words.say({QT_TRANSLATE_NOOP("text", "%1, term %2"), {band.leader, term}}), term}) {
            const double width = canvas_.measure.width(label, font) + 14;
            // Keeps the label clear of the line at the present moment.
            const bool isCrossed = now > place.left() && now < place.left() + width;
            const double left = isCrossed ? now + 2 : place.left();
            if (left + width > place.right())
                continue;
            bands_.centeredText({left + 7, place.center().y}, label, font, colors.ink, Anchor::left);
            return;
        }
    }

    void drawStale(const TrackFacts& facts, double y, raft::Time end) {
        double drawnTo = geometry_.strip.left();
        for (const LeadingBand& band : facts.stale) {
            if (band.to <= frame_.from || band.from >= std::min(end, frame_.to))
                continue;
            const double left = std::max(drawnTo, clampedX(band.from));
            const double right = clampedX(std::min(band.to, end));
            if (right - left < 1)
                continue;
            bands_.show({});
            const Color fill = canvas_.theme.outlined ? canvas_.theme.ink : canvas_.theme.term(band.term).fill;
            bands_.box({left, y, right - left, kStale * unit_}, kStale * unit_ / 2, fill);
            drawnTo = right;
        }
    }

    void drawTroubles(std::size_t branch, const TrackFacts& facts, double y, raft::Time end) {
        const raft::Time last = std::min(end, frame_.to);
        const auto isSeen = [&](const TroubleSpan& span) {
            return span.from <= last && span.to.value_or(last) >= frame_.from;
        };
        const auto firstLoss = std::partition_point(facts.losses.begin(), facts.losses.end(),
                                                    [&](const LossMark& loss) { return loss.time < frame_.from; });
        const auto lastLoss = std::partition_point(firstLoss, facts.losses.end(),
                                                   [&](const LossMark& loss) { return loss.time <= last; });
        const auto spans =
            static_cast<std::size_t>(std::count_if(facts.troubles.begin(), facts.troubles.end(), isSeen));
        if (2 * spans + static_cast<std::size_t>(lastLoss - firstLoss) > kCrowded) {
            std::map<int, std::uint32_t> heights;
            const auto add = [&](raft::Time time, std::uint32_t count) {
                heights[static_cast<int>((clampedX(time) - geometry_.strip.left()) / (kBar * unit_))] += count;
            };
            for (const TroubleSpan& span : facts.troubles) {
                if (isSeen(span) && span.from >= frame_.from)
                    add(span.from, 1);
            }
            for (auto loss = firstLoss; loss != lastLoss; ++loss)
                add(loss->time, loss->count);
            drawBars(heights, y);
            return;
        }
        for (std::size_t i = 0; i < facts.troubles.size(); ++i) {
            if (isSeen(facts.troubles[i]))
                drawSpan(troubleId(branch, i), facts.troubles[i], y, last);
        }
        bands_.show({});
        for (auto loss = firstLoss; loss != lastLoss; ++loss)
            bands_.cross({clampedX(loss->time), y}, 2.6 * unit_, {canvas_.theme.danger, 1.6 * unit_, {}});
    }

    void drawBars(const std::map<int, std::uint32_t>& heights, double y) {
        const double base = y + 5 * unit_;
        bands_.show({});
        for (const auto& [place, count] : heights) {
            const double height = 3 * unit_ * std::min(count, kTallest);
            const double x =
                std::min(geometry_.strip.left() + place * kBar * unit_, geometry_.strip.right() - 4 * unit_);
            bands_.box({x, base - height, 4 * unit_, height}, 1, canvas_.theme.danger);
        }
    }

    /// Draws a line from a cross, where something broke, to a ring, where it was repaired.
    void drawSpan(const Id& id, const TroubleSpan& span, double y, raft::Time last) {
        const double left = clampedX(span.from);
        const bool isMended = span.to && *span.to <= last;
        const double right = clampedX(isMended ? *span.to : last);
        const Stroke stroke{canvas_.theme.danger, 2.2 * unit_, {}};
        bands_.show(id);
        if (right > left)
            bands_.line({left, y}, {right, y}, stroke);
        if (span.from >= frame_.from) {
            bands_.disc({left, y}, 5.5 * unit_, canvas_.theme.panel);
            bands_.cross({left, y}, 3.4 * unit_, stroke);
        }
        if (isMended && right < geometry_.strip.right())
            bands_.disc({right, y}, 3.6 * unit_, canvas_.theme.panel, {canvas_.theme.danger, 2 * unit_, {}});
        hits_.push_back({hitArea({left, y - 5 * unit_, right - left, 10 * unit_}), kPartRank, id});
    }

    void drawOwnBookmarks(std::size_t number, const TimelineBranch& branch, raft::Time end) {
        // Small flags, between the band and its trouble.
        const double y = *geometry_.rowToY(number) + geometry_.rowHeight + 0.5 * unit_;
        for (std::size_t i = 0; i < branch.bookmarks.size(); ++i) {
            const raft::Time time = branch.bookmarks[i].time;
            if (time >= frame_.from && time <= std::min(end, frame_.to))
                addFlag(bookmarkId(number, i), {clampedX(time), y}, 0.55 * unit_, branch.bookmarks[i].isWrong);
        }
    }

    void addFlag(const Id& id, Point top, double unit, bool isWrong) {
        bands_.show(id);
        drawFlag(bands_, top, unit, isWrong);
        hits_.push_back({around(top + Point{0, 6 * unit}, kSmallestHit, kSmallestHit), kMessageRank, id});
    }

    /// The bookmarks that the present branch has reached or will reach, with their ids, in time order.
    std::vector<std::pair<Id, const TimelineBookmark*>> shownBookmarks() const {
        std::vector<std::pair<Id, const TimelineBookmark*>> shown;
        raft::Time limit = frame_.hideFuture ? frame_.present : frame_.to;
        std::optional<std::size_t> at = frame_.branch;
        while (at && *at < frame_.branches.size()) {
            const TimelineBranch& branch = frame_.branches[*at];
            for (std::size_t i = 0; i < branch.bookmarks.size(); ++i) {
                if (branch.bookmarks[i].time <= limit && branch.bookmarks[i].time >= frame_.from)
                    shown.emplace_back(bookmarkId(*at, i), &branch.bookmarks[i]);
            }
            limit = std::min(limit, branch.begin);
            at = branch.parent;
        }
        std::stable_sort(shown.begin(), shown.end(),
                         [](const auto& a, const auto& b) { return a.second->time < b.second->time; });
        return shown;
    }

    /// Writes the names of broken properties above the rows, without covering bookmarks. Returns the areas that
    /// captions must avoid.
    std::vector<Rect> drawViolations(const std::vector<double>& flags) {
        std::vector<Rect> taken;
        const Font font{geometry_.texts.least, Weight::semiBold};
        const double reach = (frame_.captions ? 4.5 : 3) * unit_;
        for (const ViolationMark& violation : frame_.violations) {
            if (violation.time < frame_.from || violation.time > frame_.to)
                continue;
            const double x = clampedX(violation.time);
            bands_.show({Subject::violation, 0, 0, 0});
            bands_.cross({x, geometry_.marksY}, reach, {canvas_.theme.danger, 2.4 * unit_, {}});
            const double width = canvas_.measure.width(violation.title, font);
            for (const double left : {x + 9 * unit_, x - 9 * unit_ - width}) {
                const Rect place{left, geometry_.marksY - font.size / 2, width, font.size};
                const auto isTaken = [&](const Rect& other) { return other.intersects(place.grown(4)); };
                const auto isCovered = [&](double flag) {
                    return flag > place.left() - 6 * unit_ && flag < place.right() + 6 * unit_;
                };
                if (!frame_.captions || left < geometry_.strip.left() || place.right() > canvas_.size.width - 4 ||
                    std::any_of(taken.begin(), taken.end(), isTaken) ||
                    std::any_of(flags.begin(), flags.end(), isCovered))
                    continue;
                bands_.centeredText({left, geometry_.marksY}, violation.title, font, canvas_.theme.danger,
                                    Anchor::left);
                taken.push_back(place);
                break;
            }
            taken.push_back({x - reach, geometry_.marksY - reach, 2 * reach, 2 * reach});
        }
        return taken;
    }

    /// Draws the bookmarks of the present branch above the rows, each with as much of its caption as fits before the
    /// next.
    void drawCaptions() {
        const auto shown = shownBookmarks();
        std::vector<double> flags(shown.size());
        std::transform(shown.begin(), shown.end(), flags.begin(),
                       [this](const auto& each) { return clampedX(each.second->time); });
        const std::vector<Rect> taken = drawViolations(flags);
        const Font font{geometry_.texts.least, Weight::regular};
        const double unit = frame_.captions ? unit_ : unit_ * 0.6;
        const double top = geometry_.marksY - 6 * unit;
        for (std::size_t i = 0; i < shown.size(); ++i) {
            const double x = flags[i];
            addFlag(shown[i].first, {x, top}, unit, shown[i].second->isWrong);
            double end = i + 1 < shown.size() ? flags[i + 1] - 8 * unit_ : geometry_.strip.right();
            const double left = x + 8 * unit_;
            for (const Rect& other : taken) {
                if (other.right() > left)
                    end = std::min(end, other.left() - 6);
            }
            const std::string text = elided(canvas_.measure, shown[i].second->caption, font, end - left);
            // Leave out a caption of which only a few letters fit.
            if (!frame_.captions || (text != shown[i].second->caption && end - left < 5 * font.size))
                continue;
            bands_.centeredText({left, geometry_.marksY}, text, font, canvas_.theme.soft, Anchor::left);
        }
    }

    /// Draws a frame around what another picture shows in detail.
    void drawCloseUp() {
        if (!frame_.closeUp || frame_.closeUp->to <= frame_.from || frame_.closeUp->from >= frame_.to)
            return;
        const auto row = geometry_.rowToY(frame_.branch);
        if (!row)
            return;
        const double left = clampedX(frame_.closeUp->from);
        const double right = std::max(left + 4, clampedX(frame_.closeUp->to));
        now_.show({});
        now_.box({left, *row - 1.5, right - left, geometry_.rowHeight + 3}, 5, {}, {canvas_.theme.accent, 2, {}});
    }

    void drawPresent() {
        const double x = geometry_.timeToX(frame_.present);
        if (x < geometry_.strip.left() - 0.5 || x > geometry_.strip.right() + 0.5 || geometry_.rows.empty())
            return;
        const Id id{Subject::present, 0, 0, 0};
        const double top = geometry_.strip.top() - 2 * unit_;
        const double last = *geometry_.rowToY(geometry_.rows.back());
        const double bottom = std::min(last + geometry_.rowHeight + 16 * unit_, canvas_.size.height - 1);
        now_.show(id);
        // An outline in the background colour keeps the line visible on bands of any colour.
        now_.line({x, top}, {x, bottom}, {canvas_.theme.panel, 5, {}});
        now_.line({x, top}, {x, bottom}, {canvas_.theme.ink, 2.2, {}});
        now_.disc({x, top}, 4.6 * std::sqrt(unit_), canvas_.theme.ink);
        hits_.push_back(
            {around({x, (top + bottom) / 2}, kSmallestHit, std::max(kSmallestHit, bottom - top)), kPartRank, id});
    }

    const TimelineFrame& frame_;
    const TimelineGeometry& geometry_;
    const Canvas& canvas_;
    double unit_;
    Sketch ground_{canvas_.theme, canvas_.measure};
    Sketch bands_{canvas_.theme, canvas_.measure};
    Sketch now_{canvas_.theme, canvas_.measure};
    std::vector<HitShape> hits_;
};

/// The numbers of at most `most` branches, sorted: the present one, the first, and those nearest to the present one.
std::vector<std::size_t> chosenRows(const TimelineFrame& frame, std::size_t most) {
    const std::size_t count = frame.branches.size();
    std::vector<std::size_t> rows;
    const auto add = [&](std::size_t branch) {
        if (branch < count && rows.size() < most && std::find(rows.begin(), rows.end(), branch) == rows.end())
            rows.push_back(branch);
    };
    add(frame.branch);
    add(0);
    for (std::size_t away = 1; away < count && rows.size() < std::min(most, count); ++away) {
        add(frame.branch + away);
        add(frame.branch - std::min(away, frame.branch));
    }
    std::sort(rows.begin(), rows.end());
    return rows;
}

} // namespace

double TimelineGeometry::timeToX(raft::Time time) const {
    return strip.left() + static_cast<double>(spacing.placeOf(time) - places.from) /
                              static_cast<double>(places.to - places.from) * strip.width;
}

raft::Time TimelineGeometry::xToTime(double x) const {
    const double share = std::clamp((x - strip.left()) / strip.width, 0.0, 1.0);
    return spacing.timeAt(places.from + std::llround(share * static_cast<double>(places.to - places.from)));
}

std::optional<double> TimelineGeometry::rowToY(std::size_t branch) const {
    const auto place = std::find(rows.begin(), rows.end(), branch);
    if (place == rows.end())
        return std::nullopt;
    return strip.top() + static_cast<double>(place - rows.begin()) * rowStep;
}

std::optional<std::size_t> TimelineGeometry::yToRow(double y) const {
    const double row = std::floor((y - strip.top()) / rowStep);
    if (row < 0 || row >= static_cast<double>(rows.size()))
        return std::nullopt;
    return rows[static_cast<std::size_t>(row)];
}

Stretch wholeRun(const TimelineFrame& frame) {
    if (frame.hideFuture)
        return {0, std::max(kShortestRun, frame.present + frame.present / 50)};
    // A log is complete from the start, and needs no room to grow.
    raft::Time end = frame.spacing.isOfLog() ? kShortestLog : kShortestRun;
    for (const TimelineBranch& branch : frame.branches)
        end = std::max(end, branch.end + branch.end / 50);
    return {0, end};
}

double timelineHeight(std::size_t branches, bool captions, double textScale) {
    return ((captions ? kCaptions : kNoCaptions) + kRow * static_cast<double>(std::max<std::size_t>(1, branches))) *
           textScale;
}

TimelineGeometry timelineGeometry(const TimelineFrame& frame, const Canvas& canvas) {
    TimelineGeometry geometry;
    geometry.texts = textSizes(frame.options, canvas.size.height);
    geometry.texts.least = geometry.texts.leastName;
    const double unit = geometry.texts.unit;
    double left = kSides;
    if (frame.branches.size() > 1) {
        double names = 0;
        for (const TimelineBranch& branch : frame.branches)
            names = std::max(names, canvas.measure.width(branchName(branch.name, canvas.words) + " +9",
                                                         nameFont(geometry.texts, true)));
        left += std::min(names, canvas.size.width * kNamesShare) + 18;
    }
    const double top = (frame.captions ? kCaptions : kNoCaptions) * unit;
    geometry.marksY = frame.captions ? 7.5 * unit : 3.8 * unit;
    geometry.rowHeight = kBand * unit;
    geometry.rowStep = kRow * unit;
    geometry.strip = {left, top, std::max(1.0, canvas.size.width - left - kSides),
                      std::max(0.0, canvas.size.height - top)};
    geometry.spacing = frame.options.evenTime ? Spacing() : frame.spacing;
    geometry.places.from = geometry.spacing.placeOf(frame.from);
    geometry.places.to = std::max(geometry.spacing.placeOf(frame.to), geometry.places.from + 1);
    // The last row doesn't need the room for its trouble markers.
    const double room = geometry.strip.height + geometry.rowStep - geometry.rowHeight;
    geometry.rows = chosenRows(frame, static_cast<std::size_t>(std::max(1.0, room / geometry.rowStep)));
    return geometry;
}

Picture timeline(const TimelineFrame& frame, const TimelineGeometry& geometry, const Canvas& canvas) {
    return TimelinePainter(frame, geometry, canvas).picture();
}

static std::string describeTrouble(const TroubleSpan& span, const Words& words) {
    const std::string from = raft::milliseconds(span.from);
    if (!span.to)
        return span.server.empty()
                   ? words.say({QT_TRANSLATE_NOOP("text", "links are cut or messages blocked, from %1 ms on"), {from}})
                   : words.say({QT_TRANSLATE_NOOP("text", "%1 is not running, from %2 ms on"), {span.server, from}});
    const std::string to = raft::milliseconds(*span.to);
    return span.server.empty()
               ? words.say(
                     {QT_TRANSLATE_NOOP("text", "links are cut or messages blocked, from %1 to %2 ms"), {from, to}})
               : words.say({QT_TRANSLATE_NOOP("text", "%1 is not running, from %2 to %3 ms"), {span.server, from, to}});
}

std::string describe(const TimelineFrame& frame, const Id& id, const Words& words) {
    const auto number = static_cast<std::size_t>(id.number);
    if (id.subject == Subject::branch && number < frame.branches.size())
        return words.say(
            frame.branches[number].name == "main"
                ? raft::Text(QT_TRANSLATE_NOOP("text", "the main branch"))
                : raft::Text(QT_TRANSLATE_NOOP("text", "branch %1"), {branchName(frame.branches[number].name, words)}));
    if (id.subject == Subject::present)
        return words.say({QT_TRANSLATE_NOOP("text", "now: %1 ms"), {raft::milliseconds(frame.present)}});
    if (id.server >= frame.branches.size())
        return {};
    const TimelineBranch& branch = frame.branches[id.server];
    if (id.subject == Subject::bookmark && number < branch.bookmarks.size())
        return words.say({QT_TRANSLATE_NOOP("text", "bookmark: %1"), {branch.bookmarks[number].caption}});
    if (id.subject == Subject::trouble && number < branch.facts->troubles.size())
        return describeTrouble(branch.facts->troubles[number], words);
    if (id.subject == Subject::band && number < branch.facts->bands.size()) {
        const LeadingBand& band = branch.facts->bands[number];
        return words.say({QT_TRANSLATE_NOOP("text", "%1 leads, term %2"), {band.leader, std::to_string(band.term)}});
    }
    return {};
}

} // namespace scene
