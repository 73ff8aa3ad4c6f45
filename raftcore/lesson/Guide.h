// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/PlayedLesson.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

// Leads a learner through lessons, in the window and in an exported page alike: what to say, what to wait for, and
// where the run has to be. It doesn't move the run itself.

namespace raft {

/// A step to go through, with some of its questions.
struct LessonStop {
    std::shared_ptr<const PlayedLesson> lesson;
    std::size_t part = 0;
    std::size_t step = 0;
    /// The positions of the questions that are asked.
    std::vector<std::size_t> questions{};
    /// True for a question that was answered wrongly in an earlier lesson.
    bool isAgain = false;
    /// The note from a lecturer's plan, and what to do after this stop.
    std::string note{};
    std::string after{};
};

/// All steps of a lesson, with all their questions.
std::vector<LessonStop> stopsOf(const std::shared_ptr<const PlayedLesson>& lesson);

/// The learner's answer to a question, and its explanation.
struct Explained {
    const Question* question = nullptr;
    /// The given answer, in words; empty for "I don't know".
    std::string given{};
    /// The right answer, in words.
    std::string right{};
    bool isRight = false;
    /// Why that is right.
    std::string text{};
    /// Corrects the misconception behind a wrong answer; may be empty.
    std::string correction{};
};

/// How many questions were answered, and how many of them correctly.
struct Score {
    std::size_t answered = 0;
    std::size_t right = 0;
    bool operator==(const Score&) const = default;
};

/// A learner's position, so that a lesson can be left and resumed.
struct LessonPosition {
    /// The stop's number, from 0.
    std::size_t at = 0;
    /// The answers to its questions so far; nothing for "I don't know".
    std::vector<std::optional<std::string>> given{};
    /// True if the step's action was taken.
    bool isDone = false;
    /// How far the run had shown the action's result, in events.
    EventIndex place = 0;
    /// An answer that was picked or typed, but not submitted yet.
    std::string picked{};
    /// The scores, by stop.
    std::map<std::size_t, Score> scores{};
    bool operator==(const LessonPosition&) const = default;
};

/// A learner's position in a lesson. Every function leaves it at a moment of a run, `place()`; the view jumps or plays
/// to that moment, and reports when it has arrived.
class Guide {
public:
    /// Resumes from a saved position in these stops; there is at least one. Answers that don't fit the stops are
    /// dropped.
    explicit Guide(std::vector<LessonStop> stops, const LessonPosition& from = {});

    /// What the guide waits for.
    enum class Phase : std::uint8_t {
        reads,    ///< the learner to read the step
        asks,     ///< the answer to a question
        acts,     ///< the learner's action, or a goal to be reached
        shows,    ///< the run to play on to an answer
        explains, ///< the learner to read the explanations
    };

    // ---- Where the learner is.
    [[nodiscard]] Phase phase() const { return phase_; }
    [[nodiscard]] const std::vector<LessonStop>& stops() const { return stops_; }
    [[nodiscard]] std::size_t at() const { return at_; }
    [[nodiscard]] const LessonStop& stop() const { return stops_[at_]; }
    [[nodiscard]] const Lesson& lesson() const { return stop().lesson->lesson; }
    [[nodiscard]] const LessonStep& step() const { return lesson().parts[stop().part].steps[stop().step]; }
    [[nodiscard]] const PlayedPart& part() const { return stop().lesson->parts[stop().part]; }
    /// The moment at which the run has to be, in events.
    [[nodiscard]] EventIndex place() const { return place_; }
    /// Where the run was before it played on to the last answer.
    [[nodiscard]] EventIndex shownFrom() const { return shownFrom_; }
    /// The whole position, except for an answer that is not submitted yet.
    [[nodiscard]] LessonPosition standing() const;
    /// True if the step's action was taken, or its goal reached.
    [[nodiscard]] bool isDone() const { return isDone_; }
    /// Why a goal that was reached does not count; otherwise null.
    [[nodiscard]] const Detour* detour() const { return detour_ ? &step().detours[*detour_] : nullptr; }
    /// True if the learner has asked for the step's hint.
    [[nodiscard]] bool isHintShown() const { return isHintShown_; }
    /// True after the last step.
    [[nodiscard]] bool isOver() const { return isOver_; }
    /// What the stage shows in an introduction: all that its steps have revealed so far. Nothing in any other lesson,
    /// where the stage shows everything.
    [[nodiscard]] std::optional<Reveals> reveals() const;
    /// True if the lesson was completed. A challenge has to be met for that: skipping it is not enough.
    [[nodiscard]] bool isPassed() const { return isChallenge(lesson()) ? isDone_ : isOver_; }

    // ---- The open question.
    /// Null unless one is open.
    [[nodiscard]] const Question* question() const;
    /// How many questions the stop has, and which one of them is open, from 1.
    [[nodiscard]] std::size_t questionCount() const { return stop().questions.size(); }
    [[nodiscard]] std::size_t questionNumber() const { return given_.size() + 1; }
    /// Answers the open question: by a choice's position from 1, a server's number, an index or a number; nothing for
    /// "I don't know". False if that is not a possible answer.
    bool answer(const std::optional<std::string>& given);
    /// The explanations for this stop that are available so far.
    [[nodiscard]] std::vector<Explained> explained() const;
    /// The total score since the beginning.
    [[nodiscard]] Score score() const;

    // ---- Navigation.
    /// Advances: answers "I don't know", takes the learner's action, skips the animation, or goes to the next step.
    void next();
    /// Goes back: from the end of the lesson to the last step, to the beginning of the step, or to the previous step as
    /// it was left, with its answers and explanations.
    void back();
    /// Goes to the beginning of a stop.
    void go(std::size_t stop);
    void showHint() { isHintShown_ = !step().hint.empty(); }
    /// Call when the run has reached `place()`.
    void arrive();
    /// Switches to the same stops in another language.
    void translate(std::vector<LessonStop> stops);

    // ---- The learner's own action.
    /// Checks what the learner has done to the run; the present moment is on the learner's own branch. True if it did
    /// what the step asks for, in whatever way, or reached the step's goal without a detour.
    bool observe(const Timeline& timeline);
    /// The learner is back on the lesson's own run, where nothing was tried.
    void forgetDetour() { detour_.reset(); }

private:
    [[nodiscard]] const PlayedQuestion& played(std::size_t position) const;
    [[nodiscard]] const Question& asked(std::size_t position) const;
    void settle();
    void showNext();

    /// The state in which a stop was left.
    struct Left {
        Phase phase = Phase::reads;
        std::vector<std::optional<std::string>> given{};
        bool isDone = false;
        EventIndex place = 0;
        EventIndex shownFrom = 0;
    };

    std::vector<LessonStop> stops_;
    std::size_t at_ = 0;
    Phase phase_ = Phase::reads;
    EventIndex place_ = 0;
    EventIndex shownFrom_ = 0;
    bool isDone_ = false;
    bool isOver_ = false;
    bool isHintShown_ = false;
    /// The position of the detour by which the goal was reached.
    std::optional<std::size_t> detour_;
    /// The answers to the questions of this stop, in their order.
    std::vector<std::optional<std::string>> given_;
    /// The scores, by stop.
    std::map<std::size_t, Score> scores_;
    /// The stops that the learner has moved on from, except goals: the actions that reached them are gone.
    std::map<std::size_t, Left> left_;
};

} // namespace raft
