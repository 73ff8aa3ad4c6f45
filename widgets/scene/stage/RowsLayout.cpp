// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/logs/LogColumns.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/Lanes.h"
#include "widgets/scene/stage/MessageGlyph.h"
#include "widgets/scene/stage/Rows.h"

#include <cmath>

// Divides the height among the rows, then the width among lanes, discs, labels, logs and notes.

namespace scene {

namespace {

constexpr double kRowsMargin = 8;
/// A stage narrower than this has no labels.
constexpr double kRoomForLabels = 520;
/// The least width of all lanes, relative to a message.
constexpr double kLeastLanes = 1.65;
/// With this share of their ample width, cells are about square.
constexpr double kAtEase = 0.7;
/// The height of a client's row, relative to the text size.
constexpr double kClientRow = 1.6;

void divideHeight(RowsPlaces& rows, std::size_t clients, const Rect& area) {
    LogGeometry& logs = rows.logs;
    const double text = logs.texts.least;
    const auto count = static_cast<double>(rows.seatsKept);
    // The bracket and the indexes stand above the rows. A low stage does without hints.
    const bool isHigh = area.height > 4 * text * (count + 2);
    const double head = (2.7 + (clients > 0 && isHigh ? kClientRow : 0)) * text;
    const double foot = area.height > head + 2.3 * text * std::min(count + 1, 8.0) ? 1.4 * text : 0;
    rows.foot = {area.x, area.bottom() - foot, area.width, foot};
    const double room = std::max(1.0, area.height - head - foot);
    logs.rowStep = std::min(room / (count + 0.17), std::max(8 * text, std::min(area.height / 6, area.width / 9)));
    // A command below the term matters more than the gap for an open message, but less than that for a tag.
    const double stacked = std::ceil(CellFonts{std::max(logs.texts.leastName, 1.2 * text), text}.twoLines());
    const double least = logs.rowStep >= stacked + 0.9 * text
                             ? stacked
                             : std::min(logs.rowStep * 0.72, logs.texts.leastName + 0.75 * text);
    logs.cell.height = std::max(least, std::min({logs.rowStep - 2.1 * text, logs.rowStep * 0.68, area.width / 11}));
    logs.committedY = area.y + head;
    logs.cells.y = logs.committedY + logs.rowGap();
    logs.cells.height = count * logs.rowStep - logs.rowGap() + 1;
}

StageSizes sizesInRows(const LogGeometry& logs, const Rect& area, bool isNarrow) {
    StageSizes sizes;
    sizes.texts = logs.texts;
    sizes.edge = std::min({logs.rowStep * 0.45, std::max(logs.rowStep * 0.37, 1.25 * logs.texts.least),
                           isNarrow ? 21 * logs.texts.unit : area.width / 21});
    sizes.ring = sizes.edge < 6 ? 0 : std::max(2.0, sizes.edge * 0.12);
    sizes.rim = std::min(sizes.edge / 2, std::max(2.0, sizes.edge * 0.1));
    sizes.radius = sizes.edge - sizes.ring - sizes.rim / 2;
    sizes.detail = sizes.radius >= 0.9 * logs.texts.least ? Detail::name : Detail::dot;
    sizes.texts.leastName = std::max(logs.texts.least, std::floor(sizes.radius * 0.7));
    sizes.outer = sizes.selection = sizes.edge + 6;
    // The smallest message that has room for a term, unless the rows are too thin for any text.
    const double legible = logs.texts.least * kGlyphHeight / kGlyphText;
    sizes.glyph = logs.rowStep < logs.texts.least ? 18 : std::clamp(logs.rowStep * 0.3, legible, 1.2 * legible);
    return sizes;
}

double notesWidth(const StageFacts& facts, const Frame& frame, const LogGeometry& logs, const Canvas& canvas) {
    const double text = logs.texts.least;
    if (logs.rowStep < text)
        return 0;
    // Not by their texts, which change while the search goes on.
    if (!frame.options.answers.servers.empty())
        return std::min(19 * text, canvas.size.width * (canvas.size.width < kRoomForLabels ? 0.28 : 0.34));
    double widest = frame.options.room.badges * text;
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
    const double height = kClientRow * layout.sizes.texts.least;
    const double room = layout.seats.front().center.y - layout.sizes.edge - 6 - layout.area.y;
    const bool isGroup = facts.clients.size() > 1 && static_cast<double>(facts.clients.size()) * (height + 2) > room;
    Rect place{rows.lanes.right(), layout.area.y, rows.logs.cells.x - rows.lanes.right() - 6, height};
    for (std::size_t i = 0; i < (isGroup ? 1 : facts.clients.size()); ++i, place.y += height + 2)
        layout.clients.push_back({isGroup ? 0 : facts.clients[i].id, place});
}

/// For role, term and vote, and for names that do not fit into the discs.
double labelsWidth(const StageFacts& facts, StageLayout& layout, bool isNarrow, const Canvas& canvas) {
    RowsPlaces& rows = *layout.rows;
    const StageSizes& sizes = layout.sizes;
    const Font bold = labelFont(rows.logs, Weight::bold);
    const Font plain = labelFont(rows.logs, Weight::regular);
    double names = 0;
    for (const ServerFact& fact : facts.servers)
        names = std::max(names, canvas.measure.width(fact.name, bold));
    rows.areNamesInDiscs =
        sizes.detail != Detail::dot && (isNarrow || names / bold.size * sizes.texts.leastName <= 1.5 * sizes.radius);
    if (rows.logs.rowStep < plain.size || (isNarrow && rows.areNamesInDiscs))
        return 0;
    names = rows.areNamesInDiscs ? 0 : std::min(names, layout.area.width / 6) + bold.size / 2;
    if (isNarrow)
        return names + 1.5 * bold.size;
    return names + (hasTwoLines(rows.logs) ? std::max(7.6 * sizes.texts.least, 6.9 * plain.size) : 11 * plain.size);
}

double indexesWidth(const LogGeometry& logs, int count) {
    return std::ceil(static_cast<double>(count) / indexLines(logs)) * indexSize(logs).width;
}

/// Lanes take what the logs leave of `room`, and give it up before a log is folded.
double lanesWidth(double room, LogWidths logs, std::size_t lanes, const StageLayout& layout) {
    const double glyph = layout.sizes.glyph;
    const double least = kLeastLanes * glyph;
    const auto widthAt = [&](double step, double share) {
        return std::max(least, std::min((static_cast<double>(lanes) * step + 1) * glyph, share * room));
    };
    const double fair = std::clamp(room - kAtEase * logs.ample, widthAt(0.9, 0.3), widthAt(0.9, 0.52));
    const double wanted = std::clamp(room - logs.ample, fair, widthAt(1.25, 0.6));
    // Logs that are folded anyway gain little from narrow lanes.
    const bool canBeWhole = room - logs.least >= least;
    return canBeWhole ? std::min(wanted, room - logs.least) : widthAt(0.9, 0.22);
}

void divideWidth(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas,
                 StageLayout& layout) {
    RowsPlaces& rows = *layout.rows;
    const Rect& area = layout.area;
    const StageRoom& kept = frame.options.room;
    const double disc = 2 * layout.sizes.edge + 9;
    const double notes = notesWidth(facts, frame, rows.logs, canvas);
    const double room = area.right() - disc - rows.labels.width - notes;
    const LogWidths widths = logWidths(rows.logs, logs, frame, canvas.measure);
    const std::size_t count = laneCount(rows.seatsKept, std::max(facts.clients.size(), kept.clients));

    const bool mayHaveIndexes =
        !logs.isBoard() && rows.logs.rowStep >= indexSize(rows.logs).height && frame.options.answers.servers.empty();
    const auto ifFits = [&](int values, double free) {
        const double width = indexesWidth(rows.logs, values);
        return mayHaveIndexes && width <= free ? width : 0;
    };
    const double needed = ifFits(std::max(kept.indexes, neededDetails(frame).indexes()),
                                 room - widths.least - kLeastLanes * layout.sizes.glyph);
    const double lanes = logs.isBoard() ? kRowsMargin : lanesWidth(room - needed, widths, count, layout);
    // Values that are only welcome move no disc. They make the cells narrow only if the user asks for them.
    const bool isAsked = frame.selected && frame.selected->subject == Subject::server;
    const double atEase = std::max(widths.least, isAsked ? 0 : kAtEase * widths.ample);
    const double indexes = std::max(needed, ifFits(wantedDetails(frame).indexes(), room - lanes - atEase));

    rows.lanes = {2, area.y, lanes, area.height};
    rows.laneStep = (lanes - 2 * laneMargin(layout)) / static_cast<double>(std::max<std::size_t>(2, count) - 1);
    rows.labels = {rows.lanes.right() + disc, area.y, rows.labels.width, area.height};
    rows.logs.cells.x = std::min(rows.labels.right(), area.right() - 1);
    rows.logs.cells.width = std::max(1.0, room - lanes - indexes);
    fitColumns(rows.logs, logs, frame, canvas.measure);
    // What is said about a log stands next to it.
    const double end = rows.logs.indexToX(std::max(rows.logs.columns, kept.entries) + 1) + 1.5 * rows.logs.texts.least;
    rows.indexes = {std::min(end, rows.logs.cells.right()), area.y, indexes, area.height};
    rows.notes = {
        std::min(rows.logs.columns > 0 || kept.entries > 1 ? rows.indexes.right() : area.right(), area.right() - notes),
        area.y, notes, area.height};
}

} // namespace

StageLayout rowsLayout(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas) {
    StageLayout layout;
    layout.area = Rect{0, 0, std::max(canvas.size.width, 64.0), std::max(canvas.size.height, 64.0)}.grown(-kRowsMargin);
    RowsPlaces& rows = layout.rows.emplace();
    rows.logs.texts = textSizes(frame.options, canvas.size.height);
    rows.logs.rows = facts.servers.size();
    rows.seatsKept = std::max(facts.servers.size(), frame.options.room.servers);
    const bool isNarrow = canvas.size.width < kRoomForLabels * rows.logs.texts.unit && !logs.isBoard();
    divideHeight(rows, std::max(facts.clients.size(), frame.options.room.clients), layout.area);
    const StageSizes& sizes = layout.sizes = sizesInRows(rows.logs, layout.area, isNarrow);
    rows.labels.width = labelsWidth(facts, layout, isNarrow, canvas);
    divideWidth(facts, logs, frame, canvas, layout);
    for (std::size_t row = 0; row < facts.servers.size(); ++row) {
        const Point center{rows.lanes.right() + 1 + sizes.edge, rows.logs.rowToY(row) + rows.logs.cell.height / 2};
        layout.seats.push_back({facts.servers[row].id, center, sizes.radius, {0.7, -0.7}, {}});
    }
    placeClientRows(facts, layout);
    return layout;
}

} // namespace scene
