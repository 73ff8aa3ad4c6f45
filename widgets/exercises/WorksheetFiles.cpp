// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/exercises/WorksheetFiles.h"

#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/system/Files.h"

#include "widgets/export/files/StagedFiles.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/Languages.h"

#include "widgets/export/ExportSource.h"
#include "widgets/text/JoinedText.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <filesystem>

namespace raftarium {

namespace exercises = raft::exercises;

static QJsonValue jsonOfWhole(std::uint64_t value) { return static_cast<qint64>(value); }

static QJsonArray termsAsJson(const std::vector<raft::Entry>& entries) {
    QJsonArray terms;
    for (const raft::Entry& entry : entries)
        terms.append(jsonOfWhole(entry.term));
    return terms;
}

static QJsonValue jsonOfAnswer(const exercises::Exercise& exercise) {
    const std::uint64_t choice = exercise.answer.begin()->number;
    if (exercise.id.kind == exercises::Kind::logs)
        return choice == 0;
    if (exercise.id.kind == exercises::Kind::rule)
        return std::array{"unsafe", "stuck", "harmless"}.at(choice);
    const bool isReply = exercise.id.kind == exercises::Kind::reply;
    QJsonArray list;
    for (const exercises::Pick& pick : exercise.answer) {
        if (pick.of == exercises::Pick::Of::server)
            list.append(jsonOfWhole(pick.number));
        else if (pick.of == exercises::Pick::Of::entry)
            list.append(isReply ? jsonOfWhole(pick.term)
                                : QJsonObject{{"index", jsonOfWhole(pick.number)}, {"term", jsonOfWhole(pick.term)}});
    }
    if (exercise.outcomes.empty())
        return isReply ? QJsonObject{{"success", choice == 0}, {"log", list}} : QJsonValue(list);
    const exercises::ReplyOutcome& outcome = exercise.outcomes.at(choice);
    if (exercise.asksForLog())
        return QJsonObject{
            {"success", outcome.agrees}, {"log", list}, {"commitIndex", jsonOfWhole(outcome.commitIndex)}};
    return QJsonObject{{"success", outcome.agrees},
                       {"log", termsAsJson(exercise.start.servers[1].log)},
                       {"currentTerm", jsonOfWhole(outcome.currentTerm)},
                       {"votedFor", outcome.votedFor == 0 ? QJsonValue() : jsonOfWhole(outcome.votedFor)}};
}

static QJsonObject jsonOfRequest(const raft::Message& message) {
    QJsonObject json{{"type", raft::messageKindName(message.kind())},
                     {"from", jsonOfWhole(message.from)},
                     {"to", jsonOfWhole(message.to)},
                     {"term", jsonOfWhole(message.term)}};
    if (const auto* vote = std::get_if<raft::RequestVote>(&message.body)) {
        json["lastLogIndex"] = jsonOfWhole(vote->lastLogIndex);
        json["lastLogTerm"] = jsonOfWhole(vote->lastLogTerm);
    } else if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        json["prevLogIndex"] = jsonOfWhole(append->prevLogIndex);
        json["prevLogTerm"] = jsonOfWhole(append->prevLogTerm);
        json["entries"] = termsAsJson(append->entries);
        if (append->leaderCommit != 0)
            json["leaderCommit"] = jsonOfWhole(append->leaderCommit);
    }
    return json;
}

static QJsonObject jsonOfExercise(const exercises::Exercise& exercise, std::size_t variant) {
    QJsonArray servers;
    for (const raft::StartingServer& server : exercise.start.servers) {
        QJsonObject json{{"id", jsonOfWhole(server.id)}, {"log", termsAsJson(server.log)}};
        if (server.currentTerm)
            json["currentTerm"] = jsonOfWhole(*server.currentTerm);
        if (server.votedFor != 0)
            json["votedFor"] = jsonOfWhole(server.votedFor);
        if (server.commitIndex != 0)
            json["commitIndex"] = jsonOfWhole(server.commitIndex);
        if (server.stopped)
            json["stopped"] = true;
        servers.append(json);
    }
    QJsonObject json{{"kind", exercises::kKindNames.at(static_cast<std::size_t>(exercise.id.kind))},
                     {"question", sentences({sayText(exercise.question), sayText(exercise.assumptions)})},
                     {"servers", servers},
                     {"answer", jsonOfAnswer(exercise)},
                     {"reason", sayText(exercise.reason)},
                     {"name", QString::fromStdString(exercise.id.name())},
                     {"level", jsonOfWhole(exercise.id.level)},
                     {"variant", jsonOfWhole(variant + 1)}};
    if (exercise.id.edition > 1)
        json["edition"] = jsonOfWhole(exercise.id.edition);
    if (exercise.message)
        json["message"] = jsonOfRequest(*exercise.message);
    if (!exercise.scenario.empty())
        json["scenario"] = QString::fromStdString(exercise.scenario);
    return json;
}

QByteArray worksheetJson(const exercises::Worksheet& sheet) {
    QJsonArray all;
    for (std::size_t variant = 0; variant < sheet.variants.size(); ++variant) {
        for (const exercises::Exercise& exercise : sheet.variants[variant])
            all.append(jsonOfExercise(exercise, variant));
    }
    return QJsonDocument(QJsonObject{{"exercises", all}}).toJson(QJsonDocument::Compact) + '\n';
}

static raft::Expected<QByteArray> worksheetContent(const exercises::Worksheet& sheet, const QString& path,
                                                   SheetSide side) {
    const QString ending = QFileInfo(path).suffix().toLower();
    const bool isKey = side == SheetSide::key;
    if (ending == u"pdf" && !hasFontFor(spokenLanguage()))
        return raft::failure(path.toStdString(), kChineseFontIsMissing);
    if (ending == u"pdf" || ending == u"md")
        return ending == u"pdf" ? worksheetPdf(sheet, side) : worksheetMarkdown(sheet, side);
    if (!isKey && (ending == u"xml" || ending == u"json"))
        return ending == u"xml" ? moodleQuiz(sheet) : worksheetJson(sheet);
    return raft::failure(path.toStdString(), QT_TRANSLATE_NOOP("text", "exercises cannot be written in this format"),
                         {QT_TRANSLATE_NOOP("text", "allowed: %1"), {isKey ? ".pdf, .md" : ".pdf, .md, .xml, .json"}});
}

/// Sheets and lectures have the same ending, so a slip of the hand could replace a week's work.
static bool holdsLessons(const QString& path) {
    return QFileInfo(path).isFile() && raft::isLessonText(raft::loadFile(systemName(path)).value_or(""));
}

raft::Expected<QStringList> writeWorksheet(const exercises::Worksheet& sheet, const QString& path,
                                           const QString& keyPath, const std::function<bool()>& keepRunning) {
    std::error_code ignored;
    const auto realPathOf = [&ignored](const QString& file) {
        return std::filesystem::weakly_canonical(QFileInfo(file).filesystemAbsoluteFilePath(), ignored);
    };
    if (!path.isEmpty() && !keyPath.isEmpty() && realPathOf(path) == realPathOf(keyPath))
        return raft::failure(keyPath.toStdString(), QT_TRANSLATE_NOOP("text", "the key needs a file of its own"));
    StagedFiles staged(path.isEmpty() ? keyPath : path, {});
    for (const SheetSide side : {SheetSide::questions, SheetSide::key}) {
        const QString& file = side == SheetSide::key ? keyPath : path;
        if (file.isEmpty())
            continue;
        if (holdsLessons(file))
            return raft::failure(file.toStdString(), QT_TRANSLATE_NOOP("text", "this file holds a lesson or a lecture"),
                                 QT_TRANSLATE_NOOP("text", "allowed: another name"));
        const auto written = StagedFiles(file, {})
                                 .check()
                                 .and_then([&] { return worksheetContent(sheet, file, side); })
                                 .and_then([&](const QByteArray& content) { return staged.write(file, content); });
        if (!written)
            return std::unexpected(written.error());
        if (keepRunning && !keepRunning())
            return cancelled();
    }
    return staged.deliver();
}

} // namespace raftarium
