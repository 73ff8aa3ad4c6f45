// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Roles.h"

#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/picture/Sketch.h"

#include <algorithm>
#include <cmath>

// Arrows that lead on run above the boxes, and those that lead back run below them.

namespace scene {

namespace {

constexpr std::array kRoleTitles{QT_TRANSLATE_NOOP("text", "Follower"), QT_TRANSLATE_NOOP("text", "Candidate"),
                                 QT_TRANSLATE_NOOP("text", "Leader")};

/// An arrow leaves a box, runs along a track, and enters a box.
struct RoleArrow {
    Transition transition;
    const char* words;
    /// As shares of the diagram's width: its ends, and the room for its words.
    double from;
    double to;
    double room;
    /// Counted outwards from the boxes; negative above them.
    int track;
};

constexpr std::array kRoleArrows{
    RoleArrow{Transition::start, QT_TRANSLATE_NOOP("text", "starts"), 0.1, 0.1, 0.2, -2},
    RoleArrow{Transition::campaign, QT_TRANSLATE_NOOP("text", "hears no leader"), 0.17, 0.39, 0.32, -1},
    RoleArrow{Transition::campaignAgain, QT_TRANSLATE_NOOP("text", "nobody wins in time"), 0.455, 0.545, 0.58, -2},
    RoleArrow{Transition::win, QT_TRANSLATE_NOOP("text", "has a majority"), 0.61, 0.87, 0.36, -1},
    RoleArrow{Transition::giveUp, QT_TRANSLATE_NOOP("text", "hears of a leader or a higher term"), 0.55, 0.2, 0.56, 1},
    RoleArrow{Transition::stepDown, QT_TRANSLATE_NOOP("text", "hears of a higher term"), 0.87, 0.07, 0.9, 2}};

/// A pre-candidate has not begun an election, and a stopped server will return as a follower.
std::size_t roleColumn(const ServerFact& fact) {
    if (fact.health == Health::stopped)
        return 0;
    return fact.role == RoleFact::leader ? 2 : fact.role == RoleFact::candidate ? 1 : 0;
}

class RoleDiagram {
public:
    RoleDiagram(const StageFacts& facts, const Frame& frame, const Canvas& canvas)
        : facts_(facts)
        , frame_(frame)
        , canvas_(canvas) {
        // In lines of text.
        constexpr Size kUsual{36, 22};
        constexpr double kWidest = 52;
        const Rect room = Rect{0, 0, std::max(canvas.size.width, 100.0), std::max(canvas.size.height, 100.0)}.grown(-8);
        letters_ = std::max(kSmallestText, std::min(room.width / kUsual.width, room.height / kUsual.height));
        area_ = around(room.center(), std::min(room.width, kWidest * letters_),
                       std::min(room.height, kUsual.height * letters_));
    }

    /// Each server has the same place in every box.
    [[nodiscard]] std::vector<Disc> places() const {
        const auto count = static_cast<double>(facts_.servers.size());
        Size room{box(0).width, std::max(letters_, box(0).height - kTitleLines * letters_)};
        const double top = box(0).bottom() - room.height;
        const auto cellWith = [&](double columns) {
            return std::min(room.width / columns, room.height / std::ceil(count / columns));
        };
        double columns = 1;
        for (std::size_t each = 2; each <= facts_.servers.size(); ++each) {
            if (cellWith(static_cast<double>(each)) >= cellWith(columns))
                columns = static_cast<double>(each);
        }
        // One row leaves a line below it for the terms.
        const double line = kTermLines * letters_;
        if (columns == count && room.height >= cellWith(columns) + line)
            room.height -= line;
        std::vector<Disc> discs;
        for (const ServerFact& fact : facts_.servers) {
            const Rect place = box(roleColumn(fact));
            const auto at = static_cast<double>(discs.size());
            discs.push_back({{place.x + room.width * (std::fmod(at, columns) + 0.5) / columns,
                              top + room.height * (std::floor(at / columns) + 0.5) / std::ceil(count / columns)},
                             kDiscShare * cellWith(columns) / 2});
        }
        return discs;
    }

    [[nodiscard]] Picture picture() const {
        Sketch sketch(canvas_.theme, canvas_.measure);
        for (std::size_t column = 0; column < kRoleTitles.size(); ++column) {
            const Rect place = box(column);
            sketch.box(place, letters_ / 2, canvas_.theme.panel, {canvas_.theme.soft, letters_ / 10, {}});
            sketch.centeredText({place.center().x, place.y + letters_}, canvas_.words.say(kRoleTitles[column]),
                                {1.1 * letters_, Weight::bold}, canvas_.theme.ink);
        }
        for (const RoleArrow& arrow : kRoleArrows)
            drawArrow(sketch, arrow);
        Picture picture{canvas_.size, canvas_.theme.stage, {}, {}};
        const std::vector<Disc> discs = places();
        const bool hasLineForTerms =
            !discs.empty() && discs.front().center.y == discs.back().center.y &&
            box(0).bottom() - discs.back().center.y - discs.back().radius >= kTermLines * letters_;
        for (std::size_t i = 0; i < discs.size(); ++i) {
            drawServer(sketch, facts_.servers[i], discs[i], hasLineForTerms);
            picture.hits.push_back({Disc{discs[i].center, std::max(kSmallestHit / 2, discs[i].radius)}, kServerRank,
                                    serverId(facts_.servers[i].id)});
        }
        picture.layers.push_back(std::move(sketch).layer(LayerKind::bodies, true));
        return picture;
    }

private:
    static constexpr double kTitleLines = 1.7;
    static constexpr double kTermLines = 1.5;
    static constexpr double kDiscShare = 0.88;
    /// As shares of the diagram.
    static constexpr Size kBox{0.315, 0.34};
    static constexpr std::array kTracks{0.07, 0.235};

    [[nodiscard]] Rect box(std::size_t column) const {
        return {area_.x + area_.width * (1 - kBox.width) / 2 * static_cast<double>(column),
                area_.y + area_.height * (1 - kBox.height) / 2, area_.width * kBox.width, area_.height * kBox.height};
    }

    void drawArrow(Sketch& sketch, const RoleArrow& arrow) const {
        const bool isLit = frame_.roleChange && frame_.roleChange->transition == arrow.transition;
        const Color color = isLit ? canvas_.theme.accent : canvas_.theme.soft;
        const double outwards = arrow.track < 0 ? -1 : 1;
        const double edge = area_.center().y + outwards * box(0).height / 2;
        const double track =
            edge + outwards * area_.height * kTracks[static_cast<std::size_t>(std::abs(arrow.track) - 1)];
        const double from = area_.x + area_.width * arrow.from;
        const double to = area_.x + area_.width * arrow.to;
        const double head = letters_ * 0.7;
        const double neck = edge + outwards * head;
        std::vector<Point> line{{to, track}, {to, neck}};
        if (arrow.transition != Transition::start)
            line.insert(line.begin(), {{from, edge}, {from, track}});
        sketch.polyline(std::move(line), {color, letters_ / (isLit ? 4 : 10), {}});
        sketch.polygon({{to, edge}, {to - 0.6 * head, neck}, {to + 0.6 * head, neck}}, color);

        std::string words = canvas_.words.say(arrow.words);
        if (const ServerFact* who = isLit ? facts_.find(frame_.roleChange->server) : nullptr)
            words = labelled(who->name, words, canvas_.words);
        const Font font{letters_, isLit ? Weight::bold : Weight::regular};
        const auto lines =
            wrapped(canvas_.measure, words, font, area_.width * arrow.room, std::abs(arrow.track) == 1 ? 2 : 1);
        const double step = 1.15 * letters_;
        double y =
            track + outwards * 0.85 * letters_ - (outwards < 0 ? step * (static_cast<double>(lines.size()) - 1) : 0);
        for (const std::string& each : lines) {
            sketch.centeredText({(from + to) / 2, y}, each, font, color);
            y += step;
        }
    }

    /// Its name and its term, as far as they fit.
    void drawServer(Sketch& sketch, const ServerFact& fact, const Disc& disc, bool hasLineForTerm) const {
        const TermColors& colors = canvas_.theme.term(fact.term);
        const bool isDown = fact.health == Health::stopped;
        sketch.show(serverId(fact.id));
        sketch.disc(disc.center, disc.radius, isDown ? Color() : colors.fill,
                    isDown ? Stroke{canvas_.theme.danger, 2, {4, 3}} : Stroke{colors.line, 1, {}});
        if (frame_.selected == serverId(fact.id) || frame_.options.pointsAt(serverId(fact.id)))
            sketch.disc(disc.center, disc.radius / kDiscShare, {}, {canvas_.theme.accent, 2, {}});
        const Color ink = isDown ? canvas_.theme.ink : colors.ink;
        const double room = 1.8 * disc.radius;
        const Font name{letters_, Weight::bold};
        const Font small{frame_.options.presentation ? letters_ : std::max(kSmallestText, 0.8 * letters_),
                         Weight::medium};
        const std::string term = canvas_.words.say({QT_TRANSLATE_NOOP("text", "term %1"), {raft::number(fact.term)}});
        const Font large{letters_ > kSmallestText ? 1.15 * letters_ : letters_, Weight::medium};
        const bool isBelow =
            fact.isTermKnown && hasLineForTerm && canvas_.measure.width(term, large) <= 2 * disc.radius / kDiscShare;
        if (isBelow)
            sketch.centeredText(disc.center + Point{0, disc.radius + kTermLines * letters_ / 2}, term, large,
                                canvas_.theme.ink);
        const bool hasTerm = fact.isTermKnown && !isBelow && canvas_.measure.width(term, small) <= room;
        const Point shift{0, hasTerm ? 0.55 * letters_ : 0};
        if (canvas_.measure.width(fact.name.substr(0, 2), name) <= room)
            sketch.centeredText(disc.center - shift, elided(canvas_.measure, fact.name, name, room), name, ink);
        if (hasTerm)
            sketch.centeredText(disc.center + shift, term, small, ink);
    }

    const StageFacts& facts_;
    const Frame& frame_;
    const Canvas& canvas_;
    double letters_ = 0;
    Rect area_;
};

} // namespace

Picture rolesPicture(const StageFacts& facts, const Frame& frame, const Canvas& canvas) {
    return RoleDiagram(facts, frame, canvas).picture();
}

std::vector<Disc> placesInRoles(const StageFacts& facts, const Frame& frame, const Canvas& canvas) {
    return RoleDiagram(facts, frame, canvas).places();
}

} // namespace scene
