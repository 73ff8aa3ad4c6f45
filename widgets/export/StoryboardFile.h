// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

#include <QByteArray>

/// Exports a run as a storyboard on paper.
namespace raftarium {

scene::SheetLook boardLook(const ExportSettings& settings);

/// A PDF with a title page and a picture for each key moment, or for each notable event if requested. The run is
/// attached, so that the program can open the storyboard.
raft::Expected<QByteArray> storyboardFile(ExportSource& source, const ExportSettings& settings,
                                          const ExportProgress& progress);

} // namespace raftarium
