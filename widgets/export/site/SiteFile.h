// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

#include <QStringList>

/// Writes the whole program as web pages.
namespace raftarium {

/// Writes into a folder, creating it if needed: `raftarium.html`, a self-contained page with the program, all lessons
/// and all scenarios; and the folder `raftarium-site`, the same for a web server, where each lesson and scenario has
/// its own URL, and the page can be installed. Returns the files, the page first.
raft::Expected<QStringList> writeSite(const QString& folder, const ExportProgress& progress);

} // namespace raftarium
