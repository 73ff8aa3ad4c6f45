// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/BranchCommands.h"
#include "app/commands/GoCommands.h"
#include "app/window/WindowPart.h"

/// The main window's menus and keys.
namespace raftarium {

class WindowPanels;

class MainMenus : public WindowPart {
    Q_OBJECT

public:
    MainMenus(MainWindow& window, WindowPanels& panels, BranchCommands& branches);

    static void fillLanguages(QMenu& menu, QWidget& window);

private:
    void makeKeys();
    void findInEvents();
    void makeFileMenu();
    void makeEditMenu();
    void refreshUndo();
    void makeClusterMenu();
    void makeTimeMenu();
    void makeViewMenu();
    void makeThemeMenu(QMenu& menu);
    void makeTextSizes(QMenu& menu);
    void makeHelpMenu();

    BranchCommands& branches_;
    GoCommands* go_;
    QAction* undo_ = nullptr;
    QAction* redo_ = nullptr;
};

} // namespace raftarium
