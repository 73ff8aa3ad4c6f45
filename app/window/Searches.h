// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/WindowPart.h"
#include "raftcore/explore/questions/FutureQuestion.h"

/// Connects the window to the searches.
namespace raftarium {

class BreakPanel;
class DisasterView;
class QuestionsPanel;
class RulesTabs;
class WhyPanel;

/// Opens "Ask" for the questions of the menus, puts the answers of searches into Why, shows the shortest
/// disaster in the place of "Break it", and plays the runs that were found.
class Searches : public WindowPart {
    Q_OBJECT

public:
    /// The window must have its panels.
    explicit Searches(MainWindow& window);

    /// Shows "Break it" in the main area.
    void openDefects();
    /// Why nothing is answered now; empty if questions are.
    [[nodiscard]] QString whyWithheld() const;
    void openRun(const raft::Scenario& scenario, raft::EventIndex at, scene::Layout layout,
                 const std::function<void()>& then = {});
    /// Takes over the searches of a window that is about to go.
    void takeFrom(const Searches& other);

private:
    void connectDefects();
    void connectQuestions();
    void connectMenus();
    void answerIn(WhyPanel& why);
    void followLesson();
    void enlarge(Panel* panel);
    void ask(const raft::explore::FutureQuestion& question);
    void openQuestions();
    void uncover();
    void showStage();
    void makeDisasterView();
    void findDisaster(raft::Defect defect);
    void showDisaster(bool isShown);

    RulesTabs& tabs_;
    BreakPanel* rules_;
    QuestionsPanel* questions_;
    /// Null until the rules are first shown.
    DisasterView* disaster_ = nullptr;
    /// Whether the disaster comes back when "Break it" has the main area again.
    bool wantsDisaster_ = false;
    raft::Defect defect_{};
    Panel* breakPanel_;
    Panel* questionsPanel_ = nullptr;
};

} // namespace raftarium
