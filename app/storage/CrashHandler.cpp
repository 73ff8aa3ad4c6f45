// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/CrashHandler.h"

#include "app/storage/Settings.h"
#include "app/system/Crashes.h"
#include "app/theme/Translations.h"
#include "widgets/documents/FileDocument.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/text/FileNames.h"

#include <QApplication>
#include <QDir>
#include <QIcon>
#include <QLocale>
#include <QMessageBox>
#include <QTimer>

#include <cstdlib>
#include <cstring>

namespace raftarium {

namespace {

/// The argument that makes the program show the crash message of another process.
constexpr const char* kCrashMessage = "--last-words";

/// Without a display, exits silently: the crashed process has already printed its line on stderr.
void endQuietly(QtMsgType type, const QMessageLogContext& /*context*/, const QString& /*message*/) {
    if (type == QtFatalMsg)
        std::_Exit(1);
}

QString whatBecameOfTheWork(const QStringList& arguments) {
    const QFileInfo prefix(arguments.value(2));
    QFileInfoList copies = prefix.dir().entryInfoList({prefix.fileName() + u'*'}, QDir::Files, QDir::Time);
    copies.removeIf([](const QFileInfo& each) { return each.suffix() == u"lock" || each.suffix() == u"origin"; });
    const QFileInfo copy = copies.value(0);
    if (arguments.value(3) != u"unsaved")
        return QCoreApplication::translate("CrashHandler", "There were no unsaved changes.");
    if (!copy.isReadable())
        return QCoreApplication::translate("CrashHandler", "Your unsaved changes could not be recovered.");
    return QCoreApplication::translate(
               "CrashHandler",
               "Your work was kept as it was at %1. Raftarium will offer to recover it when you start it again.")
        .arg(QLocale().toString(copy.lastModified().time(), QLocale::ShortFormat));
}

} // namespace

void installCrashHandler(const QList<FileDocument*>& documents) {
    const auto note = [documents] {
        setUnsavedWork(
            std::ranges::any_of(documents, &FileDocument::isWorthSaving),
            std::ranges::any_of(documents, [](const FileDocument* each) { return QFile::exists(each->copy()); }));
    };
    for (const FileDocument* each : documents) {
        QObject::connect(each, &FileDocument::stateChanged, note);
        QObject::connect(each, &FileDocument::copyWritten, note);
        QObject::connect(each, &QObject::destroyed, [] { setUnsavedWork(false, false); });
    }
    note();
    restartAtCrash(kCrashMessage, systemName(FileDocument::copiesPrefix()),
                   QGuiApplication::platformName().toStdString());
}

bool isCrashMessage(int argc, char** argv) { return argc > 3 && std::strcmp(argv[1], kCrashMessage) == 0; }

QMessageBox* makeCrashMessage(const QStringList& arguments) {
    auto* words = new QMessageBox(
        QMessageBox::Critical, QStringLiteral("Raftarium"),
        arguments.value(4) == u"lack"
            ? QCoreApplication::translate("CrashHandler",
                                          "Raftarium has to quit: the system has no more memory or threads for it.")
            : QCoreApplication::translate("CrashHandler", "Raftarium has to quit because of a bug."),
        QMessageBox::Close);
    words->setAttribute(Qt::WA_DeleteOnClose);
    words->setInformativeText(whatBecameOfTheWork(arguments));
    return words;
}

int showCrashMessage(int argc, char** argv) {
    const QtMessageHandler usualHandler = qInstallMessageHandler(endQuietly);
    const QApplication application(argc, argv);
    qInstallMessageHandler(usualHandler);
    QApplication::setOrganizationName(QStringLiteral("Raftarium"));
    QApplication::setApplicationName(QStringLiteral("Raftarium"));
    QApplication::setWindowIcon(QIcon(QStringLiteral(":/icons/raftarium.svg")));
    addBundledFonts();
    // The package for Windows has no native style.
    QApplication::setStyle(QStringLiteral("Fusion"));
    QApplication::setFont(widgetFont({13, scene::Weight::regular}));
    setLegibleLanguage(Settings().language());
    QMessageBox* words = makeCrashMessage(QApplication::arguments());
    words->show();
    words->raise();
    words->activateWindow();
    // By then the message is on the screen.
    QTimer::singleShot(200, words, releaseCrashedProcess);
    return QApplication::exec();
}

} // namespace raftarium
