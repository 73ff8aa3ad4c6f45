// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes of a Raft that has a mistake.

namespace raftarium {

class MistakeScenes : public ActedScenes {
protected:
    MistakeScenes() { settings_.endsOnOutcome = true; }

    void actLeaderThatNeverStepsBack() {
        act(R"({"do": "setDefects", "defects": ["neverStepBack"]}, )" + write(300, "a=1") +
                R"(, {"at": 350, "do": "stop", "server": 1}, )" + write(400, "a=2") +
                R"(, {"at": 450, "do": "stop", "server": 3}, {"at": 460, "do": "restart", "server": 1})",
            101);
    }
};

TEST_F(MistakeScenes, AVoteIsSeenBeforeItIsForgottenAndThatIsTold) {
    act(R"({"do": "setDefects", "defects": ["forgetVote"]}, {"do": "stop", "server": 3}, {"do": "timeout", "server": 1},
           {"at": 20, "do": "partition", "groups": [[1]]}, {"at": 100, "do": "stop", "server": 2},
           {"do": "restart", "server": 2}, {"do": "restart", "server": 3}, {"do": "timeout", "server": 3})",
        25);
    expectEverywhere("remembers no vote of term 1");
    const Texts words = wordsOfFigure();
    EXPECT_GT(std::ranges::count(words, "voted for S1"), 1);
    EXPECT_FALSE(has(words, "× ")) << "one note does for all panels";
    EXPECT_TRUE(has(words, "This Raft has a mistake. Every server: A crash makes it forget its vote."));
}

TEST_F(MistakeScenes, AMistakeThatStallsIsToldWhereItDoesHarm) {
    act(R"({"do": "setDefects", "defects": ["commitWaitsForAll"]}, )" + write(250, "x=1") +
            R"(, {"at": 350, "do": "stop", "server": 5}, )" + write(360, "x=2"),
        100, 5);
    const ExportedStep mistake = stepWith("makes its mistake");
    EXPECT_TRUE(mistake.text.ends_with("While one server is down, nothing is committed.")) << mistake.text;
    EXPECT_GT(mistake.moment.events, history().actions().back().event + 1);
}

TEST_F(MistakeScenes, ARepairThatNeverComesIsNotAnnounced) {
    actLeaderThatNeverStepsBack();
    const Texts told = textsOfGif();
    EXPECT_FALSE(has(told, "tries earlier entries") || has(told, "tries an earlier index")) << raft::listOf(told, "\n");
}

TEST_F(MistakeScenes, APictureByItselfNamesTheMistake) {
    actLeaderThatNeverStepsBack();
    const scene::SheetLook look = source_->look({960, 540}, {scene::Part::stage});
    EXPECT_TRUE(has(wordsOn(source_->picture(steps().back().moment, look, true)), "never steps back"));
}

} // namespace raftarium
