// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The window's panels, on the projector.

#include "widgets/scene/frame/Frame.h"

#include <QObject>

#include <optional>

namespace raftarium {

class MainWindow;
class MomentQuestions;
class PresentationWindow;
struct Workspace;

/// Answers the presentation's keys and menus with panels from the table, in large letters.
class ProjectorPanels : public QObject {
    Q_OBJECT

public:
    /// The presentation owns this object, and the window outlives both.
    ProjectorPanels(MainWindow& window, PresentationWindow& presentation);

    /// Shows the panel of this name beside the stage or instead of it, or closes it if it is shown.
    void toggle(const QString& name, bool isBig);

private:
    MomentQuestions& openAnswers();
    void followComparison();

    MainWindow& window_;
    Workspace& work_;
    PresentationWindow& presentation_;
    /// Answers stand in rows, and the stage goes back to this when they are closed.
    std::optional<scene::Layout> layoutBeforeAnswers_;
};

} // namespace raftarium
