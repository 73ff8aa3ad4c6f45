// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/live/TestJob.h"
#include "widgets/playback/ViewState.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QListWidget;
class QPushButton;
class QScrollArea;
class QToolButton;

/// "Test it" in the window.
namespace raftarium {

class ElidedLabel;

/// Runs a test, and lists its situations while it does, failures first. The one that is chosen is shown beside them.
class TestPanel : public QWidget {
    Q_OBJECT

public:
    /// The view must outlive it.
    explicit TestPanel(const ViewState& view, QWidget* parent = nullptr);

    /// Begins a test, and ends the one before. `command` does the same without a window.
    void start(std::shared_ptr<const raft::LiveProgram> program, const QString& command);
    /// Ends the test, and keeps what it has found.
    void stop();
    /// Ends the test, and forgets it.
    void clear();
    [[nodiscard]] const TestResults& results() const { return results_; }

signals:
    /// The user wants to see a failure on the stage, alone or beside a correct Raft.
    void showWanted(const raft::Trial& trial, bool isCompared);
    /// The user wants the results in a file.
    void reportWanted();

private:
    QLayout* makeFoot();
    void poll();
    void showHeading();
    void fillList();
    void showChosen();
    [[nodiscard]] const raft::Trial* chosen() const;

    const ViewState& view_;
    std::unique_ptr<TestJob> job_;
    TestResults results_;
    QTimer timer_;
    QLabel* heading_;
    QLabel* weather_;
    QToolButton* stop_;
    QListWidget* list_;
    QLabel* left_;
    QScrollArea* details_;
    QPushButton* show_;
    QPushButton* compare_;
    ElidedLabel* command_;
};

} // namespace raftarium
