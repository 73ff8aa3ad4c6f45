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

} // namespace raftarium
