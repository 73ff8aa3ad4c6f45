// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes that have more to tell than a video or a figure has room for.

namespace raftarium {

class FullScenes : public DialogScenes {
protected:
    static constexpr const char* kOperations = R"({"jointConsensus": true, "leadershipTransfer": true})";

    /// S3 and S4 are cut off with y=1. The others commit y=2, and then lose their leader.
    void actLostWriteAndCrash() {
        act(R"({"at": 404.436, "do": "partition", "groups": [[3, 4]]}, )" + writeTo(3, 405, "y=1") + ", " +
                write(710, "y=2") +
                R"(, {"at": 898.134, "do": "stop", "server": 2}, {"at": 1064.658, "do": "healAll"})",
            235, 5);
    }
    /// The old leader steps down during the election that follows.
    void actStepDownDuringElection() {
        act(R"({"at": 337.63, "do": "partition", "groups": [[2, 3]]},
               {"do": "submit", "server": 3, "command": "x=1"},
               {"at": 819.395, "do": "submit", "server": "leader", "command": "x=2"},
               {"at": 1028.185, "do": "stop", "server": 4}, {"at": 1145.021, "do": "healAll"})",
            286, 5);
    }
    /// S1 comes back in term 3, without x=1.
    void actReturnWithHighTerm() {
        act(R"({"at": 304.556, "do": "partition", "groups": [[1]]},
               {"at": 383.841, "do": "submit", "server": "leader", "command": "x=1"},
               {"at": 986.4, "do": "stop", "server": 3}, {"at": 997.334, "do": "healAll"}, )" +
                write(1407, "x=2"),
            138);
    }
    /// S4 asks for votes behind the cut, and the others never hear of it.
    void actNewVoterCutOff() {
        act(R"({"at": 385.77, "do": "stop", "server": 1},
               {"at": 542.177, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"at": 853.478, "do": "partition", "groups": [[4]]}, )" +
                write(996, "z=1") + R"(, {"at": 1179.967, "do": "restart", "server": 1})",
            206, 3, kOperations);
    }
    void actAdditionAndHandover() {
        act(write(333, "x=1") + R"(, {"at": 502.426, "do": "stop", "server": 1},
               {"at": 621.01, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"}, )" +
                write(896, "x=2") + R"(, {"at": 1086.291, "do": "transfer", "to": 4})",
            165, 3, kOperations);
    }
    void actMaintenanceBesideSlowDisk() {
        act(R"({"at": 437.074, "do": "disk", "server": 2, "state": "slow"}, )" + write(542, "x=1") +
                R"(, {"at": 744.789, "do": "stop", "server": 1}, )" + write(913, "x=2") +
                R"(, {"at": 1040.39, "do": "restart", "server": 1}, )" + write(1254, "x=3"),
            158);
    }
    void actOutageAndReplacement() {
        act(R"({"at": 357.168, "do": "stop", "server": 1},
               {"at": 497.43, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
               {"at": 883.465, "do": "pause", "server": 2}, )" +
                write(1013, "x=1") + R"(, {"at": 1344.648, "do": "resume", "server": 2},
               {"at": 1674.682, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"})",
            211, 3, kOperations);
    }
    /// S1 asks for votes behind the cut, while the first transfer is open.
    void actTwoHandovers() {
        act(R"({"at": 359.563, "do": "partition", "groups": [[1]]}, {"at": 459.402, "do": "transfer", "to": 1}, )" +
                write(493, "x=1") +
                R"(, {"at": 897.142, "do": "transfer", "to": 5}, {"at": 949.056, "do": "stop", "server": 3}, )" +
                write(1096, "x=1"),
            234, 5, kOperations);
    }
    /// The healing deposes the leader.
    void actStaleReadAndHealing() {
        const std::string read = R"("do": "read", "key": "token", "server": 1, "mode": "local"})";
        act(write(306, "token=abc") + R"(, {"at": 486.322, "do": "partition", "groups": [[1]]}, )" +
                write(603, "del token") + R"(, {"at": 804.032, )" + read +
                R"(, {"at": 919.673, "do": "healAll"}, {"at": 1330.288, )" + read,
            270, 5);
    }
    void actReplacementAndCrash() {
        act(R"({"at": 340.26, "do": "stop", "server": 1}, )" + write(509, "x=1") +
                R"(, {"at": 700.906, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"at": 1099.591, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
               {"at": 1176.545, "do": "stop", "server": 3})",
            180, 3, kOperations);
    }
    /// S1 stops after the joint phase, and before the commit of the change.
    void actStopAtEndOfChange() {
        act(R"({"at": 357.749, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
               {"at": 422.258, "do": "stop", "server": 1}, {"at": 716.739, "do": "stop", "server": 2}, )" +
                write(717, "x=1") + R"(, {"at": 1165.307, "do": "restart", "server": 1})",
            185, 3, kOperations);
    }
    void actMaintenanceBesideSlowLink() {
        act(R"({"at": 646.224, "do": "setTiming", "latency": [60, 60], "from": 2, "to": 3},
               {"do": "setTiming", "latency": [60, 60], "from": 3, "to": 2}, )" +
                write(758, "x=1") + R"(, {"at": 964.326, "do": "stop", "server": 1}, )" + write(1056, "x=2") +
                R"(, {"at": 1317.942, "do": "restart", "server": 1}, )" + write(1516, "x=3"),
            174);
    }
    static bool hasOpenWrite(const raft::Cluster& cluster, raft::ServerId leader) {
        return cluster.server(leader).persistent.log.lastIndex() == 1 && cluster.committed().lastIndex() == 0;
    }
};

TEST_F(FullScenes, AWriteThatReplacesAnotherIsSaidToSurvive) {
    actLostWriteAndCrash();
    expectEverywhere("The committed y=2 has survived.");
}

TEST_F(FullScenes, AFullVideoShowsTheWriteThatWins) {
    actLostWriteAndCrash();
    EXPECT_EQ(textsWhile([](const raft::Cluster& cluster) { return hasOpenWrite(cluster, 2); }),
              std::set<std::string>{"A client sends y=2 to S2."});
}

TEST_F(FullScenes, AFullVideoNamesNoWinnerBeforeItHasWon) {
    actStepDownDuringElection();
    const auto campaigns = [](const raft::Cluster& cluster) { return cluster.server(1).role == raft::Role::candidate; };
    EXPECT_EQ(textsWhile(campaigns), (std::set<std::string>{"S1 asks for votes.", "S3 steps down."}));
}

TEST_F(FullScenes, AVideoGivesUpWordsBeforeTheWayOfAWrite) {
    actReturnWithHighTerm();
    EXPECT_EQ(textsWhile([](const raft::Cluster& cluster) { return hasOpenWrite(cluster, 3); }),
              std::set<std::string>{"A client sends x=1 to S3."});
}

TEST_F(FullScenes, TwoFailedElectionsMakeAHighTerm) {
    actReturnWithHighTerm();
    expectEverywhere("The high term of S1 spreads, but earns no vote.");
    expectEverywhere("Each attempt raises its term.");
}

TEST_F(FullScenes, AHopelessCandidateSaysHowManyVotesItCanGet) {
    actReturnWithHighTerm();
    EXPECT_TRUE(has(texts(), "It can get at most 1 of 3 votes.")) << raft::listOf(texts(), "\n");
}

TEST_F(FullScenes, ACandidacyThatLeadsNowhereGoesFirst) {
    actNewVoterCutOff();
    EXPECT_TRUE(has(texts(), "S4 asks for votes")) << "a deck has room for it";
    EXPECT_FALSE(has(texts(StepsFor::figure), "S4 asks for votes"));
    EXPECT_FALSE(has(textsOfGif(), "S4 asks for votes"));
}

TEST_F(FullScenes, AMajorityThatGrowsIsComparedEverywhere) {
    actNewVoterCutOff();
    expectEverywhere("A majority is now 3 of 4, not 2 of 3.");
}

TEST_F(FullScenes, FourWidePanelsDoIfTheyTellAsMuchAsSix) {
    actAdditionAndHandover();
    const Texts panels = texts(StepsFor::figure);
    EXPECT_EQ(panels.size(), 4U) << raft::listOf(panels, "\n");
    for (const char* action : {"S1 goes down", "add S4", "x=2", "transfer its leadership"})
        EXPECT_TRUE(has(panels, action)) << action;
}

TEST_F(FullScenes, AVoteAboveTheKeyOfEntriesLeavesItWhole) {
    actAdditionAndHandover();
    const Texts words = wordsOfSlides();
    const auto vote = std::ranges::find(words, "3 of 4 votes");
    ASSERT_NE(vote, words.end());
    EXPECT_EQ(std::count(vote, words.end(), "change of members"), 2) << "on that slide, and on the last";
}

TEST_F(FullScenes, AStopSaysThatASlowDiskIsNeededNow) {
    actMaintenanceBesideSlowDisk();
    expectEverywhere("Now each commit needs the slow disk of S2.");
    EXPECT_FALSE(stepWith("S1 restarts").text.contains("slow disk"));
}

TEST_F(FullScenes, AFastWriteIsNotToldBesideALaterStop) {
    actMaintenanceBesideSlowDisk();
    const Texts panels = texts(StepsFor::figure);
    EXPECT_TRUE(panels.front().ends_with("without waiting for S2.")) << raft::listOf(panels, "\n");
}

TEST_F(FullScenes, AChangeAfterAnOutageIsOneStep) {
    actOutageAndReplacement();
    EXPECT_EQ(texts().back(),
              "An operator asks to replace the voter S1 with S4. After a joint configuration, S4 has replaced S1.");
}

TEST_F(FullScenes, TheEndOfAnOutageKeepsItsWidePanel) {
    actOutageAndReplacement();
    const Texts panels = texts(StepsFor::figure);
    EXPECT_EQ(panels.size(), 6U);
    EXPECT_TRUE(has(panels, "x=1 is committed. S2 and S3 are a majority.")) << raft::listOf(panels, "\n");
}

TEST_F(FullScenes, ACandidacyBehindACutIsNoPartOfAHandover) {
    actTwoHandovers();
    expectEverywhere("But S3 cannot reach S1.");
    EXPECT_FALSE(has(texts(StepsFor::figure), "S1 asks for votes"));
    EXPECT_FALSE(has(textsOfGif(), "S1 asks for votes"));
}

TEST_F(FullScenes, TheElectionAfterAStaleReadSharesOnePanel) {
    actStaleReadAndHealing();
    const Texts panels = texts(StepsFor::figure);
    ASSERT_EQ(panels.size(), 4U) << raft::listOf(panels, "\n");
    EXPECT_TRUE(panels[1].starts_with("A client reads token=abc")) << panels[1];
    EXPECT_TRUE(panels[2].starts_with("The network heals.") && panels[2].contains(" wins term ")) << panels[2];
}

TEST_F(FullScenes, TwoSidesWithoutAMajorityHaveOneLabel) {
    actLostWriteAndCrash();
    EXPECT_EQ(std::ranges::count(wordsOfFigure(), "No side has a majority"), 1);
}

TEST_F(FullScenes, AFigureSaysHowLongAReadHasWaited) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(400, "x=1") + R"(, {"at": 500, "do": "stop", "server": 2},
           {"at": 600, "do": "read", "key": "x", "server": 3, "mode": "log"}, {"at": 900, "do": "restart", "server": 1})",
        120);
    EXPECT_TRUE(has(wordsOfFigure(), "answer: 1, after ")) << raft::listOf(wordsOfFigure(), "|");
}

TEST_F(FullScenes, AStopSaysThatASlowLinkIsNeededNow) {
    actMaintenanceBesideSlowLink();
    expectEverywhere("Now each commit needs the slow link to S2.");
}

TEST_F(FullScenes, ASlowWriteTakesLongerInAVideo) {
    actMaintenanceBesideSlowLink();
    const scene::VideoScript video = gif();
    const auto framesUnder = [&video](const std::string& text) {
        return std::ranges::count_if(
            video.frames, [&](const scene::VideoFrame& each) { return video.texts.at(each.text - 1).main == text; });
    };
    ASSERT_GT(framesUnder("A client sends x=1 to S3."), 0);
    EXPECT_GT(framesUnder("A client sends x=2 to S3."), 2 * framesUnder("A client sends x=1 to S3."));
}

TEST_F(FullScenes, AnElectionSaysWhatAReplacementHasGained) {
    actReplacementAndCrash();
    expectEverywhere("Without the change of members, 1 of 3 would be too few.");
}

TEST_F(FullScenes, AWideVideoOfFourServersNamesAllItsMessages) {
    actReplacementAndCrash();
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    ASSERT_GT(look.slide->text.y, 0);
    const Texts words = wordsOn(source_->frame(video, 0, look));
    for (const char* kind : {"RequestVote", "vote granted", "reply: refused", "heartbeat"})
        EXPECT_TRUE(has(words, kind)) << kind;
}

TEST_F(FullScenes, AWriteOutlastsThePanelThatHasNamedIt) {
    actReplacementAndCrash();
    ASSERT_TRUE(texts(StepsFor::figure).front().contains("x=1 is committed. An operator asks to add S4."));
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("add S4").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_TRUE(has(texts(StepsFor::figure), "x=1 is committed."));
}

TEST_F(FullScenes, AHarmlessStopAtItsEndLeavesAChangeWhole) {
    actStopAtEndOfChange();
    const ExportedStep change = stepWith("makes it a voter");
    const raft::Cluster then = history().stateAfter(change.moment.events);
    ASSERT_EQ(then.committed().lastIndex(), 2U);
    EXPECT_EQ(then.server(3).configuration.votesNeeded(), 3U);
    EXPECT_TRUE(change.text.ends_with("A majority is now 3 of 4, not 2 of 3.")) << change.text;
    EXPECT_FALSE(has(texts(), "The change of members is committed")) << raft::listOf(texts(), "\n");
}

TEST_F(FullScenes, RewordingSuchAChangeAddsNoSteps) {
    actStopAtEndOfChange();
    const std::size_t before = texts().size();
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", stepWith("makes it a voter").moment.events, "S4 votes now."}};
    open(raft::withStory(captioned, {true}));
    EXPECT_EQ(texts().size(), before);
    EXPECT_TRUE(has(texts(), "S4 votes now."));
}

TEST_F(FullScenes, ALeaderThatOutlivesItsSuccessorIsCalledOld) {
    actLostWriteAndCrash();
    EXPECT_TRUE(has(texts(), "S2 crashes. The old leader S3 has only 2 of 5 servers"));
    EXPECT_TRUE(has(texts(), "cuts off S3 and S4. S3 still leads"));
}

TEST_F(FullScenes, AnAttemptHasNotFailedWhileItsRequestsTravel) {
    act(R"({"at": 341.557, "do": "stop", "server": 5}, {"at": 461.169, "do": "submit", "server": 3, "command": "x=1"},
           {"at": 707.733, "do": "stop", "server": 3}, {"do": "restart", "server": 5}, {"do": "timeout", "server": 5})",
        147, 5);
    EXPECT_TRUE(has(textsOfGif(), "S5 asks for votes in vain. S4 asks for votes in term 4."))
        << raft::listOf(textsOfGif(), "\n");
}

TEST_F(FullScenes, AVideoNamesACandidateOfALowerTerm) {
    act(R"({"at": 488.35, "do": "partition", "groups": [[2]]},
           {"at": 949.75, "do": "submit", "server": 3, "command": "x=1"},
           {"at": 1190.878, "do": "stop", "server": 3}, {"at": 1390.843, "do": "healAll"})",
        130);
    EXPECT_TRUE(has(textsOfGif(), "S1 asks for votes in vain. S2 ")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(FullScenes, NewVotersAreNoGainBesideOldOnesThatRun) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3, 4, 5], "method": "joint"},
           {"at": 800, "do": "partition", "groups": [[1, 2]]})",
        220, 3, kOperations);
    ASSERT_TRUE(has(texts(), "S3 still reaches a majority: 3 of 5")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "would be too few"));
}

TEST_F(FullScenes, ASmallerMajorityIsToldOnceAndBeforeTheCrash) {
    act(R"({"at": 303.886, "do": "stop", "server": 4}, {"at": 419.668, "do": "stop", "server": 5},
           {"at": 553.869, "do": "changeConfiguration", "voters": [1, 2, 3], "method": "joint"},
           {"at": 592.707, "do": "stop", "server": 3}, )" +
            write(841, "x=1"),
        130, 5, kOperations);
    expectEverywhere("A majority is now 2 of 3, not 3 of 5.");
    EXPECT_EQ(stepWith("x=1 is committed").text,
              "The change of members is committed: S1, S2 and S3 are the voters. x=1 is committed.");
}

TEST_F(FullScenes, AFigureMayEndOnAnElectionIfTheRestIsUnticked) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(400, "x=1") + R"(, {"at": 500, "do": "stop", "server": 3},
           {"at": 510, "do": "restart", "server": 1}, {"at": 511, "do": "restart", "server": 3})",
        130);
    const std::size_t before = texts(StepsFor::figure).size();
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("caught up").moment, false);
    open(raft::withStory(run_, choice));
    const Texts panels = texts(StepsFor::figure);
    EXPECT_EQ(panels.size(), before - 1) << raft::listOf(panels, "\n");
    EXPECT_TRUE(panels.back().contains(" wins term ")) << raft::listOf(panels, "\n");
}

TEST_F(FullScenes, ALostWriteKeepsItsPanelBeforeACandidacy) {
    act(R"({"at": 282.517, "do": "partition", "groups": [[3, 4]]},
           {"at": 312.163, "do": "submit", "server": 3, "command": "seat=ann"}, {"at": 367.149, "do": "stop", "server": 3},
           {"at": 510.848, "do": "submit", "server": "leader", "command": "seat=bob"}, {"at": 949.824, "do": "healAll"})",
        208, 5);
    EXPECT_TRUE(texts(StepsFor::figure).at(2).ends_with("is committed in its place."));
    EXPECT_TRUE(has(textsOfGif(), "Each attempt raises its term.")) << "that term deposes a leader that works";
}

TEST_F(FullScenes, EntriesThatWaitAtAPausedServerHaveNoHead) {
    act(R"({"at": 400, "do": "pause", "server": 1}, )" + write(500, "x=1") +
            R"(, {"at": 600, "do": "stop", "server": 3},
           {"at": 700, "do": "resume", "server": 1})",
        110);
    for (const char* step : {"S3 crashes", "S1 runs again"}) {
        const auto arrows = arrowsOfStep(step);
        ASSERT_EQ(arrows.size(), 1U) << step;
        EXPECT_TRUE(arrows.front().isPending) << step;
    }
}

} // namespace raftarium
