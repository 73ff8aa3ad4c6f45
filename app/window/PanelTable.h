// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/MainWindow.h"

#include <span>

/// Every panel, for the window and the projector alike.
namespace raftarium {

/// The names of panels and their parts. Files and settings hold them.
namespace panelId {
inline constexpr QLatin1String kLogs("logsPanel");
inline constexpr QLatin1String kStart("startPanel");
inline constexpr QLatin1String kWhy("whyPanel");
inline constexpr QLatin1String kInspector("inspectorPanel");
inline constexpr QLatin1String kEvents("eventsPanel");
inline constexpr QLatin1String kRules("rulesPanel");
inline constexpr QLatin1String kBreak("breakPanel");
inline constexpr QLatin1String kSafety("safetyPanel");
inline constexpr QLatin1String kQuestions("questionsPanel");
inline constexpr QLatin1String kLesson("lessonPanel");
inline constexpr QLatin1String kLecture("lecturePanel");
inline constexpr QLatin1String kLines("linesPanel");
inline constexpr QLatin1String kServer("serverPanel");
inline constexpr QLatin1String kTest("testPanel");
inline constexpr QLatin1String kTiming("timingPanel");
} // namespace panelId

/// Where a panel is made. The projector has a view with large letters, and menus of its own.
struct PanelHost {
    MainWindow& window;
    ViewState& view;
    ActionMenus& menus;
    Workspace& work = window.workspace();
};

struct PanelKind {
    QLatin1String id;
    /// To be translated by `panelText`.
    const char* title = "";
    /// The digit that opens it with Ctrl, also on the projector; 0 for none.
    int key = 0;
    /// Makes its view, with every signal connected.
    QWidget* (*make)(const PanelHost&) = nullptr;
    PanelHome home = PanelHome::column;
    /// As in `PanelInfo`.
    bool isTemporary = false;
    bool isOptional = false;
    /// Whether the window shows it as a part of the panel before it.
    bool isPart = false;
    /// For a panel with parts: puts its own view and theirs together.
    QWidget* (*join)(const PanelHost&, const QList<QWidget*>& views) = nullptr;
};

/// In the order of the tabs.
std::span<const PanelKind> panelTable();
QString panelText(const char* title);

/// Pauses, and shows the moment after an event.
void goToEvent(Workspace& work, raft::EventIndex event);

} // namespace raftarium
