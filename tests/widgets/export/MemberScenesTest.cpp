// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Questions.h"
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"
#include "widgets/export/Slideshow.h"
#include "widgets/text/Catalogue.h"

// Scenes that turn on who counts for a majority: voters, learners, and the sides of a partition.

namespace raftarium {

class MemberScenes : public ActedScenes {
protected:
    MemberScenes() { settings_.endsOnOutcome = true; }

    void actStalledRemovalOfLeader() {
        act(R"({"event": 25, "time": 386395, "do": "pause", "server": 1},
               {"event": 36, "time": 490891, "do": "setOptions", "jointConsensus": true},
               {"event": 37, "time": 490891, "do": "changeConfiguration", "voters": [1, 2], "method": "joint"},
               {"event": 75, "time": 938746, "do": "resume", "server": 1},
               {"event": 131, "time": 1415037, "do": "submit", "server": "leader", "command": "set x 1"})",
            153);
    }
    void actRemovedServerReturning() {
        act(R"({"event": 30, "time": 443582, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 52, "time": 579456, "do": "stop", "server": 2},
               {"event": 66, "time": 736444, "do": "setOptions", "jointConsensus": true},
               {"do": "changeConfiguration", "voters": [1, 3], "method": "joint"},
               {"event": 77, "time": 768572, "do": "restart", "server": 2},
               {"event": 146, "time": 1864863, "do": "stop", "server": 2}, )" +
                write(2'137, "x=2"),
            170);
    }
    void actTwoChangesAtOnce() {
        act(R"({"at": 506, "do": "setOptions", "jointConsensus": true},
               {"do": "changeConfiguration", "voters": [2, 3, 4, 5], "learners": [1], "method": "joint"},
               {"at": 510, "do": "changeConfiguration", "voters": [3, 4, 5], "learners": [1, 2], "method": "joint"})",
            170, 5);
    }
    void actThreeLeaders() {
        act(R"({"event": 16, "time": 206114, "do": "partition", "groups": [[3]]},
               {"event": 66, "time": 480306, "do": "partition", "groups": [[1, 2, 5], [3], [4]]},
               {"event": 128, "time": 691775, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 186, "time": 832484, "do": "healAll"})",
            216, 5);
    }
    void actLossOfZone() {
        act(R"({"at": 400, "do": "stop", "server": 3}, {"do": "stop", "server": 4}, )" + write(900, "x=1") +
                R"(, {"at": 1000, "do": "stop", "server": 5}, )" + write(1010, "x=2"),
            190, 5);
    }
    void actThreeSides() {
        act(R"({"at": 497, "do": "partition", "groups": [[1, 2]]}, {"do": "partition", "groups": [[1, 2], [3], [4, 5]]},
               {"at": 1069, "do": "healAll"}, {"do": "partition", "groups": [[3]]})",
            220, 5);
    }
};

TEST_F(MemberScenes, AStalledChangeIsShownWhenItHasGotAsFarAsItCan) {
    actStalledRemovalOfLeader();
    const raft::Cluster then = history().stateAfter(stepWith("cannot commit the change").moment.events);
    EXPECT_EQ(then.server(3).progressOf(2)->matchIndex, 1U);
    EXPECT_EQ(then.committed().lastIndex(), 0U);
}

TEST_F(MemberScenes, EachExportSaysWhyARemovalOfTheLeaderStalls) {
    actStalledRemovalOfLeader();
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "only 1 of the new voters S1 and S2. The leader itself is not among them."))
            << raft::listOf(told, "\n");
}

TEST_F(MemberScenes, ThreeSidesWithoutAMajorityElectNobodyUntilTwoJoin) {
    actThreeSides();
    EXPECT_TRUE(has({stepWith("splits into").text}, "Now no side has a majority"));
    EXPECT_EQ(stepWith("joins").text,
              "The network changes, and joins S1, S2, S4 and S5 on one side. A majority can elect a leader again.");
}

TEST_F(MemberScenes, TheFullDiskOfACutOffServerIsNotBlamed) {
    act(R"({"at": 400, "do": "disk", "server": 1, "state": "full"}, {"do": "partition", "groups": [[3]]}, )" +
            write(420, "x=1"),
        40);
    EXPECT_FALSE(has(texts(), "runs, but its disk is full")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "with only 1 of 3 servers"));
}

TEST_F(MemberScenes, ALoneVoterIsAMajorityAndItsNewServerALearner) {
    act(write(960, "x=1") + R"(, {"at": 1706, "do": "setOptions", "jointConsensus": true},
        {"do": "changeConfiguration", "voters": [1, 2], "method": "joint"}, {"at": 2092, "do": "stop", "server": 2}, )" +
            write(2368, "x=2"),
        116, 1);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "only voter, and so a majority by itself")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "S2 first gets the log as a learner")) << raft::listOf(told, "\n");
        EXPECT_FALSE(has(told, "repairs"));
    }
}

TEST_F(MemberScenes, ARefusedChangeIsNamedLikeAnyOther) {
    actTwoChangesAtOnce();
    EXPECT_TRUE(has({stepWith("refuses the change").text}, "asks to make S2 a learner"));
}

TEST_F(MemberScenes, DroppingALaterStepKeepsTheMessagesOfAChange) {
    actTwoChangesAtOnce();
    const raft::EventIndex sending = stepWith("make S1 a learner").moment.events - 1;
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("a new majority commit").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_FALSE(gif().hidden.contains({sending, 2}));
}

TEST_F(MemberScenes, ACommitBeforeAHealingKeepsItsPanel) {
    actThreeLeaders();
    EXPECT_TRUE(has(texts(StepsFor::figure), "it is committed. S1, S2 and S5 are a majority."));
}

TEST_F(MemberScenes, TwoLeadersAreSaidToStepDownOnlyWhenBothHave) {
    actThreeLeaders();
    for (const std::string& text :
         textsWhile([](const raft::Cluster& then) { return then.server(4).role == raft::Role::leader; }))
        EXPECT_FALSE(has({text}, "step down")) << text;
}

TEST_F(MemberScenes, ARefusalAfterAHealingDoesNotTakeTheTitle) {
    act(R"({"event": 21, "time": 244083, "do": "partition", "groups": [[1, 2, 3], [4, 5]]},
           {"event": 22, "time": 244083, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 50, "time": 356081, "do": "stop", "server": 3}, {"event": 93, "time": 1020508, "do": "healAll"})",
        139, 5);
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a crash");
}

TEST_F(MemberScenes, AClipDoesNotPlayAStepThatIsUnticked) {
    actLossOfZone();
    const raft::Moment victory = stepWith("wins term 2").moment;
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), victory, false);
    Slideshow show(settings_, {960, 540});
    ASSERT_TRUE(show.add(raft::withStory(run_, choice), TitleSlide::always, always));
    const auto next =
        std::ranges::find_if(show.slides(), [&](const Slide& each) { return each.moment.events > victory.events; });
    ASSERT_NE(next, show.slides().end());
    EXPECT_EQ(next->from, victory.events);
}

TEST_F(MemberScenes, ARemovedServerIsNotSaidToGetHeartbeats) {
    act(R"({"at": 400, "do": "removeServer", "server": 1})", 60, 3, R"({"jointConsensus": true})");
    const raft::Cluster then = history().stateAfter(stepWith("S1 is removed").moment.events);
    const std::string answer = pictureWords().say(raft::whyNotCampaigning(then, 1).text);
    EXPECT_TRUE(has({answer}, "does not campaign yet") && has({answer}, "no longer counts S1 as a member")) << answer;
}

TEST_F(MemberScenes, ATitleNamesASnapshotAndANewLearner) {
    act(write(477, "x=1") + R"(, {"at": 800, "do": "setOptions", "snapshots": {"everyEntries": 0}},
        {"do": "snapshot", "server": 3}, {"at": 915, "do": "setOptions", "jointConsensus": true},
        {"do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"})",
        150);
    EXPECT_EQ(source_->title(), "Raft, step by step: a snapshot and a change of members");
}

TEST_F(MemberScenes, TheFirstClipBeginsAfterAnElectionThatIsLeftOut) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "partition", "groups": [[4]]}, )" + write(420, "x=2") +
            R"(, {"at": 1100, "do": "healAll"}, )" + write(1'900, "x=3"),
        330, 4);
    ASSERT_FALSE(has(texts(), "wins term 1"));
    Slideshow show(settings_, {960, 540});
    ASSERT_TRUE(show.add(run_, TitleSlide::always, always));
    EXPECT_EQ(history().stateAfter(show.slides().at(1).from).leader(), 3U);
}

TEST_F(MemberScenes, ALeaderThatIsNoNewVoterIsNotSaidToBeNoOldOne) {
    act(R"({"at": 400, "do": "setOptions", "jointConsensus": true}, {"do": "partition", "groups": [[3]]},
           {"at": 410, "do": "removeServer", "server": 3})",
        80);
    EXPECT_TRUE(has(texts(), "S1 and S2. The leader itself is not among them. It lacks the old majority, too."))
        << raft::listOf(texts(), "\n");
}

TEST_F(MemberScenes, ALearnerThatIsCutOffIsNoMinority) {
    act(R"({"at": 250, "do": "addServer", "server": 4, "voting": false},
           {"at": 500, "do": "partition", "groups": [[4]]}, )" +
            write(600, "x=2"),
        90, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(wordsOfSlides(), "no voter"));
    EXPECT_FALSE(has(wordsOfSlides(), "minority"));
}

TEST_F(MemberScenes, AChangeThatIsGivenUpNamesItsLearner) {
    act(write(300, "x=1") +
            R"(, {"at": 400, "do": "addServer", "server": 4, "voting": true}, {"do": "stop", "server": 4})",
        240, 3, R"({"jointConsensus": true})");
    expectEverywhere("The learner S4 has not caught up in time, so S3 gives up the change.");
    EXPECT_TRUE(has(wordsOfSlides(), "−S4"));
}

TEST_F(MemberScenes, ALeaderThatWinsTwiceIsSaidToBeDeposedInBetween) {
    actRemovedServerReturning();
    for (const StepsFor use : {StepsFor::slides, StepsFor::figure})
        EXPECT_TRUE(has(texts(use), "The higher term 4 of S2 has made S3 step down."))
            << raft::listOf(texts(use), "\n");
}

TEST_F(MemberScenes, ARemovedCandidateIsSaidToDisturbWithoutAChanceToWin) {
    actRemovedServerReturning();
    EXPECT_TRUE(has(texts(), "From now on, a commit needs both S1 and S3."));
    EXPECT_TRUE(has(texts(), "It cannot win, because its log is out of date."));
    EXPECT_TRUE(has(texts(), "can no longer disturb the leader"));
}

TEST_F(MemberScenes, ANewVoterIsSaidToBeOneBeforeItWins) {
    act(R"({"event": 20, "time": 1206135, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 58, "time": 3013718, "do": "setOptions", "jointConsensus": true},
           {"do": "changeConfiguration", "voters": [1, 2], "method": "joint"},
           {"event": 90, "time": 3248439, "do": "addServer", "server": 3, "voting": true},
           {"event": 149, "time": 3480704, "do": "stop", "server": 1}, )" +
            write(4'020, "x=2"),
        216, 1);
    expectEverywhere("S3 now counts as a voter.");
    expectEverywhere("The change of members is not committed yet.");
}

} // namespace raftarium
