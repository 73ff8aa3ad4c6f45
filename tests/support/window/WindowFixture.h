// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/WindowCommand.h"
#include "app/window/ProgramWindow.h"
#include "tests/Waiting.h"
#include "tests/support/window/PictureTexts.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/inspector/Fields.h"

#include <QtTest/QtTest>
#include <QtWidgets/QtWidgets>

#include <gtest/gtest.h>

#include <functional>

// The real main window, driven by mouse and keyboard like a user does.

namespace raftarium {

/// A paused window over five servers with a fixed seed, and helpers that operate its parts.
class WindowTest : public testing::Test, public PictureTexts {
protected:
    void SetUp() override {
        QStandardPaths::setTestModeEnabled(true);
        QDir(QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + "/solved").removeRecursively();
        open(raft::ClusterConfiguration::ofSize(5, 7));
    }
    void TearDown() override { program_.reset(); }

    /// Opens a window over another run.
    void open(const raft::ClusterConfiguration& configuration) {
        program_ = std::make_unique<ProgramWindow>(configuration);
        window().resize(1440, 900);
        window().show();
        window().activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&window(), tests::kPatience));
        stage().setFocus();
    }
    /// Closes the program and restarts it without a file, as a user does.
    void restart() {
        ASSERT_TRUE(window().close());
        const raft::ClusterConfiguration usual = raft::ClusterConfiguration::ofSize(3, 1);
        program_ = std::make_unique<ProgramWindow>(usual);
        window().restore();
        window().show();
        window().activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&window(), tests::kPatience));
        startWith(window(), {usual, {}, true});
    }
    /// The leader of this many servers, with both kinds of membership change unless `joint` or `single` says otherwise.
    raft::ServerId openLed(std::size_t servers, bool joint = true, bool single = true) {
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(servers, 7);
        configuration.options.noOp = configuration.options.leaderStickiness = true;
        configuration.options.jointConsensus = joint;
        configuration.options.singleServerChanges = single;
        open(configuration);
        return electLeader();
    }

    /// Brings the window back to the front after a dialog or menu; a platform without a screen does not do that itself.
    void activate() {
        window().activateWindow();
        ASSERT_TRUE(tests::eventually([this] { return QApplication::activeWindow() == &window(); }));
        stage().setFocus();
    }

    /// Opens a file and, once its progress is shown, does something and presses Stop. Returns what the progress said;
    /// null if none was shown.
    QString openAndStop(const QString& path, const std::function<void()>& meanwhile) {
        QString words;
        QTimer watch;
        QObject::connect(&watch, &QTimer::timeout, &watch, [&] {
            auto* progress = find<QProgressDialog>("openingProgress");
            if (!progress)
                return;
            words = progress->labelText();
            meanwhile();
            QTest::mouseClick(progress->findChild<QPushButton*>(), Qt::LeftButton);
        });
        watch.start(20);
        window().files().open(path);
        return words;
    }

    /// Waits until every view shows the present state: many refresh only some time after a change.
    static void waitForRefresh() {
        const auto handleEvents = [] { QCoreApplication::processEvents(QEventLoop::AllEvents, 1'000); };
        // A pending layout can request a refresh, too.
        handleEvents();
        // Timers fire in the order in which they are due, and this one is due a little after every refresh that was
        // asked for: so it comes last, however slow the machine is.
        QTimer last;
        last.setTimerType(Qt::PreciseTimer);
        last.setSingleShot(true);
        last.start(ThrottledUpdate::kPause * 5 / 4);
        ASSERT_TRUE(tests::eventually([&last] { return !last.isActive(); }));
        // The refreshed views still have to be laid out and painted.
        handleEvents();
    }
    /// Lets real time pass, in milliseconds, where there is nothing to wait for: because nothing may happen meanwhile,
    /// or because any moment will do.
    static void letTimePass(int milliseconds) { QTest::qWait(milliseconds); }

    [[nodiscard]] MainWindow& window() { return program_->window(); }
    [[nodiscard]] Session& session() { return window().session(); }
    [[nodiscard]] StageView& stage() { return window().stage(); }
    [[nodiscard]] const raft::Cluster& cluster() { return session().cluster(); }
    [[nodiscard]] const raft::Host& host(raft::ServerId id) { return *cluster().findHost(id); }
    template <typename Widget>
    [[nodiscard]] Widget* find(const char* name) {
        return window().findChild<Widget*>(QString::fromLatin1(name));
    }
    /// The program's response to the last action, shown under the stage.
    [[nodiscard]] QString status() { return window().sentence().news(); }
    /// The value of a field of a thing, as the inspector has it; null when there is no such field.
    [[nodiscard]] QString fieldOf(const scene::Id& id, const QString& name) {
        for (const FieldLine& line : fieldsOf(cluster(), id)) {
            if (line.name == name)
                return line.value;
        }
        return {};
    }

    /// Runs until there is a leader and only heartbeats are in flight.
    raft::ServerId electLeader() {
        session().seekTime(1'000'000, 1000);
        stage().repaint();
        return cluster().leader();
    }
    /// Lets logical time pass, in microseconds.
    void pass(raft::Time time) {
        session().seekTime(cluster().now() + time, 2000);
        stage().repaint();
    }
    /// Lets S1 ask for votes and returns the number of one of its messages, halfway to its receiver.
    std::uint64_t messageOnItsWay() {
        chooseFromStage(scene::serverId(1), {"Trigger election timeout"});
        session().seekTime(cluster().now() + 3'000, 100);
        return cluster().inFlight().front().id;
    }

    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
        QTest::keyClick(QApplication::focusWidget() ? QApplication::focusWidget() : &window(), key, modifiers);
    }

    [[nodiscard]] QPoint middleOf(const scene::Id& id) {
        stage().repaint();
        return stage().placeOf(id).center();
    }
    void click(const scene::Id& id, Qt::MouseButton button = Qt::LeftButton) {
        QTest::mouseClick(&stage(), button, {}, middleOf(id));
    }
    void drag(QPoint from, QPoint to, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
        QTest::mousePress(&stage(), Qt::LeftButton, modifiers, from);
        for (int step = 1; step <= 4; ++step)
            moveMouse(stage(), from + (to - from) * step / 4, Qt::LeftButton, modifiers);
        QTest::mouseRelease(&stage(), Qt::LeftButton, modifiers, to);
    }

    /// Moves the pointer over a widget while these buttons are pressed.
    static void moveMouse(QWidget& widget, QPoint place, Qt::MouseButtons pressed = {},
                          Qt::KeyboardModifiers modifiers = {}) {
        QMouseEvent move(QEvent::MouseMove, place, widget.mapToGlobal(place), Qt::NoButton, pressed, modifiers);
        QApplication::sendEvent(&widget, &move);
    }
    /// Presses the button with this text in a dialog or panel.
    static void pressButton(const QWidget* place, const QString& text) {
        ASSERT_NE(place, nullptr) << text.toStdString();
        for (QPushButton* button : place->findChildren<QPushButton*>()) {
            if (button->text() == text)
                QTest::mouseClick(button, Qt::LeftButton);
        }
    }

    /// Asks a widget for its context menu, as the window system does.
    static QMenu* contextMenuOf(QWidget& widget, QPoint place) {
        QContextMenuEvent wanted(QContextMenuEvent::Mouse, place, widget.mapToGlobal(place));
        QApplication::sendEvent(&widget, &wanted);
        return qobject_cast<QMenu*>(QApplication::activePopupWidget());
    }
    /// Opens the context menu of a place on the stage with the right mouse button.
    QMenu* menuAt(QPoint place) {
        QTest::mousePress(&stage(), Qt::RightButton, {}, place);
        QTest::mouseRelease(&stage(), Qt::RightButton, {}, place);
        // Some platforms leave this to the window system, so send the event that it would send.
        if (!QApplication::activePopupWidget())
            return contextMenuOf(stage(), place);
        return qobject_cast<QMenu*>(QApplication::activePopupWidget());
    }
    /// Opens the context menu of an object in the same way.
    QMenu* menuOf(const scene::Id& id) { return menuAt(middleOf(id)); }

    static QString plain(const QAction& entry) {
        return entry.text().section(QLatin1Char('\t'), 0, 0).remove(QLatin1Char('&'));
    }
    static QAction* entryOf(const QMenu& menu, const QString& text) {
        for (QAction* entry : menu.actions()) {
            if (plain(*entry) == text)
                return entry;
        }
        return nullptr;
    }
    /// The entry to which these texts lead through submenus; null if there is none.
    static QAction* entryAt(const QMenu& menu, const QStringList& path) {
        QAction* entry = entryOf(menu, path.value(0));
        if (!entry || path.size() < 2)
            return entry;
        return entry->menu() ? entryAt(*entry->menu(), path.mid(1)) : nullptr;
    }
    /// Moves the pointer to a place in a menu. A menu that opened under the pointer ignores clicks until the pointer
    /// has moved for a while.
    static void moveInto(QMenu& menu, QPoint place) {
        for (int step = 0; step < 8; ++step)
            moveMouse(menu, place);
    }
    /// Chooses a menu entry with the mouse; several texts lead through submenus.
    void choose(QMenu* menu, const QStringList& path) {
        for (const QString& text : path) {
            ASSERT_NE(menu, nullptr) << text.toStdString();
            QAction* entry = entryOf(*menu, text);
            ASSERT_NE(entry, nullptr) << text.toStdString();
            ASSERT_TRUE(entry->isEnabled()) << text.toStdString() << ": " << entry->toolTip().toStdString();
            const QPointer<QMenu> inner = entry->menu();
            const QPoint place = menu->actionGeometry(entry).center();
            moveInto(*menu, place);
            // A press opens a submenu, which can appear under the pointer and would then receive the release.
            inner ? QTest::mousePress(menu, Qt::LeftButton, {}, place)
                  : QTest::mouseClick(menu, Qt::LeftButton, {}, place);
            menu = inner;
            if (menu) {
                ASSERT_TRUE(tests::eventually([&inner] { return !inner || inner->isVisible(); })) << text.toStdString();
                ASSERT_TRUE(inner) << text.toStdString();
            }
        }
    }
    void chooseFromStage(const scene::Id& id, const QStringList& path) { choose(menuOf(id), path); }
    /// Opens the menu of the selected object with Enter and chooses an entry with the arrow keys; several texts lead
    /// through submenus.
    void chooseByKeys(const QStringList& path) {
        QTest::keyClick(&stage(), Qt::Key_Return);
        chooseFromOpenMenu(path);
    }
    /// The same in the menu that is open.
    static void chooseFromOpenMenu(const QStringList& path) {
        for (const QString& text : path) {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            ASSERT_NE(menu, nullptr) << text.toStdString();
            const auto isThere = [&] { return menu->activeAction() && plain(*menu->activeAction()) == text; };
            for (qsizetype presses = menu->actions().size(); presses > 0 && !isThere(); --presses)
                QTest::keyClick(menu, Qt::Key_Down);
            ASSERT_TRUE(isThere()) << text.toStdString();
            QTest::keyClick(menu, menu->activeAction()->menu() ? Qt::Key_Right : Qt::Key_Return);
        }
    }
    /// Replaces the text of a field and leaves the field.
    static void write(QWidget* field, const QString& text) {
        field->setFocus();
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, text);
        QTest::keyClick(field, Qt::Key_Return);
    }
    /// The same in a dialog, where Enter would close it: Tab leaves the field.
    static void fill(QWidget* field, const QString& text) {
        field->setFocus();
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, text);
        QTest::keyClick(field, Qt::Key_Tab);
    }
    /// Types a path into the open file dialog, and confirms.
    void fillIn(const QString& path) {
        QPointer<QFileDialog> dialog = window().findChild<QFileDialog*>();
        ASSERT_TRUE(dialog);
        ASSERT_TRUE(QTest::qWaitForWindowExposed(dialog, tests::kPatience));
        auto* name = dialog->findChild<QLineEdit*>("fileNameEdit");
        ASSERT_NE(name, nullptr);
        name->setFocus();
        QTest::keyClick(name, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(name, path);
        if (QWidget* proposals = QApplication::activePopupWidget())
            proposals->close();
        auto* buttons = dialog->findChild<QDialogButtonBox*>();
        const auto agree =
            dialog->acceptMode() == QFileDialog::AcceptSave ? QDialogButtonBox::Save : QDialogButtonBox::Open;
        QTest::mouseClick(buttons->button(agree), Qt::LeftButton);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        EXPECT_FALSE(dialog) << "it is open still";
    }
    /// Opens a page of a dialog by clicking its tab.
    static void openPage(QWidget* dialog, const QString& title) {
        dialog->activateWindow();
        ASSERT_TRUE(tests::eventually([dialog] { return QApplication::activeWindow() == dialog; }));
        auto* pages = dialog->findChild<QTabWidget*>(QStringLiteral("pages"));
        ASSERT_NE(pages, nullptr);
        for (int i = 0; i < pages->count(); ++i) {
            if (pages->tabText(i).remove(QLatin1Char('&')) == title)
                QTest::mouseClick(pages->tabBar(), Qt::LeftButton, {}, pages->tabBar()->tabRect(i).center());
        }
        ASSERT_EQ(pages->tabText(pages->currentIndex()).remove(QLatin1Char('&')), title);
    }
    /// All texts currently on the stage.
    [[nodiscard]] QStringList stageTexts() {
        stage().repaint();
        return textsIn(stage().picture());
    }
    /// Opens the tab Events on its list of all events.
    void showEveryEvent() {
        window().panels().bringUp(QStringLiteral("eventsPanel"));
        find<QAbstractButton>("everyEvent")->setChecked(true);
        waitForRefresh();
    }
    /// Clicks the button of an action at the top of the window.
    void clickTool(const char* action) {
        for (auto* button : find<QWidget>("top")->findChildren<QToolButton*>()) {
            if (button->defaultAction() && button->defaultAction()->objectName() == QLatin1String(action))
                return QTest::mouseClick(button, Qt::LeftButton);
        }
        FAIL() << "no button for " << action;
    }
    /// Opens a menu of the menu bar, by the entry that is its title.
    QMenu* openFromBar(QAction* title) {
        QTest::mouseClick(window().menuBar(), Qt::LeftButton, {}, window().menuBar()->actionGeometry(title).center());
        return title->menu();
    }
    /// Chooses an entry from the menu bar.
    void chooseFromBar(const QString& title, const QStringList& path) {
        for (QAction* entry : window().menuBar()->actions()) {
            if (plain(*entry) != title)
                continue;
            choose(openFromBar(entry), path);
            return;
        }
        FAIL() << "no menu " << title.toStdString();
    }

private:
    std::unique_ptr<ProgramWindow> program_;
};

} // namespace raftarium
