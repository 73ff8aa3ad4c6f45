// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/panels/Card.h"

#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/Setup.h"

#include <QScopedValueRollback>
#include <QStackedWidget>
#include <QStyle>
#include <QTabBar>
#include <QToolButton>

#include <algorithm>

// Tabs over a stack of pages; even a single panel gets a tab.

namespace raftarium {

Card::Card(const char* name, QWidget* parent)
    : QWidget(parent)
    , tabs_(new QTabBar)
    , note_(styled("quiet", new ElidedLabel))
    , close_(styled("panelButton", named("closePanel", new QToolButton)))
    , pages_(new QStackedWidget) {
    setObjectName(QString::fromLatin1(name));
    auto* column = makeColumn(this, {1, 1, 1, 6}, 0);
    auto* head = named("cardHead", new QWidget);
    auto* row = makeRow(head, {0, 0, 6, 0}, 6);
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);
    tabs_->setUsesScrollButtons(true);
    tabs_->setElideMode(Qt::ElideNone);
    // Otherwise it reserves room for two scroll buttons, even for one short name.
    tabs_->setMinimumWidth(40);
    tabs_->setFocusPolicy(Qt::TabFocus);
    tabs_->setToolTip(tr("Double-click to move the panel to the main area"));
    note_->setWhole(true);
    note_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    close_->setText(QStringLiteral("×"));
    close_->setFocusPolicy(Qt::TabFocus);
    close_->setToolTip(tr("Close; View → Panels opens it again"));
    close_->setAccessibleName(tr("Close"));
    row->addWidget(tabs_);
    row->addWidget(note_, 1);
    row->addWidget(close_);
    column->addWidget(head);
    column->addWidget(pages_, 1);
    connect(close_, &QToolButton::clicked, this, &Card::closeWanted);
    connect(tabs_, &QTabBar::currentChanged, this, [this](int place) {
        // The current tab is bold, and so wider.
        tabs_->updateGeometry();
        if (filling_ || place < 0)
            return;
        pages_->setCurrentWidget(panels_[place]);
        refreshNote();
        emit currentChanged(panels_[place]);
    });
    connect(tabs_, &QTabBar::tabBarDoubleClicked, this, [this](int place) {
        if (place >= 0)
            emit bigWanted(panels_[place]);
    });
}

void Card::setPanels(const QList<Panel*>& panels, Panel* current) {
    const QScopedValueRollback<bool> filling(filling_, true);
    // The style sheet tightens the spacing when there are many tabs. It rereads the property only when the tabs are
    // polished, and the bar measures its tabs only when they are added.
    constexpr qsizetype kMostUncrowded = 4;
    if (const bool isCrowded = panels.size() > kMostUncrowded; tabs_->property("crowded").toBool() != isCrowded) {
        tabs_->setProperty("crowded", isCrowded);
        tabs_->style()->unpolish(tabs_);
        tabs_->style()->polish(tabs_);
    }
    if (!holds(panels)) {
        panels_ = panels;
        while (tabs_->count() > 0)
            tabs_->removeTab(0);
        for (const Panel* panel : panels)
            tabs_->addTab(panel->info().title);
    }
    for (Panel* panel : panels) {
        // Adding a panel also takes it off the card it was on. Check this even if the list is the same: the panel may
        // have been on another card in between.
        if (pages_->indexOf(panel) < 0) {
            pages_->addWidget(panel);
            connect(panel->content(), &QWidget::windowTitleChanged, this, &Card::refreshNote, Qt::UniqueConnection);
        }
    }
    if (current) {
        tabs_->setCurrentIndex(static_cast<int>(panels.indexOf(current)));
        pages_->setCurrentWidget(current);
    }
    // A hidden tab bar does not report by itself that its size has changed.
    tabs_->updateGeometry();
    tabs_->parentWidget()->layout()->activate();
    refreshNote();
    setVisible(!panels.isEmpty());
}

bool Card::holds(const QList<Panel*>& panels) const {
    // Qt 6.4 passes the null pointers of empty lists to memcmp, which sanitizers reject.
    return std::equal(panels.begin(), panels.end(), panels_.begin(), panels_.end());
}

Panel* Card::current() const { return panels_.value(tabs_->currentIndex()); }

void Card::setHeadShown(bool isShown) { tabs_->parentWidget()->setVisible(isShown); }

void Card::setClosable(bool isClosable) { close_->setVisible(isClosable); }

int Card::wantedHeight() const {
    const QMargins margins = layout()->contentsMargins();
    const int page = current() ? current()->content()->sizeHint().height() : 0;
    return tabs_->sizeHint().height() + page + margins.top() + margins.bottom();
}

int Card::widthOfTabs() const {
    // The close button, and the space around it.
    const int rest = 2 * fontMetrics().height() + 2 * tabs_->parentWidget()->layout()->spacing();
    return panels_.size() > 1 ? tabs_->sizeHint().width() + rest : 0;
}

/// The tabs stay scrolled after a moment with too little room, even if they all fit again.
void Card::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const QScopedValueRollback<bool> filling(filling_, true);
    const int current = tabs_->currentIndex();
    tabs_->setCurrentIndex(0);
    tabs_->setCurrentIndex(current);
}

/// Shows the window title of the panel's content beside the tabs.
void Card::refreshNote() { note_->setText(current() ? current()->content()->windowTitle() : QString()); }

} // namespace raftarium
