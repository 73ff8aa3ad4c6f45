// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes whose point is one fact that a picture shows, but does not explain.

namespace raftarium {

class ReasonScenes : public ActedScenes {
protected:
    ReasonScenes() { settings_.endsOnOutcome = true; }

    /// Expects these words on a slide, in the figure and in the GIF.
    void expectEverywhere(const std::string& words) {
        for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
            EXPECT_TRUE(has(told, words)) << raft::listOf(told, "\n");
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
        60, 3, R"({"snapshots": {"everyEntries": 0, "chunkBytes": 1000}})");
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

} // namespace raftarium
