// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"

/// Draws a log entry as a cell, the same beside a server and in the table of logs.
namespace scene {

/// The font sizes in a cell. What has the size 0 is left out.
struct CellFonts {
    double term = 0;
    double command = 0;

    [[nodiscard]] Font termFont() const { return {term, Weight::bold}; }
    [[nodiscard]] Font commandFont() const { return {command, Weight::regular}; }
    /// The least height of a cell that has its command below its term.
    [[nodiscard]] double twoLines() const { return term + 1.55 * command; }
};

/// What stands with an entry's term: its command or, for a configuration, its name in Figure 11 of the paper.
std::string_view cellWords(const EntryFact& entry, std::string_view command);

/// The width that a cell of this height needs for a term and these words.
double cellWidth(raft::Term term, std::string_view words, double height, CellFonts fonts, const TextMeasure& measure);

/// Draws an entry. Dashed: it may still be lost; outlined: committed, but its server does not know; filled: its server
/// knows; with a bar: applied. The command stands below the term; in a low cell it has a field beside it, and in a
/// narrow one it is left out.
void drawEntry(Sketch& sketch, const Rect& cell, const EntryFact& entry, std::string_view command, CellFonts fonts);

/// Draws the sign that stands on the upper edge of such an entry.
void drawEntrySign(Sketch& sketch, Point center, double radius, EntrySign sign);

/// Draws everything that a snapshot covers as one block, with the index and term of its `last` entry.
void drawSnapshot(Sketch& sketch, const Rect& place, const EntryFact& last, CellFonts fonts, const Words& words);
/// The width that such a block needs to show both.
double snapshotWidth(const EntryFact& last, double height, CellFonts fonts, const TextMeasure& measure,
                     const Words& words);

/// Draws the sign of nextIndex, an arrow that points up to the entry, with its tip at `tip`.
void drawNextSign(Sketch& sketch, Point tip, double half, double height);
/// Draws the sign of matchIndex, a bracket after the last matching entry.
void drawMatchSign(Sketch& sketch, double x, double top, double bottom, double half);

/// The label of a block of entries: "1–12", or only the last index if there is little room.
std::string rangeLabel(raft::Index last, double room, Font font, const TextMeasure& measure);

} // namespace scene
