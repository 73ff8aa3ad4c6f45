// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Stage.h"

#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/ClientGlyph.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/Lanes.h"
#include "widgets/scene/stage/LinkGlyph.h"
#include "widgets/scene/stage/MajorityRings.h"
#include "widgets/scene/stage/MessageArrows.h"
#include "widgets/scene/stage/MessagePlaces.h"
#include "widgets/scene/stage/Roles.h"
#include "widgets/scene/stage/Rows.h"
#include "widgets/scene/stage/ServerGlyph.h"
#include "widgets/scene/stage/StageWords.h"

#include <algorithm>
#include <cmath>

// Draws the stage, layer by layer from back to front, and defines the areas that the pointer can hit.

namespace scene {

namespace {

/// With more servers than this, only visible links can be hit by the pointer.
constexpr std::size_t kMostLinksToHit = 25;

StageLayout layoutFor(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas,
                      const StageSurroundings& surroundings) {
    return frame.options.hasRows() ? rowsLayout(facts, logs, frame, canvas)
                                   : stageLayout(facts, frame.options, canvas.size, surroundings);
}

class StagePainter {
public:
    StagePainter(StageFacts facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas,
                 const StageSurroundings& surroundings = {})
        : facts_(std::move(facts))
        , logs_(logs)
        , frame_(frame)
        , canvas_(canvas)
        , isStill_(surroundings.isStill || frame.isStepping)
        , labels_(surroundings.labels)
        , layout_(layoutFor(facts_, logs, frame, canvas, surroundings))
        , division_(layout_.rows ? Division() : divisionOf(facts_, layout_, frame.options, canvas.size))
        , wantedLines_(wantedLines()) {
        shortenNames();
        for (std::size_t i = 0; i < facts_.servers.size(); ++i)
            glyphs_.push_back(
                {facts_.servers[i], layout_.seats[i], layout_, canvas.words, &labels_, !frame.options.showsData});
        if (surroundings.isStill)
            taken_ = placesOfEntries();
        for (const Rect& cut : facts_.hasArrows ? placesOfOneWayCuts(facts_, layout_) : std::vector<Rect>())
            taken_.push_back(cut);
        arrows_ = arrowsOf(facts_, layout_);
        drawn_ = facts_.hasArrows ? placeOnArrows(arrows_, layout_, taken_)
                                  : placeMessages(facts_.messages, layout_, taken_);
    }

    Picture picture() const {
        Picture picture = layout_.rows ? inRows() : inRing();
        addLinkHits(picture.hits);
        addServerHits(picture.hits);
        for (const std::vector<Point>& line : wantedLines_) {
            for (std::size_t i = 1; i < line.size(); ++i)
                picture.hits.push_back(
                    {HitShape::Band{line[i - 1], line[i], kSmallestHit}, kServerRank, wantedLineId()});
        }
        for (const ClientSeat& seat : layout_.clients)
            picture.hits.push_back({seat.place, kServerRank, idOf(seat)});
        // Of two in one place, the first is hit.
        std::for_each(drawn_.rbegin(), drawn_.rend(), [&](const DrawnMessage& drawn) {
            // A reply travels beside its link, and must not take a click that is meant for the link.
            const bool isBesideLink = !layout_.rows && drawn.fact->isReply();
            const double reach = isBesideLink ? std::min(drawn.reach, 0.75 * layout_.sizes.track) : drawn.reach;
            picture.hits.push_back(
                {Disc{drawn.pose.center, std::max(kSmallestHit / 2, reach)}, kMessageRank, messageId(drawn.fact->id)});
        });
        return picture;
    }

private:
    Sketch sketch() const { return {canvas_.theme, canvas_.measure}; }

    /// Rings around the selection pass behind votes. On a cramped stage, messages pass behind servers and their logs.
    [[nodiscard]] Picture inRing() const {
        Picture picture{canvas_.size, canvas_.theme.stage, {ground(), selection()}, {}};
        if (layout_.isCramped) {
            picture.layers.push_back(messages());
            // In a recording, nobody can step until a message comes out again.
            picture.layers.insert(picture.layers.end() - (frame_.options.isRecording ? 1 : 0), tails());
        }
        picture.layers.push_back(bodies());
        picture.layers.push_back(timers());
        if (!layout_.isCramped)
            picture.layers.push_back(messages());
        picture.layers.push_back(stageWords(facts_, frame_, layout_, division_, canvas_));
        return picture;
    }

    [[nodiscard]] Picture inRows() const {
        Picture picture = rowsPicture(facts_, logs_, frame_, layout_, canvas_);
        for (const auto layer : {&StagePainter::ground, &StagePainter::selection, &StagePainter::bodies,
                                 &StagePainter::timers, &StagePainter::messages})
            picture.layers.insert(picture.layers.end() - 1, (this->*layer)());
        return picture;
    }

    void shortenNames() {
        const StageSizes& sizes = layout_.sizes;
        const bool isBeside = layout_.rows && !layout_.rows->areNamesInDiscs;
        if (!isBeside && sizes.detail == Detail::dot)
            return;
        const double inner = sizes.radius - sizes.rim / 2;
        const double room = isBeside ? layout_.area.width * shareOfName(frame_.options)
                                     : inner * (sizes.detail == Detail::name ? 1.8 : kNameRoom);
        const Font font =
            isBeside ? labelFont(layout_.rows->logs, Weight::bold) : Font{sizes.texts.leastName, Weight::bold};
        const std::vector<std::string> names = fittingNames(facts_, canvas_.measure, font, room);
        const Font small{sizes.texts.least, Weight::medium};
        const bool hasVotes = std::any_of(facts_.servers.begin(), facts_.servers.end(),
                                          [](const ServerFact& each) { return each.showsVote(); });
        const std::vector<std::string> votes = !hasVotes || (isBeside && frame_.options.isRecording)
                                                   ? names
                                                   : fittingNames(facts_, canvas_.measure, small, 2.4 * small.size);
        for (std::size_t i = 0; i < names.size(); ++i) {
            ServerFact& fact = facts_.servers[i];
            fact.name = names[i];
            if (const ServerFact* chosen = facts_.find(fact.votedFor))
                fact.votedForName = votes[static_cast<std::size_t>(chosen - facts_.servers.data())];
        }
    }

    /// The places of all entries beside the servers, and of those that they lost.
    std::vector<Rect> placesOfEntries() const {
        std::vector<Rect> places;
        for (const ServerGlyph& glyph : glyphs_) {
            const ServerGlyph::Tail tail = glyph.tail(canvas_.measure);
            for (const auto& [cell, entry] : tail.cells)
                places.push_back(cell);
            if (!tail.dots.empty())
                places.push_back(tail.dots);
            for (const ReplacedTag& tag : glyph.tags(facts_.lost, canvas_.measure))
                places.push_back(tag.place);
        }
        return places;
    }

    Layer ground() const {
        Sketch sketch = this->sketch();
        drawDivision(sketch, division_, layout_, canvas_.size);
        drawLinks(sketch, facts_, layout_, division_);
        if (!layout_.rows) {
            drawOwnRoutes(sketch);
            drawMajorityRings(sketch, facts_, layout_, canvas_.words);
        }
        drawArrows(sketch, arrows_, layout_);
        drawOneWayCuts(sketch, facts_, layout_);
        sketch.show(wantedLineId());
        for (const std::vector<Point>& line : wantedLines_) {
            const double width = std::max(4.0, layout_.sizes.scaled(6));
            sketch.polyline(line, {canvas_.theme.accent, width, {2.5 * width, 2 * width}});
        }
        if (frame_.partingLine.size() > 1) {
            sketch.show({Subject::partition, 0, 0, 0});
            sketch.polyline(insidePicture(completed(frame_.partingLine, canvas_.size)),
                            partingStroke(canvas_.theme, layout_.sizes));
        }
        return std::move(sketch).layer(LayerKind::ground, true);
    }

    /// A client has no links in the ring, so its messages bring their own line. In a still picture so do replies, which
    /// travel beside their link.
    void drawOwnRoutes(Sketch& sketch) const {
        for (const DrawnMessage& drawn : drawn_) {
            const bool hasOwn = drawn.fact->isClients || (isStill_ && drawn.fact->isReply());
            if (!hasOwn || facts_.hasArrows || !drawsPlainLinks(facts_))
                continue;
            sketch.show({});
            drawRoute(sketch, drawn.route,
                      {canvas_.theme.term(drawn.fact->isClients ? 0 : drawn.fact->term).line, 1.2, {}});
        }
    }

    /// The lines that would partition the servers as a lesson asks.
    std::vector<std::vector<Point>> wantedLines() const {
        if (frame_.options.lesson.wantedGroups.empty())
            return {};
        StageFacts parted = facts_;
        parted.sides.clear();
        for (const std::vector<raft::ServerId>& group : frame_.options.lesson.wantedGroups)
            parted.sides.push_back({group});
        return divisionOf(parted, layout_, frame_.options, canvas_.size).lines;
    }

    std::vector<Point> insidePicture(std::vector<Point> line) const {
        for (Point& p : line)
            p = Rect{0, 0, canvas_.size.width, canvas_.size.height}.grown(-4).nearest(p);
        return line;
    }

    /// Whether a dot has its name beside it: among many dots, only the leader and the selected server do.
    bool isNamedBeside(const ServerFact& fact) const {
        constexpr std::size_t kFew = 5;
        const bool isChosen = frame_.selected && frame_.selected->server == fact.id;
        return !layout_.rows && layout_.sizes.detail == Detail::dot &&
               (facts_.servers.size() <= kFew || isChosen || fact.leads());
    }

    Layer bodies() const {
        Sketch sketch = this->sketch();
        for (const ServerGlyph& glyph : glyphs_) {
            glyph.drawBody(sketch);
            glyph.drawPips(sketch);
            glyph.drawCount(sketch);
            if (!layout_.isCramped)
                glyph.drawTail(sketch, facts_.lost);
            if (isNamedBeside(glyph.fact))
                glyph.drawNameBeside(sketch);
        }
        for (const ClientSeat& seat : layout_.clients)
            drawClient(sketch, facts_, seat, layout_, canvas_.words);
        if (!layout_.isCramped)
            markEntries(sketch);
        return std::move(sketch).layer(LayerKind::bodies, true);
    }

    /// The ends of logs, where they lie between the servers.
    [[nodiscard]] Layer tails() const {
        Sketch sketch = this->sketch();
        for (const ServerGlyph& glyph : glyphs_)
            glyph.drawTail(sketch, facts_.lost);
        markEntries(sketch);
        return std::move(sketch).layer(LayerKind::bodies, true);
    }

    /// Marks entries that are selected, or that a lesson points at.
    void markEntries(Sketch& sketch) const {
        for (const std::optional<Id>& id : {frame_.hovered, frame_.selected}) {
            const Rect cell = id && id->subject == Subject::entry ? cellsOf(*id) : Rect{};
            if (!cell.empty())
                drawFrames(sketch, *id, cell, id == frame_.selected);
        }
        for (const Id& id : frame_.options.lesson.pointedAt) {
            const Rect cells = cellsOf(id);
            sketch.show(id);
            if (!cells.empty())
                sketch.box(cells.grown(4), 7, {}, marker(5));
        }
    }

    Layer timers() const {
        Sketch sketch = this->sketch();
        for (const ServerGlyph& glyph : glyphs_)
            glyph.drawTimer(sketch);
        drawFlashes(sketch);
        // Draw the servers' marks last, so that no ring crosses them.
        for (const ServerGlyph& glyph : glyphs_) {
            glyph.drawData(sketch);
            glyph.drawDifference(sketch);
        }
        return std::move(sketch).layer(LayerKind::timers, false);
    }

    void drawFlashes(Sketch& sketch) const {
        for (const Flash& flash : frame_.flashes) {
            const Seat* seat = layout_.find(flash.server);
            const bool isHidden = frame_.options.reducedMotion || frame_.options.lesson.reveals;
            if (seat == nullptr || flash.age >= kFlashFades || isHidden)
                continue;
            // The votes for a candidate appear with its role, and no ring may cross them.
            if (layout_.sizes.pips && !facts_.find(flash.server)->votes.empty())
                continue;
            sketch.show(serverId(flash.server));
            const double gone = std::clamp(flash.age / kFlashFades, 0.0, 1.0);
            sketch.disc(seat->center, layout_.edgeOf(*seat) + 3, {},
                        {faded(canvas_.theme.ink, 0.6 * (1 - gone)), 2, {}});
        }
    }

    /// A stroke like that of a marker pen, for what a lesson points at.
    Stroke marker(double width) const {
        const bool isStrong = canvas_.theme.minimumLine > 1.5;
        return {faded(canvas_.theme.accent, isStrong ? 1 : 0.34), isStrong ? width * 0.6 : width, {}};
    }

    /// The place of an entry, or of the visible part of a log; empty if this is neither, or not on the stage.
    Rect cellsOf(const Id& id) const {
        Rect cells;
        const ServerFact* fact = facts_.find(id.server);
        if (fact == nullptr || (id.subject != Subject::entry && id.subject != Subject::tail))
            return cells;
        const ServerGlyph& glyph = glyphs_[static_cast<std::size_t>(fact - facts_.servers.data())];
        for (const auto& [cell, entry] : glyph.tail(canvas_.measure).cells) {
            if (id.subject == Subject::tail || entry.index == id.number)
                cells = cells.united(cell);
        }
        return cells;
    }

    void mark(Sketch& sketch, const Id& id) const {
        sketch.show(id);
        if (id.subject == Subject::link && layout_.find(id.server) != nullptr && layout_.find(id.peer) != nullptr) {
            drawRoute(sketch, linkLine(layout_, id.server, id.peer), marker(10));
        }
        for (const ClientSeat& seat : layout_.clients) {
            if (id == idOf(seat))
                sketch.box(seat.place.grown(5), 8, {}, marker(5));
        }
        const Seat* seat = id.subject == Subject::server ? layout_.find(id.server) : nullptr;
        if (seat != nullptr)
            sketch.disc(seat->center, layout_.edgeOf(*seat) + (layout_.rows ? 1 : 4), {}, marker(layout_.rows ? 6 : 8));
    }

    Layer selection() const {
        Sketch sketch = this->sketch();
        for (const Id& id : frame_.options.lesson.pointedAt)
            mark(sketch, id);
        if (layout_.rows && !logs_.isBoard())
            drawChosenLanes(sketch);
        if (frame_.hovered && frame_.hovered != frame_.selected)
            drawChosen(sketch, *frame_.hovered, false);
        if (frame_.selected)
            drawChosen(sketch, *frame_.selected, true);
        return std::move(sketch).layer(LayerKind::selection, true);
    }

    /// The selected server shows its links, so that they can be found and cut.
    void drawChosenLanes(Sketch& sketch) const {
        const bool isServer = frame_.selected && frame_.selected->subject == Subject::server;
        const std::vector<Id> busy = isServer ? busyLinks(facts_) : std::vector<Id>();
        for (const Seat& other : layout_.seats) {
            if (!isServer || !layout_.hasRoute(frame_.selected->server, other.id) ||
                layout_.seats.size() > kMostLinksToHit ||
                frame_.cluster.network().isCut(frame_.selected->server, other.id) ||
                std::binary_search(busy.begin(), busy.end(), linkId(frame_.selected->server, other.id)))
                continue;
            sketch.show(linkId(frame_.selected->server, other.id));
            drawRoute(sketch, laneBetween(layout_, frame_.selected->server, other.id), {canvas_.theme.line, 1.2, {}});
        }
    }

    void drawChosen(Sketch& sketch, const Id& id, bool selected) const {
        if (id.subject == Subject::link)
            drawChosenLink(sketch, layout_, id, selected);
        for (const ClientSeat& seat : layout_.clients) {
            if (id == idOf(seat))
                drawFrames(sketch, id, seat.place, selected);
        }
        if (id.subject != Subject::server && id.subject != Subject::timer)
            return;
        if (const Seat* seat = layout_.find(id.server)) {
            sketch.show(id);
            drawChoice(sketch, seat->center, layout_.edgeOf(*seat), layout_.sizes.selection - layout_.sizes.edge,
                       selected);
        }
    }

    /// The same as drawChoice, for things that are not discs.
    void drawFrames(Sketch& sketch, const Id& id, const Rect& place, bool selected) const {
        sketch.show(id);
        sketch.box(place.grown(3), 6, {}, {canvas_.theme.accent, 1.6, {}});
        if (selected)
            sketch.box(place.grown(6), 8, {}, {canvas_.theme.accent, 1.6, {}});
    }

    static Id idOf(const ClientSeat& seat) { return seat.client == 0 ? clientsId() : clientId(seat.client); }

    Layer messages() const {
        Sketch sketch = this->sketch();
        // In a video, nobody can ask why a message vanishes or stands still.
        const bool isVideo = frame_.options.isRecording && !facts_.hasArrows;
        for (const LossFact& loss : facts_.losses)
            drawLoss(sketch, loss);
        for (const DrawnMessage& drawn : drawn_) {
            sketch.show(messageId(drawn.fact->id));
            MessagePose pose = drawn.pose;
            const bool travels = isVideo && !drawn.fact->isClients && drawn.fact->queued == 0;
            if (travels && layout_.rows && drawn.count == 1 && (drawn.fact->isLost || isWayBroken(*drawn.fact, facts_)))
                pose.center = placeBeforeLoss(drawn, facts_, layout_);
            else if (travels && !layout_.rows && drawn.count == 1 && drawn.fact->towardsLoss)
                pose.center = nearerToLoss(drawn, facts_, layout_);
            drawMessage(sketch, *drawn.fact, pose);
            if (travels && !layout_.rows && !drawn.fact->meetsOneWayCut &&
                (drawn.fact->isLost || frame_.cluster.network().isCut(drawn.fact->from, drawn.fact->to)))
                drawCross(sketch, placeOfLoss(*drawn.fact, facts_, layout_));
            // A word would lie on the lines of other messages.
            if (constexpr double kSignInMessage = 0.24; isVideo && drawn.fact->queued > 0)
                drawPauseSign(sketch, pose.center + Point{0.4, 0.4} * layout_.sizes.glyph,
                              kSignInMessage * layout_.sizes.glyph);
            if (drawn.count > 1)
                drawCount(sketch, drawn);
        }
        for (const DrawnMessage& drawn : drawn_) {
            const Id id = messageId(drawn.fact->id);
            sketch.show(id);
            if (frame_.options.pointsAt(id))
                sketch.disc(drawn.pose.center, drawn.reach + 4, {}, marker(6));
            const bool selected = frame_.selected == id;
            if (selected || frame_.hovered == id)
                drawChoice(sketch, drawn.pose.center, drawn.reach, 11, selected);
        }
        return std::move(sketch).layer(LayerKind::messages, false);
    }

    /// Writes "×6" at a corner of a message where it covers no server.
    void drawCount(Sketch& sketch, const DrawnMessage& drawn) const {
        const Font font{std::max(layout_.sizes.texts.least, layout_.sizes.glyph * 0.42), Weight::bold};
        const std::string text = "×" + std::to_string(drawn.count);
        const Size size{sketch.measure().width(text, font), font.size};
        std::optional<Point> crowded;
        for (const Point center : placesOfCount(drawn, size, arrows_, layout_)) {
            const Rect place = around(center, size.width, size.height);
            const bool isFree = layout_.area.grown(6).contains(place) &&
                                std::none_of(layout_.seats.begin(), layout_.seats.end(), [&](const Seat& seat) {
                                    return distance(place.nearest(seat.center), seat.center) < layout_.edgeOf(seat);
                                });
            // Beside another message, it would be taken for that one's count.
            const bool isAlone = std::ranges::none_of(drawn_, [&](const DrawnMessage& other) {
                return &other != &drawn && distance(place.nearest(other.pose.center), other.pose.center) < other.reach;
            });
            if (isFree && isAlone)
                return sketch.centeredText(center, text, font, canvas_.theme.ink);
            crowded = isFree && !crowded ? center : crowded;
        }
        if (crowded)
            sketch.centeredText(*crowded, text, font, canvas_.theme.ink);
    }

    void drawLoss(Sketch& sketch, const LossFact& loss) const {
        const auto drawn = placeMessage(loss.message, layout_, taken_);
        if (!drawn)
            return;
        sketch.show({Subject::loss, 0, 0, loss.message.id});
        sketch.fade(0.5 * (1 - loss.faded));
        if (layout_.rows) {
            // The dots show where it would have gone.
            const double width = 1.3 * layout_.sizes.texts.unit;
            sketch.polyline(laneLine(drawn->route, drawn->pose.center), {canvas_.theme.soft, width, {}});
            sketch.polyline(laneLine(drawn->route.reversed(), drawn->pose.center),
                            {canvas_.theme.soft, width, {2 * width, 5 * width}});
        } else {
            drawMessage(sketch, loss.message, drawn->pose);
        }
        sketch.fade(std::min(1.0, 2 * (1 - loss.faded)));
        drawCross(sketch, drawn->pose.center);
        sketch.fade(1);
    }

    void drawCross(Sketch& sketch, Point center) const {
        const double size = layout_.sizes.glyph * (layout_.rows ? 0.7 : 1);
        sketch.cross(center, size * 0.3, {canvas_.theme.danger, size * 0.12, {}});
    }

    void addLinkHits(std::vector<HitShape>& hits) const {
        if (logs_.isBoard())
            return;
        const std::vector<Id> busy = layout_.rows ? busyLinks(facts_) : std::vector<Id>();
        const auto add = [&](raft::ServerId low, raft::ServerId high) {
            // Among lanes, one that is drawn wins over one that appears only under the pointer.
            const bool isDrawn = !layout_.rows || std::binary_search(busy.begin(), busy.end(), linkId(low, high)) ||
                                 frame_.selected == serverId(low) || frame_.selected == serverId(high);
            const Route line = linkLine(layout_, low, high);
            hits.push_back(
                {HitShape::Band{line.from, line.to, kSmallestHit / 2}, isDrawn ? kLinkRank : 0, linkId(low, high)});
        };
        if (facts_.servers.size() > kMostLinksToHit) {
            for (const LinkFact& link : facts_.links)
                add(link.low, link.high);
            return;
        }
        for (std::size_t i = 0; i < facts_.servers.size(); ++i) {
            for (std::size_t j = i + 1; j < facts_.servers.size(); ++j)
                add(facts_.servers[i].id, facts_.servers[j].id);
        }
    }

    void addServerHits(std::vector<HitShape>& hits) const {
        for (const ServerGlyph& glyph : glyphs_) {
            const ServerFact& fact = glyph.fact;
            const Seat& seat = glyph.seat;
            hits.push_back(
                {Disc{seat.center, std::max(kSmallestHit / 2, layout_.edgeOf(seat))}, kServerRank, serverId(fact.id)});
            for (std::size_t v = 0; layout_.sizes.pips && v < fact.votes.size(); ++v)
                hits.push_back(
                    {Disc{layout_.pip(seat, v, fact.votes.size()), std::max(kSmallestHit / 2, layout_.sizes.pipRadius)},
                     kPartRank, voteId(fact.id, fact.votes[v].voter)});
            for (const auto& [cell, entry] : glyph.tail(canvas_.measure).cells)
                hits.push_back({hitArea(cell), kPartRank, entryId(fact.id, entry.index)});
            for (const ReplacedTag& tag : glyph.tags(facts_.lost, canvas_.measure))
                hits.push_back({hitArea(tag.place), kPartRank, {Subject::lostEntry, fact.id, 0, tag.entry.index}});
            const Rect badges = glyph.badgesPlace(badgesOf(fact, canvas_.words), canvas_.measure).first;
            if (!badges.empty() && !layout_.rows)
                hits.push_back({hitArea(badges), kPartRank, {Subject::condition, fact.id, 0, 0}});
        }
    }

    StageFacts facts_;
    const ShownLogs& logs_;
    const Frame& frame_;
    const Canvas& canvas_;
    bool isStill_;
    EntryLabels labels_;
    StageLayout layout_;
    Division division_;
    std::vector<std::vector<Point>> wantedLines_;
    std::vector<ServerGlyph> glyphs_;
    /// Places that no message may cover.
    std::vector<Rect> taken_;
    std::vector<DrawnArrow> arrows_;
    std::vector<DrawnMessage> drawn_;
};

} // namespace

Picture stage(const StageFacts& facts, const Frame& frame, const Canvas& canvas) {
    return StagePainter(facts, logsOf(frame), frame, canvas).picture();
}

Picture stage(const Frame& frame, const Canvas& canvas, const StageSurroundings& surroundings) {
    if (frame.options.hasRoles())
        return rolesPicture(factsOf(frame), frame, canvas);
    StageSurroundings named = surroundings;
    if (frame.options.lesson.reveals ||
        (frame.options.presentation && !frame.options.hasRows() && named.labels.empty()))
        named.labels = commandLabels(frame.cluster, frame.options.lesson.reveals.has_value());
    else if (frame.options.showsData && !frame.options.hasRows())
        named.labels = commandLabels(frame.cluster, true);
    return StagePainter(factsOf(frame), logsOf(frame), frame, canvas, named).picture();
}

Picture stage(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas) {
    return StagePainter(facts, logs, frame, canvas).picture();
}

StageLayout stageLayout(const Frame& frame, const Canvas& canvas, const StageSurroundings& surroundings) {
    const StageFacts facts = factsOf(frame);
    StageLayout layout = layoutFor(facts, logsOf(frame), frame, canvas, surroundings);
    const std::vector<Disc> places =
        frame.options.hasRoles() ? placesInRoles(facts, frame, canvas) : std::vector<Disc>();
    for (std::size_t i = 0; i < places.size(); ++i)
        layout.seats[i].center = places[i].center;
    return layout;
}

} // namespace scene
