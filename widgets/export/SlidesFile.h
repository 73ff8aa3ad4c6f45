// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"
#include "raftcore/lesson/PlayedLesson.h"
#include "widgets/export/ExportSource.h"
#include "widgets/export/VideoPlanning.h"

#include <QByteArray>
#include <QImage>

/// Exports slides: one PDF in 16:9, with an outline.
namespace raftarium {

/// The look that the slides of these moments share.
scene::SheetLook slideLook(const ExportSource& source, const std::vector<KeyMoment>& moments);
scene::Sheet slideOf(ExportSource& source, const scene::SheetLook& look, const KeyMoment& shown);

/// A title, and a slide for each key moment.
raft::Expected<QByteArray> slidesFile(ExportSource& source, const ExportSettings& settings,
                                      const ExportProgress& progress);

/// A title, and a slide for each step. Each question has one, and its answer the next.
raft::Expected<QByteArray> slidesFile(const raft::PlayedLesson& played, const ExportSettings& settings,
                                      const ExportProgress& progress);

/// A title, and the slides of each example, with all its endings.
raft::Expected<QByteArray> slidesFile(const raft::Lecture& lecture, const ExportSettings& settings,
                                      const ExportProgress& progress);

/// One screen of an example as a picture of this size. A position beyond its screens means the last.
QImage screenImage(const raft::Example& example, std::size_t position, const std::string& folder, const QSize& size);

} // namespace raftarium
