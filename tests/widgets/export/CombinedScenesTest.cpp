// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes that combine two faults or operations, so that their steps compete for panels and seconds.

namespace raftarium {

class CombinedScenes : public ActedScenes {
protected:
    CombinedScenes() {
        settings_.endsOnOutcome = true;
        settings_.hasLegend = true;
    }

    /// S1 and S2 are both refused in term 3, and S4 wins later.
    void actWriteThatOutlivesSplit() {
        act(R"({"at": 452.504, "do": "partition", "groups": [[1, 2], [3, 4]]},
               {"at": 536.517, "do": "submit", "server": 3, "command": "seat=12"},
               {"at": 839.702, "do": "stop", "server": 3}, {"at": 855.524, "do": "healAll"}, )" +
                write(1174, "meal=veg"),
            164, 4);
    }
    void actRemovalAndPause() {
        act(R"({"at": 368.208, "do": "stop", "server": 4},
               {"at": 505.785, "do": "changeConfiguration", "voters": [1, 2, 3], "method": "joint"},
               {"at": 852.477, "do": "pause", "server": 3}, )" +
                write(1581, "shard=eu") + R"(, {"at": 1858.811, "do": "resume", "server": 3})",
            221, 4, R"({"jointConsensus": true})");
    }
    void actReplacementFromSnapshot() {
        act(write(392, "ver=1") + R"(, {"at": 550, "do": "stop", "server": 1},
               {"at": 712, "do": "snapshot", "server": 3},
               {"at": 885, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"}, )" +
                write(924, "ver=2"),
            147, 3, R"({"jointConsensus": true, "snapshots": {"everyEntries": 0, "chunkBytes": 1000}})");
    }
};

TEST_F(CombinedScenes, TwoRefusalsForOneReasonAreOneStep) {
    actWriteThatOutlivesSplit();
    EXPECT_TRUE(stepWith("gets no vote from S4").text.ends_with("S2 is refused for the same reason."));
    EXPECT_FALSE(has(texts(), "S2 gets no vote"));
}

TEST_F(CombinedScenes, FewWordsForARefusalNameTheOneVoter) {
    actWriteThatOutlivesSplit();
    EXPECT_TRUE(has(textsOfGif(), "S1 lacks seat=12, so S4 denies its vote in term 3."));
}

TEST_F(CombinedScenes, AVideoKeepsTheWaitOfAnOldEntryAndItsEnd) {
    actWriteThatOutlivesSplit();
    expectEverywhere("its commit waits for a new entry");
    expectEverywhere("So the unanswered seat=12 was not lost.");
}

TEST_F(CombinedScenes, AStoppedServerIsNotCountedForASmallSide) {
    actWriteThatOutlivesSplit();
    EXPECT_TRUE(has(wordsOfSlides(), "no majority, 1 of 4 running"));
}

TEST_F(CombinedScenes, AVideoSaysThatAMajorityHasShrunk) {
    actRemovalAndPause();
    expectEverywhere("A majority is now 2 of 3");
}

TEST_F(CombinedScenes, ACatchUpNamesNoTermThatIsOverInItsPicture) {
    actRemovalAndPause();
    expectEverywhere("hears of a higher term, and steps down.");
}

TEST_F(CombinedScenes, ASnapshotOnItsWayKeepsItsPanel) {
    actReplacementFromSnapshot();
    EXPECT_TRUE(std::ranges::any_of(texts(StepsFor::figure),
                                    [](const std::string& each) { return each.ends_with("and sends its snapshot."); }));
}

TEST_F(CombinedScenes, TheRefusalBeforeASnapshotGivesWayToAWrite) {
    actReplacementFromSnapshot();
    expectEverywhere("Writes go on during the change.");
    EXPECT_FALSE(has(textsOfGif(), "tries an earlier index"));
}

TEST_F(CombinedScenes, ACrowdedChangeLeavesTheRuleToALaterOne) {
    act(R"({"at": 357, "do": "stop", "server": 1},
           {"at": 496, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
           {"at": 788, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
           {"at": 956, "do": "stop", "server": 3})",
        160, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(stepWith("The change needs an old and a new majority.").text.contains("remove S1"));
}

TEST_F(CombinedScenes, AReadMissesASwapThatOnlyACrashedLeaderApplied) {
    act(write(250, "x=1") + ", " + write(400, "cas x 1 2") + R"(, {"at": 428, "do": "stop", "server": 3},
            {"at": 440, "do": "read", "server": 1, "key": "x", "mode": "local"})",
        50);
    EXPECT_TRUE(has(texts(), "That is out of date: x was already 2")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
