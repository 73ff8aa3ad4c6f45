// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"
#include "widgets/export/VideoPlanning.h"

/// Exports runs as videos.
namespace raftarium {

/// Whether videos can be made here: `ffmpeg` encodes them.
bool canEncode();
/// Instructions for the user on how to enable video export.
QString howToEncode();
/// The same for a deck, which can do without.
QString whyNoClips();

/// Paints the video frame by frame and encodes it to `path`; errors refer to the file as `shown`.
raft::Expected<void> writeVideo(const Clips& clips, const ExportSettings& settings, const ExportFormat& format,
                                const QString& path, const QString& shown, const ExportProgress& progress);

/// The same for the clip of one step, which has no chapters and plays once, also as a GIF.
raft::Expected<void> writeClip(const Film& film, const ExportSettings& settings, const ExportFormat& format,
                               const QString& path, const QString& shown, const ExportProgress& progress);

} // namespace raftarium
