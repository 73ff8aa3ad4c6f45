// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "widgets/explore/DisasterCard.h"
#include "widgets/playback/Session.h"

#include <QTimer>
#include <QWidget>

#include <deque>

class QScrollArea;
class QToolButton;

/// The shortest run in which a mistake breaks a promise.
namespace raftarium {

class DisasterForm;
class StepPictures;

/// Cards for the latest searches and for Raft as it is, the storyboard of the selected one, and its limits. One search
/// runs at a time, since each takes all cores.
class DisasterView : public QWidget {
    Q_OBJECT

public:
    /// The session must outlive this object.
    explicit DisasterView(Session& session, QWidget* parent = nullptr);

public slots:
    /// Searches in the smallest cluster in which this mistake can do harm.
    void search(raft::Defect defect);

signals:
    /// The user wants to open a run: after `at` events, or playing from its start if that is 0.
    void runWanted(const raft::Scenario& scenario, raft::EventIndex at);
    /// The session is at the beginning of a run from the present moment, which the user wants to see playing.
    void playWanted();
    /// The user wants to go back to the list of all rules.
    void backWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The search with a mistake, and the same with every rule.
    struct Pair {
        std::unique_ptr<DisasterSearch> defective;
        std::unique_ptr<DisasterSearch> raft;
    };

    // DisasterView.cpp: searches and cards.
    QLayout* makeBar();
    QWidget* makeCards();
    void ask(DisasterQuestion question);
    void searchAgain();
    void proposeLimits();
    void stopAll();
    void select(DisasterSearch& search);
    void follow(std::size_t card, DisasterCard::Order order);
    [[nodiscard]] DisasterSearch* searchOf(std::size_t card) const;
    void refresh();
    void arrangeCards();
    void showRun();

    // DisasterViewRuns.cpp: what is done with the run in the storyboard.
    void play();
    void showScene(int scene);
    void playWithRule();
    void save();
    void showCost();
    bool enterBranch();
    [[nodiscard]] std::optional<raft::Scenario> recording();
    [[nodiscard]] raft::Scenario titled(raft::Scenario scenario) const;
    void tell(const QString& news);

    Session& session_;
    /// The latest first.
    std::deque<Pair> pairs_;
    /// The position of the pair whose limits the form shows, and one of its searches.
    std::size_t pair_ = 0;
    DisasterSearch* selected_ = nullptr;
    bool wantsDeepest_ = false;
    /// The run in the storyboard, and the branch of the session that holds it, if any.
    raft::Shared<raft::explore::Witness> run_;
    std::optional<raft::BranchVersion> branch_;
    /// One for each pair, and last the one for Raft as it is.
    std::vector<DisasterCard*> cards_;
    QScrollArea* cardArea_;
    QLabel* news_;
    QLabel* empty_;
    StepPictures* pictures_;
    QToolButton* formButton_;
    DisasterForm* form_;
    bool isFormChosen_ = false;
    /// Delays the first look at Raft as it is until the run with the mistake is on the screen.
    QTimer firstLook_;
};

} // namespace raftarium
