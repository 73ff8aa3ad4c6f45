// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/StepDrawing.h"

#include "raftcore/simulation/actions/Actions.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/LinkGlyph.h"
#include "widgets/scene/stage/MessageGlyph.h"
#include "widgets/scene/stage/ServerGlyph.h"
#include "widgets/text/Catalogue.h"

#include <QApplication>
#include <QPalette>

// The stage's own layout leaves so much room for messages that a card would lose the terms. So the seats are placed
// here, and the stage's glyphs are drawn on them.

namespace raftarium {

scene::Theme applicationTheme() {
    using Kind = scene::ThemeKind;
    const QPalette palette = QApplication::palette();
    for (const Kind kind : {Kind::light, Kind::dark, Kind::highContrastLight, Kind::highContrastDark}) {
        const scene::Theme theme = scene::makeTheme(kind);
        if (palette.color(QPalette::Active, QPalette::Highlight) == toQColor(theme.accent) &&
            palette.color(QPalette::Active, QPalette::Text) == toQColor(theme.ink))
            return theme;
    }
    return scene::makeTheme(Kind::light);
}

double applicationTextScale() { return std::max(1.0, QApplication::font().pixelSize() / scene::kSmallestText); }

namespace {

using PlacedActions = std::vector<raft::PlacedAction>;

/// Takes the next event of a run; false if it has none.
bool replayOneEvent(raft::Cluster& cluster, PlacedActions::const_iterator& next, PlacedActions::const_iterator end,
                    std::vector<std::uint64_t>& delivered) {
    if (next != end && next->event == cluster.eventCount()) {
        cluster.advanceTo(std::clamp(next->time, cluster.now(), cluster.nextEventTime()));
        if (const auto* deliver = next->action.as<raft::action::Deliver>())
            delivered.push_back(cluster.choose(deliver->choice).value_or(0));
        return cluster.act((next++)->action).has_value();
    }
    if (cluster.nextEventTime() == raft::kNever)
        return false;
    if (const raft::InFlight* message = cluster.nextDelivery())
        delivered.push_back(message->id);
    cluster.step();
    return true;
}

constexpr double kSmallDiscRadius = 30;
constexpr double kSmallTailHeight = 24;
constexpr std::size_t kSmallTailCells = 4;
/// With more servers, the discs shrink, and logs are left out.
constexpr std::size_t kMostSmallDiscs = 7;

bool showsSmallTails(const StepMoments& moments) {
    return moments.longestLog > 0 && moments.servers <= kMostSmallDiscs;
}

scene::StageLayout smallLayout(const scene::StageFacts& facts, bool hasTails, double scale, scene::Size size) {
    const std::size_t count = facts.servers.size();
    const double turn = 2 * std::numbers::pi / static_cast<double>(count);
    double radius = kSmallDiscRadius * scale;
    if (count > kMostSmallDiscs) {
        const double share = std::sin(turn / 2);
        radius = std::clamp(0.36 * std::min(size.width, size.height) * share / (1 + share), 2.0, radius);
    }
    scene::StageLayout layout;
    layout.area = {0, 0, size.width, size.height};
    layout.isCramped = true;
    layout.tailCells = hasTails ? kSmallTailCells : 0;
    layout.sizes = scene::stageSizes(radius, {scale, scene::kSmallestText * scale, scene::kSmallestText * scale},
                                     {count, facts.voters, facts.servers.back().id, true, hasTails}, layout.area);
    const scene::Size tail{layout.sizes.cell.width * static_cast<double>(layout.tailCells), layout.sizes.cell.height};
    const double above = layout.sizes.edge + 2 + (hasTails ? kSmallTailHeight * scale : 0);
    // An odd number of servers has none at the bottom of the ellipse.
    const double lowest = count % 2 == 0 ? 1 : std::cos(turn / 2);
    const double widest = count < 3 ? 1 : std::sin(turn * std::round(static_cast<double>(count) / 4));
    const double ry = count == 1 ? 0 : (size.height - 2 * above) / (1 + lowest);
    const double rx = std::min((size.width / 2 - std::max(layout.sizes.edge, tail.width / 2) - 6) / widest, 1.6 * ry);
    layout.middle = {size.width / 2, above + ry};
    for (std::size_t i = 0; i < count; ++i) {
        scene::Seat& seat = layout.seats.emplace_back();
        seat.id = facts.servers[i].id;
        seat.outward = {std::sin(turn * static_cast<double>(i)), -std::cos(turn * static_cast<double>(i))};
        seat.center = layout.middle + scene::Point{rx * seat.outward.x, ry * seat.outward.y};
        seat.radius = radius;
        const double gap = layout.sizes.edge + 2;
        if (hasTails)
            seat.tail = {-tail.width / 2, seat.outward.y < -0.1 ? -gap - tail.height : gap, tail.width, tail.height};
    }
    return layout;
}

/// Spreads the messages of each link along it, since time says nothing between two steps.
void drawSmallMessages(scene::Sketch& sketch, const std::vector<scene::MessageFact>& messages,
                       const scene::StageLayout& layout) {
    for (auto message = messages.begin(); message != messages.end(); ++message) {
        const auto sharesLink = [&message](const scene::MessageFact& other) {
            return std::minmax(other.from, other.to) == std::minmax(message->from, message->to);
        };
        const auto before = static_cast<double>(std::count_if(messages.begin(), message, sharesLink));
        const auto all = static_cast<double>(std::count_if(messages.begin(), messages.end(), sharesLink));
        const scene::Point from = layout.find(message->from)->center;
        const scene::Point to = layout.find(message->to)->center;
        const scene::Point middle = scene::between(from, to, 0.5);
        scene::Point aside = scene::turned(scene::unit(message->from < message->to ? to - from : from - to));
        // Links are too short for two messages in a row.
        aside = aside * ((before - (all - 1) / 2) * layout.sizes.glyph * 0.85);
        sketch.show(scene::messageId(message->id));
        scene::drawMessage(sketch, *message,
                           {middle + aside, scene::angleOf(to - from), layout.sizes.glyph, layout.sizes.texts.least});
    }
}

constexpr double kLogRowHeight = 31;
constexpr double kLogRowStart = 68;
/// A card grows with the logs up to this many entries; then it shows their ends.
constexpr raft::Index kMostLogCells = 12;

double logCellStep(const StepMoments& moments) {
    return 15 + 8 * static_cast<double>(std::to_string(moments.highestTerm).size());
}

/// A server as a small disc with its term: filled and crowned if it leads, dashed if it campaigns.
void drawTermDisc(scene::Sketch& sketch, const raft::Host& host, scene::Point center, double scale) {
    const scene::Theme& theme = sketch.theme();
    const raft::ServerState& state = host.server.state();
    const scene::TermColors& colors = theme.term(state.persistent.currentTerm);
    const bool leads = state.role == raft::Role::leader && !host.stopped;
    scene::Stroke rim{colors.line, 2 * scale, {}};
    if (host.stopped)
        rim = {theme.faint, 2 * scale, {0, 4 * scale}};
    else if (!leads && state.role != raft::Role::follower)
        rim.dash = {5 * scale, 2.7 * scale};
    sketch.disc(center, 11 * scale, leads ? colors.fill : theme.stage, rim);
    sketch.centeredText(center, std::to_string(state.persistent.currentTerm),
                        {scene::kSmallestText * scale, scene::Weight::bold}, leads ? colors.ink : theme.ink);
    const auto at = [&](double x, double y) { return center + scene::Point{x, y} * scale; };
    if (leads)
        sketch.polygon({at(-7, -11), at(-7, -17), at(-3.5, -14), at(0, -18), at(3.5, -14), at(7, -17), at(7, -11)},
                       theme.ink);
    if (host.stopped)
        sketch.cross(at(9, -9), 3 * scale, {theme.danger, 2 * scale, {}});
}

bool heldBefore(const raft::Host* before, raft::Index index, raft::Term term) {
    if (!before)
        return false;
    const raft::Log& log = before->server.state().persistent.log;
    return index <= log.baseIndex() || (index <= log.lastIndex() && log.termAt(index) == term);
}

/// The entries of all logs in one scene, in columns that begin at the same index.
struct LogColumns {
    const raft::Cluster& cluster;
    const raft::Cluster& before;
    raft::Index first;
    double left;
    double step;
    double scale;

    [[nodiscard]] scene::Rect cellAt(raft::Index index, double y) const {
        return {left + step * static_cast<double>(index - first), y - 10 * scale, step - 4 * scale, 20 * scale};
    }

    void draw(scene::Sketch& sketch, const raft::Host& host, double y) const {
        const raft::ServerState& state = host.server.state();
        const raft::Log& log = state.persistent.log;
        const scene::Font font{scene::kSmallestText * scale, scene::Weight::semiBold};
        if (first > 1 && log.lastIndex() > 0)
            sketch.centeredText({left - step / 2, y}, "…", font, sketch.theme().soft);
        if (log.baseIndex() >= first) {
            const scene::Rect block = cellAt(first, y).united(cellAt(log.baseIndex(), y));
            scene::drawSnapshot(sketch, block, {log.baseIndex(), log.baseTerm()}, {font.size, font.size},
                                pictureWords());
        }
        for (raft::Index index = std::max(first, log.baseIndex() + 1); index <= log.lastIndex(); ++index) {
            const raft::Term term = log.termAt(index);
            sketch.show(scene::entryId(host.id(), index));
            scene::drawEntry(sketch, cellAt(index, y), {index, term, scene::entryState(state, cluster, index)}, {},
                             {font.size});
            if (!heldBefore(before.findHost(host.id()), index, term))
                sketch.box(cellAt(index, y).grown(1.75 * scale), 5 * scale, {}, {sketch.theme().ink, 1.3 * scale, {}});
        }
    }
};

raft::Index longestLogOf(const raft::Cluster& cluster) {
    raft::Index longest = 0;
    for (const raft::Host& host : cluster.hosts())
        longest = std::max(longest, host.server.state().persistent.log.lastIndex());
    return longest;
}

} // namespace

StepMoments momentsOf(const raft::Cluster& start, const raft::explore::Witness& witness,
                      const std::vector<raft::explore::Caption>& scenes) {
    StepMoments moments;
    moments.clusters.push_back(start);
    raft::Cluster cluster = start;
    auto next = witness.actions.begin();
    for (const raft::explore::Caption& each : scenes) {
        while (cluster.eventCount() < each.events &&
               replayOneEvent(cluster, next, witness.actions.end(), moments.delivered)) {
        }
        moments.clusters.push_back(cluster);
        moments.servers = std::max(moments.servers, cluster.hosts().size());
        moments.longestLog = std::max(moments.longestLog, longestLogOf(cluster));
        for (const raft::Host& host : cluster.hosts())
            moments.highestTerm = std::max(moments.highestTerm, host.server.state().persistent.currentTerm);
    }
    std::sort(moments.delivered.begin(), moments.delivered.end());
    return moments;
}

scene::Size smallStageSize(const StepMoments& moments) {
    constexpr std::array<scene::Size, kMostSmallDiscs + 1> kSizes{
        {{200, 76}, {200, 76}, {200, 176}, {210, 150}, {236, 214}, {252, 216}, {280, 256}, {300, 272}}};
    scene::Size size = moments.servers < kSizes.size() ? kSizes[moments.servers] : scene::Size{300, 300};
    size.height += showsSmallTails(moments) ? 2 * kSmallTailHeight : 0;
    return size;
}

scene::Size smallLogsSize(const StepMoments& moments) {
    const auto cells = static_cast<double>(std::min(moments.longestLog, kMostLogCells));
    return {std::max(180.0, kLogRowStart + cells * logCellStep(moments) + 8),
            kLogRowHeight * static_cast<double>(moments.servers) + 6};
}

scene::Picture smallStage(const StepMoments& moments, std::size_t number, std::vector<scene::WitnessMark> witnesses,
                          double scale, const scene::Canvas& canvas) {
    scene::Frame frame{moments.clusters[number + 1], moments.clusters[number + 1].now()};
    frame.witnesses = std::move(witnesses);
    scene::StageFacts facts = scene::factsOf(frame);
    const scene::StageLayout layout = smallLayout(facts, showsSmallTails(moments), scale, canvas.size);
    std::erase_if(facts.messages, [&](const scene::MessageFact& message) {
        return !layout.hasRoute(message.from, message.to) ||
               !std::binary_search(moments.delivered.begin(), moments.delivered.end(), message.id);
    });
    scene::Sketch sketch(canvas.theme, canvas.measure);
    const scene::Division division = scene::divisionOf(facts, layout, frame.options, canvas.size);
    scene::drawDivision(sketch, division, layout, canvas.size);
    scene::drawLinks(sketch, facts, layout, division);
    scene::drawOneWayCuts(sketch, facts, layout);
    for (std::size_t i = 0; i < facts.servers.size(); ++i) {
        // No timer runs during a search.
        if (facts.servers[i].timer != scene::TimerKind::leading)
            facts.servers[i].timer = scene::TimerKind::none;
        const scene::ServerGlyph glyph{facts.servers[i], layout.seats[i], layout, canvas.words};
        glyph.drawBody(sketch);
        glyph.drawTail(sketch, {});
        glyph.drawTimer(sketch);
        glyph.drawDifference(sketch);
    }
    drawSmallMessages(sketch, facts.messages, layout);
    return {canvas.size, {}, {std::move(sketch).layer(scene::LayerKind::bodies, true)}, {}};
}

scene::Picture smallLogs(const StepMoments& moments, std::size_t number, double scale, const scene::Canvas& canvas) {
    const raft::Cluster& cluster = moments.clusters[number + 1];
    const scene::Font font{scene::kSmallestText * scale, scene::Weight::bold};
    double names = 0;
    for (const raft::Host& host : cluster.hosts())
        names = std::max(names, canvas.measure.width(cluster.nameOf(host.id()), font));
    names = std::min(names, canvas.size.width / 4);
    LogColumns columns{cluster, moments.clusters[number], 1, 46 * scale + names, logCellStep(moments) * scale, scale};
    const auto room = static_cast<raft::Index>(std::max(2.0, (canvas.size.width - columns.left - 4) / columns.step));
    if (const raft::Index longest = longestLogOf(cluster); longest > room) {
        columns.first = longest - room + 2;
        columns.left += columns.step;
    }
    scene::Sketch sketch(canvas.theme, canvas.measure);
    double y = 20 * scale;
    for (const raft::Host& host : cluster.hosts()) {
        sketch.show(scene::serverId(host.id()));
        drawTermDisc(sketch, host, {23 * scale, y}, scale);
        sketch.centeredText({40 * scale, y}, scene::elided(canvas.measure, cluster.nameOf(host.id()), font, names + 1),
                            font, canvas.theme.ink, scene::Anchor::left);
        columns.draw(sketch, host, y);
        y += kLogRowHeight * scale;
    }
    return {canvas.size, {}, {std::move(sketch).layer(scene::LayerKind::bodies, true)}, {}};
}

} // namespace raftarium
