// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

#include <QByteArray>
#include <QObject>

#include <functional>

/// The WebAssembly program that pages carry. It is a file beside the desktop program and not a part of it, so that
/// script/run can open the window first and build it meanwhile.
namespace raftarium {

/// Says what to do if it is neither there nor being built.
raft::Expected<void> checkBrowserProgram();

bool isBrowserProgramBeingBuilt();
inline constexpr const char* kBrowserProgramIsBeingBuilt =
    QT_TRANSLATE_NOOP("text", "The program for pages is still being built. The export waits for it, which can take a "
                              "few minutes.");

struct BrowserProgram {
    /// WebAssembly, packed with gzip.
    QByteArray code;
    QByteArray script;
};

/// The program with the script for a "run", a "lesson" or the "site". Waits while it is being built, unless `progress`
/// cancels.
raft::Expected<BrowserProgram> browserProgram(const char* kindOfPage, const ExportProgress& progress);

} // namespace raftarium
