// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

/// The run as data for other programs.
namespace raftarium {

/// One event as a line of a table, or as a JSON object; `after` is the cluster after it.
std::string eventLine(const raft::Event& event, const raft::Cluster& after, bool isTable);

/// The clients' requests so far and their outcomes, one line per request.
std::string clientLines(const raft::Cluster& end, bool isTable);

/// Writes a table ("csv"), an object per line ("jsonl"), a log for ShiViz ("log"), or the final state ("json") to
/// `path`; messages refer to the file as `shown`. Uses little memory, however long the run is.
raft::Expected<void> writeData(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                               const QString& path, const QString& shown, const ExportProgress& progress);

} // namespace raftarium
