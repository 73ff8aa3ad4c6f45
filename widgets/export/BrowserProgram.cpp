// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/BrowserProgram.h"

#include "raftcore/system/FolderLock.h"
#include "raftcore/system/System.h"
#include "widgets/text/FileNames.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QThread>

// script/build locks the program's folder while it builds there.

namespace raftarium {

namespace {

constexpr int kBuildPollMilliseconds = 50;

/// A build folder has the same layout as an installation.
QString browserProgramFolder() {
    const char* place = raft::kSystem == raft::System::windows ? "/web"
                        : raft::kSystem == raft::System::macos ? "/../Resources/web"
                                                               : "/../share/raftarium/web";
    return qEnvironmentVariable("RAFTARIUM_WEB_FOLDER", QCoreApplication::applicationDirPath() + QLatin1String(place));
}

QString browserProgramPath() { return browserProgramFolder() + QStringLiteral("/program.wasm.gz"); }

raft::Text whyBrowserProgramIsMissing() {
    // cmake/BuildWeb.cmake.in keeps this file until a build succeeds.
    if (const QFileInfo log(browserProgramFolder() + QStringLiteral("/failure.log")); log.exists()) {
        return raft::Text(QT_TRANSLATE_NOOP("text", "Pages cannot be exported, because building the program for them "
                                                    "failed. The file %1 says why."),
                          {log.canonicalFilePath().toStdString()});
    }
    if (raft::kSystem != raft::System::gnuLinux) {
        return QT_TRANSLATE_NOOP("text", "To export pages, build Raftarium with -DRAFTARIUM_WEB_FROM and the folder "
                                         "“web” of a package of this version.");
    }
    return QT_TRANSLATE_NOOP("text", "To export pages, install clang, lld, esbuild and the WASI libraries for C and "
                                     "C++, and build Raftarium again. “Installing” in the manual names the packages.");
}

} // namespace

bool isBrowserProgramBeingBuilt() { return raft::isFolderLocked(systemName(browserProgramFolder())); }

raft::Expected<void> checkBrowserProgram() {
    if (isBrowserProgramBeingBuilt() || QFile::exists(browserProgramPath()))
        return {};
    return raft::failure({}, whyBrowserProgramIsMissing());
}

raft::Expected<BrowserProgram> browserProgram(const char* kindOfPage, const ExportProgress& progress) {
    while (isBrowserProgramBeingBuilt()) {
        if (!progress(0))
            return cancelled();
        QThread::msleep(kBuildPollMilliseconds);
    }
    QFile file(browserProgramPath());
    QFile script(QStringLiteral("%1/scripts/%2-page.js").arg(browserProgramFolder(), QLatin1String(kindOfPage)));
    if (!file.open(QIODevice::ReadOnly) || !script.open(QIODevice::ReadOnly))
        return raft::failure({}, whyBrowserProgramIsMissing());
    return BrowserProgram{file.readAll(), script.readAll()};
}

} // namespace raftarium
