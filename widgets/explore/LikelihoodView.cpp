// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/LikelihoodView.h"

#include "raftcore/explore/likelihood/OddsWords.h"
#include "raftcore/explore/model/Limits.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/DistributionChart.h"
#include "widgets/playback/Session.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/EditWords.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QProgressBar>
#include <QPushButton>

#include <limits>

// The assumptions, the progress and three charts.

namespace raftarium {

/// How many times as long as usual the futures can be made.
static constexpr std::array<raft::Time, 2> kFutureLengths{1, 10};

static QLabel* makeLikelihoodLabel(const char* name) {
    QLabel* label = makeParagraph(name);
    // A long name must not widen the panel.
    label->setMinimumWidth(1);
    return label;
}

LikelihoodView::LikelihoodView(Session& session, QWidget* parent) : QWidget(parent), session_(session) {
    setObjectName(QStringLiteral("likelihood"));
    setAccessibleName(tr("How likely?"));
    createControls();
    layOut();
    connectControls();
    setFocusProxy(run_);
    clear();
}

void LikelihoodView::createControls() {
    run_ = named("likelihoodRun", new QPushButton);
    incident_ = named("likelihoodIncident", new QComboBox);
    incident_->setAccessibleName(tr("Assumption"));
    for (const char* words : raft::explore::kIncidentWords)
        incident_->addItem(sayText(words));
    faults_ = named("likelihoodFaults", new QComboBox);
    faults_->setAccessibleName(tr("Random faults"));
    faults_->addItem(tr("Faults: as in the run"));
    for (std::size_t i = 0; i < raft::weatherNames().size(); ++i)
        faults_->addItem(tr("Faults: %1").arg(weatherWords(i)));
    faults_->setToolTip(tr("With random faults, whatever is broken is also repaired after a while."));
    length_ = named("likelihoodLength", new QComboBox);
    length_->setAccessibleName(tr("Length of each future"));
    length_->setToolTip(length_->accessibleName());
    for (std::size_t i = 0; i < kFutureLengths.size(); ++i)
        length_->addItem(QString());
    length_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    timers_ = named("likelihoodTimers", new QCheckBox(tr("New election timeouts")));
    timers_->setToolTip(tr("Each future draws all election timeouts again. Otherwise the running timers are part of "
                           "the moment, and the first to run out usually decides."));
    command_ = named("likelihoodCommand", new QCheckBox(tr("One more command")));
    command_->setChecked(true);
    command_->setToolTip(tr("If the run has no load, a leader with nothing to commit gets one command."));
    status_ = makeLikelihoodLabel("likelihoodStatus");
    notes_ = styled("quiet", makeLikelihoodLabel("likelihoodNotes"));
    progress_ = named("likelihoodProgress", new QProgressBar);
    progress_->setAccessibleName(tr("Futures computed"));
    progress_->setRange(0, static_cast<int>(raft::explore::kFutures));
    progress_->setTextVisible(false);
    QSizePolicy policy = progress_->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    progress_->setSizePolicy(policy);
}

QWidget* LikelihoodView::createSections() {
    results_ = named("likelihoodResults", new QWidget);
    sectionsLayout_ = makeColumn(results_, {}, 0);
    const std::array names{"likelyLeader", "likelyCommit", "likelyEntry"};
    for (std::size_t i = 0; i < sections_.size(); ++i) {
        sections_[i] = {styled("heading", makeLikelihoodLabel("title")), named("chart", new DistributionChart),
                        makeLikelihoodLabel("sentence")};
        sections_[i].sentence->setTextInteractionFlags(Qt::TextSelectableByMouse);
        auto* section = named(names[i], new QWidget);
        QVBoxLayout* column = makeColumn(section, {}, 4);
        addWidgets(*column, {sections_[i].title, sections_[i].chart, sections_[i].sentence});
        column->addStretch();
        sectionsLayout_->addWidget(section);
    }
    return results_;
}

void LikelihoodView::layOut() {
    auto* content = new QWidget;
    QVBoxLayout* column = makeColumn(content, {14, 8, 14, 8}, 4);
    auto* controls = new FlowLayout(6);
    column->addLayout(controls);
    for (QWidget* control : std::initializer_list<QWidget*>{run_, incident_, faults_, length_, timers_, command_})
        controls->addWidget(control);
    addWidgets(*column, {status_, progress_, createSections(), notes_});
    column->addStretch(1);
    auto* area = named("likelihoodArea", new QScrollArea);
    area->setAccessibleName(accessibleName());
    putInto(*area, content);
    makeColumn(this, {}, 0)->addWidget(area);
}

void LikelihoodView::connectControls() {
    connect(run_, &QPushButton::clicked, this, [this] {
        if (isRunning())
            background_.stop();
        else
            askAgain();
    });
    // The charts must never stand beside assumptions that are not theirs.
    const auto follow = [this] {
        if (moment_)
            askAgain();
    };
    for (const QComboBox* box : {incident_, faults_, length_})
        connect(box, &QComboBox::currentIndexChanged, this, follow);
    for (const QCheckBox* box : {timers_, command_})
        connect(box, &QCheckBox::toggled, this, follow);
    connect(&session_, &Session::momentStays, this, &LikelihoodView::showState);
    connect(&session_, &Session::runReplaced, this, &LikelihoodView::clear);
}

void LikelihoodView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrangeSections();
}

void LikelihoodView::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange && sectionsLayout_)
        arrangeSections();
}

void LikelihoodView::arrangeSections() {
    // In lines of text, so that large text needs a wider panel.
    constexpr int kWidthForColumns = 44;
    const bool isWide = width() >= kWidthForColumns * fontMetrics().height();
    sectionsLayout_->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    sectionsLayout_->setSpacing(isWide ? 24 : 12);
    for (int i = 0; i < sectionsLayout_->count(); ++i)
        sectionsLayout_->setStretch(i, isWide ? 1 : 0);
}

raft::explore::Assumptions LikelihoodView::assumptions() const {
    raft::explore::Assumptions chosen;
    chosen.incident = static_cast<raft::explore::Incident>(incident_->currentIndex());
    if (faults_->currentIndex() > 0)
        chosen.weather = raft::weatherAt(static_cast<std::size_t>(faults_->currentIndex() - 1));
    chosen.redrawsTimers = timers_->isChecked();
    chosen.addsCommand = command_->isChecked();
    chosen.horizon = raft::explore::horizonFor(session_.cluster()) *
                     kFutureLengths.at(static_cast<std::size_t>(length_->currentIndex()));
    return chosen;
}

void LikelihoodView::ask(raft::ServerId server, raft::Index index) {
    background_.cancel();
    const raft::Cluster& cluster = moment_.emplace(session_.cluster());
    momentWords_ = tr("%1, event %2").arg(timeWords(cluster.now()), locale().toString(cluster.eventCount()));
    if (session_.branches().size() > 1)
        momentWords_ =
            tr("%1 of “%2”").arg(momentWords_, branchWords(session_.timeline(), session_.timeline().branch()));
    isEntryChosen_ = index != 0;
    entry_ = isEntryChosen_ ? raft::explore::HeldEntry{server, index} : raft::explore::latestUncommitted(cluster);
    runFutures();
}

void LikelihoodView::takeFrom(const LikelihoodView& other) {
    clear();
    for (const auto list : {&LikelihoodView::incident_, &LikelihoodView::faults_, &LikelihoodView::length_})
        (this->*list)->setCurrentIndex((other.*list)->currentIndex());
    timers_->setChecked(other.timers_->isChecked());
    command_->setChecked(other.command_->isChecked());
    std::tie(moment_, momentWords_, entry_, isEntryChosen_) =
        std::tie(other.moment_, other.momentWords_, other.entry_, other.isEntryChosen_);
    // The futures have fixed seeds, so counting them again ends in the same answer.
    if (other.isRunning() || !other.refusal_.isEmpty())
        return runFutures();
    take(other.odds_);
}

void LikelihoodView::runFutures() {
    const raft::Cluster& cluster = *moment_;
    auto futures = raft::explore::Futures::begin(cluster, assumptions(), entry_);
    refusal_ = futures ? QString() : withFullStop(errorText(futures.error(), cluster));
    if (!futures)
        return take({});
    const raft::explore::Odds none = futures->odds();
    background_.start(
        std::make_shared<raft::explore::Futures>(std::move(*futures)), std::numeric_limits<double>::infinity(),
        [](const raft::explore::Futures& task) { return task.odds(); },
        [this](const raft::explore::Odds& odds, const TaskState& /*state*/) { take(odds); });
    take(none);
}

/// Follows the entry that the user chose for as long as any server holds it.
void LikelihoodView::askAgain() {
    if (moment_ && isEntryChosen_ && refusal_.isEmpty()) {
        const raft::Term term = moment_->server(entry_.server).persistent.log.termAt(entry_.index);
        for (const raft::Host& host : session_.cluster().hosts()) {
            const raft::Log& log = host.server.state().persistent.log;
            if (log.has(entry_.index) && log.termAt(entry_.index) == term)
                return ask(host.id(), entry_.index);
        }
    }
    ask(0, 0);
}

void LikelihoodView::clear() {
    background_.cancel();
    moment_.reset();
    refusal_.clear();
    take({});
}

void LikelihoodView::Section::show(const Distribution& distribution) const {
    title->setText(distribution.title);
    chart->setDistribution(distribution);
    sentence->setText(distribution.sentence);
}

void LikelihoodView::take(const raft::explore::Odds& odds) {
    odds_ = odds;
    const bool hasResults = moment_ && odds.done > 0;
    if (hasResults) {
        sections_[0].show(Distributions::ofLeaders(odds, *moment_));
        sections_[1].show(Distributions::ofCommits(odds));
        sections_[2].show(Distributions::ofEntry(odds, *moment_, entry_));
    }
    results_->setVisible(hasResults);
    notes_->setText(sentences(notes()));
    notes_->setVisible(hasResults);
    progress_->setValue(static_cast<int>(odds.done));
    progress_->setVisible(isRunning());
    showState();
}

void LikelihoodView::showState() {
    const raft::Cluster& now = session_.cluster();
    // Two branches can differ at the same time and event; only then is the hash computed.
    const bool hasMoved = moment_ && (moment_->now() != now.now() || moment_->eventCount() != now.eventCount() ||
                                      moment_->hash() != now.hash());
    status_->setText(hasMoved ? tr("%1 The present moment has changed since.").arg(statusWords()) : statusWords());
    run_->setText(isRunning() ? tr("Stop") : hasMoved ? tr("Run from now") : tr("Run futures"));
    command_->setEnabled(!now.load().isOn());
    const raft::Time horizon = raft::explore::horizonFor(now);
    for (std::size_t i = 0; i < kFutureLengths.size(); ++i) {
        const QString words = tr("For %1").arg(Distributions::durationWords(horizon * kFutureLengths[i]));
        if (length_->itemText(static_cast<int>(i)) != words)
            length_->setItemText(static_cast<int>(i), words);
    }
}

QString LikelihoodView::statusWords() const {
    const QString all = Distributions::futuresWords(raft::explore::kFutures);
    const QString done = figureText(raft::explore::countOf(odds_.done));
    if (!moment_)
        return tr("Who leads next, when does the next commit come, and does an entry survive? The answers come from "
                  "%1 of the present moment, each with a different seed.")
            .arg(all);
    if (!refusal_.isEmpty())
        return refusal_;
    if (isRunning())
        return tr("Running from %1: %2 of %3 so far.").arg(momentWords_, done, all);
    if (odds_.done < odds_.total)
        return tr("Stopped after %2 of %3 from %1.").arg(momentWords_, done, all);
    return tr("Results of %2 from %1.").arg(momentWords_, all);
}

QStringList LikelihoodView::notes() const {
    if (!moment_)
        return {};
    QStringList notes;
    for (const raft::Text& note : raft::explore::notesOn(odds_, *moment_, assumptions()))
        notes += sayText(note);
    return notes;
}

} // namespace raftarium
