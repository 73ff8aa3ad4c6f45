// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/BrowserProgram.h"

#include "raftcore/system/FolderLock.h"
#include "raftcore/system/System.h"
#include "widgets/text/FileNames.h"

#include <QCoreApplication>
#include <QFile>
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

} // namespace

bool isBrowserProgramBeingBuilt() { return raft::isFolderLocked(systemName(browserProgramFolder())); }

bool canExportPages() { return isBrowserProgramBeingBuilt() || QFile::exists(browserProgramPath()); }

raft::Expected<BrowserProgram> browserProgram(const char* kindOfPage, const ExportProgress& progress) {
    while (isBrowserProgramBeingBuilt()) {
        if (!progress(0))
            return cancelled();
        QThread::msleep(kBuildPollMilliseconds);
    }
    QFile file(browserProgramPath());
    QFile script(QStringLiteral("%1/scripts/%2-page.js").arg(browserProgramFolder(), QLatin1String(kindOfPage)));
    if (!file.open(QIODevice::ReadOnly) || !script.open(QIODevice::ReadOnly))
        return raft::failure({}, kBrowserProgramIsMissing);
    return BrowserProgram{file.readAll(), script.readAll()};
}

} // namespace raftarium
