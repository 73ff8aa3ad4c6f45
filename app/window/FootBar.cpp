// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/FootBar.h"

#include "widgets/controls/Setup.h"

#include <QEvent>
#include <QGridLayout>
#include <QMenu>

// The footer has the same parts at every window size, in one row or two.

namespace raftarium {

PanelNames::PanelNames(QWidget* parent)
    : QWidget(parent)
    , row_(makeRow(this, {}, 2))
    , list_(named("panelList", new QToolButton)) {
    setObjectName(QStringLiteral("panelNames"));
    list_->setText(tr("Panels"));
    list_->setPopupMode(QToolButton::InstantPopup);
    list_->setFocusPolicy(Qt::TabFocus);
    list_->setMenu(new QMenu(list_));
    row_->addStretch(1);
    row_->addWidget(list_);
}

void PanelNames::follow(PanelArea& panels) {
    panels_ = &panels;
    panels.fill(*list_->menu());
    for (Panel* panel : panels.panels()) {
        if (panel->info().home == PanelHome::window)
            continue;
        auto* name = styled("panelName", new QToolButton);
        name->setText(panel->info().title);
        name->setCheckable(true);
        name->setFocusPolicy(Qt::TabFocus);
        if (const int number = panel->info().number; number != 0)
            name->setToolTip(tr("Ctrl+%1; Ctrl+Shift+%1 or a double click for the main area").arg(number));
        name->installEventFilter(this);
        connect(name, &QToolButton::clicked, this, [this, panel] { panels_->toggle(panel); });
        row_->addWidget(name);
        names_.emplace_back(name, panel);
    }
    connect(&panels, &PanelArea::changed, this, &PanelNames::refresh);
    refresh();
}

bool PanelNames::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::MouseButtonDblClick)
        return QWidget::eventFilter(watched, event);
    for (const auto& [name, panel] : names_) {
        if (name == watched)
            panels_->toggleBig(panel);
    }
    return true;
}

void PanelNames::refresh() {
    const bool showsAll = panels_->room() < Room::usual;
    for (const auto& [name, panel] : names_) {
        const PanelInfo& info = panel->info();
        const bool isListed = showsAll ? !info.isOptional : info.home == PanelHome::aboveStrip;
        name->setChecked(panel->isVisible());
        name->setProperty("listed", panels_->isOffered(panel) && isListed);
    }
    showWhatFits();
}

void PanelNames::showWhatFits() {
    if (!panels_)
        return;
    int wanted = panels_->lacksPanel() ? list_->sizeHint().width() : 0;
    for (const auto& [name, panel] : names_)
        wanted += name->property("listed").toBool() ? name->sizeHint().width() + row_->spacing() : 0;
    const bool fits = panels_->room() > Room::tight && wanted <= width();
    for (const auto& [name, panel] : names_)
        name->setVisible(fits && name->property("listed").toBool());
    list_->setVisible(!fits || panels_->lacksPanel());
}

QSize PanelNames::minimumSizeHint() const { return list_->sizeHint(); }

void PanelNames::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    showWhatFits();
}

FootBar::FootBar(TimelineView* strip, TransportBar* transport)
    : strip_(strip)
    , transport_(transport)
    , names_(new PanelNames)
    , grid_(new QGridLayout(this)) {
    setObjectName(QStringLiteral("foot"));
    grid_->setSpacing(0);
    transport->setBeside(names_);
    setRoom(Room::usual);
}

void FootBar::setRoom(Room room) {
    strip_->setShowsCaptions(room >= Room::usual);
    transport_->setFull(room >= Room::usual);
    const bool one = room == Room::tight;
    grid_->removeWidget(strip_);
    grid_->removeWidget(transport_);
    transport_->setMiddle(one ? strip_ : nullptr);
    if (!one)
        grid_->addWidget(strip_, 0, 0);
    grid_->addWidget(transport_, 1, 0);
    grid_->setContentsMargins(4, one ? 4 : 6, 4, one ? 4 : 6);
}

} // namespace raftarium
