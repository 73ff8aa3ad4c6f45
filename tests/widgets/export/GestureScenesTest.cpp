// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/StepTexts.h"
#include "tests/support/scene/PictureChecks.h"
#include "tests/widgets/export/ActedScenes.h"
#include "widgets/export/Slideshow.h"

// Scenes with several actions at one moment, or with a fault that leaves its server running.

namespace raftarium {

class GestureScenes : public ActedScenes {
protected:
    GestureScenes() { settings_.endsOnOutcome = true; }

    void actPowerCut() {
        act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, {"do": "stop", "server": 2},
        {"do": "stop", "server": 3}, {"at": 500, "do": "restart", "server": 1}, {"do": "restart", "server": 2}, )" +
                write(1'200, "get x"),
            100);
    }
    void actForgetfulDisk() {
        act(R"({"event": 15, "time": 287063, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 36, "time": 405299, "do": "stop", "server": 2}, {"do": "submit", "server": 3, "command": "set x 2"},
               {"event": 53, "time": 539601, "do": "stop", "server": 1, "lostEntries": 1}, {"do": "stop", "server": 3},
               {"do": "restart", "server": 1}, {"event": 59, "time": 663712, "do": "restart", "server": 2})",
            80);
    }
    void actOutdatedCandidate() {
        act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, )" + write(500, "x=2") +
                R"(, {"at": 600, "do": "stop", "server": 3}, {"at": 610, "do": "restart", "server": 1},
                {"do": "timeout", "server": 1})",
            62);
    }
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

TEST_F(GestureScenes, AReadsAnswerComesBeforeARequestOfTheSameMoment) {
    act(write(300, "get a") + R"(, {"when": {"committed": 1}, "do": "submit", "server": 3, "command": "get b"})", 40);
    EXPECT_EQ(stepWith("finds no value").moment.events, history().actions().back().event);
    EXPECT_FALSE(has(texts(), "get b")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(wordsOfFigure(), "answer: no value"));
}

TEST_F(GestureScenes, TwoWritesAmongReadsKeepTheirOwnSteps) {
    act(write(340, "x=10") + ", " + write(490, "get x") + ", " + write(600, "get x") + ", " + write(700, "x=7") + ", " +
            write(800, "x=8") + ", " + write(935, "get x"),
        143);
    EXPECT_TRUE(has(texts(), "A client sends x=8 to S3, and it is committed.")) << raft::listOf(texts(), "\n");
}

TEST_F(GestureScenes, ARefusedChangeHasItsOwnSlideAndIsNotCounted) {
    act(R"({"at": 300, "do": "addServer", "server": 4, "voting": true},
           {"at": 340, "do": "addServer", "server": 5, "voting": true},
           {"at": 700, "do": "addServer", "server": 5, "voting": true}, )" +
            write(1'100, "x=1"),
        220, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(stepWith("refuses the change").text.ends_with("is not finished.")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(source_->title().contains("2 changes of members")) << source_->title();
}

TEST_F(GestureScenes, VotesThatWereBlockedAreNotSaidToComeLate) {
    act(R"({"at": 300, "do": "block", "to": 1}, {"at": 400, "do": "timeout", "server": 1},
           {"at": 450, "do": "stop", "server": 1})",
        60);
    EXPECT_TRUE(has(texts(), "It was a candidate")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "too late"));
}

TEST_F(GestureScenes, ASlideShrinksACommandBeforeItCutsIt) {
    act(write(300, "region=eu") + R"(, {"at": 400, "do": "addServer", "server": 2, "voting": true},
           {"at": 900, "do": "addServer", "server": 3, "voting": true}, )" +
            write(1'400, "x=1"),
        140, 1, R"({"jointConsensus": true})");
    const scene::SheetLook look = source_->videoLook(gif(), {1280, 720}, {scene::Part::stage, scene::Part::sentence});
    const scene::Sheet slide = source_->slide(steps().back().moment, look, {}, {});
    Texts written;
    for (const scene::Primitive* each :
         scene::textsOf(slide.find(scene::Part::stage)->picture, [](scene::LayerKind) { return true; }))
        written.push_back(std::get<scene::Text>(each->shape).text);
    EXPECT_EQ(std::ranges::count(written, "region=eu"), 3) << raft::listOf(written);
}

TEST_F(GestureScenes, TheCrashesOfALearnerAndOfAVoterAreTwoSteps) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
           {"at": 600, "do": "stop", "server": 4}, {"at": 735, "do": "stop", "server": 1})",
        130, 4, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "S4 goes down. It is only a learner")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "S1 goes down."));
}

TEST_F(GestureScenes, AnArrowBetweenNeighboursKeepsItsSymbol) {
    act(R"({"at": 997.15, "do": "submit", "server": "leader", "command": "set quota 10"},
           {"at": 1132.406, "do": "partition", "groups": [[4, 5]]},
           {"at": 1401.544, "do": "submit", "server": "leader", "command": "set quota 20"},
           {"at": 1672.62, "do": "healAll"},
           {"at": 2219.063, "do": "submit", "server": "leader", "command": "set quota 30"})",
        439, 5);
    settings_.hasLegend = true;
    settings_.paper = QSizeF(170, 0);
    EXPECT_TRUE(std::ranges::contains(wordsOfFigure(), "refusal")) << raft::listOf(wordsOfFigure());
}

TEST_F(GestureScenes, ATitleDoesNotCallAReadAWrite) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + write(310, "get x") + ", " + write(900, "x=2"), 130);
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a read");
    const std::string crash = R"(, {"at": 512, "do": "stop", "server": 3}, )" + write(1'000, "x=3");
    act(write(500, "get x") + crash, 90);
    EXPECT_EQ(source_->title(), "Raft, step by step: a read and a crash");
    act(write(500, "x=2") + crash, 90);
    EXPECT_EQ(source_->title(), "Raft, step by step: a crash and a write that survives without an answer");
}

TEST_F(GestureScenes, AVideoSaysWhyTheTermOfAnIsolatedServerRises) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "partition", "groups": [[4]]}, )" + write(420, "x=2") +
            R"(, {"at": 1100, "do": "healAll"}, )" + write(1'900, "x=3"),
        330, 4);
    expectEverywhere("Each attempt raises its term.");
    EXPECT_TRUE(has(textsOfGif(), "by now, while S3 still leads term 1.")) << raft::listOf(textsOfGif(), "\n");
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a returning server that unseats the leader");
}

TEST_F(GestureScenes, ACandidateThatIsRefusedOnPurposeIsInTheTitle) {
    actOutdatedCandidate();
    EXPECT_EQ(source_->title(), "Raft, step by step: 2 stops and a candidate with an outdated log");
}

TEST_F(GestureScenes, ALongSceneTakesNoExtraTimeForAsides) {
    actOutdatedCandidate();
    const scene::VideoScript video = gif();
    EXPECT_LE(static_cast<int>(video.frames.size()), 45 * formatOf("a.gif")->rate);
    EXPECT_TRUE(has(textsOfGif(), "the log of S1 is less up to date")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(GestureScenes, TheBoxOfAWriteGoesWithItsUntickedStep) {
    act(write(300, "x=1") + ", " + write(400, "x=2"), 50);
    const raft::Moment first = stepWith("x=1").moment;
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), first, false);
    open(raft::withStory(run_, choice));
    source_->go(stepWith("x=2").moment);
    const raft::ClientFacts facts = source_->clientFacts().value();
    ASSERT_EQ(facts.requests.size(), 1U);
    EXPECT_EQ(facts.requests.front().request.command->value, "2");
}

TEST_F(GestureScenes, ADeckHasATitleSlideOnlyIfSomebodyHasGivenATitle) {
    act(write(300, "x=1"), 40);
    const auto beginsWithTitle = [this](const char* file) {
        Slideshow show(settings_, {960, 540});
        EXPECT_TRUE(show.add(run_, titleSlideOf(*formatOf(file), false), always));
        return show.slides().front().text.has_value();
    };
    EXPECT_FALSE(beginsWithTitle("a.pptx"));
    EXPECT_TRUE(beginsWithTitle("a.pdf"));
    settings_.ownTitle = "One write";
    EXPECT_TRUE(beginsWithTitle("a.pptx"));
}

TEST_F(GestureScenes, AFigureHasOneNoteForAnOutage) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )" + write(400, "x=1") +
            R"(, {"at": 500, "do": "restart", "server": 1})",
        60);
    const Texts words = wordsOfFigure();
    EXPECT_EQ(std::ranges::count_if(words, [](const std::string& each) { return each.starts_with("outage"); }), 1);
    EXPECT_TRUE(has(words, "over after"));
}

TEST_F(GestureScenes, AReadAfterAPowerCutIsOneStepThatSaysWhatHasLasted) {
    actPowerCut();
    expectEverywhere("This read went through the log. Nothing that was committed is lost.");
    EXPECT_FALSE(has(texts(), "sends “get x”")) << raft::listOf(texts(), "\n");
}

TEST_F(GestureScenes, AnOutdatedAnswerGoesWhenTheSameReadSucceedsAfterARepair) {
    const std::string read = R"("do": "read", "server": 1, "key": "x", "mode": "local"})";
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, )" + write(301, "x=1") + R"(, {"at": 340, )" + read +
            R"(, {"at": 345, "do": "healAll"}, {"at": 600, )" + read,
        70);
    const auto hasOutdated = [this](const raft::Moment& moment) {
        source_->go(moment);
        return std::ranges::any_of(source_->clientFacts().value().requests, &raft::SeenRequest::isOutOfDate);
    };
    EXPECT_TRUE(hasOutdated(stepWith("heals").moment));
    EXPECT_FALSE(hasOutdated(steps().back().moment));
}

TEST_F(GestureScenes, AfterAStaleReadALostElectionIsOnlyTheWayBack) {
    act(write(250, "x=1") + R"(, {"at": 300, "do": "partition", "groups": [[1]]}, )" + write(310, "x=2") +
            R"(, {"at": 400, "do": "read", "server": 1, "key": "x", "mode": "local"}, {"at": 900, "do": "healAll"})",
        200);
    const std::vector<raft::StoryStep> story = raft::storyOf(source_->timeline(), raft::kMainBranch, 0, source_->to());
    ASSERT_TRUE(std::ranges::any_of(story, raft::isRefusedForItsLog));
    EXPECT_FALSE(has(texts(), "gets no vote")) << raft::listOf(texts(), "\n");
}

TEST_F(GestureScenes, AStoppedLeaderIsNotSaidToRepairALog) {
    actForgetfulDisk();
    EXPECT_FALSE(has(textsOfGif(), "S3 sends S1")) << raft::listOf(textsOfGif(), "\n");
    for (const scene::SheetText& text : gif().texts)
        EXPECT_FALSE(text.main.contains("S3 sends S1") || text.main.contains("S3 tries")) << text.main;
}

TEST_F(GestureScenes, AfterALostCommitNobodyIsSaidToHaveCaughtUp) {
    act(write(250, "x=1") + R"(, {"at": 300, "do": "stop", "server": 1}, )" + write(310, "x=2") +
            R"(, {"at": 400, "do": "disk", "server": 2, "state": "lost"}, {"at": 401, "do": "stop", "server": 3},
            {"do": "restart", "server": 1}, {"at": 700, "do": "restart", "server": 2}, )" +
            write(1'300, "x=3"),
        110);
    expectEverywhere("with the vote of S2.");
    EXPECT_TRUE(has(texts(), "S2 now has the leader's log")) << raft::listOf(texts(), "\n");
}

TEST_F(GestureScenes, ASecondRefusalIsNotToldAfterItsElectionIsWon) {
    act(write(343, "x=1") + R"(, {"event": 38, "time": 436416, "do": "partition", "groups": [[1]]},
        {"event": 60, "time": 648626, "do": "submit", "server": "leader", "command": "set x 2"},
        {"event": 102, "time": 1070697, "do": "healAll"},
        {"event": 121, "time": 1299828, "do": "submit", "server": "leader", "command": "set x 3"})",
        129);
    const std::vector<raft::StoryStep> story = raft::storyOf(source_->timeline(), raft::kMainBranch, 0, source_->to());
    ASSERT_EQ(std::ranges::count_if(story, raft::isRefusedForItsLog), 2);
    EXPECT_EQ(std::ranges::count_if(texts(), [](const std::string& each) { return each.contains("gets no vote"); }), 1);
}

TEST_F(GestureScenes, AVideoSaysOfSeveralRestartsOnlyWhatIsKeptAndForgotten) {
    actPowerCut();
    EXPECT_TRUE(has(textsOfGif(), "Their disks have kept term, vote and log.")) << raft::listOf(textsOfGif(), "\n");
    EXPECT_TRUE(has(textsOfGif(), "learn again"));
    EXPECT_FALSE(has(textsOfGif(), "can elect a leader again"));
    EXPECT_TRUE(has(texts(), "learn again"));
}

} // namespace raftarium
