// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "tests/widgets/export/ActedScenes.h"

// In scenes with several faults, no export may lose what explains the next picture.

namespace raftarium {

using MixedScenes = ActedScenes;

TEST_F(MixedScenes, TheLastOfManyLeadersIsShownWithItsVotes) {
    act(R"({"at": 300, "do": "cut", "from": 3, "to": 1})", 400);
    for (const scene::FigureArrow& arrow : arrowsOfStep("So it goes on"))
        EXPECT_EQ(arrow.message.message->kind(), raft::MessageKind::requestVoteReply);
}

TEST_F(MixedScenes, AVideoPlaysOnWhileLeadersDeposeEachOther) {
    act(R"({"at": 300, "do": "cut", "from": 3, "to": 1})", 400);
    const auto hasSteppedDown = [](const raft::Cluster& then) {
        const raft::ServerState& second = then.server(1);
        return second.role == raft::Role::follower && second.persistent.currentTerm == 3;
    };
    EXPECT_EQ(textsWhile(hasSteppedDown), std::set<std::string>{"One leader follows another."});
}

TEST_F(MixedScenes, RivalsAreOnlyNamedIfTheyAskInOneTerm) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(400); ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        const scene::VideoScript video = gif();
        for (std::size_t i = 1; i < video.frames.size(); ++i) {
            const std::string& text = video.texts[video.frames[i].text - 1].main;
            if (video.frames[i].text == video.frames[i - 1].text || text.find("compete") == std::string::npos)
                continue;
            const raft::EventIndex first = history().previous(video.frames[i].events, {raft::mark::kElection}).value();
            std::set<std::string> asking;
            const auto termAt = [this](raft::EventIndex event) {
                return history().stateAfter(event + 1).server(history().record(event).server).persistent.currentTerm;
            };
            for (raft::EventIndex event = 0; event < video.to; ++event) {
                if ((history().record(event).marks & raft::mark::kElection) != 0 && termAt(event) == termAt(first))
                    asking.insert("S" + std::to_string(history().record(event).server));
            }
            for (const std::string name : {"S1", "S2", "S3", "S4", "S5"})
                EXPECT_TRUE(!has({text}, name) || asking.contains(name)) << "seed " << seed << ": " << text;
        }
    }
}

TEST_F(MixedScenes, ARefusedChangeOfMembersIsInEveryExport) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, {"at": 400, "do": "addServer", "server": 4},
           {"at": 500, "do": "addServer", "server": 5}, {"at": 700, "do": "restart", "server": 1}, )" +
            write(1300, "x=1"),
        200, 3, R"({"jointConsensus": true})");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S3 refuses the change")) << raft::listOf(told, "\n");
}

TEST_F(MixedScenes, AServerThatHasOnlyMissedElectionsJoinsTheNewTerm) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 400, "do": "timeout", "server": 2},
           {"at": 500, "do": "timeout", "server": 3}, {"at": 700, "do": "restart", "server": 1})",
        90);
    EXPECT_TRUE(has(texts(), "S1 hears from the leader S3, and goes from term 1 straight to term 3."))
        << raft::listOf(texts(), "\n");
}

TEST_F(MixedScenes, LinksOfOneServerThatAreCutTogetherAreOneStep) {
    act(R"({"at": 300, "do": "cut", "from": 3, "to": 1}, {"at": 305, "do": "cut", "from": 2, "to": 3},
           {"at": 310, "do": "cut", "from": 3, "to": 4})",
        70, 5);
    EXPECT_TRUE(has(texts(), "S3 loses its links to S1, S2 and S4. It still leads, but with only 2 of 5"))
        << raft::listOf(texts(), "\n");
}

TEST_F(MixedScenes, AFigureNamesTheLeaderThatCrashesWithOthers) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 3}, )" + write(1200, "x=1") +
            R"(, {"at": 1300, "do": "restart", "server": 3}, )" + write(1500, "x=2") +
            R"(, {"at": 1700, "do": "restart", "server": 1})",
        300, 5);
    EXPECT_TRUE(has(texts(StepsFor::figure), "S3 wins term 1")) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(MixedScenes, AFigureNamesAllThreeSidesOfAPartition) {
    settings_.paper = QSizeF(kPage, 0);
    act(write(300, "x=1") + R"(, {"at": 500, "do": "partition", "groups": [[1, 2], [3, 4]]}, )" + write(600, "x=2") +
            R"(, {"at": 1400, "do": "healAll"})",
        250, 5);
    EXPECT_TRUE(has(wordsOfFigure(), "No side has a majority"));
}

TEST_F(MixedScenes, ACommandThatIsSentTwiceIsToldApartFromTheFirst) {
    act(write(346, "likes=41") + ", " + write(451, "cas likes 41 42") +
            R"(, {"at": 460, "do": "stop", "server": 3}, )" + write(643, "cas likes 41 42"),
        80);
    expectEverywhere("That is a retry: the first try has had no answer.");
    expectEverywhere("Both tries are committed. The first try has set likes to 42, so the retry fails.");
    expectEverywhere("The client is told “failed”, although its command has worked.");
    EXPECT_FALSE(has(texts(), "from an earlier term")) << "its commit comes next";
}

TEST_F(MixedScenes, ACommandThatWasAnsweredIsNoRetry) {
    act(write(346, "likes=41") + ", " + write(451, "cas likes 41 42") + ", " + write(643, "cas likes 41 42"), 80);
    EXPECT_TRUE(has(texts(), "treats it as a new command, although it repeats entry 2."));
    EXPECT_FALSE(has(texts(), "retry"));
}

TEST_F(MixedScenes, ARetryAfterAPauseIsToldApartFromItsFirstTry) {
    act(write(346, "x=1") + R"(, {"at": 350, "do": "pause", "server": 3}, )" + write(800, "x=1") +
            R"(, {"at": 900, "do": "resume", "server": 3})",
        110);
    expectEverywhere("So the command is executed twice.");
    EXPECT_TRUE(has(texts(), "has missed x=1 of term 2.")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "Nothing that was committed is lost"));
}

TEST_F(MixedScenes, TheOnlyServerOfBothMajoritiesIsSaidToBeTheOnlyOneThatCanWin) {
    act(R"({"at": 300, "do": "stop", "server": 4}, {"do": "stop", "server": 5}, )" + write(400, "x=1") +
            R"(, {"at": 500, "do": "stop", "server": 3}, {"do": "stop", "server": 2},
               {"at": 520, "do": "restart", "server": 4}, {"do": "restart", "server": 5})",
        120, 5);
    expectEverywhere("No other running server has the committed x=1, so none of them could win.");
}

TEST_F(MixedScenes, TheCrashOfADeafLeaderIsSaidToFreeTheOthers) {
    act(R"({"at": 340, "do": "block", "to": 3}, {"at": 600, "do": "stop", "server": 3})", 70);
    expectEverywhere("Only now can the others elect a leader.");
}

TEST_F(MixedScenes, AnEvenSplitSaysThatTheOtherHalfCannotElect) {
    act(R"({"at": 400, "do": "partition", "groups": [[1, 2]]}, )" + write(450, "x=1"), 90, 4);
    EXPECT_TRUE(has(texts(), "The others are too few to elect a leader."));
    expectEverywhere("elect a leader.");
}

TEST_F(MixedScenes, AStopAfterAShrinkSaysWhatTheChangeHasSaved) {
    act(R"({"at": 300, "do": "stop", "server": 4}, {"do": "stop", "server": 5},
           {"at": 400, "do": "changeConfiguration", "voters": [1, 2, 3], "method": "joint"},
           {"at": 700, "do": "stop", "server": 1})",
        150, 5, R"({"jointConsensus": true})");
    expectEverywhere("2 of 3 voters. Without the change of members, 2 of 5 would be too few.");
}

TEST_F(MixedScenes, ALocalReadAfterACatchUpIsCalledUpToDate) {
    const auto read = [](int time) {
        return R"(, {"do": "read", "server": 1, "key": "x", "mode": "local", "at": )" + std::to_string(time) + "}";
    };
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, )" + write(310, "x=1") + read(350) +
            R"(, {"at": 360, "do": "healAll"})" + read(520),
        70);
    EXPECT_TRUE(has(texts(), "That is out of date"));
    expectEverywhere("This local read is up to date.");
}

TEST_F(MixedScenes, AHandoverSaysThatItsTargetIsDown) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 340, "do": "transfer", "to": 1})", 50, 3,
        R"({"leadershipTransfer": true})");
    expectEverywhere("But S1 is down.");
}

TEST_F(MixedScenes, ACommitThatNeedsAStoppedServersCopySaysSo) {
    act(R"({"at": 346, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )" + write(471, "x=1") +
            R"(, {"at": 690, "do": "stop", "server": 4}, {"at": 892, "do": "restart", "server": 1})",
        121, 4);
    EXPECT_TRUE(has(texts(), "What S4 stored earlier still counts")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "S1 has caught up: it got x=1."));
    EXPECT_FALSE(has(texts(), "applies x=1 again"));
}

TEST_F(MixedScenes, AShortVideoKeepsWhyACandidateIsRefused) {
    act(R"({"at": 301.94, "do": "partition", "groups": [[3, 4]]}, {"do": "submit", "server": 3, "command": "seat=14C"},
           {"at": 353.086, "do": "stop", "server": 1}, {"at": 688.304, "do": "healAll"}, )" +
            write(960, "get seat"),
        173, 5);
    EXPECT_TRUE(has(texts(), "S1 goes down. Now no side has a majority"));
    EXPECT_TRUE(has(textsOfGif(), "lacks seat=14C")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(MixedScenes, RestartsThatShareAStepSayThatAMajorityIsBack) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, {"do": "stop", "server": 4},
           {"at": 600, "do": "restart", "server": 1}, {"do": "restart", "server": 2})",
        110, 5);
    EXPECT_TRUE(stepWith("S1 and S2 restart").text.ends_with("S3 reaches a majority again."));
}

TEST_F(MixedScenes, ACommandSharesAStepWithTheOlderOnesThatItCommits) {
    act(write(300, "x=1") + R"(, {"when": {"held": 1}, "do": "stop", "server": 3}, )" + write(900, "x=2"), 90);
    EXPECT_TRUE(stepWith("x=1 and x=2 are committed").text.starts_with("A client sends x=2"));
}

TEST_F(MixedScenes, AnElectionThatNoTextIsAboutDoesNotPlay) {
    act(R"({"at": 247.529, "do": "partition", "groups": [[4, 5]]}, )" + write(299, "x=1") +
            R"(, {"at": 433.454, "do": "stop", "server": 3}, {"at": 777.992, "do": "healAll"})",
        125, 5);
    const scene::VideoScript video = gif();
    int requests = 0;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        const std::string text = video.texts[video.frames[frame].text - 1].whole();
        for (const scene::StageFacts facts = factsOf(video, frame); const scene::MessageFact& each : facts.messages) {
            if (each.shape != scene::MessageShape::requestVote || history().actionAt(video.frames[frame].events - 1))
                continue;
            ++requests;
            EXPECT_TRUE(has({text}, "S" + std::to_string(each.from))) << "S" << each.from << " under: " << text;
        }
    }
    EXPECT_GT(requests, 0);
}

TEST_F(MixedScenes, ARemovedServerIsSaidToCampaignBeforeItDeposes) {
    act(R"({"at": 341, "do": "removeServer", "server": 5}, {"at": 533, "do": "stop", "server": 4},
           {"at": 1132, "do": "stop", "server": 5})",
        200, 5, R"({"jointConsensus": true})");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S5 does not know that it was removed")) << raft::listOf(told, "\n");
    EXPECT_TRUE(has(texts(), "S5 is shut down."));
}

TEST_F(MixedScenes, ATransferThatFailsIsToldAsSuch) {
    act(R"({"at": 300, "do": "pause", "server": 1}, {"at": 400, "do": "transfer", "to": 1})", 90, 3,
        R"({"leadershipTransfer": true})");
    EXPECT_TRUE(has(texts(), "S1 has not taken over within 150 ms, so"));
}

TEST_F(MixedScenes, AFigureWithoutRoomStillSaysThatAServerCatchesUp) {
    act(write(357, "x=1") + R"(, {"at": 474, "do": "stop", "server": 1}, )" + write(519, "del x") +
            R"(, {"at": 692, "do": "stop", "server": 3}, {"at": 819, "do": "restart", "server": 1}, )" +
            write(1200, "get x"),
        120);
    EXPECT_TRUE(has(texts(StepsFor::figure), "S1 has caught up")) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(MixedScenes, ASecondPartitionIsToldAsAChangeOfTheFirst) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, {"at": 400, "do": "partition", "groups": [[2]]})", 70, 5);
    EXPECT_TRUE(has(texts(), "The network splits, and cuts off S1."));
    EXPECT_TRUE(has(texts(), "The network changes, and now cuts off S2."));
}

TEST_F(MixedScenes, TheEndNamesACommandThatOnlyAnOldLeaderHolds) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + write(310, "x=1") +
            R"(, {"at": 900, "do": "healAll"})",
        110);
    EXPECT_TRUE(has({texts().back()}, "S3 still holds x=1, which the leader does not have.")) << texts().back();
}

TEST_F(MixedScenes, AFigureGivesTheLatencyOfASlowLink) {
    settings_.paper = QSizeF(kPage, 0);
    act(R"({"at": 300, "do": "setTiming", "from": 3, "to": 1, "latency": [80, 80]}, )" + write(400, "x=1"), 60);
    EXPECT_TRUE(has(wordsOfFigure(), "S3 → S1: 80 ms"));
}

TEST_F(MixedScenes, RewordingOneStepLeavesTheVideosOtherTextsAlone) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(100); ++seed) {
        open(tests::randomScene(seed));
        const std::vector<scene::ScriptStep> before = gif().steps;
        const ExportedSteps shown = steps();
        const raft::EventIndex events = shown[shown.size() / 2].moment.events;
        if (std::ranges::count(before, events, &scene::ScriptStep::events) == 0)
            continue;
        raft::Scenario captioned = run_;
        captioned.bookmarks = {
            {"main", events, "This is what I have to say about it, and it takes a while to say it."}};
        open(raft::withStory(captioned, {true}));
        const Texts after = textsOfGif();
        for (const scene::ScriptStep& step : before)
            EXPECT_TRUE(step.events == events || has(after, step.text.whole()))
                << "seed " << seed << ": " << step.text.whole();
    }
}

TEST_F(MixedScenes, AFaultThatEndsBeforeAnyTimeoutIsSaidToDoSo) {
    const std::string cut = R"({"at": 255, "do": "partition", "groups": [[3]]}, )";
    act(cut + R"({"at": 307, "do": "healAll"})", 50, 4);
    EXPECT_TRUE(has(texts(), "no election timer has run out"));
    act(cut + R"({"at": 900, "do": "healAll"})", 150, 4);
    EXPECT_FALSE(has(texts(), "no election timer has run out"));
}

TEST_F(MixedScenes, AServerThatRestartsBehindAPartitionIsStillCutOff) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, {"do": "stop", "server": 1}, {"at": 400, "do": "restart", "server": 1})",
        50);
    EXPECT_TRUE(has({stepWith("S1 restarts").text}, "still cut off from the leader"));
}

TEST_F(MixedScenes, ALongerLogThatLosesIsDrawnWholeAndExplained) {
    act(R"({"at": 292, "do": "partition", "groups": [[3]]}, )" + write(293, "seat=ann") + ", " +
            write(294, "seat=bob") +
            R"(, {"at": 337, "do": "stop", "server": 3}, {"do": "healAll"}, {"do": "timeout", "server": 2}, )" +
            write(412, "seat=cy") +
            R"(, {"at": 530, "do": "stop", "server": 2}, {"at": 562, "do": "restart", "server": 3}, {"do": "timeout", "server": 3},
           {"at": 568, "do": "timeout", "server": 3})",
        90);
    EXPECT_EQ(source_->layout(), scene::Layout::rows);
    EXPECT_TRUE(has(texts(), "its log ends in term 1, not 2.")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(StepsFor::figure), "runs out. The election timer"));
}

TEST_F(MixedScenes, AChangeOfMembersSaysWhatAMajorityIsThen) {
    act(R"({"at": 300, "do": "addServer", "server": 4})", 120, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "A majority is now 3 of 4, not 2 of 3."));
}

TEST_F(MixedScenes, ACandidateThatWinsItsTermIsNotSaidToBeHopeless) {
    act(R"({"at": 288, "do": "stop", "server": 1}, {"do": "stop", "server": 4}, {"at": 541, "do": "timeout", "server": 2},
           {"do": "restart", "server": 1}, {"do": "restart", "server": 4})",
        80, 4);
    ASSERT_TRUE(has(texts(), "S2 wins term 2"));
    EXPECT_FALSE(has(texts(), "cannot win"));
}

TEST_F(MixedScenes, AMovedPartitionIsOneStepAndKeepsItsSidesTogether) {
    act(R"({"at": 291, "do": "partition", "groups": [[4, 5]]}, )" + write(292, "exam=Friday") +
            R"(, {"at": 386, "do": "healAll"}, {"do": "partition", "groups": [[2, 3]]})",
        100, 5);
    EXPECT_FALSE(has(texts(), "The network heals."));
    EXPECT_EQ(source_->sidesTogether(), (std::vector<raft::ServerId>{2, 3, 1, 4, 5}));
}

TEST_F(MixedScenes, TheCommitOfAStuckCommandKeepsItsPicture) {
    act(R"({"at": 436, "do": "stop", "server": 2}, )" + write(437, "x=1") +
            R"(, {"at": 660, "do": "restart", "server": 2}, {"at": 860, "do": "stop", "server": 1},
           {"at": 1754, "do": "restart", "server": 1})",
        67, 2);
    const auto endsOnCommit = [](const std::string& each) { return each.ends_with("x=1 is committed."); };
    for (const Texts& told : {texts(), texts(StepsFor::figure)})
        EXPECT_TRUE(std::ranges::any_of(told, endsOnCommit)) << raft::listOf(told, "\n");
}

TEST_F(MixedScenes, AnExportDoesNotGoOnIntoNewTrouble) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 534, "do": "removeServer", "server": 2},
           {"at": 807, "do": "restart", "server": 1})",
        80, 3, R"({"jointConsensus": true})");
    ASSERT_TRUE(has(texts(), "S2 is removed."));
    EXPECT_FALSE(has(texts(), "steps down")) << raft::listOf(texts(), "\n");
}

TEST_F(MixedScenes, ABlockedAnswerIsCrossedOutInEveryFrame) {
    act(R"({"at": 256.601, "do": "block", "from": 1}, )" + write(379, "x=1"), 50);
    EXPECT_TRUE(has(texts(), "S1 still hears the leader"));
    const scene::VideoScript video = gif();
    std::set<bool> areLost;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        for (const scene::StageFacts facts = factsOf(video, frame); const scene::MessageFact& each : facts.messages) {
            if (each.from == 1 && video.frames[frame].events > history().actions().front().event)
                areLost.insert(each.isLost);
        }
    }
    EXPECT_EQ(areLost, std::set{true});
}

TEST_F(MixedScenes, ARetryAfterAnotherWriteIsSaidToRunASecondTime) {
    act(write(301, "owner=ann") + R"(, {"at": 315, "do": "stop", "server": 3}, )" + write(524, "owner=bob") + ", " +
            write(538, "owner=ann"),
        66);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "The retry is committed, too. So the command is executed twice."))
            << raft::listOf(told, "\n");
}

TEST_F(MixedScenes, AFigureKeepsThePictureOfTheFirstCommitAfterAFault) {
    act(R"({"at": 288, "do": "partition", "groups": [[1]]}, {"at": 355, "do": "stop", "server": 1}, )" +
            write(399, "x=1") + R"(, {"at": 536, "do": "stop", "server": 2}, )" + write(577, "x=2") +
            R"(, {"at": 800, "do": "restart", "server": 2})",
        121, 4);
    EXPECT_TRUE(has(texts(StepsFor::figure), "A client sends x=1 to S3, and it is committed."))
        << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(MixedScenes, EntriesFromADeadLeaderAreToldWhenTheyArrive) {
    act(R"({"at": 305.944, "do": "stop", "server": 1}, {"do": "submit", "server": 3, "command": "x=1"},
           {"at": 439.149, "do": "stop", "server": 3}, {"do": "restart", "server": 1})",
        58);
    EXPECT_TRUE(has(texts(), "S1 gets x=1 from a message that S3 sent before it stopped."));
    EXPECT_FALSE(has(texts(), "caught up")) << raft::listOf(texts(), "\n");
}

TEST_F(MixedScenes, AReadThroughTheLogIsSeenOnItsWay) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 1}, )" + write(500, "get x"), 65);
    const auto isUnderWay = [](const raft::Cluster& then) {
        return then.server(3).persistent.log.lastIndex() == 2 && then.server(3).commitIndex == 1;
    };
    EXPECT_EQ(textsWhile(isUnderWay), std::set<std::string>{"A client asks S3 for x, through the log."});
}

TEST_F(MixedScenes, AnUntickedPanelLeavesItsElectionToTheNextOne) {
    act(R"({"at": 282.531, "do": "partition", "groups": [[2, 3]]}, {"do": "submit", "server": 3, "command": "seat=12A"},
           {"at": 325.408, "do": "partition", "groups": [[2], [3]]}, {"do": "submit", "server": 3, "command": "meal=veg"},
           {"at": 341.178, "do": "stop", "server": 3}, {"do": "healAll"}, {"do": "timeout", "server": 2}, )" +
            write(377, "bag=2") + R"(, {"at": 404.427, "do": "restart", "server": 3})",
        134, 5);
    const raft::Moment waiting = stepWith("from an earlier term").moment;
    const ExportedSteps panels = steps(StepsFor::figure);
    const auto joined = std::ranges::find(panels, waiting, &ExportedStep::moment);
    ASSERT_TRUE(joined != panels.end() && has({joined->text}, "S2 wins term 2"));
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), waiting, false);
    open(raft::withStory(run_, choice));
    EXPECT_TRUE(has(texts(StepsFor::figure), "S2 wins term 2")) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(MixedScenes, AStepWithASavedTickIsNotMergedIntoTheNext) {
    act(R"({"at": 300, "do": "cut", "from": 3, "to": 1}, {"at": 305, "do": "cut", "from": 3, "to": 2})", 70, 5);
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), source_->moment(history().actions().front().event + 1), true);
    open(raft::withStory(run_, choice));
    EXPECT_TRUE(has(texts(), "The link between S3 and S1 is cut."));
}

TEST_F(MixedScenes, ATimeoutThatDeposesAWorkingLeaderIsSaidToBeEarly) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "timeout", "server": 1})", 55);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "out early")) << raft::listOf(told, "\n");
}

TEST_F(MixedScenes, AVoterThatBecomesALearnerIsNamed) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [2, 3, 4], "learners": [1], "method": "joint"})", 80, 4,
        R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "make S1 a learner, without a vote."));
}

TEST_F(MixedScenes, TheEndOfAnOutageSaysHowFarTheTermHasRisen) {
    act(R"({"at": 290, "do": "stop", "server": 1}, {"at": 559, "do": "stop", "server": 3},
           {"at": 2115, "do": "restart", "server": 1})",
        140, 4);
    EXPECT_TRUE(has({stepWith("S1 restarts").text}, "Failed elections have raised the term to"));
}

TEST_F(MixedScenes, AFigureKeepsASnapshotAndWhyItIsSent) {
    act(R"({"at": 327, "do": "stop", "server": 1}, )" + write(468, "x=1") + ", " + write(659, "y=2") +
            R"(, {"at": 898, "do": "snapshot", "server": 2}, {"at": 1039, "do": "stop", "server": 3},
           {"at": 1482, "do": "restart", "server": 1})",
        130, 3, R"({"snapshots": {"everyEntries": 100}})");
    for (const char* words : {"S2 takes a snapshot", "and sends its snapshot"})
        EXPECT_TRUE(has(texts(StepsFor::figure), words)) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(MixedScenes, ACommandThatArrivesJustBeforeAnotherCommitIsStillTold) {
    act(R"({"at": 237.171, "do": "submit", "server": 3, "command": "seat=Ann"},
           {"at": 394.948, "do": "submit", "server": 3, "command": "seat=Bob"}, {"do": "timeout", "server": 1},
           {"at": 705.284, "do": "submit", "server": 1, "command": "meal=fish"},
           {"at": 724.505, "do": "submit", "server": 1, "command": "seat=Bob"})",
        148, 4);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "The client retries seat=Bob at S1.")) << raft::listOf(told, "\n");
}

TEST_F(ActedScenes, AJointChangeKeepsItsSecondPhaseAmongManyActions) {
    act(R"({"event": 30, "time": 445423, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 55, "time": 605548, "do": "setOptions", "jointConsensus": true},
           {"event": 56, "time": 605548, "do": "changeConfiguration", "voters": [3, 4, 5], "learners": [], "method": "joint"},
           {"event": 122, "time": 804199, "do": "stop", "server": 1}, {"event": 123, "time": 804199, "do": "stop", "server": 2},
           {"event": 133, "time": 892123, "do": "submit", "server": "leader", "command": "set x 2"})",
        163);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "S3 appends the new")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "S1 and S2 are shut down.")) << raft::listOf(told, "\n");
    }
    EXPECT_TRUE(has(texts(), "old voters: S1, S2 and S3"));
}

TEST_F(ActedScenes, APartitionThatBreaksAPipelineDoesNotSaySo) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"seed": 0, "servers": 5, "preset": "production"},
        "actions": [{"event": 57, "time": 381875, "do": "partition", "groups": [[5]]},
                    {"event": 151, "time": 906831, "do": "submit", "server": "leader", "command": "set x 1"},
                    {"event": 223, "time": 1212492, "do": "healAll"}], "ends": {"main": 266}})")
             .value());
    EXPECT_TRUE(has(texts(), "S5 has caught up"));
    EXPECT_FALSE(has(texts(), "has missed a message")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, TheRingOfAnExportNamesTheLatencyOfASlowLink) {
    act(R"({"at": 300, "do": "setTiming", "latency": [50, 50], "from": 3, "to": 2})", 30);
    settings_.layout = scene::Layout::ring;
    open(run_);
    EXPECT_GT(std::ranges::count(wordsOfFigure(), "50 ms"), 0) << raft::listOf(wordsOfFigure(), "\n");
}

} // namespace raftarium
