// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/exercises/WorksheetFiles.h"

#include "widgets/export/StagedFiles.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/Languages.h"

#include "widgets/text/JoinedText.h"

#include <QFileInfo>
#include <filesystem>
#include <nlohmann/json.hpp>

namespace raftarium {

namespace exercises = raft::exercises;
using nlohmann::ordered_json;

static ordered_json jsonOfAnswer(const exercises::Exercise& exercise) {
    const std::uint64_t choice = exercise.answer.begin()->number;
    if (exercise.id.kind == exercises::Kind::logs)
        return choice == 0;
    if (exercise.id.kind == exercises::Kind::rule)
        return std::array{"unsafe", "stuck", "harmless"}.at(choice);
    const bool isReply = exercise.id.kind == exercises::Kind::reply;
    ordered_json list = ordered_json::array();
    for (const exercises::Pick& pick : exercise.answer) {
        if (pick.of == exercises::Pick::Of::server)
            list.push_back(pick.number);
        else if (pick.of == exercises::Pick::Of::entry)
            list.push_back(isReply ? ordered_json(pick.term)
                                   : ordered_json{{"index", pick.number}, {"term", pick.term}});
    }
    return isReply ? ordered_json{{"success", choice == 0}, {"log", list}} : list;
}

static ordered_json termsAsJson(const std::vector<raft::Entry>& entries) {
    ordered_json terms = ordered_json::array();
    for (const raft::Entry& entry : entries)
        terms.push_back(entry.term);
    return terms;
}

static ordered_json jsonOfRequest(const raft::Message& message) {
    ordered_json json{{"type", raft::messageKindName(message.kind())},
                      {"from", message.from},
                      {"to", message.to},
                      {"term", message.term}};
    if (const auto* vote = std::get_if<raft::RequestVote>(&message.body))
        json.update({{"lastLogIndex", vote->lastLogIndex}, {"lastLogTerm", vote->lastLogTerm}});
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body))
        json.update({{"prevLogIndex", append->prevLogIndex},
                     {"prevLogTerm", append->prevLogTerm},
                     {"entries", termsAsJson(append->entries)}});
    return json;
}

static ordered_json jsonOfExercise(const exercises::Exercise& exercise, std::size_t variant) {
    ordered_json servers = ordered_json::array();
    for (const raft::StartingServer& server : exercise.start.servers) {
        ordered_json& json = servers.emplace_back(ordered_json{{"id", server.id}, {"log", termsAsJson(server.log)}});
        if (server.currentTerm)
            json["currentTerm"] = *server.currentTerm;
        if (server.votedFor != 0)
            json["votedFor"] = server.votedFor;
        if (server.stopped)
            json["stopped"] = true;
    }
    ordered_json json{
        {"kind", exercises::kKindNames.at(static_cast<std::size_t>(exercise.id.kind))},
        {"question", sentences({sayText(exercise.question), sayText(exercise.assumptions)}).toStdString()},
        {"servers", servers},
        {"answer", jsonOfAnswer(exercise)},
        {"reason", sayText(exercise.reason).toStdString()},
        {"name", exercise.id.name()},
        {"level", exercise.id.level},
        {"variant", variant + 1}};
    if (exercise.message)
        json["message"] = jsonOfRequest(*exercise.message);
    if (!exercise.scenario.empty())
        json["scenario"] = exercise.scenario;
    return json;
}

QByteArray worksheetJson(const exercises::Worksheet& sheet) {
    ordered_json all = ordered_json::array();
    for (std::size_t variant = 0; variant < sheet.size(); ++variant) {
        for (const exercises::Exercise& exercise : sheet[variant])
            all.push_back(jsonOfExercise(exercise, variant));
    }
    return QByteArray::fromStdString(ordered_json{{"exercises", all}}.dump() + "\n");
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

raft::Expected<QStringList> writeWorksheet(const exercises::Worksheet& sheet, const QString& path,
                                           const QString& keyPath) {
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
        const auto written = StagedFiles(file, {})
                                 .check()
                                 .and_then([&] { return worksheetContent(sheet, file, side); })
                                 .and_then([&](const QByteArray& content) { return staged.write(file, content); });
        if (!written)
            return tl::unexpected(written.error());
    }
    return staged.deliver();
}

} // namespace raftarium
