// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/GuidedRun.h"
#include "widgets/lessons/LessonSource.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/panels/LessonCard.h"

#include <QObject>
#include <QString>

#include <chrono>
#include <functional>
#include <optional>

/// The lesson that is open in a window.
namespace raftarium {

/// Lets a lesson move the window's run, and holds what the panel, the stage and the presentation share.
class LessonPlayer : public QObject, private raft::ShownRun {
    Q_OBJECT

public:
    /// Opens the run of a scenario at its beginning, with at least `events` events known.
    using Opener = std::function<void(const raft::Scenario& scenario, raft::EventIndex events)>;
    /// The arguments must outlive this object.
    LessonPlayer(Session& session, Player& player, ViewState& view, Opener open, QObject* parent = nullptr);

    /// Replaces the clock that tells how soon after playback a key was pressed.
    using Clock = std::function<std::chrono::steady_clock::time_point()>;
    void setClock(Clock now) { now_ = std::move(now); }

    /// Null while there is no lesson.
    [[nodiscard]] const raft::Guide* guide() const { return lesson_ ? &lesson_->guide() : nullptr; }
    /// True while the run is at the lesson's moment, or playing towards it.
    [[nodiscard]] bool isThere() const { return !lesson_ || lesson_->isThere(); }
    /// True until the run has reached the moment of a new step.
    [[nodiscard]] bool isComing() const { return lesson_ && lesson_->isComing(); }
    /// The answer that is picked or typed; empty if there is none.
    [[nodiscard]] QString picked() const { return lesson_ ? QString::fromStdString(lesson_->picked()) : QString(); }
    /// True if the lesson is for complete beginners; such a lesson has its own page.
    [[nodiscard]] bool isIntroduction() const { return lesson_ && raft::isIntroduction(lesson_->guide().lesson()); }
    /// True at a task whose goal is reached.
    [[nodiscard]] bool isSolved() const { return lesson_ && guide()->isDone() && guide()->step().goal; }
    /// What the lesson shows now; nothing while there is no lesson.
    [[nodiscard]] std::optional<scene::LessonCard> card(bool isPresented = false) const;
    /// Changes whenever the card does, apart from the answer that is picked; never empty.
    [[nodiscard]] QString cardKey() const;

    /// The source of the open lesson; it has no stops while there is no lesson.
    [[nodiscard]] const LessonSource& source() const { return source_; }
    /// The learner's progress. There must be a lesson.
    [[nodiscard]] raft::LessonPosition standing() const { return lesson_->standing(); }

    /// Opens a lesson with the progress `from`, and replaces the present run. Does nothing if the source has no stops.
    void begin(LessonSource source, const raft::LessonPosition& from = {});
    /// Switches the lesson to the present language. Everything else stays as it is.
    void translate();
    /// Passes a digit to the open question. False if the question does not accept it.
    bool takeDigit(int digit);
    /// What the Enter key does, unless it opens a menu.
    [[nodiscard]] raft::EnterKey enterKey() const { return lesson_ ? lesson_->enterKey() : raft::EnterKey::nothing; }
    /// True if Enter should open the selection's menu instead: the learner has to act, or is experimenting.
    [[nodiscard]] bool leavesEnter() const;
    /// Handles the Enter key: the lesson continues, or explains what it is waiting for. False if there is no lesson.
    bool takeEnter();

public slots:
    // These call the functions of raft::GuidedRun with the same names. Without a lesson, they do nothing.
    void next();
    void back();
    void comeBack();
    void showAgain();
    void startAgain();
    void pick(const QString& answer);
    void confirm();
    void dontKnow();
    void showHint();
    /// Ends the lesson; the run stays.
    void leave();

signals:
    /// The step, the question or the answer has changed, or the run has left or reached the lesson's place.
    void changed();
    /// The learner's next move would discard their work; `proceed` makes it, if they agree to `question`.
    void discardWanted(const QString& question, const std::function<void()>& proceed);
    /// A solved task could not be written to the disk.
    void keepingFailed(const raft::Error& error);
    void stepChanged();
    /// The learner wants to return to the lesson and read it.
    void textWanted();
    /// The run has left the lesson's moment; `waits` says what the lesson is waiting for.
    void left(const QString& waits);
    /// The learner wants to continue, but the lesson is waiting for something else.
    void kept(const QString& waits);
    /// The learner wants to continue after the end of the lesson.
    void followingWanted();
    /// A lesson was opened, or the lesson has ended.
    void opened(bool isOpen);

private:
    [[nodiscard]] const raft::Timeline& timeline() const override { return session_.timeline(); }
    [[nodiscard]] bool isPlaying() const override { return player_.isPlaying(); }
    void open(const raft::Scenario& scenario, raft::EventIndex events) override;
    void go(raft::EventIndex events) override;
    void playTo(raft::EventIndex events, raft::Tempo tempo) override;
    void deselect() override { view_.select({}); }

    /// Calls a function of the lesson, if there is one, and shows what has changed.
    template <typename Verb>
    void callLesson(Verb verb);
    void show();
    void followTask();
    void restoreSolution(const QString& path, raft::EventIndex begin);
    void followCountdown();
    /// Handles a click on an object: as an answer, or as the action that the step asks for.
    void take(const scene::Id& thing);
    [[nodiscard]] bool isUnseen() const;

    Session& session_;
    Player& player_;
    ViewState& view_;
    Opener open_;
    LessonSource source_;
    std::optional<raft::GuidedRun> lesson_;
    /// True while the lesson itself moves or opens the run.
    bool isMoving_ = false;
    /// Whether the run was at the lesson's place at the last check.
    bool wasThere_ = true;
    /// The step whose panels were opened last.
    const raft::LessonStep* step_ = nullptr;
    /// True from opening the run of a part until it has its layout.
    bool isNewRun_ = false;
    /// Whether the future was hidden before the lesson.
    bool hidFuture_ = false;
    /// The speed before the lesson.
    double speed_ = 0;
    /// The speed before a countdown, while there is one.
    std::optional<double> unhurried_;
    /// The file for the present task's solution, and whether it has been written or read.
    QString task_;
    bool isTaskKept_ = false;
    Clock now_ = [] { return std::chrono::steady_clock::now(); };
    /// When playback last reached its target.
    std::optional<std::chrono::steady_clock::time_point> arrivedAt_;
};

} // namespace raftarium
