// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/ProjectorPanels.h"

#include "app/window/MainWindow.h"
#include "app/window/Searches.h"
#include "widgets/charts/ChartsView.h"
#include "widgets/controls/Handlers.h"
#include "widgets/explore/BoardPage.h"
#include "widgets/explore/LikelihoodView.h"
#include "widgets/explore/MomentQuestions.h"
#include "widgets/inspector/Inspector.h"
#include "widgets/lessons/LessonPanel.h"
#include "widgets/views/events/EventsPanel.h"
#include "widgets/views/logs/ClientsView.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/reasons/RulesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"
#include "widgets/views/reasons/WhyPanel.h"
#include "widgets/views/time/SpaceTimeView.h"

namespace raftarium {

using ProjectorPlace = PresentationWindow::Place;

ProjectorPanels::ProjectorPanels(MainWindow& window, PresentationWindow& presentation)
    : QObject(&presentation)
    , window_(window)
    , work_(window.workspace())
    , presentation_(presentation) {
    const ActionMenus* menus = &presentation.menus();
    connect(menus, &ActionMenus::detailsWanted, this, [this](const scene::Id& id) {
        work_.view.select(id);
        presentation_.setPanel(nullptr);
        toggle(QStringLiteral("inspectorPanel"), false);
    });
    connect(menus, &ActionMenus::searchWanted, this, [this](const raft::explore::FutureQuestion& question) {
        if (mayAnswer())
            openAnswers().ask(question);
    });
    connect(menus, &ActionMenus::entriesSearchWanted, this, [this] {
        if (mayAnswer())
            openAnswers().askAboutEntries();
    });
    connect(menus, &ActionMenus::logsSearchWanted, this, [this] { openBoard().takePresentLogs(); });
    connect(menus, &ActionMenus::likelihoodWanted, this, [this](raft::ServerId server, raft::Index index) {
        if (!mayAnswer())
            return;
        auto* view = new LikelihoodView(work_.session, &presentation_);
        presentation_.setPanel(view, ProjectorPlace::instead);
        view->ask(server, index);
    });
    connect(&work_.session, &Session::runReplaced, this, [this] { presentation_.setPanel(nullptr); });
    connect(&work_.session, &Session::structureChanged, this, &ProjectorPanels::followComparison);
    // An answer is about one moment; at the next, the class should get to think first.
    connect(&work_.session, &Session::momentChanged, this, [this] {
        if (qobject_cast<MomentQuestions*>(presentation_.panel()) || qobject_cast<QLabel*>(presentation_.panel()))
            presentation_.setPanel(nullptr);
    });
}

QWidget* ProjectorPanels::make(const QString& name) {
    Session& session = work_.session;
    ViewState& view = presentation_.panelView();
    view.setPresentation(true);
    const auto goTo = [this](raft::EventIndex event) {
        work_.player.pause();
        work_.session.seek(event + 1);
    };
    const auto leadingToEvents = [&]<typename View>(View* panel) {
        connect(panel, &View::eventWanted, this, goTo);
        return panel;
    };
    if (name == u"rulesPanel") {
        auto* rules = new RulesPanel(session, work_.player, work_.book, view);
        connect(&rules->page(), &RulePageView::ruleWanted, this, [this](raft::Rule rule) {
            work_.player.pause();
            work_.session.jump([&session = work_.session, rule] { return session.seekNextRule(rule); }, [] {});
        });
        return rules;
    }
    if (name == u"events") {
        auto* events = new EventsPanel(session, work_.player, work_.book, view);
        leadingToEvents(&events->list());
        QTimer::singleShot(0, events, [events] { events->find().open(); });
        return events;
    }
    if (name == u"logsPanel") {
        auto* logs = new LogsView(session, work_.player, view, work_.frames);
        connect(logs, &LogsView::menuWanted, &presentation_.menus(), &ActionMenus::popup);
        return logs;
    }
    if (name == u"whyPanel")
        return leadingToEvents(new WhyPanel(session, work_.book, view));
    if (name == u"safetyPanel")
        return leadingToEvents(new SafetyPanel(session, work_.book, view));
    if (name == u"inspectorPanel")
        return new Inspector(session, view);
    if (name == u"lessonPanel")
        return new LessonPanel(work_.lessons, view);
    if (name == u"spaceTimePanel")
        return new SpaceTimePanel(session, work_.player, view, work_.book);
    if (name == u"clientsPanel")
        return new ClientsView(session, work_.player, view);
    return name == u"chartsPanel" ? new ChartsView(session, work_.player, view) : nullptr;
}

void ProjectorPanels::toggle(const QString& name, bool isBig) {
    const bool isShown = presentation_.panel() && presentation_.panel()->property("panelName") == name;
    QWidget* panel = isShown ? nullptr : make(name);
    if (!panel)
        return presentation_.setPanel(nullptr);
    panel->setProperty("panelName", name);
    const Panel* original = window_.panels().panel(name);
    const bool isWide = isBig || name == u"logsPanel" || (original && original->info().home == PanelHome::aboveStrip);
    presentation_.setPanel(panel, isWide ? ProjectorPlace::instead : ProjectorPlace::beside);
}

bool ProjectorPanels::mayAnswer() {
    work_.player.pause();
    const QString why = window_.searches().whyWithheld();
    if (!why.isEmpty())
        presentation_.setPanel(new QLabel(why), ProjectorPlace::below);
    return why.isEmpty();
}

MomentQuestions& ProjectorPanels::openAnswers() {
    auto* answers = new MomentQuestions(work_.session, work_.player, work_.view);
    answers->showOnlyAnswer();
    presentation_.setPanel(answers, ProjectorPlace::below);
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
    for (const std::size_t side : {0U, 1U})
        connect(&both->stage(side), &StageView::menuWanted, &presentation_.menus(), &ActionMenus::popup);
    connect(both, &ComparisonView::nextWanted, this, [this] { work_.session.seekNextDifference(); });
    new EventHandler(*both, *both, QEvent::HideToParent, [this](QEvent& /*event*/) {
        if (work_.session.compared())
            work_.session.compareWith({});
        return false;
    });
    presentation_.setPanel(both, ProjectorPlace::instead);
}

BoardPage& ProjectorPanels::openBoard() {
    work_.player.pause();
    auto* board = presentation_.findChild<BoardPage*>();
    if (!board) {
        board = new BoardPage(work_.session, work_.player, presentation_.panelView(), &presentation_);
        presentation_.enlarge(*board);
        window_.searches().connectBoard(*board);
        connect(board, &BoardPage::closed, this, [this] { presentation_.setPanel(nullptr); });
    }
    board->open();
    return *board;
}

void ProjectorPanels::openWelcome() {
    auto* page = presentation_.findChild<WelcomePage*>();
    if (!page) {
        page = new WelcomePage(work_.view, &presentation_);
        window_.connectWelcome(*page);
        connect(&work_.session, &Session::runReplaced, page, &QWidget::hide);
        connect(page, &WelcomePage::closed, this, [this] { presentation_.setPanel(nullptr); });
    }
    page->open();
}

} // namespace raftarium
