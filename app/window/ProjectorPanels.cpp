// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/ProjectorPanels.h"

#include "app/window/PanelTable.h"
#include "app/window/Searches.h"
#include "app/window/StageControl.h"
#include "widgets/explore/LikelihoodView.h"
#include "widgets/explore/MomentQuestions.h"
#include "widgets/explore/QuestionsPanel.h"
#include "widgets/views/events/EventsPanel.h"

namespace raftarium {

using ProjectorPlace = PresentationWindow::Place;

ProjectorPanels::ProjectorPanels(MainWindow& window, PresentationWindow& presentation)
    : QObject(&presentation)
    , window_(window)
    , work_(window.workspace())
    , presentation_(presentation) {
    ActionMenus* menus = &presentation.menus();
    menus->setChangesJointly(window.menus().changesJointly());
    // Dialogs appear on the presenter's screen.
    for (const auto signal : {&ActionMenus::timingWanted, &ActionMenus::partitionByNameWanted,
                              &ActionMenus::configurationWanted, &ActionMenus::logsSearchWanted})
        connect(menus, signal, &window.menus(), signal);
    connect(&presentation.stage(), &StageView::partitioningChanged, &window.stages(),
            &StageControl::partitioningChanged);
    connect(&presentation.sentence(), &SentenceView::ruleWanted, this, [this] { toggle(panelId::kWhy, false); });
    connect(&presentation, &PresentationWindow::panelClosing, this, [this](const QWidget* panel) {
        if (const auto* likelihood = qobject_cast<const LikelihoodView*>(panel))
            window_.part<QuestionsPanel>().likelihoodPage().takeFrom(*likelihood);
        if (const auto layout = std::exchange(layoutBeforeAnswers_, std::nullopt))
            work_.view.setLayout(*layout);
    });
    connect(menus, &ActionMenus::detailsWanted, this, [this](const scene::Id& id) {
        work_.view.select(id);
        presentation_.setPanel(nullptr);
        toggle(panelId::kInspector, false);
    });
    connect(menus, &ActionMenus::searchWanted, this,
            [this](const raft::explore::FutureQuestion& question) { openAnswers().ask(question); });
    connect(menus, &ActionMenus::entriesSearchWanted, this, [this] { openAnswers().askAboutEntries(); });
    connect(menus, &ActionMenus::likelihoodWanted, this, [this](raft::ServerId server, raft::Index index) {
        work_.player.pause();
        auto* view = new LikelihoodView(work_.session, &presentation_);
        presentation_.setPanel(view, ProjectorPlace::instead);
        view->ask(server, index);
    });
    connect(&work_.session, &Session::runReplaced, this, [this] {
        // What it has found is about the old run.
        layoutBeforeAnswers_.reset();
        const QSignalBlocker quiet(presentation_);
        presentation_.setPanel(nullptr);
    });
    connect(&work_.session, &Session::structureChanged, this, &ProjectorPanels::followComparison);
    // An answer is about one moment; at the next, the class should get to think first.
    connect(&work_.session, &Session::momentChanged, this, [this] {
        if (qobject_cast<MomentQuestions*>(presentation_.panel()) || qobject_cast<QLabel*>(presentation_.panel()))
            presentation_.setPanel(nullptr);
    });
}

void ProjectorPanels::toggle(const QString& name, bool isBig) {
    if (presentation_.panel() && presentation_.panel()->property("panelName") == name)
        return presentation_.setPanel(nullptr);
    const PanelKind& kind =
        *std::ranges::find_if(panelTable(), [&name](const PanelKind& each) { return each.id == name; });
    presentation_.panelView().setPresentation(true);
    QWidget* panel = kind.make({window_, presentation_.panelView(), presentation_.menus()});
    panel->setProperty("panelName", name);
    const bool isWide = isBig || name == panelId::kLogs || kind.home == PanelHome::aboveStrip;
    presentation_.setPanel(panel, isWide ? ProjectorPlace::instead : ProjectorPlace::beside);
    if (auto* events = qobject_cast<EventsPanel*>(panel))
        events->openSearch();
}

/// The presenter gets an answer even while a question is open.
MomentQuestions& ProjectorPanels::openAnswers() {
    work_.player.pause();
    auto* answers = new MomentQuestions(work_.session, work_.player, work_.view);
    answers->showOnlyAnswer();
    presentation_.setPanel(answers, ProjectorPlace::below);
    layoutBeforeAnswers_ = work_.view.options().layout;
    // It is one sentence, so it can be larger than the text of a panel.
    constexpr int kLinesOnScreen = 28;
    answers->setStyleSheet(QStringLiteral("* { font-size: %1px }").arg(presentation_.height() / kLinesOnScreen));
    return *answers;
}

void ProjectorPanels::followComparison() {
    const bool isCompared = work_.session.compared().has_value();
    if (isCompared == (qobject_cast<ComparisonView*>(presentation_.panel()) != nullptr))
        return;
    if (!isCompared)
        return presentation_.setPanel(nullptr);
    // Each stage has only half of the screen.
    presentation_.panelView().setPresentation(false);
    auto* both = new ComparisonView(work_.session, work_.player, presentation_.panelView(), work_.frames, work_.book);
    for (const std::size_t side : {0U, 1U}) {
        connect(&both->stage(side), &StageView::detailsWanted, &presentation_.menus(), &ActionMenus::detailsWanted);
        connect(&both->stage(side), &StageView::menuWanted, &presentation_.menus(), &ActionMenus::popup);
        both->stage(side).setHasCards(false);
    }
    connect(both, &ComparisonView::nextWanted, this, [this] { work_.session.seekNextDifference(); });
    new EventHandler(*both, *both, QEvent::HideToParent, [this](QEvent& /*event*/) {
        if (work_.session.compared())
            work_.session.compareWith({});
        return false;
    });
    presentation_.setPanel(both, ProjectorPlace::instead);
}

} // namespace raftarium
