// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/ReplacedTag.h"
#include "widgets/scene/panels/Sentence.h"
#include "widgets/scene/panels/TimelineStrip.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/MessageGlyph.h"
#include "widgets/scene/stage/ServerGlyph.h"

#include "widgets/scene/panels/Legend.h"

#include <algorithm>
#include <array>
#include <numbers>
#include <variant>

// The samples that the legend of the window and that of a figure share.

namespace scene {

/// Draws samples, each centred in a place.
class Samples {
public:
    Samples(Sketch& sketch, const Words& words, double unit, bool isForFigure)
        : sketch_(sketch)
        , words_(words)
        , unit_(unit)
        , isForFigure_(isForFigure) {}

    using Draw = void (Samples::*)(const Rect&) const;
    /// What a sample shows: a message, an entry, a condition, or what a function draws.
    using Sample = std::variant<MessageShape, EntryState, Badge, Draw>;

    void take(LegendExample example) { example_ = std::move(example); }

    void draw(const Rect& place, const Sample& sample) const {
        std::visit([&](const auto& each) { show(place, each); }, sample);
    }

    void leader(const Rect& place) const { server(place, withRole(RoleFact::leader, TimerKind::leading)); }
    void follower(const Rect& place) const { server(place, withRole(RoleFact::follower, TimerKind::running, "S2")); }
    void chosen(const Rect& place) const {
        server(place, withRole(RoleFact::follower, TimerKind::running, "S3"), true);
    }
    void candidate(const Rect& place) const {
        ServerFact fact = withRole(RoleFact::candidate, TimerKind::running, "S5");
        fact.term = isForFigure_ ? fact.term : 3;
        if (!isForFigure_)
            fact.votes = {{2, Answer::denied}, {3, Answer::none}, {4, Answer::granted}, {5, Answer::granted}};
        server(place, fact);
    }
    void preCandidate(const Rect& place) const {
        server(place, withRole(RoleFact::preCandidate, TimerKind::running, "S5"));
    }
    void learner(const Rect& place) const {
        ServerFact fact = withRole(RoleFact::follower, TimerKind::none, "S6");
        fact.membership = Membership::learner;
        server(place, fact);
    }
    void removed(const Rect& place) const { drawRemovedSign(sketch_, place.center(), 10 * unit_); }
    void paused(const Rect& place) const { drawPauseSign(sketch_, place.center(), 10 * unit_); }
    void witness(const Rect& place) const {
        sketch_.disc(place.center(), 11 * unit_, sketch_.theme().danger);
        sketch_.centeredText(place.center(), "!", {14 * unit_, Weight::bold}, sketch_.theme().stage);
    }
    void stopped(const Rect& place) const {
        ServerFact fact = withRole(RoleFact::follower, TimerKind::none, "S4");
        fact.health = Health::stopped;
        server(place, fact);
    }

    void vote(const Rect& place) const { show(place, MessageShape::granted, true); }
    void deniedVote(const Rect& place) const { show(place, MessageShape::denied, true); }
    void lostMessage(const Rect& place) const {
        sketch_.cross(place.center(), 8 * unit_, {sketch_.theme().danger, 3.4 * unit_, {}});
    }
    void delayedMessage(const Rect& place) const { sketch_.hourglass(place.center(), 10 * unit_); }
    void unwritten(const Rect& place) const {
        drawEntrySign(sketch_, place.center(), 10 * unit_, EntrySign::unwritten);
    }
    void failedSwap(const Rect& place) const {
        drawEntrySign(sketch_, place.center(), 10 * unit_, EntrySign::failedSwap);
    }
    void several(const Rect& place) const {
        draw(place, MessageShape::granted);
        sketch_.centeredText(place.center() + Point{28, -8} * unit_, "×6", {13 * unit_, Weight::bold},
                             sketch_.theme().ink);
    }

    void snapshot(const Rect& place) const {
        // The example's width is that of its front sheet.
        constexpr double kSheetsBehind = 8;
        Rect cell = cellIn(place);
        if (example_.width > 0)
            cell = around(cell.center(), std::min(cell.width, example_.width + kSheetsBehind), cell.height);
        drawSnapshot(sketch_, cell, {isForFigure_ ? example_.number : 12, isForFigure_ ? example_.term : 1},
                     cellFonts(), words_);
    }
    void configuration(const Rect& place) const {
        // Their words differ, but all have the ring.
        drawEntry(sketch_, cellIn(place), {1, example_.term, example_.state, true}, {}, {cellFonts().term, 0});
    }
    void progress(const Rect& place) const {
        const Point middle = place.center();
        drawNextSign(sketch_, middle + Point{-12, -4} * unit_, 6 * unit_, 8 * unit_);
        drawMatchSign(sketch_, middle.x + 14 * unit_, middle.y - 13 * unit_, middle.y + 13 * unit_, 6 * unit_);
    }

    void nextIndexWord(const Rect& place) const {
        sketch_.centeredText(place.center(), "nextIndex", {13 * unit_, Weight::semiBold}, sketch_.theme().ink);
    }

    void cutLink(const Rect& place) const {
        const Stroke bar{sketch_.theme().danger, 2.2 * unit_, {}};
        for (const double side : {-1.0, 1.0}) {
            const Point end = place.center() + Point{side * 7 * unit_, 0};
            sketch_.line(end, end + Point{side * 22 * unit_, 0}, {bar.color, bar.width, {5 * unit_, 5 * unit_}});
            sketch_.line(end - Point{0, 7 * unit_}, end + Point{0, 7 * unit_}, bar);
        }
    }

    void slowLink(const Rect& place) const {
        sketch_.line({place.x, place.center().y}, {place.right(), place.center().y},
                     {sketch_.theme().soft, 1.8, {10, 6}});
    }

    void oneWayCut(const Rect& place) const {
        const Stroke stroke{sketch_.theme().danger, 2.2 * unit_, {}};
        const auto at = [&](double x, double y) { return place.center() + Point{x, y} * unit_; };
        sketch_.line(at(-12, 0), at(6, 0), stroke);
        sketch_.polyline({at(0, -5), at(6, 0), at(0, 5)}, stroke);
        sketch_.line(at(12, -8), at(12, 8), stroke);
    }

    void partition(const Rect& place) const {
        const Rect box = cellIn(place);
        std::vector<Point> line;
        for (int i = 0; i <= 12; ++i) {
            const double part = i / 12.0;
            line.push_back({box.width * part, box.height * (0.35 + 0.12 * std::sin(part * 6.28))});
        }
        Division division{{line}, {}, {line}};
        division.shaded[0].push_back({box.width, box.height});
        division.shaded[0].push_back({0, box.height});
        Sketch inner(sketch_.theme(), sketch_.measure());
        StageLayout layout;
        layout.sizes = sizes();
        drawDivision(inner, division, layout, {box.width, box.height});
        sketch_.picture({{}, {}, {std::move(inner).layer(LayerKind::ground, true)}, {}}, {box.x, box.y});
    }
    /// Only the timer's ring, without the server in it.
    void manualTimer(const Rect& place) const {
        constexpr double kRadius = 17;
        constexpr int kDots = 20;
        sketch_.disc(place.center(), kRadius * unit_, {},
                     {sketch_.theme().soft, 2.8 * unit_, {0, 2 * std::numbers::pi * kRadius * unit_ / kDots}});
    }
    void leads(const Rect& place) const {
        TrackFacts facts;
        facts.bands = {{0, 100, 2, {}}};
        facts.stale = {{0, 60, 1, {}}};
        strip(place, facts);
    }
    void trouble(const Rect& place) const {
        TrackFacts facts;
        facts.troubles = {{12, 88, {}}};
        strip(place, facts);
    }
    void bookmark(const Rect& place) const { strip(place, {}, {{50, {}}}); }
    void now(const Rect& place) const { strip(place, {}, {}, 50); }

private:
    static constexpr double kServerRadius = 45;
    /// Below a figure, servers are as small as in its panels.
    static constexpr double kSmallServerRadius = 14;

    ServerFact withRole(RoleFact role, TimerKind timer, const char* name = "S1") const {
        ServerFact fact;
        fact.id = 1;
        fact.name = name;
        fact.role = role;
        fact.term = example_.term;
        fact.timer = timer;
        fact.timerLeft = 0.65;
        return fact;
    }
    StageSizes sizes() const {
        const TextSizes texts{(isForFigure_ ? 0.6 : 1) * unit_, kSmallestText * unit_, kSmallestText * unit_};
        return stageSizes((isForFigure_ ? kSmallServerRadius : kServerRadius) * unit_, texts, {5, 5, 5},
                          {0, 0, 900 * unit_, 600 * unit_});
    }
    void server(const Rect& place, ServerFact fact, bool isChosen = false) const {
        // A name from the figure would be read as a statement about that server.
        if (isForFigure_)
            fact.name = "S";
        StageLayout layout;
        layout.sizes = sizes();
        Seat seat;
        seat.id = 1;
        seat.center = place.center() + Point{0, fact.votes.empty() ? 0 : 10 * unit_};
        seat.radius = layout.sizes.radius * (fact.membership == Membership::learner ? kLearnerShare : 1);
        seat.outward = {0, -1};
        layout.seats = {seat};
        const ServerGlyph glyph{fact, layout.seats[0], layout, words_};
        if (isChosen)
            drawChoice(sketch_, seat.center, layout.sizes.edge, layout.sizes.selection - layout.sizes.edge, true);
        glyph.drawBody(sketch_);
        glyph.drawTimer(sketch_);
        glyph.drawPips(sketch_);
    }
    void show(const Rect& place, Draw function) const { (this->*function)(place); }
    void show(const Rect& place, MessageShape shape, bool isVote = false) const {
        MessageFact fact;
        fact.shape = shape;
        fact.term = example_.term;
        fact.isVote = isVote;
        if (shape == MessageShape::appendEntries)
            fact.entries = example_.entries;
        drawMessage(sketch_, fact, {place.center(), 0, 30 * unit_, kSmallestText * unit_});
    }
    Rect cellIn(const Rect& place) const {
        return around(place.center(), std::min(74 * unit_, place.width), 37 * unit_);
    }
    [[nodiscard]] CellFonts cellFonts() const { return {16 * unit_, kSmallestText * unit_}; }
    void show(const Rect& place, EntryState state) const {
        if (state != EntryState::lost)
            return drawEntry(sketch_, cellIn(place), {3, example_.term, state}, example_.command, cellFonts());
        const double font = cellFonts().command;
        const Rect cell = cellIn(place).moved({0, 6 * unit_});
        const EntryFact former{3, isForFigure_ ? example_.number : 2, state};
        ReplacedTag tag = replacedTags({{cell, former}}, font, sketch_.measure(), words_).front();
        // Below a figure, the tag stands alone. Above an entry, it would touch the line before.
        if (isForFigure_) {
            tag.text = example_.tag.empty() ? tag.text : example_.tag;
            tag.place = around(place.center(), sketch_.measure().width(tag.text, {font, Weight::semiBold}) + font / 2,
                               tag.place.height);
        } else {
            drawEntry(sketch_, cell, {3, 3, EntryState::known}, "z=4", cellFonts());
        }
        drawTag(sketch_, tag, font);
    }
    void show(const Rect& place, const Badge& badge) const {
        const double font = badge.text.empty() ? 0 : 13 * unit_;
        const Size size = badgesSize({badge}, 10 * unit_, font, sketch_.measure());
        drawBadges(sketch_, {badge}, around(place.center(), size.width, size.height), 10 * unit_, font);
    }
    /// A piece of a timeline, 100 microseconds long.
    void strip(const Rect& place, const TrackFacts& facts, std::vector<TimelineBookmark> bookmarks = {},
               raft::Time now = -1000) const {
        TimelineFrame frame;
        frame.to = 100;
        frame.present = now;
        frame.options.textScale = unit_;
        TimelineBranch branch;
        const bool isTrouble = !facts.troubles.empty();
        branch.end = isTrouble || !facts.bands.empty() ? 100 : 0;
        branch.facts = std::make_shared<TrackFacts>(facts);
        branch.bookmarks = std::move(bookmarks);
        frame.captions = !branch.bookmarks.empty();
        frame.branches = {branch};
        const Canvas canvas{{84 * unit_, 50 * unit_}, sketch_.theme(), sketch_.measure(), words_};
        Picture picture = timeline(frame, timelineGeometry(frame, canvas), canvas);
        // Leave out the branch's track, which this sample does not explain.
        if (facts.bands.empty())
            picture.layers.erase(picture.layers.begin());
        const double above = isTrouble ? 40 : frame.captions ? 8 : 20;
        sketch_.picture(picture, place.center() - Point{42 * unit_, above * unit_});
    }

    Sketch& sketch_;
    const Words& words_;
    double unit_;
    bool isForFigure_;
    LegendExample example_;
};

} // namespace scene
