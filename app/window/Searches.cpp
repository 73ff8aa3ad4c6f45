// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/Searches.h"

#include "app/window/MainWindow.h"
#include "app/window/ProjectorPanels.h"
#include "app/window/QuestionsPanel.h"
#include "app/window/RulesTabs.h"
#include "raftcore/explore/search/Disasters.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/exercises/PracticePage.h"
#include "widgets/explore/AnswerList.h"
#include "widgets/explore/BoardPage.h"
#include "widgets/explore/DisasterView.h"
#include "widgets/explore/LikelihoodView.h"
#include "widgets/explore/MomentQuestions.h"
#include "widgets/explore/WitnessPlayback.h"
#include "widgets/views/reasons/BreakPanel.h"
#include "widgets/views/reasons/WhyPanel.h"

// Lists and charts borrow the main area; whatever plays a run gives it back to the stage.

namespace raftarium {

Searches::Searches(MainWindow& window, RulesTabs& tabs, BreakPanel* rules, WhyPanel& why)
    : QObject(&window)
    , window_(window)
    , tabs_(tabs)
    , rules_(rules)
    , questions_(new QuestionsPanel(window.session(), window.player(), window.view()))
    , breakPanel_(window.panels().panel(QStringLiteral("breakPanel"))) {
    connectMistakes();
    addQuestionsPanel();
    answerIn(why);
    connect(&window.files(), &FileCommands::logsWanted, this,
            [this] { window_.projector() ? static_cast<void>(window_.projector()->openBoard()) : openBoard(); });
}

void Searches::openMistakes() {
    tabs_.open(RulesTabs::breakIt);
    enlarge(breakPanel_);
}

void Searches::connectMistakes() {
    // The column would show only a few of the mistakes. A lesson keeps the stage, though.
    connect(&tabs_, &RulesTabs::chosen, this, [this](RulesTabs::Page page) {
        if (page == RulesTabs::breakIt && !breakPanel_->isWindow() && !window_.lessons().guide())
            enlarge(breakPanel_);
    });
    connect(rules_, &BreakPanel::scenarioWanted, this, &Searches::showStage);
    connect(rules_, &BreakPanel::clusterWanted, this, &Searches::showStage);
    connect(rules_, &BreakPanel::acted, this, &Searches::showStage);
    rules_->setKnownSteps(raft::explore::knownSteps);
    connect(rules_, &BreakPanel::disasterWanted, this, &Searches::findDisaster);
    // Making the view takes longer than most searches, so that is done while the user still reads the rules.
    new EventHandler(*this, *rules_, QEvent::Show, [this](QEvent& /*event*/) {
        QTimer::singleShot(0, this, &Searches::makeDisasterView);
        return false;
    });
    // The column is too narrow for a disaster.
    connect(&window_.panels(), &PanelArea::changed, this, [this] {
        if (disaster_)
            showDisaster(wantsDisaster_ && window_.panels().big() == breakPanel_);
    });
}

void Searches::addQuestionsPanel() {
    questionsPanel_ =
        window_.panels().addPanel({QStringLiteral("questionsPanel"), tr("Ask"), PanelHome::column}, questions_);
    connect(questions_, &QuestionsPanel::played, this, &Searches::showStage);
    connect(questions_, &QuestionsPanel::roomWanted, this, [this](bool isMuch) {
        if (questionsPanel_->isVisible() && !questionsPanel_->isWindow())
            isMuch ? enlarge(questionsPanel_) : openQuestions();
    });
    connect(&window_.lessons(), &LessonPlayer::changed, this, &Searches::followLesson);
    connect(&window_.lessons(), &LessonPlayer::opened, this, &Searches::followLesson);
    followLesson();
}

/// A search would give away the answer to a lesson's question, or do its task.
QString Searches::whyWithheld() const {
    using Phase = raft::Guide::Phase;
    const raft::Guide* guide = window_.lessons().guide();
    const bool waits = guide && !guide->isOver() && (guide->phase() == Phase::asks || guide->phase() == Phase::acts);
    return waits ? tr("Nothing is answered here while the lesson waits for you.") : QString();
}

void Searches::followLesson() { questions_->setWithheld(whyWithheld()); }

void Searches::answerIn(WhyPanel& why) {
    const auto questions = [this, &why] {
        // What our own servers would do says little about somebody else's.
        const bool isSilent = questions_->isWithheld() || window_.session().cluster().hasGuests();
        const auto question = isSilent ? std::nullopt : why.openQuestion();
        return question ? std::vector{*question} : std::vector<raft::explore::FutureQuestion>();
    };
    auto* answers = named(
        "whyAnswers", new AnswerList(window_.session(), window_.player(), why, questions, AnswerList::Extent::brief));
    why.addSearched(answers);
    connect(&window_.view(), &ViewState::selectionChanged, &answers->inquirer(), &Inquirer::refresh);
    connect(&window_.lessons(), &LessonPlayer::changed, &answers->inquirer(), &Inquirer::refresh);
    connect(answers, &AnswerList::played, this, &Searches::showStage);
    connect(answers, &AnswerList::moreWanted, this, &Searches::ask);
}

void Searches::answer(const ActionMenus& menus) {
    connect(&menus, &ActionMenus::searchWanted, this, &Searches::ask);
    connect(&menus, &ActionMenus::logsSearchWanted, this, [this] {
        openBoard();
        board().takePresentLogs();
    });
    connect(&menus, &ActionMenus::entriesSearchWanted, this, [this] {
        openQuestions();
        if (!questions_->isWithheld())
            questions_->openMoment().askAboutEntries();
    });
    connect(&menus, &ActionMenus::likelihoodWanted, this, [this](raft::ServerId server, raft::Index index) {
        window_.player().pause();
        LikelihoodView& view = questions_->openLikelihood();
        enlarge(questionsPanel_);
        if (!questions_->isWithheld())
            view.ask(server, index);
    });
}

void Searches::uncover() {
    window_.welcome().hide();
    if (window_.comparison())
        window_.session().compareWith({});
}

/// Puts a panel into the main area, whatever is there now.
void Searches::enlarge(Panel* panel) {
    uncover();
    if (window_.panels().big() != panel)
        window_.panels().toggleBig(panel);
}

void Searches::showStage() {
    window_.panels().showStage();
    window_.stage().setFocus();
}

void Searches::openQuestions() {
    uncover();
    questions_->openMoment();
    window_.panels().showStage();
    window_.panels().bringUp(questionsPanel_);
}

void Searches::ask(const raft::explore::FutureQuestion& question) {
    openQuestions();
    if (questions_->isWithheld())
        return;
    questions_->openMoment().ask(question);
    // Up, Down and Enter then choose and play a proof.
    if (question.topic == raft::explore::Topic::election)
        window_.view().select(scene::Id{
            scene::Subject::answer, std::max(question.server, window_.session().cluster().hosts().front().id()), 0, 0});
}

void Searches::connectBoard(BoardPage& board) {
    connect(&board, &BoardPage::runWanted, this,
            [this](const raft::Scenario& scenario) { openRun(scenario, 0, scene::Layout::rows); });
    connect(&window_.session(), &Session::runReplaced, &board, &QWidget::hide);
    connect(&board, &BoardPage::exampleWanted, this, [this](const raft::Scenario& scenario) {
        window_.lecturing().add({scenario.title, scenario});
    });
}

BoardPage& Searches::board() {
    if (board_)
        return *board_;
    board_ = new BoardPage(window_.session(), window_.player(), window_.view(), &window_);
    board_->installEventFilter(&window_);
    connectBoard(*board_);
    connect(board_, &BoardPage::closed, this,
            [this] { window_.welcome().isVisible() ? window_.welcome().open() : window_.stage().setFocus(); });
    return *board_;
}

PracticePage& Searches::practice() {
    if (practice_)
        return *practice_;
    practice_ = new PracticePage(window_.view(), &window_);
    practice_->installEventFilter(&window_);
    new EventHandler(*this, *practice_, QEvent::Show, [this](QEvent& /*event*/) {
        window_.player().pause();
        if (board_)
            board_->hide();
        return false;
    });
    connect(&window_.session(), &Session::runReplaced, practice_, &QWidget::hide);
    connect(practice_, &PracticePage::closed, this,
            [this] { window_.welcome().isVisible() ? window_.welcome().open() : window_.stage().setFocus(); });
    connect(practice_, &PracticePage::exampleWanted, &window_.lecturing(), &LectureCommands::add);
    connect(practice_, &PracticePage::runWanted, this, [this](const raft::Scenario& scenario) {
        openRun(scenario, 0, scene::Layout::rows, [this] { offerWayBack(); });
    });
    return *practice_;
}

/// A button on the stage, for as long as the run of an exercise is open.
void Searches::offerWayBack() {
    auto* back =
        styled("primary", named("backToExercise", new QPushButton(tr("Back to the exercise"), &window_.stage())));
    back->move(8, 4);
    connect(back, &QPushButton::clicked, this, [this] { practice().open(); });
    connect(&window_.session(), &Session::runReplaced, back, &QObject::deleteLater);
    back->show();
}

void Searches::openBoard() {
    if (practice_)
        practice_->hide();
    window_.player().pause();
    board().open();
}

void Searches::makeDisasterView() {
    if (disaster_)
        return;
    disaster_ = new DisasterView(window_.session(), tabs_.page(RulesTabs::breakIt));
    disaster_->hide();
    tabs_.page(RulesTabs::breakIt)->layout()->addWidget(disaster_);
    disaster_->ensurePolished();
    connect(disaster_, &DisasterView::backWanted, this, [this] { showDisaster(wantsDisaster_ = false); });
    connect(disaster_, &DisasterView::playWanted, this, [this] {
        showStage();
        playCaptions(window_.session(), window_.player());
    });
    connect(disaster_, &DisasterView::runWanted, this, [this](const raft::Scenario& scenario, raft::EventIndex at) {
        openRun(scenario, at, window_.view().options().layout);
    });
}

void Searches::findDisaster(raft::Defect defect) {
    makeDisasterView();
    enlarge(breakPanel_);
    showDisaster(wantsDisaster_ = true);
    disaster_->search(defect);
}

void Searches::showDisaster(bool isShown) {
    if (disaster_->isHidden() != isShown)
        return;
    QWidget* next = isShown ? static_cast<QWidget*>(disaster_) : rules_;
    (isShown ? static_cast<QWidget*>(rules_) : disaster_)->hide();
    next->show();
    tabs_.setWindowTitle(next->windowTitle());
    // The button that was pressed is gone.
    if (window_.panels().big() == breakPanel_)
        (isShown ? next : &rules_->page())->setFocus();
}

/// Opens a run at a moment. From its beginning, it plays to its last caption, on the full stage.
void Searches::openRun(const raft::Scenario& scenario, raft::EventIndex at, scene::Layout layout,
                       const std::function<void()>& then) {
    const bool isOnlyAStart = scenario.branches.front().steps.empty();
    window_.files().openMade(scenario, [this, at, layout, isOnlyAStart, then] {
        Session& session = window_.session();
        if (layout == scene::Layout::rows)
            window_.view().setLayout(layout);
        session.seek(at);
        if (at > 0)
            return enlarge(breakPanel_);
        showStage();
        isOnlyAStart ? window_.player().play() : playCaptions(session, window_.player());
        if (then)
            then();
    });
}

} // namespace raftarium
