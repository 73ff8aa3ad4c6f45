// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/CommandLine.h"
#include "raftcore/system/Files.h"
#include "tests/Waiting.h"
#include "tests/support/window/Program.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <gtest/gtest.h>

// The command line, through the real program: what it prints, where, and its exit status.

using tests::ProcessResult;
using tests::run;

namespace {

QJsonObject object(const QByteArray& line) {
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(line, &error);
    EXPECT_EQ(error.error, QJsonParseError::NoError) << line.constData();
    return document.object();
}

} // namespace

TEST(CommandLine, SingleOptionsOverrideThePresetAndTheLastOneWins) {
    const auto optionsOf = [](const QStringList& arguments) {
        const auto command = raftarium::parseCommandLine(arguments);
        EXPECT_TRUE(command.has_value()) << command.error().message();
        return std::get<raftarium::WindowArguments>(*command).configuration.options;
    };
    raft::Options expected = raft::presetAt(3);
    expected.noOp = false;
    expected.pipelining = 0;
    expected.electionPriority = true;
    expected.snapshots = {true, 20, 1'000};

    EXPECT_EQ(optionsOf({"--option", "noOp=false", "--preset", "production", "--option", "pipelining=4", "--option",
                         "pipelining=false", "--option", "electionPriority", "--option",
                         R"(snapshots={"everyEntries": 20})"}),
              expected);
    expected = {};
    expected.snapshots.on = true;
    EXPECT_EQ(optionsOf({"--option", "snapshots"}), expected);
}

TEST(CommandLine, ARuleIsLeftOutAndTheCheckNamesWhatBreaks) {
    const ProcessResult broken =
        run("simulate -n 5 --seed 1 --weather storm --until 60s --quiet --check --defect halfIsEnough "
            "--defect voteAgain");
    EXPECT_EQ(broken.status, 1);
    EXPECT_TRUE(broken.errors.contains("Election Safety")) << broken.errors.constData();

    const ProcessResult wrong = run("simulate --defect voteTwice");

    EXPECT_EQ(wrong.status, 2);
    EXPECT_TRUE(wrong.errors.startsWith("raftarium: --defect: \"voteTwice\"; allowed: ignorePrevLogTerm, "))
        << wrong.errors.constData();
}

TEST(CommandLine, TheStoryIsPrintedAsTextAndAsJson) {
    const QList<QByteArray> lines = run("simulate minority-leader --story").lines();
    const QList<QByteArray> steps = run("simulate minority-leader --story --json").lines();
    const QList<QByteArray> events = run("simulate minority-leader --json").lines();
    ASSERT_EQ(steps.size(), lines.size());
    QJsonObject lost;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        const QJsonObject step = object(steps[i]);
        EXPECT_EQ(step.keys(), QStringList({"commands", "event", "kind", "servers", "text", "time"}));
        EXPECT_TRUE(lines[i].endsWith(step["text"].toString().toUtf8()));
        EXPECT_EQ(step["time"], object(events.value(step["event"].toInt()))["time"]);
        lost = step["kind"] == "lost" ? step : lost;
    }
    EXPECT_EQ(lost["commands"].toArray(), QJsonArray{"set x 9"});
    EXPECT_EQ(run("simulate minority-leader --story --quiet").status, 2);
}

TEST(CommandLine, ChecksTheLogOfAnotherRaft) {
    const QString path = QDir::temp().filePath(QStringLiteral("raftarium-two-votes.log"));
    const QString junit = path + QStringLiteral(".xml");
    ASSERT_TRUE(raft::saveFile(path.toStdString(), "starting\n"
                                                   "{\"server\": 0, \"role\": \"candidate\", \"currentTerm\": 2}\n"
                                                   "{\"server\": 2, \"role\": \"candidate\", \"currentTerm\": 2}\n"
                                                   "{\"server\": 1, \"votedFor\": 0, \"currentTerm\": 2}\n"
                                                   "{\"server\": 1, \"votedFor\": 2, \"currentTerm\": 2}\n"));

    const ProcessResult ran = run({"check", "--trace", path, "--junit", junit});

    EXPECT_EQ(ran.status, 1);
    EXPECT_EQ(ran.errors.toStdString(), path.toStdString() +
                                            ":5: S1 votes for S2 in term 2: it voted for S0 at line 4. "
                                            "(request-vote.receiver.2)\n");
    EXPECT_NE(raft::loadFile(junit.toStdString()).value().find("failures=\"1\""), std::string::npos);
    const QJsonObject json = QJsonDocument::fromJson(run({"check", "--trace", "--json", path}).results).object();
    EXPECT_EQ(json["servers"].toInt(), 3);
    EXPECT_EQ(json["wrong"].toArray()[0].toObject()["rule"].toString(), "request-vote.receiver.2");
    EXPECT_EQ(run({"check", path}).status, 0) << "it can be opened";
    EXPECT_EQ(run({"check", "--junit", junit, path}).errors.toStdString(),
              "raftarium: --junit: this has no effect without --trace; allowed: check --trace FILE...\n");
    QFile::remove(path);
    QFile::remove(junit);
}

TEST(CommandLine, DoesNotReportAnUnknownTermAsZero) {
    const QString path = QDir::temp().filePath(QStringLiteral("raftarium-no-term.log"));
    ASSERT_TRUE(raft::saveFile(path.toStdString(), "S1 becomes candidate\nS1 becomes leader\n"));

    EXPECT_TRUE(run({"check", "--trace", path}).lines().front().endsWith(", term unknown"));
    QFile::remove(path);
}

TEST(CommandLine, OptionsThatNeedOthersSaySo) {
    const ProcessResult ran = run("simulate --option leaseReads");
    EXPECT_EQ(ran.status, 2);
    EXPECT_TRUE(ran.errors.startsWith("raftarium: --option leaseReads: leaseReads needs checkQuorum and "
                                      "leaderStickiness"))
        << ran.errors.constData();
    EXPECT_EQ(run("simulate --quiet --option leaseReads --option checkQuorum --option leaderStickiness").status, 0);
}

void expectErrors(std::initializer_list<std::pair<const char*, const char*>> rows) {
    for (const auto& [arguments, error] : rows) {
        const ProcessResult ran = run(arguments);
        EXPECT_EQ(ran.status, 2) << arguments;
        EXPECT_EQ(ran.errors.toStdString(), error);
        EXPECT_EQ(ran.results.toStdString(), "") << arguments;
    }
}

TEST(CommandLine, RefusesBadValuesAndSaysWhatIsAllowed) {
    expectErrors({
        {"-n 0", "raftarium: -n: \"0\"; allowed: a whole number from 1 to 101\n"},
        {"-n 102", "raftarium: -n: \"102\"; allowed: a whole number from 1 to 101\n"},
        {"simulate -n three", "raftarium: -n: \"three\"; allowed: a whole number from 1 to 101\n"},
        {"simulate -n -3", "raftarium: -n: \"-3\"; allowed: a whole number from 1 to 101\n"},
        {"simulate -n 5x", "raftarium: -n: \"5x\"; allowed: a whole number from 1 to 101\n"},
        {"simulate -n 18446744073709551619",
         "raftarium: -n: \"18446744073709551619\"; allowed: a whole number from 1 to 101\n"},
        {"-n", "raftarium: -n: the value is missing; allowed: 1 to 101\n"},
        {"--seed 9007199254740992",
         "raftarium: --seed: \"9007199254740992\"; allowed: a whole number from 0 to 9007199254740991\n"},
        {"simulate --seed 1.5", "raftarium: --seed: \"1.5\"; allowed: a whole number from 0 to 9007199254740991\n"},
        {"--preset fast", "raftarium: --preset: \"fast\" is not available; allowed: paper-basic, "
                          "paper-complete, dissertation, production\n"},
        {"--preset", "raftarium: --preset: the value is missing; allowed: paper-basic, paper-complete, dissertation, "
                     "production\n"},
        {"simulate --weather fog", "raftarium: --weather: \"fog\" is not available; allowed: calm, rough, storm\n"},
        {"--weather", "raftarium: --weather: the value is missing; allowed: calm, rough, storm\n"},
        {"simulate --load 100001", "raftarium: --load: \"100001\"; allowed: a whole number from 0 to 100000\n"},
        {"simulate --clients 101", "raftarium: --clients: \"101\"; allowed: a whole number from 0 to 100\n"},
        {"simulate --clients 2 --reads 60 --compares 41",
         "raftarium: --compares: --reads and --compares exceed 100 % together; allowed: together at most 100\n"},
        {"simulate --clients 2 --read-mode stale",
         "raftarium: --read-mode: \"stale\" is not available; allowed: log, readIndex, lease, local\n"},
        {"simulate --reads 50", "raftarium: --load: no commands are sent, so the other load options have no effect; "
                                "allowed: --load R or --clients N with them\n"},
        {"simulate --until 10", "raftarium: --until: \"10\"; allowed: a number with a unit: us, ms, s, m or h, as in "
                                "500ms, 10s, 1.5h\n"},
        {"simulate --until-event -1",
         "raftarium: --until-event: \"-1\"; allowed: a whole number from 0 to 9007199254740991\n"},
    });
}

TEST(CommandLine, RefusesUnknownAndConflictingArguments) {
    expectErrors({
        {"simulate --until 1s --until-event 5",
         "raftarium: --until-event: this cannot be combined with --until; allowed: one of --until, --until-event\n"},
        {"simulate --json --state", "raftarium: --state: this cannot be combined with --json; allowed: one of --json, "
                                    "--state, --client-history, --quiet\n"},
        {"simulate --state --quiet", "raftarium: --quiet: this cannot be combined with --state; allowed: one of "
                                     "--json, --state, --client-history, --quiet\n"},
        {"simulate --json=1", "raftarium: --json: this takes no value; allowed: --json\n"},
        {"-h=1", "raftarium: -h: this takes no value; allowed: -h\n"},
        {"--colour",
         "raftarium: --colour: there is no such option; allowed: -n, --seed, --preset, --weather, "
         "--option, --defect, --load, --clients, --think-time, --reads, --compares, --read-mode, --keys, --help, "
         "--version\n"},
        {"a.raft b.raft", "raftarium: \"a.raft\": there is no such file; allowed: simulate, check, lesson, export, "
                          "site, test, explore, exercises, find, or a file\n"},
        {"a.raft --load 5",
         "raftarium: --load: the file already sets this; allowed: a file, or a new cluster with this option\n"},
        {"simulat", "raftarium: \"simulat\": there is no such command (did you mean simulate?); allowed: help, "
                    "simulate, check, lesson, export, site, test, explore, exercises, find, or a file\n"},
        {"a.raft --seed 3", "raftarium: --seed: the file already sets this; allowed: a file, or -n, --seed, --preset, "
                            "--weather, --option, --defect\n"},
        {"a.raft --option preVote", "raftarium: --option: the file already sets this; allowed: a file, or -n, --seed, "
                                    "--preset, --weather, --option, --defect\n"},
        {"simulate --option prevote",
         "raftarium: --option prevote: there is no option \"prevote\" (did you mean preVote?); allowed: "
         "entriesPerMessage, noOp, "
         "acceleratedBackoff, leaderStickiness, preVote, checkQuorum, leadershipTransfer, readIndex, leaseReads, "
         "sessions, jointConsensus, singleServerChanges, applyTimeConfiguration, electionPriority, asyncWrites, "
         "stepDownWhenFull, pipelining, batching, bytesPerMessage, inFlightBytes, uncommittedEntries, snapshots\n"},
        {"simulate --option pipelining", "raftarium: --option pipelining: found true; allowed: false, or 1 to 1000\n"},
        {"--option noOp=perhaps", "raftarium: --option noOp=perhaps: found \"perhaps\"; allowed: true, false\n"},
        {"--option entriesPerMessage=0",
         "raftarium: --option entriesPerMessage=0: found 0; allowed: an integer from 1 to 1000\n"},
        {"--option", "raftarium: --option: the value is missing; allowed: a name, or NAME=VALUE\n"},
    });
}

TEST(CommandLine, ErrorsStayOnOneLineWhateverTheArgumentsAre) {
    const ProcessResult ran = run(QStringList{"simulate", "--preset", QStringLiteral("a\n\x1b[31mb\u009b")});

    EXPECT_EQ(ran.errors.toStdString(), "raftarium: --preset: \"a??[31mb?\" is not available; allowed: paper-basic, "
                                        "paper-complete, dissertation, production\n");
}

TEST(CommandLine, RandomFaultsWorkTheSameInANewClusterAsInAFile) {
    const ProcessResult calm = run("simulate -n 3 --seed 5 --until 20s --weather calm");
    const ProcessResult storm = run("simulate -n 3 --seed 5 --until 20s --weather storm");

    EXPECT_EQ(calm.results, run("simulate -n 3 --seed 5 --until 20s").results);
    EXPECT_EQ(storm.status, 0);
    EXPECT_TRUE(storm.results.contains(" stops")) << storm.results.left(2000).constData();
    EXPECT_NE(storm.summary("hash"), calm.summary("hash"));
    const auto command = raftarium::parseCommandLine({"--weather", "rough"});
    ASSERT_TRUE(command.has_value());
    EXPECT_EQ(std::get<raftarium::WindowArguments>(*command).configuration.weather, raft::weatherAt(1));
}

TEST(CommandLine, MakesTheSameLoadForTheWindowAsForASimulation) {
    const QStringList load{"--clients", "4", "--reads", "50", "--read-mode", "readIndex", "--keys", "3"};

    const auto window = raftarium::parseCommandLine(load);
    const auto simulation = raftarium::parseCommandLine(QStringList("simulate") + load);

    ASSERT_TRUE(window.has_value() && simulation.has_value());
    const raft::Load& shown = std::get<raftarium::WindowArguments>(*window).configuration.load;
    EXPECT_EQ(shown.clients, 4U);
    EXPECT_EQ(shown, std::get<raftarium::SimulateArguments>(*simulation).configuration.load);
}

TEST(CommandLine, WithoutADisplayOneLineSaysWhatToDo) {
    const ProcessResult ran = run("-n 5");

    EXPECT_EQ(ran.status, 2);
    EXPECT_EQ(ran.results.toStdString(), "");
    EXPECT_EQ(ran.errors.toStdString(), "raftarium: there is no display to open a window on; start it on a desktop, or "
                                        "use \"raftarium simulate\", which needs none\n");
}

TEST(CommandLine, RefusesEmptyArguments) {
    EXPECT_EQ(run(QStringList{"-n", ""}).errors.toStdString(),
              "raftarium: -n: \"\"; allowed: a whole number from 1 to 101\n");
    EXPECT_EQ(run(QStringList{"simulate", ""}).status, 2);
    EXPECT_EQ(run(QStringList{""}).status, 2);
}

TEST(CommandLine, AMistypedWordGetsTheNearestRightOne) {
    const std::pair<const char*, QByteArray> rows[] = {{"exprot a.raft -o a.mp4", "export"},
                                                       {"help exercise", "exercises"},
                                                       {"simulate --sede 3", "--seed"},
                                                       {"simulate -seed 3", "--seed"},
                                                       {"explore --defect forgetvote", "forgetVote"},
                                                       {"simulate --preset prod", "production"},
                                                       {"simulate figure8", "figure-8"},
                                                       {"export lecture45 -o a.pdf", "lecture-45"},
                                                       {"export figure-8 -o a.png --panels stage,log", "logs"}};
    for (const auto& [arguments, guess] : rows) {
        const ProcessResult ran = run(arguments);
        EXPECT_EQ(ran.status, 2) << arguments;
        EXPECT_TRUE(ran.errors.contains("(did you mean " + guess + "?)")) << ran.errors.constData();
    }
    EXPECT_FALSE(run("simulate --defect banana").errors.contains("did you mean"));
}

TEST(CommandLine, PrintsHelpAndVersion) {
    const ProcessResult help = run("help simulate");
    EXPECT_EQ(help.status, 0);
    EXPECT_TRUE(help.errors.isEmpty());
    for (const char* option :
         {"-n N", "--seed S", "--preset P", "--weather W", "--option NAME", "--load R", "--clients N",
          "--think-time MS", "--reads P", "--compares P", "--read-mode M", "--keys N", "--until TIME",
          "--until-event K", "--json", "--state", "--quiet", "--branch B"})
        EXPECT_TRUE(help.results.contains(option)) << option;
    for (const QByteArray& line : help.lines())
        EXPECT_LE(line.size(), 80) << line.constData();
    EXPECT_EQ(run("simulate --help").results, help.results);
    EXPECT_EQ(run("simulate -h").results, help.results);
    EXPECT_EQ(run("--version").results.toStdString(), "raftarium " RAFTARIUM_VERSION "\n");
}

TEST(CommandLine, OpensTheWindowOnTheClusterThatIsAskedFor) {
    const auto command = raftarium::parseCommandLine({"-n", "5", "--seed", "7", "--preset", "paper-basic"});
    ASSERT_TRUE(command);
    EXPECT_EQ(std::get<raftarium::WindowArguments>(*command).configuration, raft::ClusterConfiguration::ofSize(5, 7));

    const QString program = QString::fromUtf8(tests::program());
    const auto file = raftarium::parseCommandLine({program});
    ASSERT_TRUE(file);
    EXPECT_EQ(std::get<raftarium::WindowArguments>(*file).files, QStringList{program});

    const auto nothing = raftarium::parseCommandLine({});
    ASSERT_TRUE(nothing);
    EXPECT_EQ(std::get<raftarium::WindowArguments>(*nothing).configuration, raft::ClusterConfiguration::ofSize(3, 0));
}

TEST(Simulate, PrintsOneEventPerLineAndThenASummary) {
    const ProcessResult ran = run("simulate -n 3 --seed 7 --until 1s");

    EXPECT_EQ(ran.status, 0);
    EXPECT_TRUE(ran.errors.isEmpty());
    const QList<QByteArray> lines = ran.lines();
    const int events = ran.summary("events").toInt();
    ASSERT_GT(events, 10);
    ASSERT_EQ(lines.size(), events + 1 + 7);
    for (int i = 0; i < events; ++i) {
        const QList<QByteArray> words = lines[i].simplified().split(' ');
        EXPECT_EQ(words[0].toInt(), i);
        EXPECT_EQ(words[2], "s");
        EXPECT_TRUE(words[3].startsWith('S')) << lines[i].constData();
        EXPECT_TRUE(lines[i].endsWith('.')) << lines[i].constData();
    }
    EXPECT_TRUE(lines[0].contains("starts an election in term 1")) << lines[0].constData();
    EXPECT_TRUE(lines[events].isEmpty());
    EXPECT_EQ(ran.summary("time"), "1.000000 s");
    EXPECT_EQ(ran.summary("term"), "1");
    EXPECT_TRUE(ran.summary("leader").startsWith('S'));
    EXPECT_EQ(ran.summary("hash").size(), 16);
}

TEST(Simulate, RunsThreeServersForTenSecondsByDefault) {
    const ProcessResult ran = run("simulate --quiet");

    EXPECT_EQ(ran.errors, "");
    EXPECT_EQ(ran.lines().size(), 7);
    EXPECT_EQ(ran.summary("time"), "10.000000 s");
    EXPECT_EQ(ran.results, run("simulate --quiet -n 3 --seed 0 --preset paper-basic --load 0 --until 10s").results);
}

TEST(Simulate, GivesTheSameRunForTheSameArgumentsButNotForANewSeed) {
    const char* arguments = "simulate -n 5 --seed 42 --load 50 --until 2s";
    const ProcessResult first = run(arguments);

    EXPECT_EQ(first.results, run(arguments).results);
    EXPECT_NE(first.summary("hash"), run("simulate -n 5 --seed 43 --load 50 --until 2s").summary("hash"));
    EXPECT_EQ(first.summary("hash"), run("simulate -n 5 --seed 42 --load 50 --until 2s --quiet").summary("hash"));
}

TEST(Simulate, EndsAfterTheGivenNumberOfEvents) {
    EXPECT_EQ(run("simulate --json --until-event 25").lines().size(), 25);
    EXPECT_EQ(run("simulate --json --until-event 0").lines().size(), 0);
    EXPECT_EQ(run("simulate --quiet --until-event 25").summary("events"), "25");
}

TEST(Simulate, PrintsOneJsonObjectPerEvent) {
    const ProcessResult ran = run("simulate -n 5 --seed 3 --load 20 --until 2s --json");

    const QList<QByteArray> lines = ran.lines();
    ASSERT_GT(lines.size(), 100);
    for (int i = 0; i < lines.size(); ++i) {
        const QJsonObject event = object(lines[i]);
        ASSERT_EQ(event["event"].toInt(), i);
        for (const char* key : {"time", "kind", "server", "cause", "rules", "message", "changes", "text"})
            ASSERT_TRUE(event.contains(QLatin1String(key))) << lines[i].constData();
    }
}

TEST(CommandLine, ClientsSendRequestsAsMessagesInTheRequestedMix) {
    const char* arguments = "simulate -n 3 --seed 4 --preset paper-complete --clients 3 --think-time 20 --reads 50 "
                            "--compares 20 --read-mode readIndex --keys 2 --until 3s --check";
    const ProcessResult ran = run(arguments);

    EXPECT_EQ(ran.status, 0);
    for (const char* words : {"C3 asks ", "“get k1”", "“cas k0 ", "C1 has S1's answer to "})
        EXPECT_TRUE(ran.results.contains(words)) << words;
    EXPECT_FALSE(ran.results.contains("“set k2 ")) << "there are two keys";
    EXPECT_EQ(ran.results, run(arguments).results);
}

TEST(Simulate, PrintsTheFinalStateAsOneJsonObject) {
    const ProcessResult ran = run("simulate -n 3 --seed 7 --load 5 --until 3s --state");

    ASSERT_EQ(ran.lines().size(), 1);
    const QJsonObject state = object(ran.results);
    EXPECT_EQ(state["time"].toInt(), 3'000'000);
    EXPECT_EQ(state["hash"].toString().toUtf8(),
              run("simulate -n 3 --seed 7 --load 5 --until 3s --quiet").summary("hash"));
    EXPECT_TRUE(state["violations"].isNull()) << "nobody looked for any";
    EXPECT_TRUE(object(run("simulate -n 3 --seed 7 --until 3s --check --state").results)["violations"].isArray());
    EXPECT_TRUE(state["inFlight"].isArray());
    const QJsonArray servers = state["servers"].toArray();
    ASSERT_EQ(servers.size(), 3);
    int leaders = 0;
    for (const auto& each : servers) {
        const QJsonObject server = each.toObject();
        const bool leads = server["role"] == QLatin1String("leader");
        leaders += leads ? 1 : 0;
        EXPECT_EQ(server["nextIndex"].isObject(), leads);
        EXPECT_GT(server["log"].toArray().size(), 5);
        EXPECT_EQ(server["log"].toArray().first().toObject()["kind"].toString(), "command");
        EXPECT_FALSE(server["keys"].toObject().isEmpty());
    }
    EXPECT_EQ(leaders, 1);
}

TEST(Simulate, RunsClustersOfEverySizeThatIsAllowed) {
    for (const char* size : {"1", "2", "101"}) {
        const ProcessResult ran = run(QStringList{"simulate", "-n", size, "--until", "2s", "--state"});
        EXPECT_EQ(ran.status, 0);
        EXPECT_EQ(object(ran.results)["servers"].toArray().size(), QByteArray(size).toInt());
    }
}

TEST(Simulate, ChecksSafetyWhenAskedTo) {
    const ProcessResult ran = run("simulate -n 5 --seed 9 --load 100 --until 5s --quiet --check");

    EXPECT_EQ(ran.status, 0);
    EXPECT_TRUE(ran.errors.isEmpty());
    EXPECT_EQ(ran.results, run("simulate -n 5 --seed 9 --load 100 --until 5s --quiet").results);
}

TEST(Simulate, PrintsOneLinePerViolationAndExitsWithOne) {
    raftarium::SimulateArguments arguments;
    arguments.configuration = raft::ClusterConfiguration::ofSize(3, 1);
    // Two logs that no correct run can produce: both have index 1 of term 1, but the entries differ.
    arguments.configuration.servers[0].log = {{1, raft::Shared(*raft::Command::parse("set x 1"))}};
    arguments.configuration.servers[1].log = {{1, raft::Shared(*raft::Command::parse("set x 2"))}};
    arguments.printed.output = raftarium::Output::state;
    arguments.printed.check = true;
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();

    const int status = raftarium::simulate(arguments);

    const QByteArray results = QByteArray::fromStdString(testing::internal::GetCapturedStdout());
    const QByteArray errors = QByteArray::fromStdString(testing::internal::GetCapturedStderr());
    EXPECT_EQ(status, 1);
    EXPECT_EQ(errors.split('\n').front().toStdString(),
              "raftarium: at the beginning: Log Matching: S2 and S1 both hold an entry of term 1 at index 1, but with "
              "different commands: set x 2 and set x 1");
    const QJsonObject violation = object(results)["violations"].toArray().first().toObject();
    EXPECT_EQ(violation["property"].toString(), "log-matching");
    EXPECT_TRUE(violation["event"].isNull());
}

TEST(Simulate, SaysWhenItsResultsCannotBeWritten) {
    QProcess process;
    process.setStandardOutputFile(QStringLiteral("/dev/full"));
    process.start(QString::fromLocal8Bit(tests::program()), {"simulate", "--until", "60s"}, QIODevice::ReadOnly);
    ASSERT_TRUE(process.waitForFinished(tests::kPatience));

    EXPECT_EQ(process.exitCode(), 2);
    EXPECT_TRUE(process.readAllStandardError().startsWith("raftarium: stdout: cannot be written: "));
}
