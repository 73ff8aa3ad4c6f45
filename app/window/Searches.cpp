// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/Searches.h"

#include "app/window/PanelTable.h"
#include "raftcore/explore/search/Disasters.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/AnswerList.h"
#include "widgets/explore/DisasterView.h"
#include "widgets/explore/LikelihoodView.h"
#include "widgets/explore/MomentQuestions.h"
#include "widgets/explore/QuestionsPanel.h"
#include "widgets/explore/WitnessPlayback.h"
#include "widgets/lessons/RulesTabs.h"
#include "widgets/views/reasons/BreakPanel.h"
#include "widgets/views/reasons/WhyPanel.h"

// Lists and charts borrow the main area; whatever plays a run gives it back to the stage.

namespace raftarium {

Searches::Searches(MainWindow& window)
    : WindowPart(window)
    , tabs_(window.part<RulesTabs>())
    , rules_(&window.part<BreakPanel>())
    , questions_(&window.part<QuestionsPanel>())
    , breakPanel_(panels_.panel(panelId::kBreak))
    , questionsPanel_(panels_.panel(panelId::kQuestions)) {
    connectDefects();
    connectQuestions();
    connectMenus();
    answerIn(window.part<WhyPanel>());
}

void Searches::takeFrom(const Searches& other) {
    if (const auto* likelihood = other.questions_->findChild<LikelihoodView*>()) {
        questions_->likelihoodPage().takeFrom(*likelihood);
        if (likelihood->isVisible()) {
            questions_->openLikelihood();
            enlarge(questionsPanel_);
        }
    }
    // The search is repeated, since its captions are in the old language.
    if (other.disaster_ && other.disaster_->isVisible()) {
        openDefects();
        findDisaster(other.defect_);
    }
}

void Searches::openDefects() {
    tabs_.open(RulesTabs::breakIt);
    enlarge(breakPanel_);
}

void Searches::connectDefects() {
    // The column would show only a few of the mistakes. A lesson keeps the stage, though.
    connect(&tabs_, &RulesTabs::chosen, this, [this](RulesTabs::Page page) {
        if (page == RulesTabs::breakIt && !breakPanel_->isWindow() && !lessons_.guide())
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
    connect(&panels_, &PanelArea::changed, this, [this] {
        if (disaster_)
            showDisaster(wantsDisaster_ && panels_.big() == breakPanel_);
    });
}

void Searches::connectQuestions() {
    connect(questions_, &QuestionsPanel::played, this, &Searches::showStage);
    connect(questions_, &QuestionsPanel::roomWanted, this, [this](bool isMuch) {
        if (questionsPanel_->isVisible() && !questionsPanel_->isWindow()) {
            if (isMuch)
                enlarge(questionsPanel_);
            else
                openQuestions();
        }
    });
    connect(&lessons_, &LessonPlayer::changed, this, &Searches::followLesson);
    connect(&lessons_, &LessonPlayer::opened, this, &Searches::followLesson);
    followLesson();
}

/// A search would give away the answer to a lesson's question, or do its task.
QString Searches::whyWithheld() const {
    using Phase = raft::Guide::Phase;
    const raft::Guide* guide = lessons_.guide();
    const bool waits = guide && !guide->isOver() && (guide->phase() == Phase::asks || guide->phase() == Phase::acts);
    return waits ? tr("Nothing is answered here while the lesson waits for you.") : QString();
}

void Searches::followLesson() { questions_->setWithheld(whyWithheld()); }

void Searches::answerIn(WhyPanel& why) {
    const auto questions = [this, &why] {
        // What our own servers would do says little about somebody else's.
        const bool isSilent = questions_->isWithheld() || session_.cluster().hasGuests();
        const auto question = isSilent ? std::nullopt : why.openQuestion();
        return question ? std::vector{*question} : std::vector<raft::explore::FutureQuestion>();
    };
    auto* answers = named("whyAnswers", new AnswerList(session_, player_, why, questions, AnswerList::Extent::brief));
    why.addSearched(answers);
    connect(&view_, &ViewState::selectionChanged, &answers->inquirer(), &Inquirer::refresh);
    connect(&lessons_, &LessonPlayer::changed, &answers->inquirer(), &Inquirer::refresh);
    connect(answers, &AnswerList::played, this, &Searches::showStage);
    connect(answers, &AnswerList::moreWanted, this, &Searches::ask);
}

void Searches::connectMenus() {
    connect(&menus_, &ActionMenus::searchWanted, this, &Searches::ask);
    connect(&menus_, &ActionMenus::entriesSearchWanted, this, [this] {
        openQuestions();
        if (!questions_->isWithheld())
            questions_->openMoment().askAboutEntries();
    });
    connect(&menus_, &ActionMenus::likelihoodWanted, this, [this](raft::ServerId server, raft::Index index) {
        player_.pause();
        LikelihoodView& view = questions_->openLikelihood();
        enlarge(questionsPanel_);
        if (!questions_->isWithheld())
            view.ask(server, index);
    });
}

void Searches::uncover() {
    window_.welcome().hide();
    if (window_.comparison())
        session_.compareWith({});
}

/// Puts a panel into the main area, whatever is there now.
void Searches::enlarge(Panel* panel) {
    uncover();
    if (panels_.big() != panel)
        panels_.toggleBig(panel);
}

void Searches::showStage() {
    panels_.showStage();
    window_.stage().setFocus();
}

void Searches::openQuestions() {
    uncover();
    questions_->openMoment();
    panels_.showStage();
    panels_.bringUp(questionsPanel_);
}

void Searches::ask(const raft::explore::FutureQuestion& question) {
    openQuestions();
    if (questions_->isWithheld())
        return;
    questions_->openMoment().ask(question);
    // Up, Down and Enter then choose and play a proof.
    if (question.topic == raft::explore::Topic::election)
        view_.select(scene::Id{scene::Subject::answer,
                               std::max(question.server, session_.cluster().hosts().front().id()), 0, 0});
}

void Searches::makeDisasterView() {
    if (disaster_)
        return;
    disaster_ = new DisasterView(session_, tabs_.page(RulesTabs::breakIt));
    disaster_->hide();
    tabs_.page(RulesTabs::breakIt)->layout()->addWidget(disaster_);
    disaster_->ensurePolished();
    connect(disaster_, &DisasterView::backWanted, this, [this] { showDisaster(wantsDisaster_ = false); });
    connect(disaster_, &DisasterView::playWanted, this, [this] {
        showStage();
        playCaptions(session_, player_);
    });
    connect(disaster_, &DisasterView::runWanted, this, [this](const raft::Scenario& scenario, raft::EventIndex at) {
        openRun(scenario, at, view_.options().layout);
    });
}

void Searches::findDisaster(raft::Defect defect) {
    makeDisasterView();
    enlarge(breakPanel_);
    showDisaster(wantsDisaster_ = true);
    disaster_->search(defect_ = defect);
}

void Searches::showDisaster(bool isShown) {
    if (disaster_->isHidden() != isShown)
        return;
    QWidget* next = isShown ? static_cast<QWidget*>(disaster_) : rules_;
    (isShown ? static_cast<QWidget*>(rules_) : disaster_)->hide();
    next->show();
    tabs_.setWindowTitle(next->windowTitle());
    // The button that was pressed is gone.
    if (panels_.big() == breakPanel_)
        (isShown ? next : &rules_->page())->setFocus();
}

/// Opens a run at a moment. From its beginning, it plays to its last caption, on the full stage.
void Searches::openRun(const raft::Scenario& scenario, raft::EventIndex at, scene::Layout layout,
                       const std::function<void()>& then) {
    const bool isOnlyAStart = scenario.branches.front().steps.empty();
    files_.openMade(scenario, [this, at, layout, isOnlyAStart, then] {
        if (layout == scene::Layout::rows)
            view_.setLayout(layout);
        session_.seek(at);
        if (at > 0)
            return enlarge(breakPanel_);
        showStage();
        if (isOnlyAStart)
            player_.play();
        else
            playCaptions(session_, player_);
        if (then)
            then();
    });
}

} // namespace raftarium
