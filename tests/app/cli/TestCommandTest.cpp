// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/CommandLine.h"
#include "tests/Needs.h"
#include "tests/Sizes.h"
#include "tests/support/window/Labs.h"
#include "tests/support/window/Program.h"

#include <QProcess>
#include <QRegularExpression>
#include <QXmlStreamReader>

// `raftarium test`, and a lab or a command on the command line.

namespace tests {
namespace {

QJsonObject resultOf(const ProcessResult& ran) { return QJsonDocument::fromJson(ran.results).object(); }

TEST(TestCommand, ACorrectLabPassesAndNoFileOfItChanges) {
    SKIP_WITHOUT("go");
    for (const char* year : {"2021", "2025", "2026"}) {
        const LabCopy lab(year);
        const auto before = filesIn(lab.folder());
        const ProcessResult ran = run({"test", lab.folder(), "--json", "--minutes", "0.02"});
        EXPECT_EQ(ran.status, 0) << ran.results.toStdString() << ran.errors.toStdString();
        EXPECT_GE(resultOf(ran)["played"].toInt(), 62);
        EXPECT_GT(resultOf(ran)["left"].toInt(), 0);
        EXPECT_GT(resultOf(ran)["seeds"].toInt(), 0);
        EXPECT_EQ(resultOf(ran)["parts"].toObject()["D"].toString(),
                  year == QString("2025") ? "passed" : "notApplicable");
        EXPECT_EQ(filesIn(lab.folder()), before);
    }
}

class ChangedLab : public testing::TestWithParam<int> {};

void expectFinding(const QJsonValue& wanted, const QJsonArray& findings) {
    ASSERT_EQ(findings.size(), wanted["findings"].toInt(1));
    EXPECT_EQ(findings[0]["rule"].toString(), wanted["rule"].toString(findings[0]["rule"].toString()));
    EXPECT_TRUE(findings[0]["text"].toString().contains(QRegularExpression(wanted["text"].toString())));
}

int failuresIn(const QByteArray& junit) {
    int failures = 0;
    QXmlStreamReader xml(junit);
    while (!xml.atEnd())
        failures += xml.readNext() == QXmlStreamReader::StartElement && xml.name() == u"failure" ? 1 : 0;
    return xml.hasError() ? -1 : failures;
}

TEST_P(ChangedLab, GetsItsVerdict) {
    SKIP_WITHOUT("go");
    const QJsonValue wanted = labMistakes().at(GetParam());
    if (wanted["needs"].isString() && QProcess::execute("go", {"list", wanted["needs"].toString()}) != 0)
        GTEST_SKIP() << "it needs a newer Go";
    const LabCopy lab(wanted["lab"].toString());
    lab.change(wanted);
    const QStringList part =
        wanted["part"].isString() ? QStringList{"--part", wanted["part"].toString()} : QStringList();
    const ProcessResult ran =
        run(QStringList{"test", "--json", "--junit", lab.path("out.xml"), lab.path("src")} + part);
    const QJsonObject result = resultOf(ran);
    const QJsonArray reasons{result["findings"], result["remarks"], result["unchecked"], result["gaveUp"]};
    SCOPED_TRACE((ran.errors + QJsonDocument(reasons).toJson(QJsonDocument::Compact)).toStdString());
    const bool fails = wanted["rule"].isString() || wanted["text"].isString();
    EXPECT_EQ(ran.status, fails ? 1 : 0);
    EXPECT_EQ(failuresIn(contentOf(lab.path("out.xml"))), result["failed"].toArray().size());
    EXPECT_TRUE(result["remarks"][0].toString().contains(wanted["remark"].toString()));
    if (fails)
        return expectFinding(wanted, result["findings"].toArray());
    EXPECT_EQ(result["remarks"].toArray().size(), wanted["remark"].isString() ? 1 : 0);
    EXPECT_TRUE(result["unchecked"].toArray().isEmpty());
}

// Each lab is built anew, so only the full size has them all.
INSTANTIATE_TEST_SUITE_P(
    Each, ChangedLab, testing::Range(0, static_cast<int>(labMistakes().size()), isFullSize() ? 1 : 4),
    [](const auto& each) {
        const QJsonValue mistake = labMistakes().at(each.param);
        return (mistake["name"].toString().replace('-', '_') + "_" + mistake["lab"].toString()).toStdString();
    });

TEST(TestCommand, ALabWithOnlyElectionsPassesPartAAndFailsOnce) {
    SKIP_WITHOUT("go");
    const LabCopy lab("2025");
    lab.replace("if rf.role != \"leader\" {", "if true {");
    lab.replace("rf.persister.Save(data.Bytes(), rf.snapshot)", "");
    EXPECT_EQ(run({"test", "--part", "A", lab.folder()}).status, 0);
    const QJsonObject all = resultOf(run({"test", "--json", lab.folder()}));
    EXPECT_EQ(all["parts"].toObject(),
              (QJsonObject{{"A", "passed"}, {"B", "failed"}, {"C", "gaveUp"}, {"D", "gaveUp"}}));
    EXPECT_EQ(all["failed"].toArray().size(), 1);
}

TEST(TestCommand, AnEmptySnapshotMethodDoesNotPassPartD) {
    SKIP_WITHOUT("go");
    const LabCopy lab("2021");
    lab.append("func (rf *Raft) Snapshot(index int, data []byte) {}\n");
    const ProcessResult ran = run({"test", "--part", "D", lab.folder()});
    EXPECT_EQ(ran.status, 3);
    EXPECT_TRUE(ran.results.contains("Part D: snapshots – not tested")) << ran.results.toStdString();
}

TEST(TestCommand, ALabRunsFromItsOwnFolderWhateverGoIsSetTo) {
    SKIP_WITHOUT("go");
    const LabCopy lab("2026");
    writeFile(lab.path("go.work"), "go 1.18\n");
    // Git refuses this as it refuses the repository of another user.
    writeFile(lab.path(".git/HEAD"), "none");
    QProcess test;
    test.setWorkingDirectory(lab.path("src/raft1"));
    test.start("env", {"GOFLAGS=-race", "GO111MODULE=off", program(), "test", "--part", "A", "."});
    ASSERT_TRUE(test.waitForFinished(600'000));
    EXPECT_EQ(test.exitCode(), 0) << test.readAllStandardError().toStdString();
}

/// The exit status, and all that was printed.
std::pair<int, QString> testedWith(const raftarium::TestArguments& arguments) {
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    const int status = raftarium::testOwnRaft(arguments);
    return {status,
            QString::fromStdString(testing::internal::GetCapturedStdout() + testing::internal::GetCapturedStderr())};
}

TEST(TestCommand, OneSituationIsRepeatedExplainedAndSaved) {
    SKIP_WITHOUT("go");
    const LabCopy lab("2025");
    lab.replace(" && rf.termAt(index) == term", "");
    raftarium::TestArguments arguments{
        .program = {lab.folder().toStdString()}, .situation = "contradicting-snapshot", .saved = lab.path("run.raft")};
    const auto [status, words] = testedWith(arguments);
    EXPECT_EQ(status, 1);
    for (const char* part :
         {"Rule: InstallSnapshot, receiver's rule 7", R"(Handler: InstallSnapshot \(raft1/raft.go:\d+\))",
          R"(1   1   1   1 .* before\n +\(1\) \(2\) \(2\)  1 .* after)", "0 of 1 situations"})
        EXPECT_TRUE(words.contains(QRegularExpression(part))) << part << " in " << words.toStdString();
    const ProcessResult replayed = run({"simulate", arguments.saved});
    EXPECT_EQ(replayed.status, 0) << replayed.errors.toStdString();
    EXPECT_TRUE(replayed.results.contains("it keeps those that follow"));

    arguments.situation = "contradicting";
    EXPECT_TRUE(
        testedWith(arguments).second.contains("no situation \"contradicting\"; allowed: a-leader-is-elected, "));
    arguments.saved = lab.path("src/raft1/raft.go");
    EXPECT_TRUE(testedWith(arguments).second.contains("allowed: a name such as run.raft"));
}

TEST(TestCommand, AWrongRequestLeadsToTheLineThatFillsItIn) {
    SKIP_WITHOUT("go");
    const LabCopy lab("2025");
    lab.replace("rf.offset, rf.log[0].Term, rf.snapshot", "rf.offset, rf.termAt(rf.last()), rf.snapshot");
    const QString words = run({"test", "--situation", "never-steps-back-with-snapshots", lab.folder()}).results;
    QFile source(lab.path("src/raft1/raft.go"));
    ASSERT_TRUE(source.open(QIODevice::ReadOnly));
    const QByteArrayList lines = source.readAll().split('\n');
    const auto lineAfter = [&](const QString& text) {
        return lines.value(QRegularExpression(text + R"( raft1/raft.go:(\d+))").match(words).captured(1).toInt() - 1);
    };

    EXPECT_TRUE(lineAfter("fills in this InstallSnapshot at").contains("rf.termAt(rf.last())")) << words.toStdString();
    EXPECT_TRUE(lineAfter("reply to AppendEntries .after").contains("new(AppendEntriesReply)"));
}

void expectRefusal(const QStringList& arguments, const char* words) {
    const ProcessResult ran = run(QStringList("test") + arguments);
    EXPECT_EQ(ran.status, 2) << words;
    EXPECT_TRUE(ran.errors.contains(words)) << ran.errors.toStdString();
}

TEST(TestCommand, AFailureToBuildExitsWithTwo) {
    SKIP_WITHOUT("go");
    const LabCopy slip("2021");
    slip.append("\nfunc slip() { return 1 + }\n");
    const QByteArray line = QByteArray::number(contentOf(slip.path("src/raft/raft.go")).count('\n'));
    expectRefusal({slip.folder()}, ("raft/raft.go:" + line + ":").constData());
    const LabCopy needy("2021");
    writeFile(needy.path("src/raft/more.go"), "package raft\n\nimport _ \"example.invalid/logger\"\n");
    expectRefusal({needy.folder()}, "The lab needs example.invalid/logger, which Go does not have");
    expectRefusal({needy.path("src/labrpc")}, "is not a lab");
}

TEST(TestCommand, AFailureToStartExitsWithTwo) {
    expectRefusal({"--", "no-such-program"}, "“no-such-program” cannot be started");
    expectRefusal({"--", "/bin/sh", "-c", "echo broken >&2; exit 7"}, "exit status 7");
    expectRefusal({"--part", "E", "--", "true"}, "A, B, C, D");
    expectRefusal({"-o", "run.raft", "--", "true"}, "allowed: --situation NAME -o OUT");
    expectRefusal({"--situation", "basics", "--minutes", "1", "--", "true"}, "cannot be combined with --situation");
    expectRefusal({}, "test FOLDER, test -- COMMAND");
}

TEST(TestCommand, ARaftThatDoesNothingDoesNotPass) {
    const ProcessResult ran =
        run({"test", "--", "/bin/sh", "-c", "while read -r line; do echo '{\"done\": true}'; done"});
    EXPECT_EQ(ran.status, 1);
    EXPECT_TRUE(ran.results.contains("No server has started an election. (followers.2)")) << ran.results.toStdString();
    EXPECT_TRUE(ran.results.contains("\n0 of ")) << "no situation passes without its recovery";
}

TEST(TestCommand, ALabOrACommandWorksWithTheOptionsOfANewCluster) {
    const QString lab = QString(dataFolder()) + "/labs/2026";
    const auto window = [](const QStringList& arguments) {
        return std::get<raftarium::WindowArguments>(raftarium::parseCommandLine(arguments).value());
    };
    EXPECT_EQ(window({lab, "-n", "5"}).program.folder, lab.toStdString());
    EXPECT_EQ(window({lab, "-n", "5"}).configuration.servers.size(), 5U);
    EXPECT_EQ(window({"--seed", "4", "--", "java", "-cp", ".", "Stage"}).program.command,
              (std::vector<std::string>{"java", "-cp", ".", "Stage"}));
    // Other folders are logs, and a file after two dashes is still a file.
    EXPECT_TRUE(window({QString(sourceFolder()) + "/docs/logs"}).program.empty());
    EXPECT_TRUE(window({"--", QString(resourcesFolder()) + "/scenarios/figure-8.raft"}).program.empty());
    EXPECT_FALSE(raftarium::parseCommandLine({lab, "--defect", "voteAgain"}));
}

} // namespace
} // namespace tests
