// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/stage/CardView.h"

#include "raftcore/simulation/actions/ClientActions.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/text/Catalogue.h"

#include <QApplication>
#include <QGridLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QSpinBox>

#include <algorithm>
#include <cmath>

namespace raftarium {

static constexpr raft::Time kMillisecond = 1'000;

CardView::CardView(Session& session, Player& player, QWidget* parent)
    : QFrame(parent)
    , session_(session)
    , player_(player)
    , title_(named("cardTitle", new QLabel))
    , facts_(new QGridLayout)
    , delay_(named("linkDelay", new QSpinBox))
    , delayRow_(makeDelay())
    , buttons_(new QWidget)
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("thingCard"));
    setCursor(Qt::ArrowCursor);
    // The stage would look for something under the pointer.
    setAttribute(Qt::WA_NoMousePropagation);
    auto* column = makeColumn(this, {12, 10, 12, 4}, 6);
    column->setSizeConstraint(QLayout::SetFixedSize);
    facts_->setHorizontalSpacing(16);
    facts_->setVerticalSpacing(2);
    auto* grid = new QGridLayout(buttons_);
    grid->setContentsMargins(0, 2, 0, 0);
    grid->setSpacing(6);
    QToolButton* fields = styled("link", makeQuietButton("allFields", tr("All fields")));
    QToolButton* more = styled("link", makeQuietButton("moreActions", tr("More actions…")));
    connect(fields, &QToolButton::clicked, this, [this] {
        hide();
        emit detailsWanted(thing_);
    });
    connect(more, &QToolButton::clicked, this, [this, more] {
        // The menu holds playback before the card lets it go.
        emit menuWanted(thing_, more->mapToGlobal(QPoint()));
        hide();
    });
    auto* links = makeRow(nullptr, {}, 0);
    links->addWidget(fields);
    links->addStretch(1);
    links->addWidget(more);
    column->addWidget(title_);
    column->addLayout(facts_);
    addWidgets(*column, {delayRow_, buttons_});
    column->addLayout(links);
    connect(&session, &Session::momentChanged, updater_, &ThrottledUpdate::ask);
    connect(&session, &Session::runReplaced, this, &QWidget::hide);
    connect(&player, &Player::stateChanged, this, [this, played = player.isPlaying()]() mutable {
        // Whoever presses Play wants the message to move.
        if (!std::exchange(played, player_.isPlaying()) && played && thing_.subject == scene::Subject::message)
            hide();
        updater_->ask();
    });
    hide();
}

QWidget* CardView::makeDelay() {
    delay_->setRange(1, static_cast<int>(scene::kLongestDelay / kMillisecond));
    delay_->setSuffix(tr(" ms"));
    delay_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    delay_->setKeyboardTracking(false);
    delay_->setToolTip(tr("How long a message takes, in both directions"));
    connect(delay_, &QSpinBox::valueChanged, this,
            [this](int value) { session_.actAll(scene::delayOfLink(thing_, value * kMillisecond)); });
    auto* place = new QWidget;
    auto* label = styled("quiet", new QLabel(tr("delay")));
    label->setBuddy(delay_);
    auto* row = makeRow(place, {}, 16);
    row->addWidget(label, 1);
    row->addWidget(delay_);
    return place;
}

bool CardView::open(const scene::Id& thing, const QRect& anchor, const QList<QRect>& servers) {
    hide();
    if (!scene::cardOf(session_.cluster(), thing, pictureWords(), player_.isPlaying()))
        return false;
    thing_ = thing;
    anchor_ = anchor;
    servers_ = servers;
    if (thing.subject == scene::Subject::message)
        player_.hold(this);
    refresh();
    settle();
    raise();
    show();
    return true;
}

void CardView::takeFocus() {
    auto* usual = buttons_->findChild<QPushButton*>();
    (usual ? static_cast<QWidget*>(usual) : findChild<QToolButton*>())->setFocus(Qt::TabFocusReason);
}

void CardView::refresh() {
    std::optional<scene::ThingCard> card =
        scene::cardOf(session_.cluster(), thing_, pictureWords(), player_.isPlaying());
    if (!card)
        return hide();
    const bool hasSameButtons = std::ranges::equal(card->buttons, card_.buttons, {}, &scene::ThingCard::Button::label,
                                                   &scene::ThingCard::Button::label);
    card_ = std::move(*card);
    title_->setText(QString::fromStdString(card_.title));
    setAccessibleName(title_->text());
    showFacts();
    if (card_.delay && !delay_->hasFocus()) {
        const QSignalBlocker quiet(delay_);
        delay_->setValue(static_cast<int>((*card_.delay + kMillisecond / 2) / kMillisecond));
    }
    delayRow_->setVisible(card_.delay.has_value());
    if (!hasSameButtons)
        makeButtons();
    layout()->activate();
    if (!parentWidget()->rect().contains(geometry()))
        settle();
}

void CardView::showFacts() {
    const auto count = static_cast<int>(card_.facts.size());
    for (int row = facts_->count() / 2; row < count; ++row) {
        facts_->addWidget(styled("quiet", new QLabel), row, 0);
        facts_->addWidget(styled("cardValue", new QLabel), row, 1, Qt::AlignRight);
    }
    for (int i = 0; i < facts_->count(); ++i) {
        auto* label = static_cast<QLabel*>(facts_->itemAt(i)->widget());
        if (i / 2 < count) {
            const scene::ThingCard::Fact& fact = card_.facts[static_cast<std::size_t>(i / 2)];
            label->setText(QString::fromStdString(i % 2 == 0 ? fact.name : fact.value));
        }
        label->setVisible(i / 2 < count);
    }
}

void CardView::makeButtons() {
    const bool hadFocus = buttons_->isAncestorOf(QApplication::focusWidget());
    qDeleteAll(buttons_->findChildren<QPushButton*>());
    auto* grid = static_cast<QGridLayout*>(buttons_->layout());
    QWidget* before = delay_;
    for (std::size_t i = 0; i < card_.buttons.size(); ++i) {
        auto* button = new QPushButton(QString::fromStdString(card_.buttons[i].label));
        button->setProperty("primary", i == 0);
        button->setFocusPolicy(Qt::TabFocus);
        // Queued, because the action replaces the buttons.
        connect(
            button, &QPushButton::clicked, this, [this, i] { press(i); }, Qt::QueuedConnection);
        if (card_.buttons[i].isVariant)
            grid->addWidget(button, 1, 0, 1, -1);
        else
            grid->addWidget(button, 0, static_cast<int>(i));
        button->show();
        setTabOrder(std::exchange(before, button), button);
    }
    for (QToolButton* link : findChildren<QToolButton*>())
        setTabOrder(std::exchange(before, link), link);
    if (hadFocus)
        takeFocus();
}

void CardView::press(std::size_t button) {
    if (isHidden() || button >= card_.buttons.size())
        return;
    const std::vector<raft::Action> actions = card_.buttons[button].actions;
    if (actions.front().is<raft::action::Submit>())
        emit sendWanted(thing_.server);
    else
        session_.actAll(actions);
    hide();
    emit acted();
}

/// Goes to the place nearest to the thing at which it covers least.
void CardView::settle() {
    constexpr int kGap = 8;
    const QRect room = parentWidget()->rect().adjusted(kGap / 2, kGap / 2, -kGap / 2, -kGap / 2);
    const QList<QRect> things = servers_ + QList{anchor_};
    const auto costOf = [&](const QRect& place) {
        const auto covered = [&place](const QRect& other) {
            const QRect both = place.adjusted(-kGap, -kGap, kGap, kGap) & other;
            return static_cast<double>(both.width()) * both.height();
        };
        const QPoint middle = anchor_.center();
        const QPoint nearest(std::clamp(middle.x(), place.left(), place.right()),
                             std::clamp(middle.y(), place.top(), place.bottom()));
        double cost =
            2 * covered(anchor_) + 4 * QLineF(middle, nearest).length() + QLineF(middle, place.center()).length();
        // The corners of a disc's square may be covered, if there is no better place.
        for (const QRect& server : things) {
            const QPoint closest(std::clamp(server.center().x(), place.left(), place.right()),
                                 std::clamp(server.center().y(), place.top(), place.bottom()));
            const double depth = server.height() / 2.0 + 2 - QLineF(server.center(), closest).length();
            cost += covered(server) + 2'000 * std::max(0.0, depth);
        }
        return cost;
    };
    QRect best(room.topLeft(), size());
    double least = costOf(best);
    for (int y = room.top(); y + height() <= room.bottom(); y += kGap) {
        for (int x = room.left(); x + width() <= room.right(); x += kGap) {
            if (const double cost = costOf({QPoint(x, y), size()}); cost < least) {
                least = cost;
                best.moveTo(x, y);
            }
        }
    }
    move(best.topLeft());
}

void CardView::hideEvent(QHideEvent* event) {
    QFrame::hideEvent(event);
    player_.release(this);
    if (isAncestorOf(QApplication::focusWidget()))
        parentWidget()->setFocus();
}

void CardView::keyPressEvent(QKeyEvent* event) {
    if (!isEnterPress(*event))
        return QFrame::keyPressEvent(event);
    if (auto* button = qobject_cast<QAbstractButton*>(focusWidget()))
        button->click();
    else
        hide();
}

void CardView::mousePressEvent(QMouseEvent* event) { event->accept(); }

} // namespace raftarium
