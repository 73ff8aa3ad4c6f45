// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/LineAccount.h"

// Collects the blocks of Markdown that make one slide.

namespace raft {

/// A block's text on one line.
std::string unwrapped(std::string_view text);

/// Adds prose, a point, code, a table or a picture.
void addToSlide(TextSection& section, const MarkdownBlock& block, const EditedLines& lines);

/// Adds the notices for Markdown of other programs in a block that is shown: formulas, and a rule that stands above it.
void reportDialect(const MarkdownBlock& block, bool followsText, const EditedLines& lines,
                   std::vector<FileNotice>& notices);

/// Adds a notice for each slide that reveal.js or Quarto would skip.
void reportHiddenSlides(LessonFile& file, const EditedLines& lines);

/// Takes "*After this you can …* 8 min · §5.1" into the lesson. Returns what follows that in the same paragraph.
std::string readAim(const MarkdownBlock& block, Lesson& lesson);

} // namespace raft
