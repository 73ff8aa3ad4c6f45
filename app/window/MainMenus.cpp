// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LiveCommands.h"
#include "app/storage/Settings.h"
#include "app/theme/Translations.h"
#include "app/window/AboutDialog.h"
#include "app/window/KeysDialog.h"
#include "app/window/MainWindow.h"
#include "app/window/ManualWindow.h"
#include "app/window/MissingFont.h"
#include "app/window/ProjectorPanels.h"
#include "app/window/RulesTabs.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "widgets/actions/PartitionDialog.h"
#include "widgets/charts/ChartsView.h"
#include "widgets/controls/Setup.h"
#include "widgets/explore/BoardPage.h"
#include "widgets/export/PictureFile.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/text/Languages.h"
#include "widgets/views/events/EventsPanel.h"

#include "app/window/Searches.h"
#include "widgets/exercises/PracticePage.h"
#include "widgets/exercises/WorksheetDialog.h"
#include <QActionGroup>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenuBar>
#include <QMimeData>

// The main window's menus and keys.

namespace raftarium {

void MainWindow::makeKeys() {
    const QString servers = tr("Servers and links");
    for (int number = 0; number <= 9; ++number) {
        auto* choose = new QAction(this);
        choose->setShortcut(QKeySequence(Qt::Key_0 + number));
        connect(choose, &QAction::triggered, this, [this, number] {
            if (!lessons_.takeDigit(number) && number != 0)
                commands_.selectServer(number);
        });
        addAction(choose);
    }
    commands_.listKey(servers, tr("1 … 9"), tr("Select a server"));
    commands_.stageCommand(servers, tr("Stop or restart the selected server"), {Qt::Key_S},
                           [this] { commands_.stopOrRestartChosen(); });
    commands_.stageCommand(servers, tr("Trigger the selected server's election timeout"), {Qt::Key_T},
                           [this] { commands_.timeOutChosen(); });
    commands_.command(servers, tr("Select the next link"), {Qt::Key_L},
                      [this] { stageInUse().chooseNext(scene::Subject::link, 1); });
    commands_.stageCommand(servers, tr("Cut or heal the selected link"), {Qt::Key_X}, [this] { actOnLink(); });
    commands_.command(servers, tr("Select the next message"), {Qt::Key_M},
                      [this] { stageInUse().chooseNext(scene::Subject::message, 1); });
    commands_.listKey(servers, tr("Up  Down"), tr("Select the previous or the next one"));
    commands_.listKey(servers, tr(",  ."), tr("In the logs: select the previous or the next entry"));
    commands_.listKey(servers, tr("Enter  Menu"), tr("Open the menu of the selection"));
    const QString cluster = tr("Cluster");
    commands_.listKey(cluster, tr("Shift+drag"), tr("Draw a partition across the stage"));
    commands_.command(cluster, tr("Who could win the next election?"), {Qt::Key_Q},
                      [this] { emit(projector() ? presenting_.presentation()->menus() : menus_).searchWanted({}); });
    commands_.stageCommand(cluster, tr("Heal all links"), {Qt::Key_H},
                           [this] { session_.act(raft::action::HealAll{}); });
    commands_.stageCommand(cluster, tr("Change the configuration"), {Qt::Key_R}, [this] { askConfiguration(); });
    commands_.command(cluster, tr("Enter a command for the key-value store"), {Qt::Key_Colon, Qt::Key_Slash},
                      [this] { openCommand(); });
    commands_.command(tr("Window"), tr("Cancel, close, or clear the selection"), {Qt::Key_Escape},
                      [this] { cancel(); });
    commands_.listKey(tr("Window"), tr("Ctrl+wheel"), tr("Zoom the stage"));
    commands_.command(tr("Window"), tr("Find in events"), {QKeySequence::Find},
                      [this] { rules_->isAncestorOf(focusWidget()) ? rules_->beginSearch() : findInEvents(); });
}

void MainWindow::findInEvents() {
    if (projector())
        return projector()->toggle(QStringLiteral("events"), false);
    panels_->bringUp(panel_.why);
    events_->find().open();
}

/// The number shows a part of a panel, or closes the panel if that is in sight already.
void MainWindow::addPanelKeys(int number, const QString& name, const QString& title, QWidget* part) {
    const auto key = static_cast<Qt::Key>(Qt::Key_0 + number);
    const auto show = [this, name, part](bool isBig) {
        if (projector())
            return projector()->toggle(name, isBig);
        Panel* panel = panels_->panel(name);
        if (panel == panel_.logs && view_.options().hasRows()) {
            view_.setLayout(scene::Layout::ring);
            isBig ? panels_->toggleBig(panel) : panels_->bringUp(panel);
            return;
        }
        const bool isOtherPart = panel->isVisible() && !part->isVisible();
        panels_->showPart(name);
        if (isBig && (!isOtherPart || panels_->big() != panel))
            panels_->toggleBig(panel);
        else if (!isOtherPart)
            panels_->toggle(panel);
        if (!isBig && panel->isVisible())
            part->setFocus(Qt::ShortcutFocusReason);
    };
    commands_.command(tr("Panels"), title, {Qt::CTRL | key}, [show] { show(false); });
    commands_.command({}, title, {Qt::CTRL | Qt::SHIFT | key}, [show] { show(true); });
}

void MainWindow::makePanelKeys() {
    const QString group = tr("Panels");
    for (Panel* panel : panels_->panels()) {
        const PanelInfo& info = panel->info();
        if (panel == panel_.rules) {
            commands_.command(group, tr("The fields of the selection"), {Qt::CTRL | Qt::Key_3}, [this] {
                if (projector())
                    return projector()->toggle(QStringLiteral("inspectorPanel"), false);
                panels_->bringUp(panel_.why);
                if (!view_.selected())
                    showMessage(tr("Click a server, a message, a link or a log entry to see all its fields."));
            });
            commands_.command({}, info.title, {Qt::CTRL | Qt::SHIFT | Qt::Key_3}, [this] {
                projector() ? projector()->toggle(QStringLiteral("inspectorPanel"), true)
                            : panels_->toggleBig(panel_.why);
            });
            addPanelKeys(4, info.name, tr("Rules: Figure 2"), rules_->page(RulesTabs::figure2));
            addPanelKeys(5, QStringLiteral("safetyPanel"), tr("Rules: Safety"), rules_->page(RulesTabs::safety));
        } else if (info.number != 0) {
            addPanelKeys(info.number, info.name, info.title, panel->content());
        }
    }
    commands_.listKey(group, tr("Ctrl+Shift+number"), tr("Move that panel to the main area, or back"));
    commands_.command(group, tr("Next panel"), {Qt::Key_F6}, [this] { panels_->focusNext(); });
}

void MainWindow::makeMenus() {
    makeFileMenu();
    makeEditMenu();
    makeClusterMenu();
    makeTimeMenu();
    makeViewMenu();
    makeHelpMenu();
}

void MainWindow::makeFileMenu() {
    QMenu* menu = menuBar()->addMenu(tr("&File"));
    const QString group = tr("Window");
    files_.fill(*menu);
    QMenu* exports = menu->addMenu(tr("More exports"));
    files_.fillExports(*exports);
    exports->addAction(commands_.command(group, tr("Save chart data as CSV…"), {}, [this] { charts_->page().save(); }));
    menu->addSeparator();
    menu->addAction(commands_.command(tr("Present"), tr("Add to lecture"), {Qt::CTRL | Qt::Key_D}, [this] {
        auto* board = stageInUse().window()->findChild<BoardPage*>();
        if (board && board->isVisible())
            board->addToLecture();
        else if (auto* practice = findChild<PracticePage*>(); practice && practice->isVisible())
            practice->addToLecture();
        else if (!welcome_->isVisible())
            lecturing_.addShown();
    }));
    QMenu* lesson = menu->addMenu(tr("Lesson"));
    learning_.fill(*lesson);
    lesson->addSeparator();
    lesson->addAction(commands_.command(tr("Lesson"), tr("Practise"), {}, [this] { practise(); }));
    lesson->addAction(commands_.command(tr("Lesson"), tr("Exercises for a class…"), {}, [this] {
        (new WorksheetDialog({}, raft::exercises::WorksheetOrder().level, this))->open();
    }));
    lesson->addSeparator();
    learning_.fillWriting(*lesson);
    QMenu* own = menu->addMenu(tr("Your own Raft"));
    live_->fill(*own);
    own->addSeparator();
    files_.fillLogs(*own);
    menu->addSeparator();
    menu->addAction(commands_.command(group, tr("Quit"), {Qt::CTRL | Qt::Key_Q}, [this] { close(); }));
}

void MainWindow::makeEditMenu() {
    QMenu* menu = menuBar()->addMenu(tr("&Edit"));
    const QString group = tr("Window");
    undo_ = commands_.command(group, tr("Undo"), {QKeySequence::Undo}, [this] { session_.undo(); });
    redo_ = commands_.command(group, tr("Redo"), {Qt::CTRL | Qt::SHIFT | Qt::Key_Z}, [this] { session_.redo(); });
    menu->addActions({undo_, redo_, branches_->bringBack()});
    menu->addSeparator();
    menu->addAction(commands_.command(group, tr("Copy picture"), {}, [this] { copyPicture(); }));
    menu->addAction(tr("Copy the sentence"), this, [this] { events_->list().copySentence(); });
    files_.fillClipboard(*menu);
    menu->addSeparator();
    menu->addAction(tr("Find in events…"), this, &MainWindow::findInEvents);
}

/// Copies the stage to the clipboard, as an image sharp enough for a slide and as SVG.
void MainWindow::copyPicture() {
    const scene::Picture& picture = stage().picture();
    const scene::Sheet sheet{
        picture.size, picture.ground, {{scene::Part::stage, {0, 0, picture.size.width, picture.size.height}, picture}}};
    const QSize size(static_cast<int>(picture.size.width), static_cast<int>(picture.size.height));
    auto* content = new QMimeData;
    content->setImageData(toImage(sheet, size * 2));
    content->setData(QStringLiteral("image/svg+xml"), pictureFile(sheet, {QStringLiteral("svg"), size}, {}));
    QGuiApplication::clipboard()->setMimeData(content);
    showMessage(tr("The picture of the stage is on the clipboard."));
}

void MainWindow::makeClusterMenu() {
    QMenu* menu = menuBar()->addMenu(tr("&Cluster"));
    // What is possible changes with every event, so the menu is rebuilt each time it opens.
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        menus_.fillCluster(*menu);
        player_.hold(menu);
    });
    connect(menu, &QMenu::aboutToHide, this, [this, menu] { player_.release(menu); });
    connect(&menus_, &ActionMenus::partitionByNameWanted, this,
            [this] { (new PartitionDialog(session_, this))->open(); });
    connect(&menus_, &ActionMenus::configurationWanted, this, &MainWindow::askConfiguration);
}

void MainWindow::makeTimeMenu() {
    QMenu* menu = menuBar()->addMenu(tr("&Time"));
    const TransportActions& transport = commands_.transport();
    menu->addActions({transport.play, transport.forward, transport.back});
    menu->addSeparator();
    QMenu* forward = menu->addMenu(tr("Go forward"));
    QMenu* back = menu->addMenu(tr("Go back"));
    forward->addActions({transport.toEnd, transport.nextInteresting});
    back->addActions({transport.toStart, transport.previousInteresting});
    go_.fill(*menu, *forward, *back);
    menu->addAction(commands_.command(tr("Window"), tr("Start again"), {Qt::CTRL | Qt::Key_R}, [this] {
        if (lessons_.guide() != nullptr)
            return lessons_.startAgain();
        player_.pause();
        session_.startAgain();
    }));
    menu->addSeparator();
    const QString group = tr("Branches");
    QMenu* branches = menu->addMenu(group);
    branches_->fill(*branches);
    branches->addSeparator();
    branches->addAction(
        commands_.command(group, tr("Two branches side by side"), {Qt::Key_V}, [this] { toggleComparison(); }));
    branches->addAction(commands_.command(group, tr("Next difference"), {Qt::Key_J}, [this] { toNextDifference(); }));
    menu->setToolTipsVisible(true);
    presenting_.fillTime(*menu);
    QAction* idle = named("skipIdle", menu->addAction(tr("Skip idle time")));
    idle->setCheckable(true);
    connect(idle, &QAction::toggled, &player_, &Player::setSkipsIdle);
    connect(&player_, &Player::stateChanged, idle, [this, idle] { idle->setChecked(player_.skipsIdle()); });
    idle->setChecked(player_.skipsIdle());
}

void MainWindow::makeViewMenu() {
    QMenu* menu = menuBar()->addMenu(tr("&View"));
    menu->addAction(layout_);
    layout_->setCheckable(true);
    connect(menu, &QMenu::aboutToShow, this, [this] { layout_->setChecked(view_.options().hasRows()); });
    QMenu* panels = menu->addMenu(tr("Panels"));
    panels_->fill(*panels);
    panels->addSeparator();
    panels->addAction(tr("Reset panels"), panels_, &PanelArea::resetLayout);
    menu->addSeparator();
    presenting_.fill(*menu);
    menu->addSeparator();
    const auto addSwitch = [this, menu](const char* name, const QString& text, bool scene::ViewOptions::*option,
                                        void (ViewState::*set)(bool)) {
        QAction* entry = named(name, menu->addAction(text));
        entry->setCheckable(true);
        entry->setChecked(view_.options().*option);
        connect(entry, &QAction::toggled, &view_, set);
        connect(&view_, &ViewState::optionsChanged, entry,
                [this, entry, option] { entry->setChecked(view_.options().*option); });
        return entry;
    };
    addSwitch("hideHeartbeats", tr("Hide heartbeats"), &scene::ViewOptions::hideHeartbeats,
              &ViewState::setHideHeartbeats);
    addSwitch("showKeys", tr("Show keys and values on the stage"), &scene::ViewOptions::showKeys,
              &ViewState::setShowKeys);
    evenTime_ = addSwitch("evenTime", tr("Timeline shows time, not lines"), &scene::ViewOptions::evenTime,
                          &ViewState::setEvenTime);
    evenTime_->setVisible(showsLogTools_);
    menu->addAction(tr("Reset server positions"), this, [this] {
        const auto before = view_.options().places;
        view_.resetPlaces();
        view_.noteMove(session_, before);
    });
    menu->addSeparator();
    makeThemeMenu(*menu->addMenu(tr("Theme")));
    makeLanguageMenu(*menu->addMenu(tr("Language")));
    makeTextSizes(*menu->addMenu(tr("Text size")));
}

void MainWindow::makeThemeMenu(QMenu& menu) {
    themes_ = new QActionGroup(this);
    const QStringList names{tr("Follow the system"), tr("Light"), tr("Dark"), tr("High contrast, light"),
                            tr("High contrast, dark")};
    for (int choice = 0; choice < names.size(); ++choice) {
        QAction* entry = themes_->addAction(menu.addAction(names[choice]));
        entry->setCheckable(true);
        connect(entry, &QAction::triggered, this, [this, choice] { chooseTheme(static_cast<ThemeChoice>(choice)); });
    }
    themes_->actions().constFirst()->setChecked(true);
}

void MainWindow::makeLanguageMenu(QMenu& menu) {
    auto* choices = new QActionGroup(&menu);
    const auto add = [&](const QString& name, const QString& language) {
        QAction* entry = choices->addAction(menu.addAction(name));
        entry->setCheckable(true);
        entry->setData(language);
        entry->setChecked(language == Settings().language());
        connect(entry, &QAction::triggered, this, [this, choices, language] {
            if (!hasFontFor(language.isEmpty() ? languageAmong(QLocale::system().uiLanguages()) : language)) {
                for (QAction* each : choices->actions())
                    each->setChecked(each->data().toString() == Settings().language());
                return tellOfMissingFont(*this);
            }
            Settings().language.set(language);
            setLanguage(language);
        });
    };
    add(tr("System language"), {});
    for (const QString& language : languages())
        add(hasFontFor(language) ? languageName(language) : QLocale::languageToString(QLocale(language).language()),
            language);
}

void MainWindow::makeTextSizes(QMenu& menu) {
    static constexpr double kStep = 1.1;
    const QString group = tr("Window");
    const auto scale = [this](double factor) { view_.setTextScale(view_.wantedTextScale() * factor); };
    menu.addAction(commands_.command(group, tr("Larger text"), {QKeySequence::ZoomIn, Qt::CTRL | Qt::Key_Equal},
                                     [scale] { scale(kStep); }));
    menu.addAction(
        commands_.command(group, tr("Smaller text"), {QKeySequence::ZoomOut}, [scale] { scale(1 / kStep); }));
    menu.addAction(commands_.command(group, tr("Normal text"), {Qt::CTRL | Qt::Key_0},
                                     [this] { view_.setTextScale(ViewState::kSmallestScale); }));
}

void MainWindow::makeHelpMenu() {
    QMenu* menu = menuBar()->addMenu(tr("&Help"));
    menu->addAction(tr("Manual"), this, [this] {
        auto* manual = findChild<ManualWindow*>();
        (manual ? manual : new ManualWindow(this))->bringUp();
    });
    menu->addAction(commands_.command(tr("Window"), tr("All keys"), {Qt::Key_F1},
                                      [this] { (new KeysDialog(commands_.keys(), this))->show(); }));
    menu->addAction(tr("Legend"), this, &MainWindow::showLegend);
    menu->addAction(tr("About Raftarium"), this, [this] { (new AboutDialog(this))->open(); });
}

} // namespace raftarium
