// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes in which one thing is still under way when the next one begins.

namespace raftarium {

class RaceScenes : public DialogScenes {
protected:
    static constexpr const char* kAllOperations =
        R"({"jointConsensus": true, "leadershipTransfer": true, "snapshots": {"everyEntries": 0, "chunkBytes": 1000}})";

    void actHandoverDuringSnapshot() {
        act(R"({"at": 300.629, "do": "stop", "server": 1}, )" + write(433, "x=1") + ", " + write(641, "x=2") +
                R"(, {"at": 874.399, "do": "snapshot", "server": 3}, {"at": 1038.762, "do": "restart", "server": 1},
                   {"do": "transfer", "to": 1})",
            111, 3, kAllOperations);
    }
    /// S2 has confirmed the last entry of the change, but S4 has not.
    void actStopBeforeChangeCommits() {
        act(R"({"at": 337.068, "do": "stop", "server": 1},
               {"at": 500.044, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"at": 573.039, "do": "stop", "server": 2}, )" +
                write(584, "x=1") + R"(, {"at": 953.127, "do": "restart", "server": 1})",
            171, 3, kAllOperations);
    }
    /// S4 asks for votes in term 4 just before S2 is refused in term 3.
    void actAdditionAndCut() {
        act(R"({"at": 391.036, "do": "stop", "server": 1},
               {"at": 537.712, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"at": 1028.796, "do": "partition", "groups": [[2]]}, )" +
                write(1098, "x=2") +
                R"(, {"at": 1421.289, "do": "healAll"}, {"at": 1659.197, "do": "removeServer", "server": 1})",
            207, 3, kAllOperations);
    }
    void actCutBesidePausedLeader() {
        act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"at": 443, "do": "pause", "server": 3}, )" +
                write(1000, "x=1") + R"(, {"at": 1346, "do": "partition", "groups": [[1]]},
               {"at": 1896, "do": "healAll"}, {"at": 2251, "do": "stop", "server": 2})",
            367, 3, kAllOperations);
    }
};

TEST_F(RaceScenes, AHandoverThatHasWaitedShowsItsOrder) {
    actHandoverDuringSnapshot();
    expectEverywhere("S1 is told to take over");
}

TEST_F(RaceScenes, ASnapshotThatComesTwiceByChanceIsNoStep) {
    actHandoverDuringSnapshot();
    EXPECT_TRUE(has(texts(), "S1 installs the snapshot"));
    EXPECT_FALSE(has(texts(), "brings nothing new"));
}

TEST_F(RaceScenes, ASnapshotThatCannotArriveIsNotAnnounced) {
    act(R"({"at": 300, "do": "partition", "groups": [[2]]}, )" + write(431, "x=1") +
            R"(, {"at": 643, "do": "snapshot", "server": 3}, )" + write(734, "x=2") +
            R"(, {"at": 1278, "do": "healAll"})",
        214, 3, kAllOperations);
    const ExportedSteps all = listedSteps(*source_, always).value();
    const auto sending =
        std::ranges::find_if(all, [](const auto& each) { return each.text.contains("sends its snapshot"); });
    ASSERT_NE(sending, all.end());
    EXPECT_GT(sending->moment.events, stepWith("The network heals.").moment.events);
    const raft::Cluster then = history().stateAfter(sending->moment.events);
    EXPECT_EQ(then.server(2).persistent.currentTerm, then.server(then.leader()).persistent.currentTerm);
}

TEST_F(RaceScenes, AChangeNamesTheStoppedServerThatItHasNeeded) {
    actStopBeforeChangeCommits();
    expectEverywhere("What S2 stored earlier still counts for the majority");
}

TEST_F(RaceScenes, ANewMajorityIsToldBeforeTheFaultThatBreaksIt) {
    actStopBeforeChangeCommits();
    expectEverywhere("S4 now counts as a voter. A majority is now 3 of 4");
    EXPECT_FALSE(has(textsOfGif(), "is now a voter"));
}

TEST_F(RaceScenes, AWriteBehindAStuckChangeIsShownWithItsCopies) {
    act(R"({"at": 245, "do": "stop", "server": 4}, {"at": 352, "do": "stop", "server": 5},
           {"at": 500, "do": "removeServer", "server": 1}, )" +
            write(584, "x=1") + R"(, {"at": 870, "do": "restart", "server": 4})",
        162, 5, kAllOperations);
    expectEverywhere("S3 can copy it only to S1 and S2, and so cannot commit it.");
    const raft::Cluster then = history().stateAfter(stepWith("A client sends x=1").moment.events);
    EXPECT_EQ(then.server(1).persistent.log.lastIndex(), 2U);
    EXPECT_EQ(then.server(2).persistent.log.lastIndex(), 2U);
}

TEST_F(RaceScenes, ARefusalDuringALaterElectionHasNoPicture) {
    actAdditionAndCut();
    EXPECT_TRUE(stepWith("S4 wins term 4").text.contains("Before that, S2 has lost term 3, because it lacks x=2."));
    EXPECT_FALSE(has(texts(), "gets no vote"));
}

TEST_F(RaceScenes, AStepDownOfAnEarlierTermIsToldAsPast) {
    actAdditionAndCut();
    EXPECT_TRUE(has(texts(StepsFor::figure), "The higher term 2 of S2 has made S3 step down. S4 wins term 4."));
}

TEST_F(RaceScenes, AVideoKeepsTheStoppedVoterOfALargerMajority) {
    actAdditionAndCut();
    expectEverywhere("The stopped S1 is still a voter.");
}

TEST_F(RaceScenes, AWriteOfAnEarlierTermIsCommittedWithItsReason) {
    actAdditionAndCut();
    EXPECT_TRUE(has(textsOfGif(), "With an entry of the new term, x=2 is committed."));
    EXPECT_TRUE(has(texts(StepsFor::figure), "With an entry of the new term, x=2 is committed."));
}

TEST_F(RaceScenes, ACaptionWithTheRequestDoesNotRepeatWhoLeaves) {
    actAdditionAndCut();
    const std::string last = texts(StepsFor::figure).back();
    EXPECT_TRUE(last.contains("asks to remove S1") && !last.contains("S1 is removed")) << last;
}

TEST_F(RaceScenes, APausedOldLeaderDoesNotHideTheFallOfTheNew) {
    settings_.length = 40;
    settings_.videoContent = VideoContent::story;
    actCutBesidePausedLeader();
    EXPECT_TRUE(has(textsOfGif(), "A higher term has deposed S2.")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(RaceScenes, AFaultThatStopsAllCommitsIsTheLastStep) {
    actCutBesidePausedLeader();
    EXPECT_EQ(texts().back(), "S2 goes down. S1 still leads, but with only 2 of 4 servers it cannot commit.");
}

TEST_F(RaceScenes, AWriteWithoutAPictureNamesItsClient) {
    actCutBesidePausedLeader();
    EXPECT_TRUE(has(texts(StepsFor::figure), "A client's x=1 is committed."))
        << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(RaceScenes, AFigureHasSixPanelsIfEightWouldTellNoMore) {
    act(write(357, "x=1") + R"(, {"at": 535, "do": "pause", "server": 3}, {"do": "partition", "groups": [[3]]}, )" +
            write(1027, "x=2") + R"(, {"at": 1236, "do": "resume", "server": 3},
           {"at": 1378, "do": "read", "key": "x", "server": 3, "mode": "local"}, {"at": 1689, "do": "healAll"})",
        415, 5);
    const Texts panels = texts(StepsFor::figure);
    EXPECT_EQ(panels.size(), 6U);
    for (const char* words : {"S3 is paused", "splits", "x=2 to S2", "runs again", "reads x=1", "heals"})
        EXPECT_TRUE(has(panels, words)) << words;
}

TEST_F(RaceScenes, TheBracketOfAVideoExceptsALostEntry) {
    act(R"({"at": 300, "do": "partition", "groups": [[3, 4]]}, )" + writeTo(3, 350, "x=1") + ", " + write(1000, "x=2"),
        200, 5);
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->look({960, 540}, {scene::Part::stage, scene::Part::sentence});
    EXPECT_TRUE(has(wordsOn(source_->frame(video, video.frames.size() - 1, look)), "dashed"));
}

} // namespace raftarium
