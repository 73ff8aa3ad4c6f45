// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// A lecture as a file of lessons: its title is a heading without a scenario, and each example is a lesson. Any other
// section is a text slide. Quotations are the presenter's notes.

#include "raftcore/lesson/Lecture.h"

namespace raft {

/// Whether a text is a valid file of several lessons, or of one that is written as the example of a lecture.
bool isLecture(std::string_view text);

/// Any lessons as a lecture. `text` is their file, if they have one, and they were played without problems.
Lecture lectureOf(std::string_view text, const std::vector<PlayedLesson>& lessons);

/// Whether the new file will find the run that a part of the old one names.
using IsRunFound = std::function<bool(const LessonPart&)>;

/// The file that the lecture was read from, with only its changes written anew. A run that is not found goes into the
/// file. An error if the result could not be read again.
Expected<std::string> writeLecture(const Lecture& lecture, const IsRunFound& isFound = {});

/// The lecture as one lesson for the class, with a part for each example and for each other ending. A text slide is a
/// part of one step on the spare run.
Expected<PlayedLesson> handoutOf(const Lecture& lecture);

} // namespace raft
