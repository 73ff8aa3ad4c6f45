// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// A lecture as a file of lessons: its title is a heading without a scenario, and each example is a lesson that holds
// its run. The presenter's notes are a quotation below the example's heading.

#include "raftcore/lesson/Lecture.h"

namespace raft {

/// Whether the lessons of this text are a lecture: they hold runs, and there are several or they have a common title.
bool isLecture(std::string_view text, const std::vector<Lesson>& lessons);

/// Any lessons as a lecture. `text` is their file, and they were played without problems.
Lecture lectureOf(std::string_view text, const std::vector<PlayedLesson>& lessons);

/// An error if it would be too large to be read again.
Expected<std::string> writeLecture(const Lecture& lecture);

/// The lecture as one lesson for the class, with a part for each example and for each other ending.
Expected<PlayedLesson> handoutOf(const Lecture& lecture);

} // namespace raft
