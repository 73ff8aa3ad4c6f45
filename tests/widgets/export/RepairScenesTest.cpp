// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"

// A server that comes back is seen to get what it lacks, message by message.

namespace raftarium {

class RepairScenes : public ActedScenes {
protected:
    RepairScenes() { settings_.endsOnOutcome = true; }

    void actSearch() {
        act(R"({"event": 22, "time": 352021, "do": "stop", "server": 1},
               {"event": 28, "time": 403268, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 42, "time": 502831, "do": "submit", "server": "leader", "command": "set y 2"},
               {"event": 61, "time": 696208, "do": "timeout", "server": 2},
               {"event": 87, "time": 942971, "do": "restart", "server": 1})",
            133);
    }
    /// As in (d) of the paper's Figure 8.
    void actOverwriteOfMajority() {
        act(R"({"event": 20, "time": 333841, "do": "partition", "groups": [[3]]},
               {"event": 21, "time": 333841, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 47, "time": 562006, "do": "submit", "server": "leader", "command": "set x 2"},
               {"event": 48, "time": 562006, "do": "drop", "id": 38}, {"event": 49, "time": 562006, "do": "drop", "id": 37},
               {"event": 50, "time": 562006, "do": "drop", "id": 35}, {"event": 51, "time": 562006, "do": "stop", "server": 1},
               {"event": 52, "time": 562006, "do": "healAll"}, {"event": 71, "time": 889682, "do": "stop", "server": 3},
               {"event": 72, "time": 889682, "do": "restart", "server": 1})",
            89);
    }
};

TEST_F(RepairScenes, AVideoShowsEachTryOfASearchAndEachEntry) {
    actSearch();
    const scene::VideoScript video = gif();
    // The events in which the leader sends them.
    for (const raft::EventIndex sending : {88U, 91U, 94U, 99U})
        EXPECT_FALSE(video.hidden.contains({sending, 1})) << sending;
}

TEST_F(RepairScenes, ASearchHasRowsAndItsIndexes) {
    actSearch();
    EXPECT_TRUE(source_->look({960, 540}, {scene::Part::stage}).options.hasRows());
    EXPECT_TRUE(has(wordsOfFigure(), "nextIndex 3"));
}

TEST_F(RepairScenes, TheLegendOfASearchExplainsNextIndex) {
    settings_.hasLegend = true;
    actSearch();
    EXPECT_TRUE(has(wordsOfFigure(), "the entry that the leader sends there next"));
}

TEST_F(RepairScenes, ARestartFromASnapshotEndsWithTheReplay) {
    act(R"({"event": 20, "time": 340955, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 38, "time": 438354, "do": "submit", "server": "leader", "command": "set x 2"},
           {"event": 64, "time": 599412, "do": "setOptions", "snapshots": {"everyEntries": 0, "chunkBytes": 1000}},
           {"event": 65, "time": 599412, "do": "snapshot", "server": 1},
           {"event": 78, "time": 737069, "do": "submit", "server": "leader", "command": "set y 3"},
           {"event": 106, "time": 934494, "do": "stop", "server": 1},
           {"event": 120, "time": 1097498, "do": "restart", "server": 1})",
        156);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has({told.back()}, "applies y=3 again")) << raft::listOf(told, "\n");
}

TEST_F(RepairScenes, ADelayedEntryIsSaidToHaveBeenOvertaken) {
    act(R"({"event": 17, "time": 305766, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 18, "time": 305766, "do": "delay", "id": 18, "by": 200},
           {"event": 21, "time": 318376, "do": "submit", "server": "leader", "command": "set x 2"})",
        85);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "S2 has caught up")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "already has x=1 from another message, and deletes nothing. The newer x=2 stays"));
    }
}

TEST_F(RepairScenes, ThePictureOfAHealedLinkStillHasItsLinks) {
    act(R"({"at": 300, "do": "cut", "from": 1, "to": 2}, {"at": 400, "do": "healAll"})", 40);
    static_cast<void>(
        source_->picture(stepWith("heals").moment, source_->look({960, 540}, {scene::Part::stage}), true));
    EXPECT_TRUE(scene::factsOf(source_->maker().frame()).isAboutLinks);
}

TEST_F(RepairScenes, AFullDiskIsNamedAsTheReasonForAStall) {
    act(R"({"at": 420, "do": "disk", "server": 1, "state": "full"}, {"at": 500, "do": "stop", "server": 2}, )" +
            write(560, "x=1"),
        60);
    EXPECT_TRUE(has({stepWith("S2 goes down").text}, "S1 runs, but its disk is full."));
    EXPECT_TRUE(has({stepWith("A client sends").text}, "S2 is down, and the disk of S1 is full."));
}

TEST_F(RepairScenes, AVideoShowsTheHeartbeatsOfARead) {
    act(R"({"event": 23, "time": 355872, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 51, "time": 553879, "do": "read", "key": "x", "server": 3, "mode": "readIndex"})",
        70, 3, R"({"readIndex": true})");
    for (const raft::ServerId id : {1U, 2U})
        EXPECT_FALSE(gif().hidden.contains({51, id})) << id;
}

TEST_F(RepairScenes, ACommitShowsTheCopyThatIsStillOnItsWay) {
    act(R"({"event": 25, "time": 393551, "do": "submit", "server": "leader", "command": "set x 1"})", 50);
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("it is committed");
    ASSERT_EQ(source_->timeline().present().server(1).persistent.log.lastIndex(), 0U);
    EXPECT_TRUE(std::ranges::any_of(arrows, [](const auto& each) { return each.message.message->to == 1; }));
}

TEST_F(RepairScenes, ALearnerIsSaidToBeNoHelpInAnElection) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"seed": 0, "servers": [{"id": 1}, {"id": 2}, {"id": 3, "voting": false}]},
        "actions": [{"do": "timeout", "server": 1}, {"at": 200, "do": "stop", "server": 1}], "ends": {"main": 50}})")
             .value());
    for (const char* step : {"S1 crashes", "cannot win"})
        EXPECT_TRUE(has({stepWith(step).text}, "The learner S3 does not count.")) << stepWith(step).text;
}

TEST_F(RepairScenes, ATransferSaysThatItWaitsForTheCatchUp) {
    act(R"({"event": 34, "time": 475953, "do": "stop", "server": 1},
           {"event": 43, "time": 560468, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 60, "time": 701649, "do": "submit", "server": "leader", "command": "set x 2"},
           {"event": 77, "time": 855257, "do": "restart", "server": 1},
           {"event": 78, "time": 855257, "do": "setOptions", "leadershipTransfer": true},
           {"event": 79, "time": 855257, "do": "transfer", "to": 1})",
        146);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "S1 must catch up first.")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "is told to take over")) << raft::listOf(told, "\n");
    }
}

TEST_F(RepairScenes, AnUntickedLastStepBringsNoFurtherElection) {
    const std::string actions = R"({"event": 33, "time": 459100, "do": "stop", "server": 1},
        {"event": 39, "time": 513027, "do": "submit", "server": "leader", "command": "set x 1"},
        {"event": 56, "time": 649591, "do": "setOptions", "jointConsensus": true},
        {"event": 57, "time": 649591, "do": "changeConfiguration", "voters": [2, 3], "learners": [], "method": "joint"},
        {"event": 95, "time": 1136421, "do": "restart", "server": 1})";
    act(actions, 156);
    const raft::Moment last = steps().back().moment;
    ASSERT_GT(last.events, 156U);

    // The window takes the run to a step that is edited.
    act(actions, static_cast<int>(last.events));
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), last, false);
    open(raft::withStory(run_, choice));

    EXPECT_EQ(source_->to(), last.events);
}

TEST_F(RepairScenes, RestartedServersShowNoVoteForTheirStoppedLeader) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 3}, {"at": 320, "do": "restart", "server": 1})",
        24);
    static_cast<void>(
        source_->picture(stepWith("S1 restarts").moment, source_->look({960, 540}, {scene::Part::stage}), true));
    EXPECT_FALSE(scene::factsOf(source_->maker().frame()).find(1)->showsVote());
}

TEST_F(RepairScenes, EquallyLongLogsAreComparedByTheirLastTerms) {
    actOverwriteOfMajority();
    EXPECT_TRUE(has(texts(), "It lacks x=2. Its log ends in term 1, not 2.")) << "the logs are equally long";
}

TEST_F(RepairScenes, ARefusedHeartbeatIsNotCalledEntries) {
    actOverwriteOfMajority();
    EXPECT_FALSE(has(texts(), "refuses entries")) << raft::listOf(texts(), "\n");
}

TEST_F(RepairScenes, AVideoTellsNoElectionBeforeAnEarlierOneHasFailed) {
    actOverwriteOfMajority();
    for (const std::string& text : textsOfGif())
        EXPECT_FALSE(has({text}, "in term 6") && has({text}, "in term 5")) << text;
}

TEST_F(RepairScenes, ACrashDoesNotFlashAgainUnderTheNextAction) {
    actOverwriteOfMajority();
    const std::vector<scene::VideoFrame> frames = gif().frames;
    const auto healing = std::ranges::find(frames, 53U, &scene::VideoFrame::events);
    ASSERT_NE(healing, frames.end());
    EXPECT_TRUE(healing->isSettled);
}

TEST_F(RepairScenes, AShortVideoKeepsASentenceThatFewRunsHave) {
    act(R"({"event": 23, "time": 358517, "do": "partition", "groups": [[3]]},
           {"event": 24, "time": 358517, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 50, "time": 590944, "do": "healAll"},
           {"event": 100, "time": 1064578, "do": "submit", "server": "leader", "command": "set x 2"})",
        114);
    EXPECT_TRUE(has(textsOfGif(), "keeps x=1, since the leader has nothing else")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(RepairScenes, SeveralStuckCommandsAreInThePlural) {
    act(R"({"at": 372, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )" + write(372, "x=1") + "," +
            write(372, "x=2"),
        40);
    EXPECT_TRUE(has(texts(), "x=1 and x=2 to S3. S3 appends them, but cannot commit them."))
        << raft::listOf(texts(), "\n");
}

TEST_F(RepairScenes, OldLeadersThatDeleteDifferentCommandsAreEachSaidTo) {
    settings_.endsOnOutcome = true;
    act(R"({"event": 38, "time": 338961, "do": "partition", "groups": [[3]]}, {"do": "submit", "server": 3, "command": "x=1"},
           {"event": 101, "time": 638346, "do": "partition", "groups": [[1], [2, 4, 5], [3]]},
           {"do": "submit", "server": 1, "command": "x=2"},
           {"event": 245, "time": 1140139, "do": "submit", "server": "leader", "command": "x=3"},
           {"event": 305, "time": 1283135, "do": "healAll"})",
        322, 5);
    expectEverywhere("x=1 and x=2 are lost: another entry is committed at their index.");
    expectEverywhere("S3 has deleted x=1 and x=2");
    EXPECT_FALSE(has(textsOfGif(), "S3 gets the")) << "that entry comes from the other old leader";
}

} // namespace raftarium
