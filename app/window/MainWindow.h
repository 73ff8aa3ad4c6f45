// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/BranchCommands.h"
#include "app/commands/Commands.h"
#include "app/commands/FileCommands.h"
#include "app/commands/GoCommands.h"
#include "app/commands/LectureCommands.h"
#include "app/commands/LessonCommands.h"
#include "app/commands/PresentationCommands.h"
#include "app/panels/PanelArea.h"
#include "app/window/FootBar.h"
#include "app/window/TopBar.h"
#include "app/window/WelcomePage.h"
#include "app/window/Workspace.h"
#include "widgets/actions/ActionMenus.h"
#include "widgets/views/events/SentenceView.h"
#include "widgets/views/stage/StageView.h"
#include "widgets/views/time/ComparisonView.h"

#include <QMainWindow>
#include <QPointer>

#include <memory>

class QActionGroup;

/// The main window.
namespace raftarium {

class CommandField;
class EventsPanel;
class ChartsView;
class LinesPanel;
class LiveCommands;
class LogsView;
class ProjectorPanels;
class RulesTabs;
class SafetyPanel;
class Searches;
class TestPanel;
class WhyPanel;

/// The stage, panels, menus and buttons for one run.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    /// Shows the workspace's run at its present moment. The workspace must outlive the window and its children.
    explicit MainWindow(Workspace& workspace);
    ~MainWindow() override;

    [[nodiscard]] Workspace& workspace() const { return workspace_; }
    [[nodiscard]] Session& session() { return session_; }
    [[nodiscard]] Player& player() { return player_; }
    [[nodiscard]] ViewState& view() { return view_; }
    /// The stage that commands act on; one of two while futures are compared.
    [[nodiscard]] StageView& stage() { return comparison_ ? comparison_->activeStage() : *stage_; }
    /// Two futures side by side; null unless they are compared.
    [[nodiscard]] ComparisonView* comparison() const { return comparison_; }
    [[nodiscard]] SentenceView& sentence() { return *sentence_; }
    /// The menus. In a small window, a button in the upper left corner lists them.
    [[nodiscard]] QMenuBar* menuBar() const { return menuBar_; }
    [[nodiscard]] PanelArea& panels() { return *panels_; }
    [[nodiscard]] const Commands& commands() const { return commands_; }
    [[nodiscard]] Document& document() { return document_; }
    [[nodiscard]] FileCommands& files() { return files_; }
    [[nodiscard]] LiveCommands& live() { return *live_; }
    [[nodiscard]] PresentationCommands& presenting() { return presenting_; }
    [[nodiscard]] LessonPlayer& lessons() { return lessons_; }
    [[nodiscard]] LessonCommands& learning() { return learning_; }
    [[nodiscard]] LectureCommands& lecturing() { return lecturing_; }
    [[nodiscard]] Searches& searches() { return *searches_; }
    [[nodiscard]] WelcomePage& welcome() { return *welcome_; }

    /// The panels of the presentation while that has the keyboard focus; else null.
    [[nodiscard]] ProjectorPanels* projector() const;
    /// Opens whatever is chosen on this page.
    void connectWelcome(WelcomePage& page);

    /// Restores position, layout and options from the settings, or the defaults.
    void restore();
    /// Saves them for the next window.
    void remember() const;

protected:
    void closeEvent(QCloseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makePanels();
    void makeColumnPanels();
    void makeLessonPanel();
    void makeLecturePanel();
    void arrangeLesson();
    [[nodiscard]] bool isCovered() const;
    void makeLinesPanel();
    void makeLivePanels();
    void showLivePanels();
    void showLines();
    void offerPanel(Panel* panel, bool isOffered);
    void showTools();
    bool toWrongStep(bool isBack);
    void makeWelcome();
    void practise();
    void makeIntroduction();
    void makeTopBar();
    void makeKeys();
    void makePanelKeys();
    void addPanelKeys(int number, const QString& name, const QString& title, QWidget* part);
    void makeMenus();
    void makeFileMenu();
    void makeEditMenu();
    void copyPicture();
    void makeClusterMenu();
    void askConfiguration();
    void offerJointConsensus();
    void makeTimeMenu();
    void makeViewMenu();
    void makeThemeMenu(QMenu& menu);
    void makeLanguageMenu(QMenu& menu);
    void makeTextSizes(QMenu& menu);
    void makeHelpMenu();
    void connectAll();
    void connectStage(StageView& stage);
    void connectPresentation(PresentationWindow& presentation);
    [[nodiscard]] StageView& stageInUse();
    void connectDocument();

    void goTo(raft::EventIndex event);
    void goToOrigin(raft::EventIndex before, const raft::Variable& variable);
    void showDetails(const scene::Id& id);
    void showMessage(const QString& message);
    void answerKey(const QString& message);
    void showRun();
    void refreshUndo();
    void actOnLink();
    void openCommand();
    void findInEvents();
    void showLegend();
    void toggleComparison();
    void compareWith(std::optional<raft::BranchId> branch);
    void toNextDifference();
    void fitRoom();
    void showSafety();
    void cancel();
    void chooseTheme(ThemeChoice choice);

    Workspace& workspace_;
    Session& session_;
    Player& player_;
    ViewState& view_;
    scene::EventBook& book_;
    scene::FrameMaker& frames_;
    Appearance& appearance_;
    Document& document_;
    LessonPlayer& lessons_;
    Commands commands_;
    ActionMenus menus_;
    FileCommands files_;
    GoCommands go_;
    PresentationCommands presenting_;
    LessonCommands learning_;
    LectureCommands lecturing_;
    StageView* stage_;
    SentenceView* sentence_;
    FootBar* foot_;
    PanelArea* panels_;
    WelcomePage* welcome_ = nullptr;
    QMenuBar* menuBar_;
    TopBar* top_ = nullptr;
    QPointer<ComparisonView> comparison_;
    BranchCommands* branches_ = nullptr;
    LiveCommands* live_ = nullptr;
    Searches* searches_ = nullptr;
    LogsView* logs_ = nullptr;
    ChartsView* charts_ = nullptr;
    EventsPanel* events_ = nullptr;
    WhyPanel* why_ = nullptr;
    RulesTabs* rules_ = nullptr;
    SafetyPanel* safety_ = nullptr;
    LinesPanel* lines_ = nullptr;
    TestPanel* test_ = nullptr;
    /// The panels that the window opens by itself.
    struct {
        Panel *logs, *why, *rules, *lesson, *lecture, *lines, *server, *test, *timing;
    } panel_{};
    CommandField* command_ = nullptr;
    /// Why the last step was impossible; shown until the moment changes.
    QString stuck_;
    QAction* undo_ = nullptr;
    QAction* layout_ = nullptr;
    QAction* redo_ = nullptr;
    /// The top bar's buttons, and their replacements while a log is shown.
    QList<QAction*> tools_;
    QList<QAction*> logTools_;
    bool showsLogTools_ = false;
    /// Only a log's timeline strip can show something other than time.
    QAction* evenTime_ = nullptr;
    QAction* partition_ = nullptr;
    QAction* safe_ = nullptr;
    QActionGroup* themes_ = nullptr;
    /// True once the question about unsaved changes is answered and the window can close.
    bool settled_ = false;
    /// True between restoring a window and showing it.
    bool isRestored_ = false;
};

} // namespace raftarium
