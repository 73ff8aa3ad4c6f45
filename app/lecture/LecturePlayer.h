// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Goes through a lecture.

#include "app/lecture/ExampleEditor.h"
#include "app/lecture/WhatIf.h"
#include "widgets/lessons/LessonPlayer.h"
#include "widgets/paint/TextSlidePainter.h"
#include "widgets/scene/panels/SlideText.h"

namespace raftarium {

/// Shows one example at a time as the window's run, and leads through its screens. Outside a presentation, an example
/// that has tasks for a learner is shown as a lesson instead.
class LecturePlayer : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    LecturePlayer(LectureDocument& lecture, Document& document, Session& session, Player& player, ViewState& view,
                  LessonPlayer& lessons);

    [[nodiscard]] LectureDocument& document() const { return lecture_; }
    [[nodiscard]] const Session& session() const { return session_; }
    [[nodiscard]] ViewState& view() const { return view_; }
    /// The example that is shown, or was last; -1 for none.
    [[nodiscard]] int position() const { return position_; }
    /// Null while the window shows any other run. The lecture's title is a text slide before the first example.
    [[nodiscard]] const raft::Example* shown() const;
    [[nodiscard]] bool isAtTitle() const { return title_.has_value(); }
    [[nodiscard]] bool isPresenting() const { return isPresenting_; }
    /// True if the stage still shows the example in which a presentation was ended before the lecture's end.
    [[nodiscard]] bool isInterrupted() const { return isInterrupted_; }
    /// Null unless the shown example has a run.
    [[nodiscard]] ExampleEditor* editor() const { return editor_.get(); }

    // ---- The screens of the shown example.
    [[nodiscard]] const raft::Screens& screens() const { return screens_; }
    /// The screen that is shown, is coming, or was left.
    [[nodiscard]] std::size_t at() const { return at_; }
    /// Null while the stage shows any other moment.
    [[nodiscard]] const raft::Screen* screen() const;
    [[nodiscard]] bool isWhatIf() const;
    /// True in a what-if while `next` still plays to an outcome.
    [[nodiscard]] bool hasOutcomeAhead() const { return whatIf_ && whatIf_->isValid() && whatIf_->hasNext(); }
    /// What the class reads beside the stage; empty if the run's own sentence is to be shown.
    [[nodiscard]] scene::SlideText text() const;
    /// Null unless a text slide is shown.
    [[nodiscard]] std::shared_ptr<const TextSlidePainter> slide() const;
    /// The presenter's notes for the screen, or else for the example.
    [[nodiscard]] std::string notes() const;
    /// The positions of the example and the screen that `next` leads to; nothing at the end.
    [[nodiscard]] std::optional<std::pair<int, std::size_t>> following() const;

    /// While presenting, `next` plays, and acting makes a what-if.
    void setPresenting(bool isPresenting);
    /// True from when the class sees the screen on which the notes are edited, until the presenter asks for them.
    [[nodiscard]] bool hidesNotes() const { return hidesNotes_; }
    void setHidesNotes(bool hides) {
        hidesNotes_ = hides;
        emit screenChanged();
    }
    /// Replaces the window's run by an example, at its start or at a position in its screens or its lesson.
    void show(int position, const raft::LessonPosition& from = {});
    void showTitle();
    /// Shows the last example again, where it was left. There must be one.
    void comeBack();
    /// These need an example that is shown. In a what-if, `next` and `back` go through its outcomes, and then return to
    /// where it began.
    void goTo(std::size_t screen);
    void goToEndOf(raft::BranchId branch);
    void next();
    void back();
    /// Writes the layout of the shown run into the lecture.
    void storeShownRun();

    /// Whether Undo and Redo are those of the lecture. Otherwise they are those of the run.
    [[nodiscard]] bool takesUndo() const;
    /// These show the place of the edit.
    void undo() { undoOrRedo(&LectureDocument::undo, lecture_.undoStack().undoText(), tr("Undone: %1.")); }
    void redo() { undoOrRedo(&LectureDocument::redo, lecture_.undoStack().redoText(), tr("Redone: %1.")); }
    /// Gives the shown example the logs of this run to start with. It must have an editor.
    void changeLogs(const raft::Scenario& board);

signals:
    /// Another example is shown, or none.
    void changed();
    /// The screens have changed, or the stage has reached or left one.
    void screenChanged();

private:
    void open(const raft::Example& example, const raft::LessonPosition& from);
    void release();
    void undoOrRedo(PlaceInLecture (LectureDocument::*step)(), const QString& what, const QString& news);
    void findScreens();
    void followMove(int from, int to);
    void followRereading();
    void followLesson();
    void followMoment();
    void followTexts();
    void startTimers();
    void followAction();
    void playTo(std::size_t screen);
    void showNeighbour(int step);
    [[nodiscard]] bool isAt(const raft::Screen& screen) const;
    [[nodiscard]] bool isComing() const;
    [[nodiscard]] bool opensAsLesson(const raft::Example& example) const;

    LectureDocument& lecture_;
    Document& document_;
    Session& session_;
    Player& player_;
    ViewState& view_;
    LessonPlayer& lessons_;
    int position_ = -1;
    std::optional<raft::Example> title_;
    std::unique_ptr<ExampleEditor> editor_;
    raft::Screens screens_;
    std::size_t at_ = 0;
    /// True while the run plays to `at_`.
    bool isOnWay_ = false;
    std::optional<WhatIf> whatIf_;
    /// How many actions the shown branch had when it last changed.
    std::size_t actions_ = 0;
    /// The text slide among the screens, if there is one.
    std::shared_ptr<const TextSlidePainter> slide_;
    raft::LessonPosition leftStep_;
    bool isPresenting_ = false;
    bool hidesNotes_ = false;
    bool isInterrupted_ = false;
    /// True while this object itself moves the run.
    bool isMoving_ = false;
    /// What `screenChanged` was last sent for.
    std::tuple<std::size_t, bool, bool, raft::BranchId, raft::Text, bool> announced_;
};

} // namespace raftarium
