// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/SheetLogs.h"

#include "widgets/scene/picture/Sketch.h"

#include <algorithm>
#include <cmath>

// Chooses what to show of logs that do not fit, and makes room for commands.

namespace scene {

/// The space around a row's name.
static constexpr double kAroundName = 22;

/// The width of the widest cell: of all entries, or only of those whose commands are mentioned.
static double widestLabel(const EntryLabels& labels, const TextMeasure& measure, const LogGeometry& geometry,
                          bool onlyMentioned) {
    double widest = 0;
    for (const auto& [place, label] : labels) {
        if (label.isMentioned || !onlyMentioned)
            widest =
                std::max(widest, cellWidth(label.term, label.command, geometry.cell.height, geometry.fonts, measure));
    }
    return widest;
}

LogGeometry sheetLogGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas,
                             const MentionedCommands& commands) {
    LogGeometry geometry = logGeometry(frame, scroll, canvas);
    const EntryLabels labels = labelsOf(frame.cluster, commands);
    const double needed = widestLabel(labels, canvas.measure, geometry, /*onlyMentioned=*/true);
    if (needed <= geometry.cell.width)
        return geometry;
    // The commit indexes beside the names are dropped first: the entries' style shows the same.
    const double gap = geometry.columnStep - geometry.cell.width;
    const double right = geometry.cells.right();
    geometry.cells.x = std::min(geometry.cells.x, geometry.namesWidth + kAroundName);
    geometry.cells.width = right - geometry.cells.x;
    // If the labels of all entries fit, make the cells wide enough for all.
    const double whole = widestLabel(labels, canvas.measure, geometry, /*onlyMentioned=*/false);
    const bool allFit = (whole + gap) * static_cast<double>(geometry.columns) <= geometry.cells.width;
    geometry.cell.width = std::min(allFit ? whole : needed, geometry.cells.width - gap);
    geometry.columnStep = geometry.cell.width + gap;
    const LogScroll farthest = geometry.farthest();
    geometry.scroll = {std::clamp(scroll.x, 0.0, farthest.x), std::clamp(scroll.y, 0.0, farthest.y)};
    return geometry;
}

Picture sheetLogs(const Frame& frame, const Canvas& canvas, const MentionedCommands& commands, std::size_t chosen,
                  Point& moved) {
    const LogGeometry whole = sheetLogGeometry(frame, {}, canvas, commands);
    const double columns = std::floor(whole.farthest().x / whole.columnStep);
    const auto seen = static_cast<std::size_t>((whole.cells.height + 4) / whole.rowStep);
    const double above = chosen < seen ? 0 : static_cast<double>(chosen + 1 - seen);
    const LogScroll farthest = whole.farthest();
    const LogScroll usual{columns * whole.columnStep, std::min(above * whole.rowStep, farthest.y)};
    const LogGeometry geometry = sheetLogGeometry(frame, usual + moved, canvas, commands);
    moved = geometry.scroll - usual;
    Picture picture = logs(frame, geometry, canvas);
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
