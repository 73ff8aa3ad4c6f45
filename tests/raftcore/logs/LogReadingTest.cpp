// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/LogReading.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/explain/Explain.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/Measures.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/logs/LogRecording.h"
#include "raftcore/trace/LogVerdict.h"
#include "tests/Sizes.h"
#include "tests/raftcore/logs/JudgedLogs.h"
#include "tests/raftcore/logs/PrintedRuns.h"
#include "tests/support/runs/RandomRun.h"

#include <gtest/gtest.h>

// Logs of other Rafts that print one JSON object per line.

namespace raft {
namespace {

std::vector<LogRun> runsIn(const std::string& text) {
    auto content = readLog({{"out.log", text}});
    EXPECT_TRUE(content) << content.error().front().message();
    return content ? std::move(content->runs) : std::vector<LogRun>();
}

using tests::wrongIn;

constexpr const char* kTwoVotes = R"({"server": 0, "role": "candidate", "currentTerm": 24, "votedFor": 0}
{"server": 1, "role": "follower", "currentTerm": 24, "votedFor": 0}
{"server": 0, "role": "leader", "currentTerm": 24, "votedFor": 0}
{"server": 2, "role": "candidate", "currentTerm": 24, "votedFor": 2}
{"server": 1, "role": "follower", "currentTerm": 24, "votedFor": 2}
{"server": 2, "role": "leader", "currentTerm": 24, "votedFor": 2}
)";

TEST(TraceFile, FindsTheSecondVoteInATermAndWhatComesOfIt) {
    EXPECT_EQ(wrongIn(kTwoVotes), "5 request-vote.receiver.2: S1 votes for S2 in term 24: it voted for S0 at line "
                                  "2.\n6 election-safety: S2 leads term 24: S0 has led it since line 3.\n");
    const LogVerdict verdict = judge(runsIn(kTwoVotes).front());
    EXPECT_EQ(verdict.leaders, (std::vector<std::pair<ServerId, Term>>{{1, 24}, {3, 24}}));
    EXPECT_EQ(verdict.elections, 2U);
    EXPECT_EQ(verdict.committed, std::nullopt);
}

TEST(TraceFile, ReadsWhatLoggersAndEditorsMakeOfTheLines) {
    const std::string plain = wrongIn(kTwoVotes);
    std::string logged = "=== RUN TestFigure8\n";
    std::string spelled;
    for (const char c : std::string(kTwoVotes)) {
        logged += c == '{' ? "2026/12/20 17:20:59 raft.go:97: {" : c == '\n' ? "\r\n" : std::string(1, c);
        spelled += c;
    }
    for (const auto& [from, to] : {std::pair("currentTerm", "current_term"), std::pair("votedFor", "VotedFor"),
                                   std::pair("\"leader\"", "\"Leader\"")}) {
        for (std::size_t at = spelled.find(from); at != std::string::npos; at = spelled.find(from, at))
            spelled.replace(at, std::string(from).size(), to);
    }

    EXPECT_TRUE(isTraceText(logged));
    // There is one extra line at the start.
    EXPECT_TRUE(wrongIn(logged).starts_with(
        "6 request-vote.receiver.2: S1 votes for S2 in term 24: it voted for S0 at line 3."));
    EXPECT_EQ(wrongIn(spelled), plain);
    EXPECT_EQ(wrongIn(kTwoVotes + std::string("{\"server\": 2, \"role\": \"lea")), plain) << "the program was killed";
}

TEST(TraceFile, NamesTheLineOfAFieldThatIsWrong) {
    const auto runs = readLog({{"out.log", "starting\n{\"server\": 1, \"role\": \"boss\", \"currentTerm\": \"x\"}\n"}});
    ASSERT_FALSE(runs);
    EXPECT_EQ(runs.error()[0].message(),
              "line 2/role: found \"boss\"; allowed: follower, preCandidate, candidate, leader");
    EXPECT_EQ(runs.error()[1].where, "line 2/currentTerm");

    const auto none = readLog({{"out.log", "nothing\n"}});
    ASSERT_FALSE(none);
    EXPECT_EQ(none.error()[0].message(),
              "no line gives the state of a server; allowed: lines with {\"server\": 1, \"currentTerm\": 3, …}, or "
              "text that you explain with “Log format…” in the window");
}

TEST(TraceFile, ReadsTheWordsThatProgramsCommonlyPrint) {
    const std::string words = R"(000001 INFO Server 0 started with term 23
000002 VOTE S2 T23 converts to candidate at term 24
000003 VOTE S1 -> S2 vote granted, T: 24
000004 LEAD S2 promoted to the new leader, term=24
000005 VOTE S1 is not the leader of term 24, S0 asks for its vote
000006 VOTE S0 T0023->T0024 Follower -> Candidate, For T24
000007 VOTE S1 T24 votedFor S0
000008 LEAD S0 has two votes with term 24 and is LEADER now!
000009 INFO S1 T23 convert to candidate
)";
    EXPECT_TRUE(isTraceText(words));
    EXPECT_EQ(wrongIn(words), "7 request-vote.receiver.2: S1 votes for S0 in term 24: it voted for S2 at line 3.\n8 "
                              "election-safety: S0 leads term 24: S2 has led it since line 4.\n");
    EXPECT_EQ(runsIn(words).front().names, (std::vector<std::string>{"0", "1", "2"}));
    EXPECT_FALSE(isTraceText("The leader of a term is elected.\nServer 1 was bought in term 2.\n"));
}

TEST(Traces, ReportHowLongElectionsAndCommitsTook) {
    const LogRun run = runsIn(R"({"server": 1, "time": 0, "role": "candidate", "currentTerm": 1, "log": []}
{"server": 1, "time": 20000, "role": "leader", "currentTerm": 1}
{"server": 1, "time": 30000, "log": [1]}
{"server": 1, "time": 45000, "commitIndex": 1})")
                           .front();
    std::optional<Timeline> timeline;
    judge(run, {}, &timeline);

    Measures measures(*timeline, 0, 45'000);
    ASSERT_TRUE(measures.read(45'000, 100));

    Spread elections;
    Spread commits;
    for (std::size_t column = 0; column < Measures::kColumns; ++column) {
        elections.add(measures.elections()[column]);
        commits.add(measures.commits()[column]);
    }
    EXPECT_EQ(elections.count, 1U);
    EXPECT_EQ(elections.last, 20'000U);
    EXPECT_EQ(commits.count, 1U);
    EXPECT_EQ(commits.last, 15'000U);
}

TEST(Traces, ReportOnceThatAServerStops) {
    const LogRun run = runsIn(R"({"server": 1, "role": "leader", "currentTerm": 1}
{"server": 1, "kind": "stop"}
{"server": 1, "kind": "stop"}
{"server": 1, "kind": "start", "currentTerm": 1})")
                           .front();
    // The server leads, stops, starts, and prints its state.
    EXPECT_EQ(run.trace.steps.size(), 4U);
    EXPECT_EQ(run.places.size(), 4U);
}

/// The clients' observations say nothing about the servers.
TEST(Traces, OfClientsAloneInventNoServer) {
    const LogRun run = runsIn(R"({:type :invoke, :f :read, :value nil, :process 0, :time 0, :index 0}
{:type :ok, :f :read, :value 1, :process 0, :time 9000000, :index 1}
{:type :invoke, :f :write, :value 1, :process 1, :time 10000000, :index 2}
{:type :ok, :f :write, :value 1, :process 1, :time 11000000, :index 3})")
                           .front();
    std::optional<Timeline> timeline;
    judge(run, {}, &timeline);

    EXPECT_TRUE(timeline->present().hasGuests());
    EXPECT_EQ(timeline->present().leader(), 0U);
}

// A server that logs neither its term nor its role may have stepped down and then learned the commitIndex (§5.4.2).
TEST(Traces, BlameNoLeaderForWhatItCanHaveLearnedAsAFollower) {
    const std::string leads = "{\"server\": 2, \"role\": \"leader\", \"currentTerm\": 2, \"log\": [1]}\n";
    EXPECT_EQ(wrongIn(leads + "{\"server\": 2, \"commitIndex\": 0}\n{\"server\": 2, \"commitIndex\": 1}\n"), "");
    EXPECT_NE(wrongIn(leads + "{\"server\": 2, \"commitIndex\": 0}\n"
                              "{\"server\": 2, \"role\": \"leader\", \"currentTerm\": 2, \"commitIndex\": 1}\n")
                  .find("own-term-commit"),
              std::string::npos);
}

// A false alarm is worse than a missed fault: most people print their log only occasionally.
TEST(Traces, DoNotTakeAnEarlierPrintedLogForTheCurrentOne) {
    const std::string log = "0000170 [S0] [T1] election timeout, became candidate\n"
                            "0000172 [S1] [T1] voted for S0\n"
                            "0000178 [S0] [T1] became leader, log []\n"
                            "0000546 [S0] [T1] commitIndex = 1\n"
                            "0000900 [S1] [T2] became candidate, log []\n"
                            "0000910 [S0] [T2] voted for S1\n"
                            "0000920 [S1] [T2] became leader\n";
    EXPECT_EQ(wrongIn(log), "");
    const LogVerdict verdict = judge(runsIn(log).front());
    EXPECT_EQ(missingFor(Property::electionSafety, verdict), 0);
    EXPECT_EQ(missingFor(Property::logMatching, verdict), part::kLog) << "nobody knows what was between";
    // A log printed at the same moment is the current one.
    EXPECT_EQ(wrongIn(log + "0000920 [S1] [T2] commitIndex = 3, log []\n"),
              "8 append-entries.receiver.5: S1 has committed up to index 3: its log ends at index 0.\n");
}

TEST(TraceFile, ClaimsNothingAboutAmbiguousLines) {
    EXPECT_EQ(wrongIn("S1 become leader, term 3\n"
                      "S1 started log replicator for S2\n"
                      "S2 T3 already voted for S1, reject S3\n"
                      "S3 convert to candidate, term 4\n"
                      "S2 T4 votes for S3\n"
                      "S2 T3 votes for S1\n"
                      "S3 is no longer leader, term 4\n"),
              "");
}

TEST(TraceFile, IsNeitherAScenarioNorALesson) {
    EXPECT_TRUE(isTraceText(kTwoVotes));
    EXPECT_FALSE(isTraceText(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3}, "actions": []})"));
    EXPECT_FALSE(isTraceText(writeScenario(Scenario())));
    // Formatters reorder the fields, and put short objects on one line.
    EXPECT_FALSE(isTraceText(R"({
  "actions": [
    {
      "do": "stop",
      "server": 1,
      "when": { "server": 1, "role": "leader" }
    },
    { "caption": "S1 becomes leader of term 1", "do": "bookmark" },
    { "caption": "S2 becomes leader of term 2", "do": "bookmark" }
  ],
  "cluster": { "servers": 3 },
  "format": "raftarium"
})"));
    EXPECT_FALSE(isTraceText("# 1. A lesson\nText\n"));
    EXPECT_FALSE(isTraceText(R"({"do": "expect", "server": 1, "role": "leader"})"));
}

TEST(TraceFile, FindsWhatACrashMadeAServerForget) {
    const std::string before =
        "{\"server\": \"a\", \"currentTerm\": 5, \"votedFor\": \"b\", \"role\": \"follower\"}\n"
        "{\"server\": \"b\", \"currentTerm\": 5, \"votedFor\": \"b\", \"role\": \"candidate\"}\n";
    const auto back = [&before](const std::string& fields) {
        return wrongIn(before + "{\"server\": \"a\", \"kind\": \"start\", " + fields + "}\n");
    };
    EXPECT_EQ(back(R"("currentTerm": 5, "votedFor": "b", "role": "follower")"), "");
    EXPECT_EQ(back(R"("currentTerm": 4, "role": "follower")"),
              "3 state.persistent: a comes back in term 4: it was in term 5 at line 1.\n");
    EXPECT_EQ(back(R"("currentTerm": 5, "votedFor": null)"),
              "3 state.persistent: a comes back without its vote in term 5: it voted for b at line 1.\n");
    EXPECT_EQ(back(R"("currentTerm": 5, "role": "leader")"),
              "3 restart-from-disk: a leads as soon as it is back: every server begins as a follower.\n");
}

TEST(TraceFile, SeparatesTestsWhoseServersAllStartAfresh) {
    std::string tests;
    for (const char* title : {"Test (3A): initial election ...", "Test (3B): basic agreement ..."}) {
        for (const char* server : {"0", "1", "2"})
            tests += std::string("{\"kind\": \"start\", \"server\": ") + server + ", \"currentTerm\": 0}\n";
        tests += std::string(title) + "\n{\"server\": 1, \"role\": \"leader\", \"currentTerm\": 1}\n  ... Passed\n";
    }

    const std::vector<LogRun> runs = runsIn(tests);

    ASSERT_EQ(runs.size(), 2U);
    EXPECT_EQ(runs[0].title, "Test (3A): initial election ...");
    EXPECT_EQ(runs[1].title, "Test (3B): basic agreement ...");
    EXPECT_EQ(wrongIn(tests), "");
}

TEST(TraceFile, MergesTheFilesOfServersByTheirTimes) {
    const auto runs = readLog(
        {{"n1.log",
          R"({"server": "n1", "time": "2026-12-20T17:20:59.100Z", "role": "leader", "currentTerm": 2, "votedFor": "n1"})"},
         {"n2.log",
          R"({"server": "n2", "time": "2026-12-20T18:20:59.050+01:00", "role": "candidate", "currentTerm": 1})"}});
    ASSERT_TRUE(runs);
    const LogRun& run = runs->runs.front();
    EXPECT_EQ(run.places, (std::vector<LogPlace>{{1, 1}, {0, 1}}));
    EXPECT_EQ(run.trace.steps[1].time, 50'000);
}

TEST(TraceFile, OpensAtTheFirstWrongStepWithACaptionForEach) {
    const auto log = computeLog({{"out.log", kTwoVotes}}, [](const std::string& words) { return words; });
    ASSERT_TRUE(log) << log.error().front().message();
    const Scenario* scenario = &log->recording;

    EXPECT_EQ(scenario->title, "out.log");
    EXPECT_EQ(scenario->view, R"({"moment":{"branch":"main","event":5}})");
    ASSERT_EQ(scenario->bookmarks.size(), 2U);
    EXPECT_EQ(scenario->bookmarks[0].caption, "Line 5: S1 votes for S2 in term 24: it voted for S0 at line 2.");
    Timeline timeline(scenario->cluster);
    EXPECT_EQ(run(*scenario, timeline).status, RunStatus::good);
    EXPECT_EQ(timeline.present().nameOf(1), "S0");
}

/// A false alarm is worse than a missed fault: correct runs with many random faults raise none.
TEST(TraceFile, FindsNothingInWhatCorrectServersPrint) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(400) && !testing::Test::HasFailure(); ++seed) {
        ClusterConfiguration cluster = ClusterConfiguration::ofSize(3 + 2 * (seed % 2), seed);
        cluster.load.rate = 20;
        cluster.weather = {.crashes = 120, .cuts = 200, .losses = 300, .pauses = 60, .repair = 300'000};
        Timeline timeline(cluster);
        timeline.seekTime(4'000'000);
        EXPECT_EQ(wrongIn(tests::printedStates(timeline)), "") << "seed " << seed;
    }
}

TEST(TraceFile, FindsNothingInTheEventsOfACorrectRun) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(30) && !testing::Test::HasFailure(); ++seed) {
        ClusterConfiguration cluster = ClusterConfiguration::ofSize(3 + 2 * (seed % 2), seed);
        cluster.options = presetAt(seed % presetNames().size());
        cluster.load.rate = 40;
        cluster.load.clients = seed % 3 == 0 && cluster.options.sessions ? 3 : 0;
        cluster.weather = {.crashes = 120, .cuts = 200, .losses = 300, .pauses = 60, .repair = 300'000};
        Timeline timeline(cluster);
        timeline.seekTime(4'000'000);
        EXPECT_EQ(wrongIn(tests::printedEvents(timeline)), "") << "seed " << seed;
    }
}

TEST(TraceFile, ShowsTheEventsOfASimulatedRunAsLinesToo) {
    Timeline original(ClusterConfiguration::ofSize(3, 1));
    original.seek(20);
    const auto log =
        computeLog({{"out.jsonl", "\n" + tests::printedEvents(original)}}, [](const std::string& it) { return it; });
    ASSERT_TRUE(log);
    Timeline timeline(log->recording.cluster);
    ASSERT_EQ(run(log->recording, timeline).status, RunStatus::good);

    EXPECT_TRUE(isJudgedByLines(timeline));
    const Observation* first = saidOf(timeline.history().actions(), 0);
    ASSERT_TRUE(first);
    EXPECT_EQ(first->line, 2U) << "the first line is empty";
    EXPECT_EQ(first->text.text(), explainBriefly(original.event(0), original.history().stateAfter(1)).english());
}

/// Rules left out, and what their mistakes look like in the log.
TEST(TraceFile, FindsTheMistakesOfBrokenServersInWhatTheyPrint) {
    for (const auto& [defect, rule] :
         {std::pair(Defect::voteAgain, Rule::requestVoteReceiver2),
          std::pair(Defect::clearVoteInTerm, Rule::requestVoteReceiver2),
          std::pair(Defect::forgetVote, Rule::statePersistent), std::pair(Defect::forgetTerm, Rule::statePersistent),
          std::pair(Defect::ignoreLogComparison, Rule::electionRestriction),
          std::pair(Defect::commitOldTerms, Rule::ownTermCommit), std::pair(Defect::applyAtOnce, Rule::allServers1)}) {
        bool isFound = false;
        for (std::uint64_t seed = 1; seed <= 300 && !isFound; ++seed) {
            ClusterConfiguration cluster = ClusterConfiguration::ofSize(5, seed);
            cluster.load.rate = 20;
            cluster.weather = {.crashes = 200, .cuts = 400, .losses = 600, .pauses = 0, .repair = 300'000};
            cluster.defects.insert(defect);
            Timeline timeline(cluster);
            timeline.seekTime(4'000'000);
            for (const LogRun& run : runsIn(tests::printedStates(timeline))) {
                for (const WrongStep& each : judge(run).wrong)
                    isFound = isFound || each.rule == rule;
            }
        }
        EXPECT_TRUE(isFound) << defectText(defect).name;
    }
}

} // namespace
} // namespace raft
