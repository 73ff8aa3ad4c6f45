// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/Slideshow.h"

#include <QStringList>

/// Exports a run, a lesson or a lecture as any kind of file.
namespace raftarium {

/// Writes to `path`, whose extension decides the format; "%d" in the name of a picture or a video stands for its number
/// in a series. Returns the paths of the written files. If the export fails or is cancelled, it leaves nothing behind,
/// and existing files stay.
raft::Expected<QStringList> exportTo(ExportSubject subject, const ExportSettings& settings, const QString& path,
                                     const ExportProgress& progress);

/// The first step of that, which a preview takes too: checks the settings, gives the subject their title, and removes
/// the presenter's notes unless a deck is to have them.
raft::Expected<void> prepareExport(ExportSubject& subject, const ExportSettings& settings, const QString& path);

/// Whether the files show a `Slideshow`. The path must have a format.
bool showsSlides(const ExportSubject& subject, const ExportSettings& settings, const QString& path);

/// The subject must not be a run.
raft::Lecture asLecture(const ExportSubject& subject);

/// Whether a run is exported as its story. The reader of a page can go on alone, so a page does not count.
bool tellsStory(const ExportSettings& settings, const QString& path);

} // namespace raftarium
