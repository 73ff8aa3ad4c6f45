// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/ReadingBar.h"

#include "widgets/charts/DowntimePage.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/shipped/ShippedLibrary.h"

#include <QRegularExpression>

namespace raftarium {

ReadingBar::ReadingBar(MainWindow& window)
    : WindowPart(window)
    , bar_(named("readingBar", new QFrame))
    , title_(makeParagraph("readingTitle"))
    , text_(makeParagraph("readingText"))
    , steps_(named("readingSteps", new QWidget)) {
    QToolButton* closing = makeQuietButton("closeReading", QStringLiteral("×"));
    closing->setAccessibleName(tr("Close"));
    connect(closing, &QToolButton::clicked, this, &ReadingBar::close);
    makeRow(steps_, {}, 0)->addWidget(styled("quiet", new QLabel(tr("Go to step"))));
    // The buttons come first, so that they stay in place while the texts change.
    auto* head = makeRow(nullptr, {}, 4);
    head->addLayout(makeButtons(), 1);
    head->addWidget(closing, 0, Qt::AlignTop);
    auto* column = makeColumn(bar_, {14, 5, 8, 6}, 3);
    column->addLayout(head);
    addWidgets(*column, {title_, text_});
    static_cast<QBoxLayout*>(window.centralWidget()->layout())->insertWidget(0, bar_);
    bar_->hide();
    connect(&session_, &Session::runReplaced, this, &ReadingBar::close);
    connect(&session_, &Session::momentChanged, this, &ReadingBar::showMoments);
}

QLayout* ReadingBar::makeButtons() {
    auto* row = new FlowLayout(6);
    const auto add = [this, row](const char* name, const QString& text, const std::function<void()>& act) {
        auto* button = named(name, new QToolButton);
        button->setText(text);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, act);
        row->addWidget(button);
        return button;
    };
    add("readingBack", tr("Back to the list"), [this] { emit listWanted(); });
    previous_ = add("readingPrevious", tr("‹ Previous"), [this] { open(*shippedLibrary().neighbour(*entry_, false)); });
    next_ = add("readingNext", tr("Next ›"), [this] { open(*shippedLibrary().neighbour(*entry_, true)); });
    experiment_ = add("readingExperiment", tr("Experiment"), [this] { showExperiment(true); });
    play_ = add("readingPlay", tr("Play the run"), [this] { play(); });
    row->addWidget(steps_);
    return row;
}

void ReadingBar::open(const raft::LibraryEntry& entry) {
    files_.confirmUnsaved([this, &entry] {
        const bool hadPanel = std::exchange(hasPanel_, !entry.panel.empty());
        files_.openShipped(QString::fromStdString(entry.name), QString::fromStdString(entry.title));
        show(entry);
        emit opened(QString::fromStdString(entry.id));
        if (hasPanel_)
            panels_.bringUp(QString::fromStdString(entry.panel + "Panel"));
        else if (hadPanel)
            panels_.closeBeside();
        if (!entry.experiment.empty())
            showExperiment(true);
        else if (entry.kind != raft::LibraryEntry::Kind::scenario)
            play();
    });
}

void ReadingBar::show(const raft::LibraryEntry& entry) {
    entry_ = &entry;
    moments_ = scene::captionMoments(session_.timeline(), entry.from, entry.to);
    title_->setText(QString::fromStdString((entry.isInPaper() ? "§" + entry.section + " · " : "") + entry.title));
    text_->setText(QString::fromStdString(entry.text));
    for (QToolButton* button : {previous_, next_}) {
        const raft::LibraryEntry* other = shippedLibrary().neighbour(entry, button == next_);
        button->setEnabled(other != nullptr);
        button->setToolTip(other ? QString::fromStdString(other->title) : QString());
    }
    qDeleteAll(steps_->findChildren<QToolButton*>());
    for (const raft::Bookmark* caption : session_.timeline().tree().captions()) {
        if (moments_.size() == 1 || !std::ranges::binary_search(moments_, caption->events))
            continue;
        // The panels of a figure keep the letters that the paper gives them.
        static const QRegularExpression panel(QStringLiteral("^[(（][a-z][)）]"));
        const QString letter = panel.match(QString::fromStdString(caption->caption)).captured();
        auto* step = styled(
            "panelName",
            makeQuietButton("readingStep", letter.isEmpty() ? QString::number(steps_->layout()->count()) : letter));
        step->setCheckable(true);
        step->setToolTip(QString::fromStdString(caption->caption));
        step->setProperty("events", static_cast<qulonglong>(caption->events));
        connect(step, &QToolButton::clicked, this, [this, events = caption->events] {
            player_.pause();
            session_.go({raft::kMainBranch, events, 0});
            showMoments();
        });
        steps_->layout()->addWidget(step);
    }
    play_->setText(moments_.size() == 1 ? tr("Show the figure") : tr("Play the run"));
    view_.setLesson({.showsValues = entry.showsValues});
    showExperiment(false);
    showMoments();
    bar_->show();
}

void ReadingBar::showMoments() {
    for (QToolButton* step : steps_->findChildren<QToolButton*>())
        step->setChecked(session_.timeline().branch() == raft::kMainBranch &&
                         step->property("events").toULongLong() == session_.events());
}

void ReadingBar::play() {
    showExperiment(false);
    player_.pause();
    const bool moves = moments_.size() > 1 && !view_.options().reducedMotion;
    session_.go({raft::kMainBranch, moves ? moments_.front() : moments_.back(), 0});
    if (!moves)
        return;
    session_.playCaptionsTo(moments_.back());
    player_.play();
}

void ReadingBar::showExperiment(bool isShown) {
    experiment_->setVisible(!isShown && entry_ && !entry_->experiment.empty());
    steps_->setVisible(!isShown && steps_->layout()->count() > 1);
    if (!isShown && downtime_ && !downtime_->isHidden()) {
        downtime_->hide();
        window_.stage().setFocus();
    }
    if (!isShown)
        return;
    if (!downtime_)
        downtime_ = new DowntimePage(view_, &panels_);
    player_.pause();
    downtime_->open(entry_->experiment);
    downtime_->setFocus();
}

void ReadingBar::close() {
    if (!std::exchange(entry_, nullptr))
        return;
    view_.setLesson({});
    showExperiment(false);
    bar_->hide();
}

void ReadingBar::takeFrom(const ReadingBar& other) {
    if (!other.entry_)
        return;
    show(*shippedLibrary().withId(other.entry_->id));
    showExperiment(other.downtime_ && !other.downtime_->isHidden());
}

} // namespace raftarium
