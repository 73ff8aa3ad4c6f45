// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/CrashHandler.h"
#include "app/system/Crashes.h"
#include "app/window/MainWindow.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "widgets/paint/PictureFont.h"

#include <QApplication>
#include <QFile>
#include <QMessageBox>
#include <QTimer>

#include <csignal>
#include <cstdio>

// A window that edits and saves endlessly, to be killed at any moment: victim FILE. With a second argument, it ends by
// itself once unsaved work has been copied: by a failed "assertion", or by a "signal".

/// Prints what the user would read.
static int printCrashMessage(const QStringList& arguments) {
    const QMessageBox* words = raftarium::makeCrashMessage(arguments);
    std::printf("%s\n%s\n", qUtf8Printable(words->text()), qUtf8Printable(words->informativeText()));
    return 0;
}

int main(int argc, char** argv) {
    const bool isLast = raftarium::isCrashMessage(argc, argv);
    if (!isLast)
        raftarium::catchCrashes();
    const QApplication application(argc, argv);
    if (isLast)
        return printCrashMessage(QApplication::arguments());
    QApplication::setOrganizationName(QStringLiteral("Raftarium"));
    QApplication::setApplicationName(QStringLiteral("Raftarium"));
    raftarium::addBundledFonts();
    raftarium::Workspace workspace(raft::ClusterConfiguration::ofSize(5, 7));
    raftarium::MainWindow window(workspace);
    window.document().setCopyDelay(1);
    raftarium::installCrashHandler(workspace.documents());
    window.show();
    raftarium::Session& session = window.session();
    session.seekTime(1'000'000, 1000);
    const QString path = application.arguments().value(1);
    int done = 0;
    QTimer work;
    QObject::connect(&work, &QTimer::timeout, &window, [&] {
        session.seek(session.events() + 7);
        session.act(raft::action::Submit{raft::Command{raft::CommandKind::set, "x", "1", {}}, 0});
        if (++done % 3 == 1)
            window.document().save(path);
        session.setBookmark(QStringLiteral("not saved yet"));
        const QString end = application.arguments().value(2);
        if (end.isEmpty() || !QFile::exists(window.document().copy()))
            return;
        RAFT_ASSERT(end != u"assertion");
        std::raise(SIGSEGV);
    });
    work.start(25);
    return QApplication::exec();
}
