// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"
#include "raftcore/lesson/PlayedLesson.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/ExportSource.h"
#include "widgets/page/Page.h"

#include <QByteArray>

/// Exports web pages with a running cluster.
namespace raftarium {

/// The size of a page in a course or a post, in pixels.
inline constexpr scene::Size kPageFrame{914, 620};

/// One self-contained page: the run, the program that plays it, its fonts, and a storyboard for browsers without
/// scripting. It loads nothing from the network.
raft::Expected<QByteArray> pageFile(ExportSource& source, const ExportSettings& settings,
                                    const ExportProgress& progress);

/// The page plays the steps that a video of the run would tell.
raft::Expected<scene::PageSettings> pageSettings(ExportSource& source, const ExportSettings& settings,
                                                 const ExportProgress& progress);

/// Like `pageFile`, for a lesson: the page leads its reader through all steps. Browsers without scripting show the
/// lesson as text and pictures.
raft::Expected<QByteArray> lessonPageFile(const raft::PlayedLesson& played, const ExportSettings& settings,
                                          const ExportProgress& progress);
/// The same for a lecture, without its what-ifs.
raft::Expected<QByteArray> lecturePageFile(const raft::Lecture& lecture, const ExportSettings& settings,
                                           const ExportProgress& progress);

/// Where the page with the whole program lies. On a web server, the files that let it be installed are beside it.
enum class SiteHome : std::uint8_t { anywhere, server };

/// The whole program as one page. `program` is from `browserProgram`; `library` is what its start page offers, as JSON.
QByteArray sitePage(const BrowserProgram& program, const QByteArray& library, SiteHome home);

/// A file of resources/page.
QByteArray pageResource(const char* name);

/// Escapes text for HTML.
QByteArray htmlText(const std::string& text);

/// The run for a file that others can open: all of it, or only the part that leads to the end of the exported span.
raft::Expected<std::string> runText(ExportSource& source, bool whole);

} // namespace raftarium
