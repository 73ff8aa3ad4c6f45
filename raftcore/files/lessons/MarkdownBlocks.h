// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/EditedLines.h"
#include "raftcore/lesson/Lesson.h"

#include <cstdint>

// The structure of a Markdown file, as far as lessons need it.

namespace raft {

struct MarkdownBlock {
    enum class Kind : std::uint8_t {
        frontMatter, ///< its text is the `title`, if it has one
        heading,
        paragraph,
        numbered, ///< the first paragraph of an item in a numbered list
        bullet,   ///< the same in any other list
        quotation,
        code,
        table,    ///< its text is that of `paragraphOf`
        picture,  ///< its text is the path; it follows the paragraph that it stands in
        comment,  ///< has no text
        unclosed, ///< code or a comment that lacks its end
    };
    Kind kind = Kind::paragraph;
    /// In the form that `runsOf` reads, with the line breaks of the file. Code is verbatim, and a quotation has none.
    std::string text{};
    /// Without the fences of code, and without the line below a heading.
    LineRange lines{};
    /// The level of a heading. For other blocks, the number of lists around them.
    unsigned level = 0;
    /// How many bytes at the beginning of the text are emphasized.
    std::size_t emphasized = 0;
    /// The lines of code with its fences; empty if it has none.
    LineRange fenced{};

    [[nodiscard]] LineRange allLines() const { return fenced.first == 0 ? lines : fenced; }
};

/// The blocks of a text as `respelled` gives it, without rules and blocks of HTML. md4c finds them. No
/// system packages that library for WebAssembly, so the browser's program defines this as `plainBlocks`.
std::vector<MarkdownBlock> markdownBlocks(std::string_view text);

/// The same for the plain Markdown that the program writes, and that the manual shows.
std::vector<MarkdownBlock> plainBlocks(std::string_view text);

/// The new text for a block of a file that was read as `before`, and is to be read as `after`. It keeps the links,
/// emphasis and line breaks of the file where it can. None of the three ends with a line feed.
std::string editedBlock(const EditedLines& file, LineRange block, const std::string& before, const std::string& after);

/// Whether a line is like "---" or "* * *".
bool isRule(std::string_view line);
/// Whether a line is like "[paper]: https://…", which serves the whole file.
bool isLinkDefinition(std::string_view line);

/// Whether a line is meant to be "Scenario **`name`** (seed 7)", even if it is mistyped.
bool looksLikeScenario(std::string_view line);
/// Whether a line is meant to be a step, with or without its number.
bool looksLikeStep(std::string_view line);
/// Whether a line is one of the two, or a question.
bool looksLikeLessonLine(std::string_view line);

/// Whether a line, with its indentation, is like "     - Both `leaders==2`: why" or "     - 3: why".
bool looksLikeAnswer(std::string_view line);

/// Splits paragraphs in which steps have run together. In Markdown, only "1." can interrupt a paragraph, and for Pandoc
/// no list can. So a step right below a scenario's line can be a part of that line, and formatters then join the two.
std::vector<MarkdownBlock> withStepsApart(std::vector<MarkdownBlock> blocks);

} // namespace raft
