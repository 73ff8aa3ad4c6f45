// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"

/// Draws a log entry as a cell, the same beside a server and in the table of logs.
namespace scene {

/// Draws an entry. Dashed: it may still be lost; outlined: committed, but its server does not know; filled: its server
/// knows; with a bar: applied; dotted and struck through: lost. A configuration has a ring instead of a label. `label`
/// is centred and must fit.
void drawEntry(Sketch& sketch, const Rect& cell, const EntryFact& entry, std::string_view label, Font font);

/// Draws everything that a snapshot covers as one block, filled in the colour of its term.
void drawSnapshot(Sketch& sketch, const Rect& place, raft::Term term, std::string_view label, Font font);

/// Draws the sign of nextIndex, an arrow that points up to the entry, with its tip at `tip`.
void drawNextSign(Sketch& sketch, Point tip, double half, double height);
/// Draws the sign of matchIndex, a bracket after the last matching entry.
void drawMatchSign(Sketch& sketch, double x, double top, double bottom, double half);

/// The label of a snapshot's block: "1–12", or only the last index if there is little room.
std::string snapshotLabel(raft::Index last, double room, Font font, const TextMeasure& measure);

/// "lost", or "3 lost".
raft::Text lostCount(std::size_t entries);

} // namespace scene
