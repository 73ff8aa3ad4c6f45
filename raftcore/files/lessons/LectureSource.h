// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/lesson/Lecture.h"

// What the reader and the writer of lectures share.

namespace raft {

/// The field of a run's `view` that lists `Example::whatIfs`.
inline constexpr const char* kWhatIfs = "whatIfs";

struct LectureSource {
    struct Original {
        Example example;
        /// Its positions in `file`.
        std::size_t lesson = 0;
        std::size_t part = 0;
    };
    std::string bytes;
    LessonFile file;
    std::vector<Original> examples{};
};

/// The steps that a file has for an example without any of its own.
std::vector<LessonStep> stepsFromCaptions(const Scenario& run);
/// A line of a quotation without its sign.
std::string_view unquoted(std::string_view line);
/// A question keeps its number unless it is taken.
void numberQuestions(LessonPart& part, std::set<std::uint32_t>& taken);

} // namespace raft
