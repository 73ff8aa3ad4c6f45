// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/IntroductionPage.h"

#include "widgets/controls/Setup.h"
#include "widgets/paint/PicturePainter.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

// Acting on the stage has the same effect as pressing the button: LessonPlayer accepts both.

namespace raftarium {

/// How long the learner can search for the click target before it pulses, and the redraw interval, in milliseconds.
static constexpr int kSearchTime = 4'000;
static constexpr int kBeat = 40;
static constexpr int kBeatsPerPulse = 30;
static constexpr int kReach = 14;

PulsingRing::PulsingRing(const ViewState& view, StageView* stage) : QWidget(stage), view_(view), stage_(*stage) {
    setObjectName(QStringLiteral("pulse"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    patience_.setSingleShot(true);
    patience_.setInterval(kSearchTime);
    beat_.setInterval(kBeat);
    connect(&patience_, &QTimer::timeout, this, [this] {
        place();
        show();
        if (!view_.options().reducedMotion)
            beat_.start();
    });
    connect(&beat_, &QTimer::timeout, this, [this] {
        ++beats_;
        place();
        update();
    });
    hide();
}

/// The stage may have been resized in the meantime.
void PulsingRing::place() {
    if (thing_)
        setGeometry(stage_.placeOf(*thing_).adjusted(-kReach, -kReach, kReach, kReach));
}

void PulsingRing::follow(const std::optional<scene::Id>& thing) {
    if (std::exchange(thing_, thing) == thing)
        return;
    hide();
    beat_.stop();
    beats_ = 0;
    if (thing)
        patience_.start();
    else
        patience_.stop();
}

void PulsingRing::paintEvent(QPaintEvent* /*event*/) {
    const double share = 0.5 - 0.5 * std::cos(2 * std::numbers::pi * beats_ / kBeatsPerPulse);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QColor color = toQColor(view_.theme().accent);
    color.setAlphaF(static_cast<float>(1 - 0.6 * share));
    painter.setPen(QPen(color, 4));
    const double inset = kReach - 3 - share * (kReach - 6);
    painter.drawEllipse(QRectF(rect()).adjusted(inset, inset, -inset, -inset));
}

IntroductionPage::IntroductionPage(LessonPlayer& lessons, Session& session, Player& player, ViewState& view,
                                   const scene::FrameMaker& frames, QWidget* window)
    : CoveringPage("introduction", window)
    , lessons_(lessons)
    , view_(view)
    , stage_(new StageView(session, player, view, frames))
    , ring_(new PulsingRing(view, stage_))
    , bars_(new StepBars(view))
    , text_(makeParagraph("introductionText"))
    , request_(makeParagraph("introductionRequest"))
    , row_(makeRow(nullptr, {}, 10))
    , side_(new QHBoxLayout) {
    stage_->setObjectName(QStringLiteral("introductionStage"));
    auto* column = makeColumn(this, {0, 0, 0, 18}, 10);
    column->addWidget(stage_, 1);
    column->addWidget(bars_);
    for (QLabel* each : {text_, request_}) {
        each->setAlignment(Qt::AlignHCenter | Qt::AlignVCenter);
        each->setTextFormat(Qt::RichText);
        each->setContentsMargins(24, 0, 24, 0);
        column->addWidget(each);
    }
    auto* ways = new QGridLayout;
    ways->setContentsMargins(18, 0, 18, 0);
    ways->addLayout(row_, 0, 1);
    ways->addLayout(side_, 0, 2, Qt::AlignRight);
    ways->setColumnStretch(0, 1);
    ways->setColumnStretch(2, 1);
    column->addLayout(ways);
    // The stage has the focus after a click on it.
    new EventHandler(*this, *stage_, QEvent::KeyPress, [this](QEvent& event) {
        keyPressEvent(static_cast<QKeyEvent*>(&event));
        return true;
    });
    connect(&lessons, &LessonPlayer::changed, this, &IntroductionPage::refresh);
    connect(&lessons, &LessonPlayer::opened, this, &IntroductionPage::refresh);
}

void IntroductionPage::refresh() {
    if (!lessons_.isIntroduction()) {
        shown_.clear();
        hide();
        return;
    }
    if (!isVisible())
        cover();
    // Opening another run moves the focus to the stage under this page.
    if (!isAncestorOf(window()->focusWidget()) && window()->focusWidget() != this)
        setFocus();
    const scene::LessonCard card = *lessons_.card();
    QString state = QString::fromStdString(card.place + card.act + card.next);
    for (const scene::LessonLine& line : card.lines)
        state += QString::fromStdString(line.text);
    if (std::exchange(shown_, state) != state)
        fill(card);
    followTarget(card);
}

QPushButton* IntroductionPage::addButton(QHBoxLayout& row, const std::string& text, const char* name,
                                         const std::function<void()>& act) {
    auto* button = named(name, new QPushButton(QString::fromStdString(text)));
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus);
    // The click replaces this button, so it must be handled later.
    connect(button, &QPushButton::clicked, this, act, Qt::QueuedConnection);
    row.addWidget(button);
    return button;
}

static void clear(QLayout& layout) {
    while (QLayoutItem* item = layout.takeAt(0)) {
        delete item->widget();
        delete item;
    }
}

void IntroductionPage::fill(const scene::LessonCard& card) {
    using Role = scene::LessonLine::Role;
    bars_->show(card.at, card.steps);
    QString text;
    QString request;
    for (const scene::LessonLine& line : card.lines)
        (line.role == Role::request ? request : text) = lessonHtml(line.text);
    text_->setText(text);
    request_->setText(request);
    clear(*row_);
    clear(*side_);
    addButton(*row_, card.back, "introductionBack", [this] { lessons_.back(); })->setEnabled(card.canGoBack);
    if (!card.command.empty())
        row_->addWidget(named("introductionCommand", new QLabel(QString::fromStdString(card.command))));
    if (const std::string& forward = card.act.empty() ? card.next : card.act; !forward.empty())
        styled("primary", addButton(*row_, forward, "introductionNext", [this] { lessons_.next(); }));
    if (card.isLast())
        styled("primary", addButton(*row_, card.course, "introductionCourse", [this] { emit courseWanted(); }));
    addButton(card.isLast() ? *row_ : *side_, card.leave, "introductionLeave", [this] {
        lessons_.leave();
    })->setProperty("quietChoice", !card.isLast());
    if (card.isLast())
        addButton(*row_, card.breaking, "introductionBreak", [this] { emit breakingWanted(); });
}

void IntroductionPage::followTarget(const scene::LessonCard& card) {
    const bool isLine = card.target == scene::wantedLineId();
    if (isLine && !stage_->isPartitioning())
        stage_->startPartition();
    else if (!isLine && stage_->isPartitioning())
        stage_->cancel();
    ring_->follow(isLine ? std::nullopt : card.target);
}

void IntroductionPage::keyPressEvent(QKeyEvent* event) {
    auto* button = qobject_cast<QPushButton*>(focusWidget());
    const bool isForward = isEnterPress(*event) || event->key() == Qt::Key_Space || event->key() == Qt::Key_PageDown ||
                           event->key() == Qt::Key_Right;
    if (isEnterPress(*event) && button != nullptr && button->hasFocus())
        button->click();
    else if (isForward && !shown_.isEmpty() && !lessons_.card()->isLast())
        lessons_.next();
    else if (event->key() == Qt::Key_PageUp || event->key() == Qt::Key_Left || event->key() == Qt::Key_Backspace)
        lessons_.back();
    else if (event->key() == Qt::Key_Escape)
        lessons_.leave();
    else
        event->accept();
}

/// The font grows with the window.
void IntroductionPage::resizeEvent(QResizeEvent* event) {
    CoveringPage::resizeEvent(event);
    const double scale = view_.options().textScale;
    const auto size = static_cast<int>(std::clamp(height() / 30.0, 18.0, 34.0) * std::min(scale, 1.5));
    for (QLabel* each : {text_, request_})
        each->setStyleSheet(QStringLiteral("font-size: %1px;").arg(size));
    // Two lines: the stage keeps its height from step to step.
    text_->setMinimumHeight(size * 3);
    request_->setMinimumHeight(size * 3 / 2);
}

} // namespace raftarium
