// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LiveCommands.h"
#include "app/window/MainWindow.h"
#include "raftcore/simulation/GuestActions.h"
#include "raftcore/trace/Trace.h"
#include "widgets/live/OwnServerPanel.h"
#include "widgets/live/TestPanel.h"
#include "widgets/views/events/LinesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"

#include <utility>

// The parts of the window that are there for other people's Rafts: their logs, and their live servers.

namespace raftarium {

/// The panel is open only while the run is one of a log.
void MainWindow::makeLinesPanel() {
    auto* lines = new LinesPanel(session_, player_, book_, view_);
    panels_->addPanel({QStringLiteral("linesPanel"), tr("Your log"), PanelHome::column, 0, true}, lines)
        ->setEnabled(false);
    connect(&lines->list(), &EventsView::eventWanted, this, &MainWindow::goTo);
    connect(lines, &LinesPanel::nextWanted, this, [this] { toWrongStep(false); });
    connect(lines, &LinesPanel::goOnWanted, this, [this] {
        if (session_.act(raft::action::TakeOver()))
            player_.play();
    });
    connect(&document_, &Document::stateChanged, lines, [this, lines] {
        lines->setSummary(document_.description());
        findChild<SafetyPanel*>()->setSummary(document_.description());
    });
    connect(&session_, &Session::runReplaced, this, &MainWindow::showLines);
}

void MainWindow::showLines() {
    Panel* panel = panels_->panel(QStringLiteral("linesPanel"));
    const bool isLog = raft::isLogged(session_.timeline());
    if (panels_->isOpen(panel) == isLog && panel->isEnabled() == isLog)
        return;
    panel->setEnabled(isLog);
    panels_->setOpen(panel, isLog);
    if (isLog)
        panels_->bringUp(panel->info().name);
}

/// Nobody steers the servers of a log: what does that gives its place to what explains the lines.
void MainWindow::showTools() {
    const bool isLog = raft::isJudgedByLines(session_.timeline());
    if (std::exchange(showsLogTools_, isLog) == isLog)
        return;
    top_->setTools(isLog ? logTools_ : tools_, !isLog);
    evenTime_->setVisible(isLog);
}

/// False if the run is none of a log, or there is no more.
bool MainWindow::toWrongStep(bool isBack) {
    if (!raft::isLogged(session_.timeline()) || lessons_.guide() != nullptr)
        return false;
    player_.pause();
    return isBack ? session_.seekPreviousBookmark() : session_.seekNextBookmark();
}

/// The panels are open only while the run is one of live servers.
void MainWindow::makeLivePanels() {
    auto* test = new TestPanel(view_);
    live_ = new LiveCommands(session_, document_, player_, files_, commands_, *test, this);
    panels_
        ->addPanel({QStringLiteral("serverPanel"), tr("Your server"), PanelHome::column, 0, true},
                   new OwnServerPanel(session_, view_, live_->notes()))
        ->setEnabled(false);
    Panel* panel = panels_->addPanel({QStringLiteral("testPanel"), tr("Test it"), PanelHome::column, 0, true}, test);
    panel->setEnabled(false);
    connect(live_, &LiveCommands::toolsChanged, this, &MainWindow::showLivePanels);
    connect(live_, &LiveCommands::testBegun, this, [this, panel, test] {
        compareWith({});
        panel->setEnabled(true);
        panels_->setOpen(panel, true);
        if (panels_->big() != panel)
            panels_->toggleBig(panel);
        test->setFocus();
    });
    connect(live_, &LiveCommands::failureShown, this, [this, panel](std::optional<raft::BranchId> other) {
        if (panels_->big() == panel)
            panels_->toggleBig(panel);
        if (other)
            compareWith(other);
    });
    // The test has no room in the column: it is in the big place, or behind the server.
    connect(panels_, &PanelArea::changed, this, [this, panel, wasBig = false]() mutable {
        const bool isBig = panels_->big() == panel;
        if (std::exchange(wasBig, isBig) && !isBig && session_.timeline().configuration().isLive)
            panels_->bringUp(QStringLiteral("serverPanel"));
        else if (!isBig && panel->isVisible())
            panels_->toggleBig(panel);
    });
}

void MainWindow::showLivePanels() {
    top_->setOwnTools(live_->tools());
    Panel* server = panels_->panel(QStringLiteral("serverPanel"));
    const bool isLive = session_.timeline().configuration().isLive;
    if (server->isEnabled() != isLive || panels_->isOpen(server) != isLive) {
        server->setEnabled(isLive);
        panels_->setOpen(server, isLive);
        if (isLive)
            panels_->bringUp(server->info().name);
    }
    Panel* test = panels_->panel(QStringLiteral("testPanel"));
    if (!test->isEnabled() || !findChild<TestPanel*>()->results().trials.empty())
        return;
    if (panels_->big() == test)
        panels_->toggleBig(test);
    panels_->setOpen(test, false);
    test->setEnabled(false);
}

} // namespace raftarium
