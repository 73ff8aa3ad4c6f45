// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Logs.h"

#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/LogColumns.h"

#include <algorithm>
#include <array>
#include <cmath>

// The geometry determines which rows and columns are visible; only those are read and drawn.

namespace scene {

namespace {

constexpr double kPadding = 12;
/// A column has one of these widths, so that a new entry rarely changes the layout.
constexpr std::array kColumnWidths{44.0, 54.0, 66.0, 88.0, 128.0};
constexpr std::array kCloseColumns{36.0, 30.0, 24.0, 20.0, 17.0};
/// How many entries at the end of the longest log determine the column width.
constexpr raft::Index kMeasuredEntries = 40;
constexpr double kCellGap = 4;
/// In a narrow table, columns shrink, at most to the width of a term, so that this many are visible. If the table
/// cannot scroll, or if that is enough, they shrink to show all.
constexpr double kFewestColumns = 4;
constexpr double kTermColumn = 34;
/// The gap between two rows, where ▲ is drawn.
constexpr double kRowGap = kNextSignHeight;
/// A cell's height relative to its text, and its minimum in pixels.
constexpr double kCellHeight = 1.8;
constexpr double kLowestCell = 23;
/// With more servers than this, all cells are low.
constexpr std::size_t kMostTallRows = 7;
/// Space above and below the column numbers.
constexpr double kAboveNumbers = 8;
constexpr double kBelowNumbers = 6;
/// The gap between the committed row and the first server's.
constexpr double kBelowCommitted = 9;

/// The width of a column, chosen so that `columns` of them fit if possible.
double columnWidth(const raft::Log& log, const LogGeometry& geometry, const TextMeasure& measure, double columns) {
    const double unit = geometry.texts.unit;
    const double room = geometry.cells.width;
    const double widest = widestCell(log, kMeasuredEntries, geometry, measure);
    double wanted = kColumnWidths.back() * unit;
    for (const double width : kColumnWidths) {
        if (widest <= width * unit)
            wanted = std::min(wanted, width * unit);
    }
    if ((wanted + kCellGap) * columns <= room)
        return wanted;
    // Short labels can be closer together, if that makes the whole logs visible.
    for (const double width : kCloseColumns) {
        if (width * unit < wanted && widest <= width * unit && (width * unit + kCellGap) * columns <= room)
            return width * unit;
    }
    return wanted;
}

std::string commitWords(const raft::Host& host, const Words& words) {
    if (host.stopped)
        return words.say(QT_TRANSLATE_NOOP("text", "stopped"));
    const bool isKnown = host.knows(raft::part::kCommitIndex);
    return words.say({"commitIndex %1", {isKnown ? std::to_string(host.server.state().commitIndex) : "?"}});
}

class TablePainter : LogPainter {
public:
    TablePainter(const ShownLogs& logs, const Frame& frame, const LogGeometry& geometry, const Canvas& canvas)
        : LogPainter(logs, frame, geometry, canvas) {}

    Picture picture() {
        const bool anything = geometry_.columns > 1;
        if (anything) {
            drawHeader();
            if (geometry_.hasCommitted)
                drawCommitted();
        }
        for (std::size_t row = 0; row < geometry_.rows; ++row) {
            const double y = geometry_.rowToY(row);
            if (y + geometry_.cell.height > geometry_.cells.top() && y < geometry_.cells.bottom())
                drawRow(frame_.cluster.hosts()[row], y, anything);
        }
        if (!anything)
            drawNothingYet();
        return finish(canvas_.theme.panel);
    }

private:
    void drawHeader() {
        const double baseline = geometry_.committedY - kBelowNumbers;
        // If the table cannot scroll, dots represent the earlier entries.
        if (!frame_.options.inWindow && firstIndex() > 1) {
            words_.show({Subject::indexHeader, 0, 0, 0});
            words_.text({geometry_.cells.left(), baseline}, "…", {plain_.size, Weight::bold}, canvas_.theme.ink);
        }
        drawIndexes(baseline);
    }

    /// Draws what is committed in the cluster, whether or not any server knows it.
    void drawCommitted() {
        const double y = geometry_.committedY;
        const double height = geometry_.cell.height;
        ground_.box({4, y - 3, canvas_.size.width - 8, height + 6}, 6, canvas_.theme.shade);
        const Font bold{geometry_.texts.least, Weight::bold};
        const double room = geometry_.cells.left() - kPadding - kCellGap;
        words_.show({Subject::committed, 0, 0, 0});
        words_.centeredText(
            {kPadding, y + height / 2},
            elided(canvas_.measure, canvas_.words.say(QT_TRANSLATE_NOOP("text", "Committed")), bold, room), bold,
            canvas_.theme.ink, Anchor::left);
        const raft::Log& committed = frame_.cluster.committed();
        const Rect row{geometry_.cells.x, y, geometry_.cells.width, height};
        if (committed.baseIndex() > 0)
            drawBlock({Subject::committed, 0, 0, 0}, committed, y, row);
        if (committed.lastIndex() < firstIndex() && (committed.lastIndex() > 0 || !frame_.cluster.hasGuests()))
            drawCommittedBefore(committed.lastIndex(), row);
        const raft::Index last = std::min(lastIndex(), committed.lastIndex());
        for (raft::Index index = std::max(firstIndex(), committed.baseIndex() + 1); index <= last; ++index) {
            const Rect whole{geometry_.indexToX(index), y, geometry_.cell.width, height};
            const Rect seen = whole.intersected(row);
            if (seen.width < 2)
                continue;
            const raft::Entry& entry = committed.at(index);
            const Id id{Subject::committed, 0, 0, index};
            cells_.show(id);
            drawEntry(cells_, seen, entryFact(frame_.cluster, index, entry, EntryState::known), shortCommand(entry),
                      seen.width > whole.width - 0.5 ? geometry_.fonts : CellFonts());
            outlineWitness(id, seen);
            hits_.push_back({hitArea(seen), kPartRank, id});
        }
    }

    /// Shows how far the committed log goes when it is empty, or scrolled out to the left.
    void drawCommittedBefore(raft::Index last, const Rect& row) {
        const std::string text = canvas_.words.say(
            {last == 0 ? QT_TRANSLATE_NOOP("text", "nothing yet") : QT_TRANSLATE_NOOP("text", "← up to index %1"),
             {std::to_string(last)}});
        const Font plain{geometry_.texts.least, Weight::regular};
        words_.show({Subject::committed, 0, 0, last});
        words_.centeredText({row.left(), row.center().y}, elided(canvas_.measure, text, plain, row.width - kCellGap),
                            plain, canvas_.theme.ink, Anchor::left);
    }

    void drawNothingYet() {
        const std::string text = canvas_.words.say(noEntriesNote(frame_));
        const Rect& cells = geometry_.cells;
        const double step = 1.4 * plain_.size;
        const auto lines = static_cast<std::size_t>(std::max(1.0, cells.height / step));
        words_.show({Subject::hint, 0, 0, 0});
        words_.lines({cells.left(), cells.top()}, wrapped(canvas_.measure, text, plain_, cells.width - kCellGap, lines),
                     plain_, canvas_.theme.soft, step, 1.2 * plain_.size);
    }

    void drawRow(const raft::Host& host, double y, bool withCells) {
        if (frame_.selected == serverId(host.id()) || frame_.options.pointsAt(tailId(host.id())))
            drawRowMark(y);
        drawName(host, y);
        if (!withCells)
            return;
        drawEmptyCells(host.server.state(), y);
        drawLog(host.server.state(), y);
    }

    void drawRowMark(double y) {
        const Rect row{4, y - 2, canvas_.size.width - 8, geometry_.cell.height + 4};
        const Rect seen =
            row.intersected({0, geometry_.cells.top() - 2, canvas_.size.width, geometry_.cells.height + 2});
        ground_.box(seen, 6, faded(canvas_.theme.accent, canvas_.theme.outlined ? 0 : 0.12),
                    canvas_.theme.outlined ? Stroke{canvas_.theme.accent, 3, {}} : Stroke{});
    }

    void drawName(const raft::Host& host, double y) {
        const Font bold{geometry_.texts.leastName, Weight::bold};
        const Font plain{geometry_.texts.least, Weight::regular};
        const double baseline = y + geometry_.cell.height / 2 + kCapHeight * plain.size / 2;
        if (baseline - kAscent * bold.size < geometry_.cells.top() ||
            baseline + kDescent * bold.size > canvas_.size.height)
            return;
        const double room = geometry_.cells.left() - kPadding - kCellGap;
        const std::string commit = commitWords(host, canvas_.words);
        const double commitWidth = canvas_.measure.width(commit, plain);
        const std::string name = elided(canvas_.measure, frame_.cluster.nameOf(host.id()), bold, room);
        const double nameWidth = canvas_.measure.width(name, bold);
        const Color ink = host.stopped ? canvas_.theme.soft : canvas_.theme.ink;
        words_.show(serverId(host.id()));
        words_.text({kPadding, baseline}, name, bold, ink);
        hits_.push_back({Rect{0, y, geometry_.cells.left(), std::max(kSmallestHit, geometry_.cell.height)}, kServerRank,
                         serverId(host.id())});
        if (nameWidth + 8 + commitWidth > room)
            return;
        words_.show({Subject::commit, host.id(), 0, 0});
        words_.text({geometry_.cells.left() - kCellGap * 2, baseline}, commit, plain, canvas_.theme.soft,
                    Anchor::right);
    }
};

} // namespace

/// Text sizes at which every row is visible; in a presentation, text grows with the available space.
static TextSizes textsFor(const ViewOptions& options, std::size_t rows, double height) {
    TextSizes texts = textSizes(options, height);
    texts.least = texts.leastName;
    if (!options.presentation)
        return texts;
    // The space left after the gaps, divided among the column numbers and the rows.
    const double count = static_cast<double>(rows + 1);
    const double free = height - kAboveNumbers - kBelowNumbers - kBelowCommitted - kCellGap - count * kRowGap;
    const double fitting = free / (1 + count * kCellHeight);
    texts.least = texts.leastName = std::clamp(fitting, kSmallestText, std::max(kSmallestText, height / 9));
    texts.unit = texts.least / kSmallestText;
    return texts;
}

/// Starts the cells after the row headers; returns the width of a column.
static double beginCells(LogGeometry& geometry, const Frame& frame, const Canvas& canvas, double before,
                         raft::Index columns) {
    geometry.cells.x = std::min(kPadding + before + kCellGap * 2.5, canvas.size.width / 2);
    geometry.cells.width = std::max(1.0, canvas.size.width - geometry.cells.x - kCellGap);
    return columnWidth(logsOf(frame).longest(), geometry, canvas.measure, static_cast<double>(columns));
}

/// Starts the cells after the names and their commit indexes. The indexes are dropped if that makes whole logs visible,
/// since the entries' style shows the same. This applies only when cells hold just terms; otherwise the indexes would
/// come and go while a client sends commands.
static double placeCells(LogGeometry& geometry, const Frame& frame, const Canvas& canvas, double namesAndCommits) {
    const auto areSeen = [&geometry](raft::Index columns, double width) {
        return (width + kCellGap) * static_cast<double>(columns) <= geometry.cells.width;
    };
    const double whole = std::max(namesAndCommits, geometry.namesWidth);
    const double wanted = beginCells(geometry, frame, canvas, whole, geometry.columns);
    if (areSeen(geometry.columns, wanted))
        return wanted;
    // On a phone, the column for the next entry gives way, too.
    const raft::Index fewest = geometry.columns - (frame.options.inWindow || geometry.columns == 1 ? 0 : 1);
    for (raft::Index columns = geometry.columns; columns >= fewest; --columns) {
        const double narrow = beginCells(geometry, frame, canvas, geometry.namesWidth, columns);
        if (areSeen(columns, narrow) && narrow < kTermColumn * geometry.texts.unit)
            return narrow;
    }
    return beginCells(geometry, frame, canvas, whole, geometry.columns);
}

/// Commands stand below their terms if all rows fit like that. On a sheet, the stage needs the height more.
static void chooseCellHeight(LogGeometry& geometry, const Frame& frame, double height) {
    const double text = geometry.texts.least;
    const CellFonts stacked{std::floor(1.25 * text), text};
    const double tall = std::ceil(stacked.twoLines()) + 2;
    const double needed = geometry.committedY + static_cast<double>(geometry.rows + 1) * (tall + kRowGap) +
                          kBelowCommitted - kRowGap + kCellGap;
    const bool isStacked = frame.options.inWindow && geometry.rows <= kMostTallRows && needed <= height;
    geometry.fonts = isStacked ? stacked : CellFonts{text, text};
    geometry.cell.height = isStacked ? tall : std::max(kLowestCell, text * kCellHeight);
}

LogGeometry logGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas) {
    LogGeometry geometry;
    geometry.rows = frame.cluster.hosts().size();
    geometry.texts = textsFor(frame.options, geometry.rows, canvas.size.height);
    const Font plain{geometry.texts.least, Weight::regular};
    const Font bold{geometry.texts.leastName, Weight::bold};
    double names = 0;
    for (const raft::Host& host : frame.cluster.hosts())
        names = std::max(names, canvas.measure.width(frame.cluster.nameOf(host.id()), bold));
    geometry.columns = logsOf(frame).longest().lastIndex() + 1;
    const std::string widest(std::to_string(geometry.columns).size(), '0');
    const std::string commit = canvas.words.say({"commitIndex %1", {widest}});
    const double committed = canvas.measure.width(canvas.words.say(QT_TRANSLATE_NOOP("text", "Committed")),
                                                  {geometry.texts.least, Weight::bold});
    geometry.namesWidth = std::max(names, committed);
    const double besideCommit = names + 8 + canvas.measure.width(commit, plain);
    geometry.committedY = kAboveNumbers + geometry.texts.least + kBelowNumbers;
    chooseCellHeight(geometry, frame, canvas.size.height);
    const double high = geometry.cell.height;
    const double below = geometry.committedY + high + kBelowCommitted;
    geometry.hasCommitted = below + high <= canvas.size.height;
    const double top = geometry.hasCommitted ? below : geometry.committedY;
    geometry.cells = {0, top, 0, std::max(1.0, canvas.size.height - top - kCellGap)};
    const double wanted = placeCells(geometry, frame, canvas, besideCommit);
    const auto all = static_cast<double>(geometry.columns);
    const bool canShowAll = all * (kTermColumn * geometry.texts.unit + kCellGap) <= geometry.cells.width;
    const double fewest = frame.options.inWindow && !canShowAll ? kFewestColumns : all;
    const double share =
        std::max(std::floor(geometry.cells.width / fewest) - kCellGap, kTermColumn * geometry.texts.unit);
    geometry.cell.width = std::min(wanted, share);
    geometry.columnStep = geometry.cell.width + kCellGap;
    geometry.rowStep = geometry.cell.height + kRowGap;
    const LogScroll farthest = geometry.farthest();
    geometry.scroll = {std::clamp(scroll.x, 0.0, farthest.x), std::clamp(scroll.y, 0.0, farthest.y)};
    return geometry;
}

Picture logs(const Frame& frame, const LogGeometry& geometry, const Canvas& canvas) {
    return TablePainter(logsOf(frame), frame, geometry, canvas).picture();
}

} // namespace scene
