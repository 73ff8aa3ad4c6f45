// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

/// The run as data for other programs.
namespace raftarium {

/// A part of the present branch, and where its text goes.
struct DataRequest {
    const raft::Timeline& timeline;
    raft::EventIndex from;
    /// The cluster after the last event.
    const raft::Cluster& end;
    /// Gets the text piece by piece; returns false if it wants no more.
    std::function<bool(std::string_view)> take;
    ExportProgress progress = [](double) { return true; };
};

/// Makes a table ("csv"), an object per line ("jsonl"), a log for ShiViz ("log"), or the final state ("json"). Uses
/// little memory, however long the run is.
raft::Expected<void> makeData(const DataRequest& request, const std::string& ending, ExportContent content);

/// Writes that text to `path`; messages refer to the file as `shown`.
raft::Expected<void> writeData(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                               const QString& path, const QString& shown, const ExportProgress& progress);

} // namespace raftarium
