// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/FutureQuestion.h"
#include "raftcore/history/scenario/Scenario.h"
#include "widgets/scene/frame/Frame.h"

#include <QObject>

/// Connects the window to the searches.
namespace raftarium {

class ActionMenus;
class BoardPage;
class BreakPanel;
class DisasterView;
class MainWindow;
class Panel;
class PracticePage;
class QuestionsPanel;
class RulesTabs;
class WhyPanel;

/// Opens "Ask" or the board for the questions of the menus, puts the answers of searches into Why, shows the shortest
/// disaster in the place of "Break it", and plays the runs that were found.
class Searches : public QObject {
    Q_OBJECT

public:
    /// Adds the panel "Ask" to the window, which owns this object. `rules` is the page "Break it" of `tabs`.
    Searches(MainWindow& window, RulesTabs& tabs, BreakPanel* rules, WhyPanel& why);

    /// Shows "Break it" in the main area.
    void openMistakes();
    /// It is made when it is first needed.
    BoardPage& board();
    /// Plays the runs of a board, and adds them to the lecture.
    void connectBoard(BoardPage& board);
    /// It is made when it is first needed, too.
    PracticePage& practice();
    /// Why nothing is answered now; empty if questions are.
    [[nodiscard]] QString whyWithheld() const;
    /// Answers the questions of these menus.
    void answer(const ActionMenus& menus);

private:
    void connectMistakes();
    void addQuestionsPanel();
    void answerIn(WhyPanel& why);
    void followLesson();
    void enlarge(Panel* panel);
    void ask(const raft::explore::FutureQuestion& question);
    void openBoard();
    void openQuestions();
    void uncover();
    void showStage();
    void makeDisasterView();
    void findDisaster(raft::Defect defect);
    void showDisaster(bool isShown);
    void openRun(const raft::Scenario& scenario, raft::EventIndex at, scene::Layout layout,
                 const std::function<void()>& then = {});
    void offerWayBack();

    MainWindow& window_;
    RulesTabs& tabs_;
    BreakPanel* rules_;
    QuestionsPanel* questions_;
    /// Null until the rules are first shown.
    DisasterView* disaster_ = nullptr;
    /// Whether the disaster comes back when "Break it" has the main area again.
    bool wantsDisaster_ = false;
    BoardPage* board_ = nullptr;
    PracticePage* practice_ = nullptr;
    Panel* breakPanel_;
    Panel* questionsPanel_ = nullptr;
};

} // namespace raftarium
