// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/panels/Arrangement.h"

#include <QList>
#include <QStringList>
#include <QWidget>

class QAction;
class QHBoxLayout;
class QMenuBar;
class QToolButton;

/// The window's top bar.
namespace raftarium {

/// Menus, a few buttons and the command field in one row. Where there is little room, one button lists the menus, and
/// the last buttons are hidden. A warning is written out if the other buttons leave room for it; the menus are never
/// hidden for it.
class TopBar : public QWidget {
    Q_OBJECT

public:
    /// `tools` come before the command field, `rightActions` after it. The long name of such an action is its text,
    /// the short one its icon text.
    TopBar(QMenuBar* menus, const QList<QAction*>& tools, QWidget* command, const QList<QAction*>& rightActions);

    /// Replaces the buttons before the command field, and shows or hides the field.
    void setTools(const QList<QAction*>& tools, bool withCommand);
    /// Shows buttons for the user's own Raft after the command field.
    void setOwnTools(const QList<QAction*>& tools);
    /// Shows as much as there is room for, with text of this size.
    void setRoom(Room room, double textScale);
    /// Marks the button of one of the right actions as a warning, or removes the mark.
    void mark(const QAction* action, bool isWarning);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* addButton(QAction* action, bool isQuiet);
    [[nodiscard]] int wantedWidth(bool withMenus, qsizetype tools, const QStringList& rightTexts) const;
    void fit();

    Room room_ = Room::usual;
    QMenuBar* menus_;
    QWidget* command_;
    QToolButton* menuButton_;
    QHBoxLayout* row_;
    QList<QToolButton*> tools_;
    QList<QToolButton*> ownTools_;
    QList<QToolButton*> rightButtons_;
    /// The texts of the right buttons when there was no warning; they decide whether the menus fit.
    QStringList usualTexts_;
};

} // namespace raftarium
