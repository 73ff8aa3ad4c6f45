// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/folding/StepTexts.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes of people who run a cluster: they stop servers for a while, and try what clients get.

namespace raftarium {

class OperatorScenes : public ActedScenes {
protected:
    OperatorScenes() { settings_.endsOnOutcome = true; }

    void actStopDuringHandover() {
        act(R"({"event": 20, "time": 339034, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 43, "time": 487744, "do": "transfer", "to": 1},
               {"event": 46, "time": 496023, "do": "stop", "server": 3})",
            60, 3, R"({"leadershipTransfer": true})");
    }
    void actContestedElection() {
        act(R"({"event": 32, "time": 299928, "do": "submit", "server": "leader", "command": "set k 1"},
               {"event": 67, "time": 408503, "do": "partition", "groups": [[5]]},
               {"event": 151, "time": 894481, "do": "submit", "server": "leader", "command": "set k 2"},
               {"event": 194, "time": 1061079, "do": "healAll"})",
            265, 5);
    }
    void actReadsOnBothSides() {
        act(write(293, "balance=100") + R"(, {"at": 394, "do": "partition", "groups": [[1]]}, )" +
                write(395, "balance=40") + R"(, {"at": 634, "do": "submit", "server": 1, "command": "get balance"}, )" +
                write(739, "get balance") + R"(, {"at": 789, "do": "healAll"})",
            130);
    }
};

TEST_F(OperatorScenes, AStopIsNotCalledACrashWithoutASignOfOne) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, )" + write(500, "x=2") +
            R"(, {"at": 600, "do": "restart", "server": 1}, {"at": 700, "do": "stop", "server": 3})",
        100);
    expectEverywhere("S1 goes down.");
    expectEverywhere("S3 goes down.");
}

TEST_F(OperatorScenes, ALeaderCrashesInTheOnlyStopOfARun) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 3})", 50);
    expectEverywhere("S3 crashes.");
}

TEST_F(OperatorScenes, ReadsInAPartitionAreSeenBeforeItHeals) {
    actReadsOnBothSides();
    const Texts panels = texts(StepsFor::figure);
    EXPECT_TRUE(std::ranges::any_of(panels, [](const std::string& each) {
        return each.starts_with("A client reads balance=40 from S3. This read went through the log.");
    })) << raft::listOf(panels, "\n");
}

TEST_F(OperatorScenes, AfterSuchReadsOnlyTheWinnerOfTheElectionIsTold) {
    actReadsOnBothSides();
    expectEverywhere("S2 wins term 5");
    EXPECT_FALSE(has(texts(), "no vote")) << raft::listOf(texts(), "\n");
}

TEST_F(OperatorScenes, LongCommandsOfSeveralTermsAreWhole) {
    act(write(300, "email-881=queued") + R"(, {"at": 400, "do": "transfer", "to": 1}, )" +
            write(500, "email-881=running") + ", " + write(600, "email-881=done"),
        150, 5, R"({"leadershipTransfer": true})");
    EXPECT_GT(std::ranges::count(wordsOfSlides(), "email-881=running"), 0);
    EXPECT_FALSE(has(wordsOfFigure(), "…")) << raft::listOf(wordsOfFigure(), "\n");
}

TEST_F(OperatorScenes, TermsDoNotJumpWithoutAWord) {
    act(write(290, "x=1") + R"(, {"event": 62, "time": 393521, "do": "partition", "groups": [[1]]},
        {"do": "submit", "server": "leader", "command": "set x 2"}, {"event": 162, "time": 867993, "do": "healAll"})",
        214, 5);
    EXPECT_TRUE(stepWith("gets no vote").text.starts_with("S1 tries again, in term 4.")) << raft::listOf(texts(), "\n");
    // S5 asks for a term that is over, which raises none.
    EXPECT_FALSE(has(textsOfGif(), "An attempt by S5 has failed.")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(OperatorScenes, AMessageOfAStoppedLeaderThatChangesNothingIsNotShown) {
    act(R"({"event": 28, "time": 409751, "do": "stop", "server": 1}, {"do": "submit", "server": 3, "command": "x=1"},
           {"event": 45, "time": 544682, "do": "stop", "server": 3}, {"do": "restart", "server": 1},
           {"do": "timeout", "server": 1})",
        70);
    const scene::VideoScript video = gif();
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        if (video.frames[frame].events > history().actions()[2].event)
            ASSERT_EQ(std::ranges::count(factsOf(video, frame).messages, 3U, &scene::MessageFact::from), 0) << frame;
    }
}

TEST_F(OperatorScenes, ALeaderThatIsStoppedDuringItsHandoverDoesNotCrash) {
    actStopDuringHandover();
    expectEverywhere("S3 goes down.");
    EXPECT_FALSE(has(texts(), "refuses")) << raft::listOf(texts(), "\n");
}

TEST_F(OperatorScenes, BesideALostRequestForAVoteTheOthersAreSeen) {
    actStopDuringHandover();
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("S3 goes down");
    EXPECT_EQ(std::ranges::count(arrows, true, &scene::FigureArrow::isLost), 1);
    EXPECT_EQ(std::ranges::count(arrows, false, &scene::FigureArrow::isLost), 1);
}

TEST_F(OperatorScenes, AVictoryOverARivalShowsAndNamesItsOwnVotes) {
    actContestedElection();
    EXPECT_TRUE(stepWith("wins term 6").text.ends_with("S4 and S5 have voted for it.")) << raft::listOf(texts(), "\n");
    EXPECT_EQ(arrowsOfStep("wins term 6").size(), 2U);
}

TEST_F(OperatorScenes, ARejectionIsToldWhileItIsUnderWay) {
    actContestedElection();
    const auto isUnderWay = [](const raft::Cluster& cluster) {
        return cluster.server(3).role == raft::Role::leader && cluster.server(3).persistent.currentTerm == 1 &&
               std::ranges::any_of(cluster.inFlight(), [](const raft::InFlight& each) {
                   return each.message->kind() == raft::MessageKind::appendEntriesReply && each.message->term == 3;
               });
    };
    EXPECT_EQ(textsWhile(isUnderWay), std::set<std::string>{"The higher term of S5 deposes S3."});
}

TEST_F(OperatorScenes, AClientsBoxTakesNoCommandOutOfAFigure) {
    act(write(236, "seat12A=free") + R"(, {"at": 432, "do": "partition", "groups": [[1]]}, )" +
            write(440, "seat12A=sold") +
            R"(, {"at": 500, "do": "read", "key": "seat12A", "server": 1, "mode": "local"}, )" +
            write(520, "get seat12A"),
        120, 5);
    const Texts words = wordsOfFigure();
    EXPECT_FALSE(has(words, "…")) << raft::listOf(words, "\n");
    EXPECT_GT(std::ranges::count(words, "get"), 0);
    EXPECT_TRUE(has(words, "outdated answer"));
}

TEST_F(OperatorScenes, ARefusedChangeDoesNotShareThePanelOfTheOneBefore) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 2}, {"at": 500, "do": "removeServer", "server": 2},
        {"at": 510, "do": "addServer", "server": 4}, {"at": 700, "do": "addServer", "server": 4},
        {"at": 1000, "do": "promote", "server": 4})",
        170, 3, R"({"jointConsensus": true})");
    const Texts panels = texts(StepsFor::figure);
    ASSERT_TRUE(has(panels, "refuses the change")) << raft::listOf(panels, "\n");
    for (const std::string& each : panels)
        EXPECT_FALSE(each.contains("remove S2") && each.contains("refuses the change")) << each;
}

TEST_F(OperatorScenes, ALeaderThatIsElectedAgainIsNoNewSourceOfItsOwnEntries) {
    actContestedElection();
    ASSERT_TRUE(has(texts(), "S3 wins term 6") && has(texts(), "S5 has caught up"));
    EXPECT_FALSE(has(texts(), "from the new leader")) << raft::listOf(texts(), "\n");
}

TEST_F(OperatorScenes, AReadThatIsSentToTheLeaderNeedsNoFurtherReason) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "submit", "server": 1, "command": "get x"})", 40);
    EXPECT_TRUE(stepWith("for x, through the log").text.ends_with("sends the client to S3."))
        << raft::listOf(texts(), "\n");
}

TEST_F(OperatorScenes, AStoryWithValuesEndsWhenTheFollowersHaveThem) {
    act(write(300, "lock=ann") + R"(, {"at": 400, "do": "stop", "server": 1}, )" + write(500, "cas lock ann bob"), 90);
    for (const StepsFor use : {StepsFor::slides, StepsFor::figure})
        EXPECT_EQ(history().stateAfter(steps(use).back().moment.events).server(2).lastApplied, 2U)
            << raft::listOf(texts(use), "\n");
}

TEST_F(OperatorScenes, AVideoHasNoSentenceOfAStuckWriteThatItsAuthorHasReplaced) {
    act(R"({"at": 300, "do": "partition", "groups": [[2, 3]]}, )" + write(310, "x=1"), 60, 5);
    ASSERT_TRUE(has(textsOfGif(), "A client sends x=1"));
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", stepWith("A client sends x=1").moment.events, "Bob asks in vain."}};
    open(raft::withStory(captioned, {true}));
    const std::set<std::string> shown = textsWhile([](const raft::Cluster& /*cluster*/) { return true; });
    EXPECT_TRUE(shown.contains("Bob asks in vain."));
    EXPECT_FALSE(has({shown.begin(), shown.end()}, "A client sends")) << raft::listOf(shown, "\n");
}

TEST_F(OperatorScenes, ACandidateThatIsRefusedTwiceIsSaidToBe) {
    act(R"({"event": 28, "time": 409751, "do": "stop", "server": 1}, {"do": "submit", "server": 3, "command": "x=1"},
           {"event": 45, "time": 544682, "do": "stop", "server": 3}, {"do": "restart", "server": 1},
           {"do": "timeout", "server": 1})",
        70);
    EXPECT_TRUE(stepWith("gets no vote").text.ends_with("Its next attempt fails too.")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(textsOfGif(), "Another attempt by S1 has failed. S2 asks for votes in term 4."))
        << raft::listOf(textsOfGif(), "\n");
}

TEST_F(OperatorScenes, ASnapshotNamesItsValuesAndIsSeenBeforeTheEntriesAfterIt) {
    act(write(346, "room=101") + R"(, {"at": 451, "do": "stop", "server": 1}, )" + write(452, "room=204") + ", " +
            write(508, "exam=fri") + R"(, {"at": 591, "do": "snapshot", "server": 3}, )" + write(643, "room=305") +
            R"(, {"at": 747, "do": "restart", "server": 1})",
        110, 3, R"({"snapshots": {"everyEntries": 0}})");
    EXPECT_TRUE(stepWith("takes a snapshot").text.ends_with("That state is exam=fri and room=204."));
    const Texts panels = texts(StepsFor::figure);
    EXPECT_EQ(panels.end()[-2], "S1 installs the snapshot up to entry 3, and still lacks what came after it.");
}

TEST_F(OperatorScenes, BesideALaterPictureASnapshotIsNotSaidToLeaveAGap) {
    const raft::StoryStep installed{.kind = raft::StoryKind::snapshot,
                                    .text = {raft::story::kInstallsSnapshot, {"S1", "3"}}};
    EXPECT_EQ(raft::mentionOf(installed, {.kind = raft::StoryKind::caughtUp}, true).source,
              "%1 installs the snapshot up to entry %2.");
}

TEST_F(OperatorScenes, AfterAStaleReadTheStoryEndsWithTheServerMended) {
    act(R"({"event": 50, "time": 639688, "do": "submit", "server": "leader", "command": "set db 5"},
           {"event": 72, "time": 778930, "do": "pause", "server": 3},
           {"event": 88, "time": 1138764, "do": "submit", "server": "leader", "command": "set db 9"},
           {"event": 105, "time": 1264527, "do": "resume", "server": 3},
           {"do": "read", "key": "db", "server": 3, "mode": "local"})",
        131);
    expectEverywhere("S2 leads term 2, and db is 9.");
    const scene::SheetLook look = source_->look({960, 540}, {scene::Part::stage});
    static_cast<void>(source_->picture(steps().back().moment, look, true));
    EXPECT_TRUE(source_->maker().frame().witnesses.empty());
    EXPECT_TRUE(std::ranges::none_of(source_->clientFacts()->requests, &raft::SeenRequest::isOutOfDate));
}

TEST_F(OperatorScenes, AWriteWhoseAnswersGetLostIsOneStepWithTheEntryInEachLog) {
    actDeafLeader();
    const ExportedStep step = stepWith("A client sends x=1");
    EXPECT_TRUE(step.text.contains("too few answers reach S3")) << step.text;
    for (const raft::Cluster then = history().stateAfter(step.moment.events); const raft::Host& host : then.hosts())
        EXPECT_EQ(host.server.state().persistent.log.lastIndex(), 1U);
}

TEST_F(OperatorScenes, AVideoShowsTheTimeThatAClientWaitsForARepair) {
    act(R"({"at": 446, "do": "block", "to": 3}, )" + write(447, "x=1") + R"(, {"at": 1000, "do": "unblock"})", 110);
    const auto isDuringWait = [](const scene::VideoFrame& frame) {
        return frame.time > 500'000 && frame.time < 990'000;
    };
    EXPECT_GE(std::ranges::count_if(gif().frames, isDuringWait), formatOf("a.gif")->rate);
}

TEST_F(OperatorScenes, AnElectionThatACrashOvertakesIsNotAnnounced) {
    act(R"({"at": 400, "do": "cut", "from": 2, "to": 3}, {"at": 410, "do": "stop", "server": 3})", 60);
    EXPECT_TRUE(stepWith("is cut").text.ends_with("S2 no longer hears its leader.")) << raft::listOf(texts(), "\n");
}

TEST_F(OperatorScenes, AFollowerThatUnseatsAWorkingLeaderIsSaidToHaveTimedOut) {
    act(R"({"event": 25, "time": 394396, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 47, "time": 526779, "do": "cut", "from": 2, "to": 3})",
        75);
    EXPECT_TRUE(stepWith("S2 wins term 2").text.starts_with("S2 hears from no leader")) << raft::listOf(texts(), "\n");
    expectEverywhere("S3 still reaches a majority");
}

TEST_F(OperatorScenes, AnOutdatedAnswerDoesNotComeBackWithALaterWrite) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "partition", "groups": [[2]]}, )" + write(410, "x=2") +
            R"(, {"at": 450, "do": "read", "key": "x", "server": 2, "mode": "local"}, {"at": 460, "do": "healAll"}, )" +
            write(610, "x=3"),
        100);
    const auto showsIt = [this](const char* words) {
        source_->go(stepWith(words).moment);
        return std::ranges::any_of(source_->clientFacts()->requests, &raft::SeenRequest::isOutOfDate);
    };
    EXPECT_TRUE(showsIt("out of date"));
    EXPECT_FALSE(showsIt("x=3 to S3"));
}

} // namespace raftarium
