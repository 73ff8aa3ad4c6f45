// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/lesson/Expression.h"
#include "raftcore/lesson/Lesson.h"

#include <functional>
#include <memory>
#include <vector>

// A lesson with the results of its runs: the moment of each step and question, and which answers are right. None of
// this is stored, so a lesson cannot go stale when the program changes.

namespace raft {

/// A question's moments, as numbers of events, and its answer.
struct PlayedQuestion {
    EventIndex asked = 0;
    EventIndex shown = 0;
    /// The right value; for the kind `answers`, null.
    LessonValue answer{};
    /// The position of the choice that explains the right answer.
    std::size_t right = 0;
    /// The later choices that are right, too.
    std::vector<std::size_t> alsoRight{};

    [[nodiscard]] bool isRight(std::size_t choice) const;
};

/// A step's moment, as a number of events.
struct PlayedStep {
    EventIndex at = 0;
    std::vector<PlayedQuestion> questions{};
};

/// A run with the steps that follow it.
struct PlayedPart {
    std::shared_ptr<const Scenario> scenario;
    std::vector<PlayedStep> steps{};
    /// The run as learners get it: up to the goal of its last step, if there is one. The rest is a solution.
    std::shared_ptr<const Scenario> shown{};
    /// A lecture can still show a run that is `playable`. One that is `changed` no longer comes to what was recorded.
    enum class State : std::uint8_t { unplayable, playable, changed };
    State state = State::unplayable;
    /// What is wrong with the run itself; usually empty.
    Text problem{};
    /// The same, and what is wrong with its steps, each with its line.
    std::vector<Error> problems{};
};

/// A lesson, with the results for each of its parts, steps and questions.
struct PlayedLesson {
    Lesson lesson;
    std::vector<PlayedPart> parts{};
};

/// Finds the scenario that a part of a lesson names, or says what is wrong with it.
using ScenarioFinder = std::function<std::expected<Scenario, std::vector<Error>>(const LessonPart& part)>;

/// Plays all runs of a lesson. Every problem is added to `problems`, with its line: a moment that never comes, a
/// mistake in an expression, or no right answer or too many. Its step or question gets it too, and has no valid
/// result.
PlayedLesson play(Lesson lesson, const ScenarioFinder& find, std::vector<Error>& problems);

/// The first matching moment of a timeline after `since` events, and not before `notBefore`; nothing if none comes.
/// `followUps` are actions that a scenario takes right after another: the cluster never counts as quiet between them.
std::optional<EventIndex> findMoment(Timeline& timeline, const LessonMoment& moment, EventIndex since,
                                     EventIndex notBefore, const std::vector<EventIndex>& followUps = {});

/// Evaluates a question that is asked after `asked` events and answered after `shown`. Errors include its line.
Expected<PlayedQuestion> answer(const Question& question, const Timeline& timeline, EventIndex asked, EventIndex shown);

/// The right answer as the course writes it: "2", "S3", or "a" for the first choice.
std::string answerText(const Question& question, const PlayedQuestion& played);

/// The same as people read it: a choice by its label, and several with commas between them.
std::string answerLabel(const Question& question, const PlayedQuestion& played);

/// Whether two clusters are in the same state as far as the user can tell: servers, links, messages and settings, but
/// not timers. A partition equals a set of cuts that separates the same servers.
bool areAlike(const Cluster& one, const Cluster& other);

/// Whether the goal is reached at the present moment of a timeline; `since` is when it was set. Errors say what is
/// wrong with its expression.
Expected<bool> isReached(const LessonGoal& goal, const Timeline& timeline, EventIndex since);

/// The position of the first detour by which the goal was reached; nothing if there is none, and the goal counts.
std::optional<std::size_t> detourTaken(const LessonStep& step, const Timeline& timeline, EventIndex since);

} // namespace raft
