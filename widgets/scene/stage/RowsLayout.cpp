// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/LogColumns.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/Rows.h"

#include <cmath>

// Divides the height among the rows, then the width among arcs, discs, labels, logs and notes.

namespace scene {

namespace {

constexpr double kRowsMargin = 8;
/// A stage narrower than this has no labels, and its arcs get the least room.
constexpr double kRoomForLabels = 520;
constexpr double kLeastArcs = 40;

void divideHeight(RowsPlaces& rows, std::size_t servers, const Rect& area) {
    LogGeometry& logs = rows.logs;
    const double text = logs.texts.least;
    const auto count = static_cast<double>(servers);
    // The indexes and the bracket stand above the rows. A low stage does without hints.
    const double head = 2.5 * text;
    const double foot = area.height > head + 2.3 * text * std::min(count + 1, 8.0) ? 1.4 * text : 0;
    rows.foot = {area.x, area.bottom() - foot, area.width, foot};
    const double room = std::max(1.0, area.height - head - foot);
    logs.rows = servers;
    logs.rowStep = std::min(room / (count + 0.25), std::max(8 * text, std::min(area.height / 6, area.width / 9)));
    const double besideLane = logs.rowStep - 2.6 * text;
    const double wanted = std::min({besideLane, logs.rowStep * 0.56, std::max(2.2 * text, area.width / 15)});
    logs.cell.height = std::max(wanted, std::min(logs.rowStep * 0.76, 1.7 * text));
    logs.committedY = area.y + 1.3 * text;
    logs.cells.y = area.y + head + logs.rowGap();
    logs.cells.height = count * logs.rowStep - logs.rowGap() + 1;
}

StageSizes sizesInRows(const LogGeometry& logs, const Rect& area, bool isNarrow) {
    StageSizes sizes;
    sizes.texts = logs.texts;
    sizes.edge = std::min(logs.rowStep * 0.42, isNarrow ? 21 * logs.texts.unit : area.width / 24);
    sizes.ring = sizes.edge < 6 ? 0 : std::max(2.0, sizes.edge * 0.12);
    sizes.rim = std::min(sizes.edge / 2, std::max(2.0, sizes.edge * 0.1));
    sizes.radius = sizes.edge - sizes.ring - sizes.rim / 2;
    sizes.detail = sizes.radius >= 0.9 * logs.texts.least ? Detail::name : Detail::dot;
    sizes.texts.leastName = std::max(logs.texts.least, std::floor(sizes.radius * 0.7));
    sizes.outer = sizes.selection = sizes.edge + 6;
    sizes.glyph = isNarrow ? 20 : std::clamp(logs.rowStep * 0.5, 18.0, 28 * logs.texts.unit);
    sizes.track = sizes.glyph * 0.6;
    return sizes;
}

double notesWidth(const StageFacts& facts, const Frame& frame, const LogGeometry& logs, const Canvas& canvas) {
    const double text = logs.texts.least;
    if (logs.rowStep < text)
        return 0;
    // Not by their texts, which change while the search goes on.
    if (!frame.options.answers.servers.empty())
        return std::min(19 * text, canvas.size.width * 0.28);
    double widest = 0;
    for (const ServerFact& fact : facts.servers) {
        const auto badges = badgesOf(fact, canvas.words);
        if (badges.empty())
            continue;
        const double whole = badgesSize(badges, 0.7 * text, text, canvas.measure).width;
        widest = std::max(
            widest, whole <= canvas.size.width / 4 ? whole : badgesSize(badges, 0.7 * text, 0, canvas.measure).width);
    }
    return std::min(widest, canvas.size.width / 4);
}

/// Clients have narrow rows above the discs and their labels.
void placeClientRows(const StageFacts& facts, StageLayout& layout) {
    const RowsPlaces& rows = *layout.rows;
    const double height = 1.6 * layout.sizes.texts.least;
    const double room = layout.seats.front().center.y - layout.sizes.edge - 6 - layout.area.y;
    const bool isGroup = facts.clients.size() > 1 && static_cast<double>(facts.clients.size()) * (height + 2) > room;
    Rect place{rows.arcs.right(), layout.area.y, rows.logs.cells.x - rows.arcs.right() - 6, height};
    for (std::size_t i = 0; i < (isGroup ? 1 : facts.clients.size()); ++i, place.y += height + 2)
        layout.clients.push_back({isGroup ? 0 : facts.clients[i].id, place});
}

} // namespace

Route StageLayout::arc(raft::ServerId from, raft::ServerId to, bool reply) const {
    const auto endOf = [this](raft::ServerId end) {
        const ClientSeat* client = findClient(end);
        return Point{rows->arcs.right(), client ? client->place.center().y : find(end)->center.y};
    };
    Route route{endOf(from), endOf(to)};
    const double share = std::min(1.0, route.length() / std::max(2 * rows->logs.rowStep, rows->logs.cells.height));
    const double widest = std::max(2.0, rows->arcs.width - sizes.glyph / 2);
    const double outer = widest * (0.35 + 0.65 * share);
    route.bulge = reply ? std::max(outer - sizes.track, outer / 2) : outer;
    return route;
}

StageLayout rowsLayout(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas) {
    StageLayout layout;
    const Rect& area = layout.area =
        Rect{0, 0, std::max(canvas.size.width, 64.0), std::max(canvas.size.height, 64.0)}.grown(-kRowsMargin);
    RowsPlaces& rows = layout.rows.emplace();
    rows.logs.texts = textSizes(frame.options, canvas.size.height);
    // For an audience, all text in rows is as large as names must be.
    rows.logs.texts.least = rows.logs.texts.leastName;
    const double unit = rows.logs.texts.unit = rows.logs.texts.least / kSmallestText;
    const bool isNarrow = canvas.size.width < kRoomForLabels * unit && !logs.isBoard();
    divideHeight(rows, facts.servers.size(), area);
    const StageSizes& sizes = layout.sizes = sizesInRows(rows.logs, area, isNarrow);

    const Font label = labelFont(rows.logs, Weight::bold);
    double names = 0;
    for (const ServerFact& fact : facts.servers)
        names = std::max(names, canvas.measure.width(fact.name, label));
    rows.areNamesInDiscs =
        sizes.detail != Detail::dot && (isNarrow || names / label.size * sizes.texts.leastName <= 1.5 * sizes.radius);
    names = rows.areNamesInDiscs ? 0 : std::min(names, area.width / 6) + label.size / 2;
    const double words =
        isNarrow ? (rows.areNamesInDiscs ? 0 : 1.5 * label.size) : (hasTwoLines(rows.logs) ? 7.2 : 5.2) * label.size;

    rows.arcs = {2, area.y,
                 logs.isBoard() ? kRowsMargin
                 : isNarrow     ? kLeastArcs
                                : std::min(area.width * 0.135, 220 * unit),
                 area.height};
    rows.labels = {rows.arcs.right() + 2 * sizes.edge + 9, area.y, rows.logs.rowStep < label.size ? 0 : names + words,
                   area.height};
    const double notes = notesWidth(facts, frame, rows.logs, canvas);
    rows.notes = {area.right() - notes, area.y, notes, area.height};
    rows.logs.cells.x = std::min(rows.labels.right(), rows.notes.x - 1);
    rows.logs.cells.width = rows.notes.x - rows.logs.cells.x + (notes > 0 ? 0 : kRowsMargin / 2);
    fitColumns(rows.logs, logs, frame, canvas.measure);

    for (std::size_t row = 0; row < facts.servers.size(); ++row) {
        const Point center{rows.arcs.right() + 1 + sizes.edge, rows.logs.rowToY(row) + rows.logs.cell.height / 2};
        layout.seats.push_back({facts.servers[row].id, center, sizes.radius, {0.7, -0.7}, {}});
    }
    placeClientRows(facts, layout);
    return layout;
}

} // namespace scene
