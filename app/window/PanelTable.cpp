// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/PanelTable.h"

#include "app/commands/LiveCommands.h"
#include "app/lecture/LecturePanel.h"
#include "app/window/Pages.h"
#include "app/window/StageControl.h"
#include "app/window/TopTools.h"
#include "app/window/start/StartPanel.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "widgets/charts/ChartsView.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/BoardPage.h"
#include "widgets/explore/ChallengeHint.h"
#include "widgets/explore/QuestionsPanel.h"
#include "widgets/inspector/Inspector.h"
#include "widgets/lessons/LessonPanel.h"
#include "widgets/lessons/RulesTabs.h"
#include "widgets/live/OwnServerPanel.h"
#include "widgets/live/TestPanel.h"
#include "widgets/settings/TimingPanel.h"
#include "widgets/views/events/EventsPanel.h"
#include "widgets/views/events/LinesPanel.h"
#include "widgets/views/logs/ClientsView.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/reasons/BreakPanel.h"
#include "widgets/views/reasons/RulesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"
#include "widgets/views/reasons/WhyPanel.h"
#include "widgets/views/time/BranchesPanel.h"
#include "widgets/views/time/SpaceTimeView.h"

namespace raftarium {

namespace {

/// Goes to the event that wrote the value that `variable` had before the event `before`.
void goToOrigin(Workspace& work, raft::EventIndex before, const raft::Variable& variable) {
    work.player.pause();
    const raft::EventIndex now = work.session.events();
    work.session.seek(before);
    if (!work.session.seekOrigin(variable))
        work.session.seek(now);
}

template <typename View>
View* leadingToEvents(const PanelHost& host, View* view) {
    QObject::connect(view, &View::eventWanted, [host](raft::EventIndex event) { goToEvent(host.work, event); });
    return view;
}

template <typename View>
View* leadingToOrigins(const PanelHost& host, View* view) {
    QObject::connect(view, &View::originWanted, [host](const raft::Variable& variable) {
        // A copy, since the variable belongs to what the view shows, and seeking replaces that.
        goToOrigin(host.work, host.work.session.events(), raft::Variable(variable));
    });
    return view;
}

template <typename View>
void leadToSections(const PanelHost& host, const View* view) {
    QObject::connect(view, &View::sectionWanted,
                     [host](const QString& citation) { host.window.pages().openCited(citation); });
}

template <typename View>
View* showingLogSummary(const PanelHost& host, View* view) {
    const auto show = [host, view] {
        view->setSummary(raft::LogSummary::of(host.work.document.description().toStdString()));
    };
    QObject::connect(&host.work.document, &Document::stateChanged, view, show);
    show();
    return view;
}

QWidget* makeLogs(const PanelHost& host) {
    auto* logs = new LogsView(host.work.session, host.work.player, host.view, host.work.frames);
    QObject::connect(logs, &LogsView::menuWanted, &host.menus, &ActionMenus::popup);
    QObject::connect(logs, &LogsView::detailsWanted, &host.menus, &ActionMenus::detailsWanted);
    return logs;
}

QWidget* makeWhy(const PanelHost& host) {
    auto* why = leadingToEvents(host, new WhyPanel(host.work.session, host.work.player, host.work.book, host.view));
    QObject::connect(why, &WhyPanel::lessonWanted, &host.window.learning(), &LessonCommands::open);
    QObject::connect(why, &WhyPanel::originWanted, [host](raft::EventIndex before, const raft::Variable& variable) {
        goToOrigin(host.work, before, variable);
    });
    leadToSections(host, why);
    return why;
}

QWidget* makeInspector(const PanelHost& host) {
    return leadingToOrigins(host, new Inspector(host.work.session, host.view));
}

QWidget* makeEvents(const PanelHost& host) {
    auto* events = new EventsPanel(host.work.session, host.work.player, host.work.book, host.view);
    leadingToEvents(host, &events->list());
    leadingToEvents(host, &events->steps());
    return events;
}

QWidget* makeStart(const PanelHost& host) {
    auto* start = new StartPanel(host.work);
    QObject::connect(start, &StartPanel::introductionWanted, &host.window.learning(),
                     &LessonCommands::openIntroduction);
    QObject::connect(start, &StartPanel::paperWanted, [host] { host.window.welcome().openPaper(); });
    QObject::connect(start, &StartPanel::lecturesWanted, [host] { host.window.welcome().openLectures(); });
    QObject::connect(start, &StartPanel::lessonWanted, &host.window.learning(), &LessonCommands::open);
    QObject::connect(start, &StartPanel::fileWanted, &host.window.files(), &FileCommands::open);
    return start;
}

QWidget* makeRules(const PanelHost& host) {
    auto* rules = new RulesPanel(host.work.session, host.work.player, host.work.book, host.view);
    const RulePageView* page = leadingToOrigins(host, &rules->page());
    QObject::connect(page, &RulePageView::lessonWanted, &host.window.learning(), &LessonCommands::open);
    QObject::connect(page, &RulePageView::ruleWanted, [&work = host.work](raft::Rule rule) {
        work.player.pause();
        work.session.jump([&work, rule] { return work.session.seekNextRule(rule); }, [] {});
    });
    leadToSections(host, page);
    return rules;
}

QWidget* makeBreak(const PanelHost& host) {
    auto* breaking = new BreakPanel(host.work.session, host.work.player, host.view);
    QObject::connect(breaking, &BreakPanel::scenarioWanted, &host.window.files(), &FileCommands::openShipped);
    QObject::connect(breaking, &BreakPanel::clusterWanted, &host.window.files(), &FileCommands::begin);
    leadToSections(host, &breaking->page());
    return breaking;
}

QWidget* makeSafety(const PanelHost& host) {
    return showingLogSummary(host,
                             leadingToEvents(host, new SafetyPanel(host.work.session, host.work.book, host.view)));
}

QWidget* joinRules(const PanelHost& /*host*/, const QList<QWidget*>& views) {
    return new RulesTabs(static_cast<RulesPanel*>(views[RulesTabs::figure2]),
                         static_cast<BreakPanel*>(views[RulesTabs::breakIt]),
                         static_cast<SafetyPanel*>(views[RulesTabs::safety]));
}

QWidget* makeLesson(const PanelHost& host) {
    auto* lesson = new LessonPanel(host.work.lessons, host.view);
    lesson->addBelowText(new ChallengeHint(host.work.session, host.work.player, host.work.lessons));
    const auto nameFollowing = [host, lesson] {
        const int next = host.work.lecturePlayer.position() + 1;
        if (host.work.lecturePlayer.shown() && next < host.work.lecture.count())
            lesson->setFollowing(QString::fromStdString(host.work.lecture.at(next).title));
        else if (host.work.lessons.guide())
            lesson->setFollowing(host.window.learning().followingTitle());
    };
    QObject::connect(&host.work.lessons, &LessonPlayer::opened, lesson, nameFollowing);
    QObject::connect(&host.work.lecturePlayer, &LecturePlayer::changed, lesson, nameFollowing);
    nameFollowing();
    QObject::connect(lesson, &LessonPanel::practiceWanted,
                     [host](raft::exercises::Kind kind) { host.window.pages().practise(kind); });
    QObject::connect(lesson, &LessonPanel::chooseWanted, [host] { host.window.pages().welcomeInUse().openLessons(); });
    QObject::connect(lesson, &LessonPanel::followingWanted, &host.work.lessons, &LessonPlayer::followingWanted);
    lesson->setReviewCounter([host] { return host.window.learning().questionsToReview().size(); });
    QObject::connect(lesson, &LessonPanel::reviewWanted, &host.window.learning(), &LessonCommands::review);
    QObject::connect(lesson, &LessonPanel::resultWanted, &host.window.learning(), &LessonCommands::saveResult);
    return lesson;
}

QWidget* makeLecture(const PanelHost& host) {
    auto* list = new LecturePanel(host.work.lecturePlayer);
    LectureCommands& lecturing = host.window.lecturing();
    lecturing.fill(list->more());
    QObject::connect(list, &LecturePanel::exampleWanted, [&lecturing](int position) { lecturing.show(position); });
    QObject::connect(list, &LecturePanel::saveWanted, [&lecturing] { lecturing.dialogs().save(); });
    QObject::connect(list, &LecturePanel::presentWanted, [host] {
        const auto present = [&presenting = host.window.presenting()] {
            if (!presenting.presentation())
                presenting.togglePresentation();
        };
        if (host.work.lecturePlayer.isInterrupted())
            present();
        else
            host.window.lecturing().showTitle(present);
    });
    QObject::connect(list, &LecturePanel::textSlideWanted, &lecturing, &LectureCommands::addTextSlide);
    QObject::connect(list, &LecturePanel::clusterWanted, &lecturing, &LectureCommands::addCluster);
    QObject::connect(list, &LecturePanel::shownWanted, &lecturing, &LectureCommands::addShown);
    QObject::connect(list, &LecturePanel::boardWanted, [host, list] {
        const BoardPage& board = host.window.pages().openBoard();
        // Whoever came from the lecture goes back there with the new example.
        auto* visit = new QObject(list);
        QObject::connect(&board, &BoardPage::closed, visit, &QObject::deleteLater);
        QObject::connect(&host.work.session, &Session::runReplaced, visit, &QObject::deleteLater);
        QObject::connect(&board, &BoardPage::exampleWanted, visit,
                         [host] { host.window.lecturing().show(host.work.lecture.count() - 1); });
    });
    QObject::connect(list, &LecturePanel::logsWanted,
                     [host] { host.window.pages().openBoard().correct(host.work.lecturePlayer.shown()->run.cluster); });
    QObject::connect(list, &LecturePanel::scenarioWanted, [host] { host.window.welcome().openScenarios(); });
    QObject::connect(&lecturing, &LectureCommands::titleWanted, list, &LecturePanel::editTitle);
    return list;
}

QWidget* makeLines(const PanelHost& host) {
    auto* lines =
        showingLogSummary(host, new LinesPanel(host.work.session, host.work.player, host.work.book, host.view));
    leadingToEvents(host, &lines->list());
    QObject::connect(lines, &LinesPanel::nextWanted, [host] { host.window.stages().toWrongStep(false); });
    QObject::connect(lines, &LinesPanel::verdictWanted, [host] { host.window.tools().showVerdict(); });
    QObject::connect(lines, &LinesPanel::goOnWanted, [host] {
        if (host.work.session.act(raft::action::TakeOver()))
            host.work.player.play();
    });
    return lines;
}

QWidget* makeTest(const PanelHost& host) {
    auto* test = new TestPanel(host.work.test, host.view);
    QObject::connect(test, &TestPanel::showWanted, &host.window.live(), &LiveCommands::showFailure);
    QObject::connect(test, &TestPanel::reportWanted, &host.window.live(), &LiveCommands::saveReport);
    return test;
}

QWidget* makeCharts(const PanelHost& host) {
    auto* charts = new ChartsView(host.work.session, host.work.player, host.view);
    QObject::connect(&charts->page(), &ChartsPage::statusMessage, &host.window.commands(), &Commands::say);
    return charts;
}

QWidget* makeAsk(const PanelHost& host) { return new QuestionsPanel(host.work.session, host.work.player, host.view); }
QWidget* makeClients(const PanelHost& host) { return new ClientsView(host.work.session, host.work.player, host.view); }
QWidget* makeTiming(const PanelHost& host) { return new TimingPanel(host.work.session); }
QWidget* makeBranches(const PanelHost& host) { return new BranchesPanel(host.work.session, host.view); }

QWidget* makeServer(const PanelHost& host) {
    return new OwnServerPanel(host.work.session, host.view, host.window.live().notes());
}

QWidget* makeSpaceTime(const PanelHost& host) {
    return new SpaceTimePanel(host.work.session, host.work.player, host.view, host.work.book);
}

constexpr PanelKind asPart(PanelKind kind) {
    kind.isPart = true;
    return kind;
}

constexpr PanelKind asTemporary(PanelKind kind) {
    kind.isTemporary = true;
    return kind;
}

constexpr PanelKind asOptional(PanelKind kind) {
    kind.isOptional = true;
    return kind;
}

constexpr PanelKind kPanelTable[]{
    {panelId::kLogs, QT_TRANSLATE_NOOP("Panels", "Logs"), 1, makeLogs},
    asOptional({panelId::kStart, QT_TRANSLATE_NOOP("Panels", "Start"), 0, makeStart}),
    {panelId::kEvents, QT_TRANSLATE_NOOP("Panels", "Events"), 0, makeEvents},
    {panelId::kWhy, QT_TRANSLATE_NOOP("Panels", "Why"), 2, makeWhy},
    {.id = panelId::kRules,
     .title = QT_TRANSLATE_NOOP("Panels", "Rules"),
     .key = 4,
     .make = makeRules,
     .join = joinRules},
    asPart({panelId::kBreak, "", 0, makeBreak}),
    asPart({panelId::kSafety, QT_TRANSLATE_NOOP("Panels", "Rules: Safety"), 5, makeSafety}),
    {panelId::kQuestions, QT_TRANSLATE_NOOP("Panels", "Ask"), 0, makeAsk},
    asOptional({panelId::kInspector, QT_TRANSLATE_NOOP("Panels", "Fields"), 3, makeInspector}),
    asTemporary({panelId::kLesson, QT_TRANSLATE_NOOP("Panels", "Lesson"), 6, makeLesson}),
    asTemporary({panelId::kLecture, QT_TRANSLATE_NOOP("Panels", "Lecture"), 0, makeLecture}),
    asTemporary({panelId::kLines, QT_TRANSLATE_NOOP("Panels", "Your log"), 0, makeLines}),
    asTemporary({panelId::kServer, QT_TRANSLATE_NOOP("Panels", "Your server"), 0, makeServer}),
    asTemporary({panelId::kTest, QT_TRANSLATE_NOOP("Panels", "Test it"), 0, makeTest}),
    {QLatin1String("spaceTimePanel"), QT_TRANSLATE_NOOP("Panels", "Space-time"), 7, makeSpaceTime,
     PanelHome::aboveStrip},
    {QLatin1String("clientsPanel"), QT_TRANSLATE_NOOP("Panels", "Clients"), 8, makeClients, PanelHome::aboveStrip},
    {QLatin1String("chartsPanel"), QT_TRANSLATE_NOOP("Panels", "Charts"), 9, makeCharts, PanelHome::aboveStrip},
    {panelId::kTiming, QT_TRANSLATE_NOOP("Panels", "Timing"), 0, makeTiming, PanelHome::window},
    {QLatin1String("branchesPanel"), QT_TRANSLATE_NOOP("Panels", "Branches"), 0, makeBranches, PanelHome::window},
};

} // namespace

std::span<const PanelKind> panelTable() { return kPanelTable; }

QString panelText(const char* title) { return QCoreApplication::translate("Panels", title); }

void goToEvent(Workspace& work, raft::EventIndex event) {
    work.player.pause();
    work.session.seek(event + 1);
}

} // namespace raftarium
