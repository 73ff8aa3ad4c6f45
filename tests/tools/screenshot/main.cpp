// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LiveCommands.h"
#include "app/theme/Translations.h"
#include "app/window/ProgramWindow.h"
#include "tests/Places.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/views/stage/AccessibleItems.h"
#include "widgets/views/stage/StageView.h"

#include <QClipboard>
#include <QPainter>
#include <QtTest/QtTest>
#include <QtWidgets/QtWidgets>

// Takes screenshots of the window without a screen: for the README, or to review a change.

namespace raftarium {

/// Lets the window catch up with what has changed.
static void settle() { QTest::qWait(250); }

/// Presses keys one after the other, named as in menus: "Ctrl+2", "F1", "?".
static void press(MainWindow& window, const QStringList& keys) {
    for (const QString& each : keys) {
        if (each == QLatin1String("wait")) {
            QTest::qWait(7000);
            continue;
        }
        const QKeyCombination key = QKeySequence(each)[0];
        QWidget* focused = QApplication::focusWidget();
        QTest::keyClick(focused ? focused : &window, key.key(), key.keyboardModifiers());
        settle();
    }
}

/// Numbers the parts of the window with these object names, each at its upper edge. False if one is missing.
static bool label(QPixmap& picture, const MainWindow& window, const QStringList& names) {
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::Antialiasing);
    QFont font = window.font();
    font.setPixelSize(18);
    font.setBold(true);
    painter.setFont(font);
    painter.setBrush(QColor(0xC2, 0x18, 0x5B));
    painter.setPen(QPen(Qt::white, 2));
    for (qsizetype i = 0; i < names.size(); ++i) {
        const auto* part = window.findChild<QWidget*>(names[i]);
        if (!part)
            return false;
        const int x = part->height() > 100 && part->width() > part->height() ? 10
                      : part->width() == window.width()                      ? part->width() * 54 / 100
                                                                             : part->width() * 3 / 4;
        const QRect place(part->mapTo(&window, QPoint(x, 3)), QSize(30, 30));
        painter.drawEllipse(place);
        painter.drawText(place, Qt::AlignCenter, QString::number(i + 1));
    }
    return true;
}

/// Plays as a first visit would: a command is sent, and the leader is stopped from its card. Saves each frame, under
/// `pattern` with its number in place of %1.
static bool film(MainWindow& window, const QString& pattern) {
    constexpr int kFramesPerSecond = 15;
    int frames = 0;
    bool isSaved = true;
    const auto shoot = [&](double seconds, bool moves) {
        for (int i = 0; i < seconds * kFramesPerSecond; ++i) {
            // The film has its own clock, so that it looks the same on a slow machine.
            if (moves) {
                window.player().play();
                window.player().advance(1.0 / kFramesPerSecond);
            }
            window.player().hold(&window);
            QTest::qWait(30);
            window.player().release(&window);
            isSaved = isSaved && window.grab().save(pattern.arg(frames++, 4, 10, QChar('0')));
        }
    };
    const auto leader = [&window] { return window.session().cluster().leader(); };
    const auto elect = [&] {
        while (leader() == 0)
            shoot(0.2, true);
    };
    elect();
    shoot(2, true);
    QTest::mouseClick(window.findChild<QAbstractButton*>(QStringLiteral("sendCommand")), Qt::LeftButton);
    shoot(5, true);
    auto* stage = window.findChild<StageView*>();
    QTest::mouseClick(stage, Qt::LeftButton, {}, stage->placeOf(scene::serverId(leader())).center());
    shoot(1.5, false);
    QTest::mouseClick(stage->findChild<QPushButton*>(), Qt::LeftButton);
    settle();
    window.view().select({});
    elect();
    shoot(5, true);
    return isSaved;
}

static int takePicture(const QCommandLineParser& parser) {
    const QStringList names = parser.positionalArguments();
    ProgramWindow program(raft::ClusterConfiguration::ofSize(parser.value("servers").toUInt(), 7));
    MainWindow& window = program.window();
    const QStringList size = parser.value("size").split('x');
    window.resize(size.value(0).toInt(), size.value(1).toInt());
    const bool isDark = parser.isSet("dark");
    window.workspace().appearance.choose(parser.isSet("contrast")
                                             ? isDark ? ThemeChoice::highContrastDark : ThemeChoice::highContrastLight
                                         : isDark ? ThemeChoice::dark
                                                  : ThemeChoice::light);
    window.view().setTextScale(parser.value("text").toDouble());
    window.show();
    window.activateWindow();
    settle();
    if (names.size() > 1 && !raftFileIn(names[1]).isEmpty())
        window.live().start({names[1].toStdString()}, window.session().timeline().configuration());
    else if (names.size() > 1)
        window.files().open(names[1]);
    while (window.live().isWorking())
        settle();
    window.activateWindow();
    window.player().pause();
    if (parser.isSet("event"))
        window.session().seek(parser.value("event").toULongLong());
    if (parser.isSet("film"))
        return film(window, names.value(0)) ? 0 : 1;
    if (const uint server = parser.value("select").toUInt(); server != 0)
        window.view().select(scene::serverId(server));
    for (const QString& panel : parser.values("panel"))
        window.panels().bringUp(panel);
    if (parser.isSet("big"))
        window.panels().toggleBig(window.panels().panel(parser.value("big")));
    settle();
    press(window, parser.values("key"));
    for (QAction* entry : window.findChildren<QAction*>()) {
        if (parser.isSet("menu") && entry->text().remove('&').startsWith(parser.value("menu")))
            entry->trigger();
    }
    settle();
    if (parser.isSet("paste")) {
        QGuiApplication::clipboard()->setText(parser.value("paste"));
        press(window, {"Ctrl+V", "wait"});
    }
    QWidget* shown = &window;
    for (QWidget* each : QApplication::topLevelWidgets()) {
        if (parser.isSet("of") && each->isVisible() && each->objectName() == parser.value("of"))
            shown = each;
    }
    QPixmap picture = shown->grab();
    return label(picture, window, parser.value("label").split(',', Qt::SkipEmptyParts)) && picture.save(names.value(0))
               ? 0
               : 1;
}

} // namespace raftarium

int main(int argc, char** argv) {
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", tests::screen());
    QStandardPaths::setTestModeEnabled(true);
    const QApplication application(argc, argv);
    raftarium::setLanguage(qEnvironmentVariable("LANGUAGE", "en"));
    raftarium::addBundledFonts();
    raftarium::installAccessibleItems();
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addPositionalArgument("picture", "The picture to write, a .png");
    parser.addPositionalArgument("file", "A scenario or a lab to open", "[file]");
    parser.addOptions(
        {{"event", "How many events have happened", "count"},
         {"size", "The window's size", "WxH", "1440x900"},
         {"text", "The text size, from 1 to 3", "scale", "1"},
         {"dark", "In the dark theme"},
         {"contrast", "In the theme with high contrast"},
         {"servers", "How many servers there are without a file", "count", "5"},
         {"film", "Films a first visit, into pictures with their number in place of %1"},
         {"select", "Selects a server", "number", "0"},
         {"panel", "Brings the panel with this object name up; can be repeated", "name"},
         {"big", "Gives the panel with this object name the big place", "name"},
         {"key", "Presses a key at the end, or waits until a lesson has shown what happens (wait); can be repeated",
          "key"},
         {"menu", "Chooses the menu entry whose text begins so", "text"},
         {"paste", "Pastes a text after that", "text"},
         {"label", "Numbers the parts with these object names", "name,..."},
         {"of", "Takes the window with this object name instead", "name"}});
    parser.process(application);
    return raftarium::takePicture(parser);
}
