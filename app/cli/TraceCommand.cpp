// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/TraceCommand.h"

#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "raftcore/loading/LogFiles.h"
#include "raftcore/simulation/actions/Observation.h"
#include "raftcore/system/Files.h"
#include "raftcore/trace/LogVerdict.h"
#include "widgets/jobs/Junit.h"
#include "widgets/text/FileNames.h"

#include <QJsonArray>

#include <algorithm>

// Checks logs from the command line; reports use the log's own names.

namespace raftarium {

namespace {

struct Judged {
    const raft::LogRun& run;
    raft::LogVerdict verdict;
};

QString idOf(const raft::WrongStep& wrong) {
    return QString::fromLatin1(wrong.rule ? ruleText(*wrong.rule).id : propertyText(*wrong.property).id);
}

/// "out.log:97: "
std::string placeOf(const Judged& judged, std::size_t step, const std::vector<std::string>& files) {
    const raft::LogPlace& place = judged.run.places[step];
    return raft::printable(files[place.file]) + ":" + raft::number(std::uint64_t{place.line}) + ": ";
}

/// "out.log:97: S1 votes …: it voted … at line 27. (request-vote.receiver.2)"
std::string lineOf(const Judged& judged, const raft::WrongStep& wrong, const std::vector<std::string>& files) {
    return placeOf(judged, wrong.step, files) + raft::printable(wrong.text.english()) + " (" +
           idOf(wrong).toStdString() + ")";
}

void printInWords(const std::vector<Judged>& all, const std::vector<std::string>& files) {
    for (const Judged& judged : all) {
        for (const raft::WrongStep& wrong : judged.verdict.wrong)
            printLine(lineOf(judged, wrong, files), stderr);
        if (!judged.verdict.wrong.empty())
            continue;
        const std::string name = raft::printable(judged.run.title.empty() ? files.front() : judged.run.title);
        const bool isTermKnown = judged.verdict.term > 0 || (judged.verdict.said & raft::part::kCurrentTerm) != 0;
        const std::size_t servers = judged.run.names.size();
        const std::size_t leaders = judged.verdict.leaders.size();
        std::printf("%s: no wrong step: %zu server%s, %zu leader%s, term %s\n", name.c_str(), servers,
                    servers == 1 ? "" : "s", leaders, leaders == 1 ? "" : "s",
                    isTermKnown ? raft::number(judged.verdict.term).c_str() : "unknown");
        for (const raft::UnsureStep& each : judged.verdict.unsure)
            printLine(placeOf(judged, each.step, files) + each.text.english());
        if (const auto& silence = judged.verdict.silence)
            printLine(placeOf(judged, silence->step, files) + silence->text.english());
        for (const raft::TestVerdict& test : judged.verdict.tests)
            printLine(name + ": the test program says: " + test.text);
        for (std::size_t i = 0; i < raft::kProperties; ++i) {
            const auto property = static_cast<raft::Property>(i);
            if (const std::uint8_t missing = raft::missingFor(property, judged.verdict); missing != 0)
                printLine(name + ": cannot check " + raft::propertyText(property).title + ": print " +
                          raft::namesOfParts(missing) + " on each line");
        }
    }
}

QJsonObject stepAsJson(const raft::LogPlace& place, const raft::Text& text, const std::vector<std::string>& files) {
    return {{QStringLiteral("file"), QString::fromStdString(files[place.file])},
            {QStringLiteral("line"), static_cast<qint64>(place.line)},
            {QStringLiteral("text"), QString::fromStdString(text.english())}};
}

QJsonObject asJson(const std::vector<Judged>& all, const std::vector<std::string>& files,
                   const std::vector<std::string>& groups) {
    QJsonArray leaders;
    QJsonArray wrong;
    QJsonArray unsure;
    std::size_t servers = 0;
    std::size_t elections = 0;
    raft::Term term = 0;
    std::optional<raft::Index> committed;
    for (const auto& [run, verdict] : all) {
        servers = std::max(servers, run.names.size());
        elections += verdict.elections;
        term = std::max(term, verdict.term);
        committed = std::max(committed, verdict.committed);
        for (const auto& [leader, led] : verdict.leaders)
            leaders.append(QJsonArray{QString::fromStdString(run.names[leader - 1]),
                                      led == raft::kUnknownTerm ? QJsonValue() : QJsonValue(static_cast<qint64>(led))});
        for (const raft::UnsureStep& each : verdict.unsure)
            unsure.append(stepAsJson(run.places[each.step], each.text, files));
        for (const raft::WrongStep& each : verdict.wrong) {
            QJsonObject step = stepAsJson(run.places[each.step], each.text, files);
            step[QStringLiteral("rule")] = each.rule ? QJsonValue(idOf(each)) : QJsonValue();
            step[QStringLiteral("property")] = each.rule ? QJsonValue() : QJsonValue(idOf(each));
            wrong.append(step);
        }
    }
    QJsonArray names;
    for (const std::string& group : groups)
        names.append(QString::fromStdString(group));
    const Judged& last = all.back();
    const raft::ServerId leader = last.verdict.leader;
    return {{QStringLiteral("servers"), static_cast<qint64>(servers)},
            {QStringLiteral("leaders"), leaders},
            {QStringLiteral("leader"),
             leader == 0 ? QJsonValue() : QJsonValue(QString::fromStdString(last.run.names[leader - 1]))},
            {QStringLiteral("term"), static_cast<qint64>(term)},
            {QStringLiteral("elections"), static_cast<qint64>(elections)},
            {QStringLiteral("committed"), committed ? QJsonValue(static_cast<qint64>(*committed)) : QJsonValue()},
            {QStringLiteral("runs"), static_cast<qint64>(all.size())},
            {QStringLiteral("groups"), names},
            {QStringLiteral("wrong"), wrong},
            {QStringLiteral("unsure"), unsure}};
}

/// A JUnit report with one test case per run, for continuous integration.
QByteArray asJunit(const std::vector<Judged>& all, const std::vector<std::string>& files) {
    std::vector<JunitCase> cases;
    for (const Judged& judged : all) {
        JunitCase& test = cases.emplace_back();
        test.name = judged.run.title.empty() ? QStringLiteral("run %1").arg(cases.size())
                                             : QString::fromStdString(judged.run.title);
        if (!judged.verdict.wrong.empty())
            test.failure = idOf(judged.verdict.wrong.front());
        for (const raft::WrongStep& wrong : judged.verdict.wrong)
            test.text += QString::fromStdString(lineOf(judged, wrong, files)) + QLatin1Char('\n');
    }
    return junitReport(QString::fromStdString(raft::printable(files.front())), cases);
}

} // namespace

int checkTrace(const CheckArguments& arguments) {
    const std::vector<std::string> paths = systemNames(arguments.files);
    auto logs = raft::loadLogs(paths);
    if (!logs)
        return failWith(logs.error().message());
    auto how = raft::readingOf(paths.front(), systemName(arguments.mapping));
    if (!how) {
        for (const raft::Error& problem : how.error())
            printLine(problem.message(), stderr);
        return 2;
    }
    how->group = arguments.group.toStdString();
    how->keepsText = false;
    std::vector<std::string> names;
    for (const raft::LogFile& log : *logs)
        names.push_back(log.name);
    const auto runs = raft::readLog(std::move(*logs), *how);
    if (!runs)
        return printErrors(arguments.files.front(), runs.error());
    if (const auto damaged = raft::whatIsDamaged(*runs, names))
        printLine(names[runs->damaged.front().file] + ": " + damaged->english(), stderr);
    for (const raft::Text& remark : runs->remarks)
        printLine(remark.english(), stderr);
    std::vector<Judged> all;
    for (const raft::LogRun& run : runs->runs)
        all.push_back({run, judge(run, names)});
    if (arguments.asJson)
        printJson(asJson(all, names, runs->groups));
    else
        printInWords(all, names);
    if (!arguments.junit.isEmpty()) {
        const auto saved = raft::saveFile(systemName(arguments.junit), asJunit(all, names).toStdString());
        if (!saved)
            return failWith(saved.error().message());
    }
    return std::any_of(all.begin(), all.end(), [](const Judged& each) { return !each.verdict.wrong.empty(); }) ? 1 : 0;
}

} // namespace raftarium
