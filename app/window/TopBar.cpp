// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/TopBar.h"

#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"

#include <QAction>
#include <QMenu>
#include <QMenuBar>
#include <QStyle>

#include <algorithm>
#include <cmath>
#include <utility>

// One row; the menu bar is in it, not above it.

namespace raftarium {

TopBar::TopBar(QMenuBar* menus, const QList<QAction*>& tools, QWidget* command, const QList<QAction*>& rightActions)
    : menus_(menus)
    , command_(command)
    , menuButton_(styled("panelButton", named("menuButton", new QToolButton)))
    , row_(makeRow(this, {8, 0, 14, 0}, 8)) {
    setObjectName(QStringLiteral("top"));
    setAttribute(Qt::WA_StyledBackground);
    menus->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    menus->setNativeMenuBar(false);
    menuButton_->setText(QStringLiteral("≡"));
    menuButton_->setAccessibleName(tr("Menus"));
    menuButton_->setToolTip(tr("Menus (F10)"));
    menuButton_->setShortcut(keysFor(Qt::Key_F10).constFirst());
    menuButton_->setPopupMode(QToolButton::InstantPopup);
    menuButton_->setFocusPolicy(Qt::TabFocus);
    auto* all = new QMenu(menuButton_);
    connect(all, &QMenu::aboutToShow, this, [this, all] {
        all->clear();
        all->addActions(menus_->actions());
    });
    menuButton_->setMenu(all);
    row_->addWidget(menuButton_);
    row_->addWidget(menus);
    row_->addWidget(command, 100);
    row_->addStretch(1);
    setTools(tools, true);
    for (QAction* action : rightActions) {
        rightButtons_.append(addButton(action, true));
        rightButtons_.constLast()->setProperty("link", action == rightActions.constLast());
        row_->addWidget(rightButtons_.constLast());
    }
}

void TopBar::setTools(const QList<QAction*>& tools, bool withCommand) {
    qDeleteAll(tools_);
    tools_.clear();
    for (QAction* action : tools) {
        tools_.append(addButton(action, false));
        row_->insertWidget(row_->indexOf(command_), tools_.constLast());
    }
    command_->setVisible(withCommand);
    fit();
}

void TopBar::setOwnTools(const QList<QAction*>& tools) {
    for (QToolButton* button : std::exchange(ownTools_, {})) {
        // One of these buttons may just have been clicked.
        row_->removeWidget(button);
        button->hide();
        button->deleteLater();
    }
    for (QAction* action : tools) {
        ownTools_.append(addButton(action, !action->isEnabled()));
        row_->insertWidget(row_->indexOf(command_) + static_cast<int>(ownTools_.size()), ownTools_.constLast());
    }
    fit();
}

QToolButton* TopBar::addButton(QAction* action, bool isQuiet) {
    auto* button = new QToolButton;
    // A newer Qt would drop the ellipsis.
    if (action->text().endsWith(u'…'))
        action->setIconText(action->text());
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    button->setFocusPolicy(Qt::TabFocus);
    button->setProperty("quietButton", isQuiet);
    return button;
}

void TopBar::setRoom(Room room, double textScale) {
    room_ = room;
    for (qsizetype i = 0; i < rightButtons_.size(); ++i)
        rightButtons_[i]->setVisible(room > Room::tight || i < 2 || i + 1 == rightButtons_.size());
    const double height = room >= Room::usual ? 48 : room == Room::small ? 44 : 42;
    setFixedHeight(static_cast<int>(std::lround(height * textScale)));
    fit();
}

void TopBar::mark(const QAction* action, bool isWarning) {
    for (QToolButton* button : rightButtons_) {
        if (button->defaultAction() != action)
            continue;
        button->setProperty("trouble", isWarning);
        button->style()->unpolish(button);
        button->style()->polish(button);
    }
    fit();
}

/// The width of a button with another text.
static int widthWith(const QToolButton* button, const QString& text) {
    const QFontMetrics metrics = button->fontMetrics();
    return button->sizeHint().width() + metrics.horizontalAdvance(text) - metrics.horizontalAdvance(button->text());
}

/// The minimum width for the menus or their button, the first `tools` tools, and everything that is always shown.
int TopBar::wantedWidth(bool withMenus, qsizetype tools, const QStringList& rightTexts) const {
    const QMargins margins = layout()->contentsMargins();
    const int gap = layout()->spacing();
    int width = margins.left() + margins.right() + command_->minimumWidth();
    width += gap + (withMenus ? menus_->sizeHint().width() : menuButton_->sizeHint().width());
    for (qsizetype i = 0; i < tools; ++i)
        width += gap + tools_[i]->sizeHint().width();
    for (const QToolButton* button : ownTools_)
        width += button->isHidden() ? 0 : gap + button->sizeHint().width();
    for (qsizetype i = 0; i < rightButtons_.size(); ++i)
        width += rightButtons_[i]->isVisibleTo(this) ? gap + widthWith(rightButtons_[i], rightTexts[i]) : 0;
    return width;
}

/// If the texts don't fit, the menus are hidden first, then tools. A warning is temporary, so it takes room only from
/// tools and the other buttons on the right, and is elided instead of hiding the menus.
void TopBar::fit() {
    constexpr qsizetype kLeastTools = 2;
    const auto isWarning = [](const QToolButton* button) { return button->property("trouble").toBool(); };
    const bool anyWarning = std::any_of(rightButtons_.begin(), rightButtons_.end(), isWarning);
    QStringList texts;
    for (const QToolButton* button : rightButtons_)
        texts += room_ >= Room::usual ? button->defaultAction()->text() : button->defaultAction()->iconText();
    QStringList usualTexts = texts;
    if (room_ >= Room::usual && !anyWarning)
        usualTexts_ = texts;
    else if (room_ >= Room::usual && !usualTexts_.isEmpty())
        usualTexts = usualTexts_;
    qsizetype tools = room_ > Room::tight ? tools_.size() : std::min(kLeastTools, tools_.size());
    // To make room for the buttons for the user's own Raft, the last buttons use their short names, and the Raft's name
    // may be hidden.
    for (QToolButton* button : ownTools_)
        button->setVisible(button->isEnabled());
    for (qsizetype i = 1; i < texts.size() && !ownTools_.isEmpty(); ++i)
        usualTexts[i] = texts[i] = rightButtons_[i]->defaultAction()->iconText();
    // Longer languages shorten the buttons in the middle, whose meaning is easiest to guess, before they lose the
    // menus.
    for (qsizetype i = texts.size() - 1; i-- > 1 && wantedWidth(true, tools, usualTexts) > width();)
        usualTexts[i] = texts[i] = rightButtons_[i]->defaultAction()->iconText();
    const bool withMenus = room_ >= Room::usual && wantedWidth(true, tools, usualTexts) <= width();
    for (QToolButton* button : ownTools_) {
        const int more = layout()->spacing() + button->sizeHint().width();
        button->setVisible(button->isEnabled() || wantedWidth(withMenus, tools, texts) + more <= width());
    }
    while (tools > 0 && wantedWidth(withMenus, tools, usualTexts) > width())
        --tools;
    const auto lacking = [&] { return wantedWidth(withMenus, tools, texts) - width(); };
    for (qsizetype i = rightButtons_.size(); anyWarning && i-- > 0 && lacking() > 0;) {
        if (!isWarning(rightButtons_[i]))
            texts[i] = rightButtons_[i]->defaultAction()->iconText();
    }
    while (anyWarning && tools > kLeastTools && lacking() > 0)
        --tools;
    for (qsizetype i = 0; i < rightButtons_.size(); ++i) {
        if (isWarning(rightButtons_[i]) && lacking() > 0) {
            const QFontMetrics metrics = rightButtons_[i]->fontMetrics();
            texts[i] = metrics.elidedText(texts[i], Qt::ElideRight, metrics.horizontalAdvance(texts[i]) - lacking());
        }
        rightButtons_[i]->setText(texts[i]);
    }
    menus_->setVisible(withMenus);
    menuButton_->setVisible(!withMenus);
    for (qsizetype i = 0; i < tools_.size(); ++i)
        tools_[i]->setVisible(i < tools);
}

void TopBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

} // namespace raftarium
