// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// A lecture as a file of lessons: its title is a heading without a scenario, and each example is a lesson. Any other
// section is a text slide. Quotations are the presenter's notes.

#include "raftcore/lesson/Lecture.h"

namespace raft {

/// Whether a text is a valid file, and a lecture.
bool isLecture(std::string_view text);

/// Any lessons as a lecture. `text` is their file, if they have one, and all their runs were playable.
Lecture lectureOf(std::string_view text, const std::vector<PlayedLesson>& lessons);

/// What the writer must know of the new file's surroundings.
struct LectureTarget {
    /// Whether it will find the run that a part of the old file names. If not, the run goes into the file.
    std::function<bool(const LessonPart&)> isFound{};
    /// The path by which it finds a picture.
    std::function<std::string(const std::string&)> pathOf{};
    /// Numbers that no new question may get.
    std::set<std::uint32_t> takenNumbers{};
};

/// The file that the lecture was read from, with only its changes written anew. An error if the result could not be
/// read again.
Expected<std::string> writeLecture(const Lecture& lecture, const LectureTarget& target = {});

/// Joins two files that were both made from `base`. An error, whose place is the example's title, if both have changed
/// the same example. The result has the encoding of `theirs`.
Expected<std::string> mergeLectures(std::string_view base, std::string_view ours, std::string_view theirs);
/// The numbers of the questions that `theirs` has added.
std::set<std::uint32_t> newQuestionNumbers(std::string_view base, std::string_view theirs);

/// The lecture as one lesson for the class, with a part for each example and for each other ending. A text slide is a
/// part of one step on the spare run, and so is an opening.
Expected<PlayedLesson> handoutOf(const Lecture& lecture);
/// The examples of that lesson, with a text slide for each opening, and for the title if it has more than words.
std::vector<Example> examplesForHandout(const Lecture& lecture);

} // namespace raft
