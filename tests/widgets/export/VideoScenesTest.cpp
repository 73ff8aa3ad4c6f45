// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes that have more to tell than a video has time for. What it passes over must not look like a broken rule.

namespace raftarium {

class VideoScenes : public ActedScenes {
protected:
    VideoScenes() { settings_.endsOnOutcome = true; }

    void actBadLink() {
        act(write(355, "x=1") +
                R"(, {"at": 533.841, "do": "cut", "from": 2, "to": 3}, {"at": 1323, "do": "healAll"}, )" +
                write(1561, "x=2"),
            187);
    }
    void actLateHealing() {
        act(write(398, "x=1") +
                R"(, {"at": 555.374, "do": "cut", "from": 2, "to": 3}, {"at": 1403.849, "do": "healAll"}, )" +
                write(1751, "x=2"),
            220);
    }
    void actRepeatedSwap() {
        act(R"({"event": 8, "time": 195915, "do": "submit", "server": "leader", "command": "set x 100"},
               {"event": 32, "time": 362402, "do": "submit", "server": "leader", "command": "cas x 100 90"},
               {"event": 36, "time": 379933, "do": "stop", "server": 3},
               {"event": 51, "time": 675652, "do": "submit", "server": "leader", "command": "cas x 100 90"},
               {"event": 58, "time": 702517, "do": "submit", "server": "leader", "command": "get x"})",
            73);
    }
    /// The servers that lead in one frame of the GIF, and are candidates in the next.
    Texts leadersThatSeemToTimeOut() {
        Texts names;
        const scene::VideoScript video = gif();
        for (std::size_t i = 1; i < video.frames.size(); ++i) {
            if (video.frames[i - 1].events == video.frames[i].events)
                continue;
            const raft::Cluster before = history().stateAfter(video.frames[i - 1].events);
            const raft::Cluster after = history().stateAfter(video.frames[i].events);
            for (const raft::Host& host : before.hosts()) {
                if (host.server.state().role == raft::Role::leader &&
                    after.server(host.id()).role == raft::Role::candidate)
                    names.push_back(before.nameOf(host.id()) +
                                    " under: " + video.texts.at(video.frames[i].text - 1).main);
            }
        }
        return names;
    }
};

TEST_F(VideoScenes, ALeaderStepsDownBeforeItAsksForVotesAgain) {
    actBadLink();
    EXPECT_EQ(leadersThatSeemToTimeOut(), Texts());
    EXPECT_TRUE(has(textsOfGif(), "S2 hears of term 3, and steps down.")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(VideoScenes, WhereThereIsTimeNoLeaderSeemsToTimeOut) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(100); ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        // Where leaders change too often for forty seconds, a video has to jump from one to the next.
        if (std::ranges::any_of(gif().steps, [](const scene::ScriptStep& each) { return each.has(scene::Cut::way); }))
            continue;
        EXPECT_EQ(leadersThatSeemToTimeOut(), Texts()) << "seed " << seed << "\n" << raft::listOf(textsOfGif(), "\n");
    }
}

TEST_F(VideoScenes, TheFirstTakeoverAfterACutHasItsOwnPanel) {
    actBadLink();
    EXPECT_TRUE(has(texts(StepsFor::figure), "S2 wins term 2 with the vote of S1."))
        << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(VideoScenes, AFailedCandidacyGoesBeforeAChangeOfLeaderDoes) {
    act(write(300, "x=1") + R"(, {"at": 450, "do": "partition", "groups": [[3, 4]]},
        {"at": 470, "do": "submit", "server": 3, "command": "x=2"}, )" +
            write(1300, "x=3") + R"(, {"at": 1500, "do": "healAll"})",
        264, 5, R"({"checkQuorum": true})");
    expectEverywhere("With CheckQuorum, S3 steps down");
    expectEverywhere("S2 wins term 3");
}

TEST_F(VideoScenes, TwoChangesAndAnElectionLeaveTimeForTheJointPhase) {
    act(write(335, "x=1") + R"(, {"at": 506, "do": "addServer", "server": 4, "voting": true},
        {"at": 799, "do": "removeServer", "server": 3}, {"at": 1242, "do": "stop", "server": 3}, )" +
            write(1374, "x=2"),
        223, 3, R"({"jointConsensus": true})");
    const Texts told = textsOfGif();
    for (const char* words : {"needs an old and a new majority", "S4 is now a voter", "S3 no longer counts itself"})
        EXPECT_TRUE(has(told, words)) << raft::listOf(told, "\n");
}

TEST_F(VideoScenes, AnElectionInAFullVideoPlaysUnderFewWords) {
    actLateHealing();
    const auto asksForTerm4 = [](const raft::Cluster& cluster) {
        return cluster.server(2).role == raft::Role::candidate && cluster.server(2).persistent.currentTerm == 4;
    };
    EXPECT_EQ(textsWhile(asksForTerm4), std::set<std::string>{"S2 asks for votes."});
    EXPECT_EQ(leadersThatSeemToTimeOut(), Texts());
}

TEST_F(VideoScenes, AHealingThatComesTooLateIsSaidToBeSo) {
    actLateHealing();
    EXPECT_TRUE(stepWith("heals").text.ends_with("The network heals. But no heartbeat reaches S3 in time."));
}

TEST_F(VideoScenes, ALeaderIsNotSaidToStepDownBesideItsNextCrown) {
    actLateHealing();
    const Texts panels = texts(StepsFor::figure);
    const auto victory =
        std::ranges::find_if(panels, [](const std::string& each) { return each.contains("wins term 5"); });
    ASSERT_NE(victory, panels.end());
    EXPECT_FALSE(victory->contains("S3 steps down")) << *victory;
}

TEST_F(VideoScenes, AnOutageThatNoClientCouldNoticeHasNoBox) {
    actLateHealing();
    EXPECT_FALSE(has(wordsOfFigure(), "outage"));
}

TEST_F(VideoScenes, NothingIsCalledCommittedBeforeItIs) {
    actRepeatedSwap();
    const auto isOpen = [](const raft::Cluster& cluster) { return cluster.committed().lastIndex() < 2; };
    for (const std::string& text : textsWhile(isOpen))
        EXPECT_FALSE(text.contains("90” is committed")) << text;
}

TEST_F(VideoScenes, UntickingAStepBringsBackNoOtherCommand) {
    actRepeatedSwap();
    const raft::EventIndex begin = gif().from;
    ASSERT_GT(history().stateAfter(begin).committed().lastIndex(), 0U) << "there is no time for x=100";
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("wins term 2").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_EQ(gif().from, begin);
}

TEST_F(VideoScenes, ARepeatedCommandIsNotAlsoSaidToHaveSurvived) {
    actRepeatedSwap();
    EXPECT_FALSE(stepWith("so the retry fails").text.contains("survived"));
}

TEST_F(VideoScenes, ALongTextOverAStillPictureAppearsSentenceBySentence) {
    settings_.endsOnOutcome = true;
    act(write(250, "x=1") + R"(, {"at": 350, "do": "stop", "server": 1}, {"do": "stop", "server": 2},
                                 {"at": 400, "do": "read", "key": "x", "server": 3, "mode": "local"})",
        45);
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, formatOf("a.gif")->parts);
    std::vector<bool> hasReason;
    for (std::size_t i = 0; i < video.frames.size(); ++i) {
        if (video.texts[video.frames[i].text - 1].main.starts_with("A client reads"))
            hasReason.push_back(has(wordsOn(source_->frame(video, i, look)), "others"));
    }
    ASSERT_FALSE(hasReason.empty());
    EXPECT_FALSE(hasReason.front());
    EXPECT_TRUE(hasReason[hasReason.size() / 2]);
    EXPECT_TRUE(std::ranges::is_sorted(hasReason));
}

} // namespace raftarium
