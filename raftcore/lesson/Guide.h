// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/PlayedLesson.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

// Leads a learner through lessons, in the window and in an exported page alike: what is said, what is waited for, and
// where the run has to stand. It moves no run itself.

namespace raft {

/// A step to go through, with some of its questions.
struct Stop {
    std::shared_ptr<const PlayedLesson> lesson;
    std::size_t part = 0;
    std::size_t step = 0;
    /// The positions of the questions that are asked.
    std::vector<std::size_t> questions{};
    /// True for a question that was answered wrong in an earlier lesson.
    bool isAgain = false;
    /// What a lecturer's plan says about it, and what is to be done after it.
    std::string note{};
    std::string after{};
};

/// All steps of a lesson, with all their questions.
std::vector<Stop> stopsOf(const std::shared_ptr<const PlayedLesson>& lesson);

/// What was answered to a question, and what is to be said about it.
struct Explained {
    const Question* question = nullptr;
    /// What was answered, in words; empty for "I don't know".
    std::string given{};
    /// The right answer, in words.
    std::string right{};
    bool isRight = false;
    /// Why that is right.
    std::string text{};
    /// What is said to the thought behind a wrong answer; empty if nothing is.
    std::string correction{};
    /// For the kind `answers` the position of the right choice, from 1; else 0.
    std::size_t rightChoice = 0;
};

/// How many questions were answered, and how many of them right.
struct Score {
    std::size_t answered = 0;
    std::size_t right = 0;
    bool operator==(const Score&) const = default;
};

/// Where a learner was, so that a lesson can be left and found again there.
struct Standing {
    /// The stop's number, from 0.
    std::size_t at = 0;
    /// The answers to its questions so far; nothing for "I don't know".
    std::vector<std::optional<std::string>> given{};
    /// True if the step's action was taken.
    bool isDone = false;
    /// How far the run had shown what comes of it, in events.
    EventIndex place = 0;
    /// An answer that was picked or typed, and not given yet.
    std::string picked{};
    /// What came of the answers, by their stops.
    std::map<std::size_t, Score> scores{};
    bool operator==(const Standing&) const = default;
};

/// Where a learner stands. Every function leaves it at a moment of a run, `place()`; whoever shows the run goes there,
/// or plays on to it, and tells when it has arrived.
class Guide {
public:
    /// Begins where somebody stood in these stops; there is at least one. Answers that do not fit them are left out.
    explicit Guide(std::vector<Stop> stops, const Standing& from = {});

    /// What is waited for.
    enum class Phase : std::uint8_t {
        reads,    ///< that the learner has read the step
        asks,     ///< the answer to a question
        acts,     ///< the learner's action, or that a goal is reached
        shows,    ///< the run, which plays on to an answer
        explains, ///< that the learner has read the explanations
    };

    // ---- Where the learner is.
    [[nodiscard]] Phase phase() const { return phase_; }
    [[nodiscard]] const std::vector<Stop>& stops() const { return stops_; }
    [[nodiscard]] std::size_t at() const { return at_; }
    [[nodiscard]] const Stop& stop() const { return stops_[at_]; }
    [[nodiscard]] const Lesson& lesson() const { return stop().lesson->lesson; }
    [[nodiscard]] const LessonStep& step() const { return lesson().parts[stop().part].steps[stop().step]; }
    [[nodiscard]] const PlayedPart& part() const { return stop().lesson->parts[stop().part]; }
    /// How many events of the run have to have happened.
    [[nodiscard]] EventIndex place() const { return place_; }
    /// Where the run was before it played on to the last answer.
    [[nodiscard]] EventIndex shownFrom() const { return shownFrom_; }
    /// All of that, but for an answer that is not given yet.
    [[nodiscard]] Standing standing() const;
    /// True if the step's action was taken, or its goal reached.
    [[nodiscard]] bool isDone() const { return isDone_; }
    /// Why a goal that was reached does not count; null if that is not so.
    [[nodiscard]] const Detour* detour() const { return detour_ ? &step().detours[*detour_] : nullptr; }
    /// True if the learner has asked for the step's hint.
    [[nodiscard]] bool isHintShown() const { return isHintShown_; }
    /// True behind the last step.
    [[nodiscard]] bool isOver() const { return isOver_; }
    /// What the stage shows in an introduction: all that its steps have revealed so far. Nothing in any other lesson,
    /// where the stage shows everything.
    [[nodiscard]] std::optional<Reveals> reveals() const;
    /// True if the lesson was gone through. A challenge has to be met for that: skipping it is not enough.
    [[nodiscard]] bool isPassed() const { return isChallenge(lesson()) ? isDone_ : isOver_; }

    // ---- The open question.
    /// Null unless one is open.
    [[nodiscard]] const Question* question() const;
    /// How many questions the stop has, and which one of them is open, from 1.
    [[nodiscard]] std::size_t questionCount() const { return stop().questions.size(); }
    [[nodiscard]] std::size_t questionNumber() const { return given_.size() + 1; }
    /// Answers it: by a choice's position from 1, a server's number, an index or a number; nothing for "I don't know".
    /// False if that is no possible answer.
    bool answer(const std::optional<std::string>& given);
    /// The explanations that can be given by now, for this stop.
    [[nodiscard]] std::vector<Explained> explained() const;
    /// What came of the answers since the beginning.
    [[nodiscard]] Score score() const;

    // ---- Going on.
    /// Goes on: answers "I don't know", takes the learner's action, is there at once, or goes to the next step.
    void next();
    /// Goes back: from behind the last step to it, to the beginning of the step, or to the step before as it was left,
    /// with its answers and explanations.
    void back();
    /// Goes to the beginning of a stop.
    void go(std::size_t stop);
    /// Shows the step's hint.
    void showHint() { isHintShown_ = !step().hint.empty(); }
    /// The run has played on to `place()`.
    void arrive();
    /// Takes the same stops in another language.
    void translate(std::vector<Stop> stops);

    // ---- The learner's own action.
    /// Looks at what the learner has done to the run; the present moment is on the learner's own branch. True if that
    /// was what the step asks for, in whatever way; or reached its goal, not by a detour.
    bool observe(const Timeline& timeline);
    /// The learner is back on the lesson's own run, where nothing was tried.
    void forgetDetour() { detour_.reset(); }

private:
    [[nodiscard]] const PlayedQuestion& played(std::size_t position) const;
    [[nodiscard]] const Question& asked(std::size_t position) const;
    void settle();
    void showNext();

    /// How a stop was left.
    struct Left {
        Phase phase = Phase::reads;
        std::vector<std::optional<std::string>> given{};
        bool isDone = false;
        EventIndex place = 0;
        EventIndex shownFrom = 0;
    };

    std::vector<Stop> stops_;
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
    /// What came of the answers, by their stops.
    std::map<std::size_t, Score> scores_;
    /// The stops of a lesson that were left for the next one, but for goals: what reached them is not there any more.
    std::map<std::size_t, Left> left_;
};

} // namespace raft
