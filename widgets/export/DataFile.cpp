// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/DataFile.h"

#include "raftcore/files/reports/EventCsv.h"
#include "raftcore/files/reports/EventJson.h"
#include "raftcore/files/reports/StateJson.h"
#include "raftcore/logs/writers/EtcdTrace.h"
#include "raftcore/logs/writers/LogWriter.h"
#include "raftcore/trace/Trace.h"
#include "widgets/export/files/StagedFiles.h"
#include "widgets/text/Catalogue.h"

#include <functional>

// The same lines as the command line prints. Only tables are for people, and so in their language.

namespace raftarium {

namespace {

/// How many events to write between checks for cancellation.
constexpr raft::EventIndex kPiece = 1'000;

using LinesOf = std::function<raft::Expected<std::string>(const raft::Event&, const raft::Cluster&)>;

/// Passes on `head`, and the lines of each event.
raft::Expected<void> putEvents(const DataRequest& request, const std::string& head, const LinesOf& linesOf) {
    const raft::EventIndex to = request.end.eventCount();
    raft::TimelineCursor cursor(request.timeline);
    bool isWanted = request.take(head);
    for (raft::EventIndex event = request.from; event < to && isWanted; ++event) {
        const raft::Event happened = cursor.event(request.timeline.branch(), event);
        const auto lines = linesOf(happened, cursor.cluster());
        if (!lines)
            return std::unexpected(lines.error());
        isWanted = request.take(*lines);
        if (event % kPiece == 0 &&
            !request.progress(static_cast<double>(event - request.from) / static_cast<double>(to - request.from)))
            return cancelled();
    }
    return {};
}

raft::Expected<void> putLog(const DataRequest& request, raft::LogStyle style) {
    raft::LogWriter writer(style);
    return putEvents(request, writer.head(), std::bind_front(&raft::LogWriter::lines, &writer));
}

raft::Expected<void> putEtcdTrace(const DataRequest& request) {
    if (request.from != 0)
        return raft::failure({},
                             QT_TRANSLATE_NOOP("text", "a trace for etcd's model has to begin where the run begins"));
    raft::EtcdTrace trace;
    return trace.head(request.timeline.history().stateAfter(0)).and_then([&](const std::string& head) {
        return putEvents(request, head, std::bind_front(&raft::EtcdTrace::lines, &trace));
    });
}

} // namespace

raft::Expected<void> makeData(const DataRequest& request, const std::string& ending, ExportContent content) {
    const raft::Cluster& end = request.end;
    const bool isTable = ending == "csv";
    if (ending == "log")
        return putLog(request, raft::LogStyle::shiviz);
    if (ending == "jsonl" && content == ExportContent::etcd)
        return putEtcdTrace(request);
    if (ending == "jsonl" && content == ExportContent::states)
        return putLog(request, raft::LogStyle::states);
    if (ending == "json") {
        const auto broken = raft::brokenIn(request.timeline, request.timeline.branch(), end.eventCount());
        request.take(raft::stateJson(end, broken) + "\n");
        return {};
    }
    if (content == ExportContent::clients) {
        request.take(isTable ? raft::requestsCsv(end, logWording()) : raft::requestsJson(end));
        return {};
    }
    const auto lineOf = [isTable, wording = logWording()](const raft::Event& event, const raft::Cluster& after) {
        return isTable ? raft::eventCsv(event, after, wording) : raft::eventJson(event, after) + "\n";
    };
    return putEvents(request, isTable ? raft::eventCsvHead() : std::string(), lineOf);
}

raft::Expected<void> writeData(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                               const QString& path, const QString& shown, const ExportProgress& progress) {
    StreamedFile file(path, shown);
    source.go(source.moment(source.to()));
    const DataRequest request{source.timeline(), source.from(), source.timeline().present(),
                              std::bind_front(&StreamedFile::add, &file), progress};
    return makeData(request, format.ending, settings.content).and_then([&file] { return file.finish(); });
}

} // namespace raftarium
