// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/MarkdownBlocks.h"

// Other programs for slides have their own ways to write a speaker's note. CommonMark takes them all for text, which
// would put them into the handout.

namespace raft {

/// The lines that look like such notes, in a text with these blocks. Quotations and comments are not among them.
std::vector<LineRange> foreignNotesIn(const EditedLines& lines, const std::vector<MarkdownBlock>& blocks);

/// Whether such a note would begin with this line.
bool beginsForeignNote(std::string_view line);

} // namespace raft
