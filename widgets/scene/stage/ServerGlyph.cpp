// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/ServerGlyph.h"

#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/stage/DiscWords.h"

#include <algorithm>
#include <cmath>
#include <numbers>

// Leader: filled, crown. Follower: open. Candidate: dashed outline, pips. Stopped: grey, dotted. Paused: two bars.
// Not in the cluster: a minus.

namespace scene {

namespace {

/// A dash pattern close to this one that fits evenly around the circle.
std::array<double, 2> evenDash(double radius, double dash, double gap) {
    const double around = 2 * std::numbers::pi * radius;
    const double pairs = std::max(1.0, std::round(around / (dash + gap)));
    const double factor = around / (pairs * (dash + gap));
    return {dash * factor, gap * factor};
}

void drawCrown(Sketch& sketch, Point base, double scale, Color color) {
    const auto at = [&](double x, double y) { return base + Point{x, y} * scale; };
    sketch.polygon({at(-17, 7.5), at(-17, -5.5), at(-8.5, 1), at(0, -9), at(8.5, 1), at(17, -5.5), at(17, 7.5)}, color);
}

void drawSignDisc(Sketch& sketch, Point center, double reach) {
    const Theme& theme = sketch.theme();
    sketch.disc(center, reach, theme.stage, {theme.ink, std::max(1.4, 0.15 * reach), {}});
}

/// Draws two bars in a small disc.
struct DiscColors {
    Color fill;
    Color ink;
    Stroke rim;
};

DiscColors discColors(const ServerGlyph& glyph, const Theme& theme) {
    const TermColors& term = theme.term(glyph.fact.term);
    const double rim = glyph.layout.sizes.rim;
    const double radius = glyph.seat.radius;
    if (glyph.fact.health == Health::stopped) {
        const double gap = std::max(4.0, glyph.layout.sizes.scaled(7));
        return {theme.outlined ? theme.panel : theme.window,
                theme.soft,
                {theme.faint, std::max(2.0, rim * 0.6), evenDash(radius, 0, gap)}};
    }
    switch (glyph.fact.role) {
    case RoleFact::leader:
        return {term.fill, term.ink, theme.outlined ? Stroke{theme.ink, rim, {}} : Stroke{}};
    case RoleFact::candidate:
    case RoleFact::preCandidate: {
        const double dash = std::max(5.0, glyph.layout.sizes.scaled(11));
        return {theme.stage, theme.ink, {term.line, rim, evenDash(radius, dash, dash * 0.55)}};
    }
    case RoleFact::follower:
        break;
    }
    // A server that does not belong to the cluster is de-emphasized.
    if (!isMember(glyph.fact.membership))
        return {theme.stage, theme.soft, {theme.soft, std::max(theme.minimumLine, rim * 0.4), {}}};
    return {theme.stage, theme.ink, {term.line, rim, {}}};
}

void drawPill(Sketch& sketch, const DiscLine& line, Point center, const ServerFact& fact) {
    const Theme& theme = sketch.theme();
    const TermColors& term = theme.term(fact.term);
    if (fact.health == Health::stopped) {
        sketch.centeredText(center, line.text, {line.font.size, Weight::medium}, theme.soft);
        return;
    }
    // On a leader's disc, the pill inverts the colours.
    const bool leads = fact.role == RoleFact::leader;
    const Color paper = leads ? term.ink : term.fill;
    const Color dark = theme.kind == ThemeKind::paper ? theme.ink : rgb(0x101418);
    const Color ink = leads ? (luminance(term.ink) > 0.5 ? dark : rgb(0xFFFFFF)) : term.ink;
    const Stroke rim = theme.outlined && !leads ? Stroke{theme.ink, theme.minimumLine, {}} : Stroke{};
    sketch.box(around(center, line.size.width, line.size.height), line.size.height / 2, paper, rim);
    sketch.centeredText(center, line.text, line.font, ink);
}

void drawWords(Sketch& sketch, const ServerGlyph& glyph, const DiscColors& colors) {
    const ServerFact& fact = glyph.fact;
    const bool isBare = glyph.layout.rows && !glyph.layout.rows->areNamesInDiscs;
    const auto lines = isBare ? std::vector<DiscLine>()
                              : discWords(fact, glyph.seat.radius, glyph.layout.sizes, sketch.measure(), glyph.words);
    for (const DiscLine& line : lines) {
        const Point center = glyph.seat.center + Point{0, line.y};
        if (line.part == DiscPart::term)
            drawPill(sketch, line, center, fact);
        else if (line.part == DiscPart::sign && fact.leads())
            drawCrown(sketch, center, line.size.height / 15, colors.ink);
        else if (!line.text.empty())
            sketch.centeredText(center, line.text, line.font,
                                line.part == DiscPart::sign ? sketch.theme().soft : colors.ink);
    }
    const bool isCrowned = !lines.empty() && lines.front().part == DiscPart::sign;
    const auto& rows = glyph.layout.rows;
    if (!fact.leads() || isCrowned || (glyph.layout.sizes.detail == Detail::dot && !rows))
        return;
    if (isBare)
        return drawCrown(sketch, glyph.seat.center, glyph.seat.radius / 25, colors.ink);
    // A crown that does not fit into the disc sits on top of it, as high as the row above allows.
    const double scale = std::max(0.42, glyph.seat.radius / 58 * (rows ? 1.9 : 0.7));
    const double edge = glyph.layout.edgeOf(glyph.seat);
    const double lift = rows ? std::clamp(rows->logs.rowStep - 2 * edge - 12 * scale, 0.0, 7 * scale) : 0;
    drawCrown(sketch, glyph.seat.center - Point{0, edge + lift}, scale, sketch.theme().ink);
}

void drawRing(Sketch& sketch, const ServerGlyph& glyph) {
    const StageSizes& sizes = glyph.layout.sizes;
    if (sizes.ring <= 0 || glyph.fact.timer == TimerKind::none)
        return;
    const Theme& theme = sketch.theme();
    const double radius = glyph.layout.edgeOf(glyph.seat) - sizes.ring / 2;
    if (glyph.fact.timer == TimerKind::leading)
        sketch.disc(glyph.seat.center, radius, {}, {theme.term(glyph.fact.term).line, sizes.ring, {}});
    else if (glyph.fact.timer == TimerKind::manual)
        sketch.disc(glyph.seat.center, radius, {},
                    {theme.soft, sizes.ring * 0.55, evenDash(radius, 0, std::max(5.0, sizes.ring * 1.6))});
    // A strong track could be taken for the time that is left.
    else if (contrast(theme.track, theme.stage) < 1.5)
        sketch.disc(glyph.seat.center, radius, {}, {theme.track, sizes.ring, {}});
}

void drawHealth(Sketch& sketch, const ServerGlyph& glyph) {
    const double scale = glyph.seat.radius / 58;
    const Point corner = glyph.seat.center + Point{0.72, -0.72} * glyph.seat.radius;
    if (glyph.fact.health == Health::stopped && glyph.fact.membership != Membership::removed)
        return;
    const bool isPaused = glyph.fact.health == Health::paused;
    if (!isPaused && isMember(glyph.fact.membership))
        return;
    const auto drawSign = isPaused ? drawPauseSign : drawRemovedSign;
    if (glyph.layout.sizes.detail == Detail::dot)
        drawSign(sketch, glyph.seat.center, std::max(5.0, glyph.seat.radius));
    else if (glyph.layout.sizes.detail == Detail::name)
        drawSign(sketch, glyph.seat.center + glyph.seat.outward * glyph.layout.edgeOf(glyph.seat), 7);
    else
        drawSign(sketch, corner, std::max(9.0, 13 * scale));
}

void drawArc(Sketch& sketch, const ServerGlyph& glyph) {
    const StageSizes& sizes = glyph.layout.sizes;
    if (glyph.fact.timer != TimerKind::running || sizes.ring <= 0)
        return;
    const Theme& theme = sketch.theme();
    const double radius = glyph.layout.edgeOf(glyph.seat) - sizes.ring / 2;
    sketch.show(timerId(glyph.fact.id));
    sketch.arcFromNoon(glyph.seat.center, radius, glyph.fact.timerLeft, {theme.soft, sizes.ring, {}});
}

} // namespace

void drawPauseSign(Sketch& sketch, Point center, double reach) {
    drawSignDisc(sketch, center, reach);
    for (const double side : {-0.28, 0.28})
        sketch.box(around(center + Point{side * reach, 0}, 0.26 * reach, 0.9 * reach), 0.1 * reach, sketch.theme().ink);
}

void drawRemovedSign(Sketch& sketch, Point center, double reach) {
    drawSignDisc(sketch, center, reach);
    sketch.box(around(center, 1.1 * reach, 0.28 * reach), 0.1 * reach, sketch.theme().ink);
}

void drawChoice(Sketch& sketch, Point center, double edge, double room, bool selected) {
    const double width = std::max(room * 0.2, sketch.theme().minimumLine);
    const Stroke stroke{sketch.theme().accent, width, {}};
    sketch.disc(center, edge + room * 0.5, {}, stroke);
    if (selected)
        sketch.disc(center, edge + room * 0.5 + std::max(width + 2, room * 0.4), {}, stroke);
}

void ServerGlyph::drawBody(Sketch& sketch) const {
    sketch.show(serverId(fact.id));
    drawRing(sketch, *this);
    const DiscColors colors = discColors(*this, sketch.theme());
    const bool isDot = layout.sizes.detail == Detail::dot && fact.health != Health::stopped;
    if (isDot && fact.role == RoleFact::leader) {
        // Too small for a crown.
        sketch.disc(seat.center, seat.radius, sketch.theme().term(fact.term).fill, {sketch.theme().ink, 1.5, {}});
    } else if (isDot && fact.role != RoleFact::follower) {
        // Too small for dashes: open like a follower, with a core, since it may become a leader.
        sketch.disc(seat.center, seat.radius, sketch.theme().stage, {sketch.theme().ink, 1.5, {}});
        sketch.disc(seat.center, seat.radius * 0.45, sketch.theme().term(fact.term).line);
    } else {
        // On paper the outline is ink already.
        if (sketch.theme().outlined && sketch.theme().kind != ThemeKind::paper && fact.health != Health::stopped)
            sketch.disc(seat.center, seat.radius, {}, {sketch.theme().ink, colors.rim.width + 3, colors.rim.dash});
        sketch.disc(seat.center, seat.radius, colors.fill, colors.rim);
    }
    drawWords(sketch, *this, colors);
}

void ServerGlyph::drawTimer(Sketch& sketch) const {
    drawArc(sketch, *this);
    sketch.show(serverId(fact.id));
    drawHealth(sketch, *this);
}

void ServerGlyph::drawData(Sketch& sketch) const {
    const bool hasPipsBelow = layout.sizes.pips && !fact.votes.empty() && seat.outward.y > 0;
    if (fact.data.empty() || layout.sizes.detail < Detail::term || hasPipsBelow)
        return;
    const Theme& theme = sketch.theme();
    const Font font{std::max(layout.sizes.texts.least, std::min(layout.sizes.scaled(12.5), 20.0)), Weight::bold};
    const std::string text = elided(sketch.measure(), fact.data, font, 1.9 * seat.radius);
    const Rect place = around(seat.center + Point{0, seat.radius + 0.25 * font.size},
                              sketch.measure().width(text, font) + font.size, 1.5 * font.size);
    sketch.show(serverId(fact.id));
    sketch.box(place, 0.4 * font.size, theme.stage, {theme.ink, std::max(1.3, theme.minimumLine), {}});
    sketch.centeredText(place.center(), text, font, theme.ink);
}

void ServerGlyph::drawPips(Sketch& sketch) const {
    if (!layout.sizes.pips || fact.health == Health::stopped)
        return;
    const Theme& theme = sketch.theme();
    const double reach = layout.sizes.pipRadius;
    // External servers are often numbered from 0.
    const raft::ServerId shift = fact.name == "S" + std::to_string(fact.id - 1) ? 1 : 0;
    for (std::size_t i = 0; i < fact.votes.size(); ++i) {
        const VoteFact& vote = fact.votes[i];
        const Point center = layout.pip(seat, i, fact.votes.size());
        sketch.show(voteId(fact.id, vote.voter));
        const Color color = vote.answer == Answer::granted  ? theme.ink
                            : vote.answer == Answer::denied ? theme.danger
                                                            : theme.soft;
        const double width = std::max({1.8, reach * 0.15, theme.minimumLine});
        sketch.disc(center, reach - width / 2, theme.stage, {color, width, {}});
        const Stroke sign{color, reach * 0.24, {}};
        if (vote.answer == Answer::granted)
            sketch.tick(center, reach * 0.46, sign);
        else if (vote.answer == Answer::denied)
            sketch.cross(center, reach * 0.37, sign);
        else if (fact.hasNumberedMarks)
            sketch.centeredText(center, std::to_string(vote.voter - shift), {layout.sizes.texts.least, Weight::medium},
                                color);
    }
}

Rect ServerGlyph::countPlace(std::string_view text, const TextMeasure& measure) const {
    const StageSizes& sizes = layout.sizes;
    if (sizes.pips || sizes.detail == Detail::dot)
        return {};
    return placeBeside({measure.width(text, {sizes.texts.least, Weight::semiBold}) + 4, sizes.texts.least});
}

Rect ServerGlyph::placeBeside(Size size) const {
    const StageSizes& sizes = layout.sizes;
    // Messages travel inside the ring, so that side comes last.
    for (const Point side : {seat.outward, Point{0, seat.outward.y < 0 ? -1.0 : 1.0},
                             Point{seat.outward.x < 0 ? -1.0 : 1.0, 0}, seat.outward * -1}) {
        const double reach = std::abs(side.x) * size.width / 2 + std::abs(side.y) * size.height / 2;
        const Point center = seat.center + side * (sizes.selection + 2 + reach);
        const Rect place = around(center, size.width, size.height);
        const bool isFree = layout.area.grown(8).contains(place) &&
                            std::none_of(layout.seats.begin(), layout.seats.end(), [&](const Seat& other) {
                                return distance(place.nearest(other.center), other.center) < sizes.edge + 1 ||
                                       other.tail.intersects(place);
                            });
        if (isFree)
            return place;
    }
    return {};
}

void ServerGlyph::drawCount(Sketch& sketch) const {
    if (fact.votes.empty() || fact.health == Health::stopped || layout.rows)
        return;
    const auto lines = discWords(fact, seat.radius, layout.sizes, sketch.measure(), words);
    if (!lines.empty() && lines.front().part == DiscPart::sign && fact.role != RoleFact::leader)
        return;
    const std::string text = voteCount(fact, words);
    const Rect place = countPlace(text, sketch.measure());
    if (place.empty())
        return;
    sketch.show({Subject::votes, fact.id, 0, 0});
    // On a cramped stage, the count lies between the servers: hide the links behind it.
    if (layout.isCramped)
        sketch.box(around(place.center(), place.width, 0.8 * layout.sizes.texts.least), 4, sketch.theme().stage);
    sketch.centeredText(place.center(), text, {layout.sizes.texts.least, Weight::semiBold}, sketch.theme().ink);
}

/// An introduction shows commands alone.
CellFonts ServerGlyph::tailFonts() const {
    const CellFonts fonts = layout.sizes.tailFonts;
    return fact.value ? CellFonts{0, std::max(fonts.command, 0.9 * fonts.term)} : fonts;
}

std::string ServerGlyph::commandOf(const EntryFact& entry, bool onlyMentioned) const {
    if (labels != nullptr) {
        const auto found = labels->find({fact.id, entry.index});
        if (found != labels->end() && (found->second.isMentioned || !onlyMentioned))
            return found->second.command;
    }
    return {};
}

/// Fills the tail's room with the last entries, as many as fit after the snapshot and the dots.
ServerGlyph::Tail ServerGlyph::tail(const TextMeasure& measure) const {
    Tail shown;
    if (seat.tail.empty() || (fact.tail.empty() && fact.snapshotIndex == 0))
        return shown;
    const Font font{layout.sizes.tailFonts.command, Weight::semiBold};
    const auto widthFor = [&](const EntryFact& entry, std::string_view label) {
        return cellWidth(entry.term, label, seat.tail.height, tailFonts(), measure) + 3;
    };
    double width = layout.sizes.cell.width;
    for (const EntryFact& entry : fact.tail)
        width = std::max(width, widthFor(entry, {}));
    const double room = width * std::max(1.0, std::floor(seat.tail.width / width + 0.01));
    // The block, the dots and each entry have this width, except for labelled entries if there is room.
    bool onlyMentioned = false;
    const auto widthOf = [&](const EntryFact& entry) {
        const std::string command = commandOf(entry, onlyMentioned);
        const bool isBare = onlyMentioned && entry.addsLearner;
        const double wanted = widthFor(entry, isBare ? std::string_view() : cellWords(entry, command));
        return wanted <= room ? std::max(width, wanted) : width;
    };
    double block = 0;
    if (fact.snapshotIndex > 0) {
        const double named =
            snapshotWidth({fact.snapshotIndex, fact.snapshotTerm}, seat.tail.height, tailFonts(), measure, words) + 3;
        block = std::max(width, std::min(named, room - width));
    }
    const auto widthOfAll = [&] {
        double all = block;
        for (const EntryFact& entry : fact.tail)
            all += widthOf(entry);
        return all;
    };
    onlyMentioned = widthOfAll() > room + 0.01;
    // Dots without a number need no cell of their own.
    double dots = countsHidden && (fact.hasMore || widthOfAll() > room + 0.01) ? width : 0;
    // Leave room for an entry: dots alone say nothing.
    if (block + dots + (block > 0 || fact.tail.empty() ? 0 : widthOf(fact.tail.back())) > room + 0.01)
        dots = 0;
    double left = room - block - dots;
    std::size_t first = fact.tail.size();
    while (first > 0 && widthOf(fact.tail[first - 1]) <= left + 0.01)
        left -= widthOf(fact.tail[--first]);
    // The block can use the room that no entry needs.
    const double wide = block > 0 ? block + std::min(std::max(0.0, left), width * 0.9) : 0;
    const double whole = room - left - block + wide;
    double x = layout.sizes.tailsBelow ? seat.tail.center().x - whole / 2
               : seat.tailOnRight      ? seat.tail.left()
                                       : seat.tail.right() - whole;
    const auto take = [&](double part) {
        const Rect place{x, seat.tail.y, part - 3, seat.tail.height};
        x += part;
        return place;
    };
    if (wide > 0)
        shown.block = take(wide);
    if (dots > 0)
        shown.dots = take(dots);
    const bool isWhole = first == 0 && !fact.hasMore;
    for (; first < fact.tail.size(); ++first)
        shown.cells.emplace_back(take(widthOf(fact.tail[first])), fact.tail[first]);
    // Without room of their own, the dots go just before the first entry.
    const double narrow = measure.width("…", font) + 1;
    if (!isWhole && dots <= 0 && block > 0) {
        shown.block.width -= narrow;
        shown.dots = {shown.block.right() + 1.5, shown.block.y, narrow, shown.block.height};
    } else if (!isWhole && dots <= 0 && !shown.cells.empty()) {
        const Rect& before = shown.cells.front().first;
        shown.dots = {std::max(0.0, before.x - narrow), before.y, narrow, before.height};
    }
    return shown;
}

void ServerGlyph::drawTail(Sketch& sketch, const std::vector<LostFact>& lost) const {
    const Tail shown = tail(sketch.measure());
    const Font font{layout.sizes.tailFonts.command, Weight::semiBold};
    // Below a server, links pass behind the tail.
    const auto hideBehind = [&](const Rect& cell) {
        if (layout.sizes.tailsBelow)
            sketch.box(cell, 0.2 * cell.height, sketch.theme().stage);
    };
    if (!shown.block.empty()) {
        sketch.show(snapshotId(fact.id));
        drawSnapshot(sketch, shown.block, {fact.snapshotIndex, fact.snapshotTerm}, tailFonts(), words);
    }
    if (!shown.dots.empty()) {
        sketch.show(tailId(fact.id));
        hideBehind(shown.dots);
        // Their number keeps a long log from looking shorter than one that is shown whole.
        const raft::Index first = shown.cells.empty() ? fact.tail.back().index + 1 : shown.cells.front().second.index;
        const std::string count = std::to_string(first - 1 - fact.snapshotIndex) + "+";
        const bool fits = countsHidden && sketch.measure().width(count, font) <= shown.dots.width;
        sketch.centeredText(shown.dots.center(), fits ? count : "…", font, sketch.theme().soft);
    }
    for (const auto& [cell, entry] : shown.cells) {
        sketch.show(entryId(fact.id, entry.index));
        hideBehind(cell);
        drawEntry(sketch, cell, entry, commandOf(entry), tailFonts());
    }
    for (const ReplacedTag& tag : tags(lost, sketch.measure())) {
        sketch.show({Subject::lostEntry, fact.id, 0, tag.entry.index});
        drawTag(sketch, tag, font.size);
    }
}

std::vector<ReplacedTag> ServerGlyph::tags(const std::vector<LostFact>& lost, const TextMeasure& measure) const {
    const std::vector<EntryFact> replaced = replacedIn(fact.id, lost);
    if (replaced.empty())
        return {};
    std::vector<ReplacedCell> cells;
    for (const auto& [cell, entry] : tail(measure).cells) {
        for (const EntryFact& before : replaced) {
            if (before.index == entry.index)
                cells.emplace_back(cell, before);
        }
    }
    const Font font{layout.sizes.tailFonts.command, Weight::semiBold};
    std::vector<ReplacedTag> found = replacedTags(cells, font.size, measure, words, replacedCommands(fact.id, lost));
    // In an introduction an entry is its command, and one tag says what became of it.
    if (fact.value && !found.empty()) {
        found.resize(1);
        ReplacedTag& tag = found.front();
        const auto isIt = [&](const LostFact& each) { return each.server == fact.id && each.lost.entry == tag.entry; };
        tag.text = words.say(
            {QT_TRANSLATE_NOOP("text", "was %1"), {std::find_if(lost.begin(), lost.end(), isIt)->lost.command}});
        tag.place = around(tag.place.center(), measure.width(tag.text, font) + font.size / 2, tag.place.height);
    }
    for (ReplacedTag& tag : found) {
        // At the top of the stage, and below the server's data, a tag hangs below its cell.
        if (tag.place.y < 2 || (layout.sizes.tailsBelow && !fact.data.empty()))
            tag.place.y = seat.tail.bottom() - 1;
        tag.place.x = std::max(2.0, std::min(tag.place.x, layout.area.right() + 6 - tag.place.width));
    }
    return found;
}

std::pair<Rect, double> ServerGlyph::badgesPlace(const std::vector<Badge>& badges, const TextMeasure& measure) const {
    if (badges.empty() || layout.sizes.detail == Detail::dot)
        return {};
    const double reach = badgeReach();
    const double font = std::max(layout.sizes.texts.least, reach * 1.05);
    const double edge = layout.edgeOf(seat);
    const auto isFree = [&](const Rect& place) {
        for (std::size_t i = 0; layout.sizes.pips && i < fact.votes.size(); ++i) {
            const Point pip = layout.pip(seat, i, fact.votes.size());
            if (distance(place.nearest(pip), pip) < layout.sizes.pipRadius)
                return false;
        }
        return layout.area.grown(6).contains(place) && !layout.corner.intersects(place) &&
               std::none_of(layout.seats.begin(), layout.seats.end(), [&](const Seat& other) {
                   const bool touches = distance(place.nearest(other.center), other.center) < layout.edgeOf(other) + 1;
                   return other.tail.intersects(place) || (other.id != seat.id && touches);
               });
    };
    for (const double text : {font, 0.0}) {
        const Size size = badgesSize(badges, reach, text, measure);
        // The badges hang from the rim by their inner end, at the lower left or, if that is taken, at another quarter.
        for (const Point quarter : {Point{-1, 1}, Point{1, 1}, Point{-1, -1}, Point{1, -1}}) {
            const Point end = seat.center + Point{quarter.x * 0.66, quarter.y * 0.78} * edge;
            const Rect place{quarter.x < 0 ? end.x - size.width : end.x, end.y - size.height / 2, size.width,
                             size.height};
            if (isFree(place))
                return {place, text};
        }
    }
    return {};
}

Rect ServerGlyph::drawBadges(Sketch& sketch) const {
    const std::vector<Badge> badges = badgesOf(fact, words);
    const auto [place, font] = badgesPlace(badges, sketch.measure());
    if (place.empty())
        return place;
    sketch.show({Subject::condition, fact.id, 0, 0});
    scene::drawBadges(sketch, badges, place, badgeReach(), font);
    return place;
}

void ServerGlyph::drawDifference(Sketch& sketch) const {
    if (layout.sizes.detail == Detail::dot || (!fact.differs && fact.witnesses.empty()))
        return;
    const auto mark = [&](Subject subject, std::uint64_t number, Point place, double reach, const std::string& text) {
        const Theme& theme = sketch.theme();
        sketch.show({subject, fact.id, 0, number});
        sketch.disc(place, reach, fact.witnesses.empty() ? theme.ink : theme.danger, {theme.stage, 2.5, {}});
        sketch.centeredText(place, text, {std::max(layout.sizes.texts.least, reach * 1.25), Weight::bold}, theme.stage);
    };
    const double least = 11 * layout.sizes.texts.unit;
    const double size = std::max(least, layout.sizes.scaled(10));
    // On the edge, from the upper left downwards, they cover neither name nor crown.
    const double distance = std::max(1.1 * layout.edgeOf(seat), layout.rows ? 2 * size : 0);
    const double apart = 2 * std::asin(std::min(1.0, (size + 1) / distance));
    const auto placeOf = [&](std::size_t position) {
        const double angle = -0.75 * std::numbers::pi - apart * static_cast<double>(position);
        Point place = seat.center + Point{std::cos(angle), std::sin(angle)} * distance;
        // In a crowded ring, a mark reaches no further into a neighbour's disc than into its own.
        for (const Seat& other : layout.seats) {
            const Point away = place - other.center;
            const double gap = std::hypot(away.x, away.y);
            if (!layout.rows && gap > 0 && gap < distance - 1)
                place = other.center + away * (distance / gap);
        }
        return Point{std::max(place.x, size + 2), std::max(place.y, size + 2)};
    };
    for (std::size_t i = 0; i < fact.witnesses.size(); ++i)
        mark(Subject::violation, fact.witnesses[i], placeOf(i), size,
             fact.hasNumberedWitnesses ? std::to_string(fact.witnesses[i]) : "!");
    if (fact.witnesses.empty())
        mark(Subject::difference, 0, placeOf(0), std::max(least, layout.sizes.scaled(9)), "≠");
}

void ServerGlyph::drawNameBeside(Sketch& sketch) const {
    const Font font{layout.sizes.texts.leastName, Weight::semiBold};
    const Rect place = placeBeside({sketch.measure().width(fact.name, font) + 4, font.size});
    if (place.empty())
        return;
    sketch.show({Subject::votes, fact.id, 0, 0});
    sketch.centeredText(place.center(), fact.name, font, sketch.theme().ink);
}

} // namespace scene
