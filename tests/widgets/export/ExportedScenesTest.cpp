// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/StoryBook.h"
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "tests/widgets/export/StepsOfExports.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/scene/sheet/Svg.h"
#include "widgets/text/Catalogue.h"

// Scenes that authors act out, and what their exports have to tell and show.

namespace raftarium {

TEST_F(StepsOfExports, AStaleReadIsToldInPlainWordsAndTheStepDownAtItsMoment) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "pause", "server": 3}, {"at": 800, "do": "submit", "server": "leader", "command": "set x 2"},
            {"at": 900, "do": "resume", "server": 3}, {"do": "read", "server": 3, "key": "x", "mode": "local"}],
            "ends": {"main": 170}})")
             .value());
    EXPECT_TRUE(stepWith("out of date").text.ends_with("Linearizability is broken.")) << stepWith("out of date").text;
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("steps down");
    ASSERT_FALSE(arrows.empty());
    EXPECT_EQ(arrows.front().message.message->to, 3U);
}

TEST_F(StepsOfExports, EntriesKeepTheCommandsThatTheStepsName) {
    std::string actions = R"({"do": "timeout", "server": 1})";
    for (int i = 1; i <= 4; ++i)
        actions += R"(, {"do": "submit", "server": 1, "at": )" + std::to_string(100 * i) + R"(, "command": "set x )" +
                   std::to_string(i) + "\"}";
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [)" +
                            actions + R"(, {"at": 700, "do": "stop", "server": 2}]})")
             .value());
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    const scene::Sheet last = source_->frame(video, video.frames.size() - 1, look);
    std::set<raft::ServerId> labelled;
    for (const scene::Layer& layer : last.find(scene::Part::stage)->picture.layers) {
        for (const scene::Primitive& each : layer.primitives) {
            const auto* text = std::get_if<scene::Text>(&each.shape);
            if (text && text->text == "x=4" && each.id.server != 0)
                labelled.insert(each.id.server);
        }
    }
    EXPECT_EQ(labelled.size(), 5U);
}

TEST_F(StepsOfExports, AFigureKeepsTheVoteThatAStaleLogDoesNotGet) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 1},
            {"at": 110, "do": "submit", "server": 3, "command": "set x 1"}, {"at": 200, "do": "stop", "server": 3},
            {"at": 210, "do": "restart", "server": 1}, {"at": 220, "do": "timeout", "server": 1}], "ends": {"main": 80}})")
             .value());
    for (const char* words : {"S3 goes down", "gets no vote", "S2 times out, and wins"})
        EXPECT_TRUE(has(texts(StepsFor::figure), words)) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(StepsOfExports, APowerCutShowsTheClusterDownBeforeItRestarts) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, {"do": "stop", "server": 3},
            {"do": "restart", "server": 1}, {"do": "restart", "server": 2}, {"do": "restart", "server": 3}],
            "ends": {"main": 120}})")
             .value());
    EXPECT_LT(stepWith("S1, S2 and S3 crash.").moment.events, stepWith("S1, S2 and S3 restart.").moment.events);
    EXPECT_TRUE(has(texts(), "times out, and wins term 2")) << raft::listOf(texts(), "\n");
}

TEST_F(StepsOfExports, AFigureJoinsAnActionToItsOutcomeBeforeItDropsOne) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 2"},
            {"when": {"held": 1}, "do": "stop", "server": 3},
            {"at": 700, "do": "submit", "server": "leader", "command": "set y 7"},
            {"at": 900, "do": "restart", "server": 3}], "ends": {"main": 110}})")
             .value());
    EXPECT_LE(texts(StepsFor::figure).size(), 6U);
    for (const char* words : {"had not yet committed x=2", "earlier term", "x=2 and y=7 are committed", "S3 restarts"})
        EXPECT_TRUE(has(texts(StepsFor::figure), words)) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(StepsOfExports, ACrashThatLosesItsMessagesIsOneStep) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 140, "do": "heartbeat", "server": 3},
            {"do": "submit", "server": 3, "command": "set x 1"}, {"do": "drop", "from": 3, "to": 1},
            {"do": "drop", "from": 3, "to": 2}, {"do": "drop", "from": 3, "to": 1}, {"do": "drop", "from": 3, "to": 2},
            {"do": "stop", "server": 3}], "ends": {"main": 50}})")
             .value());
    EXPECT_TRUE(has(texts(), "S3 crashes, and its last messages to S1 and S2 are lost. It had not yet committed x=1."));
    EXPECT_FALSE(has(texts(), "dropped")) << raft::listOf(texts());
}

TEST_F(StepsOfExports, ACompareAndSetThatFailsIsTold) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set lock free"},
            {"at": 200, "do": "submit", "server": 3, "command": "cas lock free ann"},
            {"do": "submit", "server": 3, "command": "cas lock free bob"}], "ends": {"main": 60}})")
             .value());
    EXPECT_TRUE(has(texts(), "free ann” is committed. It succeeds, so lock is now “ann”.")) << raft::listOf(texts());
    EXPECT_TRUE(has(texts(), "but lock is “ann”."));
}

TEST_F(StepsOfExports, ARewordedCommitWaitsUntilItIsTrue) {
    raft::Scenario run = raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3},
            "actions": [{"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"}],
            "ends": {"main": 40}})")
                             .value();
    open(run);
    const raft::EventIndex commit = stepWith("x=1").moment.events;
    run.bookmarks = {{"main", commit, "Mine"}};
    open(raft::withStory(run, {true}));

    const scene::VideoScript video = gif();

    const auto isOnWay = [](const raft::Cluster& then) {
        return then.server(3).persistent.log.has(1) && !then.committed().has(1);
    };
    EXPECT_EQ(textsWhile(isOnWay), std::set<std::string>{"A client sends x=1 to S3."});
    const ExportedSteps listed = stepsOfVideo(*source_, settings_, always).value();
    const ExportedStep& mine = *std::ranges::find(listed, true, &ExportedStep::isCaption);
    EXPECT_EQ(mine.text, "A client sends x=1 to S3. Mine");
    EXPECT_EQ(mine.editableText(), "Mine");
    EXPECT_LT(video.from, commit);
    EXPECT_EQ(std::ranges::count(video.frames, true, &scene::VideoFrame::isSilent), 0);
}

TEST_F(StepsOfExports, ARetryAndASecondCopyAreTold) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 150, "do": "submit", "server": 3, "command": "set stock 8"},
            {"do": "drop", "message": "AppendEntries", "to": 1}, {"do": "drop", "message": "AppendEntries", "to": 2},
            {"at": 350, "do": "submit", "server": 3, "command": "set stock 7"},
            {"do": "duplicate", "message": "AppendEntries", "to": 1}], "ends": {"main": 70}})")
             .value());
    EXPECT_TRUE(has(texts(), "S3 has no answer from S1 and S2 yet, and sends stock=8 again.")) << raft::listOf(texts());
    EXPECT_EQ(arrowsOfStep("again").size(), 2U);
    EXPECT_EQ(arrowsOfStep("duplicated").size(), 2U);
    EXPECT_TRUE(has(texts(), "S1 has stored the first, so this one changes nothing."));
}

TEST_F(StepsOfExports, ALeaderThatHearsNoAnswersIsSeenToStall) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "cut", "from": 1, "to": 3, "oneWay": true},
            {"do": "cut", "from": 2, "to": 3, "oneWay": true},
            {"at": 200, "do": "submit", "server": 3, "command": "set x 2"}], "ends": {"main": 60}})")
             .value());
    EXPECT_TRUE(has(texts(), "Messages from S1 and S2 no longer get to S3."));
    EXPECT_TRUE(has(texts(), "A majority holds x=2, but too few answers reach S3."));
}

TEST_F(StepsOfExports, AFigureNamesTheActionsThatItHasNoPanelFor) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 2},
            {"at": 110, "do": "submit", "server": 3, "command": "set x 1"}, {"at": 200, "do": "restart", "server": 2},
            {"at": 400, "do": "stop", "server": 1}, {"at": 410, "do": "submit", "server": 3, "command": "set y 2"},
            {"at": 500, "do": "restart", "server": 1}], "ends": {"main": 120}})")
             .value());
    EXPECT_LE(texts(StepsFor::figure).size(), 8U) << "for seven actions";
    for (const char* words : {"S2 goes down", "S2 restarts", "S1 goes down", "y=2", "S1 restarts"})
        EXPECT_TRUE(has(texts(StepsFor::figure), words)) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(StepsOfExports, TheTitleNamesWhatWasDoneAndNoElectionThatFailedByChance) {
    for (int seed = 1; seed <= 8; ++seed) {
        open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 4, "seed": )" +
                                std::to_string(seed) + R"(}, "actions": [
                {"at": 900, "do": "partition", "groups": [[1, 2], [3, 4]]},
                {"do": "submit", "server": "leader", "command": "set x 1"}, {"at": 1600, "do": "healAll"}],
                "ends": {"main": 500}})")
                 .value());
        EXPECT_TRUE(source_->title().starts_with("Raft, step by step: a partition and")) << source_->title();
    }
}

TEST_F(StepsOfExports, ASlowDiskIsNamedWhenACommitWaitsForIt) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "disk", "server": 1, "state": "slow"},
            {"at": 120, "do": "submit", "server": 3, "command": "set x 1"}, {"at": 500, "do": "stop", "server": 2},
            {"at": 520, "do": "submit", "server": 3, "command": "set x 2"}, {"at": 900, "do": "restart", "server": 2}]})")
             .value());

    EXPECT_TRUE(stepWith("x=1 to S3, and it is committed").text.ends_with("without waiting for S1."))
        << raft::listOf(texts(), "\n");
    EXPECT_TRUE(stepWith("x=2 is committed").text.ends_with("needed the slow disk of S1."));
}

TEST_F(StepsOfExports, APausedLeaderStepsDownAndCatchesUp) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "pause", "server": 3},
            {"at": 900, "do": "submit", "server": "leader", "command": "set x 1"}, {"at": 1000, "do": "resume", "server": 3},
            {"at": 1200, "do": "expect", "server": 3, "commitIndex": 1}]})")
             .value());

    EXPECT_TRUE(has(texts(StepsFor::figure), "S3 hears of term 2, and steps down. It catches up"))
        << raft::listOf(texts(), "\n");
    EXPECT_TRUE(texts(StepsFor::figure).back().ends_with("catches up on x=1."));
}

TEST_F(StepsOfExports, TheLastMessageOfACrashedLeaderIsNeitherAStepNorDrawnAsLost) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 4}, {"do": "stop", "server": 5},
            {"do": "submit", "server": 3, "command": "set x 1"}, {"at": 200, "do": "heartbeat", "server": 3},
            {"do": "stop", "server": 3}, {"do": "restart", "server": 4}, {"do": "restart", "server": 5},
            {"do": "timeout", "server": 5}], "ends": {"main": 120}})")
             .value());

    EXPECT_FALSE(has(texts(), "its own term is higher"));
    EXPECT_EQ(std::ranges::count(arrowsOfStep("S3 goes down"), true, &scene::FigureArrow::isLost), 0);
    const auto isDenial = [](const scene::FigureArrow& each) { return each.message.message->isDenial(); };
    EXPECT_EQ(std::ranges::count_if(arrowsOfStep("gets no vote from S1 and S2"), isDenial), 2);
}

TEST_F(StepsOfExports, AChangeOfMembersIsToldByWhatChanges) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"do": "setOptions", "jointConsensus": true},
            {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
            {"at": 400, "do": "changeConfiguration", "voters": [1, 3, 4], "method": "joint"}]})")
             .value());

    EXPECT_FALSE(has(texts(), "change the voters to")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(StepsFor::figure), "S4 joins as a learner"));
    EXPECT_TRUE(has(texts(StepsFor::figure), "replace the voter S2 with S4"));
}

TEST_F(StepsOfExports, APanelOfSeveralActionsSaysNothingThatIsOver) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set lock podA"},
            {"at": 200, "do": "stop", "server": 4}, {"do": "stop", "server": 5},
            {"at": 220, "do": "submit", "server": 3, "command": "set lock podB"}, {"at": 300, "do": "pause", "server": 1},
            {"at": 320, "do": "submit", "server": 3, "command": "set lock podC"}, {"at": 400, "do": "resume", "server": 1},
            {"at": 600, "do": "restart", "server": 4}, {"do": "restart", "server": 5}], "ends": {"main": 220}})")
             .value());

    for (const std::string& text : texts(StepsFor::figure)) {
        EXPECT_FALSE(has({text}, "still reaches a majority") && has({text}, "S1 is paused")) << text;
        EXPECT_FALSE(has({text}, "They lack") && has({text}, "have caught up")) << text;
    }
    EXPECT_TRUE(has(texts(StepsFor::figure), "S4 and S5 go down"));
}

TEST_F(StepsOfExports, SlidesOfWideEntriesAreInRowsWithTheSidesTogether) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set seats 40"},
            {"at": 200, "do": "partition", "groups": [[2]]}, {"do": "submit", "server": 3, "command": "set seats 39"}],
            "ends": {"main": 50}})")
             .value());
    const scene::SheetLook look = source_->look({960, 540}, {scene::Part::stage});

    EXPECT_TRUE(look.options.hasRows());
    EXPECT_EQ(look.options.rowOrder, (std::vector<raft::ServerId>{1, 3, 2}));
}

TEST_F(StepsOfExports, AFigureSpellsOutTheCommandsOfNarrowEntries) {
    raft::Scenario run = raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3},
            "actions": [{"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set partitions 1"},
            {"at": 150, "do": "stop", "server": 1}, {"do": "submit", "server": 3, "command": "set partitions 2"},
            {"do": "submit", "server": 3, "command": "set partitions 3"}, {"do": "submit", "server": 3, "command": "set partitions 4"},
            {"do": "submit", "server": 3, "command": "set partitions 5"}, {"at": 400, "do": "restart", "server": 1}],
            "ends": {"main": 120}})")
                             .value();
    settings_.paper = QSizeF(kPage, 0);
    open(run);
    const Texts written = wordsOfFigure();

    EXPECT_GT(std::ranges::count(written, "…=1"), 0);
    EXPECT_TRUE(has(written, "only a part of these commands: partitions=1, partitions=2"));
}

TEST_F(StepsOfExports, AFigureOfAReadHasRoomForTheValues) {
    settings_.paper = QSizeF(kPage, 0);
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
        {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set stock 10"},
        {"at": 250, "do": "stop", "server": 1}, {"at": 300, "do": "read", "server": 2, "key": "stock", "mode": "local"}],
        "ends": {"main": 60}})")
             .value());
    const PictureLayout layout = layoutOf(*source_, settings_, *formatOf("a.svg"), {source_->moment(1)}, false);
    const scene::Sheet figure = panelsOf(*source_, settings_, layout, always).value();
    const auto isValue = [](const scene::Primitive& each) {
        const auto* text = std::get_if<scene::Text>(&each.shape);
        return text && text->text == "stock=10" && text->font.weight == scene::Weight::semiBold;
    };
    EXPECT_TRUE(std::ranges::any_of(figure.parts.front().picture.layers.front().primitives, isValue));
}

TEST_F(StepsOfExports, TheEndOfAJointPhaseIsToldOnce) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"servers": 3, "options": {"jointConsensus": true}}, "actions": [{"do": "timeout", "server": 3},
            {"at": 100, "do": "submit", "server": 3, "command": "set x 1"}, {"at": 150, "do": "stop", "server": 2},
            {"at": 200, "do": "removeServer", "server": 2}], "ends": {"main": 80}})")
             .value());

    const auto isEnd = [](const scene::SheetText& each) { return has({each.main}, "appends the new one."); };
    EXPECT_TRUE(has(texts(), "An old and a new majority commit the joint configuration"));
    EXPECT_FALSE(has(texts(), "S2 is stopped")) << "it is removed";
    EXPECT_EQ(std::ranges::count_if(gif().texts, isEnd), 1);

    settings_.videoContent = VideoContent::story;
    settings_.length = 22;
    open(run_);
    EXPECT_TRUE(has(textsOfGif(), "The change is committed")) << "that stays if time is short";
}

TEST_F(StepsOfExports, FaultsOfTwoKindsGetATitleThatNamesBoth) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 1},
            {"at": 200, "do": "partition", "groups": [[3]]}, {"at": 900, "do": "healAll"}]})")
             .value());
    EXPECT_EQ(source_->title(), "Raft, step by step: a stopped server and a partition");
}

TEST_F(StepsOfExports, AStillShowsWhatAClientIsTold) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 2, "command": "set x 1"},
            {"at": 110, "do": "submit", "server": 3, "command": "set x 2"},
            {"at": 200, "do": "submit", "server": 3, "command": "get x"}], "ends": {"main": 50}})")
             .value());
    for (const auto& [step, answer] : {std::pair("does not lead", "answer: ask S3"), {"reads x=2", "answer: 2"}}) {
        const scene::Sheet sheet =
            source_->picture(stepWith(step).moment, source_->look({960, 540}, {scene::Part::stage}), true);
        EXPECT_NE(scene::svg(sheet, {}).find(answer), std::string::npos) << answer;
    }
    EXPECT_FALSE(has(texts(), "“get x” to S3, and it is committed"));
}

TEST_F(StepsOfExports, AVoteThatWasSplitByHandHasItsStep) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "stop", "server": 3}, {"do": "timeout", "server": 1}, {"do": "timeout", "server": 2}],
            "ends": {"main": 90}})")
             .value());
    EXPECT_TRUE(has(texts(StepsFor::figure), "split")) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(StepsOfExports, ALostDiskHasItsOwnStepAndUnmakesNoElection) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 2},
            {"at": 110, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "disk", "server": 1, "state": "lost"}, {"do": "stop", "server": 3},
            {"do": "restart", "server": 2}, {"do": "restart", "server": 1}, {"do": "timeout", "server": 1}]})")
             .value());
    source_->go(source_->moment(200));
    EXPECT_LT(stepWith("loses all").moment.events, stepWith("S3 goes down").moment.events);
    std::string story;
    for (const raft::StoryStep& step : raft::storyOf(source_->timeline(), raft::kMainBranch, 0, 200))
        story += step.text.english() + "\n";
    EXPECT_EQ(story.find("Nobody has won term 1"), std::string::npos) << story;
    EXPECT_NE(story.find("x=1 was committed, but"), std::string::npos) << story;
}

TEST_F(StepsOfExports, ACrashShowsTheEntriesThatAreUnderWay) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 102, "do": "stop", "server": 3}]})")
             .value());
    EXPECT_EQ(arrowsOfStep("S3 crashes").size(), 2U);
}

TEST_F(StepsOfExports, SeveralDropsAreOneStepWithAllTheirArrows) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5, "seed": 3}, "actions": [
            {"do": "timeout", "server": 2}, {"at": 200, "do": "submit", "server": 2, "command": "set x 1"},
            {"at": 201, "do": "drop", "to": 1}, {"do": "drop", "to": 3}, {"do": "drop", "to": 4},
            {"at": 202, "do": "stop", "server": 2}, {"at": 1000, "do": "submit", "server": "leader", "command": "set x 2"},
            {"at": 1200, "do": "restart", "server": 2}], "ends": {"main": 300}})")
             .value());
    EXPECT_EQ(stepWith("dropped").text, "The messages from S2 to S1, S3 and S4 are dropped. They carry x=1.");
    EXPECT_EQ(std::ranges::count_if(arrowsOfStep("dropped"), &scene::FigureArrow::isLost), 3);
    EXPECT_FALSE(has(texts(), "already has"));
    EXPECT_TRUE(has(texts(StepsFor::figure), "wins term 2"));
}

TEST_F(StepsOfExports, AFailedElectionPlaysUnderItsOwnText) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 3}, "actions": [
            {"do": "timeout", "server": 2}, {"at": 400, "do": "cut", "from": 2, "to": 3},
            {"at": 420, "do": "submit", "server": 2, "command": "set x 2"}], "ends": {"main": 130}})")
             .value());
    ASSERT_TRUE(has(texts(), "gets no vote"));
    const scene::VideoScript video = gif();
    for (const scene::VideoFrame& frame : video.frames) {
        const bool campaigns =
            source_->timeline().history().stateAfter(frame.events).server(3).role == raft::Role::candidate;
        ASSERT_FALSE(campaigns && video.texts[frame.text - 1].main.starts_with("A client sends"));
    }
}

TEST_F(StepsOfExports, AVideoExplainsItsEntriesAndNamesALostCommand) {
    open(staleLeader());
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    const auto repaired =
        std::ranges::find(video.frames, stepWith("caught up").moment.events, &scene::VideoFrame::events);
    ASSERT_NE(repaired, video.frames.end());
    const std::string shown =
        scene::svg(source_->frame(video, static_cast<std::size_t>(repaired - video.frames.begin()), look), {});
    for (const char* words : {">not committed<", ">was x=2<"})
        EXPECT_NE(shown.find(words), std::string::npos) << words;
}

TEST_F(StepsOfExports, AVideoPassesOverAnUntickedStep) {
    open(staleLeader());
    const raft::Moment commit = stepWith("x=3").moment;
    const auto framesBeforeCommit = [&] {
        return std::ranges::count_if(gif().frames, [&](const scene::VideoFrame& each) {
            return each.events < commit.events && each.events + 8 > commit.events;
        });
    };
    ASSERT_GT(framesBeforeCommit(), 6);
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), commit, false);
    open(raft::withStory(staleLeader(), choice));
    EXPECT_LE(framesBeforeCommit(), 3);
}

static raft::Scenario twoCrashes() {
    return raft::readScenario(
               R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 342, "do": "stop", "server": 1}, {"at": 401, "do": "stop", "server": 2},
        {"at": 486, "do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 743, "do": "restart", "server": 1}, {"at": 869, "do": "restart", "server": 2}], "ends": {"main": 90}})")
        .value();
}

TEST_F(StepsOfExports, AVideoOpensBeforeTheFirstOfSeveralCrashes) {
    open(twoCrashes());
    EXPECT_FALSE(source_->timeline().history().stateAfter(gif().frames.front().events).findHost(1)->stopped);
}

TEST_F(StepsOfExports, CrashesOfOneStepAreSeenTogether) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 300, "do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 500, "do": "stop", "server": 1}, {"at": 600, "do": "stop", "server": 2}], "ends": {"main": 60}})")
             .value());
    const auto hasOnlyFirst = [](const raft::Cluster& then) {
        return then.findHost(1)->stopped && !then.findHost(2)->stopped;
    };
    EXPECT_EQ(textsWhile(hasOnlyFirst), std::set<std::string>());
}

TEST_F(StepsOfExports, AnUntickedActionIsNotSeenUnderTheTextBeforeIt) {
    open(twoCrashes());
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("S2 restarts").moment, false);
    open(raft::withStory(twoCrashes(), choice));
    const auto isBack = [](const raft::Cluster& then) { return !then.findHost(2)->stopped && then.committed().has(1); };
    const std::set<std::string> shown = textsWhile(isBack);
    EXPECT_FALSE(shown.empty() || shown.contains("x=1 is committed."));
}

TEST_F(StepsOfExports, ARefusedAppendIsNotSeenUnderTheTextOfAnElection) {
    // In less time, the video passes over the refusal.
    settings_.videoContent = VideoContent::story;
    settings_.length = 50;
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 427, "do": "stop", "server": 1}, {"at": 427, "do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 644, "do": "stop", "server": 3}, {"at": 713, "do": "restart", "server": 1},
        {"at": 713, "do": "timeout", "server": 1}], "ends": {"main": 89}})")
             .value());
    const auto hasRefusal = [](const raft::Cluster& then) {
        return std::ranges::any_of(then.inFlight(), [](const raft::InFlight& each) {
            return each.message->kind() == raft::MessageKind::appendEntriesReply && each.message->isDenial();
        });
    };
    EXPECT_EQ(textsWhile(hasRefusal),
              std::set<std::string>{"The log of S1 does not match, so S2 tries an earlier index."});
}

TEST_F(StepsOfExports, EachServerThatGivesUpAnEntryHasItsArrow) {
    open(staleLeader());
    std::set<raft::ServerId> receivers;
    for (const scene::FigureArrow& arrow : arrowsOfStep("because of a conflict"))
        receivers.insert(arrow.message.message->to);
    EXPECT_EQ(receivers, (std::set<raft::ServerId>{1, 2}));
}

/// S3 is cut off, and S1 has committed in its place when this action comes.
static raft::Scenario lateAtOldLeader(const std::string& action) {
    return raft::readScenario(
               R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 376, "do": "submit", "server": "leader", "command": "set x 1"}, {"at": 540, "do": "partition", "groups": [[3]]},
        {"at": 815, "do": "submit", "server": "leader", "command": "set x 2"}, {"at": 1126, "server": 3, )" +
               action + R"(}, {"at": 1281, "do": "healAll"}], "ends": {"main": 171}})")
        .value();
}

TEST_F(StepsOfExports, AWriteToALeaderThatIsAlreadyReplacedIsToldUntilItIsGivenUp) {
    open(lateAtOldLeader(R"("do": "submit", "command": "set x 3")"));
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "A client sends x=3 to S3. S3 can never commit that")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "deletes x=3 because of a conflict")) << raft::listOf(told, "\n");
    }
}

TEST_F(StepsOfExports, NoTextOfAVideoBeginsWithAPronoun) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(200); ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        for (const scene::VideoScript video = gif(); const scene::SheetText& text : video.texts)
            EXPECT_FALSE(text.whole().starts_with("It ")) << "seed " << seed << ": " << text.main;
    }
}

TEST_F(StepsOfExports, AReadThroughTheLogIsSaidToWaitRatherThanBeStale) {
    open(lateAtOldLeader(R"("do": "read", "key": "x", "mode": "log")"));
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "through the log. S3 cannot commit that read")) << raft::listOf(told, "\n");
}

TEST_F(StepsOfExports, ASplitVoteBeginsInOneStepAndEndsByRandomTimeouts) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5, "seed": 0}, "actions": [
        {"at": 252.75, "do": "submit", "server": "leader", "command": "set x 1"}, {"at": 401.396, "do": "stop", "server": 3},
        {"at": 580.962, "do": "timeout", "server": 2}, {"at": 580.962, "do": "timeout", "server": 5}], "ends": {"main": 114}})")
             .value());
    EXPECT_TRUE(has(texts(StepsFor::figure), "Random timeouts have broken the tie."));
    std::set<raft::ServerId> senders;
    for (const scene::FigureArrow& arrow : arrowsOfStep("S2 and S5 time out together"))
        senders.insert(arrow.message.message->from);
    EXPECT_EQ(senders, (std::set<raft::ServerId>{2, 5}));
}

TEST_F(StepsOfExports, ALeaderThatHasHandedOverIsShutDownAndNotCrashed) {
    const auto stoppedAt = [this](const std::string& time) {
        open(raft::readScenario(
                 R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
            {"at": 500, "do": "setOptions", "leadershipTransfer": true}, {"at": 500, "do": "transfer", "to": 1},
            {"do": "stop", "server": 3, "at": )" +
                 time + R"(}], "ends": {"main": 70}})")
                 .value());
        return texts();
    };
    EXPECT_TRUE(has(stoppedAt("600"), "S3 is shut down."));
    EXPECT_TRUE(has(texts(StepsFor::figure), "to start an election at once"));
    EXPECT_TRUE(has(stoppedAt("501"), "S3 goes down")) << "it still leads then";
}

TEST_F(StepsOfExports, AVideoTellsATimeoutOnce) {
    open(staleLeader());
    ASSERT_TRUE(has(texts(), "times out, and wins"));
    EXPECT_FALSE(has(textsOfGif(), "times out, and wins"));
}

TEST_F(StepsOfExports, AVideoAboutCheckQuorumKeepsTheSteppingDown) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 400, "do": "setOptions", "checkQuorum": true}, {"at": 650, "do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 900, "do": "partition", "groups": [[3]]}, {"at": 1600, "do": "submit", "server": "leader", "command": "set x 2"},
        {"at": 1850, "do": "healAll"}], "ends": {"main": 230}})")
             .value());
    EXPECT_TRUE(has(textsOfGif(), "has not heard from a majority")) << raft::listOf(textsOfGif(), "\n");
}

static raft::Scenario replacedLeader() {
    return raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"servers": 3, "seed": 0, "options": {"jointConsensus": true}}, "actions": [
        {"at": 296, "do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 1433, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"},
        {"at": 1887, "do": "removeServer", "server": 3}, {"at": 2324, "do": "stop", "server": 3},
        {"at": 2482, "do": "submit", "server": "leader", "command": "set x 2"}], "ends": {"main": 329}})")
        .value();
}

TEST_F(StepsOfExports, AFigureSaysWhoVotesInEachConfiguration) {
    settings_.paper = QSizeF(kPage, 0);
    settings_.hasLegend = true;
    open(replacedLeader());
    const std::string written = raft::listOf(wordsOfFigure(), " ");
    for (const char* part :
         {"Entry 2: S4 without a vote.", "Entry 6: the voters are S1, S2 and S4.", "S3 is shut down."})
        EXPECT_NE(written.find(part), std::string::npos) << written;
}

TEST_F(StepsOfExports, UntickingAStepDoesNotMakeAVideoLonger) {
    open(replacedLeader());
    const std::size_t before = gif().frames.size();
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("S1, S2, S3 and S4 are the voters").moment, false);
    open(raft::withStory(replacedLeader(), choice));
    EXPECT_LE(gif().frames.size(), before + 1);
}

TEST_F(StepsOfExports, ALeaderIsDeposedUnderATextThatNamesTheCandidate) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 356, "do": "partition", "groups": [[2]]}, {"at": 488, "do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 928, "do": "healAll"}, {"at": 1264, "do": "submit", "server": "leader", "command": "set x 2"}], "ends": {"main": 133}})")
             .value());
    const auto isJustDeposed = [](const raft::Cluster& then) {
        return then.server(3).persistent.currentTerm == 4 && then.server(2).persistent.currentTerm == 4 &&
               then.server(2).votesDenied.empty();
    };
    EXPECT_EQ(textsWhile(isJustDeposed), std::set<std::string>{"S3 hears of term 4 from S2, and steps down."});
    EXPECT_TRUE(has(texts(), "In the end, S1 wins term 6."));
}

TEST_F(StepsOfExports, AnElectionThatIsUnderWayAtACommandIsToldFirst) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5, "seed": 0}, "actions": [
        {"at": 255.89, "do": "submit", "server": "leader", "command": "set x 1"}, {"at": 403.236, "do": "cut", "from": 3, "to": 4},
        {"at": 650.273, "do": "submit", "server": "leader", "command": "set x 2"}, {"at": 959.745, "do": "healAll"}],
        "ends": {"main": 209}})")
             .value());
    for (const Texts& told : {texts(), textsOfGif()}) {
        EXPECT_TRUE(has(told, "S4 hears from no leader")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "S4 hears of term 3 from S2, and steps down.")) << raft::listOf(told, "\n");
    }
}

TEST_F(StepsOfExports, AFigureThatOpensOnACrashSaysWhoHasLed) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 334.485, "do": "submit", "server": "leader", "command": "set x 1"}, {"at": 348.568, "do": "stop", "server": 3},
        {"at": 642, "do": "submit", "server": "leader", "command": "set x 2"}, {"at": 859, "do": "restart", "server": 3}],
        "ends": {"main": 87}})")
             .value());
    EXPECT_TRUE(texts(StepsFor::figure).front().starts_with("S3 wins term 1. A client sends x=1 to S3. S3 crashes."));
}

TEST_F(StepsOfExports, ADiskThatForgetsACommittedEntryNamesItAndGivesTheTitle) {
    open(raft::readScenario(
             R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
        {"at": 361, "do": "partition", "groups": [[1]]}, {"do": "submit", "server": "leader", "command": "set x 1"},
        {"at": 486, "do": "stop", "server": 2, "lostEntries": 1}, {"do": "stop", "server": 3}, {"do": "healAll"},
        {"do": "restart", "server": 2}], "ends": {"main": 59}})")
             .value());
    EXPECT_EQ(source_->title(), "When a disk forgets what it has written");
    EXPECT_TRUE(has(texts(), "loses x=1, which it had reported as stored")) << raft::listOf(texts(), "\n");
}

TEST_F(StepsOfExports, AFigureHasEachSideOfAPartitionInOnePiece) {
    settings_.paper = QSizeF(kPage, 0);
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "partition", "groups": [[3, 4], [1, 2, 5]]},
            {"at": 110, "do": "submit", "server": 3, "command": "set x 1"}]})")
             .value());
    const PictureLayout layout = layoutOf(*source_, settings_, *formatOf("a.svg"), {source_->moment(1)}, false);
    ASSERT_TRUE(panelsOf(*source_, settings_, layout, always));
    std::vector<raft::ServerId> rows;
    for (const scene::ServerFact& each : scene::factsOf(source_->maker().frame()).servers)
        rows.push_back(each.id);
    EXPECT_EQ(rows, (std::vector<raft::ServerId>{1, 2, 5, 3, 4}));
}

TEST_F(StepsOfExports, ARefusedChangeGivesWayToThoseThatHappen) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"servers": 4, "options": {"jointConsensus": true}}, "actions": [{"do": "timeout", "server": 3},
            {"at": 200, "do": "changeConfiguration", "voters": [1, 2, 3, 4, 5], "learners": [], "method": "joint"},
            {"at": 205, "do": "removeServer", "server": 3},
            {"at": 900, "do": "removeServer", "server": 3}], "ends": {"main": 400}})")
             .value());
    EXPECT_TRUE(std::ranges::any_of(listedSteps(*source_, always).value(), [](const ExportedStep& each) {
        return each.text.find("refuses the change") != std::string::npos;
    }));
    for (const char* change : {"S1, S2, S3, S4 and S5 are the voters.", "S3 is no longer a voter"})
        EXPECT_TRUE(has(texts(StepsFor::figure), change)) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(StepsOfExports, ARunThatWasPausedTooSoonGoesOnToItsOutcome) {
    raft::Scenario paused = staleLeader();
    paused.ends.clear();
    settings_.endsOnOutcome = true;
    open(paused);
    EXPECT_NE(texts().back().find("caught up"), std::string::npos) << texts().back();

    settings_.to = ExportPlace{std::nullopt, 2'000'000};
    open(paused);
    EXPECT_FALSE(has(texts(), "caught up"));
}

TEST_F(StepsOfExports, AFigureOfTwoChangesOfMembersShowsBoth) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"servers": 4, "options": {"jointConsensus": true}}, "actions": [{"do": "timeout", "server": 3},
            {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "changeConfiguration", "voters": [1, 2, 3, 4, 5], "learners": [], "method": "joint"},
            {"at": 900, "do": "removeServer", "server": 3}], "ends": {"main": 400}})")
             .value());
    for (const char* words : {"add S5", "Once S5 has caught up", "makes it a voter", "S3 begins a joint", "remove S3",
                              "S1, S2, S4 and S5 are the voters", "steps down", "wins term 2"})
        EXPECT_TRUE(has(texts(StepsFor::figure), words)) << words;
}

} // namespace raftarium
