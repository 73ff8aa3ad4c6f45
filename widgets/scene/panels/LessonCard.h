// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/GuidedRun.h"
#include "widgets/scene/picture/Id.h"
#include "widgets/scene/picture/Words.h"

#include <optional>
#include <string>
#include <vector>

/// The texts beside the stage during a lesson, in the window and in exported pages.
namespace scene {

/// A paragraph; its text can contain **bold** words and `code`.
struct LessonLine {
    enum class Role : std::uint8_t {
        text,    ///< what the step says
        request, ///< what the learner is asked to do
        quiet,   ///< a hint, or something about the lesson
        heading,
        reply, ///< a response to something that the learner did
    };
    Role role = Role::text;
    std::string text{};
};

/// The open question.
struct LessonQuestion {
    raft::QuestionKind kind{};
    std::string text{};
    /// The answers to choose from; none if a number is asked for, or something on the stage.
    std::vector<std::string> choices{};
    std::string hint{};
    /// The labels of the buttons that confirm an answer, or give none.
    std::string confirm{};
    std::string skip{};
};

/// The answer to a question, and why it is right.
struct LessonOutcome {
    std::string question{};
    /// "✓ **2**"; after any other answer, "**The answer: 2**".
    std::string verdict{};
    std::string text{};
    /// What was wrong with the learner's answer. It comes last.
    std::string correction{};
};

/// The whole card, from top to bottom. A button without a text is not shown.
struct LessonCard {
    std::string title{};
    /// "4 of 7 · §5.3"
    std::string place{};
    std::size_t at = 0;
    std::size_t steps = 0;
    /// Whether the lesson was completed, or the challenge met.
    bool isPassed = false;
    std::vector<LessonLine> lines{};
    std::optional<LessonQuestion> question{};
    std::vector<LessonOutcome> outcomes{};
    /// Whether the learner has to reach a goal, by any means.
    bool isTask = false;
    /// What the lesson waits for while the run is elsewhere.
    std::string waits{};
    // ---- Buttons.
    /// Shows the step's hint.
    std::string hint{};
    /// Slowly replays the events that the outcomes refer to.
    std::string showAgain{};
    /// Returns to where the learner left the lesson, or to the beginning of a task.
    std::string comeBack{};
    bool isComeBackUsual = true;
    std::string back{};
    bool canGoBack = false;
    std::string next{};
    /// Whether this is the default choice now, and is therefore highlighted.
    bool isNextUsual = true;
    std::string again{};
    /// Saves the learner's result, to hand it in.
    std::string save{};

    // ---- Only in an introduction, which appears in large type below the stage.
    bool isIntroduction = false;
    /// The button that does what the step asks for, if nothing on the stage can be clicked for that; and the command
    /// that it sends, if any.
    std::string act{};
    std::string command{};
    /// The click target, or the line to draw.
    std::optional<Id> target{};
    /// Switches to the full program, keeping the cluster as it is.
    std::string leave{};
    /// After the last step, the other ways to continue: the first lesson of the course, and the rules to break.
    std::string course{};
    std::string breaking{};
    [[nodiscard]] bool isLast() const { return !course.empty(); }
};

/// The text of a step without its request to the learner, and without what its goal teaches.
std::string proseOf(const raft::LessonStep& step);
/// What the step's goal teaches: the text that follows the goal. It can give the solution away, so it is shown only
/// once the goal is reached or skipped. Empty without a goal.
std::string learnedFrom(const raft::LessonStep& step);

/// Where the card is shown. This determines how to act on objects: in a page, a single click opens an object's menu.
/// The projector is a window whose card nobody in the room answers for themselves.
enum class Medium : std::uint8_t { window, page, projector };

LessonCard lessonCard(const raft::GuidedRun& run, const raft::Cluster& cluster, const Words& words, Medium medium);
/// The card for complete beginners: one idea in one or two sentences, and one thing to do.
LessonCard introductionCard(const raft::GuidedRun& run, const Words& words);
/// Changes whenever the card of this lesson does, apart from the answer that is picked.
std::string cardKey(const raft::GuidedRun& run);

} // namespace scene
