// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"
#include "widgets/export/Slideshow.h"

// Scenes whose point is one fact that a picture shows, but does not explain.

namespace raftarium {

constexpr const char* kSnapshotsByHand = R"({"snapshots": {"everyEntries": 0, "chunkBytes": 1000}})";

class ReasonScenes : public ActedScenes {
protected:
    ReasonScenes() { settings_.endsOnOutcome = true; }

    void actChangeOfSide() {
        act(R"({"event": 22, "time": 246147, "do": "partition", "groups": [[2, 3]]},
               {"event": 23, "time": 246147, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 92, "time": 548983, "do": "submit", "server": "leader", "command": "set x 2"},
               {"event": 149, "time": 736970, "do": "healAll"},
               {"event": 150, "time": 736970, "do": "partition", "groups": [[3]]})",
            181, 5);
    }
    bool hasTitleOverGif() {
        const scene::VideoScript video = gif();
        const scene::SheetLook look =
            source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
        const auto isTitle = [this](const scene::SheetText& each) { return each.main == source_->title(); };
        return source_->frame(video, 0, look).find(scene::Part::title) || std::ranges::any_of(video.texts, isTitle);
    }
};

TEST_F(ReasonScenes, AGifHasATitleOnlyIfSomebodyGaveOne) {
    const std::string actions = write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 3})";
    act(actions, 70);
    EXPECT_FALSE(hasTitleOverGif());
    EXPECT_EQ(gif().texts.front().main, "S3 leads term 1.");
    settings_.ownTitle = "Mine";
    act(actions, 70);
    EXPECT_TRUE(hasTitleOverGif());
}

TEST_F(ReasonScenes, ARestartIsSaidToKeepATermThatDeposesTheLeader) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, {"at": 900, "do": "stop", "server": 1},
           {"at": 950, "do": "healAll"}, {"at": 1000, "do": "restart", "server": 1})",
        130);
    expectEverywhere("which is higher than the leader's.");
}

TEST_F(ReasonScenes, ASnapshotIsSaidToLeaveOutWhatIsNotCommitted) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )" +
            write(420, "x=2") + R"(, {"at": 500, "do": "snapshot", "server": 3})",
        60, 3, kSnapshotsByHand);
    expectEverywhere("A snapshot holds only what is committed, so the log keeps x=2.");
    const Texts words = wordsOfFigure();
    EXPECT_FALSE(has(words, "1–1")) << "that would be taken for terms";
}

TEST_F(ReasonScenes, ALocalReadIsSaidNotToSeeAnOpenWrite) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "pause", "server": 1}, {"do": "pause", "server": 2}, )" +
            write(420, "x=2") + R"(, {"at": 500, "do": "read", "server": 3, "key": "x", "mode": "local"})",
        60);
    expectEverywhere("It does not see x=2, which is not committed.");
}

TEST_F(ReasonScenes, ACandidateForATermThatIsWonIsToldWhyItLoses) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 350, "do": "transfer", "to": 2},
           {"at": 500, "do": "restart", "server": 1}, {"do": "timeout", "server": 1})",
        70, 3, R"({"leadershipTransfer": true})");
    expectEverywhere("But a majority has already given its votes of term 2 to S2.");
}

TEST_F(ReasonScenes, ACommitNamesTheServerThatItDoesWithout) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(350, "x=1"), 70, 5);
    expectEverywhere("The leader has a majority without S1.");
}

TEST_F(ReasonScenes, ServersThatRestartTogetherEachHaveTheirOwnLack) {
    act(R"({"at": 237, "do": "stop", "server": 1}, )" + write(308, "x=1") +
            R"(, {"at": 495, "do": "stop", "server": 2}, )" + write(585, "x=2") +
            R"(, {"at": 777, "do": "restart", "server": 1}, {"do": "restart", "server": 2})",
        166, 5);
    EXPECT_TRUE(has(texts(), "S1 and S2 restart. The log of S1 lacks x=1 and x=2. The log of S2 lacks x=2."));
    expectEverywhere("Each got only what it lacked");
    EXPECT_FALSE(has(texts(), "No new leader was needed")) << "nobody has doubted the leader";
}

TEST_F(ReasonScenes, AServerThatChangesSidesIsNamed) {
    actChangeOfSide();
    expectEverywhere("S2 is back with the others.");
}

TEST_F(ReasonScenes, AClipHidesOldAnswersThatAPartitionLoses) {
    actChangeOfSide();
    const raft::EventIndex end = stepWith("can copy it only to S2").moment.events;
    const scene::VideoScript clip = scene::clipOfStep(source_->timeline(), 23, end, 12);
    std::size_t lost = 0;
    for (raft::EventIndex event = 24; event < 33; ++event) {
        const raft::EventRecord record = history().record(event);
        if (record.kind != raft::EventKind::lose || record.cause >= 23)
            continue;
        ++lost;
        EXPECT_TRUE(clip.hidden.contains({record.cause, record.server})) << event;
    }
    EXPECT_GT(lost, 0U);
}

TEST_F(ReasonScenes, AFailedCompareAndSetSaysWhatItExpected) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, )" + write(450, "cas x 5 9"), 70);
    expectEverywhere("fails and changes nothing: it expects 5, but x is 1.");
    EXPECT_EQ(source_->title(), "Raft, step by step: a stopped server and a compare-and-set");
}

TEST_F(ReasonScenes, AFigureNamesNoStoppedServerAsPartOfAMajority) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 350, "do": "partition", "groups": [[2]]}, )" +
            write(400, "x=1"),
        75, 5);
    const Texts words = wordsOfFigure();
    EXPECT_TRUE(has(words, "top: majority without S1")) << raft::listOf(words, "|");
    EXPECT_FALSE(has(words, "S1 S3 S4 S5"));
}

TEST_F(ReasonScenes, AVictoryShowsNoVoteOfAnEarlierTerm) {
    actChangeOfSide();
    const Texts words = wordsOfFigure();
    EXPECT_TRUE(has(words, "voted for S5"));
    EXPECT_FALSE(has(words, "voted for S3"));
}

TEST_F(ReasonScenes, AChangeOfAnEarlierLeaderWaitsForANewEntry) {
    act(R"({"event": 26, "time": 277307, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 74, "time": 449899, "do": "removeServer", "server": 5},
           {"event": 81, "time": 463049, "do": "stop", "server": 3},
           {"event": 141, "time": 927647, "do": "submit", "server": "leader", "command": "set x 2"})",
        180, 5, R"({"leaderStickiness": true, "jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "can commit it only together with an entry of its own term."));
    for (const Texts& told : {texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "The change is from an earlier term, so its commit waits for a new entry."));
    const std::string figure = raft::listOf(texts(StepsFor::figure), "\n");
    EXPECT_LT(figure.find("sends x=2"), figure.find("x=2 is committed")) << figure;
}

TEST_F(ReasonScenes, RestartsThatAreApartEachSayWhatTheyChange) {
    act(write(444, "x=1") + R"(, {"at": 597, "do": "stop", "server": 1}, {"at": 691, "do": "stop", "server": 2},
           {"at": 834, "do": "removeServer", "server": 1}, {"at": 991, "do": "restart", "server": 1},
           {"at": 1186, "do": "restart", "server": 2})",
        124, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "S1 restarts. S3 still leads, but cannot commit."));
    EXPECT_FALSE(has(texts(), "can elect a leader again")) << "S1 has missed the change, and gets no vote";
}

TEST_F(ReasonScenes, ASnapshotIsSaidToCountInAVote) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(310, "x=1") +
            R"(, {"at": 450, "do": "snapshot", "server": 2}, {"do": "stop", "server": 3},
               {"do": "restart", "server": 1}, {"do": "timeout", "server": 1})",
        60, 3, kSnapshotsByHand);
    expectEverywhere("The snapshot of S2 counts as a log that ends at index 1, in term 1.");
}

TEST_F(ReasonScenes, ACatchUpFromALogIsSaidToNeedNoSnapshot) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(310, "x=1") +
            R"(, {"at": 450, "do": "snapshot", "server": 2}, {"at": 460, "do": "restart", "server": 1})",
        60, 3, kSnapshotsByHand);
    expectEverywhere("so no snapshot was needed.");
}

TEST_F(ReasonScenes, TheValuesOfFiveServersAreInRows) {
    act(write(300, "x=1") + R"(, {"at": 450, "do": "read", "server": 1, "key": "x", "mode": "local"})", 70, 5);
    EXPECT_TRUE(source_->look({960, 540}, {scene::Part::stage}).options.hasRows());
}

TEST_F(ReasonScenes, ATitleNamesNoOutcomeThatIsUnticked) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + write(310, "x=1") + ", " + write(900, "x=2"), 130);
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a lost write");
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("is lost").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a stalled write");
}

TEST_F(ReasonScenes, APauseBesideACrashIsSaidToKeepEverything) {
    act(write(300, "x=1") + R"(, {"at": 450, "do": "pause", "server": 1}, {"at": 500, "do": "stop", "server": 2},
           {"at": 550, "do": "resume", "server": 1})",
        70);
    expectEverywhere("Unlike a crash, a pause loses nothing, not even the commit index.");
}

TEST_F(ReasonScenes, ALearnerThatIsCutOffIsSaidToKeepItsTerm) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
           {"at": 500, "do": "partition", "groups": [[4]]}, {"at": 600, "do": "partition", "groups": [[1], [4]]})",
        130, 3, R"({"jointConsensus": true})");
    expectEverywhere("The learner S4 never asks for votes, so it keeps its term.");
    EXPECT_FALSE(has(texts(), "does not count")) << "S1 does not reach it anyway";
}

TEST_F(ReasonScenes, AGifKeepsTheElectionOfALeaderThatGetsStuck) {
    act(R"({"event": 19, "time": 313696, "do": "partition", "groups": [[3]]},
           {"event": 20, "time": 313696, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 41, "time": 526053, "do": "partition", "groups": [[1], [2], [3]]},
           {"event": 42, "time": 526053, "do": "submit", "server": "leader", "command": "set x 2"},
           {"event": 109, "time": 985789, "do": "healAll"})",
        129);
    EXPECT_TRUE(has(textsOfGif(), "S1 wins term 2")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(ReasonScenes, ASlideOfASearchShowsNextIndex) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(310, "x=1") + ", " + write(320, "x=2") +
            R"(, {"at": 450, "do": "stop", "server": 3}, {"at": 460, "do": "restart", "server": 1})",
        130);
    Slideshow show(settings_, {960, 540});
    ASSERT_TRUE(show.add(run_, TitleSlide::always, always));
    ASSERT_TRUE(has(texts(), "goes back entry by entry")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(show.slides().back().view.details.nextIndex);
}

TEST_F(ReasonScenes, EntriesThatWaitForPausedServersStayInTheStills) {
    act(R"({"at": 386, "do": "pause", "server": 1}, {"do": "pause", "server": 2}, )" + write(442, "x=1") +
            R"(, {"at": 644, "do": "stop", "server": 3}, {"at": 646, "do": "resume", "server": 1},
               {"do": "resume", "server": 2})",
        70);
    EXPECT_EQ(arrowsOfStep("S3 crashes").size(), 2U);
    EXPECT_EQ(arrowsOfStep("S1 and S2 run again").size(), 2U);
}

TEST_F(ReasonScenes, AWriteBehindAStuckNewMemberIsStuckToo) {
    act(R"({"at": 486, "do": "stop", "server": 2}, {"at": 567, "do": "stop", "server": 1},
           {"at": 670, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"}, )" +
            write(935, "x=2") + R"(, {"at": 1147, "do": "restart", "server": 1})",
        125, 3, R"({"jointConsensus": true})");
    expectEverywhere("and so cannot commit it.");
    const std::string figure = raft::listOf(texts(StepsFor::figure), "\n");
    EXPECT_LT(figure.find("sends x=2"), figure.find("S1 restarts")) << figure;
}

TEST_F(ReasonScenes, ACommitHasItsReasonEvenAfterAStaleRead) {
    act(R"({"event": 19, "time": 316066, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 25, "time": 336371, "do": "stop", "server": 3},
           {"event": 46, "time": 678908, "do": "read", "key": "x", "server": 1, "mode": "local"}, )" +
            write(808, "y=2"),
        75);
    EXPECT_TRUE(has(texts(), "finds no value"));
    EXPECT_TRUE(has(texts(StepsFor::figure), "The earlier commit of x=1 has survived."));
}

TEST_F(ReasonScenes, TheVotesOnTheirWayToACrashedCandidateAreNamedInAFigure) {
    act(R"({"event": 28, "time": 287443, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 82, "time": 499590, "do": "stop", "server": 3}, {"event": 90, "time": 654960, "do": "stop", "server": 2}, )" +
            write(960, "x=2") + R"(, {"at": 1156, "do": "restart", "server": 2})",
        188, 5);
    expectEverywhere("The votes of S1 and S5 come too late.");
}

} // namespace raftarium
