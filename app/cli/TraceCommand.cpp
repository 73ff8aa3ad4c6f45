// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/TraceCommand.h"

#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "raftcore/loading/LogFiles.h"
#include "raftcore/simulation/actions/Observation.h"
#include "raftcore/system/Files.h"
#include "raftcore/trace/LogChecks.h"
#include "widgets/jobs/Junit.h"
#include "widgets/text/FileNames.h"

#include <QJsonArray>

#include <algorithm>
#include <array>

// Checks logs from the command line; reports use the log's own names.

namespace raftarium {

namespace {

struct Judged {
    const raft::LogRun& run;
    raft::LogVerdict verdict;
};

/// The worst first.
enum class LogOutcome : std::uint8_t { wrong, unsure, nothingChecked, noWrongStep };

LogOutcome outcomeOf(const Judged& judged) {
    if (!judged.verdict.wrong.empty())
        return LogOutcome::wrong;
    if (!judged.verdict.unsure.empty())
        return LogOutcome::unsure;
    return isNothingChecked(judged.run, judged.verdict) ? LogOutcome::nothingChecked : LogOutcome::noWrongStep;
}

LogOutcome worstOf(const std::vector<Judged>& all) {
    LogOutcome worst = LogOutcome::noWrongStep;
    for (const Judged& judged : all)
        worst = std::min(worst, outcomeOf(judged));
    return worst;
}

QString idOf(LogOutcome outcome) {
    static constexpr std::array kIds{"wrong", "unsure", "nothingChecked", "noWrongStep"};
    return QString::fromLatin1(kIds[static_cast<std::size_t>(outcome)]);
}

std::string headlineOf(const Judged& judged) {
    const auto counted = [](std::size_t count, const char* noun) {
        return raft::number(count) + " " + noun + (count == 1 ? "" : "s");
    };
    const raft::LogVerdict& verdict = judged.verdict;
    const std::array<std::string, 4> outcomes{counted(verdict.wrong.size(), "wrong step"),
                                              counted(verdict.unsure.size(), "step") + " cannot be told",
                                              "nothing could be checked", "no wrong step"};
    const bool isTermKnown = verdict.term > 0 || (verdict.said & raft::part::kCurrentTerm) != 0;
    return outcomes[static_cast<std::size_t>(outcomeOf(judged))] + ": " + counted(judged.run.names.size(), "server") +
           ", " + counted(verdict.leaders.size(), "leader") + ", term " +
           (isTermKnown ? raft::number(verdict.term) : "unknown");
}

QString idOf(const raft::WrongStep& wrong) {
    return QString::fromLatin1(wrong.rule ? ruleText(*wrong.rule).id : propertyText(*wrong.property).id);
}

/// "out.log:97: "
std::string placeOf(const raft::LogPlace& place, const std::vector<std::string>& files) {
    return raft::printable(files[place.file]) + ":" + raft::number(std::uint64_t{place.line}) + ": ";
}

/// "out.log:97: S1 votes …: it voted … at line 27. (request-vote.receiver.2)"
std::string lineOf(const Judged& judged, const raft::WrongStep& wrong, const std::vector<std::string>& files) {
    return placeOf(judged.run.places[wrong.step], files) + raft::printable(wrong.text.english()) + " (" +
           idOf(wrong).toStdString() + ")";
}

/// All that is said about a run besides its wrong steps.
std::vector<std::string> reportOn(const Judged& judged, const std::vector<std::string>& files) {
    const auto& [run, verdict] = judged;
    const std::string name = (run.title.empty() ? files.front() : run.title) + ": ";
    std::vector<std::string> lines{name + headlineOf(judged)};
    for (const raft::UnsureStep& each : verdict.unsure)
        lines.push_back(placeOf(run.places[each.step], files) + each.text.english());
    if (verdict.silence)
        lines.push_back(placeOf(run.places[verdict.silence->step], files) + verdict.silence->text.english());
    for (const raft::TestVerdict& test : verdict.tests)
        lines.push_back(name + "the test program says: " + test.text);
    return lines;
}

/// What was checked and what was not, once for all runs. Checks that fared alike share a line.
std::vector<std::string> reportOnChecks(const std::vector<Judged>& all, const std::vector<std::string>& files) {
    using Extent = raft::LogCheck::Extent;
    struct Tally {
        std::size_t runs = 0;
        std::string firstLimit;
    };
    std::map<std::pair<Extent, std::string>, Tally> tallies;
    std::optional<raft::Text> advice;
    for (const auto& [run, verdict] : all) {
        advice = advice ? advice : lineToPrint(run, verdict);
        for (const raft::LogCheck& check : checksOf(run, verdict))
            ++tallies.try_emplace({check.extent, check.title}, Tally{0, check.limit.english()}).first->second.runs;
    }
    std::vector<std::string> lines;
    for (const auto& [extent, verb] :
         {std::pair(Extent::whole, ": checked "), std::pair(Extent::partly, ": partly checked "),
          std::pair(Extent::none, ": cannot check ")}) {
        std::map<std::string, std::vector<std::string>> titlesByEnding;
        for (const auto& [check, tally] : tallies) {
            const std::string where = tally.runs == all.size() ? ""
                                                               : " in " + raft::number(tally.runs) + " of " +
                                                                     raft::number(all.size()) + " runs";
            if (check.first == extent)
                titlesByEnding[where + (extent == Extent::whole ? "" : ": " + tally.firstLimit)].push_back(
                    check.second);
        }
        for (const auto& [ending, titles] : titlesByEnding)
            lines.push_back(files.front() + verb + raft::listOf(titles) + ending);
    }
    if (advice)
        lines.push_back(advice->english());
    return lines;
}

/// How much of the whole log was understood.
std::vector<std::string> reportOn(const raft::LogContent& content, const std::vector<std::string>& files) {
    std::vector<std::string> lines{whatIsUnderstood(content).english()};
    if (content.runs.front().isWrapped)
        return lines;
    for (const raft::KindsOfLines::Unread& kind : content.kinds.unread)
        lines.push_back(placeOf(kind.place, files) + "not understood (" + raft::number(kind.lines) +
                        " of this kind): " + kind.example);
    if (!content.kinds.unread.empty())
        lines.emplace_back("To explain such lines, open the log in the window and choose “Log format…”.");
    return lines;
}

void printInWords(const std::vector<Judged>& all, const raft::LogContent& content,
                  const std::vector<std::string>& files) {
    for (const Judged& judged : all) {
        for (const raft::WrongStep& wrong : judged.verdict.wrong)
            printLine(lineOf(judged, wrong, files), stderr);
        for (const std::string& line : reportOn(judged, files))
            printLine(line);
    }
    for (const std::string& line : reportOnChecks(all, files))
        printLine(line);
    for (const std::string& line : reportOn(content, files))
        printLine(line);
}

QJsonObject stepAsJson(const raft::LogPlace& place, const raft::Text& text, const std::vector<std::string>& files) {
    return {{QStringLiteral("file"), QString::fromStdString(files[place.file])},
            {QStringLiteral("line"), static_cast<qint64>(place.line)},
            {QStringLiteral("text"), QString::fromStdString(text.english())}};
}

QJsonArray remarksAsJson(const std::vector<Judged>& all, const raft::LogContent& content,
                         const std::vector<std::string>& files) {
    QJsonArray remarks;
    const auto add = [&remarks](const char* kind, QJsonObject remark) {
        remark[QStringLiteral("kind")] = QString::fromLatin1(kind);
        remarks.append(remark);
    };
    if (const auto damaged = whatIsDamaged(content, files))
        add("damaged", stepAsJson(content.damaged.front(), *damaged, files));
    for (const raft::Text& remark : content.remarks)
        add("reading", {{QStringLiteral("text"), QString::fromStdString(remark.english())}});
    for (const auto& [run, verdict] : all) {
        if (verdict.silence)
            add("campaigns", stepAsJson(run.places[verdict.silence->step], verdict.silence->text, files));
        for (const raft::TestVerdict& test : verdict.tests)
            add("test", stepAsJson(run.places[test.step], {"%1", {test.text}}, files));
    }
    return remarks;
}

QJsonObject checksAsJson(const Judged& judged) {
    QJsonArray checked;
    QJsonObject partly;
    QJsonObject unchecked;
    for (const raft::LogCheck& check : checksOf(judged.run, judged.verdict)) {
        const QString id = QString::fromLatin1(check.id);
        if (check.extent == raft::LogCheck::Extent::whole)
            checked.append(id);
        else
            (check.extent == raft::LogCheck::Extent::none ? unchecked : partly)[id] =
                QString::fromStdString(check.limit.english());
    }
    return {{QStringLiteral("title"), QString::fromStdString(judged.run.title)},
            {QStringLiteral("verdict"), idOf(outcomeOf(judged))},
            {QStringLiteral("checked"), checked},
            {QStringLiteral("partly"), partly},
            {QStringLiteral("unchecked"), unchecked}};
}

QJsonObject readingAsJson(const raft::LogContent& content, const std::vector<std::string>& files) {
    QJsonArray unread;
    for (const raft::KindsOfLines::Unread& kind : content.kinds.unread) {
        QJsonObject example = stepAsJson(kind.place, {"%1", {kind.example}}, files);
        example[QStringLiteral("lines")] = static_cast<qint64>(kind.lines);
        unread.append(example);
    }
    return {{QStringLiteral("lines"), static_cast<qint64>(content.lines)},
            {QStringLiteral("linesUnderstood"), static_cast<qint64>(content.understood)},
            {QStringLiteral("kinds"), static_cast<qint64>(content.kinds.all)},
            {QStringLiteral("kindsUnderstood"), static_cast<qint64>(content.kinds.understood)},
            {QStringLiteral("notUnderstood"), unread}};
}

QJsonObject asJson(const std::vector<Judged>& all, const raft::LogContent& content,
                   const std::vector<std::string>& files) {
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
    for (const std::string& group : content.groups)
        names.append(QString::fromStdString(group));
    QJsonArray checks;
    QJsonObject shownNames;
    for (const Judged& judged : all) {
        checks.append(checksAsJson(judged));
        for (const raft::StartingServer& server : judged.run.trace.cluster.servers) {
            if (server.id <= judged.run.names.size())
                shownNames[QString::fromStdString(judged.run.names[server.id - 1])] =
                    QString::fromStdString(server.name.empty() ? "S" + raft::number(server.id) : server.name);
        }
    }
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
            {QStringLiteral("unsure"), unsure},
            {QStringLiteral("verdict"), idOf(worstOf(all))},
            {QStringLiteral("names"), shownNames},
            {QStringLiteral("checks"), checks},
            {QStringLiteral("reading"), readingAsJson(content, files)},
            {QStringLiteral("remarks"), remarksAsJson(all, content, files)}};
}

/// A JUnit report with one test case per run, for continuous integration.
QByteArray asJunit(const std::vector<Judged>& all, const raft::LogContent& content,
                   const std::vector<std::string>& files) {
    std::vector<JunitCase> cases;
    QString remarks;
    const auto remark = [&remarks](const std::vector<std::string>& lines) {
        for (const std::string& line : lines)
            remarks += QString::fromStdString(raft::printable(line)) + QLatin1Char('\n');
    };
    remark(reportOn(content, files));
    remark(reportOnChecks(all, files));
    for (const Judged& judged : all) {
        remark(reportOn(judged, files));
        JunitCase& test = cases.emplace_back();
        test.name = judged.run.title.empty() ? QStringLiteral("run %1").arg(cases.size())
                                             : QString::fromStdString(judged.run.title);
        if (!judged.verdict.wrong.empty())
            test.failure = idOf(judged.verdict.wrong.front());
        else if (outcomeOf(judged) != LogOutcome::noWrongStep)
            test.skipped = QString::fromStdString(headlineOf(judged));
        for (const raft::WrongStep& wrong : judged.verdict.wrong)
            test.text += QString::fromStdString(lineOf(judged, wrong, files)) + QLatin1Char('\n');
    }
    return junitReport(QString::fromStdString(raft::printable(files.front())), cases, remarks);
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
    how->countsKinds = true;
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
        printJson(asJson(all, *runs, names));
    else
        printInWords(all, *runs, names);
    if (!arguments.junit.isEmpty()) {
        const auto saved = raft::saveFile(systemName(arguments.junit), asJunit(all, *runs, names).toStdString());
        if (!saved)
            return failWith(saved.error().message());
    }
    const LogOutcome worst = worstOf(all);
    return worst == LogOutcome::wrong ? 1 : arguments.isStrict && worst != LogOutcome::noWrongStep ? 3 : 0;
}

} // namespace raftarium
