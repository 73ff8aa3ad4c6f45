// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/MainWindow.h"

/// The base of the objects that the main window is assembled from.
namespace raftarium {

/// Belongs to a window, and has short names for what nearly every part needs.
class WindowPart : public QObject {
protected:
    explicit WindowPart(MainWindow& window) : QObject(&window), window_(window) {}

    MainWindow& window_;
    Workspace& work_ = window_.workspace();
    Session& session_ = work_.session;
    Player& player_ = work_.player;
    ViewState& view_ = work_.view;
    LessonPlayer& lessons_ = work_.lessons;
    Commands& commands_ = window_.commands();
    FileCommands& files_ = window_.files();
    ActionMenus& menus_ = window_.menus();
    PanelArea& panels_ = window_.panels();
};

} // namespace raftarium
