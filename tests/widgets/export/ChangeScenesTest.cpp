// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes in which a change of members is one action among others.

namespace raftarium {

class ChangeScenes : public ActedScenes {
protected:
    ChangeScenes() { settings_.endsOnOutcome = true; }

    static constexpr const char* kJoint = R"({"jointConsensus": true})";
    static std::string add(int time, int server) {
        return R"({"do": "addServer", "voting": true, "at": )" + std::to_string(time) + R"(, "server": )" +
               std::to_string(server) + "}";
    }
    static std::string stop(int time, int server) {
        return R"({"do": "stop", "at": )" + std::to_string(time) + R"(, "server": )" + std::to_string(server) + "}";
    }
    void actGrowthAndCrashes() {
        act(write(300, "x=1") + ", " + add(400, 4) + ", " + stop(800, 1) + ", " + write(900, "x=2") + ", " +
                stop(1'100, 2) + ", " + write(1'200, "x=3"),
            190, 3, kJoint);
    }
    void actHastyRemovalOfLeader() {
        act(R"({"event": 14, "time": 259244, "do": "submit", "server": "leader", "command": "set seat 12A"},
               {"event": 28, "time": 344093, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"event": 60, "time": 437069, "do": "changeConfiguration", "voters": [1, 2, 4], "method": "joint"},
               {"event": 117, "time": 710198, "do": "changeConfiguration", "voters": [1, 2, 4], "method": "joint"},
               {"event": 159, "time": 1058763, "do": "submit", "server": "leader", "command": "get seat"})",
            171, 3, kJoint);
    }
    void actWriteDuringReplacement() {
        act(write(300, "x=1") +
                R"(, {"at": 500, "do": "changeConfiguration", "voters": [1, 2, 4, 5, 6], "method": "joint"}, )" +
                write(540, "x=2") + ", " + write(1'500, "x=3"),
            380, 5, kJoint);
    }
    void actDemotionsAndCrashes() {
        act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [5], "method": "joint"},
               {"at": 500, "do": "changeConfiguration", "voters": [2, 3, 4], "learners": [1, 5], "method": "joint"}, )" +
                stop(700, 1) + ", " + stop(700, 5) + ", " + write(800, "x=1"),
            190, 5, kJoint);
    }
};

TEST_F(ChangeScenes, AChangeThatOnlyPreparesTheSceneShowsItsLearnerAndItsEnd) {
    actGrowthAndCrashes();
    EXPECT_EQ(history().stateAfter(stepWith("add S4").moment.events).server(4).persistent.log.lastIndex(), 0U);
    const ExportedStep end = stepWith("a joint configuration");
    EXPECT_EQ(end.text, "Once S4 has caught up, a joint configuration makes it a voter. "
                        "A majority is now 3 of 4, not 2 of 3.");
    EXPECT_EQ(history().stateAfter(end.moment.events).committed().lastIndex(), 4U);
    EXPECT_FALSE(has(texts(), "begins a joint configuration")) << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, EachFaultAfterAChangeBeginsAPanel) {
    actGrowthAndCrashes();
    const Texts panels = texts(StepsFor::figure);
    for (const char* words : {"An operator asks to add S4.", "S1 goes down.", "S2 goes down.", "A client sends x=3"})
        EXPECT_TRUE(std::ranges::any_of(panels, [words](const std::string& each) { return each.starts_with(words); }))
            << raft::listOf(panels, "\n");
}

TEST_F(ChangeScenes, DuringTheJointPhaseAVideoSaysThatTheLearnerHasCaughtUp) {
    actGrowthAndCrashes();
    const auto isJoint = [](const raft::Cluster& cluster) { return !cluster.server(3).configuration.outgoing.empty(); };
    EXPECT_EQ(textsWhile(isJoint), std::set<std::string>{"S4 has caught up, so a joint configuration begins."});
}

TEST_F(ChangeScenes, ARunAboutChangesTellsThePhasesOfTheFirst) {
    act(write(300, "x=1") + ", " + add(400, 4) + ", " + add(800, 5), 220, 3, kJoint);
    EXPECT_TRUE(has(texts(), "(old voters: S1, S2 and S3; new voters: S1, S2, S3 and S4)"));
    EXPECT_TRUE(stepWith("S5 has caught up").text.contains("a joint configuration makes"))
        << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, AChangeKeepsItsPhasesIfSomebodyActsDuringIt) {
    act(write(300, "x=1") + ", " + add(400, 4) + ", " + stop(405, 1) + ", " + stop(900, 2), 150, 3, kJoint);
    EXPECT_TRUE(has(texts(), "begins a joint configuration")) << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, AChangeKeepsItsPhasesIfTheAuthorHasTickedOne) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "removeServer", "server": 1}, )" + stop(700, 2), 90, 3, kJoint);
    ASSERT_FALSE(has(texts(), "begins a joint configuration"));
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), source_->moment(history().actions()[1].event + 1), true);
    open(raft::withStory(run_, choice));
    EXPECT_TRUE(has(texts(), "begins a joint configuration")) << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, UntickingTheArrivalOfALearnerAddsNoSteps) {
    actGrowthAndCrashes();
    const std::size_t before = texts().size();
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("add S4").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_EQ(texts().size(), before - 1) << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, AnEntryNamesTheVoterThatComesOrGoes) {
    actGrowthAndCrashes();
    EXPECT_GT(std::ranges::count(wordsOfFigure(), "+S4"), 0);
    actDemotionsAndCrashes();
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "−S5"), 0);
    EXPECT_GT(std::ranges::count(words, "−S1"), 0);
}

TEST_F(ChangeScenes, LearnersThatCrashTogetherAreBothSaidToBeLearners) {
    actDemotionsAndCrashes();
    expectEverywhere("S1 and S5 go down. They are only learners, so no majority needs them.");
}

TEST_F(ChangeScenes, ShortEntriesLeaveTheirRoomToALongCommand) {
    act(write(300, "region=eu") + ", " + stop(400, 1) + R"(, {"at": 500, "do": "addServer", "server": 4},
        {"at": 700, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"}, )" +
            write(702, "ttl=30"),
        150, 3, kJoint);
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "region=eu"), 0);
    EXPECT_FALSE(has(words, "…")) << raft::listOf(words, "\n");
    EXPECT_EQ(source_->title(), "Raft, step by step: a stopped server and the replacement of a server");
}

TEST_F(ChangeScenes, AStoppedLearnerIsStillCalledALearner) {
    actDemotionsAndCrashes();
    const Texts words =
        wordsOn(source_->picture(steps().back().moment, source_->look({960, 540}, {scene::Part::stage}), true));
    EXPECT_EQ(std::ranges::count(words, "learner"), 2) << raft::listOf(words, "\n");
    EXPECT_TRUE(source_->maker().describe({scene::Part::stage, scene::serverId(5)}, {}).starts_with("S5, stopped"));
}

TEST_F(ChangeScenes, TheReasonForAStuckChangeIsNotGivenTwiceInARow) {
    act(stop(300, 1) + R"(, {"at": 400, "do": "removeServer", "server": 2}, )" + write(401, "x=1"), 70, 3, kJoint);
    const auto givesReason = [](const std::string& each) { return each.contains("needs both majorities"); };
    EXPECT_EQ(std::ranges::count_if(texts(), givesReason), 1) << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, InARunOfOneTermALongCommandTakesTwoLines) {
    act(write(300, "owner=ann") + ", " + add(400, 4) + ", " + stop(800, 1) + ", " + write(900, "owner=bob") + ", " +
            stop(1'100, 2) + ", " + write(1'200, "owner=eve"),
        190, 3, kJoint);
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "owner="), 0);
    EXPECT_GT(std::ranges::count(words, "eve"), 0);
    EXPECT_FALSE(has(words, "…")) << raft::listOf(words, "\n");
}

TEST_F(ChangeScenes, BesideAShutdownAnotherStopIsNotCalledACrash) {
    act(R"({"at": 300, "do": "removeServer", "server": 5}, )" + stop(400, 5) + ", " + stop(700, 1) + ", " +
            write(800, "x=1"),
        170, 5, kJoint);
    expectEverywhere("S1 goes down.");
    EXPECT_FALSE(source_->title().contains("crash")) << source_->title();
}

TEST_F(ChangeScenes, AVideoThatIsShortOfTimeSaysTheRequestOnce) {
    settings_.length = 26;
    settings_.videoContent = VideoContent::story;
    actGrowthAndCrashes();
    const Texts told = textsOfGif();
    const auto tellsRequest = [](const std::string& each) { return each.contains("An operator asks to add S4"); };
    EXPECT_EQ(std::ranges::count_if(told, tellsRequest), 1) << raft::listOf(told, "\n");
}

TEST_F(ChangeScenes, ACommandThatFitsInNoWayIsCutAndNamedBelowTheFigure) {
    act(write(300, "lock=worker-7") + ", " + stop(400, 1) + ", " + add(500, 4) +
            R"(, {"at": 700, "do": "removeServer", "server": 1}, )" + write(710, "get lock"),
        130, 3, kJoint);
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "lock="), 0);
    EXPECT_TRUE(has(words, "only a part of these commands: lock=worker-7.")) << raft::listOf(words, "\n");
}

TEST_F(ChangeScenes, AWriteIsNotToldAfterItsLeaderHasSteppedDown) {
    act(write(295, "x=7") + R"(, {"at": 374, "do": "addServer", "server": 4},
        {"at": 543, "do": "changeConfiguration", "voters": [1, 2, 4], "method": "joint"}, )" +
            write(570, "x=9") + ", " + write(900, "y=2"),
        140, 3, kJoint);
    const std::string told = raft::listOf(texts(StepsFor::figure), "\n");
    ASSERT_TRUE(told.contains("steps down")) << told;
    EXPECT_LT(told.find("sends x=9 to S3"), told.find("steps down")) << told;
}

TEST_F(ChangeScenes, AShortVideoKeepsTheElectionOfTheLeaderThatIsRead) {
    actHastyRemovalOfLeader();
    const Texts told = textsOfGif();
    EXPECT_TRUE(has(told, "steps down") && has(told, "S1 wins term 2")) << raft::listOf(told, "\n");
}

TEST_F(ChangeScenes, ARefusedChangeDoesNotCountWhenItIsUnticked) {
    actHastyRemovalOfLeader();
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("refuses the change").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_EQ(source_->title(), "Raft, step by step: 2 changes of members and a read");
}

TEST_F(ChangeScenes, AKeyThatFillsItsLineLeavesTheSignToTheValue) {
    act(write(340, "acct7=900") + ", " + write(495, "acct9=40") + ", " + add(600, 4) +
            R"(, {"at": 900, "do": "removeServer", "server": 1}, )" + write(1'000, "acct7=860"),
        200, 3, kJoint);
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "acct7"), 0);
    EXPECT_FALSE(has(words, "…") || has(words, "only a part")) << raft::listOf(words, "\n");
}

TEST_F(ChangeScenes, AReplacementEndsByNamingBothServers) {
    settings_.hasLegend = true;
    act(write(300, "x=1") + ", " + stop(400, 1) +
            R"(, {"at": 500, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"})",
        110, 3, kJoint);
    expectEverywhere("S4 has replaced S1.");
    const std::string words = raft::listOf(wordsOfFigure(), " ");
    EXPECT_TRUE(words.contains("a majority of S1, S2 and S3, and a majority of S2, S3 and S4")) << words;
}

TEST_F(ChangeScenes, AWriteDuringAChangeIsSaidToBeSo) {
    actWriteDuringReplacement();
    EXPECT_TRUE(stepWith("x=2").text.contains("Writes go on during the change."));
    EXPECT_FALSE(stepWith("x=3").text.contains("Writes go on"));
}

TEST_F(ChangeScenes, ALearnerIsNotSaidToCatchUpLongAfterItHas) {
    actWriteDuringReplacement();
    EXPECT_FALSE(has(texts(), "S6 has caught up")) << raft::listOf(texts(), "\n");
}

TEST_F(ChangeScenes, InTheRingDotsStandForTheEntriesBehindASnapshot) {
    settings_.layout = scene::Layout::ring;
    act(write(290, "x=1") + R"(, {"at": 522, "do": "snapshot", "server": 3}, )" + add(635, 4), 110, 3,
        R"({"jointConsensus": true, "snapshots": {}})");
    const scene::Sheet sheet =
        source_->picture(steps().back().moment, source_->look({800, 470}, {scene::Part::stage}), true);
    std::size_t entries = 0;
    bool hasDots = false;
    for (const scene::Layer& layer : sheet.parts.front().picture.layers) {
        for (const scene::Primitive& each : layer.primitives) {
            entries += each.id == scene::entryId(3, 2) ? 1 : 0;
            hasDots = hasDots || (each.id == scene::tailId(3) && std::holds_alternative<scene::Text>(each.shape));
        }
    }
    ASSERT_EQ(entries, 0U) << "the entry after the snapshot has no room";
    EXPECT_TRUE(hasDots);
}

TEST_F(ChangeScenes, AWriteAfterAChangeToOneVoterIsNotSaidToBeDuringIt) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [3], "method": "joint"}, )" + write(420, "x=1") + ", " +
            write(440, "x=2"),
        50, 3, kJoint);
    ASSERT_TRUE(has(texts(), "x=2")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "during the change")) << raft::listOf(texts(), "\n");
}

class StalledRemoval : public ActedScenes {
protected:
    StalledRemoval() {
        settings_.endsOnOutcome = true;
        act(R"({"at": 250, "do": "stop", "server": 1},
               {"at": 300, "do": "changeConfiguration", "voters": [1, 3], "method": "joint"}, )" +
                write(400, "x=2") + R"(, {"at": 600, "do": "restart", "server": 1})",
            85, 3, R"({"jointConsensus": true})");
    }
};

TEST_F(StalledRemoval, TheOutageLastsUntilTheWriteIsCommitted) {
    source_->go(stepWith("appends the new one").moment);
    EXPECT_FALSE(source_->clientFacts().value().outage.value().isOver);
    source_->go(stepWith("x=2 is committed").moment);
    EXPECT_TRUE(source_->clientFacts().value().outage.value().isOver);
}

TEST_F(StalledRemoval, TheObstacleIsToldOnce) {
    EXPECT_TRUE(has({stepWith("cannot commit the change").text}, "reaches only 1"));
    EXPECT_EQ(stepWith("A client sends").text,
              "A client sends x=2 to S3. S3 can copy it only to S2, and so cannot commit it.");
}

TEST_F(StalledRemoval, AServerDoesNotCatchUpOnACommandAfterTheCommitThatNeededIt) {
    EXPECT_FALSE(has(texts(), "caught up")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
