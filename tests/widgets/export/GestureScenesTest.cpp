// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes with several actions at one moment, or with a fault that leaves its server running.

namespace raftarium {

class GestureScenes : public ActedScenes {
protected:
    GestureScenes() { settings_.endsOnOutcome = true; }
};

TEST_F(GestureScenes, TwoClicksAtOneMomentMakeOnePartition) {
    act(R"({"at": 400, "do": "partition", "groups": [[1]]}, {"do": "partition", "groups": [[1, 2]]}, )" +
            write(410, "x=1"),
        80, 4);
    expectEverywhere("The network splits into two halves.");
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a stalled write");
}

TEST_F(GestureScenes, OnlyAServerWithoutASnapshotLearnsItsCommitsAgain) {
    act(write(325, "x=1") + R"(, {"at": 590, "do": "snapshot", "server": 1}, {"at": 650, "do": "stop", "server": 1},
        {"do": "stop", "server": 2}, {"at": 742, "do": "restart", "server": 1}, {"do": "restart", "server": 2})",
        90, 3, R"({"snapshots": {"everyEntries": 0}})");
    expectEverywhere("S1 takes its state from its snapshot. S2 must learn again how much of its log is committed.");
    expectEverywhere("S2 hears from S3 how much is committed, and applies x=1 again.");
}

TEST_F(GestureScenes, AFollowerWhoseAnswersAreBlockedIsMarkedAndExplained) {
    act(R"({"at": 340, "do": "block", "from": 1}, )" + write(341, "x=1") +
            R"(, {"at": 630, "do": "stop", "server": 2}, )" + write(631, "x=2"),
        80);
    expectEverywhere("The answers of S1 get lost, so S3 only repeats an earlier entry there.");
    EXPECT_TRUE(has(wordsOfFigure(), "cannot send"));
}

TEST_F(GestureScenes, APanelHasNoAnswerToAWriteThatItDoesNotName) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "submit", "server": 1, "command": "x=2"})", 40);
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("x=1").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_FALSE(has(wordsOfFigure(), "OK after"));
    EXPECT_EQ(source_->title(), "Raft, step by step: a client that is sent to the leader");
}

} // namespace raftarium
