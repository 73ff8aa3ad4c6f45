// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/Startup.h"

#include "raftcore/system/System.h"

#include <QByteArray>

#include <algorithm>
#include <sys/resource.h>

namespace raftarium {

void prepareProcess() {
    if (raft::kSystem != raft::System::macos)
        return;
    // The Finder passes on a PATH without ffmpeg and Go.
    qputenv("PATH", qgetenv("PATH") + ":/opt/homebrew/bin:/usr/local/bin:/usr/local/go/bin");
    // Each live server takes four of the 256 files that may be open at first.
    if (rlimit files{}; ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = std::clamp<rlim_t>(10'240, files.rlim_cur, files.rlim_max);
        ::setrlimit(RLIMIT_NOFILE, &files);
    }
}

void prepareDrawingWithoutWindow() { qputenv("QT_QPA_PLATFORM", "offscreen"); }

} // namespace raftarium
