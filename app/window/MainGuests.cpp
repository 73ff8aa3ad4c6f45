// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LiveCommands.h"
#include "app/window/MainWindow.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/trace/Trace.h"
#include "widgets/live/OwnServerPanel.h"
#include "widgets/live/TestPanel.h"
#include "widgets/views/events/LinesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"

#include <utility>

// The parts of the window for other Raft implementations: their logs and their live servers.

namespace raftarium {

/// The panel is open only while the run comes from a log.
void MainWindow::makeLinesPanel() {
    lines_ = new LinesPanel(session_, player_, book_, view_);
    panel_.lines =
        panels_->addPanel({QStringLiteral("linesPanel"), tr("Your log"), PanelHome::column, 0, true}, lines_);
    panel_.lines->setEnabled(false);
    connect(&lines_->list(), &EventsView::eventWanted, this, &MainWindow::goTo);
    connect(lines_, &LinesPanel::nextWanted, this, [this] { toWrongStep(false); });
    connect(lines_, &LinesPanel::verdictWanted, this, [this] { safe_->trigger(); });
    connect(lines_, &LinesPanel::goOnWanted, this, [this] {
        if (session_.act(raft::action::TakeOver()))
            player_.play();
    });
    connect(&document_, &Document::stateChanged, lines_, [this] {
        const auto summary = raft::LogSummary::of(document_.description().toStdString());
        lines_->setSummary(summary);
        safety_->setSummary(summary);
    });
    connect(&session_, &Session::runReplaced, this, &MainWindow::showLines);
}

/// Opens a panel that only some runs have, or closes and disables it.
void MainWindow::offerPanel(Panel* panel, bool isOffered) {
    if (panels_->isOpen(panel) == isOffered && panel->isEnabled() == isOffered)
        return;
    panel->setEnabled(isOffered);
    panels_->setOpen(panel, isOffered);
    if (isOffered)
        panels_->bringUp(panel);
}

void MainWindow::showLines() { offerPanel(panel_.lines, raft::isLogged(session_.timeline())); }

/// The servers of a log cannot be controlled, so the tools that explain its lines replace the usual ones.
void MainWindow::showTools() {
    const bool isLog = raft::isJudgedByLines(session_.timeline());
    if (std::exchange(showsLogTools_, isLog) == isLog)
        return;
    top_->setTools(isLog ? logTools_ : tools_, !isLog);
    evenTime_->setVisible(isLog);
}

/// False if the run does not come from a log, or there are no more wrong steps.
bool MainWindow::toWrongStep(bool isBack) {
    if (!raft::isLogged(session_.timeline()) || lessons_.guide() != nullptr)
        return false;
    player_.pause();
    return isBack ? session_.seekPreviousBookmark() : session_.seekNextBookmark();
}

/// The panels are open only while the run uses live servers.
void MainWindow::makeLivePanels() {
    test_ = new TestPanel(view_);
    live_ = new LiveCommands(session_, document_, player_, files_, commands_, *test_, this);
    panel_.server = panels_->addPanel({QStringLiteral("serverPanel"), tr("Your server"), PanelHome::column, 0, true},
                                      new OwnServerPanel(session_, view_, live_->notes()));
    panel_.server->setEnabled(false);
    panel_.test = panels_->addPanel({QStringLiteral("testPanel"), tr("Test it"), PanelHome::column, 0, true}, test_);
    Panel* panel = panel_.test;
    panel->setEnabled(false);
    connect(live_, &LiveCommands::toolsChanged, this, &MainWindow::showLivePanels);
    connect(live_, &LiveCommands::testBegun, this, [this, panel] {
        compareWith({});
        panel->setEnabled(true);
        panels_->setOpen(panel, true);
        if (panels_->big() != panel)
            panels_->toggleBig(panel);
        test_->setFocus();
    });
    connect(live_, &LiveCommands::failureShown, this, [this, panel](std::optional<raft::BranchId> other) {
        if (panels_->big() == panel)
            panels_->toggleBig(panel);
        if (other)
            compareWith(other);
    });
    // The test panel doesn't fit in the column: it is either in the main area or behind the server panel.
    connect(panels_, &PanelArea::changed, this, [this, panel, wasBig = false]() mutable {
        const bool isBig = panels_->big() == panel;
        if (std::exchange(wasBig, isBig) && !isBig && session_.timeline().configuration().isLive)
            panels_->bringUp(panel_.server);
        else if (!isBig && panel->isVisible())
            panels_->toggleBig(panel);
    });
}

void MainWindow::showLivePanels() {
    top_->setOwnTools(live_->tools());
    offerPanel(panel_.server, session_.timeline().configuration().isLive);
    Panel* test = panel_.test;
    if (!test->isEnabled() || !test_->results().trials.empty())
        return;
    if (panels_->big() == test)
        panels_->toggleBig(test);
    panels_->setOpen(test, false);
    test->setEnabled(false);
}

} // namespace raftarium
