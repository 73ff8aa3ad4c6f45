// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/FileMark.h"
#include "raftcore/files/lessons/MarkdownBlocks.h"
#include "raftcore/files/lessons/Notices.h"
#include "raftcore/lesson/Lesson.h"

#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <vector>

// Lessons as Markdown files, which any code host shows well. An example with everything:
//
//   # Two leaders
//   *After this you can tell which of two leaders counts.* 8 min · §5.1
//
//   Scenario **`two-terms-two-leaders`** (seed 7)
//
//   1. `{"quiet":true}` [S1 S1-S3] S1 leads term 1. **You:** stop it: `{"do":"stop","server":1}`
//      - **Q1 number.** Which term will S2 campaign in? `{"server":2,"role":"candidate"}` → `S2.term`
//        - right: A candidate opens a new term.
//        - 1 or 3: It goes up by one.
//      - **Q2 answers.** Who leads then? `{"quiet":true}`
//        - S2 `leader==2`: It has the vote of S3.
//        - Nobody `leader==null`: Two of three are a majority.
//   2. `{"event":40}` [S2.log[1]] **Goal:** let nothing be committed for two seconds: `{"goal":"sinceCommit>=2000"}`
//      - **Hint.** How many servers does a commit need?
//      - **Not if** `load==false`: Nothing is sent, so there is nothing to commit.
//
// A step is a moment (a condition of `.raft` files, or an event), what to highlight, and the text. A question names
// the moment that shows its answer; PlayedLesson.h computes the answer from the names in RunFacts.h. The scenario is a
// file next to the lesson, or a code block after the scenario line. A goal is an expression, or the fields of an
// `expect` step; "Not if" rules out a way to reach the goal that misses the point.

namespace raft {

/// The longest lesson file, in bytes.
inline constexpr std::size_t kMaximumLessonBytes = std::size_t{16} * 1024 * 1024;

/// True if the text is meant to hold lessons, and not a run.
bool isLessonText(std::string_view text);

/// Where a part of a lesson stands in its file.
struct PartLines {
    /// The first part begins at the lesson's heading.
    LineRange all{};
    LineRange scenario{};
    /// Its quotations, which are the presenter's notes, apart from those that are indented below a step.
    std::vector<LineRange> notes{};
    LineRange run{};
    /// For each step, its own lines and those of the items below it.
    std::vector<std::vector<LineRange>> steps{};
    /// Those quotations, by the position of their step.
    std::map<std::size_t, std::vector<LineRange>> stepNotes{};
};

struct LessonLines {
    /// Empty, with the level 0, if the lesson has its title from the front matter.
    LineRange heading{};
    unsigned level = 0;
    std::vector<PartLines> parts{};
};

/// A section without a scenario, or the text that follows a run. The latter has no heading of its own.
struct TextSection {
    std::string title{};
    TextSlide slide{};
    /// With one part, of which only `all` and `notes` are set.
    LessonLines lines{};
    std::vector<LineRange> paragraphs{};
    std::vector<std::size_t> pictureLines{};
};

struct PictureLine {
    std::string path{};
    std::size_t line = 0;
};

struct LessonFile {
    LessonFileKind kind = LessonFileKind::lesson;
    std::optional<FileMark> mark{};
    /// At least one unless the file is marked as a lecture, and where each of them stands.
    std::vector<Lesson> lessons{};
    std::vector<LessonLines> lines{};
    /// The title above the first lesson, or else that of the front matter, and what stands below it.
    std::string title{};
    TextSlide about{};
    LineRange heading{};
    LineRange frontMatter{};
    /// The quotations below the title.
    std::vector<LineRange> notes{};
    std::vector<TextSection> sections{};
    /// Those of all slides.
    std::vector<PictureLine> pictures{};
    std::vector<FileNotice> notices{};
};

using BlockFinder = std::vector<MarkdownBlock> (*)(std::string_view);

/// Reads a file, or returns all problems, each with its line.
std::expected<LessonFile, std::vector<Error>> readLessonFile(std::string_view text,
                                                             BlockFinder blocksOf = markdownBlocks);
/// Only its lessons; there is at least one.
std::expected<std::vector<Lesson>, std::vector<Error>> readLessons(std::string_view text);

/// The same with the questions, answers and hints as they were typed, with all their Markdown.
std::expected<std::vector<Lesson>, std::vector<Error>> readLessonsAsTyped(std::string_view text);

/// The text for a file with one lesson. Reading it gives the same lesson. `quotation` goes above its first scenario.
std::string writeLesson(const Lesson& lesson, const std::string& quotation = {});
/// Keeps a text from beginning a heading, a quotation, a list, code or a speaker's note.
std::string asParagraph(std::string text);
/// A paragraph of a slide as Markdown, without its indentation and its last line feed.
std::string writtenParagraph(const std::string& paragraph);
/// The same with both.
std::string indentedLike(const std::string& paragraph, std::string written);
std::string writtenPicture(std::string path);
/// All that a slide has, with an empty line after each block.
std::string writtenBlocks(const TextSlide& slide,
                          const std::function<std::string(const std::string&)>& write = writtenParagraph);
/// Notes as a quotation, and the opposite.
std::string quotationOf(const std::string& notes, const std::string& indent = {});
std::string notesIn(const EditedLines& lines, const std::vector<LineRange>& quotations);
/// A line of a quotation without its sign.
std::string_view unquoted(std::string_view line);
/// Changes the lines of these quotations that differ; there is at least one.
void editQuotations(EditedLines& lines, const std::vector<LineRange>& quotations, const std::string& notes);
/// What follows a scenario's line if the lesson holds its run.
std::string runBlock(const std::string& run);
/// Changes the run and the steps of a part in its file, and only the lines that differ.
void editPart(EditedLines& lines, const PartLines& place, const LessonPart& before, const LessonPart& after);

/// A text as JSON, with its quotation marks.
std::string jsonText(const std::string& text);

/// A moment as files write it: {"quiet":true}. Errors say what is allowed.
Expected<LessonMoment> readMoment(std::string_view text);
std::string momentText(const LessonMoment& moment);

} // namespace raft
