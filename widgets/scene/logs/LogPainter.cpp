// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/LogPainter.h"

#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/ReplacedTag.h"
#include "widgets/scene/logs/StoryLabel.h"

namespace scene {

std::string progressNote(const Frame& frame, const Words& words) {
    const raft::ServerId leader = shownLeader(frame);
    return leader == 0 ? std::string()
                       : words.say({QT_TRANSLATE_NOOP("text", "▲ is %1's nextIndex, ] its matchIndex"),
                                    {frame.cluster.nameOf(leader)}});
}

raft::Text noEntriesNote(const Frame& frame) {
    const auto& hosts = frame.cluster.hosts();
    const bool isUnknown =
        std::any_of(hosts.begin(), hosts.end(), [](const raft::Host& host) { return !host.knows(raft::part::kLog); });
    return isUnknown                                               ? QT_TRANSLATE_NOOP("text", "Log contents unknown")
           : !frame.options.inWindow || frame.options.presentation ? QT_TRANSLATE_NOOP("text", "No entries yet")
           : frame.cluster.leader() != 0 ? QT_TRANSLATE_NOOP("text", "No entries yet. Type a command such as set x 1.")
                                         : QT_TRANSLATE_NOOP("text", "No entries yet, and no leader.");
}

/// Whether only part of an empty column would be visible in a table that cannot scroll.
bool LogPainter::isCutAndEmpty(raft::Index index) const {
    return !frame_.options.inWindow && index >= geometry_.columns &&
           geometry_.indexToX(index) + geometry_.cell.width > geometry_.cells.right() + 0.5;
}

void LogPainter::drawIndexes(double baseline) {
    // Where numbers are wide, only every second, fifth or tenth column gets one.
    const double widest = canvas_.measure.width(std::to_string(geometry_.columns), plain_) + 4;
    const double step = geometry_.ownSteps.empty() ? geometry_.columnStep : std::ranges::min(geometry_.ownSteps);
    const raft::Index every = widest <= step ? 1 : widest <= 2 * step ? 2 : widest <= 5 * step ? 5 : 10;
    for (raft::Index index = firstIndex(); index <= lastIndex(); ++index) {
        const std::string text = std::to_string(index);
        const double middle = geometry_.cellAt(index, 0).center().x;
        const double half = canvas_.measure.width(text, plain_) / 2;
        if (index % every != 0 || middle - half < geometry_.cells.left() || middle + half > geometry_.cells.right() ||
            isCutAndEmpty(index))
            continue;
        words_.show({Subject::indexHeader, 0, 0, index});
        words_.text({middle, baseline}, text, plain_, canvas_.theme.soft, Anchor::middle);
    }
}

void LogPainter::drawLog(const raft::ServerState& server, double y) {
    const raft::Host* host = logs_.isBoard() ? nullptr : frame_.cluster.findHost(server.id);
    const raft::Log log = host && host->isGuest() ? host->compactedLog() : server.persistent.log;
    if (log.baseIndex() < std::min(geometry_.folded, log.lastIndex()))
        drawFolded(server, y);
    else if (log.baseIndex() > 0)
        drawBlock(snapshotId(server.id), log, y, geometry_.cells);
    const raft::Index last = std::min(lastIndex(), log.lastIndex());
    for (raft::Index index = std::max(firstIndex(), log.baseIndex() + 1); index <= last; ++index)
        drawCell(server, index, y);
    if (log.lastIndex() > geometry_.columns && geometry_.cell.height >= plain_.size) {
        cells_.show(tailId(server.id));
        cells_.centeredText({geometry_.indexToX(last + 1), y + geometry_.cell.height / 2}, "…", plain_,
                            canvas_.theme.ink, Anchor::left);
    }
    if (const raft::Progress* progress =
            logs_.leader && logs_.leader != &server ? logs_.leader->progressOf(server.id) : nullptr)
        drawProgress(server.id, *progress, y);
    drawLost(server, y);
}

/// The block is filled if all logs agree on what it hides.
void LogPainter::drawFolded(const raft::ServerState& server, double y) {
    const raft::Index last = std::min(geometry_.folded, server.persistent.log.lastIndex());
    const Rect place = geometry_.cellAt(1, y).intersected(geometry_.cells);
    const bool isCommon = last <= geometry_.common;
    const Id id{Subject::folded, server.id, 0, last};
    cells_.show(id);
    cells_.box(place.grown(-0.5), 5, isCommon ? canvas_.theme.shade : Color{},
               {canvas_.theme.faint, 1, {isCommon ? 0 : 3.0, isCommon ? 0 : 3.0}});
    if (place.height >= plain_.size)
        cells_.centeredText(place.center(), rangeLabel(last, place.width, plain_, canvas_.measure), plain_,
                            canvas_.theme.ink);
    hits_.push_back({hitArea(place), kPartRank, id});
}

/// Draws one block across the columns of all entries that a snapshot replaces.
void LogPainter::drawBlock(const Id& id, const raft::Log& log, double y, const Rect& within) {
    const Rect seen = geometry_.cellAt(1, y)
                          .united(geometry_.cellAt(std::min(log.baseIndex(), geometry_.columns), y))
                          .intersected(within);
    if (seen.width < 2 || seen.height < 2)
        return;
    cells_.show(id);
    const bool isWhole = seen.height > geometry_.cell.height - 0.5;
    drawSnapshot(cells_, seen, {log.baseIndex(), log.baseTerm()}, isWhole ? geometry_.fonts : CellFonts(),
                 canvas_.words);
    addPart(id, seen);
}

void LogPainter::drawCell(const raft::ServerState& server, raft::Index index, double y) {
    const Rect whole = geometry_.cellAt(index, y);
    const Rect seen = whole.intersected(geometry_.cells);
    if (seen.width < 2 || seen.height < 2)
        return;
    const raft::Entry& entry = server.persistent.log.at(index);
    const Id id = entryId(server.id, index);
    cells_.show(id);
    const bool isWhole = seen.width > whole.width - 0.5 && seen.height > whole.height - 0.5;
    drawEntry(cells_, seen, shownEntry(frame_, server, index),
              frame_.options.isOfStory ? storyLabel(frame_.cluster, server, index) : shortCommand(entry),
              isWhole ? geometry_.fonts : CellFonts());
    addPart(id, seen);
}

void LogPainter::drawEmptyCells(const raft::ServerState& server, double y) {
    for (raft::Index index = std::max(firstIndex(), server.persistent.log.lastIndex() + 1); index <= lastIndex();
         ++index) {
        const Rect seen = geometry_.cellAt(index, y).intersected(geometry_.cells);
        if (seen.width < 2 || seen.height < 2 || isCutAndEmpty(index))
            continue;
        ground_.show({Subject::indexHeader, 0, 0, index});
        ground_.box(seen.grown(-0.5), 4, {}, {logs_.isBoard() ? canvas_.theme.line : canvas_.theme.track, 1, {}});
        if (logs_.isBoard())
            addPart(entryId(server.id, index), seen);
    }
}

/// Tags the cell of each entry that was just replaced. A cell that has stayed empty is dotted.
void LogPainter::drawLost(const raft::ServerState& server, double y) {
    // Answers are written in the same gap.
    if (!frame_.options.answers.entries.empty())
        return;
    std::vector<ReplacedCell> cells;
    for (const EntryFact& entry : replacedIn(server.id, lost_)) {
        const Rect cell = geometry_.cellAt(entry.index, y);
        if (entry.index <= geometry_.folded || !geometry_.cells.grown(0.5).contains(cell))
            continue;
        cells.emplace_back(cell, entry);
        cells_.show({Subject::lostEntry, server.id, 0, entry.index});
        if (entry.index > server.persistent.log.lastIndex())
            drawEntry(cells_, cell, entry, {}, {});
    }
    const bool isLow = geometry_.rowStep < geometry_.fonts.term + plain_.size + 2;
    std::vector<ReplacedTag> tags =
        replacedTags(cells, plain_.size, canvas_.measure, canvas_.words, replacedCommands(server.id, lost_));
    for (ReplacedTag& tag : tags) {
        const Rect& last = cells.back().first;
        const Rect beside{last.right() + 0.6 * plain_.size, last.center().y - tag.place.height / 2, tag.place.width,
                          tag.place.height};
        // Between close rows it would lie on the entries above, so it goes behind the end of the log if it can.
        if (!isLow && geometry_.rowGap() < 0.8 * plain_.size && tags.size() == 1 &&
            cells.back().second.index >= server.persistent.log.lastIndex() &&
            beside.right() <= geometry_.cells.right()) {
            tag.place = beside;
            words_.show({Subject::lostEntry, server.id, 0, tag.entry.index});
            words_.line({last.right(), beside.center().y}, {beside.left(), beside.center().y},
                        {canvas_.theme.term(tag.entry.term).line, 2, {}});
        } else if (isLow) {
            tag.place.height = std::max(2.0, geometry_.rowGap() - 1);
            tag.place.y = y - tag.place.height;
        }
        const Id id{Subject::lostEntry, server.id, 0, tag.entry.index};
        words_.show(id);
        drawTag(words_, tag, plain_.size);
        hits_.push_back({hitArea(tag.place), kPartRank, id});
    }
}

/// Makes a part of a log respond to the pointer, and outlines it if it is selected or hovered.
void LogPainter::addPart(const Id& id, const Rect& seen) {
    outlineWitness(id, seen);
    if (frame_.options.pointsAt(id)) {
        words_.show(id);
        words_.box(seen.grown(3.5), 7, {}, {faded(canvas_.theme.accent, 0.35), 4, {}});
    }
    if (frame_.selected == id || frame_.hovered == id) {
        words_.show(id);
        words_.box(seen.grown(1), 5, {}, {canvas_.theme.accent, frame_.selected == id ? 2.6 : 1.6, {}});
    }
    hits_.push_back({hitArea(seen), kPartRank, id});
}

/// Outlines an entry in red if it is a witness of a broken property.
void LogPainter::outlineWitness(const Id& id, const Rect& seen) {
    const auto isMeant = [&id](const WitnessMark& mark) {
        return mark.index != 0 && mark.index == id.number &&
               (id.subject == Subject::committed || (id.subject == Subject::entry && mark.server == id.server));
    };
    if (!std::any_of(frame_.witnesses.begin(), frame_.witnesses.end(), isMeant))
        return;
    words_.show(id);
    words_.box(seen.grown(1.5), 6, {}, {canvas_.theme.danger, 2.4, {}});
}

/// Draws ▲ below the left edge of the nextIndex column, and ] after the matchIndex column.
void LogPainter::drawProgress(raft::ServerId server, const raft::Progress& progress, double y) {
    const double low = y + geometry_.cell.height;
    const double height = std::min(geometry_.rowGap(), kNextSignHeight * geometry_.texts.unit);
    const double half = 5.5 * geometry_.texts.unit;
    const double next = geometry_.indexToX(progress.nextIndex) + half + 2;
    const Rect& cells = geometry_.cells;
    if (details_.nextIndex && next - half >= cells.left() && next + half <= cells.right() + 4 &&
        low + height <= canvas_.size.height) {
        const Id id{Subject::nextIndex, server, logs_.leader->id, progress.nextIndex};
        words_.show(id);
        drawNextSign(words_, {next, low + 0.5}, half, height - 0.5);
        // Its area reaches into two entries, whose rank it has so that the nearer one wins.
        hits_.push_back({around({next, low + height / 2}, kSmallestHit, kSmallestHit), kPartRank, id});
    }
    const double match =
        geometry_.cellAt(progress.matchIndex, y).right() + (geometry_.columnStep - geometry_.cell.width) / 2;
    if (!details_.matchIndex || progress.matchIndex < std::max<raft::Index>(1, geometry_.folded) ||
        match - half < cells.left() || match > cells.right())
        return;
    words_.show({Subject::matchIndex, server, logs_.leader->id, progress.matchIndex});
    drawMatchSign(words_, match, std::max(cells.top(), y - 1), std::min(cells.bottom(), low + 1), half);
}

Picture LogPainter::finish(Color ground) {
    Picture picture{canvas_.size, ground, {}, std::move(hits_)};
    picture.layers.push_back(std::move(ground_).layer(LayerKind::ground, true));
    picture.layers.push_back(std::move(cells_).layer(LayerKind::bodies, true));
    picture.layers.push_back(std::move(words_).layer(LayerKind::words, true));
    return picture;
}

} // namespace scene
