// SPDX-License-Identifier: GPL-3.0-or-later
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

} // namespace raftarium
