// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/logs/LogColumns.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/ClientGlyph.h"
#include "widgets/scene/stage/Lanes.h"
#include "widgets/scene/stage/MessageGlyph.h"
#include "widgets/scene/stage/Rows.h"

#include <cmath>

// Divides the height among the rows, then the width among lanes, discs, labels, logs and notes.

namespace scene {

namespace {

constexpr double kRowsMargin = 8;
/// The least width of all lanes, relative to a message.
constexpr double kLeastLanes = 1.65;
/// The distance between two lanes, in sizes of a message.
constexpr double kTightLane = 0.9;
constexpr double kAmpleLane = 1.25;
/// With this share of their ample width, cells are about square.
constexpr double kAtEase = 0.7;
/// The height of a client's row, relative to the text size.
constexpr double kClientRow = 1.6;

/// Leaves `spare` of the height unused.
void divideHeight(RowsPlaces& rows, std::size_t clients, const Rect& area, double spare) {
    // In sizes of the text.
    constexpr double kHeadHeight = 2.7;
    constexpr double kFootHeight = 1.4;
    constexpr double kRowWithFoot = 2.3;
    constexpr double kHighRow = 4;
    constexpr double kHighestRow = 8;
    constexpr double kTermLetters = 1.2;
    constexpr double kGapForTag = 0.9;
    constexpr double kGapForMessage = 2.1;
    constexpr double kAroundTerm = 0.75;
    // In rows.
    constexpr double kCellInLowRow = 0.72;
    constexpr double kCellInHighRow = 0.68;
    constexpr double kMostRowsCounted = 8.0;
    // A large stage has at least this many rows in its height, rows in its width, and cells in its width.
    constexpr double kRowsDown = 6;
    constexpr double kRowsAcross = 9;
    constexpr double kCellsAcross = 11;
    LogGeometry& logs = rows.logs;
    const double text = logs.texts.least;
    const auto count = static_cast<double>(rows.seatsKept);
    // The bracket and the indexes stand above the rows. A low stage does without hints.
    const bool isHigh = area.height - spare > kHighRow * text * (count + 2);
    const double head = (kHeadHeight + (clients > 0 && isHigh ? kClientRow : 0)) * text;
    const double foot = area.height - spare > head + kRowWithFoot * text * std::min(count + 1, kMostRowsCounted)
                            ? kFootHeight * text
                            : 0;
    rows.foot = {area.x, area.bottom() - foot, area.width, foot};
    const double room = std::max(1.0, area.height - spare - head - foot);
    logs.rowStep = std::min(room / (count + kBelowLastRow),
                            std::max(kHighestRow * text, std::min(area.height / kRowsDown, area.width / kRowsAcross)));
    // A command below the term matters more than the gap for an open message, but less than that for a tag.
    const double stacked = std::ceil(CellFonts{std::max(logs.texts.leastName, kTermLetters * text), text}.twoLines());
    const double least = logs.rowStep >= stacked + kGapForTag * text
                             ? stacked
                             : std::min(logs.rowStep * kCellInLowRow, logs.texts.leastName + kAroundTerm * text);
    logs.cell.height = std::max(least, std::min({logs.rowStep - kGapForMessage * text, logs.rowStep * kCellInHighRow,
                                                 area.width / kCellsAcross}));
    logs.committedY = area.y + head;
    logs.cells.y = logs.committedY + logs.rowGap();
    logs.cells.height = count * logs.rowStep - logs.rowGap() + 1;
}

StageSizes sizesInRows(const LogGeometry& logs, const Rect& area, bool isNarrow) {
    // In rows.
    constexpr double kLargestEdge = 0.45;
    constexpr double kUsualEdge = 0.37;
    constexpr double kMessageInRow = 0.3;
    // Relative to a disc.
    constexpr double kTimerWidth = 0.12;
    constexpr double kRimWidth = 0.1;
    constexpr double kNameInDisc = 0.7;
    // In sizes of the text.
    constexpr double kEdgeForName = 1.25;
    constexpr double kRadiusForName = 0.9;
    // In pixels.
    constexpr double kNarrowEdge = 21;
    constexpr double kEdgeForTimer = 6;
    constexpr double kThinnestLine = 2.0;
    constexpr double kSelectionGap = 6;
    constexpr double kMessageWithoutText = 18;
    // Limits for a large stage.
    constexpr double kEdgesAcross = 21;
    constexpr double kMessageGrowth = 1.2;
    StageSizes sizes;
    sizes.texts = logs.texts;
    sizes.edge =
        std::min({logs.rowStep * kLargestEdge, std::max(logs.rowStep * kUsualEdge, kEdgeForName * logs.texts.least),
                  isNarrow ? kNarrowEdge * logs.texts.unit : area.width / kEdgesAcross});
    sizes.ring = sizes.edge < kEdgeForTimer ? 0 : std::max(kThinnestLine, sizes.edge * kTimerWidth);
    sizes.rim = std::min(sizes.edge / 2, std::max(kThinnestLine, sizes.edge * kRimWidth));
    sizes.radius = sizes.edge - sizes.ring - sizes.rim / 2;
    sizes.detail = sizes.radius >= kRadiusForName * logs.texts.least ? Detail::name : Detail::dot;
    sizes.texts.leastName = std::max(logs.texts.least, std::floor(sizes.radius * kNameInDisc));
    sizes.outer = sizes.selection = sizes.edge + kSelectionGap;
    // The smallest message that has room for a term, unless the rows are too thin for any text.
    const double legible = logs.texts.least * kGlyphHeight / kGlyphText;
    sizes.glyph = logs.rowStep < logs.texts.least
                      ? kMessageWithoutText
                      : std::clamp(logs.rowStep * kMessageInRow, legible, kMessageGrowth * legible);
    return sizes;
}

double notesWidth(const StageFacts& facts, const Frame& frame, const LogGeometry& logs, const Canvas& canvas) {
    // In sizes of the text.
    constexpr double kAnswerWidth = 19;
    constexpr double kBadgeRadius = 0.7;
    // Shares of the stage's width.
    constexpr double kAnswersIfNarrow = 0.28;
    constexpr double kAnswersIfWide = 0.34;
    constexpr double kAnswersOnProjector = 0.38;
    const double text = logs.texts.least;
    if (logs.rowStep < text)
        return 0;
    // Not by their texts, which change while the search goes on.
    if (!frame.options.answers.servers.empty() && frame.options.presentation)
        return kAnswersOnProjector * canvas.size.width;
    if (!frame.options.answers.servers.empty())
        return std::min(kAnswerWidth * text,
                        canvas.size.width * (canvas.size.width < kRoomForLabels ? kAnswersIfNarrow : kAnswersIfWide));
    const double most = canvas.size.width / (frame.options.isRecording ? 3 : 4);
    double widest = frame.options.room.badges * text;
    for (const ServerFact& fact : facts.servers) {
        const auto badges = badgesOf(fact, canvas.words);
        if (badges.empty())
            continue;
        const double whole = badgesSize(badges, kBadgeRadius * text, text, canvas.measure).width;
        widest =
            std::max(widest, whole <= most ? whole : badgesSize(badges, kBadgeRadius * text, 0, canvas.measure).width);
    }
    return std::min(widest, most);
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
double labelsWidth(const StageFacts& facts, StageLayout& layout, bool isNarrow, const Frame& frame,
                   const Canvas& canvas) {
    // In sizes of their fonts.
    constexpr double kTermAlone = 1.5;
    constexpr double kTermBelow = 4.6;
    constexpr double kVoteWidth = 7.6;
    constexpr double kRoleWidth = 6.9;
    constexpr double kTermAndRole = 11;
    // In radii of a disc.
    constexpr double kWidestName = 1.5;
    RowsPlaces& rows = *layout.rows;
    const StageSizes& sizes = layout.sizes;
    const Font bold = labelFont(rows.logs, Weight::bold);
    const Font plain = labelFont(rows.logs, Weight::regular);
    double names = 0;
    for (const ServerFact& fact : facts.servers)
        names = std::max(names, canvas.measure.width(fact.name, bold));
    rows.areNamesInDiscs =
        sizes.detail != Detail::dot && ((isNarrow && (!frame.isFigure() || names <= 2 * sizes.radius)) ||
                                        names / bold.size * sizes.texts.leastName <= kWidestName * sizes.radius);
    if (rows.logs.rowStep < plain.size || (isNarrow && rows.areNamesInDiscs))
        return 0;
    names = rows.areNamesInDiscs ? 0 : std::min(names, layout.area.width * shareOfName(frame.options)) + bold.size / 2;
    // The term has a line of its own below the name.
    if (isNarrow && frame.isFigure() && hasTwoLines(rows.logs))
        return std::max(names + bold.size / 2, kTermBelow * bold.size);
    if (isNarrow)
        return names + kTermAlone * bold.size;
    return names + (hasTwoLines(rows.logs) ? std::max(kVoteWidth * sizes.texts.least, kRoleWidth * plain.size)
                                           : kTermAndRole * plain.size);
}

double indexesWidth(const LogGeometry& logs, int count) {
    return std::ceil(static_cast<double>(count) / indexLines(logs)) * indexSize(logs).width;
}

/// Lanes take what the logs leave of `room`, and give it up before a log is folded. Nobody can point at an entry of a
/// recording, so there they also give way to whole commands.
double lanesWidth(double room, LogWidths logs, std::size_t lanes, const StageLayout& layout, const Frame& frame) {
    // Shares of the room.
    constexpr double kBesideFolded = 0.22;
    constexpr double kLeastFair = 0.3;
    // The few arrows of a figure take the room of the empty lanes.
    const double leastInFigure = lanes <= 3 ? 0.14 : 0.2;
    constexpr double kMostFair = 0.52;
    constexpr double kMostForLanes = 0.6;
    const double glyph = layout.sizes.glyph;
    const double least = kLeastLanes * glyph;
    const auto widthAt = [&](double step, double share) {
        return std::max(least, std::min((static_cast<double>(lanes) * step + 1) * glyph, share * room));
    };
    const double fair =
        std::clamp(room - (frame.options.isRecording ? 1 : kAtEase) * logs.ample,
                   widthAt(kTightLane, frame.isFigure() ? leastInFigure : kLeastFair), widthAt(kTightLane, kMostFair));
    const double wanted = std::clamp(room - logs.ample, fair, widthAt(kAmpleLane, kMostForLanes));
    // Logs that are folded anyway gain little from narrow lanes.
    const bool canBeWhole = room - logs.least >= least;
    return canBeWhole ? std::min(wanted, room - logs.least) : widthAt(kTightLane, kBesideFolded);
}

/// In a narrow figure, lanes that the arrows do not need give way to the words behind the logs.
double lanesBesideRoleWords(double lanes, double room, LogWidths logs, const StageFacts& facts, const ShownLogs& shown,
                            const StageLayout& layout) {
    // In sizes of the text.
    constexpr double kRoleWords = 6.4;
    if (std::none_of(facts.servers.begin(), facts.servers.end(), needsRoleWords) || shown.longest().lastIndex() == 0)
        return lanes;
    // In sizes of a message. On a narrower lane, an arrow would lose its symbol.
    constexpr double kLaneWithSymbol = 2.4;
    const double needed = std::max(facts.messages.empty() ? kLeastLanes : kLaneWithSymbol,
                                   kTightLane * static_cast<double>(facts.messages.size()) + kTightLane);
    const double spare = room - logs.ample - kRoleWords * layout.sizes.texts.least;
    return spare >= needed * layout.sizes.glyph ? std::min(lanes, spare) : lanes;
}

/// Short logs would leave half of a slide empty, so its rows move to the middle. Only what the whole run needs counts,
/// so that they stay in one place. `room` is what lanes, discs, labels and notes leave.
double indentOf(double room, const LogGeometry& logs, const Frame& frame) {
    // In heights of a cell.
    constexpr double kWidestCell = 1.5;
    constexpr double kLargestLetters = 0.25;
    const StageRoom& kept = frame.options.room;
    // A lecture needs the room beside the logs to open a message.
    if (!frame.options.isOfStory || !frame.options.presentation || kept.servers == 0)
        return 0;
    const double letters = std::max(logs.texts.least, kLargestLetters * logs.cell.height);
    // In a low cell, the term stands beside the command.
    const double beside = logs.cell.height < CellFonts{logs.texts.leastName, letters}.twoLines() ? 4 : 2;
    const double cell = std::max(kWidestCell * logs.cell.height, (kept.command + beside) * letters);
    return std::max(0.0, std::floor((room - static_cast<double>(kept.entries) * cell) / 2));
}

void divideWidth(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas,
                 StageLayout& layout) {
    // In pixels, and in sizes of the text.
    constexpr double kAroundDisc = 9;
    constexpr double kAfterLog = 1.5;
    RowsPlaces& rows = *layout.rows;
    const Rect& area = layout.area;
    const StageRoom& kept = frame.options.room;
    const double disc = 2 * layout.sizes.edge + kAroundDisc;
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
    // A narrow figure has the box of a client in the place of its lanes.
    constexpr double kClientBox = 7.5;
    // A story has the answer below its picture too, so there the box must not cut any command.
    const double forBox = room - (frame.options.isOfStory ? widths.ample : widths.least);
    const bool hasBox =
        frame.isFigure() && requestToShow(frame) && (!frame.options.isOfStory || facts.messages.empty());
    const double box = hasBox ? std::min(kClientBox * rows.logs.texts.least, forBox) : 0;
    double lanes = lanesWidth(room - needed, widths, count, layout, frame);
    if (frame.isFigure() && canvas.size.width < kRoomForLabels)
        lanes = lanesBesideRoleWords(lanes, room - needed, widths, facts, logs, layout);
    lanes = logs.isBoard() ? kRowsMargin : std::max(box, lanes);
    // Values that are only welcome move no disc. They make the cells narrow only if the user asks for them.
    const bool isAsked = frame.selected && frame.selected->subject == Subject::server;
    const double atEase = std::max(widths.least, isAsked ? 0 : kAtEase * widths.ample);
    const double indexes = std::max(needed, ifFits(wantedDetails(frame).indexes(), room - lanes - atEase));

    const double indent = indentOf(room - lanes - needed, rows.logs, frame);
    rows.lanes = {2 + indent, area.y, lanes, area.height};
    rows.laneStep = (lanes - 2 * laneMargin(layout)) / static_cast<double>(std::max<std::size_t>(2, count) - 1);
    rows.labels = {rows.lanes.right() + disc, area.y, rows.labels.width, area.height};
    rows.logs.cells.x = std::min(rows.labels.right(), area.right() - 1);
    rows.logs.cells.width = std::max(1.0, room - indent - lanes - indexes);
    fitColumns(rows.logs, logs, frame, canvas.measure);
    // What is said about a log stands next to it.
    const double end =
        rows.logs.indexToX(std::max(rows.logs.columns, kept.entries) + 1) + kAfterLog * rows.logs.texts.least;
    rows.indexes = {std::min(end, rows.logs.cells.right()), area.y, indexes, area.height};
    rows.notes = {
        std::min(rows.logs.columns > 0 || kept.entries > 1 ? rows.indexes.right() : area.right(), area.right() - notes),
        area.y, notes, area.height};
}

} // namespace

StageLayout rowsLayout(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas) {
    constexpr double kSmallestStage = 64;
    constexpr Point kUpAndRight{0.7, -0.7};
    StageLayout layout;
    layout.area =
        Rect{0, 0, std::max(canvas.size.width, kSmallestStage), std::max(canvas.size.height, kSmallestStage)}.grown(
            -kRowsMargin);
    RowsPlaces& rows = layout.rows.emplace();
    rows.logs.texts = textSizes(frame.options, canvas.size.height);
    rows.logs.rows = facts.servers.size();
    rows.seatsKept = std::max(facts.servers.size(), frame.options.room.servers);
    const bool isNarrow = canvas.size.width < kRoomForLabels * rows.logs.texts.unit && !logs.isBoard();
    const double allGaps = frame.options.extraRowGap * static_cast<double>(rows.seatsKept);
    divideHeight(rows, std::max(facts.clients.size(), frame.options.room.clients), layout.area, allGaps);
    const StageSizes& sizes = layout.sizes = sizesInRows(rows.logs, layout.area, isNarrow);
    rows.labels.width = labelsWidth(facts, layout, isNarrow, frame, canvas);
    divideWidth(facts, logs, frame, canvas, layout);
    // That comes last, so that discs and cells keep their sizes.
    rows.logs.rowStep += frame.options.extraRowGap;
    rows.logs.cells.y += frame.options.extraRowGap;
    rows.logs.cells.height += allGaps - frame.options.extraRowGap;
    for (std::size_t row = 0; row < facts.servers.size(); ++row) {
        const Point center{rows.lanes.right() + 1 + sizes.edge, rows.logs.rowToY(row) + rows.logs.cell.height / 2};
        layout.seats.push_back({facts.servers[row].id, center, sizes.radius, kUpAndRight, {}});
    }
    placeClientRows(facts, layout);
    return layout;
}

} // namespace scene
