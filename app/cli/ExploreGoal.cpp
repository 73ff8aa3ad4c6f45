// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExploreGoal.h"

#include "raftcore/explore/logtable/WrittenLogs.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/history/Conditions.h"
#include "raftcore/values/Letters.h"
#include "widgets/text/Duration.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

// Logs in JSON are read as their text, so they have the same rules and the same errors.

namespace raftarium::exploring {

namespace {

namespace goal = raft::explore::goal;
using raft::explore::Goal;

std::string inQuotes(const QString& text) { return "\"" + raft::shortened(text.toStdString(), 60) + "\""; }

std::unexpected<raft::Error> badGoal(const std::string& problem, const std::string& allowed) {
    return raft::failure("--until", raft::Text("%1", {problem}), raft::Text("allowed: %1", {allowed}));
}

/// A server by its name, or by the number in its label. A new cluster has no names, so any other label will do, too.
raft::Expected<raft::ServerId> serverOf(const raft::explore::WrittenLog& log, const raft::Cluster& cluster,
                                        bool usesNames) {
    std::vector<std::string> names;
    for (const raft::Host& host : cluster.hosts()) {
        names.push_back(cluster.nameOf(host.id()));
        const std::string number = raft::number(host.id());
        if (usesNames &&
            (names.back() == log.name || (!log.isNumbered && (log.name == "S" + number || log.name == number))))
            return host.id();
    }
    if ((log.isNumbered || !usesNames) && cluster.findHost(log.server))
        return log.server;
    return badGoal("there is no server " + inQuotes(QString::fromStdString(log.name)), raft::listOf(names));
}

raft::Expected<Goal> goalOfLogs(const QString& text, const raft::Cluster& cluster, raft::explore::TableNotes& notes) {
    const auto written = raft::explore::readLogs(text.toStdString());
    if (!written) {
        const raft::Error& error = written.error();
        return badGoal(raft::Error{error.where, error.problem, {}}.message(),
                       "logs such as 'S1=1,1,2 S2=1,?,* S3=', where ? is any term and * any further entries");
    }
    const auto& servers = cluster.configuration().servers;
    const bool usesNames =
        std::any_of(servers.begin(), servers.end(), [](const auto& each) { return !each.name.empty(); });
    goal::Logs wanted;
    raft::ServerSet seen;
    for (const raft::explore::WrittenLog& log : written->logs) {
        const auto server = serverOf(log, cluster, usesNames);
        if (!server)
            return std::unexpected(server.error());
        if (!seen.insert(*server))
            return badGoal(cluster.nameOf(*server) + " has two logs", "one log per server");
        wanted.logs.push_back({*server, log.terms, log.isOpen});
    }
    notes = written->notes;
    return wanted;
}

/// An item of a log in JSON, as the notation in words has it.
QString wordOfEntry(const QJsonValue& entry) {
    if (entry.isNull())
        return QStringLiteral("?");
    if (entry.isString())
        return entry.toString();
    return QString::fromUtf8(QJsonDocument(QJsonArray{entry}).toJson(QJsonDocument::Compact).mid(1).chopped(1));
}

raft::Expected<Goal> goalOfLogsInJson(const QJsonObject& object, const raft::Cluster& cluster) {
    const char* const form = R"({"logs": {"1": [1, 1, 2], "2": [1, "?", "*"]}})";
    const QJsonObject logs = object.value(u"logs").toObject();
    if (object.size() > 1)
        return badGoal("logs cannot be combined with other fields", form);
    if (logs.isEmpty())
        return badGoal("/logs: no server is named", form);
    QString written;
    for (const QString& name : logs.keys()) {
        if (!logs.value(name).isArray())
            return badGoal("/logs/" + raft::pointerPart(name.toStdString()) + ": this is not a list", form);
        const QJsonArray items = logs.value(name).toArray();
        QStringList entries;
        for (qsizetype i = 0; i < items.size(); ++i)
            entries << wordOfEntry(items.at(i));
        written += name + u'=' + entries.join(u',') + u'\n';
    }
    raft::explore::TableNotes notes;
    return goalOfLogs(written, cluster, notes);
}

raft::Expected<Goal> goalOfJson(const QString& text, const raft::Cluster& cluster) {
    if (const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object(); object.contains(u"logs"))
        return goalOfLogsInJson(object, cluster);
    const auto moment = raft::readMoment(text.toStdString());
    if (!moment) {
        const raft::Error& error = moment.error();
        return raft::failure(error.where.empty() ? "--until" : "--until: " + error.where, error.problem, error.allowed);
    }
    const auto* condition = std::get_if<raft::Condition>(&*moment);
    if (!condition)
        return badGoal(inQuotes(text) + " is a moment, not a condition", goalForms());
    for (const raft::ServerId id : raft::explore::serversOf(*condition)) {
        if (!cluster.findHost(id))
            return badGoal("there is no server " + raft::number(id), raft::listOf(cluster.servers()));
    }
    return *condition;
}

/// Tables can have arrows, and rules of equals signs. "S1.term=2" is a mistyped expression, not a log.
bool looksLikeExpression(const QString& text) {
    return !text.startsWith(u'{') &&
           text.contains(
               QRegularExpression(QStringLiteral(R"([\w)\]"] *(==|!=|<=?|>=?)(?![=>])|S\d+\.(?!log)[a-z]\w* *=)"))) &&
           (raft::parseExpression(text.simplified().toStdString()) || !text.contains(u'\n'));
}

raft::Expected<Goal> goalOfExpression(const QString& text, const raft::Cluster& cluster) {
    // Challenges write a broken promise this way.
    const QString dense = text.simplified().remove(u' ');
    if (dense == u"broken!=null")
        return goal::Broken{};
    for (std::size_t i = 0; i < raft::kProperties; ++i) {
        const auto property = static_cast<raft::Property>(i);
        if (dense.toStdString() == "broken==\"" + std::string(raft::propertyText(property).id) + '"')
            return goal::Broken{property};
    }
    auto formula = raft::explore::Formula::read(text.simplified().toStdString(), cluster);
    if (!formula)
        return raft::failure("--until", formula.error().problem, formula.error().allowed);
    return raft::Shared(std::move(*formula));
}

std::string wordsOfLog(const goal::PartialLog& log, const raft::Cluster& cluster) {
    std::vector<std::string> entries;
    entries.reserve(log.terms.size() + 1);
    for (const raft::Term term : log.terms)
        entries.push_back(term == 0 ? "?" : raft::number(term));
    if (log.isOpen)
        entries.emplace_back("*");
    return cluster.nameOf(log.server) + " holds [" + raft::listOf(entries) + "]";
}

} // namespace

bool looksLikeLogs(const std::string& text) {
    const QString written = QString::fromStdString(text).trimmed();
    // No condition has a list, and a single word or number is more likely a mistyped promise or time.
    const QRegularExpression form(written.startsWith(u'{') ? QStringLiteral(R"(\A\{\s*"(?!logs")[^"]*"\s*:\s*\[)")
                                                           : QStringLiteral(R"([=:：\[\n]|\d[\s,;|/]+\d)"));
    return written.contains(form) && !looksLikeExpression(written);
}

bool meansStuck(const std::string& text) { return QString::fromStdString(text).trimmed().toLower() == u"stuck"; }

std::vector<std::string> goalNames() {
    std::vector<std::string> names{"broken", "stuck"};
    for (std::size_t i = 0; i < raft::kProperties; ++i)
        names.emplace_back(raft::propertyText(static_cast<raft::Property>(i)).id);
    return names;
}

std::string goalForms() {
    return raft::listOf(goalNames()) + R"(, a condition of files such as '{"server":2,"role":"leader"}', )" +
           "an expression of lessons such as 'S1.commitIndex>S2.last', "
           "logs such as 'S1=1,1,2 S2=1,?,*', or a time such as 2s";
}

raft::Expected<Goal> readGoal(const std::string& text, const raft::Cluster& cluster, raft::explore::TableNotes& notes) {
    const QString written = QString::fromStdString(text).trimmed();
    const std::string word = written.toLower().toStdString();
    if (word == "broken" || meansStuck(text))
        return goal::Broken{};
    for (std::size_t i = 0; i < raft::kProperties; ++i) {
        if (word == raft::propertyText(static_cast<raft::Property>(i)).id)
            return goal::Broken{static_cast<raft::Property>(i)};
    }
    // As with `simulate`, a time counts from the start of the run.
    if (const auto time = parseDuration(word))
        return raft::Condition(raft::condition::Elapsed{std::max<raft::Time>(0, *time - cluster.now())});
    if (looksLikeExpression(written))
        return goalOfExpression(written, cluster);
    if (written.startsWith(u'{') && !looksLikeLogs(text))
        return goalOfJson(written, cluster);
    if (looksLikeLogs(text))
        return goalOfLogs(QString::fromStdString(text), cluster, notes);
    return badGoal(inQuotes(written), goalForms());
}

std::string statementOf(const Goal& wanted, const raft::Cluster& cluster) {
    if (const auto* broken = std::get_if<goal::Broken>(&wanted))
        return std::string(broken->property ? raft::propertyText(*broken->property).title : "a promise of Raft") +
               " is broken";
    if (const auto* condition = std::get_if<raft::Condition>(&wanted))
        return raft::describe(*condition, cluster).english();
    if (const auto* formula = raft::explore::formulaOf(wanted))
        return formula->text();
    std::vector<std::string> logs;
    for (const goal::PartialLog& log : std::get<goal::Logs>(wanted).logs)
        logs.push_back(wordsOfLog(log, cluster));
    return raft::listOf(logs, " and ");
}

} // namespace raftarium::exploring
