// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"
#include "widgets/export/VideoPlanning.h"

#include <QByteArray>

/// The texts of a video with their times.
namespace raftarium {

/// A WebVTT file.
QByteArray subtitlesOf(const Clips& clips, int rate);

/// A chapter for each caption or text of the story, in ffmpeg's format for metadata.
QByteArray chaptersOf(const Clips& clips, int rate);

} // namespace raftarium
