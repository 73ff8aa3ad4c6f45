// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// A lecture: examples that are shown one after another. LectureFile.h reads and writes it as a file of lessons.

#include "raftcore/history/scenario/Scenario.h"
#include "raftcore/lesson/Guide.h"

#include <set>
#include <string>
#include <vector>

namespace raft {

/// One run, shown from its start through its bookmarks, or through steps of a lesson.
struct Example {
    std::string title{};
    Scenario run{};
    /// A lesson of one part that follows the run; no part if the run's bookmarks lead through it.
    Lesson lesson{};
    /// Only the presenter sees them.
    std::string notes{};
    /// The branches that were made while the example was shown. They are kept, but neither presented nor handed out.
    std::set<std::string> whatIfs{};
    /// Its position among the examples of `Lecture::source`; none if it was added since.
    std::optional<std::size_t> origin{};

    bool operator==(const Example&) const = default;

    [[nodiscard]] bool hasSteps() const { return !lesson.parts.empty(); }
};

struct LectureSource;

struct Lecture {
    std::string title{};
    std::vector<Example> examples{};
    /// Paragraphs below the title.
    std::vector<std::string> about{};
    /// The file that it was read from, so that saving can keep what was not changed; null for a new lecture.
    std::shared_ptr<const LectureSource> source{};

    bool operator==(const Lecture&) const = default;
};

/// One example for each run that these stops follow, with only their steps and questions.
std::vector<Example> examplesOf(const std::vector<Stop>& stops);

/// The answers to an example that has steps.
std::shared_ptr<const PlayedLesson> playedOf(const Example& example);

/// The run for the class: without what-ifs, and with the example's title.
Scenario handoutOf(const Example& example);

/// The moments that a presenter goes through: the start, and the bookmarks of one branch after another.
std::vector<Moment> momentsOf(const Timeline& timeline, const std::set<BranchId>& branches);

/// A step for each caption of the shown branch from `from` events on, and one with `opening` there if it has none.
std::vector<LessonStep> captionSteps(const Timeline& timeline, EventIndex from, const std::string& opening);

/// The whole run, at its start.
Timeline timelineOf(const Scenario& scenario);

} // namespace raft
