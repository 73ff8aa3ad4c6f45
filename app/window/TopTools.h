// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/TopBar.h"
#include "app/window/WindowPart.h"

/// What the bar at the top of the window offers.
namespace raftarium {

/// Makes the bar, and keeps its buttons and its verdict on safety in step with the run.
class TopTools : public WindowPart {
    Q_OBJECT

public:
    explicit TopTools(MainWindow& window);

    [[nodiscard]] QAction* rowsAction() const { return layout_; }
    void openCommand();
    void showVerdict();

private:
    void makeTools();
    void showSafety();
    void showTools();
    void fitRoom() { top_->setRoom(panels_.room(), view_.options().textScale); }

    TopBar* top_ = nullptr;
    CommandField* command_ = nullptr;
    QAction* layout_ = nullptr;
    QAction* safe_ = nullptr;
    /// The buttons, and their replacements while a log is shown.
    QList<QAction*> tools_;
    QList<QAction*> logTools_;
    bool showsLogTools_ = false;
};

} // namespace raftarium
