// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes with several faults at once. What happens by chance must not take the place of their point.

namespace raftarium {

class FaultScenes : public ActedScenes {
protected:
    void actHalfDeafLeader() {
        act(R"({"at": 308, "do": "cut", "from": 2, "to": 3, "oneWay": true},
               {"do": "cut", "from": 1, "to": 3, "oneWay": true}, )" +
                write(308, "x=5") + R"(, {"at": 801, "do": "heal", "from": 1, "to": 3})",
            130, 4);
    }
    void actPowerCut() {
        act(write(441, "x=1") + R"(, {"at": 647, "do": "stop", "server": 1}, {"do": "stop", "server": 2},
               {"do": "stop", "server": 3}, {"at": 680, "do": "restart", "server": 1}, {"do": "restart", "server": 2}, )" +
                write(1'200, "y=2"),
            120);
    }
    void actLyingDisk() {
        settings_.endsOnOutcome = true;
        act(R"({"at": 325.267, "do": "stop", "server": 2}, )" + write(408, "x=1") +
                R"(, {"at": 688, "do": "stop", "server": 1, "lostEntries": 1}, {"at": 835, "do": "stop", "server": 3},
               {"at": 846, "do": "restart", "server": 1}, {"at": 910, "do": "restart", "server": 2},
               {"when": {"role": "leader"}, "do": "submit", "server": "leader", "command": "x=2"})",
            85);
    }
    void actEvenSplit() {
        act(R"({"at": 402.656, "do": "stop", "server": 1}, {"do": "submit", "server": 3, "command": "x=9"},
               {"at": 597.239, "do": "restart", "server": 1},
               {"at": 808.456, "do": "partition", "groups": [[1, 2], [3, 4]]},
               {"do": "submit", "server": 3, "command": "x=8"}, {"at": 1298.168, "do": "healAll"})",
            215, 4);
    }
};

TEST_F(FaultScenes, UnheardCopiesAreToldEvenIfOneAnswerGetsThrough) {
    actHalfDeafLeader();
    expectEverywhere("A majority holds x=5, but too few answers reach S3.");
}

TEST_F(FaultScenes, NoCrossHidesTheSignOfAOneWayCut) {
    actDeafLeader();
    const auto crossesIn = [this] {
        const scene::Picture picture =
            source_->picture(stepWith("too few answers").moment, source_->look({960, 540}, {scene::Part::stage}), true)
                .parts.front()
                .picture;
        std::ptrdiff_t crosses = 0;
        for (const scene::Layer& layer : picture.layers)
            crosses += std::ranges::count(layer.primitives, scene::Subject::loss,
                                          [](const scene::Primitive& each) { return each.id.subject; });
        return crosses;
    };
    EXPECT_GT(crossesIn(), 0);
    actHalfDeafLeader();
    EXPECT_TRUE(std::ranges::any_of(arrowsOfStep("too few answers"), &scene::FigureArrow::isLost));
    EXPECT_EQ(crossesIn(), 0);
}

TEST_F(FaultScenes, TheLastMessageOfACrashedLeaderIsNotOvertaken) {
    act(R"({"at": 334.454, "do": "stop", "server": 4}, {"do": "stop", "server": 5},
           {"do": "submit", "server": 3, "command": "x=7"}, {"at": 496.499, "do": "stop", "server": 3},
           {"do": "stop", "server": 2}, {"do": "restart", "server": 4}, {"do": "restart", "server": 5},
           {"do": "timeout", "server": 5})",
        134, 5);
    expectEverywhere("S5 gets no vote from S1");
    EXPECT_FALSE(has(texts(), "from S3")) << raft::listOf(texts(), "\n");
}

TEST_F(FaultScenes, NeitherOfTwoEqualHalvesIsSaidToBeCutOff) {
    actEvenSplit();
    expectEverywhere("The network splits into two halves.");
}

TEST_F(FaultScenes, AnOpenCommandIsNotMadeToSoundCommitted) {
    actEvenSplit();
    EXPECT_EQ(texts().back(), "S1 has caught up: it got x=8.");
}

TEST_F(FaultScenes, AllCommandsBehindALateMessageAreSaidToStay) {
    act(write(340, "x=1") + R"(, {"do": "delay", "id": 20, "by": 200}, )" + write(359, "y=2") + ", " +
            write(375, "z=3"),
        77);
    expectEverywhere("The newer y=2 and z=3 stay in the log.");
}

TEST_F(FaultScenes, BothOfTwoEntriesCommittedAtOneIndexLookSo) {
    act(R"({"at": 331, "do": "stop", "server": 2}, )" + write(400, "x=1") +
            R"(, {"at": 592, "do": "stop", "server": 3}, {"at": 708, "do": "disk", "server": 1, "state": "lost"},
           {"do": "restart", "server": 2}, {"do": "restart", "server": 1}, )" +
            write(1100, "x=2"),
        90);
    const raft::Cluster then = history().stateAfter(stepWith("State Machine Safety").moment.events);
    const raft::ServerId follower = then.leader() == 1 ? 2 : 1;
    EXPECT_EQ(scene::entryState(then.server(follower), then, 1), scene::EntryState::committed);
}

TEST_F(FaultScenes, AServerIsSeenToKnowWhatItsCrashForgets) {
    act(write(300, "x=1") + R"(, {"at": 500, "do": "stop", "server": 1}, {"at": 585, "do": "restart", "server": 1})",
        60);
    expectEverywhere("S1 has heard of that commit, and has applied x=1.");
    EXPECT_EQ(history().stateAfter(stepWith("has applied").moment.events).server(1).lastApplied, 1U);
}

TEST_F(FaultScenes, TheValuesThatACrashForgetsAreDrawn) {
    settings_.endsOnOutcome = true;
    act(write(300, "x=1") + R"(, {"at": 500, "do": "stop", "server": 1}, {"at": 585, "do": "restart", "server": 1})",
        60);
    EXPECT_TRUE(source_->look({960, 540}, {scene::Part::stage}).options.showKeys);
    EXPECT_EQ(source_->title(), "Raft, step by step: a stopped server and a restart");
}

TEST_F(FaultScenes, ALeaderIsNotSaidToHearOfItsOwnCommit) {
    act(R"({"at": 256.94, "do": "submit", "server": "leader", "command": "x=1"},
           {"at": 360.416, "do": "stop", "server": 3}, {"at": 624.058, "do": "restart", "server": 3})",
        50);
    EXPECT_TRUE(has(texts(), "applies x=1 again")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "S3 has heard of that commit"));
}

TEST_F(FaultScenes, AServerThatEndsAnOutageHasMissedTheOpenCommandToo) {
    act(R"({"at": 298, "do": "stop", "server": 1}, )" + write(386, "x=1") +
            R"(, {"at": 535, "do": "stop", "server": 2}, )" + write(592, "x=2") +
            R"(, {"at": 839, "do": "restart", "server": 1})",
        78);
    EXPECT_TRUE(has(texts(), "has missed x=1 and x=2")) << raft::listOf(texts(), "\n");
    EXPECT_EQ(source_->title(), "Raft, step by step: 2 stops and a stalled write");
}

TEST_F(FaultScenes, TheCommitOfAnUnansweredCommandRecallsThat) {
    act(write(294, "x=1") + R"(, {"do": "stop", "server": 3}, )" + write(887, "y=2"), 80);
    expectEverywhere("So the unanswered x=1 was not lost.");
}

TEST_F(FaultScenes, ATitleSaysThatAHandoverHasFailed) {
    act(R"({"at": 300, "do": "stop", "server": 2}, {"at": 400, "do": "transfer", "to": 2}, )" + write(800, "x=1"), 80,
        3, R"({"leadershipTransfer": true})");
    EXPECT_EQ(source_->title(), "Raft, step by step: a stopped server and a failed handover");
}

TEST_F(FaultScenes, AVideoThatEndsOnARefusalShowsItsWay) {
    act(R"({"at": 353.164, "do": "cut", "from": 1, "to": 2}, {"do": "timeout", "server": 1},
           {"at": 367.76, "do": "stop", "server": 3}, {"at": 368.72, "do": "restart", "server": 3},
           {"at": 374.48, "do": "timeout", "server": 2})",
        42);
    EXPECT_TRUE(has(texts(), "S3 restarts. Its disk has kept term 2, and its vote for S1."));
    const scene::VideoScript video = gif();
    EXPECT_TRUE(video.texts.back().main.starts_with("S3 gives S2 no vote")) << video.texts.back().main;
    EXPECT_TRUE(history().stateAfter(video.frames.back().events).server(2).votesDenied.contains(3));
}

TEST_F(FaultScenes, ARetriedCompareAndSetIsSaidToFailEverywhere) {
    act(write(294, "lock=free") + ", " + write(419, "cas lock free A") + R"(, {"do": "stop", "server": 3}, )" +
            write(887, "cas lock free A") + ", " + write(1288, "get lock"),
        121);
    expectEverywhere("The first try has set lock to “A”, so the retry fails.");
    EXPECT_TRUE(has(texts(), "which was on its way at the crash")) << raft::listOf(texts(), "\n");
}

TEST_F(FaultScenes, LeadersThatDeposeEachOtherLeaveAPanelForTheRefusal) {
    act(write(341, "x=1") + R"(, {"at": 487.022, "do": "cut", "from": 2, "to": 3}, )" + write(1051, "x=2") + ", " +
            write(1620, "x=3"),
        191);
    EXPECT_TRUE(has(texts(StepsFor::figure), "It gets no vote from S1")) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(FaultScenes, ServersThatCatchUpTogetherEachGetAnArrow) {
    act(R"({"at": 335, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )" + write(335, "x=1") +
            R"(, {"at": 603, "do": "restart", "server": 1}, {"do": "restart", "server": 2})",
        130, 5);
    EXPECT_EQ(arrowsOfStep("S1 and S2 have caught up. Each got x=1.").size(), 2U);
}

TEST_F(FaultScenes, ALogFadesAtTheRestartAndNotAtTheCrash) {
    settings_.endsOnOutcome = true;
    act(write(300, "x=1") + R"(, {"at": 500, "do": "stop", "server": 1}, )" + write(600, "x=2") +
            R"(, {"at": 700, "do": "restart", "server": 1})",
        90);
    const auto lookAt = [this](const char* words) {
        static_cast<void>(
            source_->picture(stepWith(words).moment, source_->look({960, 540}, {scene::Part::stage}), true));
        return scene::factsOf(source_->maker().frame()).find(1)->tail.front().state;
    };
    EXPECT_EQ(lookAt("goes down"), scene::EntryState::known);
    EXPECT_EQ(lookAt("restart"), scene::EntryState::committed);
}

TEST_F(FaultScenes, APowerCutShowsTheValuesThatComeBack) {
    settings_.endsOnOutcome = true;
    actPowerCut();
    const raft::Cluster before = history().stateAfter(stepWith("All servers have heard").moment.events);
    EXPECT_EQ(before.server(1).lastApplied, 1U);
    EXPECT_TRUE(has(wordsOfFigure(), "x=1, y=2")) << raft::listOf(wordsOfFigure(), "\n");
}

TEST_F(FaultScenes, APausedLeaderIsNotCalledSilentWhileItsEntryIsOnItsWay) {
    act(write(373, "x=1") + R"(, {"do": "pause", "server": 3})", 36);
    expectEverywhere("S3 is paused. It has already sent x=1, but no heartbeat follows.");
}

TEST_F(FaultScenes, ASlideKeepsThePlaceOfAnEntryThatADiskHasLost) {
    actLyingDisk();
    EXPECT_TRUE(has(wordsOfSlides(), "was x=1"));
}

TEST_F(FaultScenes, AFollowerWithTheNewLeadersLogHasNothingToCatchUpOn) {
    actLyingDisk();
    EXPECT_FALSE(has(texts(), "it got x=2")) << raft::listOf(texts(), "\n");
}

TEST_F(FaultScenes, ACatchUpSaysThatItsMessageIsNotTheDelayedOne) {
    act(write(340, "x=1") + R"(, {"do": "delay", "id": 20, "by": 1000})", 60);
    EXPECT_TRUE(has(texts(), "it got x=1. The leader has sent that again, and the first message is still on its way."))
        << raft::listOf(texts(), "\n");
}

TEST_F(FaultScenes, ACrashedLeaderIsNotSeenToSendWhatTheOthersHave) {
    act(R"({"event": 22, "time": 351640, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 43, "time": 494661, "do": "block", "to": 3},
           {"event": 64, "time": 690861, "do": "submit", "server": "leader", "command": "set x 2"},
           {"event": 104, "time": 1035251, "do": "stop", "server": 3})",
        122);
    EXPECT_TRUE(arrowsOfStep("S3 crashes").empty());
}

TEST_F(FaultScenes, TheEndNamesAllThatHoldACommandBeyondTheLeadersLog) {
    act(R"({"at": 350, "do": "partition", "groups": [[3, 4]]}, )" + write(420, "x=2") +
            R"(, {"at": 900, "do": "healAll"})",
        230, 5);
    EXPECT_TRUE(has({texts().back()}, "S3 and S4 still hold x=2")) << texts().back();
}

TEST_F(FaultScenes, AnEndThatOnlyNamesTheLeaderGivesItsSlideToAnAction) {
    act(R"({"at": 250, "do": "stop", "server": 3}, {"at": 700, "do": "restart", "server": 3},
           {"at": 800, "do": "timeout", "server": 3}, {"at": 1000, "do": "partition", "groups": [[3]]},
           {"at": 1500, "do": "healAll"})",
        183);
    EXPECT_TRUE(has({texts().back()}, "S3 steps down")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has({texts().front()}, "S3 wins term 1")) << texts().front();
}

TEST_F(FaultScenes, APartitionOfTwoClicksSaysWhatItDoesToTheLeader) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, {"do": "partition", "groups": [[2, 3]]})", 50, 5);
    EXPECT_TRUE(has({stepWith("cuts off S2 and S3").text}, "with only 2 of 5 servers it cannot commit"));
}

TEST_F(FaultScenes, TermsThatHaveRisenUnevenlyAreNotSaidToBeOne) {
    act(R"({"at": 604.596, "do": "cut", "from": 1, "to": 2}, )" + write(720, "x=1") +
            R"(, {"at": 936.435, "do": "stop", "server": 3},
           {"at": 2278.227, "do": "healAll"})",
        150);
    EXPECT_FALSE(has(textsOfGif(), "An attempt by S1"));
    EXPECT_TRUE(has({stepWith("heals").text}, "raised the terms as far as")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
