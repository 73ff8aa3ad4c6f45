// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/Slideshow.h"
#include "widgets/export/files/StagedFiles.h"

#include <QByteArray>

/// Exports slides as they are drawn. DeckFile.h exports them with text that can be edited.
namespace raftarium {

/// One PDF, with an outline.
raft::Expected<QByteArray> slidesFile(const Slideshow& show, const ExportProgress& progress);

/// A picture or a clip for each slide; `path` names a series.
raft::Expected<void> writeEachSlide(const Slideshow& show, const QString& path, StagedFiles& staged,
                                    const ExportProgress& progress);

} // namespace raftarium
