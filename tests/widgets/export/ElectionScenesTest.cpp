// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// An election in which somebody has had a hand is told from its beginning to its end.

namespace raftarium {

class ElectionScenes : public ActedScenes {
protected:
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
    EXPECT_TRUE(has(texts(), "After term 2 without a winner, S4 wins term 3."));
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

TEST_F(ElectionScenes, ACandidateIsNamedBeforeItsCrash) {
    actCrashOfSuccessor();
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S1 is told to take over")) << raft::listOf(told, "\n");
}

TEST_F(ElectionScenes, ARequestThatWillDeposeTheLeaderIsNotShownOrToldAsHarmless) {
    actCrashOfSuccessor();
    EXPECT_FALSE(has(texts(), "still reaches a majority"));
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("S1 crashes");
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

TEST_F(ElectionScenes, TwoRedirectsMatterMoreThanTheHandoverBetweenThem) {
    act(R"({"event": 16, "time": 294946, "do": "submit", "server": 1, "command": "set door open"},
           {"event": 24, "time": 360465, "do": "submit", "server": "leader", "command": "set door open"},
           {"event": 43, "time": 464286, "do": "setOptions", "leadershipTransfer": true},
           {"event": 44, "time": 464286, "do": "transfer", "to": 1},
           {"event": 85, "time": 844675, "do": "submit", "server": 3, "command": "set door shut"},
           {"event": 94, "time": 913547, "do": "submit", "server": "leader", "command": "set door shut"})",
        116, 3);
    EXPECT_EQ(source_->title(), "Only the leader takes commands");
}

TEST_F(ElectionScenes, AWordInOneStepDoesNotChangeLaterPictures) {
    settings_.endsOnOutcome = true;
    act(R"({"at": 300, "do": "stop", "server": 1}, {"do": "bookmark", "caption": "Its vote is gone."}, )" +
            write(400, "x=1"),
        60);
    run_.story.besideCaptions = true;
    open(run_);
    const auto showsVote = [this](const char* words) {
        static_cast<void>(
            source_->picture(stepWith(words).moment, source_->look({960, 540}, {scene::Part::stage}), true));
        return scene::factsOf(source_->maker().frame()).servers.at(1).isVoteShown;
    };
    EXPECT_TRUE(showsVote("Its vote is gone."));
    EXPECT_FALSE(showsVote("it is committed"));
}

} // namespace raftarium
