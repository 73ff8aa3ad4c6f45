// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes of people who run a cluster: they stop servers for a while, and try what clients get.

namespace raftarium {

class OperatorScenes : public ActedScenes {
protected:
    OperatorScenes() { settings_.endsOnOutcome = true; }

    void actReadsOnBothSides() {
        act(write(293, "balance=100") + R"(, {"at": 394, "do": "partition", "groups": [[1]]}, )" +
                write(395, "balance=40") + R"(, {"at": 634, "do": "submit", "server": 1, "command": "get balance"}, )" +
                write(739, "get balance") + R"(, {"at": 789, "do": "healAll"})",
            130);
    }
};

TEST_F(OperatorScenes, AStopIsNotCalledACrashWithoutASignOfOne) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, )" + write(500, "x=2") +
            R"(, {"at": 600, "do": "restart", "server": 1}, {"at": 700, "do": "stop", "server": 3})",
        100);
    expectEverywhere("S1 goes down.");
    expectEverywhere("S3 goes down.");
}

TEST_F(OperatorScenes, ALeaderThatIsStoppedFirstCrashes) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 3})", 50);
    expectEverywhere("S3 crashes.");
}

TEST_F(OperatorScenes, ReadsInAPartitionAreSeenBeforeItHeals) {
    actReadsOnBothSides();
    const Texts panels = texts(StepsFor::figure);
    EXPECT_TRUE(std::ranges::any_of(panels, [](const std::string& each) {
        return each.ends_with("refuses. A client reads balance=40 from S3. This read went through the log.");
    })) << raft::listOf(panels, "\n");
}

TEST_F(OperatorScenes, AfterSuchReadsOnlyTheWinnerOfTheElectionIsTold) {
    actReadsOnBothSides();
    expectEverywhere("S2 wins term 5");
    EXPECT_FALSE(has(texts(), "no vote")) << raft::listOf(texts(), "\n");
}

TEST_F(OperatorScenes, LongCommandsOfSeveralTermsAreWhole) {
    act(write(300, "email-881=queued") + R"(, {"at": 400, "do": "transfer", "to": 1}, )" +
            write(500, "email-881=running") + ", " + write(600, "email-881=done"),
        150, 5, R"({"leadershipTransfer": true})");
    EXPECT_GT(std::ranges::count(wordsOfSlides(), "email-881=running"), 0);
    EXPECT_FALSE(has(wordsOfFigure(), "…")) << raft::listOf(wordsOfFigure(), "\n");
}

TEST_F(OperatorScenes, TermsDoNotJumpWithoutAWord) {
    act(write(290, "x=1") + R"(, {"event": 62, "time": 393521, "do": "partition", "groups": [[1]]},
        {"do": "submit", "server": "leader", "command": "set x 2"}, {"event": 162, "time": 867993, "do": "healAll"})",
        214, 5);
    EXPECT_TRUE(stepWith("gets no vote").text.starts_with("S1 tries again, in term 4.")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(textsOfGif(), "An attempt by S5 has failed.")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(OperatorScenes, AMessageOfAStoppedLeaderThatChangesNothingIsNotShown) {
    act(R"({"event": 28, "time": 409751, "do": "stop", "server": 1}, {"do": "submit", "server": 3, "command": "x=1"},
           {"event": 45, "time": 544682, "do": "stop", "server": 3}, {"do": "restart", "server": 1},
           {"do": "timeout", "server": 1})",
        70);
    const scene::VideoScript video = gif();
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        if (video.frames[frame].events > history().actions()[2].event)
            ASSERT_EQ(std::ranges::count(factsOf(video, frame).messages, 3U, &scene::MessageFact::from), 0) << frame;
    }
}

} // namespace raftarium
