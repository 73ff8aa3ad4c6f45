// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/jobs/LiveTest.h"
#include "widgets/live/TestRun.h"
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

/// Lists a test's findings, its parts and its remarks. The selected one is shown beside the list.
class TestPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    TestPanel(TestRun& test, const ViewState& view);

    [[nodiscard]] const TestResults& results() const { return results_; }

signals:
    /// The user wants to see a failure on the stage, alone or beside a correct Raft.
    void showWanted(const raft::Trial& trial, bool isCompared);
    void reportWanted();

private:
    QLayout* makeFoot();
    void showResults(bool hasOtherTrials);
    void showHeading();
    void fillList();
    void listParts();
    void listWhatIsOpen();
    void showChosen();
    /// Empty if none is selected.
    [[nodiscard]] Finding chosen() const;

    const ViewState& view_;
    const TestRun& test_;
    const TestResults& results_;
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
