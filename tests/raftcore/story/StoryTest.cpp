// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Questions.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/Shortening.h"
#include "tests/Places.h"
#include "tests/raftcore/explain/PlayedScenario.h"

#include <gtest/gtest.h>

// What the story says about particular runs.

namespace raft {
namespace {

using Lines = std::vector<std::string>;

Lines textsOf(const std::vector<StoryStep>& steps) {
    Lines lines;
    for (const StoryStep& step : steps)
        lines.push_back(step.text.english());
    return lines;
}

class Story : public testing::Test {
protected:
    /// Runs a file, and on to this many events.
    void open(const std::string& content, EventIndex events = 0) {
        const auto scenario = readScenario(content);
        ASSERT_TRUE(scenario) << linesOf(scenario.error());
        timeline = Timeline(scenario->cluster);
        ASSERT_EQ(runBranch(*scenario, scenario->branches.front().name, timeline).status, RunStatus::good);
        timeline.seek(std::max(events, timeline.history().known()));
        timeline.conclude();
        steps = storyOf(timeline, kMainBranch, 0, timeline.moment().events);
    }
    void act(const char* cluster, const char* actions, EventIndex events = 0) {
        open(std::string(R"({"format": "raftarium", "version": "1.4", "cluster": {)") + cluster + R"(}, "actions": [)" +
                 actions + "]}",
             events);
    }
    void openShipped(const std::string& name) {
        open(contentOf(std::string(tests::resourcesFolder()) + "/scenarios/" + name + ".raft"));
    }
    void actStaleLeader() {
        act(R"("servers": 5, "seed": 88646, "preset": "paper-basic", "behaviour": 3)", R"(
            {"event": 71, "time": 561813, "do": "submit", "server": "leader", "command": "set x 1"},
            {"event": 136, "time": 829084, "do": "partition", "groups": [[1, 4, 5], [2, 3]]},
            {"event": 137, "time": 829084, "do": "submit", "server": "leader", "command": "set x 2"},
            {"event": 276, "time": 1518937, "do": "submit", "server": "leader", "command": "set x 3"},
            {"event": 312, "time": 1616530, "do": "healAll"})",
            367);
    }
    [[nodiscard]] std::string all() const { return listOf(textsOf(steps), "\n"); }
    [[nodiscard]] bool says(const std::string& part) const { return all().find(part) != std::string::npos; }
    void fold() {
        steps = folded(steps, timeline.present());
        endOnStanding(steps, timeline.present());
    }

    Timeline timeline{ClusterConfiguration::ofSize(3, 1)};
    std::vector<StoryStep> steps;
};

} // namespace

TEST_F(Story, ASplitNamesTheSidesThatAnEarlierCutHasMade) {
    act(R"("servers": 3)", R"({"do": "cut", "from": 1, "to": 3}, {"do": "partition", "groups": [[1, 3], [2]]})");
    EXPECT_TRUE(says("The network splits into the groups (S1), (S3) and (S2).")) << all();
}

TEST_F(Story, APartitionFoldsIntoItsActionsAndOutcomes) {
    actStaleLeader();
    fold();
    EXPECT_EQ(all(), "S2 wins term 1 with the votes of S3 and S4.\n"
                     "A client sends x=1 to S2, and it is committed.\n"
                     "The network splits, and cuts off S2 and S3. S2 still leads, but with only 2 of 5 servers it "
                     "cannot commit.\n"
                     "A client sends x=2 to S2. S2 can copy it only to S3, and so cannot commit it.\n"
                     "After 2 terms without a winner, S1 wins term 4. S4 and S5 have voted for it. S2 has not heard of "
                     "term 4, and still "
                     "acts as leader. The new leader does not hold x=2.\n"
                     "A client sends x=3 to S1, and it is committed. x=2 is lost: a different entry is committed in "
                     "its place.\n"
                     "The network heals.\n"
                     "S2 hears of term 4 from S1, and steps down. S2 and S3 have caught up. They have deleted x=2 "
                     "because of a conflict.\n"
                     "S1 leads term 4, and x is 3. All servers have the same log.");
}

TEST_F(Story, ShorteningKeepsTheCausesOfALoss) {
    actStaleLeader();
    fold();
    shorten(steps, 4);
    for (const char* part : {"The network splits", "A client sends x=2", "x=2 is lost", "S1 leads term 4"})
        EXPECT_TRUE(says(part)) << part << "\n" << all();
}

TEST_F(Story, AnElectionThatIsTheSubjectIsNotFolded) {
    openShipped("split-vote");
    fold();
    for (const char* part : {"S1 and S2 time out together", "split 2:2 between S1 and S2", "S1 wins term 2"})
        EXPECT_TRUE(says(part)) << part << "\n" << all();
}

TEST_F(Story, CommandsThatAServerMissesAreOneStep) {
    act(R"("servers": 3, "seed": 1)", R"({"do": "timeout", "server": 1},
        {"when": {"elapsed": 100}, "do": "stop", "server": 2},
        {"when": {"elapsed": 10}, "do": "submit", "server": 1, "command": "set x 1"},
        {"when": {"elapsed": 50}, "do": "submit", "server": 1, "command": "del x"},
        {"when": {"elapsed": 50}, "do": "restart", "server": 2})",
        90);
    fold();
    for (const char* part : {"A client sends x=1 and “del x” to S1, and they are committed.",
                             "S2 restarts. It has missed x=1 and “del x”.", "S2 has caught up: it got x=1"})
        EXPECT_TRUE(says(part)) << part << "\n" << all();
}

TEST_F(Story, AStuckCommandThatALaterLeaderCommitsIsNeverLost) {
    openShipped("committed-by-the-next-leader");
    EXPECT_TRUE(says("and so cannot commit it") && says("x=1 is committed.")) << all();
    EXPECT_FALSE(says("lost"));
}

TEST_F(Story, ThatNobodyCanWinIsSaidOnce) {
    act(R"("servers": 5, "seed": 2)", R"({"do": "stop", "server": 1}, {"do": "stop", "server": 3},
        {"do": "stop", "server": 4})",
        500);
    ASSERT_EQ(steps.size(), 4U) << all();
    EXPECT_EQ(steps[2].text.english(), "S4 crashes. Only 2 of 5 servers run, so nobody can be elected.");
    EXPECT_EQ(steps[3].kind, StoryKind::noMajority);
    const std::string why = whyNobodyLeads(timeline.present()).text.english();
    EXPECT_TRUE(why.starts_with("Only 2 of 5 servers run, so nobody can be elected.")) << why;
    EXPECT_EQ(why.find("not arrived"), std::string::npos) << "waiting does not help";
}

TEST_F(Story, CommandsOfALoadAreCounted) {
    act(R"("servers": 3, "seed": 2, "load": 100)", "", 20'000);
    EXPECT_LT(steps.size(), 20U) << all();
    EXPECT_TRUE(says(" more commands are committed."));
}

TEST_F(Story, ALyingDiskLetsACommittedCommandBeDeleted) {
    act(R"("servers": 3, "seed": 5, "timing": {"electionTimers": "manual"})", R"({"do": "timeout", "server": 3},
        {"when": {"elapsed": 100}, "do": "cut", "from": 1, "to": 3},
        {"do": "submit", "server": 3, "command": "set x 1"},
        {"when": {"elapsed": 100}, "do": "stop", "server": 3}, {"do": "stop", "server": 2, "lostEntries": 1},
        {"do": "restart", "server": 2}, {"do": "healAll"}, {"do": "timeout", "server": 1},
        {"when": {"elapsed": 100}, "do": "submit", "server": 1, "command": "set x 2"},
        {"when": {"elapsed": 100}, "do": "restart", "server": 3},
        {"when": {"elapsed": 200}, "do": "expect", "server": 1, "role": "leader"})");
    for (const char* part :
         {"S2 restarts. It lacks x=1.", "A client sends x=2 to S1. S1 stores it as entry 1, although",
          "S3 deletes x=1, although it was committed."})
        EXPECT_TRUE(says(part)) << part << "\n" << all();
}

TEST_F(Story, ASwitchIsToldByWhatItDoes) {
    act(R"("servers": 3, "seed": 1)", R"({"do": "setOptions", "checkQuorum": true})");
    EXPECT_EQ(all(), "CheckQuorum is turned on: a leader now steps down if it does not hear from a majority.");
}

TEST_F(Story, OfALogSaysNothingAboutWhatCannotHappen) {
    openShipped("a-log-after-a-crash");
    EXPECT_TRUE(says("S1 becomes leader in term 1.") && says("S2 crashes.\n") && says("Election Safety is broken."));
    for (const char* guess : {"cannot", "majority", "with the vote", "hears from no leader"})
        EXPECT_FALSE(says(guess)) << all();
}

TEST_F(Story, NamesWhatAShippedScenarioIsAbout) {
    const std::vector<std::pair<const char*, const char*>> subjects{
        {"figure-8", "3 of 5 servers hold x=2, but it is from an earlier term."},
        {"figure-8-d", "deletes x=2, because the leader has another entry at that index. A majority held it"},
        {"figure-8-e", "S5 gets no vote from S2 and S3"},
        {"stale-read", "A client reads x=old from S1. That is out of date"},
        {"read-index", "S1 cannot answer, because no majority confirms that it still leads."},
        {"snapshot-for-a-late-server", "S3 installs the snapshot"},
        {"three-become-five", "It needs both majorities, but reaches only 1 of the old voters S1, S2 and S3."},
        {"deaf-leader", "It can count on the answers of only 1 of 3 servers."},
        {"late-duplicate", "from another message, and deletes nothing."},
        {"vote-survives", "S2 refuses, because it has already given its vote"},
        {"exactly-once", "does not execute it again"},
        {"election-priority", "lets a server with a higher priority go first"},
        {"accelerated-back-off", "goes back by whole terms"},
        {"check-quorum", "With CheckQuorum, S1 steps down"},
        {"without-the-vote-on-disk", "A crash makes it forget its vote"},
        {"leadership-transfer", "S3 is told to take over"},
    };
    for (const auto& [name, subject] : subjects) {
        openShipped(name);
        EXPECT_TRUE(says(subject)) << name << ":\n" << all();
    }
}

TEST_F(Story, ABookBeginsNearAMomentFarIntoTheRun) {
    act(R"("servers": 3, "seed": 2)", R"({"at": 200000, "do": "stop", "server": 1})");
    StoryBook book(timeline);
    const std::span<const StoryStep> told = book.upTo(kMainBranch, timeline.moment().events);
    ASSERT_EQ(told.size(), 1U) << "the first election is long ago";
    EXPECT_EQ(told.back(), steps.back());
    EXPECT_EQ(book.upTo(kMainBranch, 50).back().kind, StoryKind::leader);
}

} // namespace raft
