// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/live/trials/Trial.h"
#include "tests/Needs.h"
#include "tests/Waiting.h"
#include "tests/support/core/ModelProgram.h"
#include "tests/support/window/Labs.h"
#include "tests/support/window/Program.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/shipped/Shipped.h"

#include <csignal>

// Only a situation that was played to its end and judged has passed.

namespace raft {
namespace {

/// The manual's server in Python, with some changes.
class Outcomes : public testing::Test {
protected:
    void SetUp() override { SKIP_WITHOUT("/usr/bin/python3"); }

    void change(const char* from, const QByteArray& to) {
        ASSERT_TRUE(source_.contains(from)) << from;
        source_.replace(from, to);
    }
    /// Adds a line where the state is reported.
    void beforeReport(const QByteArray& line) {
        change("        self.say(disk=", "        " + line + "\n        self.say(disk=");
    }
    QStringList command() {
        tests::writeFile(path("raft.py"), source_);
        return {"/usr/bin/python3", path("raft.py")};
    }
    TrialSetting setting() {
        const QStringList words = command();
        return {raftarium::startOwnRaft({{}, {words[0].toStdString(), words[1].toStdString()}}).value(), inEnglish};
    }
    Trial situation(const char* name) { return tryScenario(setting(), name, raftarium::shippedScenario(name).value()); }
    [[nodiscard]] QString path(const char* name) const { return folder_.filePath(name); }
    static void expectFailure(const Trial& trial, const char* words) {
        EXPECT_EQ(trial.outcome, TrialOutcome::failed) << trial.reason;
        const std::string text = trial.failure.value_or(Failure()).text;
        EXPECT_NE(text.find(words), std::string::npos) << text;
    }

private:
    QTemporaryDir folder_;
    QByteArray source_ = tests::contentOf(tests::pythonExample()[1]);
};

TEST_F(Outcomes, ABusyRaftThatNeverCommitsFails) {
    change("self.advance_commit_index()\n        elif", "self.replicate(peer)\n        elif");
    TrialSetting small = setting();
    small.mostEvents = 2'000;
    expectFailure(tryBasics(small), "for 2000 events.");
}

TEST_F(Outcomes, ALeaderThatRetriesTheSameIndexFails) {
    change("self.next_index[peer] -= 1", "pass");
    expectFailure(situation("never-steps-back"), "more than 1000 times in a row");
}

TEST_F(Outcomes, WithoutAStateProgressIsJudgedByWhatIsApplied) {
    beforeReport("state = {}");
    EXPECT_EQ(tryBasics(setting()).outcome, TrialOutcome::passed);
    EXPECT_EQ(whatIsUnchecked(setting().program->traits()).size(), 3U);
    EXPECT_EQ(situation("figure-7").outcome, TrialOutcome::passed);
    change("self.advance_commit_index()", "pass");
    EXPECT_EQ(tryBasics(setting()).outcome, TrialOutcome::gaveUp);
    beforeReport("self.say(reportsApplied=True)");
    expectFailure(tryBasics(setting()), "has not applied the command");
}

TEST_F(Outcomes, WithoutAStateAgreementIsJudgedByWhatIsApplied) {
    beforeReport("state = {}; applied = [{**each, 'command': f'set x {raft.me}'} for each in applied]");
    expectFailure(tryBasics(setting()), "at index 1, where");
}

TEST_F(Outcomes, NamesAreUnderstoodByTheirEnds) {
    beforeReport("state['highestCommitted'] = state.pop('commitIndex')");
    beforeReport(
        "state['log'] = [{'ElectionTerm': each['term'], 'command': each['command']} for each in state['log']]");
    EXPECT_TRUE(whatIsUnchecked(setting().program->traits()).empty());
    EXPECT_EQ(situation("figure-7").outcome, TrialOutcome::passed);
}

TEST_F(Outcomes, AProgramInAnotherLanguageIsTestedWithSnapshots) {
    EXPECT_EQ(tryOwnSituation(setting(), "contradicting-snapshot").outcome, TrialOutcome::passed);
    change("if agrees else []", "");
    expectFailure(tryOwnSituation(setting(), "contradicting-snapshot"), "it keeps those that follow");
}

TEST_F(Outcomes, ASituationThatTookADifferentCourseHasNotPassed) {
    // To the others, this request is merely lost; but the scenario wants to delay it.
    beforeReport("raft.outbox[:] = [m for m in raft.outbox if (raft.me, m['to'], m['type'], m['term']) != (2, 1, "
                 "'RequestVote', 1)]");
    const Trial trial = situation("heartbeat-clears-the-vote");
    EXPECT_EQ(trial.outcome, TrialOutcome::notApplicable);
    EXPECT_NE(trial.reason.find("different course"), std::string::npos) << trial.reason;
}

TEST_F(Outcomes, AScenarioThatMeetsADifferentLeaderHasNotPassed) {
    // Each action is possible whoever leads, but the crash is meant for the leader.
    const Scenario scenario = readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3},
        "actions": [{"do": "timeout", "server": 1}, {"at": 2000, "do": "stop", "server": 1}]})")
                                  .value();
    EXPECT_EQ(tryScenario(setting(), "crash", scenario).outcome, TrialOutcome::passed);
    beforeReport("raft.outbox[:] = [m for m in raft.outbox if (raft.me, m['type']) != (0, 'RequestVote')]");
    EXPECT_EQ(tryScenario(setting(), "crash", scenario).outcome, TrialOutcome::notApplicable);
}

TEST_F(Outcomes, AFalseRequestIsNotBlamedOnTheVoter) {
    beforeReport("[m.update(lastLogTerm=m['term']) for m in raft.outbox if m['type'] == 'RequestVote']");
    expectFailure(situation("without-the-log-comparison"), "with a false request");
}

TEST_F(Outcomes, CompactingAtOnceIsNoMistake) {
    beforeReport("state.update(log=state['log'][raft.last_applied:], lastIncludedIndex=raft.last_applied)");
    EXPECT_EQ(tryOwnSituation(setting(), "behind-the-snapshot").outcome, TrialOutcome::passed);
    EXPECT_EQ(tryBasics(setting()).outcome, TrialOutcome::passed);
}

TEST_F(Outcomes, AFollowerMayAcknowledgeOnlySomeEntries) {
    change("            success = current and self.append_entries(message)\n",
           "            message = {**message, 'entries': message['entries'][:1]}\n"
           "            success = current and self.append_entries(message)\n");
    EXPECT_EQ(tryOwnSituation(setting(), "first-commands").outcome, TrialOutcome::passed);
    change("            message = {**message, 'entries': message['entries'][:1]}\n", "");
    change("self.append_entries(message)", "self.append_entries({**message, 'entries': message['entries'][:1]})");
    expectFailure(tryOwnSituation(setting(), "first-commands"), "which is not in its log");
}

TEST_F(Outcomes, AFieldIsFoundByAVariableInAStruct) {
    beforeReport("state['volatile'] = {'commitIndex': state.pop('commitIndex')}");
    change("leaderCommit=", "safe=");
    change(R"(request["leaderCommit"])", R"(request["safe"])");
    EXPECT_TRUE(whatIsUnchecked(setting().program->traits()).empty());
}

TEST_F(Outcomes, AFollowerThatRefusesANewTermGetsItsLogAgain) {
    SKIP_WITHOUT("go");
    const tests::LabCopy lab("2026");
    lab.replace("current := rf.sees(args.Term)\n\treply.Term = rf.CurrentTerm\n\tif !current {",
                "isNew := args.Term > rf.CurrentTerm\n\tcurrent := rf.sees(args.Term)\n\treply.Term = "
                "rf.CurrentTerm\n\tif !current || isNew {");
    const TrialSetting own{raftarium::startOwnRaft({lab.folder().toStdString()}).value(), inEnglish};
    EXPECT_EQ(tryScenario(own, "figure-7", raftarium::shippedScenario("figure-7").value()).outcome,
              TrialOutcome::passed);
}

TEST_F(Outcomes, GivenLogsDoNotApplyToServersThatReadOnlyTheirOwnBytes) {
    beforeReport("for each in raft.outbox: each['raw'] = json.dumps(each)");
    change(R"(self.raft.on_message(line["message"]))",
           "if 'raw' in line['message']: self.raft.on_message(json.loads(line['message']['raw']))");
    EXPECT_EQ(tryBasics(setting()).outcome, TrialOutcome::passed);
    const Trial trial = situation("figure-7");
    EXPECT_EQ(trial.outcome, TrialOutcome::notApplicable);
    EXPECT_TRUE(trial.reason.starts_with("It begins with given logs")) << trial.reason;
}

TEST_F(Outcomes, ALineThatCannotBeReadIsToldWithItsReason) {
    beforeReport("state['deadline'] = float('inf') if raft.role == 'leader' else 0");
    expectFailure(tryBasics(setting()), "line 1, column");
    change("state['deadline'] = float('inf')", "state['commitIndex'] = 2 ** 63 - 1");
    expectFailure(tryBasics(setting()), "to 9007199254740991");
}

TEST_F(Outcomes, OnlyTheLatestPrintsAreSavedAndWithoutColours) {
    beforeReport(R"(sys.stderr.write(('\x1b[31m' + 'x' * 79 + '\n') * 50); sys.stderr.flush())");
    LiveBench bench(setting().program);
    bench.pass(25'000'000);
    const std::string text = writeRecording(recordingOf(bench.timeline)).value();

    EXPECT_GT(bench.now().eventCount(), 2'000U);
    const auto printed = 80 * QByteArray::fromStdString(text).count(QByteArray(79, 'x'));
    EXPECT_TRUE(printed > 3'900'000 && printed <= 4'000'000) << printed;
    EXPECT_EQ(text.find("[31m"), std::string::npos);
    const Scenario saved = readScenario(text).value();
    Timeline again(saved.cluster);
    EXPECT_EQ(run(saved, again).status, RunStatus::good);
}

TEST_F(Outcomes, CtrlCReportsWhatIsKnownAndEndsWith3) {
    // Only situations after the first have a fourth server.
    beforeReport("raft.me == 3 and open(__file__ + '.begun', 'w').close(); del state['votedFor']");
    QProcess test;
    test.start(tests::program(),
               QStringList{"test", "--json", "--minutes", "60", "--junit", path("out.xml"), "--"} + command());
    ASSERT_TRUE(tests::eventually([this] { return QFile::exists(path("raft.py.begun")); }, 600'000));
    ::kill(static_cast<pid_t>(test.processId()), SIGINT);
    ASSERT_TRUE(test.waitForFinished(600'000));

    EXPECT_EQ(test.exitCode(), 3);
    const QJsonObject result = QJsonDocument::fromJson(test.readAll()).object();
    const QByteArray junit = tests::contentOf(path("out.xml"));
    EXPECT_TRUE(result["interrupted"].toBool());
    EXPECT_GT(result["passed"].toInt(), 0);
    EXPECT_EQ(junit.count("<skipped message=\"gave up"), result["gaveUp"].toArray().size());
    EXPECT_EQ(junit.count("<skipped"), result["left"].toInt());
    EXPECT_EQ(junit.count("<testcase"), result["played"].toInt() + result["left"].toInt());
    EXPECT_TRUE(junit.contains("No votedFor") && result["unchecked"][0].toString().startsWith("No votedFor"));
}

} // namespace
} // namespace raft
