// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// A scene with several parts is titled by all of them, and nothing changes in its pictures without a word.

namespace raftarium {

class LongerScenes : public ActedScenes {
protected:
    void actServerThatRejoins() {
        act(R"({"at": 306.788, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
               {"at": 550.183, "do": "submit", "server": 3, "command": "quiz=Mon"},
               {"at": 790.017, "do": "addServer", "server": 1, "voting": true}, {"at": 1094, "do": "stop", "server": 2},
               {"at": 1191, "do": "submit", "server": 4, "command": "quiz=Fri"})",
            232, 4, R"({"jointConsensus": true})");
    }
    void actPausedLastCopy() {
        act(R"({"at": 402.738, "do": "stop", "server": 1}, )" + write(486, "lock=ana") +
                R"(, {"at": 698.642, "do": "pause", "server": 2}, {"at": 783.317, "do": "stop", "server": 3},
               {"do": "restart", "server": 1}, {"at": 2345.851, "do": "resume", "server": 2})",
            136);
    }
    void actStuckRemoval() {
        act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 400, "do": "pause", "server": 2}, )" +
                write(500, "quota=20") +
                R"(, {"at": 600, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
               {"at": 700, "do": "resume", "server": 2})",
            160, 4, R"({"jointConsensus": true})");
    }
    /// All that is written in a sheet.
    static Texts wordsOn(const scene::Sheet& sheet) {
        Texts written;
        for (const scene::PlacedPicture& part : sheet.parts) {
            for (const scene::Layer& layer : part.picture.layers) {
                for (const scene::Primitive& each : layer.primitives) {
                    if (const auto* text = std::get_if<scene::Text>(&each.shape))
                        written.push_back(text->text);
                }
            }
        }
        return written;
    }
};

TEST_F(LongerScenes, ATitleDoesNotNameWhatHappensOnlyOnTheWay) {
    actServerThatRejoins();
    EXPECT_EQ(source_->title(), "Changing the members of a Raft cluster");
    actPausedLastCopy();
    EXPECT_EQ(source_->title(), "Raft under faults: a pause and 2 crashes");
}

TEST_F(LongerScenes, AShortVideoKeepsEveryCommandOfItsAuthor) {
    actServerThatRejoins();
    for (const char* command : {"quiz=Mon is committed", "quiz=Fri is committed"})
        EXPECT_TRUE(has(textsOfGif(), command)) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(LongerScenes, TheRoutineOfJointConsensusGivesWayToOtherActions) {
    actServerThatRejoins();
    EXPECT_FALSE(has(texts(), "appends the new")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "S1 is to join the cluster. It first gets the log as a learner"));
}

TEST_F(LongerScenes, ElectionsAreNotCountedIfEarlierOnesHaveFailedUncounted) {
    actPausedLastCopy();
    EXPECT_TRUE(has(texts(), "After more failed elections, S2 wins")) << raft::listOf(texts(), "\n");
}

TEST_F(LongerScenes, ACatchUpAtTheEndSaysWhatHasSurvived) {
    actPausedLastCopy();
    EXPECT_EQ(texts().back(), "S1 has caught up: it got lock=ana. Nothing that was committed is lost.");
}

TEST_F(LongerScenes, MessagesForAPausedServerAreSaidToWait) {
    actPausedLastCopy();
    EXPECT_TRUE(has({stepWith("S2 runs again").text}, "Messages of a higher term have waited for it."));
    const scene::VideoScript video = gif();
    std::size_t waiting = 0;
    for (std::size_t frame = 0; frame < video.frames.size(); frame += 6) {
        const scene::StageFacts facts = factsOf(video, frame);
        if (std::ranges::none_of(facts.messages, [](const scene::MessageFact& each) { return each.queued > 0; }))
            continue;
        ++waiting;
        EXPECT_TRUE(
            has(wordsOn(source_->frame(video, frame, source_->look({960, 540}, {scene::Part::stage}))), "waits"))
            << frame;
    }
    EXPECT_GT(waiting, 0U);
}

TEST_F(LongerScenes, AChangeThatIsStuckSaysSo) {
    actStuckRemoval();
    EXPECT_TRUE(has({stepWith("S1 is to leave").text}, "It cannot commit the change."));
}

TEST_F(LongerScenes, BesideACommitBothMajoritiesAreCountedForThatEntry) {
    actStuckRemoval();
    static_cast<void>(source_->picture(stepWith("quota=20 is committed").moment,
                                       source_->look({960, 540}, {scene::Part::stage}), true));
    const scene::JointFact joint = scene::factsOf(source_->maker().frame()).joint.value();
    EXPECT_EQ(joint.index, 1U);
    EXPECT_EQ(std::ranges::count(joint.old, scene::Answer::granted, &scene::VoteFact::answer), 3);
}

TEST_F(LongerScenes, AnEntryFromALeaderThatHasRestartedSinceIsTold) {
    act(R"({"at": 351.52, "do": "stop", "server": 1}, {"do": "stop", "server": 2},
           {"do": "submit", "server": 3, "command": "grade=A"}, {"at": 488.258, "do": "stop", "server": 3},
           {"at": 492.993, "do": "restart", "server": 1}, {"do": "restart", "server": 3})",
        57);
    EXPECT_TRUE(has(texts(), "S1 gets grade=A from a message that S3 sent before its crash."));
}

TEST_F(LongerScenes, ANarrowPanelSaysWhyALargeSideHasNoMajority) {
    act(write(300, "room=101") + R"(, {"at": 400, "do": "partition", "groups": [[3], [1, 2, 4, 5]]},
           {"at": 900, "do": "stop", "server": 4}, {"do": "stop", "server": 5}, )" +
            write(1000, "room=204") + R"(, {"at": 1200, "do": "healAll"})",
        330, 5);
    EXPECT_TRUE(has(wordsOfFigure(), "only 2 running"));
    EXPECT_FALSE(std::ranges::any_of(wordsOfFigure(),
                                     [](const std::string& each) { return each.ends_with("S5: no majority"); }));
}

} // namespace raftarium
