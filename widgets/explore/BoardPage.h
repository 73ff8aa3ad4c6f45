// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/logtable/Occurrence.h"
#include "raftcore/history/scenario/Scenario.h"
#include "widgets/controls/CoveringPage.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QTimer>
#include <QWidget>

class QBoxLayout;
class QLabel;
class QPushButton;
class QScrollArea;
class QSpinBox;

namespace raftarium {

class BackgroundTask;
class StepPictures;
class BoardView;

/// "Start from logs…": a board, and a run that leads to its logs or the rule that forbids them.
class BoardPage : public CoveringPage {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    BoardPage(const Session& session, const Player& player, const ViewState& view, QWidget* window);

    /// Shows the board as it was left.
    void open();
    /// Writes the logs of the present moment on the board.
    void takePresentLogs();
    /// Writes the logs with which an example starts on the board, and offers to change them there. That lasts until the
    /// board is opened again.
    void correct(const raft::ClusterConfiguration& start);
    /// True until the board has its answer.
    [[nodiscard]] bool isSearching() const;

    /// Copies what was typed into another one.
    void takeTableFrom(const BoardPage& other);

    /// Offers the logs as an example, as soon as they are known to be a possible start.
    void addToLecture();

signals:
    void exampleWanted(const raft::Scenario& scenario);
    void correctionWanted(const raft::Scenario& scenario);
    void closed();
    /// The user wants to open a run: the one that leads to the logs, or one that starts with them.
    void runWanted(const raft::Scenario& scenario);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Answer {
        raft::LogTable logs;
        raft::explore::TableNotes notes;
        raft::explore::OccurrenceReply reply;
    };
    /// A frame with an answer in words.
    struct Card {
        QWidget* frame = nullptr;
        QBoxLayout* column = nullptr;
        QLabel* brief = nullptr;
        QLabel* detail = nullptr;
        QLabel* rule = nullptr;
    };

    QLayout* makeTools();
    QLayout* makeFoot();
    QWidget* makeAnswerSide();
    static Card makeCard(const QString& name);
    QPushButton* addButton(QLayout& layout, const char* name, const QString& text, const std::function<void()>& act);

    void leave();
    void setCorrecting(bool isCorrecting);
    void followTable();
    void search();
    void showAnswers();
    static void showIn(const Card& card, const raft::explore::OccurrenceReply& reply);
    void showProblem(const QString& problem);
    [[nodiscard]] QString earlierWords(const Answer& earlier) const;
    void showRun();
    void startWithLogs();
    [[nodiscard]] raft::Scenario startScenario() const;

    const Session& session_;
    BackgroundTask* background_;
    QScrollArea* area_;
    BoardView* board_;
    QSpinBox* firstIndex_;
    StepPictures* pictures_;
    QSpinBox* lastTerm_ = nullptr;
    QBoxLayout* sides_ = nullptr;
    QLabel* verdict_ = nullptr;
    QLabel* problem_ = nullptr;
    QLabel* earlierTitle_ = nullptr;
    Card present_;
    Card earlier_;
    QPushButton* addExample_ = nullptr;
    QPushButton* showMe_ = nullptr;
    QPushButton* startWith_ = nullptr;
    QPushButton* addServer_ = nullptr;
    QPushButton* removeServer_ = nullptr;
    /// Waits for the second digit of a term.
    QTimer delay_;
    /// True if Play was pressed by key before the answer came.
    bool isPlayWanted_ = false;
    bool isExampleWanted_ = false;
    bool isCorrecting_ = false;
    /// Invariant: `answer_` is about the logs that the table shows.
    std::optional<Answer> answer_;
    std::optional<Answer> earlierAnswer_;
};

} // namespace raftarium
