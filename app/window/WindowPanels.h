// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/PanelTable.h"
#include "app/window/WindowPart.h"

/// The table's panels in the main window.
namespace raftarium {

/// Puts them into the window, gives them their keys, and opens those that belong to a lesson, a lecture or a guest.
class WindowPanels : public WindowPart {
    Q_OBJECT

public:
    explicit WindowPanels(MainWindow& window);

    void makeKeys();
    /// Opens the panels that belong to what is open, and closes the others of that kind.
    void followWork();

private:
    void add(std::span<const PanelKind> parts);
    void toggle(const PanelKind& kind, bool isBig);
    void connectLesson();
    void connectTest();
    void arrangeLesson();
    void offer(const QString& id, bool isOffered);
    void offerGuestPanels();

    QMap<QString, QWidget*> views_;
};

} // namespace raftarium
