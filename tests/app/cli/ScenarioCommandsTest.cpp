// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/DefectText.h"
#include "tests/support/window/Program.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QTemporaryDir>
#include <gtest/gtest.h>

// `simulate FILE` and `check FILE…`, through the real program.

using tests::ProcessResult;
using tests::run;

namespace {

/// The folder with the scenarios that are shipped.
QDir gallery() {
    return QDir(QDir::cleanPath(QString::fromUtf8(tests::dataFolder()) + QStringLiteral("/../../resources/scenarios")));
}

/// A temporary folder of files.
class FilesTest : public testing::Test {
protected:
    /// Writes a file and returns its absolute path.
    [[nodiscard]] QString write(const QString& name, const QByteArray& text) const {
        const QString path = folder_.filePath(name);
        QFile file(path);
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        EXPECT_EQ(file.write(text), text.size());
        return path;
    }
    [[nodiscard]] QString path(const QString& name) const { return folder_.filePath(name); }

private:
    QTemporaryDir folder_;
};
using SimulateFile = FilesTest;
using Check = FilesTest;

/// A file with three servers whose timers are manual, and these actions.
QByteArray manual(const QByteArray& actions, const QByteArray& more = {}) {
    return R"({"format": "raftarium", "version": "1.1", "cluster": {"servers": 3, "seed": 7, "timing":
              {"electionTimers": "manual", "heartbeats": "manual"}}, "actions": [)" +
           actions + "]" + more + "}";
}

/// The violation that --check finds in a gallery scenario; empty if none. These scenarios leave out a rule, or break
/// one of its assumptions, to show why it is needed.
QByteArray breaks(const QString& scenario) {
    if (scenario == QLatin1String("stale-read.raft"))
        return "Linearizability";
    if (scenario == QLatin1String("lying-leader.raft"))
        return "Log Matching";
    // The logs of broken Rafts, and a change of servers without a joint configuration.
    if (scenario.startsWith(QLatin1String("a-log-")) || scenario == QLatin1String("figure-10.raft"))
        return "Election Safety";
    for (std::size_t i = 0; i < raft::kDefectTexts; ++i) {
        const raft::DefectText& about = raft::defectTextAt(i);
        // A command that is executed twice gives answers that can be explained.
        const bool isSilent = scenario == QLatin1String("executed-twice.raft");
        if (about.breaks && !isSilent && scenario == QLatin1String(about.scenario) + QLatin1String(".raft"))
            return raft::propertyText(*about.breaks).title;
    }
    return {};
}

} // namespace

TEST_F(SimulateFile, MeetsEveryExpectationOfTheGallerySafely) {
    const QStringList names = gallery().entryList({QStringLiteral("*.raft")}, QDir::Files);
    ASSERT_GE(names.size(), 20);
    for (const QString& name : names) {
        const ProcessResult ran = run(QStringList{"simulate", gallery().filePath(name), "--quiet", "--check"});
        if (const QByteArray broken = breaks(name); !broken.isEmpty()) {
            EXPECT_EQ(ran.status, 1) << name.toStdString();
            EXPECT_TRUE(ran.errors.contains(": " + broken + ": "))
                << name.toStdString() << ": first " << ran.errors.toStdString();
            EXPECT_FALSE(name.startsWith(QLatin1String("single-server")) && ran.errors.contains("noop"))
                << "it is about configurations: " << ran.errors.toStdString();
            continue;
        }
        EXPECT_EQ(ran.status, 0) << name.toStdString();
        EXPECT_EQ(ran.errors.toStdString(), "") << name.toStdString();
        EXPECT_GT(ran.summary("events").toInt(), 0) << name.toStdString();
    }
}

TEST_F(SimulateFile, PrintsTheActionsAmongTheEventsAndEndsWithTheLast) {
    const QString file = write("a.raft", manual(R"({"do": "timeout", "server": 2},
        {"when": {"quiet": true}, "do": "submit", "server": 2, "command": "set x 1"},
        {"when": {"committed": 1}, "do": "stop", "server": 2})"));

    const ProcessResult ran = run({"simulate", file});

    EXPECT_EQ(ran.status, 0);
    const QList<QByteArray> lines = ran.lines();
    EXPECT_TRUE(lines[0].contains("S2 starts an election in term 1")) << lines[0].constData();
    const int events = ran.summary("events").toInt();
    EXPECT_TRUE(lines[events - 1].contains("S2 stops")) << lines[events - 1].constData();
    EXPECT_EQ(run({"simulate", file, "--json"}).lines().size(), events);
    EXPECT_EQ(ran.summary("leader"), "none");
}

TEST_F(SimulateFile, ContinuesToTheRequestedEnd) {
    const QString file = write("a.raft", R"({"format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3, "seed": 7}, "actions": [{"at": 2000, "do": "stop", "server": 1},
        {"at": 3000, "do": "expect", "server": 1, "stopped": false}]})");

    EXPECT_EQ(run({"simulate", file, "--quiet", "--until", "1s"}).summary("time"), "1.000000 s");
    const ProcessResult later = run({"simulate", file, "--quiet", "--until", "5s"});
    EXPECT_EQ(later.status, 1);
    EXPECT_EQ(later.summary("time"), "3.000000 s") << "an expectation that is not met ends the run";
    const QString met = write("b.raft", R"({"format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3, "seed": 7}, "actions": [{"at": 2000, "do": "stop", "server": 1},
        {"at": 3000, "do": "expect", "server": 1, "stopped": true}]})");
    EXPECT_EQ(run({"simulate", met, "--quiet", "--until", "5s"}).summary("time"), "5.000000 s");
    EXPECT_EQ(run({"simulate", file, "--quiet", "--until-event", "30"}).summary("events"), "30");

    const ProcessResult before = run({"simulate", file, "--quiet", "--until", "2500ms"});
    EXPECT_EQ(before.status, 0) << "what is expected later is not asked for yet";
    EXPECT_TRUE(before.errors.isEmpty());
}

TEST_F(SimulateFile, ExitsWithOneAndPrintsOneLinePerDifference) {
    const QString file = write("a.raft", manual(R"({"do": "timeout", "server": 2},
        {"when": {"quiet": true}, "do": "expect", "server": 1, "role": "leader", "currentTerm": 4})"));

    const ProcessResult ran = run({"simulate", file, "--quiet"});

    EXPECT_EQ(ran.status, 1);
    const QList<QByteArray> lines = ran.errors.trimmed().split('\n');
    ASSERT_EQ(lines.size(), 2);
    for (const QByteArray& line : lines)
        EXPECT_TRUE(line.startsWith(file.toUtf8() + ": /actions/1: ")) << line.constData();
    EXPECT_EQ(ran.lines().size(), 7);
}

TEST_F(SimulateFile, ExitsWithTwoAndThePointerOfAnImpossibleAction) {
    const QString file = write("a.raft", manual(R"({"do": "restart", "server": 2})"));

    const ProcessResult ran = run({"simulate", file, "--quiet"});

    EXPECT_EQ(ran.status, 2);
    EXPECT_EQ(ran.errors.toStdString(),
              file.toStdString() + ": /actions/0: S2: is running; only a stopped server can be restarted\n");
}

TEST_F(SimulateFile, AnUnblockWithoutFieldsEndsEveryBlock) {
    const QString file = write("a.raft", manual(R"({"do": "block", "message": "RequestVote", "from": 1},
        {"do": "unblock"}, {"do": "timeout", "server": 1}, {"when": {"quiet": true}, "do": "expect", "server": 1,
        "role": "leader"})"));

    const ProcessResult ran = run({"simulate", file, "--quiet"});

    EXPECT_EQ(ran.status, 0) << ran.errors.toStdString();
}

TEST_F(SimulateFile, TheFinalStateIncludesTheLatestAnswers) {
    const QString file = write("a.raft", manual(R"({"do": "timeout", "server": 1},
        {"when": {"quiet": true}, "do": "submit", "server": 1, "command": "set x 7"},
        {"when": {"quiet": true}, "do": "submit", "server": 1, "command": "get x"},
        {"when": {"quiet": true}, "do": "expect", "server": 1, "lastAnswer": "7"})"));

    const ProcessResult ran = run({"simulate", file, "--state"});

    EXPECT_EQ(ran.status, 0) << ran.errors.toStdString();
    EXPECT_EQ(ran.results.count(R"("lastAnswer":"7")"), 1) << ran.results.toStdString();
    EXPECT_EQ(ran.results.count(R"("lastAnswer":null)"), 2);
}

TEST_F(SimulateFile, ExitsWithThreeWhenAConditionIsNotReached) {
    const QString file =
        write("a.raft", manual(R"({"when": {"role": "leader"}, "within": 200, "do": "stop", "server": 1})"));

    const ProcessResult ran = run({"simulate", file, "--quiet"});

    EXPECT_EQ(ran.status, 3);
    EXPECT_TRUE(ran.errors.startsWith(file.toUtf8() + ": /actions/0: ")) << ran.errors.constData();
    EXPECT_EQ(run({"simulate", write("b.raft", manual("")), "--until-event", "5"}).status, 3);
}

TEST_F(SimulateFile, ComparesTheRecordedHash) {
    const QByteArray actions = R"({"event": 0, "do": "timeout", "server": 2})";
    const QByteArray hash = run({"simulate", write("a.raft", manual(actions)), "--quiet"}).summary("hash");
    const auto withHash = [&](const QByteArray& text) {
        return manual(actions, R"(, "outcome": {"main": ")" + text + R"("})");
    };

    EXPECT_EQ(run({"simulate", write("good.raft", withHash(hash)), "--quiet"}).status, 0);
    const QString file = write("bad.raft", withHash("0123456789abcdef"));
    const ProcessResult bad = run({"simulate", file, "--quiet"});
    EXPECT_EQ(bad.status, 1);
    EXPECT_TRUE(bad.errors.startsWith(file.toUtf8() + ": /outcome/main: ")) << bad.errors.constData();
    EXPECT_EQ(run({"simulate", file, "--quiet", "--load", "5", "--until", "1s"}).status, 0);
}

TEST_F(SimulateFile, RunsTheBranchThatIsNamed) {
    const QString file = write("a.raft", R"({"format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3, "timing": {"electionTimers": "manual", "heartbeats": "manual"}}, "branches": [
        {"name": "main", "actions": [{"event": 0, "do": "timeout", "server": 1}, {"event": 5, "do": "stop", "server": 1}]},
        {"name": "other", "from": {"branch": "main", "event": 3}, "actions": [{"event": 4, "do": "stop", "server": 3}]}]})");

    EXPECT_EQ(run({"simulate", file, "--quiet"}).summary("events"), "6");
    EXPECT_EQ(run({"simulate", file, "--quiet", "--branch", "main"}).summary("events"), "6");
    const ProcessResult other = run({"simulate", file, "--branch", "other"});
    EXPECT_EQ(other.summary("events"), "5");
    EXPECT_TRUE(other.lines()[4].contains("S3 stops"));

    // Events of the parent branch after the fork are not part of the run.
    EXPECT_EQ(other.errors, "");
    for (int event = 0; event < 5; ++event)
        EXPECT_EQ(other.lines()[event].left(6).trimmed(), QByteArray::number(event));
    EXPECT_TRUE(other.lines()[5].isEmpty()) << other.lines()[5].constData();
    EXPECT_EQ(run({"simulate", file, "--quiet", "--branch", "other", "--until-event", "4"}).summary("events"), "4");
    EXPECT_EQ(run({"simulate", file, "--json", "--branch", "other", "--until-event", "2"}).lines().size(), 2);

    const ProcessResult unknown = run({"simulate", file, "--branch", "third"});
    EXPECT_EQ(unknown.status, 2);
    EXPECT_EQ(unknown.errors.toStdString(),
              "raftarium: --branch: \"third\" is not a branch of the file; allowed: main, other\n");
}

TEST_F(SimulateFile, PrintsTheEventsOfABranchWhoseParentHasNoneOfItsOwn) {
    const QString file =
        write("empty-between.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3},
        "branches": [{"name": "main", "actions": [{"event": 30, "do": "stop", "server": 1}]},
        {"name": "B", "from": {"branch": "main", "event": 20}, "actions": []},
        {"name": "C", "from": {"branch": "B", "event": 20}, "actions": [{"event": 40, "do": "stop", "server": 3}]}]})");

    const ProcessResult ran = run({"simulate", file, "--branch", "C", "--json"});

    EXPECT_EQ(ran.errors.toStdString(), "");
    EXPECT_EQ(ran.lines().size(), 41);
}

TEST_F(SimulateFile, EndsAtItsLimitEvenWhenABookmarkLiesBeyondIt) {
    const QString file = write("bookmark.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3},
        "actions": [{"event": 5, "do": "stop", "server": 1}],
        "bookmarks": [{"branch": "main", "event": 9000, "caption": "far"}]})");

    const ProcessResult ran = run({"simulate", file, "--until-event", "10"});

    EXPECT_EQ(ran.errors.toStdString(), "");
    EXPECT_EQ(ran.status, 0);
    EXPECT_EQ(ran.summary("events"), "10");
    EXPECT_EQ(run({"simulate", file, "--quiet", "--until-event", "9500"}).summary("events"), "9500");
    EXPECT_EQ(run({"simulate", file, "--until-event", "9500"}).lines().size() - ran.lines().size(), 9490)
        << "each event is told once";
}

TEST_F(SimulateFile, PrintsOnlyTheAncestorEventsThatTheBranchInherits) {
    // B forked from A at a point before A itself forked from the main branch.
    const QString file = write("a.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3},
        "branches": [{"name": "main", "actions": [{"event": 20, "do": "stop", "server": 1}]},
        {"name": "A", "from": {"branch": "main", "event": 10}, "actions": [{"event": 12, "do": "stop", "server": 2}]},
        {"name": "B", "from": {"branch": "A", "event": 2}, "actions": [{"event": 4, "do": "stop", "server": 3}]}]})");

    const ProcessResult ran = run({"simulate", file, "--branch", "B", "--json", "--until-event", "6"});

    ASSERT_EQ(ran.lines().size(), 6);
    for (int event = 0; event < 6; ++event)
        EXPECT_TRUE(ran.lines()[event].startsWith("{\"event\":" + QByteArray::number(event) + ","));
}

TEST_F(SimulateFile, RandomFaultsContinueAfterTheLastAction) {
    const auto stormy = [&](const QString& name, const QByteArray& actions) {
        return write(name, R"({"format": "raftarium", "version": "1.0",
            "cluster": {"servers": 3, "seed": 5, "weather": "storm"}, "actions": [)" +
                               actions + "]}");
    };
    const QString none = stormy("none.raft", "");
    const QString early = stormy("early.raft", R"({"at": 1000, "do": "bookmark", "caption": "b"})");
    const QString late = stormy("late.raft", R"({"at": 60000, "do": "bookmark", "caption": "b"})");

    const ProcessResult ran = run({"simulate", late, "--until", "60s"});

    EXPECT_TRUE(ran.results.contains(" stops"));
    EXPECT_EQ(run({"simulate", none, "--until", "60s"}).results, ran.results);
    EXPECT_EQ(run({"simulate", early, "--until", "60s"}).results, ran.results);
    EXPECT_EQ(run({"simulate", none, "--until-event", "3000"}).results,
              run({"simulate", late, "--until-event", "3000"}).results);
    EXPECT_EQ(run("simulate -n 3 --seed 5 --weather storm --until 60s").results, ran.results);
}

TEST_F(SimulateFile, EndsWhereAStepHasFailed) {
    const QString impossible = write("a.raft", R"({"format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3}, "actions": [{"at": 100, "do": "restart", "server": 1}]})");
    const QString inVain = write("b.raft", R"({"format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3}, "actions": [{"when": {"term": 1000, "server": 1}, "do": "stop", "server": 1}]})");

    const ProcessResult refused = run({"simulate", impossible, "--quiet", "--until", "1s"});
    const ProcessResult waited = run({"simulate", inVain, "--quiet", "--until", "20s"});

    EXPECT_EQ(refused.status, 2);
    EXPECT_EQ(refused.summary("time"), "0.100000 s");
    EXPECT_EQ(waited.status, 3);
    EXPECT_EQ(waited.summary("time").left(2), "9.") << "it waits for ten seconds";
    const ProcessResult before = run({"simulate", inVain, "--quiet", "--until", "5s"});
    EXPECT_EQ(before.status, 0);
    EXPECT_EQ(before.summary("time"), "5.000000 s");
}

TEST_F(SimulateFile, NamesFromFilesCannotBreakLinesOrControlTheTerminal) {
    const QString file = write("a.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers":
        [{"id": 1, "name": "A\nB\u001b[31m\u009b"}, {"id": 2}, {"id": 3}],
        "timing": {"electionTimers": "manual", "heartbeats": "manual"}}, "actions": [{"do": "timeout", "server": 1},
        {"when": {"quiet": true}, "do": "expect", "server": 1, "currentTerm": 7, "keys": {"k\n\u001b": "v\n"}}]})");

    const ProcessResult ran = run({"simulate", file});

    EXPECT_EQ(ran.status, 1);
    for (const QByteArray& text : {ran.results, ran.errors}) {
        EXPECT_FALSE(text.contains('\x1b')) << text.constData();
        EXPECT_FALSE(QString::fromUtf8(text).contains(QChar(0x9b))) << text.constData();
        EXPECT_TRUE(text.contains("A?B?[31m?")) << text.constData();
    }
    EXPECT_EQ(ran.errors.count('\n'), 2);
    EXPECT_EQ(ran.summary("leader"), "A?B?[31m?");
    const int events = ran.summary("events").toInt();
    for (int event = 0; event < events; ++event)
        EXPECT_EQ(ran.lines()[event].left(6).trimmed(), QByteArray::number(event));
}

TEST_F(SimulateFile, ADifferingEndIsReportedWithThePointerOfItsBranch) {
    const QString file = write("a.raft", R"({"format": "raftarium", "version": "1.1", "cluster": {"servers": 3},
        "branches": [{"name": "a/b~c", "actions": [{"event": 5, "do": "stop", "server": 1}]}],
        "outcome": {"a/b~c": "0000000000000000"}})");

    EXPECT_EQ(run({"simulate", file, "--quiet"}).errors.toStdString(),
              file.toStdString() +
                  ": /outcome/a~1b~0c: the run differs from the recording: another state after event 5\n");
}

/// Followers asked the leader twice for each read when this run was saved.
TEST_F(SimulateFile, ADivergingRecordingRunsToItsEndAndSaysWhereItDiverged) {
    QFile saved(QString::fromUtf8(tests::dataFolder()) + QStringLiteral("/released/1.0-fb50241/read-index.raft"));
    ASSERT_TRUE(saved.open(QIODevice::ReadOnly));
    const QByteArray text = saved.readAll();
    const QString old = write("old.raft", text);
    const QString changed =
        write("changed.raft", QByteArray(text).replace("\"cluster\": {", "\"cluster\": {\"behaviour\": 2,"));

    const ProcessResult same = run({"simulate", old, "--quiet"});
    const ProcessResult other = run({"simulate", changed, "--quiet"});
    const ProcessResult on = run({"simulate", changed, "--quiet", "--until", "1s"});

    EXPECT_EQ(same.status, 0) << same.errors.constData();
    EXPECT_EQ(same.summary("events"), "85");
    EXPECT_EQ(other.status, 1);
    EXPECT_TRUE(other.errors.contains(": /actions/4: the run differs from the recording from event "))
        << other.errors.constData();
    EXPECT_TRUE(other.errors.contains("; event 44 was not reached; the run is at event "));
    EXPECT_EQ(other.errors.count('\n'), 1);
    EXPECT_GT(other.summary("events").toInt(), 70) << "it goes on to its last action";
    EXPECT_EQ(on.summary("time"), "1.000000 s");
}

TEST_F(SimulateFile, FindsThatALeftOutRuleBreaksSafety) {
    // RequestVote, receiver 2: without the comparison of logs S3 wins and lacks what was committed.
    const QString file = write("a.raft", R"({"format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3, "defects": ["ignoreLogComparison"],
                    "timing": {"electionTimers": "manual", "heartbeats": "manual"}},
        "actions": [{"do": "cut", "from": 1, "to": 3}, {"do": "timeout", "server": 1},
        {"when": {"quiet": true}, "do": "submit", "server": 1, "command": "set x 1"},
        {"when": {"quiet": true}, "do": "healAll"}, {"do": "timeout", "server": 3},
        {"when": {"quiet": true}, "do": "timeout", "server": 3},
        {"when": {"quiet": true}, "do": "bookmark", "caption": "S3 leads"}]})");

    const ProcessResult ran = run({"simulate", file, "--quiet", "--check"});

    EXPECT_EQ(ran.status, 1);
    EXPECT_TRUE(ran.errors.contains(": Leader Completeness: S3 leads term ")) << ran.errors.constData();
    EXPECT_EQ(run({"simulate", file, "--quiet"}).status, 0);
}

TEST_F(SimulateFile, RefusesOptionsThatTheFileItselfSets) {
    const QString file = write("a.raft", manual(""));
    EXPECT_EQ(run({"simulate", file, "-n", "5"}).errors.toStdString(),
              "raftarium: -n: the file already sets this; allowed: a file, or -n, --seed, --preset, --weather, "
              "--option, --defect\n");
    EXPECT_EQ(run("simulate --branch main").errors.toStdString(),
              "raftarium: --branch: only a file has branches; allowed: simulate FILE --branch B\n");
    const ProcessResult two = run({"simulate", file, file});
    EXPECT_EQ(two.status, 2);
    EXPECT_TRUE(two.errors.endsWith("--help, --version\n"));
}

TEST_F(SimulateFile, ReportsThePropertyEventAndWitnessesOfAViolation) {
    const ProcessResult ran =
        run(QStringList{"simulate", gallery().filePath("without-the-vote-on-disk.raft"), "--quiet", "--check"});

    EXPECT_EQ(ran.status, 1);
    EXPECT_TRUE(ran.errors.contains("Election Safety: ")) << ran.errors.toStdString();
    EXPECT_TRUE(ran.errors.contains("event ")) << ran.errors.toStdString();
    EXPECT_TRUE(ran.errors.contains("S1")) << ran.errors.toStdString();
}

TEST_F(SimulateFile, PrintsClientRequestsAndTheirOutcomes) {
    const ProcessResult ran = run(QStringList{"simulate", gallery().filePath("stale-read.raft"), "--client-history"});

    EXPECT_EQ(ran.status, 0) << ran.errors.toStdString();
    const QList<QByteArray> lines = ran.lines();
    ASSERT_GT(lines.size(), 8);
    EXPECT_TRUE(lines[0].trimmed().startsWith("1 ")) << lines[0].toStdString();
    EXPECT_TRUE(ran.results.contains("set x")) << ran.results.toStdString();
    EXPECT_TRUE(ran.results.contains("get x")) << ran.results.toStdString();
    EXPECT_FALSE(ran.summary("requests").isEmpty()) << "the summary follows";
}

TEST_F(Check, ReportsWhetherEachFileIsValid) {
    const QString good = write("good.raft", manual(R"({"do": "timeout", "server": 2})"));
    const QString bad = write("bad.raft", R"({"format": "raftarium", "version": "1.0", "colour": 1,
        "cluster": {"servers": [{"id": 1, "log": [2, 1]}]}, "actions": [{"do": "dance"}]})");

    const ProcessResult ran = run({"check", good, bad, good});

    EXPECT_EQ(ran.status, 2);
    EXPECT_EQ(ran.results.toStdString(), good.toStdString() + ": valid\n" + good.toStdString() + ": valid\n");
    const QList<QByteArray> lines = ran.errors.trimmed().split('\n');
    ASSERT_EQ(lines.size(), 3);
    const QByteArray prefix = bad.toUtf8() + ": ";
    for (const QByteArray& line : lines) {
        EXPECT_TRUE(line.startsWith(prefix)) << line.constData();
        EXPECT_LE(QString::fromUtf8(line).size(), prefix.size() + 200) << line.constData();
    }
    EXPECT_TRUE(ran.errors.contains(prefix + "/colour: "));
    EXPECT_TRUE(ran.errors.contains(prefix + "/cluster/servers/0/log/1: term 1 after term 2; terms never decrease"));
    EXPECT_TRUE(ran.errors.contains(prefix + "/actions/0/do: "));
    EXPECT_EQ(run({"check", good}).status, 0);
}

TEST_F(Check, SaysWhyAFileCannotBeRead) {
    const ProcessResult missing = run({"check", path("none.raft")});
    EXPECT_EQ(missing.status, 2);
    EXPECT_TRUE(missing.errors.startsWith(path("none.raft").toUtf8() + ": ")) << missing.errors.constData();
    EXPECT_EQ(missing.errors.count('\n'), 1);
    EXPECT_EQ(missing.errors.count("none.raft"), 1) << missing.errors.constData();
    EXPECT_EQ(run({"check", path("")}).status, 2);
    EXPECT_EQ(run({"simulate", path("none.raft")}).status, 2);
    const ProcessResult nothing = run("check");
    EXPECT_EQ(nothing.status, 2);
    EXPECT_EQ(nothing.errors.toStdString(), "raftarium: check: no file is given; allowed: check FILE...\n");
}

TEST_F(Check, WithoutADisplayABadFileIsReportedInTheTerminal) {
    const QString file = write("bad.raft", "{");

    const ProcessResult ran = run({file});

    EXPECT_EQ(ran.status, 2);
    EXPECT_EQ(ran.errors, run({"check", file}).errors);
    EXPECT_TRUE(ran.errors.startsWith(file.toUtf8() + ": "));
}

TEST_F(Check, FindsTheWholeGalleryValid) {
    QStringList arguments{"check"};
    for (const QString& name : gallery().entryList({QStringLiteral("*.raft")}, QDir::Files))
        arguments << gallery().filePath(name);

    const ProcessResult ran = run(arguments);

    EXPECT_EQ(ran.status, 0);
    EXPECT_EQ(ran.lines().size(), arguments.size() - 1);
}

TEST_F(SimulateFile, RunsTheExampleOfTheManual) {
    QFile manual(QString::fromUtf8(tests::sourceFolder()) + "/docs/files.md");
    ASSERT_TRUE(manual.open(QIODevice::ReadOnly));
    const QByteArray page = manual.readAll();
    const qsizetype begin = page.indexOf("```json\n") + 8;

    const ProcessResult ran =
        run({"simulate", write("example.raft", page.mid(begin, page.indexOf("```", begin) - begin)), "--quiet"});

    EXPECT_EQ(ran.status, 0) << ran.errors.toStdString();
}
