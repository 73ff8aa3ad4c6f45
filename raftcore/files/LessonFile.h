// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lesson.h"

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

// Lessons as Markdown files, which any code host shows well. An example with everything:
//
//   # Two leaders
//   *After this you can tell which of two leaders counts.* 8 min · §5.1
//
//   Scenario **`two-terms-two-leaders`** (seed 7)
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

/// Reads the lessons of a file, at least one, ignoring headings without a scenario; or returns all problems, each with
/// its line.
tl::expected<std::vector<Lesson>, std::vector<Error>> readLessons(std::string_view text);

/// The text for a file with one lesson. Reading it gives the same lesson.
std::string writeLesson(const Lesson& lesson);

/// A text as JSON, with its quotation marks.
std::string jsonText(const std::string& text);

/// A moment as files write it: {"quiet":true}. Errors say what is allowed.
Expected<LessonMoment> readMoment(std::string_view text);
std::string momentText(const LessonMoment& moment);

} // namespace raft
