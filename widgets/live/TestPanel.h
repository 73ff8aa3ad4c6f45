// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/jobs/BackgroundJob.h"
#include "widgets/jobs/LiveTest.h"
#include "widgets/playback/ViewState.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QPushButton;
class QScrollArea;
class QToolButton;

/// "Test it" in the window.
namespace raftarium {

class ElidedLabel;

/// Runs a test and lists its findings, its parts and its remarks. The selected one is shown beside the list.
class TestPanel : public QWidget {
    Q_OBJECT

public:
    /// The view must outlive this object.
    explicit TestPanel(const ViewState& view, QWidget* parent = nullptr);

    /// Starts a test, ending the previous one. `command` is the command line that does the same without a window.
    void start(std::shared_ptr<const raft::LiveProgram> program, const QString& command);
    /// Stops the test and keeps its results.
    void stop();
    /// Stops the test and discards its results.
    void clear();
    [[nodiscard]] const TestResults& results() const { return results_; }

signals:
    /// The user wants to see a failure on the stage, alone or beside a correct Raft.
    void showWanted(const raft::Trial& trial, bool isCompared);
    void reportWanted();

private:
    QLayout* makeFoot();
    void showResults(const TestResults& results);
    void showHeading();
    void fillList();
    void listParts();
    void listWhatIsOpen();
    void showChosen();
    /// Empty if none is selected.
    [[nodiscard]] Finding chosen() const;

    const ViewState& view_;
    BackgroundJob job_;
    TestResults results_;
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
