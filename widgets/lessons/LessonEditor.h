// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/lessons/LessonDraft.h"
#include "widgets/lessons/QuestionForm.h"
#include "widgets/playback/Session.h"

#include <QDialog>
#include <QTimer>

#include <optional>
#include <string>

class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace raft {
struct LessonFile;
}

/// Writing lessons.
namespace raftarium {

/// A lesson as text, with the answer to each question below it, and a form for questions about the present moment of
/// the window's run. It stays open beside the window, so that the author can go to other moments.
class LessonEditor : public QDialog {
    Q_OBJECT

public:
    /// The session and the draft must outlive this object.
    LessonEditor(Session& session, LessonDraft& draft, QWidget* window);

    /// Starts a new lesson from the window's run, with one step for each bookmark, or one for the present moment.
    void begin(const QString& title);
    /// Shows what the draft has opened.
    void showDraft();
    /// Starts from a lesson that has no file of the user's.
    void edit(const raft::PlayedLesson& played);
    /// The lesson's file, with its runs inside.
    [[nodiscard]] std::string text() const;

public slots:
    /// Closes the editor, unless there are unsaved changes and the user cancels.
    void reject() override;

signals:
    void tryWanted(const std::string& text);

private:
    void followRun();
    void adoptRun();
    void playRun(const raft::Scenario& run);
    bool isAtMomentOfRun();
    void followMoment();
    void refreshAnswer();
    std::optional<raft::PlayedLesson> check();
    void addQuestion();
    [[nodiscard]] raft::LessonStep stepHere() const;
    [[nodiscard]] std::string nameOfRun() const;
    void foldRuns(const raft::LessonFile& file);

    Session& session_;
    LessonDraft& draft_;
    /// The name of the window's run in the lesson, and a copy of that run; none if the window shows another run.
    std::string runName_;
    std::optional<raft::Timeline> run_;
    /// True while the lesson copies changes made to the window's run.
    bool isFollowed_ = false;
    QPlainTextEdit* lesson_;
    QLabel* findings_;
    QLabel* news_;
    QuestionForm* form_;
    QPushButton* add_;
    QTimer checkTimer_;
    /// Active while the present moment keeps changing.
    QTimer movingTimer_;
    /// The moment that the shown answer is about.
    std::optional<raft::EventIndex> answeredAt_;
};

} // namespace raftarium
