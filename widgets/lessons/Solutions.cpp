// SPDX-License-Identifier: GPL-3.0-or-later
// The file's `view` says where the task began and where it was solved.
#include "widgets/lessons/Solutions.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/system/Files.h"
#include "widgets/text/FileNames.h"

#include <QDir>
#include <QJsonDocument>
#include <QStandardPaths>

namespace raftarium {

QString solutionPath(const LessonSource& source, const raft::LessonStop& stop) {
    if (source.key.isEmpty() || !stop.lesson->lesson.parts[stop.part].steps[stop.step].goal)
        return {};
    // The key of a lesson of the course also has the questions that are asked again.
    const std::string origin = source.number != 0
                                   ? "course"
                                   : raft::hexadecimal(raft::hashOf(QJsonDocument(source.key).toJson().toStdString()));
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) +
           QStringLiteral("/solved/%1-%2-%3-%4.raft")
               .arg(QString::fromStdString(origin))
               .arg(stop.lesson->lesson.number)
               .arg(stop.part + 1)
               .arg(stop.step + 1);
}

static QString startOfTask(const raft::Timeline& timeline, raft::EventIndex begin) {
    return QString::fromStdString(raft::hexadecimal(timeline.history(raft::kMainBranch).stateAfter(begin).hash()));
}

raft::Expected<void> keepSolution(const QString& path, const raft::Timeline& timeline, raft::EventIndex begin) {
    raft::Scenario run = raft::recordingOf(timeline);
    const QJsonObject task{
        {QStringLiteral("start"), startOfTask(timeline, begin)},
        {QStringLiteral("branch"), QString::fromStdString(timeline.tree().nameOf(timeline.branch()))},
        {QStringLiteral("event"), static_cast<qint64>(timeline.moment().events)},
        {QStringLiteral("time"), static_cast<qint64>(timeline.moment().time)}};
    run.view = QJsonDocument(QJsonObject{{QStringLiteral("task"), task}}).toJson(QJsonDocument::Compact).toStdString();
    QDir().mkpath(QFileInfo(path).path());
    return raft::writeRecording(run).and_then(
        [&path](const std::string& text) { return raft::saveFile(systemName(path), text); });
}

std::optional<Solution> keptSolution(const QString& path, const raft::Timeline& timeline, raft::EventIndex begin) {
    auto run = raft::readScenario(raft::loadFile(systemName(path)).value_or(""));
    if (!run)
        return std::nullopt;
    const QJsonValue task = QJsonDocument::fromJson(QByteArray::fromStdString(std::exchange(run->view, {})))[u"task"];
    const auto events = static_cast<raft::EventIndex>(task[u"event"].toInteger());
    if (task[u"start"] != startOfTask(timeline, begin) || events > raft::maximumEvents(run->cluster))
        return std::nullopt;
    return Solution{std::move(*run), task[u"branch"].toString().toStdString(), events, task[u"time"].toInteger()};
}

} // namespace raftarium
