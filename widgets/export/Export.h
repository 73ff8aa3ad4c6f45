// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"
#include "raftcore/lesson/PlayedLesson.h"
#include "widgets/export/ExportSource.h"

#include <QStringList>

/// Exports a run as any kind of file. No export has the presenter's notes.
namespace raftarium {

/// Writes the run to `path`, whose extension decides the format; "%d" in the name of a picture stands for its number in
/// a series. Returns the paths of the written files. If the export fails or is cancelled, it leaves nothing behind, and
/// existing files stay.
raft::Expected<QStringList> exportRun(const raft::Scenario& scenario, const ExportSettings& settings,
                                      const QString& path, const ExportProgress& progress);

/// The same for a lesson, which becomes a page, slides or a video.
raft::Expected<QStringList> exportLesson(const raft::PlayedLesson& lesson, const ExportSettings& settings,
                                         const QString& path, const ExportProgress& progress);

/// The same for a lecture, without its what-ifs.
raft::Expected<QStringList> exportLecture(raft::Lecture lecture, const ExportSettings& settings, const QString& path,
                                          const ExportProgress& progress);

} // namespace raftarium
