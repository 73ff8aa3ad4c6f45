// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/Actions.h"
#include "tests/Needs.h"
#include "tests/Waiting.h"
#include "tests/support/core/ModelProgram.h"
#include "tests/support/window/Labs.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/jobs/ProcessProgram.h"

#include <QProcess>
#include <QtTest/QtTest>

// Real processes, well behaved and not.

namespace raftarium {
namespace {

using namespace std::chrono_literals;

/// A server that does nothing, and that does `misdeed` when a client asks it.
std::shared_ptr<const raft::LiveProgram> idleUntilAsked(const std::string& misdeed, std::chrono::milliseconds limit) {
    const std::string script = "while read -r line; do case $line in *'set x'*) echo trouble ahead >&2; " + misdeed +
                               ";; esac; echo '{\"done\": true}'; done";
    return startProgram({{"/bin/sh", "-c", script}}, {100s, limit}).value();
}

TEST(Processes, OneThatMisbehavesStopsAloneAndSaysWhy) {
    for (const auto& [misdeed, why] : std::vector<std::pair<std::string, std::string>>{
             {"exit 3", "Its process ended with exit status 3."},
             {"kill -s ABRT $$", "Its process was ended by signal 6."},
             {"sleep 100", "It did not finish its answer within 2000 ms"},
             {"while :; do echo '{}'; done", "It did not finish its answer within 2000 ms"},
             {"echo hello", "“hello” is not a JSON object"},
             {"echo '{\"send\": 3}'", "send: 3 (allowed: a message as an object"}}) {
        const auto limit = why.starts_with("It did not finish") ? 2s : 100s;
        raft::LiveBench bench(idleUntilAsked(misdeed, limit), raft::ClusterConfiguration::ofSize(3, 1));
        bench.timeline.seek(3);
        ASSERT_TRUE(bench.act(raft::action::Submit{{raft::CommandKind::set, "x", "1", {}}, 2}));
        bench.timeline.seek(5);
        const std::string remark = bench.remarks();
        EXPECT_TRUE(remark.starts_with("S1 has stopped.")) << remark;
        for (const std::string& part : {why, std::string("\"command\":\"set x 1\""), std::string("trouble ahead")})
            EXPECT_NE(remark.find(part), std::string::npos) << remark;
        EXPECT_TRUE(bench.now().findHost(2)->stopped);
        EXPECT_TRUE(bench.now().findHost(1)->isActive() && bench.now().findHost(3)->isActive());
        EXPECT_TRUE(bench.act(raft::action::Restart{2}));
    }
}

TEST(Processes, TimeStandsStillWhileAnAnswerIsLate) {
    const auto program = startProgram({{"/bin/sh", "-c",
                                        "read -r start; echo '{\"done\": true}'; while read -r line; do case $start in "
                                        "*'[0,1]'*) sleep 100;; esac; echo '{\"done\": true}'; done"}},
                                      {10s, 100s});
    raft::LiveBench bench(program.value(), raft::ClusterConfiguration::ofSize(2, 1));
    bench.live->replayTree().setMayWait([&bench] { return bench.timeline.history().known() < 2; });
    EXPECT_FALSE(bench.timeline.seekTime(1'000'000));
    EXPECT_TRUE(bench.timeline.awaitsAnswer());
    EXPECT_EQ(bench.now().now(), 0);
    EXPECT_EQ(bench.timeline.history().known(), 2U);
}

TEST(Processes, AStartThatHangsCanBeCancelled) {
    const auto program = startProgram({{"sleep", "10000"}}, {10'000s}, nullptr, [] { return false; });
    ASSERT_FALSE(program);
    EXPECT_EQ(program.error().problem.english(), "The start was cancelled.");
}

TEST(Processes, AProgramThatHasNoServer0CountsFrom1) {
    const auto program = startProgram({{"/bin/sh", "-c",
                                        "while read -r line; do case $line in *'\"server\":0'*) exit 1;; esac; "
                                        "echo '{\"done\": true}'; done"}});
    EXPECT_EQ(raft::LiveBench(program.value()).now().nameOf(1), "S1");
}

bool isAlive(const QByteArray& id) {
    const QByteArray state = tests::contentOf("/proc/" + id + "/stat");
    return !state.isEmpty() && !state.contains(") Z ");
}

TEST(Processes, NoneIsLeftWhenTheProgramIsKilled) {
    const QTemporaryDir place;
    const QString list = place.filePath("started");
    QProcess program;
    // Neither the process nor its child exits when its input closes. By the first input, the keeper knows the process.
    program.start(tests::program(),
                  {"test", "--", "/bin/sh", "-c", "read -r start; sleep 100 & echo $$ $! >\"$0\"; wait", list});
    ASSERT_TRUE(tests::eventually([&] { return tests::contentOf(list).endsWith('\n'); }));
    const QByteArrayList started = tests::contentOf(list).trimmed().split(' ');
    ASSERT_TRUE(isAlive(started.at(0)) && isAlive(started.at(1)));
    program.kill();
    program.waitForFinished();
    EXPECT_TRUE(tests::eventually([&] { return !isAlive(started[0]) && !isAlive(started[1]); }));
}

void expectSameEventsAgain(const raft::ProgramSource& source) {
    SCOPED_TRACE(source.folder);
    const auto program = startOwnRaft(source);
    ASSERT_TRUE(program) << program.error().join('\n').toStdString();
    raft::LiveBench bench(*program);
    bench.pass(1'500'000);
    bench.actAtRandom(1, 20);
    EXPECT_EQ(bench.remarks(), "");
    EXPECT_GT(bench.now().committed().lastIndex(), 0U);
    const auto again = repeat(scriptOf(bench.timeline), std::make_shared<raft::LiveRun>(*program, raft::inEnglish));
    EXPECT_EQ(again.difference, raft::kNoEvent);
    EXPECT_EQ(again.timeline.present().hash(), bench.now().hash());
}

TEST(Processes, TwentyRandomActionsGiveTheSameEventsAgain) {
    SKIP_WITHOUT("/usr/bin/python3");
    const QStringList python = tests::pythonExample();
    expectSameEventsAgain({{}, {python[0].toStdString(), python[1].toStdString()}});
}

TEST(Processes, ALabGivesTheSameEventsAgain) {
    SKIP_WITHOUT("go");
    for (const char* lab : {"/labs/2021", "/labs/2025/src/raft1", "/labs/2026/src"})
        expectSameEventsAgain({std::string(tests::dataFolder()) + lab});
}

} // namespace
} // namespace raftarium
