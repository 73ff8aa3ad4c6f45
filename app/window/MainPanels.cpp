// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LecturePanel.h"
#include "app/window/MainWindow.h"
#include "app/window/RulesTabs.h"
#include "app/window/Searches.h"
#include "widgets/charts/ChartsView.h"
#include "widgets/controls/Setup.h"
#include "widgets/exercises/PracticePage.h"
#include "widgets/explore/ChallengeHint.h"
#include "widgets/inspector/Inspector.h"
#include "widgets/lessons/LessonPanel.h"
#include "widgets/settings/TimingPanel.h"
#include "widgets/views/events/EventsPanel.h"
#include "widgets/views/logs/ClientsView.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/reasons/BreakPanel.h"
#include "widgets/views/reasons/RulesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"
#include "widgets/views/reasons/WhyPanel.h"
#include "widgets/views/time/BranchesPanel.h"
#include "widgets/views/time/SpaceTimeView.h"
#include "widgets/views/time/TimelineView.h"

// The main window's panels.

namespace raftarium {

/// Logs, Why, Rules and Ask.
void MainWindow::makeColumnPanels() {
    why_ = new WhyPanel(session_, book_, view_);
    events_ = new EventsPanel(session_, player_, book_, view_);
    logs_ = new LogsView(session_, player_, view_, frames_);
    why_->setSentenceShownElsewhere(*sentence_, [this] { return sentence_->isVisible() && sentence_->isWhole(); });
    auto* because = new QWidget;
    auto* column = makeColumn(because, {}, 0);
    auto* inspector = new Inspector(session_, view_);
    inspector->setAttribute(Qt::WA_StyledBackground);
    column->addWidget(why_, 3);
    column->addWidget(inspector, 3);
    column->addWidget(events_, 2);
    const auto showFields = [this, inspector] {
        inspector->setVisible(view_.selected() && view_.selected()->subject != scene::Subject::answer);
    };
    connect(&view_, &ViewState::selectionChanged, inspector, showFields);
    showFields();
    panel_.logs = panels_->addPanel({QStringLiteral("logsPanel"), tr("Logs"), PanelHome::column, 1}, logs_);
    panel_.why = panels_->addPanel({QStringLiteral("whyPanel"), tr("Why"), PanelHome::column, 2}, because);
    panels_->addPart(QStringLiteral("inspectorPanel"), panel_.why, [] {});
    auto* rules = new RulesPanel(session_, player_, book_, view_);
    const auto toOrigin = [this](const raft::Variable& variable) { goToOrigin(session_.events(), variable); };
    connect(why_, &WhyPanel::lessonWanted, &learning_, &LessonCommands::open);
    connect(&rules->page(), &RulePageView::lessonWanted, &learning_, &LessonCommands::open);
    connect(inspector, &Inspector::originWanted, this, toOrigin);
    connect(&rules->page(), &RulePageView::originWanted, this, toOrigin);
    connect(&rules->page(), &RulePageView::ruleWanted, this, [this](raft::Rule rule) {
        player_.pause();
        session_.jump([this, rule] { return session_.seekNextRule(rule); }, [] {});
    });
    auto* breaking = new BreakPanel(session_, player_, view_);
    connect(breaking, &BreakPanel::scenarioWanted, &files_, &FileCommands::openShipped);
    connect(breaking, &BreakPanel::clusterWanted, &files_, &FileCommands::begin);
    safety_ = new SafetyPanel(session_, book_, view_);
    connect(safety_, &SafetyPanel::eventWanted, this, &MainWindow::goTo);
    rules_ = new RulesTabs(rules, breaking, safety_);
    panel_.rules = panels_->addPanel({QStringLiteral("rulesPanel"), tr("Rules"), PanelHome::column, 4}, rules_);
    for (const auto& part : {std::pair("rulesPanel", RulesTabs::figure2),
                             {"breakPanel", RulesTabs::breakIt},
                             {"safetyPanel", RulesTabs::safety}})
        panels_->addPart(QLatin1String(part.first), panel_.rules, [this, part] { rules_->open(part.second); });
    searches_ = new Searches(*this, *rules_, breaking, *why_);
    searches_->answer(menus_);
}

/// Creates the panels in the order of their numbers, then those with windows of their own.
void MainWindow::makePanels() {
    makeColumnPanels();
    makeLessonPanel();
    makeLecturePanel();
    makeLinesPanel();
    makeLivePanels();
    panels_->addPanel({QStringLiteral("spaceTimePanel"), tr("Space-time"), PanelHome::aboveStrip, 7},
                      new SpaceTimePanel(session_, player_, view_, book_));
    panels_->addPanel({QStringLiteral("clientsPanel"), tr("Clients"), PanelHome::aboveStrip, 8},
                      new ClientsView(session_, player_, view_));
    charts_ = new ChartsView(session_, player_, view_);
    connect(&charts_->page(), &ChartsPage::statusMessage, this, &MainWindow::showMessage);
    panels_->addPanel({QStringLiteral("chartsPanel"), tr("Charts"), PanelHome::aboveStrip, 9}, charts_);
    panel_.timing =
        panels_->addPanel({QStringLiteral("timingPanel"), tr("Timing"), PanelHome::window}, new TimingPanel(session_));
    auto* branches = new BranchesPanel(session_, view_);
    panels_->addPanel({QStringLiteral("branchesPanel"), tr("Branches"), PanelHome::window}, branches);
    branches_ = new BranchCommands(session_, player_, commands_, *panels_, *branches);
    connect(branches_, &BranchCommands::compareWanted, this, &MainWindow::compareWith);
    connect(&foot_->strip(), &TimelineView::branchMenuWanted, branches_, &BranchCommands::popup);
    foot_->names().follow(*panels_);
    connect(panels_, &PanelArea::changed, this, &MainWindow::fitRoom);
}

/// The panel is open only during a lesson.
void MainWindow::makeLessonPanel() {
    auto* lesson = new LessonPanel(lessons_, view_);
    lesson->addBelowText(new ChallengeHint(session_, player_, lessons_));
    panel_.lesson =
        panels_->addPanel({QStringLiteral("lessonPanel"), tr("Lesson"), PanelHome::column, 6, true}, lesson);
    if (lessons_.guide() != nullptr)
        lesson->setFollowing(learning_.followingTitle());
    connect(&lessons_, &LessonPlayer::opened, this, [this, lesson](bool isOpen) {
        if (isOpen)
            panels_->showStage();
        panels_->setOpen(panel_.lesson, isOpen && !lessons_.isIntroduction());
        lesson->setFollowing(learning_.followingTitle());
    });
    connect(&lessons_, &LessonPlayer::textWanted, this, [this] {
        if (comparison_)
            compareWith({});
        if (welcome_->isVisible()) {
            welcome_->hide();
            stage().setFocus();
        }
        panels_->showStage();
        panels_->bringUp(panel_.lesson);
    });
    connect(&lessons_, &LessonPlayer::left, this, [this](const QString& waits) {
        // If the panel is visible, it already shows this.
        if (!panel_.lesson->isVisible())
            showMessage(waits);
    });
    connect(&lessons_, &LessonPlayer::kept, this, &MainWindow::showMessage);
    LecturePlayer& lecture = workspace_.lecturePlayer;
    const auto openFollowing = [this, &lecture] { lecture.shown() ? lecture.next() : learning_.openFollowing(); };
    connect(&lecture, &LecturePlayer::changed, lesson, [lesson, &lecture] {
        if (lecture.shown() && lecture.position() + 1 < lecture.document().count())
            lesson->setFollowing(QString::fromStdString(lecture.document().at(lecture.position() + 1).title));
    });
    connect(&lessons_, &LessonPlayer::followingWanted, this, openFollowing);
    connect(lesson, &LessonPanel::practiceWanted, this,
            [this](raft::exercises::Kind kind) { searches_->practice().open(kind); });
    connect(lesson, &LessonPanel::chooseWanted, this, [this] { welcome_->openLessons(); });
    connect(&lessons_, &LessonPlayer::changed, this, [this] {
        const raft::Guide* guide = lessons_.guide();

        // The full sentence gives the reason, which could give away the answer.
        sentence_->setBrief(guide != nullptr && guide->question() != nullptr);
    });
    connect(lesson, &LessonPanel::followingWanted, this, openFollowing);
    connect(lesson, &LessonPanel::resultWanted, &learning_, &LessonCommands::saveResult);
    connect(&lessons_, &LessonPlayer::stepChanged, this, &MainWindow::arrangeLesson);
    connect(&lessons_, &LessonPlayer::opened, this, &MainWindow::arrangeLesson);
}

/// The lesson keeps the column. The panel that a step names, or the logs that the ring does not show, go below the
/// stage.
void MainWindow::arrangeLesson() {
    const raft::Guide* guide = lessons_.isIntroduction() ? nullptr : lessons_.guide();
    QString below =
        guide && raft::looksAtLogs(guide->lesson().parts[guide->stop().part]) ? panel_.logs->info().name : QString();
    for (const raft::Highlight& each : guide ? guide->step().highlights : std::vector<raft::Highlight>()) {
        QString name = QString::fromStdString(each.panel).toLower() + QStringLiteral("Panel");
        name.replace(QStringLiteral("askPanel"), QStringLiteral("questionsPanel"))
            .replace(QStringLiteral("space-time"), QStringLiteral("spaceTime"));
        if (panels_->panel(name))
            below = name;
    }
    panels_->setLesson(guide ? panel_.lesson : nullptr);
    panels_->setBelowStage(below);
    if (guide && below != panel_.logs->info().name && !below.isEmpty())
        panels_->showStage();
}

/// The panel is offered while there is a lecture.
void MainWindow::makeLecturePanel() {
    auto* list = new LecturePanel(workspace_.lecturePlayer);
    panel_.lecture =
        panels_->addPanel({QStringLiteral("lecturePanel"), tr("Lecture"), PanelHome::column, 0, true}, list);
    lecturing_.fill(list->more());
    const auto offer = [this] { offerPanel(panel_.lecture, workspace_.lecture.count() > 0); };
    offer();
    connect(&workspace_.lecture, &LectureDocument::opened, this, offer);
    connect(&lecturing_, &LectureCommands::added, this, [this, offer] {
        offer();
        panels_->bringUp(lessons_.guide() && !lessons_.isIntroduction() ? panel_.lesson : panel_.lecture);
    });
    connect(&workspace_.lecture, &LectureDocument::changed, this, &MainWindow::showRun);
    connect(&workspace_.lecturePlayer, &LecturePlayer::changed, this, &MainWindow::showRun);
    connect(&presenting_, &PresentationCommands::lectureWanted, &lecturing_, &LectureCommands::comeBack);
    connect(list, &LecturePanel::exampleWanted, this, [this](int position) { lecturing_.show(position); });
    connect(list, &LecturePanel::saveWanted, this, [this] { lecturing_.save(); });
    connect(list, &LecturePanel::presentWanted, this, [this] {
        lecturing_.show(0, [this] {
            if (!presenting_.presentation())
                presenting_.togglePresentation();
        });
    });
}

} // namespace raftarium
