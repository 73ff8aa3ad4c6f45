// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Guide.h"

#include <optional>
#include <string>

// A lesson and the run that it moves: the same in the window and in an exported page.

namespace raft {

/// The playback speed of a run.
struct Tempo {
    /// The maximum duration in seconds.
    double longest = 0;
    /// The slowdown factor where something happens.
    double slower = 1;
};

/// From one step of a lecture to the next. Like a move between two texts of a video, it takes a few seconds at most.
inline constexpr Tempo kPresented{6};

/// The view of a run that a lesson controls.
class ShownRun {
public:
    virtual ~ShownRun() = default;
    [[nodiscard]] virtual const Timeline& timeline() const = 0;
    [[nodiscard]] virtual bool isPlaying() const = 0;
    /// Opens a scenario's run at its beginning, with at least `events` events known. The future is hidden, and acting
    /// at the end of the main branch starts a new branch.
    virtual void open(const Scenario& scenario, EventIndex events) = 0;
    /// Goes to a moment of the main branch, and pauses.
    virtual void go(EventIndex events) = 0;
    /// Plays up to that moment, then pauses; the view then calls `arrive`.
    virtual void playTo(EventIndex events, Tempo tempo) = 0;
    virtual void deselect() = 0;
};

/// What the Enter key does in a lesson.
enum class EnterKey : std::uint8_t {
    nothing,
    answers,   ///< submits the picked answer
    admits,    ///< answers "I don't know"
    comesBack, ///< returns to the lesson
    goesOn,
};

/// Keeps a run at the guide's moment, or plays it there; watches what the learner does to it; and holds the answer
/// being entered.
class GuidedRun {
public:
    /// Resumes from a saved position in these stops; there is at least one. The shown run must outlive this object.
    GuidedRun(ShownRun& shown, std::vector<LessonStop> stops, const LessonPosition& from = {});

    [[nodiscard]] const Guide& guide() const { return guide_; }
    /// True while the run is at the lesson's moment, or on its way there; otherwise the learner is exploring.
    [[nodiscard]] bool isThere() const;
    /// True until the run has reached the moment of a new step: the text must not get ahead of the stage.
    [[nodiscard]] bool isComing() const;
    /// The learner's position, for saving.
    [[nodiscard]] LessonPosition standing() const;
    /// The answer that is picked or typed, as Guide takes it; empty if there is none.
    [[nodiscard]] const std::string& picked() const { return picked_; }
    /// The logical time that is left until a goal about time is reached, if nothing is needed but to wait.
    [[nodiscard]] std::optional<Time> timeToGoal() const;
    /// What the step points at, while the run is there.
    [[nodiscard]] std::vector<Highlight> highlights() const;

    // ---- Navigation.
    /// Advances, as Guide::next does; submits the picked answer, if any.
    void next();
    void back();
    /// Returns to exactly where the lesson was left.
    void comeBack();
    /// Returns to the first step.
    void startAgain() { go(0); }
    /// Goes to the beginning of a stop.
    void go(std::size_t stop);
    /// Slowly replays what the explanations are about.
    void showAgain();
    /// Shows the step's hint; the run stays where it is.
    void showHint() { guide_.showHint(); }
    /// Switches to the same stops in another language; nothing else changes.
    void translate(std::vector<LessonStop> stops);

    // ---- Answering.
    /// Picks an answer; picking it again deselects it.
    void pick(const std::string& answer);
    /// Takes a digit for the open question: as a choice, or as part of a number. False if it means nothing there.
    bool takeDigit(int digit);
    /// Handles a click on a server, with the index of its entry or 0. False if that is not an answer. In an
    /// introduction, a click on the server that the step is about does what the step asks for.
    bool takeThing(ServerId server, Index index);
    /// Submits the picked answer, or "I don't know".
    void confirm();
    /// Answers "I don't know", whatever is picked.
    void dontKnow();

    // ---- Enter and Play.
    [[nodiscard]] EnterKey enterKey() const;
    /// Handles Enter; false if it does nothing now.
    bool enter();
    /// Handles Play by showing the answer, or the next step. False if the run may simply play.
    bool takePlay();

    // ---- What happens to the run.
    /// Call when the run has changed, because the learner has acted or it has advanced. True if that was what the step
    /// asks for. In an introduction, anything else is undone.
    bool watch();
    /// Call when playback has reached its target.
    void arrive();

private:
    /// How the run gets to its place.
    enum class Way : std::uint8_t { jump, play };

    void follow(Way way);
    void openRun();
    void lookAhead();
    [[nodiscard]] bool hasNothingToAdd() const;
    [[nodiscard]] bool isAtPlace() const;

    ShownRun& shown_;
    Guide guide_;
    std::shared_ptr<const Scenario> open_;
    std::string picked_;
    /// True if the picked answer was typed rather than clicked, so further digits extend it.
    bool isTyped_ = false;
    bool isComing_ = false;
    /// When waiting reaches the goal, and the branch and undo revision for which that was found.
    std::optional<Time> goalAt_;
    std::pair<BranchId, std::uint64_t> lookedAt_{};
    /// True while this object itself moves the run.
    bool isMoving_ = false;
};

} // namespace raft
