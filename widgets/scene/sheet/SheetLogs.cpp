// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/SheetLogs.h"

#include "widgets/scene/picture/Sketch.h"

#include <algorithm>
#include <cmath>

// Chooses what to show of logs that do not fit, and makes room for commands.

namespace scene {

/// The space around a row's name, and around a label in its cell.
static constexpr double kAroundName = 22;
static constexpr double kAroundLabel = 13;

/// The width of the widest label at the ends of the logs: of all entries, or only of those whose commands are
/// mentioned.
static double widestLabel(const Frame& frame, const TextMeasure& measure, Font font,
                          const MentionedCommands* commands) {
    double widest = 0;
    for (const raft::Host& host : frame.cluster.hosts()) {
        const raft::Log& log = host.server.state().persistent.log;
        const raft::Index last = log.lastIndex();
        for (raft::Index index = last; index > log.baseIndex() && last - index < kMostTailEntries; --index) {
            if (commands == nullptr || commands->has(log.at(index)))
                widest = std::max(widest, measure.width(entryLabel(log.at(index)), font));
        }
    }
    return widest;
}

LogGeometry sheetLogGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas,
                             const MentionedCommands& commands) {
    LogGeometry geometry = logGeometry(frame, scroll, canvas);
    const Font font{geometry.texts.least, Weight::semiBold};
    const double needed = commands.isEmpty() ? 0 : widestLabel(frame, canvas.measure, font, &commands) + kAroundLabel;
    if (needed <= kAroundLabel || needed <= geometry.cell.width)
        return geometry;
    // The commit indexes beside the names are dropped first: the entries' style shows the same.
    const Font bold{geometry.texts.leastName, Weight::bold};
    double names =
        canvas.measure.width(canvas.words.say(QT_TRANSLATE_NOOP("text", "Committed")), {font.size, Weight::bold});
    for (const raft::Host& host : frame.cluster.hosts())
        names = std::max(names, canvas.measure.width(frame.cluster.nameOf(host.id()), bold));
    const double gap = geometry.columnStep - geometry.cell.width;
    const double right = geometry.cells.right();
    geometry.cells.x = std::min(geometry.cells.x, names + kAroundName);
    geometry.cells.width = right - geometry.cells.x;
    // If the labels of all entries fit, make the cells wide enough for all.
    const double whole = widestLabel(frame, canvas.measure, font, nullptr) + kAroundLabel;
    const bool allFit = (whole + gap) * static_cast<double>(geometry.columns) <= geometry.cells.width;
    geometry.cell.width = std::min(allFit ? whole : needed, geometry.cells.width - gap);
    geometry.columnStep = geometry.cell.width + gap;
    const LogScroll farthest = geometry.farthest();
    geometry.scroll = {std::clamp(scroll.x, 0.0, farthest.x), std::clamp(scroll.y, 0.0, farthest.y)};
    return geometry;
}

Picture sheetLogs(const Frame& frame, const Canvas& canvas, const MentionedCommands& commands, std::size_t chosen) {
    const LogGeometry whole = sheetLogGeometry(frame, {}, canvas, commands);
    const double columns = std::floor(whole.farthest().x / whole.columnStep);
    const auto seen = static_cast<std::size_t>((whole.cells.height + 4) / whole.rowStep);
    const double above = chosen < seen ? 0 : static_cast<double>(chosen + 1 - seen);
    const LogScroll scroll{columns * whole.columnStep, above * whole.rowStep};
    Picture picture = logs(frame, sheetLogGeometry(frame, scroll, canvas, commands), canvas);
    if (seen >= whole.rows)
        return picture;
    Sketch note(canvas.theme, canvas.measure);
    const std::vector<std::string> counts{std::to_string(seen), std::to_string(whole.rows)};
    const Font font{whole.texts.least, Weight::regular};
    std::string text = canvas.words.say({QT_TRANSLATE_NOOP("text", "%1 of %2 servers"), counts});
    if (canvas.measure.width(text, font) > whole.cells.x - 16)
        text = counts[0] + " / " + counts[1];
    note.text({12, whole.committedY - 5}, text, font, canvas.theme.soft);
    picture.layers.push_back(std::move(note).layer(LayerKind::words, true));
    return picture;
}

} // namespace scene
