// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/DataFile.h"

#include "raftcore/files/EventCsv.h"
#include "raftcore/files/EventJson.h"
#include "raftcore/files/StateJson.h"
#include "raftcore/files/logs/EtcdTrace.h"
#include "raftcore/files/logs/LogWriter.h"
#include "raftcore/trace/Trace.h"
#include "widgets/export/Workshop.h"

#include <functional>

// The same lines as the command line prints.

namespace raftarium {

namespace {

/// How many events to write between checks for cancellation.
constexpr raft::EventIndex kPiece = 1'000;

using LinesOf = std::function<raft::Expected<std::string>(const raft::Event&, const raft::Cluster&)>;

/// Writes `head`, and the lines of each event.
raft::Expected<void> putEvents(StreamedFile& file, ExportSource& source, const std::string& head,
                               const LinesOf& linesOf, const ExportProgress& progress) {
    const raft::Timeline& timeline = source.timeline();
    raft::TimelineCursor cursor(timeline);
    bool isGood = file.add(head);
    for (raft::EventIndex event = source.from(); event < source.to() && isGood; ++event) {
        const raft::Event happened = cursor.event(timeline.branch(), event);
        const auto lines = linesOf(happened, cursor.cluster());
        if (!lines)
            return tl::unexpected(lines.error());
        isGood = file.add(*lines);
        if (event % kPiece == 0 &&
            !progress(static_cast<double>(event - source.from()) / static_cast<double>(source.to() - source.from())))
            return cancelled();
    }
    return file.finish();
}

raft::Expected<void> putLog(StreamedFile& file, ExportSource& source, raft::LogStyle style,
                            const ExportProgress& progress) {
    raft::LogWriter writer(style);
    return putEvents(file, source, writer.head(), std::bind_front(&raft::LogWriter::lines, &writer), progress);
}

raft::Expected<void> putEtcdTrace(StreamedFile& file, ExportSource& source, const ExportProgress& progress) {
    if (source.from() != 0)
        return raft::failure({},
                             QT_TRANSLATE_NOOP("text", "a trace for etcd's model has to begin where the run begins"));
    raft::EtcdTrace trace;
    const auto head = trace.head(source.timeline().history().stateAfter(0));
    if (!head)
        return tl::unexpected(head.error());
    return putEvents(file, source, *head, std::bind_front(&raft::EtcdTrace::lines, &trace), progress);
}

} // namespace

std::string eventLine(const raft::Event& event, const raft::Cluster& after, bool isTable) {
    return isTable ? raft::eventCsv(event, after) : raft::eventJson(event, after) + "\n";
}

std::string clientLines(const raft::Cluster& end, bool isTable) {
    return isTable ? raft::requestsCsv(end) : raft::requestsJson(end);
}

raft::Expected<void> writeData(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                               const QString& path, const QString& shown, const ExportProgress& progress) {
    StreamedFile file(path, shown);
    const std::string ending = format.ending;
    source.go(source.moment(source.to()));
    const raft::Cluster& end = source.timeline().present();
    const bool isTable = ending == "csv";
    if (ending == "log")
        return putLog(file, source, raft::LogStyle::shiviz, progress);
    if (ending == "jsonl" && settings.content == ExportContent::etcd)
        return putEtcdTrace(file, source, progress);
    if (ending == "jsonl" && settings.content == ExportContent::states)
        return putLog(file, source, raft::LogStyle::states, progress);
    if (ending == "json")
        file.add(raft::stateJson(end, raft::brokenIn(source.timeline(), source.timeline().branch(), source.to())) +
                 "\n");
    else if (settings.content == ExportContent::clients)
        file.add(clientLines(end, isTable));
    else
        return putEvents(
            file, source, isTable ? raft::eventCsvHead() : std::string(),
            [isTable](const raft::Event& event, const raft::Cluster& after) {
                return eventLine(event, after, isTable);
            },
            progress);
    return file.finish();
}

} // namespace raftarium
