// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/controls/CoveringPage.h"
#include "widgets/lessons/LessonPanel.h"
#include "widgets/views/stage/StageView.h"

#include <QTimer>

class QHBoxLayout;
class QLabel;

/// The page for a lesson that introduces Raft.
namespace raftarium {

/// A ring that pulses around the click target, on top of a stage.
class PulsingRing : public QWidget {
public:
    PulsingRing(const ViewState& view, StageView* stage);

    /// Appears around this object after a delay; disappears at once if there is no object.
    void follow(const std::optional<scene::Id>& thing);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void place();

    const ViewState& view_;
    const StageView& stage_;
    std::optional<scene::Id> thing_;
    QTimer patience_;
    QTimer beat_;
    int beats_ = 0;
};

/// Shows only an introduction: the stage, one idea in large type below it, and one thing to do.
class IntroductionPage : public CoveringPage {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    IntroductionPage(LessonPlayer& lessons, Session& session, Player& player, ViewState& view,
                     const scene::FrameMaker& frames, QWidget* window);

signals:
    /// How the learner wants to continue after the last step.
    void courseWanted();
    void breakingWanted();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void fill(const scene::LessonCard& card);
    QPushButton* addButton(QHBoxLayout& row, const std::string& text, const char* name,
                           const std::function<void()>& act);
    void followTarget(const scene::LessonCard& card);

    LessonPlayer& lessons_;
    const ViewState& view_;
    StageView* stage_;
    PulsingRing* ring_;
    StepBars* bars_;
    QLabel* text_;
    QLabel* request_;
    /// The next and back buttons in the middle, and the leave button on the right.
    QHBoxLayout* row_;
    QHBoxLayout* side_;
    /// The state that the current texts and buttons were built for.
    QString shown_;
};

} // namespace raftarium
