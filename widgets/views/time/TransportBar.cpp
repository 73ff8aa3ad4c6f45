// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/TransportBar.h"

#include "widgets/controls/Icons.h"
#include "widgets/controls/LiveLabel.h"
#include "widgets/controls/Setup.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/SpeedWords.h"
#include "widgets/text/TimeWords.h"
#include "widgets/views/time/FutureSign.h"

#include <QAction>
#include <QEvent>
#include <QLabel>
#include <QLocale>
#include <QSignalBlocker>
#include <QSlider>
#include <QToolButton>

#include <cmath>

// A thin row of controls for the player.

namespace raftarium {

/// The reached speed is shown when it is below this share of the chosen one.
static constexpr double kNoticeable = 0.85;

TransportBar::TransportBar(Session& session, Player& player, const ViewState& view, const TransportActions& actions,
                           QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , actions_(actions)
    , clock_(named("clock", new LiveLabel))
    , count_(named("eventCount", new LiveLabel))
    , sign_(new FutureSign(session, view, this))
    , held_(named("held", new QLabel(tr("on hold"))))
    , speed_(named("speed", new QLabel))
    , slider_(named("speedSlider", new QSlider(Qt::Horizontal)))
    , row_(makeRow(this, {10, 2, 10, 2}, 6)) {
    // Its icon has the colour for the button's blue.
    actions.play->setIconVisibleInMenu(false);
    for (QAction* action : {actions.toStart, actions.back, actions.play, actions.forward, actions.toEnd}) {
        auto* button = new QToolButton;
        if (action == actions.play)
            button->setObjectName(QStringLiteral("play"));
        button->setDefaultAction(action);
        button->setToolButtonStyle(Qt::ToolButtonIconOnly);
        button->setFocusPolicy(Qt::TabFocus);
        buttons_.push_back(button);
        row_->addWidget(button);
    }
    setObjectName(QStringLiteral("transport"));
    row_->addSpacing(6);
    addWidgets(*row_, {clock_, count_, sign_, held_});
    // What follows stands at the right, so that it stays in its place while these grow.
    row_->addStretch(1);
    row_->addWidget(makeSpeed());
    sizeButtons();
    connect(&session, &Session::momentChanged, this, &TransportBar::showMoment);
    connect(&player, &Player::stateChanged, this, &TransportBar::showState);
    connect(&player, &Player::reachedSpeedChanged, this, &TransportBar::showState);
    connect(&view, &ViewState::themeChanged, this, &TransportBar::drawIcons);
    drawIcons();
    showMoment();
    showState();
}

/// Buttons grow with the text.
void TransportBar::sizeButtons() {
    const double scale = view_.options().textScale;
    const auto scaled = [scale](double pixels) { return static_cast<int>(std::lround(pixels * scale)); };
    for (QToolButton* button : buttons_) {
        const QAction* action = button->defaultAction();
        const bool isMain = action == actions_.play;
        button->setFixedSize(scaled(isMain ? 54 : 40), scaled(34));
        button->setIconSize({scaled(15), scaled(15)});
        button->setVisible(full_ || isMain || action == actions_.back || action == actions_.forward);
    }
    sign_->setSide(scaled(20));
    sign_->setToolButtonStyle(full_ ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    slider_->setFixedWidth(scaled(150));
    speed_->setMinimumWidth(full_ ? speed_->fontMetrics().horizontalAdvance(tr("Speed: easy to follow")) + scaled(30)
                                  : 0);
}

void TransportBar::setFull(bool full) {
    full_ = full;
    count_->setVisible(full);
    slider_->setVisible(full);
    sizeButtons();
    showState();
}

void TransportBar::setBeside(QWidget* widget) { row_->insertWidget(row_->count() - 1, widget, 100); }

void TransportBar::setMiddle(QWidget* widget) {
    if (middle_ == widget)
        return;
    if (middle_)
        row_->removeWidget(middle_);
    middle_ = widget;
    speed_->setVisible(!widget);
    if (widget)
        row_->insertWidget(row_->indexOf(held_) + 1, widget, 10000);
}

void TransportBar::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        sizeButtons();
}

QWidget* TransportBar::makeSpeed() {
    auto* box = new QWidget;
    auto* row = makeRow(box, {}, 12);
    speed_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    slider_->setAccessibleName(tr("Speed"));
    slider_->setRange(0, scene::speedSteps() - 1);
    slider_->setPageStep(4);
    slider_->setFocusPolicy(Qt::TabFocus);
    slider_->setToolTip(tr("How fast logical time passes, from 1/500 to 100 times real time"));
    connect(slider_, &QSlider::valueChanged, this, [this](int step) { player_.setSpeed(scene::speedAt(step)); });
    row->addWidget(speed_);
    row->addWidget(slider_, 1);
    return box;
}

void TransportBar::showMoment() {
    clock_->showText(timeWords(session_.cluster().now()));
    const QLocale locale;
    const auto events = static_cast<qulonglong>(session_.events());
    const auto known = static_cast<qulonglong>(session_.shown());
    count_->showText(known > events ? tr("event %1 of %2").arg(locale.toString(events), locale.toString(known))
                                    : tr("event %1").arg(locale.toString(events)));
}

void TransportBar::showState() {
    held_->setVisible(player_.isPlaying() && player_.isHeld());
    const double reached = player_.reachedSpeed();
    const bool isTooSlow = player_.isPlaying() && reached > 0 && reached < kNoticeable * player_.speed();
    const bool isUsual = player_.speed() == scene::kOpeningSpeed;
    const QString chosen = !full_    ? speedShort(player_.speed())
                           : isUsual ? tr("Speed: easy to follow")
                                     : speedWords(player_.speed());
    // At the usual speed, the clock often waits for the reader.
    speed_->setText(isTooSlow && !isUsual
                        ? tr("%1; the computer manages %2").arg(speedShort(player_.speed()), speedShort(reached))
                        : chosen);
    speed_->setToolTip(speedWords(player_.speed()));
    const QSignalBlocker quiet(slider_);
    slider_->setValue(scene::stepOf(player_.speed()));
    drawIcons();
}

void TransportBar::drawIcons() {
    const QColor ink = toQColor(view_.theme().ink);
    const QColor faint = toQColor(view_.theme().faint);
    const auto setIcon = [&](QAction* action, Icon icon) { action->setIcon(makeIcon(icon, ink, faint)); };
    setIcon(actions_.toStart, Icon::toStart);
    setIcon(actions_.previousInteresting, Icon::previous);
    setIcon(actions_.back, Icon::back);
    setIcon(actions_.forward, Icon::forward);
    setIcon(actions_.nextInteresting, Icon::next);
    setIcon(actions_.toEnd, Icon::toEnd);
    const bool plays = player_.isPlaying();
    actions_.play->setText(plays ? tr("Pause") : tr("Play"));
    actions_.play->setIcon(makeIcon(plays ? Icon::pause : Icon::play, toQColor(view_.theme().accentInk), faint));
}

} // namespace raftarium
