// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/Slideshow.h"

/// Exports slides as a PowerPoint file. Titles and captions are text there, and only the stage is drawn.
namespace raftarium {

/// Writes to `path`, and uses other names that begin with it for a while. Errors refer to the file as `shown`.
raft::Expected<void> writeDeck(const Slideshow& show, const QString& path, const QString& shown,
                               const ExportProgress& progress);

} // namespace raftarium
