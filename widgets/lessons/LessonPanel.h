// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/lessons/LessonPlayer.h"
#include "widgets/scene/panels/LessonCard.h"

#include "raftcore/exercises/Exercise.h"
#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

/// The panel of a lesson.
namespace raftarium {

class ChoiceButton;
class FlowLayout;

/// A lesson's text as HTML: bold words and code stand out.
QString lessonHtml(const std::string& text);

/// One short bar for each step of a lesson: done, current or upcoming.
class StepBars : public QWidget {
public:
    /// The view must outlive it.
    explicit StepBars(const ViewState& view) : view_(view) { setFixedHeight(5); }
    void show(std::size_t present, std::size_t all);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const ViewState& view_;
    std::size_t present_ = 0;
    std::size_t all_ = 0;
};

/// Shows the current step's text, its question, the outcome of the answers, and the navigation buttons.
class LessonPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    LessonPanel(LessonPlayer& lessons, const ViewState& view, QWidget* parent = nullptr);

    /// Sets the title of the lesson that is offered after the last step; empty for none.
    void setFollowing(const QString& title);
    /// Sets a function that tells how many missed questions the first step can offer again.
    void setReviewCounter(std::function<std::size_t()> count) { countReview_ = std::move(count); }
    /// Adds a widget below the step's text, for what a search says.
    void addBelowText(QWidget* below);

signals:
    /// The user wants to choose a lesson, or to continue with the next one.
    void chooseWanted();
    void followingWanted();
    void resultWanted();
    void reviewWanted();
    void practiceWanted(raft::exercises::Kind kind);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void refresh();
    void fill(const scene::LessonCard* card);
    void fillQuestion(const scene::LessonQuestion& question);
    void fillNumber(const scene::LessonQuestion& question, QVBoxLayout& column);
    void fillOutcome(const scene::LessonOutcome& outcome);
    void fillNavigation(const scene::LessonCard& card);
    void addNavigation(const scene::LessonCard& card, FlowLayout& row);
    void fillNone();
    void scrollToWhatMatters();
    void showPicked();
    void showEnter();
    QPushButton* makeButton(const std::string& text, const char* name, void (LessonPlayer::*verb)());

    LessonPlayer& lessons_;
    const ViewState& view_;
    QString following_;
    std::function<std::size_t()> countReview_ = [] { return std::size_t{0}; };
    /// The state that the current content was built for.
    QString shownState_;
    QLabel* title_;
    QLabel* place_;
    StepBars* bars_;
    QScrollArea* area_;
    QWidget* content_ = nullptr;
    QVBoxLayout* column_ = nullptr;
    /// The next and back buttons. They are below the scroll area, so that they never move.
    QWidget* navigation_ = nullptr;
    QList<ChoiceButton*> choices_;
    QLineEdit* number_ = nullptr;
    QPushButton* confirm_ = nullptr;
    /// True while the panel keeps the relevant part in view, until the learner scrolls.
    bool isKept_ = false;
    /// True for a lesson that has just been opened: it is shown from its beginning.
    bool isNew_ = true;
};

} // namespace raftarium
