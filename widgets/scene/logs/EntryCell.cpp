// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/EntryCell.h"

// Draws one cell: fill, bar and outline show the state; colour and number show the term.

namespace scene {

/// The corner radius of a cell.
static double cornerOf(const Rect& cell) { return std::min(5.0, cell.height * 0.2); }

/// Draws an outline that stays inside the cell.
static void drawOpen(Sketch& sketch, const Rect& cell, Stroke rim, Color fill) {
    rim.width = std::max(rim.width, sketch.theme().minimumLine);
    sketch.box(cell.grown(-rim.width / 2), cornerOf(cell), fill, rim);
}

static void drawFilled(Sketch& sketch, const Rect& cell, const TermColors& colors, bool applied) {
    const Theme& theme = sketch.theme();
    const Stroke rim = theme.outlined ? Stroke{theme.ink, theme.minimumLine, {}} : Stroke{};
    sketch.box(cell.grown(-rim.width / 2), cornerOf(cell), colors.fill, rim);
    if (!applied)
        return;
    const double thick = std::max(3.0, cell.height / 8);
    const double inset = theme.outlined ? theme.minimumLine : 0;
    sketch.box({cell.x + inset, cell.bottom() - inset - thick, cell.width - 2 * inset, thick}, thick / 2,
               faded(colors.ink, theme.outlined ? 1 : 0.55));
}

/// On paper, a faint grey would not show the term, so draw the full grey inside the outline.
static void drawOnPaper(Sketch& sketch, const Rect& cell, const TermColors& colors, Stroke rim) {
    sketch.box(cell.grown(-rim.width / 2), cornerOf(cell), {}, rim);
    sketch.box(cell.grown(-0.12 * cell.height), cornerOf(cell) / 2, colors.fill);
}

static void drawState(Sketch& sketch, const Rect& cell, const EntryFact& entry) {
    const Theme& theme = sketch.theme();
    const TermColors& colors = theme.term(entry.term);
    if (theme.kind == ThemeKind::paper && entry.state == EntryState::uncommitted)
        return drawOnPaper(sketch, cell, colors, {theme.ink, 2, {cell.height * 0.18, cell.height * 0.12}});
    if (theme.kind == ThemeKind::paper && entry.state == EntryState::committed)
        return drawOnPaper(sketch, cell, colors, {theme.ink, 2, {}});
    const Color line = theme.outlined ? theme.ink : colors.line;
    switch (entry.state) {
    case EntryState::uncommitted:
        return drawOpen(sketch, cell, {line, 2, {cell.height * 0.18, cell.height * 0.12}}, faded(colors.fill, 0.1));
    case EntryState::committed:
        return drawOpen(sketch, cell, {line, 2.4, {}}, faded(colors.fill, 0.36));
    case EntryState::lost:
        return drawOpen(sketch, cell, {line, 1.4, {2, 3}}, {});
    case EntryState::known:
    case EntryState::applied:
        return drawFilled(sketch, cell, colors, entry.state == EntryState::applied);
    }
}

/// By its name in the paper if that fits; otherwise as a ring for each set of voters.
static void drawConfiguration(Sketch& sketch, const Rect& cell, bool isJoint, std::optional<Font> font, Color ink) {
    if (font && sketch.measure().width("old+new", {0.8 * font->size, font->weight}) <= cell.width - 6)
        return sketch.centeredText(cell.center(), isJoint ? "old+new" : "new", {0.8 * font->size, font->weight}, ink);
    const Stroke rim{ink, std::max(1.8, cell.height * 0.08), {}};
    const Point shift{isJoint ? cell.height * 0.13 : 0, 0};
    sketch.disc(cell.center() + shift, cell.height * 0.22, {}, rim);
    if (isJoint)
        sketch.disc(cell.center() - shift, cell.height * 0.22, {}, rim);
}

void drawEntry(Sketch& sketch, const Rect& cell, const EntryFact& entry, std::string_view label, Font font) {
    const Theme& theme = sketch.theme();
    // An external log says only that this entry exists.
    if (entry.term == 0)
        return drawOpen(sketch, cell, {theme.faint, 1.4, {}}, {});
    const bool isOnPaper = theme.kind == ThemeKind::paper && entry.state != EntryState::lost;
    const bool isFilled = isOnPaper || entry.state == EntryState::known || entry.state == EntryState::applied;
    const Color ink = isFilled ? theme.term(entry.term).ink : theme.ink;
    drawState(sketch, cell, entry);
    if (entry.state == EntryState::lost)
        sketch.line({cell.left() + 1, cell.top() + cell.height * 0.82},
                    {cell.right() - 1, cell.top() + cell.height * 0.18},
                    {theme.danger, std::max(1.4, cell.height * 0.07), {}});
    if (entry.isConfiguration)
        drawConfiguration(sketch, cell, entry.isJoint, label.empty() ? std::nullopt : std::optional(font), ink);
    else
        sketch.centeredText(cell.center(), label, font, ink);
}

void drawSnapshot(Sketch& sketch, const Rect& place, raft::Term term, std::string_view label, Font font) {
    const TermColors& colors = sketch.theme().term(term);
    // Two more sheets stick out behind the block.
    const double sheet = std::min(4.0, place.width / 8);
    for (const double part : {0.35, 0.6})
        sketch.box(
            {place.x + sheet * (part > 0.5 ? 1 : 0), place.y + place.height * 0.1, 2 * sheet, place.height * 0.8}, 2,
            faded(colors.fill, part));
    const Rect front{place.x + 2 * sheet, place.y, place.width - 2 * sheet, place.height};
    drawFilled(sketch, front, colors, true);
    sketch.centeredText(front.center(), label, font, colors.ink);
}

void drawNextSign(Sketch& sketch, Point tip, double half, double height) {
    sketch.polygon({tip + Point{-half, height}, tip, tip + Point{half, height}}, sketch.theme().ink);
}

void drawMatchSign(Sketch& sketch, double x, double top, double bottom, double half) {
    sketch.polyline({{x - half, top}, {x, top}, {x, bottom}, {x - half, bottom}}, {sketch.theme().ink, 2, {}});
}

std::string snapshotLabel(raft::Index last, double room, Font font, const TextMeasure& measure) {
    const std::string number = std::to_string(last);
    const std::string whole = "1–" + number;
    return measure.width(whole, font) <= room ? whole : elided(measure, number, font, room);
}

raft::Text lostCount(std::size_t entries) {
    return {entries == 1 ? QT_TRANSLATE_NOOP("text", "lost") : QT_TRANSLATE_NOOP("text", "%1 lost"),
            {std::to_string(entries)}};
}

} // namespace scene
