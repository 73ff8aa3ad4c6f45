// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/DisasterCard.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/StepDrawing.h"
#include "widgets/paint/PicturePainter.h"

#include <QPainter>
#include <QProgressBar>
#include <QPushButton>

// A card has all buttons, and shows those that fit the state of its search.

namespace raftarium {

DisasterCard::DisasterCard()
    : title_(styled("heading", makeParagraph("disasterTitle")))
    , cross_(styled("heading", styled("trouble", named("disasterCross", new QLabel(QStringLiteral("×"))))))
    , verdict_(makeParagraph("disasterVerdict"))
    , details_(styled("quiet", makeParagraph("disasterDetails")))
    , progress_(new QWidget)
    , step_(styled("heading", named("disasterStep", new QLabel)))
    , bar_(named("disasterProgress", new QProgressBar)) {
    setFocusPolicy(Qt::StrongFocus);
    auto* column = makeColumn(this, {14, 10, 10, 10}, 3);
    auto* sentence = makeRow(nullptr, {}, 5);
    sentence->addWidget(cross_, 0, Qt::AlignTop);
    sentence->addWidget(verdict_, 1);
    column->addWidget(title_);
    column->addLayout(sentence);
    column->addWidget(details_);
    column->addStretch(1);
    column->addSpacing(3);
    auto* row = new FlowLayout(6);
    column->addLayout(row);
    addButton(*row, Order::play, "playDisaster", tr("Play it"));
    addButton(*row, Order::withRule, "disasterWithRule", tr("With the rule"),
              tr("Plays the same actions with every rule followed, as far as they stay possible"));
    addButton(*row, Order::save, "saveDisaster", tr("Save…"));
    addButton(*row, Order::cost, "disasterCost", tr("Show what it costs"));
    addButton(*row, Order::search, "beginSearch", tr("Search"));
    addButton(*row, Order::stop, "stopSearch", tr("Stop"));
    addButton(*row, Order::pause, "pauseSearch", tr("Pause"));
    addButton(*row, Order::deeper, "goDeeper", tr("Go deeper"),
              tr("Searches again with more time or, if it has seen all runs, with higher limits"));
    addButton(*row, Order::deepest, "showDeepest", tr("Show the deepest"),
              tr("Shows the run to the last situation that the search has visited"));
    bar_->setRange(0, 1000);
    bar_->setTextVisible(false);
    bar_->setFixedWidth(84);
    bar_->setAccessibleName(tr("Progress of the present step"));
    addWidgets(*makeColumn(progress_, {4, 0, 0, 0}, 3), {step_, bar_});
    row->addWidget(progress_);
    claimKeys(*this, [this](const QKeyEvent& key) {
        return hasFocus() && (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter || key.key() == Qt::Key_Space);
    });
}

void DisasterCard::addButton(QLayout& row, Order order, const char* name, const QString& text, const QString& tip) {
    auto* button = named(name, new QPushButton(text));
    button->setAutoDefault(false);
    button->setToolTip(tip);
    button->setProperty("primary", order == Order::play || order == Order::cost);
    connect(button, &QPushButton::clicked, this, [this, order] { emit ordered(order); });
    row.addWidget(button);
    buttons_[order] = button;
}

void DisasterCard::offer(Order order, bool isOffered) {
    // The focus stays with the card when its button goes.
    if (!isOffered && buttons_.at(order)->hasFocus())
        setFocus();
    buttons_.at(order)->setVisible(isOffered);
}

void DisasterCard::present(const DisasterSearch& search, bool isSelected, bool showsDeepest) {
    const bool isBroken = static_cast<bool>(search.witness());
    const bool canBreak = search.question().canBreak();
    isSelected_ = isSelected;
    title_->setText(search.title());
    cross_->setVisible(isBroken);
    verdict_->setText(search.verdict());
    details_->setText(search.details().join(QLatin1Char('\n')));
    setAccessibleName(search.title());
    setAccessibleDescription(search.verdict());
    offer(Order::play, isBroken || showsDeepest);
    offer(Order::withRule, isBroken && canBreak && search.question().defect && search.witness()->steps > 0);
    offer(Order::save, isBroken);
    offer(Order::cost, !canBreak && !isBroken && !search.isRunning());
    offer(Order::search, canBreak && !search.hasBegun());
    offer(Order::stop, search.isRunning());
    offer(Order::pause, search.isRunning());
    offer(Order::deeper, search.canGoDeeper());
    offer(Order::deepest, search.deepest() && !showsDeepest);
    buttons_.at(Order::pause)->setText(search.isPaused() ? tr("Resume") : tr("Pause"));
    progress_->setVisible(search.isRunning());
    step_->setText(tr("step %1").arg(search.finding().depth + 1));
    bar_->setValue(static_cast<int>(search.finding().layerDone));
    update();
}

void DisasterCard::paintEvent(QPaintEvent* /*event*/) {
    const scene::Theme theme = applicationTheme();
    const double edge = isSelected_ ? 2 : std::max(1.0, theme.minimumLine);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(toQColor(isSelected_ ? theme.accent : theme.line), edge));
    painter.setBrush(
        toQColor(isSelected_ ? scene::blended(scene::faded(theme.accent, 0.14), theme.panel) : theme.stage));
    painter.drawRoundedRect(QRectF(rect()).adjusted(edge / 2, edge / 2, -edge / 2, -edge / 2), 9, 9);
    if (hasFocus())
        paintFocus(painter, theme, QRectF(rect()).adjusted(2, 2, -2, -2), 7);
}

void DisasterCard::mousePressEvent(QMouseEvent* /*event*/) { emit ordered(Order::select); }

/// Space selects the card, and Enter does what its main button does.
void DisasterCard::keyPressEvent(QKeyEvent* event) {
    if (!hasFocus() || (!isEnterPress(*event) && event->key() != Qt::Key_Space))
        return QWidget::keyPressEvent(event);
    for (const Order order : {Order::play, Order::cost, Order::search}) {
        if (isEnterPress(*event) && !buttons_.at(order)->isHidden()) {
            emit ordered(order);
            return;
        }
    }
    emit ordered(Order::select);
}

} // namespace raftarium
