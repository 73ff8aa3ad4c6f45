// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/system/System.h"
#include "widgets/export/ExportSource.h"

#include <QByteArray>
#include <QObject>

#include <functional>

/// The WebAssembly program that pages carry. It is a file beside the desktop program and not a part of it, so that
/// script/run can open the window first and build it meanwhile.
namespace raftarium {

/// True if it is there, or is being built.
bool canExportPages();
/// What to install where it is missing, in English.
inline constexpr const char* kBrowserProgramIsMissing =
    raft::kSystem != raft::System::gnuLinux
        ? QT_TRANSLATE_NOOP("text", "To export pages, build Raftarium with -DRAFTARIUM_WEB_FROM and the folder “web” "
                                    "of a package of this version.")
        : QT_TRANSLATE_NOOP("text", "To export pages, install clang, lld, esbuild, wasi-libc, libc++-dev-wasm32 and "
                                    "libclang-rt-dev-wasm32, and build Raftarium with -DRAFTARIUM_WEB=ON.");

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
