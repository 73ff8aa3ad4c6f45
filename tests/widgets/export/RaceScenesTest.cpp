// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"
#include "widgets/scene/stage/Lanes.h"
#include "widgets/scene/stage/MessageArrows.h"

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
    void actHandoverToCutOffServer() {
        act(R"({"at": 346.696, "do": "partition", "groups": [[1]]}, )" + write(447, "x=1") +
                R"(, {"at": 652.302, "do": "transfer", "to": 1}, )" + write(703, "x=2") +
                R"(, {"at": 1086.345, "do": "healAll"})",
            263, 5, kAllOperations);
    }
    /// S1 is back, but S4 times out before S3 has used its majority.
    void actCutLinkAndRestart() {
        act(R"({"at": 336.364, "do": "stop", "server": 1}, {"do": "stop", "server": 5},
               {"at": 499.609, "do": "submit", "server": 3, "command": "x=1"},
               {"at": 672.608, "do": "cut", "from": 3, "to": 4}, {"do": "submit", "server": 3, "command": "x=2"},
               {"at": 794.654, "do": "restart", "server": 1},
               {"at": 1046.811, "do": "submit", "server": 2, "command": "x=3"})",
            169, 5);
    }
    void actShutdownBeforeRemovalCommits() {
        act(write(360, "x=1") +
                R"(, {"at": 543.512, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
                   {"at": 897.261, "do": "transfer", "to": 4}, {"at": 1026.484, "do": "removeServer", "server": 3},
                   {"at": 1057.926, "do": "stop", "server": 3}, )" +
                write(1064, "x=2"),
            219, 3, kAllOperations);
    }
    /// S2 votes for S1 in term 8, and times out before that vote has arrived.
    void actTimeoutAfterVote() {
        act(R"({"at": 410.28, "do": "stop", "server": 2},
               {"at": 988.281, "do": "submit", "server": 3, "command": "x=1"},
               {"at": 1296.628, "do": "snapshot", "server": 1}, {"at": 1497.687, "do": "stop", "server": 3},
               {"at": 2883.46, "do": "restart", "server": 2}, {"at": 2887.983, "do": "timeout", "server": 2})",
            206, 3, kAllOperations);
    }
    void actCutAndStop() {
        act(R"({"at": 300, "do": "partition", "groups": [[3, 4]]}, {"at": 320, "do": "stop", "server": 1}, )" +
                writeTo(3, 350, "x=1") + R"(, {"at": 700, "do": "restart", "server": 1}, )" + write(1500, "x=2") +
                R"(, {"at": 1600, "do": "healAll"})",
            400, 5);
    }
    Texts wordsOfLastFrame() {
        const scene::VideoScript video = gif();
        const scene::SheetLook look =
            source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
        return wordsOn(source_->frame(video, video.frames.size() - 1, look));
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
    settings_.length = 31;
    settings_.videoContent = VideoContent::story;
    actCutBesidePausedLeader();
    EXPECT_TRUE(has(textsOfGif(), "A higher term has deposed S2.")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(RaceScenes, AFaultThatStopsAllCommitsIsTheLastStep) {
    actCutBesidePausedLeader();
    EXPECT_EQ(texts().back(), "S2 goes down. S1 still leads, but with only 2 of 4 servers it cannot commit.");
}

TEST_F(RaceScenes, AWriteWithoutAPictureNamesItsClient) {
    actCutLinkAndRestart();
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
    EXPECT_TRUE(has(wordsOfLastFrame(), "dashed"));
}

TEST_F(RaceScenes, AHandoverToACutOffServerIsGivenUp) {
    actHandoverToCutOffServer();
    EXPECT_TRUE(has(texts(), "S1 must catch up first. But S3 cannot reach S1."));
    expectEverywhere("so S3 gives up the transfer");
}

TEST_F(RaceScenes, AWriteThatTheLeaderRefusesHasItsOwnPicture) {
    actHandoverToCutOffServer();
    for (const StepsFor use : {StepsFor::slides, StepsFor::figure})
        EXPECT_TRUE(std::ranges::contains(
            texts(use), "A client sends x=2 to S3. S3 refuses, because it is transferring its leadership."));
}

TEST_F(RaceScenes, AnOrderThatHasWaitedAtAPausedServerIsCalledLate) {
    act(R"({"at": 340, "do": "pause", "server": 1}, {"at": 399, "do": "transfer", "to": 1},
           {"at": 994, "do": "transfer", "to": 2}, {"at": 1344, "do": "resume", "server": 1})",
        170, 3, kAllOperations);
    EXPECT_TRUE(has(texts(), "But S1 is paused."));
    expectEverywhere("Only now does S1 get the request to take over");
}

TEST_F(RaceScenes, ARivalThatWasNeverRefusedIsSaidToLackAWrite) {
    act(R"({"at": 435.776, "do": "stop", "server": 2}, )" + write(623, "x=7") +
            R"(, {"at": 884.484, "do": "snapshot", "server": 1}, {"at": 1049.247, "do": "stop", "server": 3},
               {"at": 1224.518, "do": "restart", "server": 2}, {"at": 1244.643, "do": "timeout", "server": 2})",
        113, 3, kAllOperations);
    EXPECT_TRUE(has(texts(), "could not have won, because it lacks the committed x=7."));
}

TEST_F(RaceScenes, AVideoKeepsTheVictoryOfALeaderThatCommits) {
    actAdditionAndCut();
    EXPECT_TRUE(has(textsOfGif(), "S4 wins term 4."));
}

TEST_F(RaceScenes, ASearchIsNotTheSubjectBesideACommitThatHasWaited) {
    actCutLinkAndRestart();
    EXPECT_FALSE(has(texts(), "goes back entry by entry"));
    EXPECT_FALSE(has(wordsOfFigure(), "nextIndex"));
    expectEverywhere("A client sends x=3 to S2.");
}

TEST_F(RaceScenes, AMajorityThatAnElectionTakesAwayIsNotAnnounced) {
    actCutLinkAndRestart();
    EXPECT_EQ(stepWith("S1 restarts").text, "S1 restarts. It has missed x=1 and x=2.");
}

TEST_F(RaceScenes, ArrowsInRowsKeepAwayFromACutLink) {
    actCutLinkAndRestart();
    scene::SheetLook look = source_->look({300, 340}, {scene::Part::stage});
    look.options.layout = scene::Layout::rows;
    static_cast<void>(source_->picture(stepWith("gets no vote").moment, look, true));
    const scene::StageFacts facts = scene::factsOf(source_->maker().frame());
    const scene::StageLayout layout = source_->maker().layout(look.size);
    std::vector<double> lanes{scene::laneBetween(layout, 3, 4).from.x};
    for (const scene::DrawnArrow& each : scene::arrowsOf(facts, layout))
        lanes.push_back(std::ranges::min(each.line, {}, &scene::Point::x).x);
    ASSERT_EQ(lanes.size(), 3U);
    std::ranges::sort(lanes);
    EXPECT_GT(std::min(lanes[1] - lanes[0], lanes[2] - lanes[1]), 0.8 * layout.sizes.glyph);
}

TEST_F(RaceScenes, AServerIsAMemberUntilItsRemovalIsCommitted) {
    actShutdownBeforeRemovalCommits();
    EXPECT_TRUE(stepWith("S3 is shut down.").text.contains("Its removal is not committed yet"));
}

TEST_F(RaceScenes, AVideoWithItsTextBelowNamesAllItsMessages) {
    act(write(250, "lock=free") + R"(, {"at": 300, "do": "transfer", "to": 1}, )" + write(450, "cas lock free bob") +
            ", " + write(550, "cas lock free amy"),
        90, 3, kAllOperations);
    for (const char* kind : {"RequestVote", "TimeoutNow", "vote granted", "heartbeat"})
        EXPECT_TRUE(has(wordsOfLastFrame(), kind)) << kind;
}

TEST_F(RaceScenes, ARefusalNamesTheWriteInTheVotersSnapshot) {
    actTimeoutAfterVote();
    expectEverywhere("lacks x=1");
    EXPECT_TRUE(has(texts(), "It lacks x=1. The snapshot of S1 counts as a log"));
}

TEST_F(RaceScenes, ATimeoutRightAfterAVoteExplainsItsTerm) {
    actTimeoutAfterVote();
    EXPECT_TRUE(stepWith("The election timer of S2").text.contains("had just voted for S1 in term 8."));
}

TEST_F(RaceScenes, TheKeyOfARingNamesASnapshot) {
    actTimeoutAfterVote();
    EXPECT_TRUE(std::ranges::contains(wordsOfSlides(), "snapshot"));
}

TEST_F(RaceScenes, AFigureGoesOnAfterARequestOfATermThatIsOver) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(400, "x=1") +
            R"(, {"at": 550, "do": "pause", "server": 3}, {"at": 570, "do": "restart", "server": 1},
               {"at": 580, "do": "timeout", "server": 1}, {"at": 1300, "do": "resume", "server": 3})",
        170);
    EXPECT_TRUE(has(texts(), "S3 hears of term 2 from a late request for its vote"));
    EXPECT_TRUE(texts(StepsFor::figure).back().contains("Nothing that was committed is lost."));
}

TEST_F(RaceScenes, ASplitWithoutAPanelKeepsItsCount) {
    actAdditionAndCut();
    EXPECT_TRUE(has(texts(StepsFor::figure), "That leaves S3 with only 2 of 4 servers. A client sends x=2"));
}

TEST_F(RaceScenes, ASlideLabelsBothSidesAtThePartition) {
    actCutAndStop();
    const Texts written = wordsOfSlides();
    EXPECT_FALSE(has(written, "top:"));
    for (const char* words : {"no majority", "only 2 running", "minority", "2 of 5"})
        EXPECT_TRUE(std::ranges::contains(written, words)) << words;
}

TEST_F(RaceScenes, AFigureWithoutItsOutcomeEndsOnHowThingsStand) {
    actCutAndStop();
    const ExportedStep outcome = steps(StepsFor::figure).back();
    ASSERT_TRUE(outcome.text.contains("steps down"));
    open(raft::withStory(run_, {false, {{outcome.moment.events, false}}}));
    EXPECT_TRUE(texts(StepsFor::figure).back().contains("All servers have the same log."));
}

TEST_F(RaceScenes, WordsForAnAddedVoterWaitForTheCommit) {
    actAdditionAndCut();
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", stepWith("Once S4 has caught up").moment.events, "S4 votes now."}};
    open(raft::withStory(captioned, {true}));
    EXPECT_TRUE(has(textsOfGif(), "S4 votes now."));
    EXPECT_FALSE(textsWhile([](const raft::Cluster& then) {
                     return then.committed().lastIndex() < 3;
                 }).contains("S4 votes now."));
}

TEST_F(RaceScenes, APauseIsNotComparedWithACrashWhileAWriteWaits) {
    act(write(250, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, {"at": 450, "do": "pause", "server": 2}, )" +
            write(500, "x=2") + R"(, {"at": 700, "do": "resume", "server": 2})",
        100);
    EXPECT_EQ(stepWith("S2 runs again").text, "S2 runs again. S3 reaches a majority again: 2 of 3 servers.");
}

TEST_F(RaceScenes, CaptionsCanTakeAllPanelsOfAFigure) {
    actCutAndStop();
    raft::Scenario captioned = run_;
    for (raft::EventIndex events = 11; events < 19; ++events)
        captioned.bookmarks.push_back({"main", events, "Caption " + raft::number(events)});
    open(raft::withStory(captioned, {true}));
    const Texts panels = texts(StepsFor::figure);
    EXPECT_EQ(panels.size(), 8U);
    EXPECT_EQ(panels.back(), "Caption 18");
}

TEST_F(RaceScenes, AVideoDoesNotCountAJointEntryThatGoesWell) {
    actShutdownBeforeRemovalCommits();
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    const auto isJoint = [this](const scene::VideoFrame& each) {
        return !history().stateAfter(each.events).server(3).configuration.outgoing.empty();
    };
    const auto frame = std::ranges::find_if(video.frames, isJoint);
    ASSERT_NE(frame, video.frames.end());
    const Texts written = wordsOn(source_->frame(video, static_cast<std::size_t>(frame - video.frames.begin()), look));
    EXPECT_TRUE(has(written, "joint"));
    EXPECT_FALSE(has(written, "is confirmed by"));
}

TEST_F(RaceScenes, AFastWriteWithoutAPanelKeepsItsTime) {
    act(R"({"at": 400.701, "do": "disk", "server": 1, "state": "slow"}, )" + write(504, "x=1") +
            R"(, {"at": 825.314, "do": "stop", "server": 2}, )" + write(996, "x=2") +
            R"(, {"at": 1213.204, "do": "restart", "server": 2}, )" + write(1494, "x=3"),
        179);
    EXPECT_TRUE(has(texts(StepsFor::figure), "x=1 to S3, and it is committed. That took"));
}

TEST_F(RaceScenes, ARemovalIsCommittedEvenIfTheNewLeaderIsUnaware) {
    act(R"({"at": 300, "do": "removeServer", "server": 1}, {"at": 341.303, "do": "stop", "server": 3},
           {"at": 380, "do": "timeout", "server": 2}, {"at": 420, "do": "stop", "server": 1})",
        75, 5, kAllOperations);
    const ExportedStep shutdown = stepWith("S1 is shut down.");
    const raft::Cluster then = history().stateAfter(shutdown.moment.events);
    ASSERT_EQ(then.leader(), 2U);
    ASSERT_LT(then.server(2).commitIndex, then.server(2).configurationIndex);
    EXPECT_TRUE(shutdown.text.contains("It is not a member, so the cluster does not miss it."));
}

} // namespace raftarium
