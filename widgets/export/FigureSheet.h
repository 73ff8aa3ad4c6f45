// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/PictureFile.h"

/// Puts together what a picture file shows.
namespace raftarium {

/// One moment, with a legend below it if that is wanted.
scene::Sheet figureOf(ExportSource& source, const ExportSettings& settings, const PictureLayout& layout,
                      const raft::Moment& moment);

/// The same for the steps, as panels (a), (b) and so on. It is as wide as `layout`, and has a hit shape for each panel.
raft::Expected<scene::Sheet> panelsOf(ExportSource& source, const ExportSettings& settings, const PictureLayout& layout,
                                      const ExportProgress& progress);

/// The form with the height that this sheet needs.
PictureForm fittedTo(PictureForm form, const scene::Sheet& sheet);

} // namespace raftarium
