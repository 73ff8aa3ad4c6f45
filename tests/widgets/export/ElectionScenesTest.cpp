// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/runs/RandomScene.h"
#include "tests/widgets/export/ActedScenes.h"
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/text/Catalogue.h"

// An election, and what the new leader does about the logs, are told from their beginning to their end.

namespace raftarium {

class ElectionScenes : public ActedScenes {
protected:
    scene::StageFacts factsAt(const char* words) {
        static_cast<void>(
            source_->picture(stepWith(words).moment, source_->look({960, 540}, {scene::Part::stage}), true));
        return scene::factsOf(source_->maker().frame());
    }
    void actLearnerBesideCrash() {
        act(R"({"event": 14, "time": 276343, "do": "setOptions", "jointConsensus": true},
           {"event": 15, "time": 276343, "do": "changeConfiguration", "voters": [1, 3], "learners": [2], "method": "joint"},
           {"event": 56, "time": 539709, "do": "stop", "server": 1},
           {"event": 76, "time": 763758, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 125, "time": 1335712, "do": "restart", "server": 1})",
            150);
    }
    void actCrashOfSuccessor() {
        act(R"({"event": 25, "time": 390988, "do": "submit", "server": "leader", "command": "set cfg v1"},
           {"event": 43, "time": 492957, "do": "setOptions", "leadershipTransfer": true},
           {"event": 44, "time": 492957, "do": "transfer", "to": 1},
           {"event": 49, "time": 501281, "do": "stop", "server": 1},
           {"event": 57, "time": 780945, "do": "submit", "server": 3, "command": "set cfg v2"},
           {"event": 83, "time": 1065142, "do": "submit", "server": "leader", "command": "set cfg v2"})",
            102, 3);
    }
};

TEST_F(ElectionScenes, ACandidateThatCrashesSaysWhichVotesComeTooLate) {
    act(R"({"event": 32, "time": 301296, "do": "submit", "server": "leader", "command": "set room 101"},
           {"event": 69, "time": 442187, "do": "stop", "server": 3},
           {"event": 77, "time": 567291, "do": "timeout", "server": 1},
           {"event": 83, "time": 584514, "do": "stop", "server": 1},
           {"event": 106, "time": 858717, "do": "submit", "server": "leader", "command": "set room 202"})",
        136, 5);
    EXPECT_TRUE(has(texts(), "with 2 of the 3 votes that it needed. The votes of S4 and S5 come too late."));
    EXPECT_TRUE(has(texts(), "After term 2 without a winner, S4 times out, and wins term 3."));
}

TEST_F(ElectionScenes, VotesForACandidateThatHasCrashedAreToldAndDrawn) {
    act(R"({"event": 36, "time": 336380, "do": "stop", "server": 3},
           {"event": 46, "time": 497027, "do": "stop", "server": 4},
           {"event": 100, "time": 973339, "do": "submit", "server": "leader", "command": "set x 1"})",
        148, 5);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S1, S2 and S5 still vote for S4")) << raft::listOf(told, "\n");
    EXPECT_EQ(std::ranges::count_if(arrowsOfStep("still vote"), &scene::FigureArrow::isLost), 3);
    EXPECT_TRUE(factsAt("still vote").servers.front().showsVote());
}

TEST_F(ElectionScenes, ACutOffLeaderStepsDownAndReturnsInStepsOfItsOwn) {
    act(R"({"event": 37, "time": 476240, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 70, "time": 720425, "do": "partition", "groups": [[3]]},
           {"event": 144, "time": 1516635, "do": "healAll"})",
        184, 3, R"({"preVote": true, "checkQuorum": true})");
    EXPECT_EQ(stepWith("steps down").text,
              "With CheckQuorum, S3 steps down: it has not heard from a majority for too long.");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "follows it without causing an election")) << raft::listOf(told, "\n");
    EXPECT_FALSE(gif().hidden.contains({stepWith("pre-vote").moment.events - 1, 1}));
    EXPECT_TRUE(has(textsOfGif(), "S1 times out. After a pre-vote, it asks for votes."));
}

TEST_F(ElectionScenes, TheCommitOfALearnerIsNotCountedAsAJointOne) {
    act(R"({"event": 28, "time": 410300, "do": "stop", "server": 1},
           {"event": 42, "time": 560944, "do": "setOptions", "jointConsensus": true},
           {"event": 43, "time": 560944, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"},
           {"event": 126, "time": 1076408, "do": "stop", "server": 4},
           {"event": 138, "time": 1186009, "do": "submit", "server": "leader", "command": "set x 1"})",
        190);
    const scene::VideoScript video = gif();
    std::set<raft::Index> counted;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        if (const auto joint = factsOf(video, frame).joint)
            counted.insert(joint->index);
    }
    EXPECT_EQ(counted, std::set<raft::Index>{2});
    EXPECT_TRUE(has(texts(), "A majority is now 3 of 4, not 2 of 3. The stopped S1 is still a voter."));
    EXPECT_TRUE(has(textsOfGif(), "A majority is now 3 of 4,"));
}

TEST_F(ElectionScenes, AJointConfigurationCountsBothMajoritiesAfterARestart) {
    act(R"({"event": 44, "time": 367600, "do": "stop", "server": 1}, {"event": 45, "time": 367600, "do": "stop", "server": 2},
           {"event": 59, "time": 453822, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 95, "time": 645040, "do": "setOptions", "jointConsensus": true},
           {"event": 96, "time": 645040, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [], "method": "joint"},
           {"event": 134, "time": 890410, "do": "restart", "server": 1})",
        154, 5);
    EXPECT_TRUE(has(texts(), "both majorities again."));
}

TEST_F(ElectionScenes, AVideoShowsTheRefusalThatItTellsOf) {
    act(R"({"event": 42, "time": 321384, "do": "partition", "groups": [[1]]},
           {"event": 56, "time": 410830, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 202, "time": 1157035, "do": "healAll"})",
        244, 5, R"({"preVote": true})");
    EXPECT_FALSE(gif().hidden.contains({stepWith("gives S1 no vote").moment.events - 1, 1}));
}

TEST_F(ElectionScenes, ANarrowFigureNamesALearner) {
    actLearnerBesideCrash();
    EXPECT_GT(std::ranges::count(wordsOfFigure(), "learner"), 0);
}

TEST_F(ElectionScenes, ARivalThatSomebodyHasStartedIsSaidToGiveUp) {
    act(R"({"event": 23, "time": 247367, "do": "stop", "server": 3},
           {"event": 27, "time": 336805, "do": "restart", "server": 3},
           {"event": 28, "time": 336805, "do": "timeout", "server": 1},
           {"event": 29, "time": 336805, "do": "timeout", "server": 4},
           {"event": 71, "time": 480711, "do": "submit", "server": "leader", "command": "set k 7"})",
        113, 5);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S4 hears from the winner S1, and becomes a follower.")) << raft::listOf(told, "\n");
}

TEST_F(ElectionScenes, ANarrowFigureNamesCandidatesAndVotes) {
    act(R"({"at": 50, "do": "timeout", "server": 2}, {"do": "timeout", "server": 5}, )" + write(120, "x=1"), 60, 5);
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "candidate"), 1) << raft::listOf(words, "\n");
    EXPECT_GT(std::ranges::count(words, "voted for S2") + std::ranges::count(words, "voted for S5"), 1);
}

TEST_F(ElectionScenes, AVictoryShowsTheCountedVotesAndAllItsHeartbeats) {
    settings_.endsOnOutcome = true;
    act(R"({"event": 0, "time": 0, "do": "timeout", "server": 5}, {"event": 1, "time": 0, "do": "timeout", "server": 2},
           {"event": 15, "time": 20368, "do": "submit", "server": "leader", "command": "set x 1"})",
        49, 5);
    const scene::StageFacts facts = factsAt("with the votes of S1 and S4");
    EXPECT_TRUE(facts.find(1)->showsVote());
    EXPECT_FALSE(facts.find(3)->showsVote());
    const raft::EventIndex victory = stepWith("wins term 1").moment.events - 1;
    for (const raft::ServerId id : {1U, 3U, 4U, 5U})
        EXPECT_FALSE(gif().hidden.contains({victory, id})) << id;
}

TEST_F(ElectionScenes, ACandidateIsNamedBeforeItsCrash) {
    actCrashOfSuccessor();
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S1 is told to take over")) << raft::listOf(told, "\n");
}

TEST_F(ElectionScenes, ARequestThatWillDeposeTheLeaderIsNotShownOrToldAsHarmless) {
    actCrashOfSuccessor();
    EXPECT_FALSE(has(texts(), "still reaches a majority"));
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("S1 goes down");
    EXPECT_FALSE(arrows.empty());
    EXPECT_TRUE(std::ranges::none_of(arrows, &scene::FigureArrow::isLost));
}

TEST_F(ElectionScenes, NoPanelSaysUnderACrownThatItsServerDoesNotLead) {
    actCrashOfSuccessor();
    EXPECT_TRUE(has(texts(StepsFor::figure), "before the election is won, and is refused."))
        << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(ElectionScenes, ARefusedPreVoteSaysThatTheTermStays) {
    act(R"({"event": 45, "time": 318239, "do": "cut", "from": 3, "to": 4},
           {"event": 55, "time": 370776, "do": "submit", "server": "leader", "command": "set route b"},
           {"event": 115, "time": 620758, "do": "stop", "server": 4},
           {"event": 133, "time": 723383, "do": "restart", "server": 4},
           {"event": 212, "time": 1167601, "do": "transfer", "to": 1})",
        273, 5, R"({"noOp": true, "preVote": true, "checkQuorum": true, "leadershipTransfer": true})");
    EXPECT_TRUE(has(texts(), "S4 has only asked whether it could win, so it is still in term 1."));
    EXPECT_FALSE(has(texts(), "enough others for an election"));
    EXPECT_FALSE(has(texts(), "Nothing that was committed is lost")) << "its only new leader comes from a handover";
}

TEST_F(ElectionScenes, AWordAboutVotesBringsNoOldVotesIntoAStory) {
    settings_.endsOnOutcome = true;
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "bookmark", "caption": "Its vote is gone."}, )" +
            write(400, "x=1"),
        60);
    run_.story.besideCaptions = true;
    open(run_);
    const auto showsVote = [this](const char* words) { return factsAt(words).servers.at(1).isVoteShown; };
    EXPECT_FALSE(showsVote("Its vote is gone."));
    EXPECT_FALSE(showsVote("it is committed"));
}

TEST_F(ElectionScenes, AnExportGoesOnToNoElectionAfterTheLastActionsCommit) {
    settings_.endsOnOutcome = true;
    act(R"({"event": 56, "time": 437696, "do": "cut", "from": 3, "to": 1},
           {"event": 57, "time": 437696, "do": "cut", "from": 3, "to": 2},
           {"event": 58, "time": 437696, "do": "submit", "server": "leader", "command": "set a 1"},
           {"event": 73, "time": 482526, "do": "cut", "from": 3, "to": 4},
           {"event": 74, "time": 482526, "do": "submit", "server": "leader", "command": "set b 2"},
           {"event": 82, "time": 512356, "do": "heal", "from": 1, "to": 3})",
        93, 5);
    EXPECT_FALSE(has(texts(), "term 2")) << raft::listOf(texts(), "\n");
}

TEST_F(ElectionScenes, ANewLeadersSearchCountsAndShowsItsRefusals) {
    act(R"({"event": 25, "time": 383841, "do": "stop", "server": 1},
           {"event": 32, "time": 443565, "do": "submit", "server": "leader", "command": "set a 1"},
           {"event": 49, "time": 590029, "do": "submit", "server": "leader", "command": "set b 2"},
           {"event": 65, "time": 734491, "do": "stop", "server": 3},
           {"event": 69, "time": 784595, "do": "restart", "server": 1})",
        96, 3);
    EXPECT_TRUE(has(texts(), "It had guessed index 3, and tries 1 after two refusals."));
    const auto isRefused = [](const raft::Cluster& then) {
        return std::ranges::any_of(then.inFlight(),
                                   [](const raft::InFlight& each) { return each.message->isDenial(); });
    };
    EXPECT_TRUE(textsWhile(isRefused).contains("The log of S1 does not match, so S2 tries an earlier index."));
}

TEST_F(ElectionScenes, AnEntryThatTheNewLeaderReplacesIsSaidToConflict) {
    act(R"({"event": 22, "time": 350668, "do": "partition", "groups": [[3]]},
           {"event": 23, "time": 350668, "do": "submit", "server": "leader", "command": "set k old"},
           {"event": 34, "time": 447028, "do": "stop", "server": 3},
           {"event": 50, "time": 683076, "do": "healAll"},
           {"event": 51, "time": 683076, "do": "restart", "server": 3},
           {"event": 84, "time": 1000943, "do": "submit", "server": "leader", "command": "set k new"})",
        111, 3);
    EXPECT_TRUE(
        has(texts(), "The logs conflict, so S3 deletes k=old and takes k=new instead. k=old was never committed"));
}

TEST_F(ElectionScenes, ACommandThatWasRefusedIsSentAgainBeforeItsCommit) {
    act(R"({"event": 26, "time": 277731, "do": "setOptions", "leadershipTransfer": true},
           {"event": 27, "time": 277731, "do": "transfer", "to": 5},
           {"event": 28, "time": 279099, "do": "submit", "server": "leader", "command": "set lock alice"},
           {"event": 76, "time": 462917, "do": "submit", "server": "leader", "command": "set lock alice"},
           {"event": 115, "time": 609684, "do": "partition", "groups": [[4, 5]]},
           {"event": 177, "time": 875006, "do": "submit", "server": "leader", "command": "get lock"})",
        187, 5);
    EXPECT_TRUE(has(textsOfGif(), "The client retries lock=alice at S5. lock=alice is committed."))
        << raft::listOf(textsOfGif(), "\n");
}

TEST_F(ElectionScenes, AChangeThatTheNewLeaderUndoesHasNoNoteAboutItsIndex) {
    settings_.hasLegend = true;
    act(R"({"event": 53, "time": 409113, "do": "submit", "server": "leader", "command": "set cfg v1"},
           {"event": 78, "time": 488289, "do": "partition", "groups": [[3, 4]]},
           {"event": 84, "time": 517097, "do": "setOptions", "jointConsensus": true},
           {"event": 85, "time": 517097, "do": "changeConfiguration", "voters": [2, 3, 4, 5], "learners": [], "method": "joint"},
           {"event": 122, "time": 669511, "do": "submit", "server": "leader", "command": "set cfg v2"},
           {"event": 156, "time": 763651, "do": "healAll"})",
        185, 5);
    EXPECT_FALSE(has(wordsOfFigure(), "Entry 2:"));
    EXPECT_TRUE(has(texts(), "A client sends cfg=v2 to S5"));
}

TEST_F(ElectionScenes, AHealingNamesAllServersThatAreInTheHighestTerm) {
    act(R"({"event": 36, "time": 332572, "do": "submit", "server": "leader", "command": "set a 1"},
           {"event": 94, "time": 567909, "do": "partition", "groups": [[3]]},
           {"event": 146, "time": 879442, "do": "stop", "server": 1},
           {"event": 147, "time": 879442, "do": "healAll"},
           {"event": 172, "time": 1081021, "do": "submit", "server": "leader", "command": "set b 2"})",
        226, 5);
    EXPECT_TRUE(has(texts(), "S2, S4 and S5 have reached term 2 by now")) << raft::listOf(texts(), "\n");
}

TEST_F(ElectionScenes, ALockThatOutlivesItsLeaderIsShownAtEachServer) {
    act(R"({"event": 64, "time": 490187, "do": "submit", "server": "leader", "command": "set lock free"},
           {"event": 94, "time": 568065, "do": "submit", "server": "leader", "command": "cas lock free Ana"},
           {"event": 122, "time": 647743, "do": "stop", "server": 3},
           {"event": 164, "time": 1005824, "do": "submit", "server": "leader", "command": "cas lock free Bob"},
           {"event": 192, "time": 1098690, "do": "submit", "server": "leader", "command": "cas lock Ana free"},
           {"event": 214, "time": 1181931, "do": "submit", "server": "leader", "command": "cas lock free Bob"})",
        245, 5);
    EXPECT_TRUE(has(wordsOfFigure(), "lock=Ana"));
}

TEST_F(ElectionScenes, ATermThatHadALeaderIsNotSaidToHaveNone) {
    act(R"({"event": 11, "time": 242271, "do": "stop", "server": 2},
           {"event": 19, "time": 324918, "do": "submit", "server": "leader", "command": "set paid 90"},
           {"event": 40, "time": 497998, "do": "stop", "server": 1},
           {"event": 45, "time": 554570, "do": "disk", "server": 1, "state": "lost"},
           {"event": 49, "time": 624781, "do": "stop", "server": 3},
           {"event": 50, "time": 624781, "do": "restart", "server": 1},
           {"event": 51, "time": 675220, "do": "restart", "server": 2})",
        60, 3);
    EXPECT_TRUE(has(texts(), "wins term 2"));
    EXPECT_FALSE(has(texts(), "without a winner")) << raft::listOf(texts(), "\n");
}

TEST_F(ElectionScenes, ATransferThatTakesEffectLateIsToldAsTheCause) {
    act(R"({"event": 29, "time": 423000, "do": "pause", "server": 1},
           {"event": 30, "time": 423000, "do": "setOptions", "leadershipTransfer": true},
           {"event": 31, "time": 423000, "do": "transfer", "to": 1},
           {"event": 37, "time": 467408, "do": "submit", "server": "leader", "command": "set lock A"},
           {"event": 71, "time": 856790, "do": "submit", "server": "leader", "command": "set lock A"},
           {"event": 86, "time": 986657, "do": "resume", "server": 1})",
        143, 3);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "Only now does S1 get the request to take over")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, ", so S3 gives up the transfer")) << raft::listOf(told, "\n");
        EXPECT_FALSE(has(told, "steps down. S3 hears")) << raft::listOf(told, "\n");
    }
    EXPECT_EQ(texts().back().find("leads term"), std::string::npos) << "a summary must not take an action's slide";
}

TEST_F(ElectionScenes, FewPanelsOfRandomScenesHaveAWallOfText) {
    std::size_t panels = 0;
    std::size_t walls = 0;
    for (std::uint32_t seed = 1; seed <= 200; ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        for (const std::string& text : texts(StepsFor::figure)) {
            ++panels;
            walls += std::ranges::count(text, ' ') >= 40 ? 1 : 0;
        }
    }
    EXPECT_LT(100 * walls, 3 * panels / 2) << walls << " of " << panels << " have more than 40 words";
}

TEST_F(ElectionScenes, ALeaderThatWakesUpIsSaidToBeRefused) {
    act(R"({"event": 30, "time": 342987, "do": "submit", "server": "leader", "command": "set k 1"},
           {"event": 67, "time": 537820, "do": "pause", "server": 3},
           {"event": 113, "time": 1014546, "do": "submit", "server": "leader", "command": "set k 2"},
           {"event": 149, "time": 1252257, "do": "resume", "server": 3},
           {"event": 150, "time": 1252257, "do": "submit", "server": 3, "command": "set k 9"})",
        206, 4);
    EXPECT_TRUE(has(texts(), "still believes that it leads term 1.")) << raft::listOf(texts(), "\n");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "its term 1 is over, and S1, S2 and S4 know it.")) << raft::listOf(told, "\n");
}

TEST_F(ElectionScenes, NoStragglerIsToldAsIfItCausedTheCommit) {
    act(R"({"event": 45, "time": 389026, "do": "partition", "groups": [[1, 2, 5], [3, 4]]},
           {"event": 46, "time": 389026, "do": "submit", "server": "leader", "command": "set a 1"},
           {"event": 63, "time": 464367, "do": "stop", "server": 3},
           {"event": 64, "time": 464367, "do": "healAll"},
           {"event": 65, "time": 464367, "do": "timeout", "server": 4},
           {"event": 81, "time": 511118, "do": "submit", "server": "leader", "command": "set b 2"})",
        98, 5);
    EXPECT_TRUE(has(texts(), "A client sends b=2 to S4. a=1 and b=2 are committed.")) << raft::listOf(texts(), "\n");
}

TEST_F(ElectionScenes, ATermThatOnlyOneServerHasReachedIsNamedAsItsOwn) {
    act(R"({"event": 22, "time": 353391, "do": "partition", "groups": [[1]]},
           {"event": 23, "time": 353391, "do": "submit", "server": "leader", "command": "set x 7"},
           {"event": 90, "time": 988740, "do": "stop", "server": 3},
           {"event": 91, "time": 988740, "do": "healAll"},
           {"event": 92, "time": 988740, "do": "timeout", "server": 1})",
        130, 3);
    EXPECT_TRUE(has(texts(), "have raised the term of S1 to 4.")) << raft::listOf(texts(), "\n");
}

TEST_F(ElectionScenes, AnOptionThatTheWindowTurnsOnIsNamedInTheStory) {
    for (const auto& [option, sentence] :
         {std::pair(R"("leadershipTransfer": true)", "Transfers of leadership are turned on."),
          std::pair(R"("jointConsensus": true)", "Joint consensus is turned on."),
          std::pair(R"("singleServerChanges": true)", "Changes of a single server are turned on."),
          std::pair(R"("electionPriority": true)", "Priorities in elections are turned on."),
          std::pair(R"("snapshots": {"everyEntries": 0})", "The settings for snapshots change.")}) {
        act(std::string(R"({"event": 0, "time": 0, "do": "setOptions", )") + option + "}", 1);
        const auto told = raft::storyOf(source_->timeline(), raft::kMainBranch, 0, 1);
        ASSERT_FALSE(told.empty());
        EXPECT_EQ(told.front().text.source, sentence);
    }
}

TEST_F(ElectionScenes, AJumpOfAClockSaysHowFarAndWhatFollows) {
    act(R"({"at": 400, "do": "clock", "server": 2, "jump": 1000}, {"at": 600, "do": "clock", "server": 1, "jump": -50})",
        80);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "The clock of S2 jumps 1000 ms ahead, so its timers run out early."));
        EXPECT_TRUE(has(told, "The clock of S1 jumps 50 ms back, so its timers run out late."));
    }
}

TEST_F(ElectionScenes, ARestartedVoterShowsItsVoteWhileItCanStillBeAsked) {
    act(R"({"event": 0, "time": 0, "do": "cut", "from": 1, "to": 2}, {"event": 1, "time": 0, "do": "timeout", "server": 1},
           {"event": 5, "time": 21552, "do": "stop", "server": 3}, {"event": 11, "time": 104587, "do": "restart", "server": 3},
           {"event": 14, "time": 126767, "do": "timeout", "server": 2})",
        20);
    EXPECT_TRUE(factsAt("S3 restarts").servers.at(2).isVoteShown);
}

TEST_F(ElectionScenes, AVoterThatHasBecomeALearnerShowsNoTimer) {
    actLearnerBesideCrash();
    const scene::ServerFact learner = factsAt("is committed").servers.at(1);
    ASSERT_EQ(learner.membership, scene::Membership::learner);
    EXPECT_EQ(learner.timer, scene::TimerKind::none);
}

TEST_F(ElectionScenes, AMajorityThatIsBackMattersMoreThanTheLearner) {
    actLearnerBesideCrash();
    EXPECT_FALSE(has(textsOfGif(), "S1 restarts. The learner")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(ElectionScenes, ALeaderThatRestartsIsToldWhatItsDiskHasKept) {
    act(write(350, "x=1") + R"(, {"at": 555, "do": "stop", "server": 3}, {"at": 642, "do": "restart", "server": 3})",
        62);
    EXPECT_EQ(stepWith("S3 restarts").text,
              "S3 restarts. It comes back as a follower. Its disk has kept term, vote and "
              "log, but not its role or its commit index.");
}

TEST_F(ElectionScenes, ARunThatHasPreVoteFromTheStartNamesIt) {
    act(R"({"event": 32, "time": 421933, "do": "partition", "groups": [[1]]},
           {"event": 72, "time": 829364, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 128, "time": 1395183, "do": "healAll"})",
        166, 3, R"({"preVote": true, "checkQuorum": true})");
    EXPECT_TRUE(has(texts(StepsFor::figure), "S1 asks in a pre-vote whether it could win"));
}

TEST_F(ElectionScenes, TheWordPreVoteDoesNotShowOldVotes) {
    EXPECT_FALSE(scene::detailsIn("S1 sends PreVote.").votes);
    EXPECT_TRUE(scene::detailsIn("After PreVote comes RequestVote.").votes);
}

TEST_F(ElectionScenes, NoStepSaysThatTimersRunDownWhileNoTimePasses) {
    act(R"({"event": 0, "time": 0, "do": "timeout", "server": 5}, {"event": 1, "time": 0, "do": "timeout", "server": 2})",
        30, 5);
    EXPECT_FALSE(has(textsOfGif(), "run down")) << raft::listOf(textsOfGif(), "\n");
    EXPECT_EQ(gif().frames.front().events, 0U) << "it opens before both timeouts";
}

TEST_F(ElectionScenes, AMajorityThatIsBackAtOnceIsNotMissedForAWhile) {
    act(R"({"event": 20, "time": 346258, "do": "stop", "server": 1},
           {"event": 27, "time": 401927, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 49, "time": 597340, "do": "stop", "server": 2}, {"event": 50, "time": 597340, "do": "restart", "server": 1},
           {"event": 51, "time": 597340, "do": "submit", "server": "leader", "command": "set y 2"})",
        81);
    EXPECT_TRUE(has(texts(StepsFor::figure), "S2 goes down. S1 restarts."))
        << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(ElectionScenes, TheTimeoutThatDeposesALeaderIsToldOnce) {
    act(R"({"at": 407, "do": "block", "from": 3}, )" + write(407, "x=1"), 80);
    for (const Texts& told : {texts(), texts(StepsFor::figure)})
        EXPECT_TRUE(has(told, "S1 times out, and asks for votes in term 2. S3 hears of that, and steps down."));
    EXPECT_TRUE(has(textsOfGif(), "S1 times out, and asks for votes. S3 hears of term 2 from S1"));
}

TEST_F(ElectionScenes, AStepNamesNoTermThatItsPictureHasLeftBehind) {
    act(R"({"event": 53, "time": 427385, "do": "partition", "groups": [[4, 5]]},
           {"event": 68, "time": 529582, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 246, "time": 1495305, "do": "healAll"})",
        446, 5);
    EXPECT_TRUE(stepWith("S4 gets no vote").text.starts_with("S3 hears of a higher term, and steps down."));
}

TEST_F(ElectionScenes, APriorityIsDrawnAndItsTimeoutIsTold) {
    act(R"({"event": 20, "time": 337727, "do": "setOptions", "electionPriority": true},
           {"event": 21, "time": 337727, "do": "setPriority", "server": 2, "priority": 5},
           {"event": 22, "time": 337727, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 57, "time": 600679, "do": "stop", "server": 3})",
        80);
    EXPECT_TRUE(has(texts(), "S1 times out, but lets a server with a higher priority go first."));
    const scene::StageFacts facts = factsAt("S3 crashes");
    EXPECT_EQ(scene::badgesOf(facts.servers.at(1), pictureWords()).at(0).text, "5");
    EXPECT_TRUE(scene::badgesOf(facts.servers.at(0), pictureWords()).empty());
}

TEST_F(ElectionScenes, AVictoryAfterAPreVoteNamesItsTimeout) {
    act(write(400, "x=1") + R"(, {"at": 500, "do": "stop", "server": 3})", 90, 3, R"({"preVote": true})");
    EXPECT_TRUE(has({stepWith("wins term 2").text}, "times out, and wins")) << stepWith("wins term 2").text;
}

TEST_F(ElectionScenes, OneMessageToARestartedServerIsToldOnce) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 3}, {"at": 900, "do": "restart", "server": 3})",
        100);
    EXPECT_EQ(stepWith("how much is committed").text, "S3 hears from S1 how much is committed, and applies x=1 again.");
}

TEST_F(ElectionScenes, TheVoteOfACrashedServerCountsButIsNoMajority) {
    act(R"({"event": 11, "time": 244749, "do": "stop", "server": 3}, {"event": 18, "time": 410676, "do": "stop", "server": 1},
           {"event": 31, "time": 589026, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 50, "time": 870332, "do": "restart", "server": 3})",
        72);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_FALSE(has(told, "A majority is left")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "with the vote of S1. A vote counts even if")) << raft::listOf(told, "\n");
    }
}

TEST_F(ElectionScenes, ARefusalThatDoesNotStopAVictoryIsTold) {
    act(R"({"event": 36, "time": 335089, "do": "partition", "groups": [[2, 3]]},
           {"event": 37, "time": 335089, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 54, "time": 411654, "do": "stop", "server": 3}, {"event": 55, "time": 411654, "do": "healAll"},
           {"event": 81, "time": 678527, "do": "submit", "server": "leader", "command": "set x 2"})",
        97, 5);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S2 has a newer log and refuses its vote")) << raft::listOf(told, "\n");
}

TEST_F(ElectionScenes, ATermThatAPausedCandidateWinsLateIsNotSaidToHaveNoWinner) {
    act(write(355, "x=1") + R"(, {"at": 531.358, "do": "timeout", "server": 1}, {"do": "pause", "server": 1}, )" +
            write(989, "x=2") + R"(, {"at": 1234, "do": "resume", "server": 1})",
        157);
    expectEverywhere("That comes too late: term 3 has been won already.");
    EXPECT_FALSE(has(texts(), "without a winner")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "on x=2") || has(texts(), "it got x=2")) << raft::listOf(texts(), "\n");
}

TEST_F(ElectionScenes, TheWordsOnADuplicatedVoteDoNotOutlastItsElection) {
    act(R"({"event": 53, "time": 406970, "do": "stop", "server": 4}, {"event": 66, "time": 495927, "do": "stop", "server": 5},
           {"event": 84, "time": 599870, "do": "stop", "server": 3}, {"event": 86, "time": 779913, "do": "timeout", "server": 1},
           {"event": 90, "time": 788704, "do": "duplicate", "id": 79}, {"event": 113, "time": 1541644, "do": "restart", "server": 4})",
        132, 5);
    expectEverywhere("still has 2 of the 3 votes that it needs");
    const std::set<std::string> later =
        textsWhile([](const raft::Cluster& cluster) { return cluster.server(1).persistent.currentTerm > 2; });
    EXPECT_FALSE(has({later.begin(), later.end()}, "still has 2 of"));
}

} // namespace raftarium
