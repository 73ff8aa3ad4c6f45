// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/WindowCommand.h"

#include "app/cli/ScenarioInput.h"
#include "app/commands/LiveCommands.h"
#include "app/storage/CrashHandler.h"
#include "app/storage/Settings.h"
#include "app/theme/Translations.h"
#include "app/window/MissingFont.h"
#include "app/window/Pages.h"
#include "app/window/ProgramWindow.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QApplication>
#include <QIcon>
#include <QProcess>

#include <cstdio>
#include <cstdlib>

// Creates the application object and sets up what the first window needs.

namespace raftarium {

/// The file to open. The message handler below needs it if no window is possible.
static QString awaitedFile;

/// Replaces Qt's message handler while the application is created. Without a display, Qt prints several lines and
/// aborts. This prints one line that says what to do, or what is wrong with the file, which would not be reported
/// otherwise.
static void reportNoDisplay(QtMsgType type, const QMessageLogContext&, const QString&) {
    if (type != QtFatalMsg)
        return;
    if (const auto content = loadContent(awaitedFile); !awaitedFile.isEmpty() && !content)
        printErrors(awaitedFile, content.error());
    else
        std::fputs("raftarium: there is no display to open a window on; start it on a desktop, or use "
                   "\"raftarium simulate\", which needs none\n",
                   stderr);
    std::_Exit(2);
}

void startWith(MainWindow& window, const WindowArguments& arguments) {
    if (FileDocument::leftBehind().contains(arguments.files.value(0)))
        return window.files().recover(arguments.files.constFirst());
    if (!arguments.program.empty())
        window.live().start(arguments.program, arguments.configuration);
    else if (const QString name = shippedInPlaceOf(arguments.files.value(0)); !name.isEmpty())
        window.pages().openShipped(name);
    else if (!arguments.files.isEmpty())
        window.files().openAll(arguments.files);
    else if (!arguments.welcomes)
        window.player().play();
    else if (!window.lecturing().resume() && !window.learning().resume())
        window.playFreeCluster();
    window.files().offerRecovery();
}

int openWindow(const WindowArguments& arguments, int& argc, char** argv) {
    awaitedFile = arguments.files.value(0);
    const QtMessageHandler usual = qInstallMessageHandler(reportNoDisplay);
    const QApplication application(argc, argv);
    qInstallMessageHandler(usual);
    QApplication::setOrganizationName(QStringLiteral("Raftarium"));
    QApplication::setApplicationName(QStringLiteral("Raftarium"));
    QApplication::setApplicationVersion(QStringLiteral(RAFTARIUM_VERSION));
    QApplication::setDesktopFileName(QStringLiteral("org.raftarium.Raftarium"));
    QApplication::setWindowIcon(QIcon(QStringLiteral(":/icons/raftarium.svg")));
    addBundledFonts();
    installAccessibleItems();
    const bool isLegible = setLegibleLanguage(Settings().language());
    const ProgramWindow program(arguments.configuration);
    installCrashHandler(program.window().workspace().documents());
    program.window().workspace().openInNewWindow = [](const QString& path) {
        return QProcess::startDetached(QApplication::applicationFilePath(), {path});
    };
    program.window().restore();
    program.window().show();
    startWith(program.window(), arguments);
    if (!isLegible)
        tellOfMissingFont(program.window());
    return QApplication::exec();
}

} // namespace raftarium
