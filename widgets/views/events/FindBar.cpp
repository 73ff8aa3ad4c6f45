// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/FindBar.h"

#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"

#include <QElapsedTimer>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

// Searches once around the list, a few milliseconds at a time.

namespace raftarium {

/// The most time that one slice of a search takes, in milliseconds.
static constexpr int kSliceTime = 8;

FindBar::FindBar(EventsView& events, QWidget* parent)
    : QWidget(parent)
    , events_(events)
    , field_(named("findField", new QLineEdit))
    , verdict_(named("findVerdict", new QLabel)) {
    auto* row = makeRow(this, {12, 4, 12, 6}, 6);
    field_->setPlaceholderText(tr("Find in events"));
    field_->setAccessibleName(tr("Find in events"));
    new EventHandler(*this, *field_, QEvent::KeyPress,
                     [this](QEvent& event) { return takeKey(static_cast<QKeyEvent&>(event)); });
    // Claim Esc before the window's shortcuts do, so that it closes the search first.
    claimKeys(*field_, [](const QKeyEvent& key) { return key.key() == Qt::Key_Escape; });
    row->addWidget(field_, 1);
    row->addWidget(verdict_);
    const auto addButton = [&](const QString& symbol, const QString& tip, auto slot) {
        auto* button = new QToolButton;
        button->setText(symbol);
        button->setToolTip(tip);
        button->setAccessibleName(tip);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, slot);
        row->addWidget(button);
    };
    addButton(QStringLiteral("↑"), tr("Previous (Shift+Enter)"), [this] { begin(-1); });
    addButton(QStringLiteral("↓"), tr("Next (Enter)"), [this] { begin(1); });
    addButton(QStringLiteral("×"), tr("Close (Esc)"), &FindBar::close);
    connect(&timer_, &QTimer::timeout, this, &FindBar::searchOn);
    connect(field_, &QLineEdit::textChanged, this, [this] {
        found_.reset();
        begin(1);
    });
    connect(&events_, &EventsView::rowsReplaced, this, [this] { end(std::nullopt); });
    connect(&events_, &EventsView::findWanted, this, &FindBar::open);
    hide();
}

void FindBar::open() {
    show();
    field_->setFocus(Qt::ShortcutFocusReason);
    field_->selectAll();
}

void FindBar::close() {
    timer_.stop();
    found_.reset();
    events_.setFound({});
    hide();
    events_.setFocus();
}

/// Returns true if the key is consumed.
bool FindBar::takeKey(const QKeyEvent& key) {
    if (key.key() == Qt::Key_Escape)
        close();
    else if (isEnterPress(key))
        begin(key.modifiers().testFlag(Qt::ShiftModifier) ? -1 : 1);
    else
        return false;
    return true;
}

void FindBar::begin(int step) {
    const std::size_t count = events_.rows().count();
    if (field_->text().isEmpty() || count == 0)
        return end(std::nullopt);
    step_ = step;
    left_ = count;
    const std::size_t from = found_.value_or(events_.visibleRows().first);
    row_ = found_ ? (from + (step > 0 ? 1 : count - 1)) % count : from;
    timer_.start(0);
}

void FindBar::searchOn() {
    // While the future is hidden, the list loses rows when the user goes back.
    const std::size_t count = events_.rows().count();
    left_ = std::min(left_, count);
    QElapsedTimer spent;
    spent.start();
    while (left_ > 0 && spent.elapsed() < kSliceTime) {
        if (row_ < count && events_.rowText(row_).contains(field_->text(), Qt::CaseInsensitive))
            return end(row_);
        row_ = (row_ + (step_ > 0 ? 1 : count - 1)) % count;
        --left_;
    }
    if (left_ == 0)
        end(std::nullopt, tr("not found"));
}

void FindBar::end(std::optional<std::size_t> found, const QString& verdict) {
    found_ = found;
    timer_.stop();
    events_.setFound(found_);
    verdict_->setText(verdict);
}

} // namespace raftarium
