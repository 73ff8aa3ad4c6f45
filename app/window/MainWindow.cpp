// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/MainWindow.h"

#include "app/commands/LiveCommands.h"
#include "app/storage/FileView.h"
#include "app/storage/Settings.h"
#include "app/window/ProjectorPanels.h"
#include "app/window/Searches.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "widgets/actions/CommandField.h"
#include "widgets/controls/DialogBehaviour.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"
#include "widgets/lessons/IntroductionPage.h"
#include "widgets/scene/words/PanelContent.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/EditWords.h"
#include "widgets/text/JoinedText.h"
#include "widgets/views/events/EventsPanel.h"
#include "widgets/views/events/LinesPanel.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/reasons/GlossaryTips.h"
#include "widgets/views/reasons/SafetyPanel.h"
#include "widgets/views/reasons/WhyPanel.h"
#include "widgets/views/stage/LegendView.h"
#include "widgets/views/time/TimelineView.h"
#include "widgets/views/time/TransportBar.h"

#include <QActionGroup>
#include <QCloseEvent>
#include <QDragEnterEvent>
#include <QMenuBar>

#include "widgets/exercises/PracticePage.h"
#include <QRandomGenerator>
#include <utility>

// Creates and connects the parts of the window; its menus and panels have files of their own.

namespace raftarium {

MainWindow::MainWindow(Workspace& workspace)
    : workspace_(workspace)
    , session_(workspace.session)
    , player_(workspace.player)
    , view_(workspace.view)
    , book_(workspace.book)
    , frames_(workspace.frames)
    , appearance_(workspace.appearance)
    , document_(workspace.document)
    , lessons_(workspace.lessons)
    , commands_(session_, player_, view_, this)
    , menus_(session_, player_, this)
    , files_(session_, document_, player_, view_, commands_, this)
    , go_(session_, player_, commands_, this)
    , presenting_(session_, player_, view_, frames_, book_, lessons_, workspace.lecturePlayer, commands_, this)
    , learning_(session_, lessons_, files_, document_, commands_, this)
    , lecturing_(workspace.lecturePlayer, lessons_, session_, document_, files_, commands_, this)
    , stage_(new StageView(session_, player_, view_, frames_))
    , sentence_(new SentenceView(session_, player_, book_, view_))
    , foot_(new FootBar(new TimelineView(session_, player_, view_),
                        new TransportBar(session_, player_, view_, commands_.transport())))
    , panels_(new PanelArea(stage_, sentence_, foot_, view_, this))
    , menuBar_(new QMenuBar) {
    setWindowTitle(QStringLiteral("Raftarium"));
    setMinimumSize(640, 400);
    setContextMenuPolicy(Qt::NoContextMenu);
    setCentralWidget(panels_);
    setAcceptDrops(true);
    new DialogBehaviour(this);
    makePanels();
    makeTopBar();
    makeKeys();
    makePanelKeys();
    makeMenus();
    makeWelcome();
    makeIntroduction();
    connectAll();
    panels_->resetLayout();
    showRun();
    showSafety();
    showTools();
    showLivePanels();
    stage_->setFocus();
}

/// Hides all views first: they then release what they share, which must still exist.
MainWindow::~MainWindow() {
    session_.stopWaiting();
    for (Panel* panel : panels_->panels())
        panel->hide();
    hide();
    // Parts that still hold playback release it when they are deleted. Disconnect first, so that parts already deleted
    // get no signals.
    QObjectList parts = findChildren<QObject*>();
    parts += this;
    const std::initializer_list<const QObject*> shared{&session_,
                                                       &player_,
                                                       &view_,
                                                       &appearance_,
                                                       &document_,
                                                       &lessons_,
                                                       &workspace_.lecture,
                                                       &workspace_.lecturePlayer};
    for (const QObject* each : shared) {
        for (const QObject* part : parts)
            each->disconnect(part);
    }
}

void MainWindow::practise() {
    // The exercises are in this window, which a presentation may hide.
    if (projector())
        presenting_.togglePresentation();
    searches_->practice().open();
}

void MainWindow::connectWelcome(WelcomePage& page) {
    connect(&page, &WelcomePage::playWanted, this, [this] {
        files_.whenSettled([this] {
            document_.begin(raft::ClusterConfiguration::ofSize(5, QRandomGenerator::global()->bounded(1, 100'000)));
            player_.play();
        });
    });
    connect(&page, &WelcomePage::boardWanted, &files_, &FileCommands::logsWanted);
    connect(&page, &WelcomePage::practiceWanted, this, &MainWindow::practise);
    makeLanguageMenu(page.languageMenu());
    connect(&page, &WelcomePage::newWanted, &files_, &FileCommands::askNew);
    connect(&page, &WelcomePage::fileDialogWanted, &files_, &FileCommands::askOpen);
    connect(&page, &WelcomePage::fileWanted, &files_, &FileCommands::open);
    connect(&page, &WelcomePage::scenarioWanted, &files_, &FileCommands::openShipped);
    connect(&page, &WelcomePage::lessonWanted, &learning_, &LessonCommands::open);
    connect(&page, &WelcomePage::planWanted, this, [this](std::size_t position) {
        lecturing_.open({{QStringLiteral("plan"), static_cast<int>(position)}});
    });
    connect(&page, &WelcomePage::introductionWanted, &learning_, &LessonCommands::openIntroduction);
}

/// The page closes as soon as something is opened.
void MainWindow::makeWelcome() {
    welcome_ = new WelcomePage(view_, this);
    welcome_->installEventFilter(this);
    connect(&files_, &FileCommands::welcomeWanted, this,
            [this] { projector() ? projector()->openWelcome() : welcome_->open(); });
    connect(&files_, &FileCommands::comparisonWanted, this, &MainWindow::toggleComparison);
    connectWelcome(*welcome_);
    connect(&session_, &Session::runReplaced, welcome_, [this] {
        welcome_->hide();
        stage().setFocus();
    });
    connect(welcome_, &WelcomePage::closed, this, [this] {
        stage().setFocus();
        // The program started with this page, and the cluster has waited for it to close.
        if (session_.events() == 0)
            player_.play();
    });
}

/// The page appears automatically whenever a lesson for beginners is open.
void MainWindow::makeIntroduction() {
    auto* page = new IntroductionPage(lessons_, session_, player_, view_, frames_, this);
    page->installEventFilter(this);
    connect(page, &IntroductionPage::courseWanted, this, [this] { learning_.open(1); });
    connect(page, &IntroductionPage::breakingWanted, this, [this] {
        lessons_.leave();
        searches_->openMistakes();
    });
}

void MainWindow::makeTopBar() {
    partition_ =
        commands_.command(tr("Cluster"), tr("Partition"), {Qt::Key_P}, [this] { stageInUse().startPartition(); });
    partition_->setObjectName(QStringLiteral("partition"));
    partition_->setCheckable(true);
    tools_ = {commands_.offer(
                  tr("Stop leader"), QStringLiteral("stopLeader"), [this] { return commands_.stopLeader(); },
                  tr("There is no running leader.")),
              partition_,
              commands_.offer(tr("Heal all"), QStringLiteral("healAll"),
                              []() -> std::optional<raft::Action> { return raft::action::HealAll{}; })};
    auto* meaning = new QAction(tr("Log format…"), this);
    meaning->setToolTip(tr("Say what the words in this log mean"));
    connect(meaning, &QAction::triggered, &files_, &FileCommands::explainLog);
    auto* find = new QAction(tr("Find in the log"), this);
    find->setToolTip(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText));
    connect(find, &QAction::triggered, this, [this] {
        panels_->bringUp(panel_.lines);
        lines_->find();
    });
    logTools_ = {meaning, find};
    command_ = new CommandField(session_, view_);
    QAction* legend = commands_.command(tr("Window"), tr("Legend"), {Qt::Key_Question}, [this] { showLegend(); });
    legend->setText(tr("? legend"));
    legend->setIconText(QStringLiteral("?"));
    auto* present = new QAction(tr("F5 present"), this);
    present->setIconText(keyName(Qt::Key_F5));
    present->setToolTip(tr("Show the stage to an audience"));
    connect(present, &QAction::triggered, &presenting_, &PresentationCommands::togglePresentation);
    layout_ = named("rows", commands_.command(tr("Window"), tr("Rows instead of the ring"), {Qt::Key_Y},
                                              [this] { view_.setLayout(scene::otherLayout(view_.options().layout)); }));
    auto* switchLayout = named("switchLayout", new QAction(this));
    switchLayout->setToolTip(tr("The ring shows who talks to whom, rows show whole logs (Y)"));
    connect(switchLayout, &QAction::triggered, layout_, &QAction::trigger);
    safe_ = named("safe", new QAction(this));
    connect(safe_, &QAction::triggered, this, [this] {
        if (const auto& wrong = live_->notes().wrongSteps(); !wrong.empty() && session_.violations().empty())
            return goTo(wrong.back());
        panels_->bringUp(QStringLiteral("safetyPanel"));
        safety_->showVerdict();
    });
    top_ = new TopBar(menuBar_, tools_, command_, {safe_, switchLayout, legend, present});
    const auto nameLayout = [this, switchLayout] {
        const QString other = view_.options().layout == scene::Layout::rows ? tr("Ring") : tr("Rows");
        if (switchLayout->text() == other)
            return;
        switchLayout->setText(other);
        fitRoom();
    };
    connect(&view_, &ViewState::optionsChanged, this, nameLayout);
    nameLayout();
    qApp->installEventFilter(new GlossaryTips(this));
    setMenuWidget(top_);
}

/// "✓ safe", or the property that is broken at the present moment.
void MainWindow::showSafety() {
    const scene::SafetyState safety(session_.timeline());
    const std::vector<raft::Violation>& broken = safety.violations;
    const bool isUnknown = safety.finding() == scene::Finding::unknown;
    const auto wrong = static_cast<int>(safety.isLog     ? safety.wrongSteps.size()
                                        : broken.empty() ? live_->notes().wrongSteps().size()
                                                         : 0);
    const QString title =
        broken.empty() ? QString() : translatedTemplate(raft::propertyText(broken.front().property).title);
    const QString text = wrong > 0         ? tr("× %n wrong steps", nullptr, wrong)
                         : !broken.empty() ? QStringLiteral("× ") + title
                         : isUnknown       ? tr("? safe")
                                           : tr("✓ safe");
    if (safe_->text() == text)
        return;
    safe_->setText(text);
    safe_->setIconText(text.left(1));
    safe_->setToolTip(wrong > 0         ? tr("Steps that no correct Raft could take")
                      : !broken.empty() ? tr("One of Raft's promises is broken")
                      : isUnknown ? tr("No promise of Raft is known to be broken; not all answers could be checked")
                                  : tr("Every promise of Raft has been kept so far"));
    top_->mark(safe_, wrong > 0 || !broken.empty());
}

/// Adapts the parts of the window to its size and the text size.
void MainWindow::fitRoom() {
    if (!top_)
        return;
    top_->setRoom(panels_->room(), view_.options().textScale);
    foot_->setRoom(panels_->room());
    sentence_->setShowsRule(!why_->isVisible());
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    view_.setTextLimit(largestText(event->size()));
    QMainWindow::resizeEvent(event);
}

void MainWindow::showEvent(QShowEvent* event) {
    QMainWindow::showEvent(event);
    // Only now is the size of the window frame known.
    if (std::exchange(isRestored_, false))
        QTimer::singleShot(0, this, [this] { keepOnScreen(*this); });
}

static bool isShifted(const QEvent& key) {
    return (static_cast<const QKeyEvent&>(key).modifiers() & Qt::ShiftModifier) != 0;
}

bool MainWindow::isCovered() const {
    const auto pages = findChildren<CoveringPage*>(Qt::FindDirectChildrenOnly);
    return std::any_of(pages.begin(), pages.end(), [](const CoveringPage* page) { return !page->isHidden(); });
}

/// In a lesson, Enter answers and continues instead of opening a menu on the stage, unless the learner is to act there.
bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
    if (qobject_cast<CoveringPage*>(watched) != nullptr) {
        if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
            commands_.setRunShown(!isCovered());
        return QMainWindow::eventFilter(watched, event);
    }
    return (isEnterPress(*event) && !lessons_.leavesEnter() && lessons_.takeEnter()) ||
           (isEnterPress(*event) && toWrongStep(isShifted(*event))) || QMainWindow::eventFilter(watched, event);
}

/// Wherever the focus is, an Enter that nothing else handles goes to the lesson, or to the next wrong step.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (!isEnterPress(*event) || !(lessons_.takeEnter() || toWrongStep(isShifted(*event))))
        QMainWindow::keyPressEvent(event);
}

void MainWindow::connectStage(StageView& stage) {
    stage.installEventFilter(this);
    connect(&stage, &StageView::menuWanted, &menus_, &ActionMenus::popup);
    connect(&stage, &StageView::detailsWanted, this, &MainWindow::showDetails);
    connect(&stage, &StageView::partitioningChanged, partition_, &QAction::setChecked);
    connect(&stage, &StageView::statusMessage, this, &MainWindow::showMessage);
}

/// The dialogs that the presentation's menus request appear here, on the presenter's screen.
void MainWindow::connectPresentation(PresentationWindow& presentation) {
    ActionMenus& menus = presentation.menus();
    menus.setChangesJointly(menus_.changesJointly());
    new ProjectorPanels(*this, presentation);
    connect(&presentation.stage(), &StageView::partitioningChanged, partition_, &QAction::setChecked);
    connect(&menus, &ActionMenus::timingWanted, &menus_, &ActionMenus::timingWanted);
    connect(&menus, &ActionMenus::partitionByNameWanted, &menus_, &ActionMenus::partitionByNameWanted);
    connect(&menus, &ActionMenus::configurationWanted, &menus_, &ActionMenus::configurationWanted);
}

ProjectorPanels* MainWindow::projector() const {
    const PresentationWindow* presentation = presenting_.presentation();
    return presentation && presentation->isActiveWindow() ? presentation->findChild<ProjectorPanels*>() : nullptr;
}

/// The stage that the user is looking at: the presentation's while that has the keyboard focus.
StageView& MainWindow::stageInUse() {
    PresentationWindow* presentation = presenting_.presentation();
    return presentation && presentation->isActiveWindow() ? presentation->stage() : stage();
}

void MainWindow::connectAll() {
    connectStage(*stage_);
    connect(logs_, &LogsView::menuWanted, &menus_, &ActionMenus::popup);
    connect(logs_, &LogsView::detailsWanted, this, &MainWindow::showDetails);
    connect(&menus_, &ActionMenus::detailsWanted, this, &MainWindow::showDetails);
    connect(&menus_, &ActionMenus::submitWanted, command_, &CommandField::openFor);
    connect(&menus_, &ActionMenus::asked, this, [this](const QString& answer) {
        panels_->bringUp(panel_.why);
        showMessage(answer);
    });
    connect(&menus_, &ActionMenus::partitionWanted, this, [this] { stage().startPartition(); });
    connect(&menus_, &ActionMenus::timingWanted, this, [this] { panels_->bringUp(panel_.timing); });
    for (const auto signal : {&Session::refused, &Session::statusMessage})
        connect(&session_, signal, this, &MainWindow::showMessage);
    connect(&player_, &Player::stuck, this, [this](const QString& reason) {
        stuck_ = reason;
        answerKey(reason);
    });
    connect(&commands_, &Commands::statusMessage, this, &MainWindow::answerKey);
    connect(&presenting_, &PresentationCommands::opened, this, &MainWindow::connectPresentation);
    connect(&presenting_, &PresentationCommands::promptChanged, sentence_, &SentenceView::setNote);
    connect(&presenting_, &PresentationCommands::notesChanged, panels_, &PanelArea::setNotes);
    connect(sentence_, &SentenceView::ruleWanted, this, [this] { panels_->bringUp(panel_.why); });
    connect(&session_, &Session::structureChanged, this, &MainWindow::showRun);
    connect(&session_, &Session::momentChanged, this, [this] {
        // The moment has changed, so playback is no longer stuck.
        if (!stuck_.isEmpty() && sentence_->news() == stuck_)
            answerKey({});
        panels_->setServerCount(session_.cluster().hosts().size());
        showSafety();
        showTools();
        if (session_.hidesFuture())
            refreshUndo();
    });
    connect(&session_, &Session::runReplaced, this, [this] {
        view_.select({});
        view_.resetPlaces();
        // A lab that is built again is still the same subject.
        if (!session_.live())
            view_.setLayout(scene::Layout::ring);
        // Partition lines between the servers of the old run mean nothing here.
        view_.setPartingLines({});
        panels_->rearrange();
    });
    connect(&events_->list(), &EventsView::eventWanted, this, &MainWindow::goTo);
    connect(why_, &WhyPanel::eventWanted, this, &MainWindow::goTo);
    connect(why_, &WhyPanel::originWanted, this, &MainWindow::goToOrigin);
    connect(&lessons_, &LessonPlayer::opened, this, &MainWindow::showRun);
    connect(command_, &CommandField::left, this, [this] { stage().setFocus(); });
    connect(command_, &CommandField::answered, this, &MainWindow::showMessage);
    connectDocument();
}

void MainWindow::connectDocument() {
    connect(&document_, &Document::stateChanged, this, &MainWindow::showRun);
    connect(&document_, &Document::viewOpened, this,
            [this](const QByteArray& json) { applyView(json, session_.cluster(), view_, player_, *panels_); });
    document_.setViewWriter([this](const QByteArray& before) { return viewJson(before, view_, player_, *panels_); });
    connect(&document_, &Document::copyFailed, this, [this](const QString& why) {
        showMessage(tr("Save soon: the recovery copy could not be written. %1").arg(why));
    });
}

void MainWindow::openCommand() {
    PresentationWindow* presentation = presenting_.presentation();
    if (presentation && presentation->isActiveWindow())
        presentation->openCommand();
    else
        command_->openFor(0);
}

void MainWindow::showLegend() {
    PresentationWindow* presentation = presenting_.presentation();
    QWidget* place = presentation && presentation->isActiveWindow() ? static_cast<QWidget*>(presentation) : this;
    if (auto* open = place->findChild<LegendView*>()) {
        open->close();
        return;
    }
    const std::vector<scene::KeyHint> keys{{tr("Space").toStdString(), tr("play, pause").toStdString()},
                                           {"→", tr("next event").toStdString()},
                                           {"←", tr("back").toStdString()},
                                           {"1–9", tr("select a server").toStdString()},
                                           {"S", tr("stop, restart").toStdString()},
                                           {"P", tr("partition").toStdString()},
                                           {"H", tr("heal").toStdString()},
                                           {":", tr("command").toStdString()},
                                           {"B", tr("bookmark").toStdString()},
                                           {"Y", tr("rows, ring").toStdString()},
                                           {"V", tr("two branches").toStdString()},
                                           {keyName(Qt::Key_F1).toStdString(), tr("all keys").toStdString()}};
    new LegendView(keys, place == this ? view_ : presentation->view(), place);
}

void MainWindow::toggleComparison() {
    if (comparison_)
        compareWith({});
    else if (const auto other = session_.otherFuture())
        compareWith(other);
    else
        answerKey(tr("There is only one branch so far: go back in time and do something else."));
}

void MainWindow::compareWith(std::optional<raft::BranchId> branch) {
    if (branch && session_.hidesFuture()) {
        answerKey(tr("Branches cannot be compared while the future is hidden."));
        return;
    }
    // Clear comparison_ before the session signals that the comparison has ended: showRun would end it once more.
    const QPointer<ComparisonView> ended = branch ? nullptr : std::exchange(comparison_, nullptr);
    session_.compareWith(branch);
    if (session_.compared() && !comparison_) {
        comparison_ = new ComparisonView(session_, player_, view_, frames_, book_);
        for (const std::size_t side : {0U, 1U})
            connectStage(comparison_->stage(side));
        connect(comparison_, &ComparisonView::nextWanted, this, &MainWindow::toNextDifference);
        panels_->setReplacement(comparison_);
        stage().setFocus();

    } else if (ended) {
        panels_->setReplacement(nullptr);
        ended->deleteLater();
        stage_->setFocus();
    }
}

void MainWindow::toNextDifference() {
    player_.pause();
    if (!comparison_)
        toggleComparison();
    if (!comparison_)
        return;
    session_.jump(
        [this] { return session_.seekNextDifference(); },
        [this] { player_.explain(tr("Nothing else differs within the next %L1 events.").arg(session_.lookAhead())); });
}

void MainWindow::goTo(raft::EventIndex event) {
    player_.pause();
    session_.seek(event + 1);
}

/// Goes to the event that wrote the value that `variable` had before the event `before`.
void MainWindow::goToOrigin(raft::EventIndex before, const raft::Variable& variable) {
    player_.pause();
    const raft::EventIndex now = session_.events();
    session_.seek(before);
    if (!session_.seekOrigin(variable))
        session_.seek(now);
}

void MainWindow::showDetails(const scene::Id& id) {
    view_.select(id);
    panels_->bringUp(panel_.why);
}

void MainWindow::showMessage(const QString& message) { sentence_->setNews(message); }

/// Shows the result of a key press. With only one screen, the presenter can read it only on the stage.
void MainWindow::answerKey(const QString& message) {
    showMessage(message);
    if (PresentationWindow* presentation = presenting_.presentation(); presentation && presentation->coversControls())
        presentation->sentence().setNews(message);
}

void MainWindow::showRun() {
    const raft::ClusterConfiguration& configuration = session_.timeline().configuration();
    const auto servers = static_cast<int>(session_.cluster().hosts().size());
    // A scenario's title can give a lesson's answer away.
    const raft::Guide* guide = lessons_.guide();
    QString words = guide ? QString::fromStdString(guide->stops().back().lesson->lesson.title) : document_.title();
    if (const raft::Example* example = workspace_.lecturePlayer.shown())
        words = QString::fromStdString(example->title);
    if (words.isEmpty())
        words = clauses({tr("%n servers", nullptr, servers), tr("seed %1").arg(configuration.seed)});
    if (session_.branches().size() > 1)
        words += QStringLiteral(" · ") + branchWords(session_.timeline(), session_.timeline().branch());
    setWindowTitle(words + QStringLiteral("[*] – Raftarium"));
    setWindowModified(document_.isExample() ? workspace_.lecture.isUnsaved() : document_.isChanged());
    if (comparison_ && !session_.compared())
        compareWith({});
    refreshUndo();
}

void MainWindow::refreshUndo() {
    const raft::Edit* last = session_.undoable();
    const raft::Edit* next = session_.timeline().undoStack().redoable();
    undo_->setEnabled(last != nullptr);
    undo_->setText(last ? tr("Undo: %1").arg(editWords(*last, session_.timeline())) : tr("Undo"));
    redo_->setEnabled(next != nullptr);
    // While the future is hidden, do not reveal what redo would bring back.
    const bool isRevealed = next && !session_.hidesFuture();
    redo_->setText(isRevealed ? tr("Redo: %1").arg(editWords(*next, session_.timeline())) : tr("Redo"));
}

void MainWindow::actOnLink() {
    const auto& chosen = view_.selected();
    if (chosen && chosen->subject == scene::Subject::link)
        stageInUse().toggleLink(*chosen);
    else
        answerKey(tr("Select a link first: click it, or press L."));
}

void MainWindow::cancel() {
    // A legend opened from a menu does not get the key itself.
    if (auto* legend = findChild<LegendView*>()) {
        legend->close();
        return;
    }
    // From anywhere else, the first press only returns the focus to the stage.
    if (!stage().hasFocus() && !stage().isPartitioning()) {
        panels_->closeBeside();
        stage().setFocus();
        return;
    }
    stage().cancel();
    stage().setFocus();
    showMessage({});
}

void MainWindow::chooseTheme(ThemeChoice choice) {
    appearance_.choose(choice);
    themes_->actions().at(static_cast<int>(choice))->setChecked(true);
}

void MainWindow::restore() {
    const Settings settings;
    settings.restorePlace(*this);
    isRestored_ = true;
    panels_->restoreLayout(settings.layout());
    panels_->setOpen(panel_.lesson, lessons_.guide() != nullptr && !lessons_.isIntroduction());
    arrangeLesson();
    showLines();
    showLivePanels();
    chooseTheme(settings.theme());
    view_.setTextScale(settings.textScale());
    view_.setHideHeartbeats(settings.hideHeartbeats());
    view_.setShowKeys(settings.showKeys());
    view_.setEvenTime(settings.evenTime());
    player_.setSkipsIdle(settings.skipIdle());
}

void MainWindow::remember() const {
    Settings settings;
    settings.keepPlace(*this);
    settings.layout.set(panels_->layoutState());
    settings.setTheme(appearance_.choice());
    settings.setTextScale(view_.wantedTextScale());
    settings.hideHeartbeats.set(view_.options().hideHeartbeats);
    settings.showKeys.set(view_.options().showKeys);
    settings.evenTime.set(view_.options().evenTime);
    settings.skipIdle.set(player_.skipsIdle());
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (!settled_ && (document_.isWorthSaving() || learning_.isUnsaved() || lecturing_.isUnsaved())) {
        event->ignore();
        learning_.whenWritten([this] {
            files_.whenSettled([this] {
                lecturing_.whenSettled([this] {
                    settled_ = true;
                    close();
                });
            });
        });
        return;
    }
    remember();
    QMainWindow::closeEvent(event);
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    if (FileCommands::canTake(*event->mimeData()))
        event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) { files_.take(*event->mimeData()); }

} // namespace raftarium
