// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Logs.h"

#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/MentionedCommands.h"
#include "widgets/scene/picture/Sketch.h"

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
/// cannot scroll, they shrink to show all.
constexpr double kFewestColumns = 4;
constexpr double kTermColumn = 34;
/// The gap between two rows, where ▲ is drawn.
constexpr double kRowGap = 7;
/// A cell's height relative to its text, and its minimum in pixels.
constexpr double kCellHeight = 1.8;
constexpr double kLowestCell = 23;
/// Space above and below the column numbers.
constexpr double kAboveNumbers = 8;
constexpr double kBelowNumbers = 6;
/// The gap between the committed row and the first server's.
constexpr double kBelowCommitted = 9;

const raft::Log& longest(const raft::Cluster& cluster) {
    const auto& hosts = cluster.hosts();
    const auto found = std::max_element(hosts.begin(), hosts.end(), [](const raft::Host& a, const raft::Host& b) {
        return a.server.state().persistent.log.lastIndex() < b.server.state().persistent.log.lastIndex();
    });
    return found->server.state().persistent.log;
}

/// The width of a column, chosen so that `columns` of them fit into `room` if possible.
double columnWidth(const raft::Cluster& cluster, const TextMeasure& measure, Font font, double unit, double room,
                   double columns) {
    const raft::Log& log = longest(cluster);
    const raft::Index last = log.lastIndex();
    double widest = 0;
    const raft::Index base = log.baseIndex();
    for (raft::Index index = last > base + kMeasuredEntries ? last - kMeasuredEntries + 1 : base + 1; index <= last;
         ++index)
        widest = std::max(widest, measure.width(entryLabel(log.at(index)), font));
    double wanted = kColumnWidths.back() * unit;
    for (const double width : kColumnWidths) {
        if (widest + 12 <= width * unit)
            wanted = std::min(wanted, width * unit);
    }
    if ((wanted + kCellGap) * columns <= room)
        return wanted;
    // Short labels can be closer together, if that makes the whole logs visible.
    for (const double width : kCloseColumns) {
        if (width * unit < wanted && widest + 8 <= width * unit && (width * unit + kCellGap) * columns <= room)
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

/// What the client of a lost entry knows.
std::string lostWords(const LostFact& lost, const Words& words) {
    switch (lost.client) {
    case ClientKnows::noAnswer:
        return words.say(QT_TRANSLATE_NOOP("text", "lost, never answered"));
    case ClientKnows::unclear:
        return words.say(QT_TRANSLATE_NOOP("text", "lost, outcome unknown"));
    case ClientKnows::nothing:
    case ClientKnows::otherwise:
        break;
    }
    return words.say(QT_TRANSLATE_NOOP("text", "lost"));
}

/// The intersection of two rectangles; empty if there is none.
Rect common(const Rect& a, const Rect& b) {
    const double left = std::max(a.left(), b.left());
    const double top = std::max(a.top(), b.top());
    return {left, top, std::max(0.0, std::min(a.right(), b.right()) - left),
            std::max(0.0, std::min(a.bottom(), b.bottom()) - top)};
}

class LogsPainter {
public:
    LogsPainter(const Frame& frame, const LogGeometry& geometry, const Canvas& canvas)
        : frame_(frame)
        , geometry_(geometry)
        , canvas_(canvas)
        , font_{geometry.texts.least, Weight::semiBold}
        , leader_(shownLeader(frame)) {}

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
        return {canvas_.size,
                canvas_.theme.panel,
                {std::move(ground_).layer(LayerKind::ground, true), std::move(cells_).layer(LayerKind::bodies, true),
                 std::move(words_).layer(LayerKind::words, true)},
                std::move(hits_)};
    }

private:
    raft::Index firstIndex() const { return geometry_.xToIndex(geometry_.cells.left()); }
    raft::Index lastIndex() const { return geometry_.xToIndex(geometry_.cells.right()); }

    /// Whether only part of an empty column would be visible in a table that cannot scroll.
    bool isCutAndEmpty(raft::Index index) const {
        return !frame_.options.inWindow && index >= geometry_.columns &&
               geometry_.indexToX(index) + geometry_.cell.width > geometry_.cells.right() + 0.5;
    }

    void drawHeader() {
        const Font font{geometry_.texts.least, Weight::regular};
        const double baseline = geometry_.committedY - kBelowNumbers;
        // Where numbers are wide, only every second, fifth or tenth column gets one.
        constexpr double kBetweenNumbers = 4;
        const double widest = canvas_.measure.width(std::to_string(geometry_.columns), font) + kBetweenNumbers;
        raft::Index every = 1;
        for (const raft::Index step : {1U, 2U, 5U, 10U}) {
            every = step;
            if (widest <= geometry_.columnStep * static_cast<double>(step))
                break;
        }
        // If the table cannot scroll, dots represent the earlier entries.
        if (!frame_.options.inWindow && firstIndex() > 1) {
            words_.show({Subject::indexHeader, 0, 0, 0});
            words_.text({geometry_.cells.left(), baseline}, "…", {geometry_.texts.least, Weight::bold},
                        canvas_.theme.ink);
        }
        for (raft::Index index = firstIndex(); index <= lastIndex(); ++index) {
            const std::string text = std::to_string(index);
            const double middle = geometry_.indexToX(index) + geometry_.cell.width / 2;
            const double half = canvas_.measure.width(text, font) / 2;
            if (index % every != 0 || middle - half < geometry_.cells.left() ||
                middle + half > geometry_.cells.right() || isCutAndEmpty(index))
                continue;
            words_.show({Subject::indexHeader, 0, 0, index});
            words_.text({middle, baseline}, text, font, canvas_.theme.soft, Anchor::middle);
        }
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
            const Rect seen = common(whole, row);
            if (seen.width < 2)
                continue;
            const raft::Entry& entry = committed.at(index);
            const Id id{Subject::committed, 0, 0, index};
            cells_.show(id);
            drawEntry(cells_, seen, {index, entry.term, EntryState::known, entry.configuration() != nullptr},
                      seen.width > whole.width - 0.5 ? label(entry) : std::string(), font_);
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
        const auto& hosts = frame_.cluster.hosts();
        const bool isUnknown = std::any_of(hosts.begin(), hosts.end(),
                                           [](const raft::Host& host) { return !host.knows(raft::part::kLog); });
        const std::string text =
            canvas_.words.say(isUnknown                  ? QT_TRANSLATE_NOOP("text", "Log contents unknown")
                              : !frame_.options.inWindow ? QT_TRANSLATE_NOOP("text", "No entries yet")
                              : frame_.cluster.leader() != 0
                                  ? QT_TRANSLATE_NOOP("text", "No entries yet. Type a command such as set x 1.")
                                  : QT_TRANSLATE_NOOP("text", "No entries yet, and no leader."));
        const Font font{geometry_.texts.least, Weight::regular};
        const Rect& cells = geometry_.cells;
        words_.show({Subject::hint, 0, 0, 0});
        words_.text({cells.left(), cells.top() + font.size * 1.2},
                    elided(canvas_.measure, text, font, cells.width - kCellGap), font, canvas_.theme.soft);
    }

    void drawRow(const raft::Host& host, double y, bool withCells) {
        if (frame_.selected == serverId(host.id()) || frame_.options.pointsAt(tailId(host.id())))
            drawRowMark(y);
        drawName(host, y);
        if (!withCells)
            return;
        const raft::Index base = host.server.state().persistent.log.baseIndex();
        if (base > 0)
            drawBlock(snapshotId(host.id()), host.server.state().persistent.log, y, geometry_.cells);
        for (raft::Index index = std::max(firstIndex(), base + 1); index <= lastIndex(); ++index)
            drawCell(host, index, y);
        if (const raft::Progress* progress = progressOf(host))
            drawProgress(host.id(), *progress, y);
        drawLost(host, y);
    }

    /// Draws what the server lost a moment ago, after the end of its log.
    void drawLost(const raft::Host& host, double y) {
        const raft::Index end = host.server.state().persistent.log.lastIndex();
        const Rect& cells = geometry_.cells;
        if (y < cells.top() || y + geometry_.cell.height > cells.bottom())
            return;
        std::vector<const LostFact*> lost;
        for (const LostFact& each : lost_) {
            if (each.server == host.id())
                lost.push_back(&each);
        }
        const auto isReplaced = [end](const LostFact* each) { return each->lost.entry.index <= end; };
        const double left = geometry_.indexToX(end + 1);
        if (lost.empty())
            return;
        if (std::any_of(lost.begin(), lost.end(), isReplaced))
            drawReplaced(lost, left, y);
        else
            drawLostWords(*lost.back(), drawLostEntries(lost, {left, y}, geometry_.cell.height), y, 0);
    }

    /// Other entries now occupy these entries' columns. So the words come first, and the entries are drawn shorter than
    /// a cell, so that they are not mistaken for the end of the log.
    void drawReplaced(const std::vector<const LostFact*>& lost, double left, double y) {
        constexpr double kInset = 3;
        const double wanted = static_cast<double>(lost.size()) * geometry_.columnStep;
        const double end = drawLostWords(*lost.back(), left, y, wanted);
        if (end > left)
            drawLostEntries(lost, {end + kCellGap, y + kInset}, geometry_.cell.height - 2 * kInset);
    }

    /// Draws as many as there is room for. Returns where they end.
    double drawLostEntries(const std::vector<const LostFact*>& lost, Point at, double height) {
        for (const LostFact* each : lost) {
            const Rect place{at.x, at.y, geometry_.cell.width, height};
            if (!geometry_.cells.grown(0.5).contains(place))
                break;
            const NamedEntry& entry = each->lost;
            const std::string full = entryLabel(entry.entry.term, entry.command);
            const Id id{Subject::lostEntry, each->server, 0, entry.entry.index};
            words_.show(id);
            words_.box(place.grown(0.5), 0, canvas_.theme.panel);
            drawEntry(words_, place, entry.entry, elided(canvas_.measure, full, font_, place.width - 6), font_);
            hits_.push_back({hitArea(place), kPartRank + 1, id});
            at.x += geometry_.columnStep;
        }
        return at.x;
    }

    /// Says that an entry was lost, and what its client knows if that leaves enough room. Returns where the words end.
    double drawLostWords(const LostFact& lost, double left, double y, double room) {
        const double begin = left + 2;
        const std::string brief = canvas_.words.say(QT_TRANSLATE_NOOP("text", "lost"));
        for (const std::string& text : {lostWords(lost, canvas_.words), brief}) {
            const double end = begin + canvas_.measure.width(text, font_);
            if (end + room > geometry_.cells.right())
                continue;
            words_.box({left, y - 0.5, end + 2 - left, geometry_.cell.height + 1}, 0, canvas_.theme.panel);
            words_.centeredText({begin, y + geometry_.cell.height / 2}, text, font_, canvas_.theme.danger,
                                Anchor::left);
            return end;
        }
        return left;
    }

    void drawRowMark(double y) {
        const Rect row{4, y - 2, canvas_.size.width - 8, geometry_.cell.height + 4};
        const Rect seen = common(row, {0, geometry_.cells.top() - 2, canvas_.size.width, geometry_.cells.height + 2});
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

    /// Draws one block across the columns of all entries that a snapshot replaces.
    void drawBlock(const Id& id, const raft::Log& log, double y, const Rect& within) {
        const double right = geometry_.indexToX(log.baseIndex()) + geometry_.cell.width;
        const double left = geometry_.indexToX(1);
        const Rect seen = common({left, y, right - left, geometry_.cell.height}, within);
        if (seen.width < 2 || seen.height < 2)
            return;
        cells_.show(id);
        const std::string label = snapshotLabel(log.baseIndex(), seen.width - 14, font_, canvas_.measure);
        drawSnapshot(cells_, seen, log.baseTerm(), seen.height > geometry_.cell.height - 0.5 ? label : std::string(),
                     font_);
        addPart(id, seen);
    }

    void drawCell(const raft::Host& host, raft::Index index, double y) {
        const Rect whole{geometry_.indexToX(index), y, geometry_.cell.width, geometry_.cell.height};
        const Rect seen = common(whole, geometry_.cells);
        if (seen.width < 2 || seen.height < 2)
            return;
        const raft::ServerState& state = host.server.state();
        if (!state.persistent.log.has(index)) {
            if (isCutAndEmpty(index))
                return;
            ground_.show({Subject::indexHeader, 0, 0, index});
            ground_.box(seen.grown(-0.5), 4, {}, {canvas_.theme.track, 1, {}});
            return;
        }
        const raft::Entry& entry = state.persistent.log.at(index);
        const Id id = entryId(host.id(), index);
        cells_.show(id);
        const bool isWhole = seen.width > whole.width - 0.5 && seen.height > whole.height - 0.5;
        const EntryState progress = entryState(state, frame_.cluster.committed(), index);
        drawEntry(cells_, seen, {index, entry.term, progress, entry.configuration() != nullptr},
                  isWhole ? label(entry) : std::string(), font_);
        addPart(id, seen);
    }

    /// Makes a part of a log respond to the pointer, and outlines it if it is selected or hovered.
    void addPart(const Id& id, const Rect& seen) {
        outlineWitness(id, seen);
        if (frame_.options.pointsAt(id)) {
            words_.show(id);
            words_.box(seen.grown(2.5), 6, {}, {faded(canvas_.theme.accent, 0.45), 4, {}});
        }
        if (frame_.selected == id || frame_.hovered == id) {
            words_.show(id);
            words_.box(seen.grown(1), 5, {}, {canvas_.theme.accent, frame_.selected == id ? 2.6 : 1.6, {}});
        }
        hits_.push_back({hitArea(seen), kPartRank, id});
    }

    /// Outlines an entry in red if it is a witness of a broken property.
    void outlineWitness(const Id& id, const Rect& seen) {
        const auto isMeant = [&id](const WitnessMark& mark) {
            return mark.index != 0 && mark.index == id.number &&
                   (id.subject == Subject::committed || (id.subject == Subject::entry && mark.server == id.server));
        };
        if (!std::any_of(frame_.witnesses.begin(), frame_.witnesses.end(), isMeant))
            return;
        words_.show(id);
        words_.box(seen.grown(1.5), 6, {}, {canvas_.theme.danger, 2.4, {}});
    }

    /// The term and the command, cut to fit; or the term alone, if fewer than three letters of the command would be
    /// left.
    std::string label(const raft::Entry& entry) const {
        const double room = geometry_.cell.width - 8;
        const std::string full = entryLabel(entry);
        if (canvas_.measure.width(full, font_) <= room)
            return full;
        const std::string term = std::to_string(entry.term);
        const std::string cut = elided(canvas_.measure, full, font_, room);
        if (cut.size() > term.size() + std::string_view(" abc…").size() - 1)
            return cut;
        return elided(canvas_.measure, term, font_, room);
    }

    const raft::Progress* progressOf(const raft::Host& host) const {
        return leader_ == 0 || leader_ == host.id() ? nullptr : frame_.cluster.server(leader_).progressOf(host.id());
    }

    /// Draws ▲ below the left edge of the nextIndex column, and ] after the matchIndex column.
    void drawProgress(raft::ServerId server, const raft::Progress& progress, double y) {
        const double low = y + geometry_.cell.height;
        const double half = 5.5 * geometry_.texts.unit;
        const double next = geometry_.indexToX(progress.nextIndex) + half + 2;
        const Rect& cells = geometry_.cells;
        if (next - half >= cells.left() && next + half <= canvas_.size.width && low + kRowGap <= canvas_.size.height) {
            const Id id{Subject::nextIndex, server, leader_, progress.nextIndex};
            words_.show(id);
            drawNextSign(words_, {next, low + 0.5}, half, kRowGap - 0.5);
            // Its area reaches into two entries, whose rank it has so that the nearer one wins.
            hits_.push_back({around({next, low + kRowGap / 2}, kSmallestHit, kSmallestHit), kPartRank, id});
        }
        const double match = geometry_.indexToX(progress.matchIndex) + geometry_.cell.width + kCellGap / 2;
        if (progress.matchIndex == 0 || match - half < cells.left() || match > cells.right())
            return;
        const double top = std::max(cells.top(), y - 1);
        const double bottom = std::min(cells.bottom(), low + 1);
        words_.show({Subject::matchIndex, server, leader_, progress.matchIndex});
        drawMatchSign(words_, match, top, bottom, half);
    }

    const Frame& frame_;
    const LogGeometry& geometry_;
    const Canvas& canvas_;
    Font font_;
    raft::ServerId leader_;
    std::vector<LostFact> lost_ = lostFacts(frame_);
    Sketch ground_{canvas_.theme, canvas_.measure};
    Sketch cells_{canvas_.theme, canvas_.measure};
    Sketch words_{canvas_.theme, canvas_.measure};
    std::vector<HitShape> hits_;
};

} // namespace

double LogGeometry::indexToX(raft::Index index) const {
    return cells.left() - scroll.x + (static_cast<double>(index) - 1) * columnStep;
}

raft::Index LogGeometry::xToIndex(double x) const {
    const double column = std::floor((x - cells.left() + scroll.x) / columnStep) + 1;
    return static_cast<raft::Index>(std::clamp(column, 1.0, std::max(1.0, static_cast<double>(columns))));
}

double LogGeometry::rowToY(std::size_t row) const {
    return cells.top() - scroll.y + static_cast<double>(row) * rowStep;
}

Size LogGeometry::content() const {
    return {static_cast<double>(columns) * columnStep, static_cast<double>(rows) * rowStep};
}

LogScroll LogGeometry::farthest() const {
    return {std::max(0.0, content().width - cells.width), std::max(0.0, content().height - cells.height)};
}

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
    return columnWidth(frame.cluster, canvas.measure, {geometry.texts.least, Weight::semiBold}, geometry.texts.unit,
                       geometry.cells.width, static_cast<double>(columns));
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

LogGeometry logGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas) {
    LogGeometry geometry;
    geometry.rows = frame.cluster.hosts().size();
    geometry.texts = textsFor(frame.options, geometry.rows, canvas.size.height);
    const Font plain{geometry.texts.least, Weight::regular};
    const Font bold{geometry.texts.leastName, Weight::bold};
    double names = 0;
    for (const raft::Host& host : frame.cluster.hosts())
        names = std::max(names, canvas.measure.width(frame.cluster.nameOf(host.id()), bold));
    geometry.columns = longest(frame.cluster).lastIndex() + 1;
    const std::string widest(std::to_string(geometry.columns).size(), '0');
    const std::string commit = canvas.words.say({"commitIndex %1", {widest}});
    const double committed = canvas.measure.width(canvas.words.say(QT_TRANSLATE_NOOP("text", "Committed")),
                                                  {geometry.texts.least, Weight::bold});
    geometry.namesWidth = std::max(names, committed);
    const double besideCommit = names + 8 + canvas.measure.width(commit, plain);
    geometry.committedY = kAboveNumbers + geometry.texts.least + kBelowNumbers;
    const double high = std::max(kLowestCell, geometry.texts.least * kCellHeight);
    const double below = geometry.committedY + high + kBelowCommitted;
    geometry.hasCommitted = below + high <= canvas.size.height;
    const double top = geometry.hasCommitted ? below : geometry.committedY;
    geometry.cells = {0, top, 0, std::max(1.0, canvas.size.height - top - kCellGap)};
    const double wanted = placeCells(geometry, frame, canvas, besideCommit);
    const double fewest =
        frame.options.inWindow ? kFewestColumns : std::max(kFewestColumns, static_cast<double>(geometry.columns));
    const double share = std::max(geometry.cells.width / fewest - kCellGap, kTermColumn * geometry.texts.unit);
    geometry.cell = {std::min(wanted, share), high};
    geometry.columnStep = geometry.cell.width + kCellGap;
    geometry.rowStep = geometry.cell.height + kRowGap;
    const LogScroll farthest = geometry.farthest();
    geometry.scroll = {std::clamp(scroll.x, 0.0, farthest.x), std::clamp(scroll.y, 0.0, farthest.y)};
    return geometry;
}

Picture logs(const Frame& frame, const LogGeometry& geometry, const Canvas& canvas) {
    return LogsPainter(frame, geometry, canvas).picture();
}

std::string progressNote(const Frame& frame, const Words& words) {
    const raft::ServerId leader = shownLeader(frame);
    return leader == 0 ? std::string()
                       : words.say({QT_TRANSLATE_NOOP("text", "%1's ▲ nextIndex, ] matchIndex"),
                                    {frame.cluster.nameOf(leader)}});
}

} // namespace scene
