// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/LectureCommands.h"
#include "app/commands/LessonCommands.h"
#include "app/commands/PresentationCommands.h"
#include "app/panels/PanelArea.h"
#include "app/window/WelcomePage.h"
#include "widgets/views/time/ComparisonView.h"

#include <QMainWindow>

/// The main window.
namespace raftarium {

class LiveCommands;
class Pages;
class ProjectorPanels;
class Searches;
class StageControl;
class TopTools;
class WindowPanels;

/// Assembles the parts that show a workspace, and lets them find each other.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    /// Shows the workspace's run at its present moment. The workspace must outlive the window and its children.
    explicit MainWindow(Workspace& work);
    ~MainWindow() override;

    [[nodiscard]] Workspace& workspace() const { return work_; }
    [[nodiscard]] Session& session() { return work_.session; }
    [[nodiscard]] Player& player() { return work_.player; }
    [[nodiscard]] ViewState& view() { return work_.view; }
    [[nodiscard]] Document& document() { return work_.document; }
    [[nodiscard]] LessonPlayer& lessons() { return work_.lessons; }
    [[nodiscard]] Commands& commands() { return commands_; }
    [[nodiscard]] ActionMenus& menus() { return menus_; }
    [[nodiscard]] FileCommands& files() { return files_; }
    [[nodiscard]] PresentationCommands& presenting() { return presenting_; }
    [[nodiscard]] LessonCommands& learning() { return learning_; }
    [[nodiscard]] LectureCommands& lecturing() { return lecturing_; }
    [[nodiscard]] LiveCommands& live() { return *live_; }
    [[nodiscard]] SentenceView& sentence() { return *sentence_; }
    [[nodiscard]] PanelArea& panels() { return *panels_; }
    [[nodiscard]] StageControl& stages() { return *stages_; }
    [[nodiscard]] Searches& searches() { return *searches_; }
    [[nodiscard]] TopTools& tools() { return *tools_; }
    [[nodiscard]] Pages& pages() { return *pages_; }
    [[nodiscard]] WelcomePage& welcome();
    /// The stage that commands act on; one of two while futures are compared.
    [[nodiscard]] StageView& stage();
    /// Two futures side by side; null unless they are compared.
    [[nodiscard]] ComparisonView* comparison() const;
    /// The menus. In a small window, a button in the upper left corner lists them.
    [[nodiscard]] QMenuBar* menuBar() const { return menuBar_; }
    /// The panels of the presentation while that has the keyboard focus; else null.
    [[nodiscard]] ProjectorPanels* projector() const;
    /// The view of this class that the table of panels has made for this window.
    template <typename View>
    [[nodiscard]] View& part() const {
        return *findChild<View*>();
    }

    /// Restores position, layout and options from the settings, or the defaults.
    void restore();
    /// Saves them for the next window.
    void remember() const;
    /// What the program does when it is given nothing to open: it plays as many servers as last time, beside Start.
    void playFreeCluster();

protected:
    void closeEvent(QCloseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* makeNoticeBar();
    void connectWork();
    void showTitle();

    Workspace& work_;
    Commands commands_;
    ActionMenus menus_;
    FileCommands files_;
    PresentationCommands presenting_;
    LessonCommands learning_;
    LectureCommands lecturing_;
    LiveCommands* live_;
    QMenuBar* menuBar_;
    SentenceView* sentence_ = nullptr;
    PanelArea* panels_ = nullptr;
    StageControl* stages_ = nullptr;
    WindowPanels* windowPanels_ = nullptr;
    Searches* searches_ = nullptr;
    TopTools* tools_ = nullptr;
    Pages* pages_ = nullptr;
    /// True once the questions about unsaved work are answered and the window can close.
    bool mayClose_ = false;
    /// True between restoring a window and showing it.
    bool isRestored_ = false;
};

} // namespace raftarium
