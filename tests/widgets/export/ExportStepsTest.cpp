// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportSteps.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/story/StoryBook.h"
#include "tests/Sizes.h"
#include "tests/widgets/export/RandomScene.h"
#include "widgets/export/ExportOptions.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/export/dialog/ExportPresets.h"
#include "widgets/scene/sheet/Svg.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"

#include <gtest/gtest.h>

// The one list of steps that all exports of a run use.

namespace raftarium {

class StepsOfExports : public testing::Test {
protected:
    using Texts = std::vector<std::string>;

    static bool always(double /*share*/) { return true; }

    static raft::Scenario staleLeader() {
        return raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5, "seed": 7},
            "actions": [{"do": "timeout", "server": 2}, {"at": 300, "do": "partition", "groups": [[1, 2], [3, 4, 5]]},
                        {"at": 320, "do": "submit", "server": 2, "command": "set x 2"},
                        {"at": 1500, "do": "submit", "server": "leader", "command": "set x 3"}, {"at": 2000, "do": "healAll"}],
            "ends": {"main": 700}})")
            .value();
    }

    void open(raft::Scenario scenario) {
        run_ = std::move(scenario);
        source_ = ExportSource::make(run_, settings_, always).value();
    }
    ExportedSteps steps(StepsFor use = StepsFor::slides) { return exportedSteps(*source_, always, use).value(); }
    Texts texts(StepsFor use = StepsFor::slides) {
        Texts all;
        for (const ExportedStep& step : steps(use))
            all.push_back(step.text);
        return all;
    }
    scene::VideoScript gif() { return videoOf(*source_, settings_, *formatOf("a.gif"), always).value(); }
    Texts textsOfGif() {
        Texts all;
        for (const scene::ScriptStep& step : gif().steps)
            all.push_back(step.text.main);
        return all;
    }
    Texts textsOfPage() {
        Texts all;
        for (const scene::PageSettings page = pageSettings(*source_, settings_, always).value();
             const auto& [events, text] : page.steps)
            all.push_back(text);
        return all;
    }
    ExportedStep stepWith(const char* words) {
        const ExportedSteps all = steps();
        const auto found = std::ranges::find_if(
            all, [words](const ExportedStep& each) { return each.text.find(words) != std::string::npos; });
        EXPECT_NE(found, all.end()) << words;
        return found == all.end() ? all.front() : *found;
    }
    std::vector<scene::FigureArrow> arrowsOfStep(const char* words) {
        static_cast<void>(
            source_->picture(stepWith(words).moment, source_->look({960, 540}, {scene::Part::stage}), true));
        return source_->maker().frame().arrows.value();
    }
    static bool has(const Texts& all, const std::string& words) {
        return std::ranges::any_of(all, [&](const std::string& each) { return each.find(words) != std::string::npos; });
    }

    raft::Scenario run_;
    ExportSettings settings_;
    std::unique_ptr<ExportSource> source_;
};

TEST_F(StepsOfExports, FiveActionsGiveShortExportsThatEndOnTheOutcome) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(200); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        open(tests::randomScene(seed));
        const ExportedSteps all = listedSteps(*source_, always).value();
        const ExportedSteps panels = steps(StepsFor::figure);

        EXPECT_LE(steps().size(), 9U) << "and a title";
        EXPECT_LE(gif().frames.size(), 40U * 12 + 1);
        EXPECT_TRUE(panels.size() >= 3 && panels.size() <= 6) << panels.size();
        EXPECT_TRUE(std::ranges::any_of(panels, &ExportedStep::isTurn));
        EXPECT_EQ(steps().back().text, all.back().text);
        EXPECT_GE(gif().to, all[all.size() - 2].moment.events) << "the outcome, or how things stand after it";
    }
}

TEST_F(StepsOfExports, NoExportEndsBeforeTheLastActionOrHidesANewLeader) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(200); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        const raft::BranchHistory& history = source_->timeline().history();
        const auto check = [&history](const char* what, const std::vector<scene::ScriptStep>& told) {
            std::string all = what;
            for (const scene::ScriptStep& step : told)
                all += "\n" + step.text.main;
            EXPECT_GT(told.back().events, history.actions().back().event) << all;
            for (std::size_t i = 1; i < told.size(); ++i) {
                const auto won = history.previous(told[i].events, {raft::mark::kLeader});
                if (!won || *won < told[i - 1].events)
                    continue;
                const std::string name = history.end().nameOf(history.record(*won).server);
                EXPECT_NE(told[i].text.main.find(name), std::string::npos) << "step " << i << " of the " << all;
            }
        };
        for (const StepsFor use : {StepsFor::slides, StepsFor::figure}) {
            std::vector<scene::ScriptStep> told;
            for (const ExportedStep& step : steps(use))
                told.push_back({step.moment.events, {step.text}});
            check(use == StepsFor::slides ? "slides" : "figure", told);
        }
        const scene::VideoScript video = gif();
        check("video", video.steps);
        EXPECT_EQ(std::ranges::count(video.frames, true, &scene::VideoFrame::isSilent), 0)
            << raft::listOf(textsOfGif(), "\n");
    }
}

TEST_F(StepsOfExports, RewordingAPanelKeepsTheOthers) {
    const auto moments = [this] {
        std::vector<raft::Moment> all;
        for (const ExportedStep& step : steps(StepsFor::figure))
            all.push_back(step.moment);
        return all;
    };
    for (std::uint32_t seed = 1; seed <= tests::runsHere(100); ++seed) {
        open(tests::randomScene(seed));
        const std::vector<raft::Moment> before = moments();
        raft::Scenario captioned = run_;
        captioned.bookmarks = {{"main", before[seed % before.size()].events, "Reworded"}};
        open(raft::withStory(captioned, {true}));
        EXPECT_EQ(moments(), before) << "seed " << seed;
    }
}

TEST_F(StepsOfExports, RewordingAStepWithoutAPanelTakesNoneAway) {
    open(staleLeader());
    const Texts before = texts(StepsFor::figure);
    raft::Scenario captioned = staleLeader();
    captioned.bookmarks = {{"main", steps().front().moment.events, "Reworded"}};
    open(raft::withStory(captioned, {true}));
    EXPECT_EQ(texts(StepsFor::figure).size(), before.size() + 1);
}

TEST_F(StepsOfExports, HowThingsStandHasNoArrows) {
    for (std::uint32_t seed = 1; seed <= 20; ++seed) {
        open(tests::randomScene(seed));
        if (const ExportedStep last = steps().back(); last.isStanding) {
            static_cast<void>(source_->picture(last.moment, source_->look({960, 540}, {scene::Part::stage}), true));
            EXPECT_TRUE(source_->maker().frame().arrows.value().empty()) << "seed " << seed;
        }
    }
}

TEST_F(StepsOfExports, ACutLinkThatCausesManyElectionsIsToldUntilItHeals) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 9},
        "actions": [{"do": "timeout", "server": 1}, {"at": 400, "do": "cut", "from": 1, "to": 3},
                    {"at": 1200, "do": "submit", "server": "leader", "command": "set y 5"},
                    {"at": 2000, "do": "heal", "from": 1, "to": 3}], "ends": {"main": 240}})")
             .value());
    EXPECT_EQ(source_->title(), "One cut link causes election after election");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "is healed")) << raft::listOf(told, "\n");
}

TEST_F(StepsOfExports, AShorterVideoKeepsTheCausesOfWhatItTells) {
    settings_.videoContent = VideoContent::story;
    for (const double seconds : {24, 28, 32}) {
        settings_.length = seconds;
        open(staleLeader());
        const Texts told = textsOfGif();
        SCOPED_TRACE(raft::listOf(told, "\n"));

        EXPECT_LT(told.size(), steps().size());
        EXPECT_TRUE(has(told, "caught up"));
        EXPECT_TRUE(has(told, "network splits"));
        EXPECT_TRUE(has(told, "network heals"));
        EXPECT_TRUE(!has(told, "x=2 is lost") || has(told, "sends x=2"));
    }
}

TEST_F(StepsOfExports, AVideoShowsTheClusterBeforeItsFirstAction) {
    open(staleLeader());
    const scene::VideoScript video = gif();
    const raft::Cluster first = source_->timeline().history().stateAfter(video.frames.front().events);
    EXPECT_EQ(first.leader(), 2U);
    EXPECT_FALSE(first.network().hasCuts());
}

TEST_F(StepsOfExports, AVideoLeavesOutDetailsBeforeItLeavesOutALoss) {
    open(staleLeader());
    EXPECT_TRUE(has(texts(), "does not hold x=2"));
    EXPECT_FALSE(has(textsOfGif(), "does not hold x=2"));
    EXPECT_TRUE(has(textsOfGif(), "x=2 is lost"));
}

TEST_F(StepsOfExports, AnElectionAndACommandMoveUnderTheirOwnTexts) {
    open(staleLeader());
    const scene::VideoScript video = gif();
    std::set<std::string> duringElection;
    std::set<std::string> duringCommand;
    for (const scene::VideoFrame& frame : video.frames) {
        const raft::Cluster then = source_->timeline().history().stateAfter(frame.events);
        const raft::ServerId leader = then.leader();
        const std::string text = frame.isSilent ? "" : video.texts[frame.text - 1].main;
        if (leader == 2 && then.server(4).persistent.currentTerm > 1)
            duringElection.insert(text);
        if (leader > 2 && then.server(leader).persistent.log.lastIndex() > then.server(leader).commitIndex)
            duringCommand.insert(text);
    }
    EXPECT_EQ(duringElection, std::set<std::string>{"An election begins."});
    const std::string leader = raft::number(source_->timeline().history().end().leader());
    EXPECT_EQ(duringCommand, std::set<std::string>{"A client sends x=3 to S" + leader + "."})
        << "it is not committed yet";
    EXPECT_FALSE(has(textsOfGif(), "An election begins")) << "it is no step of the list";
}

TEST_F(StepsOfExports, ALeaderStepsDownUnderAText) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "partition", "groups": [[1], [2, 3]]}, {"at": 900, "do": "healAll"}], "ends": {"main": 170}})")
             .value());
    ASSERT_TRUE(has(texts(), "steps down"));
    EXPECT_TRUE(std::ranges::none_of(gif().frames, &scene::VideoFrame::isSilent));
}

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
    for (const char* words : {"S3 crashes", "gets no vote", "S2 wins"})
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
    EXPECT_EQ(source_->title(), "What is committed survives a leader's crash");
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
    EXPECT_EQ(source_->title(), "A leader crashes before it has committed");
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
    EXPECT_TRUE(has(texts(), "free ann” is committed. It succeeds.")) << raft::listOf(texts());
    EXPECT_TRUE(has(texts(), "changes nothing, because lock is ann by then."));
}

TEST_F(StepsOfExports, ARewordedFirstStepStaysWhileItsCommandTravels) {
    raft::Scenario run = raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3},
            "actions": [{"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"}],
            "ends": {"main": 40}})")
                             .value();
    open(run);
    const raft::EventIndex commit = stepWith("x=1").moment.events;
    const scene::ScriptPlan plan{.to = commit, .title = "T", .steps = {{commit, {"Mine"}, 0, "Mine"}}, .adds = {}};
    source_->timeline().editor().setBookmark({raft::kMainBranch, commit, "Mine"});

    const scene::VideoScript video = scene::scriptOf(source_->timeline(), plan, pictureWords());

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
    EXPECT_TRUE(has(texts(), "S3 has no answer from S1 and S2, and sends stock=8 again.")) << raft::listOf(texts());
    EXPECT_EQ(arrowsOfStep("again").size(), 2U);
    EXPECT_EQ(arrowsOfStep("duplicated").size(), 2U);
    EXPECT_TRUE(has(texts(), "Both copies have reached S1."));
}

TEST_F(StepsOfExports, ALeaderThatHearsNoAnswersIsSeenToStall) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "cut", "from": 1, "to": 3, "oneWay": true},
            {"do": "cut", "from": 2, "to": 3, "oneWay": true},
            {"at": 200, "do": "submit", "server": 3, "command": "set x 2"}], "ends": {"main": 60}})")
             .value());
    EXPECT_TRUE(has(texts(), "Messages from S1 and S2 no longer get to S3."));
    EXPECT_TRUE(has(texts(), "A majority holds x=2, but their answers do not reach S3."));
}

TEST_F(StepsOfExports, AFigureNamesTheActionsThatItHasNoPanelFor) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 2},
            {"at": 110, "do": "submit", "server": 3, "command": "set x 1"}, {"at": 200, "do": "restart", "server": 2},
            {"at": 400, "do": "stop", "server": 1}, {"at": 410, "do": "submit", "server": 3, "command": "set y 2"},
            {"at": 500, "do": "restart", "server": 1}], "ends": {"main": 120}})")
             .value());
    EXPECT_LE(texts(StepsFor::figure).size(), 8U) << "for seven actions";
    for (const char* words : {"S2 crashes", "S2 restarts", "S1 crashes", "y=2", "S1 restarts"})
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
        EXPECT_TRUE(source_->title().starts_with("Without a majority") || has(texts(), "is lost")) << source_->title();
    }
}

TEST_F(StepsOfExports, ASlowDiskIsNamedWhenACommitWaitsForIt) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "disk", "server": 1, "state": "slow"},
            {"at": 120, "do": "submit", "server": 3, "command": "set x 1"}, {"at": 500, "do": "stop", "server": 2},
            {"at": 520, "do": "submit", "server": 3, "command": "set x 2"}, {"at": 900, "do": "restart", "server": 2}]})")
             .value());

    EXPECT_TRUE(stepWith("x=1 is committed").text.ends_with("without waiting for S1.")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(stepWith("x=2 is committed").text.ends_with("needed the slow disk of S1."));
}

TEST_F(StepsOfExports, APausedLeaderHearsALateRequestAndCatchesUp) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "pause", "server": 3},
            {"at": 900, "do": "submit", "server": "leader", "command": "set x 1"}, {"at": 1000, "do": "resume", "server": 3},
            {"at": 1200, "do": "expect", "server": 3, "commitIndex": 1}]})")
             .value());

    EXPECT_TRUE(has(texts(StepsFor::figure), "from a late request for its vote")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(texts(StepsFor::figure).back().ends_with("caught up: it got x=1."));
}

TEST_F(StepsOfExports, TheLastMessageOfACrashedLeaderIsNeitherAStepNorDrawnAsLost) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 4}, {"do": "stop", "server": 5},
            {"do": "submit", "server": 3, "command": "set x 1"}, {"at": 200, "do": "heartbeat", "server": 3},
            {"do": "stop", "server": 3}, {"do": "restart", "server": 4}, {"do": "restart", "server": 5},
            {"do": "timeout", "server": 5}], "ends": {"main": 120}})")
             .value());

    EXPECT_FALSE(has(texts(), "whose term is over"));
    EXPECT_EQ(std::ranges::count(arrowsOfStep("S3 crashes"), true, &scene::FigureArrow::isLost), 0);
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

    EXPECT_FALSE(has(texts(), "The voters are to be")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(StepsFor::figure), "S4 joins as a learner"));
    EXPECT_TRUE(has(texts(StepsFor::figure), "S4 is to replace S2"));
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
    EXPECT_TRUE(has(texts(StepsFor::figure), "S4 and S5 crash"));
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
    const PictureLayout layout = layoutOf(*source_, settings_, *formatOf("a.svg"), {source_->moment(1)}, false);
    const scene::Sheet figure = panelsOf(*source_, settings_, layout, always).value();
    Texts written;
    for (const scene::Primitive& each : figure.parts.front().picture.layers.front().primitives) {
        if (const auto* text = std::get_if<scene::Text>(&each.shape))
            written.push_back(text->text);
    }

    EXPECT_GT(std::ranges::count(written, "=1"), 0);
    EXPECT_TRUE(has(written, "only the value of a command: partitions=1, partitions=2"));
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

    const auto isEnd = [](const scene::SheetText& each) {
        return each.main.ends_with("appends the new one.") || has({each.main}, "ends the joint");
    };
    EXPECT_TRUE(has(texts(), "S3 ends the joint"));
    EXPECT_FALSE(has(texts(), "S2 is stopped")) << "it is removed";
    EXPECT_EQ(std::ranges::count_if(gif().texts, isEnd), 1);

    settings_.videoContent = VideoContent::story;
    settings_.length = 22;
    open(run_);
    EXPECT_TRUE(has(textsOfGif(), "appends the new one")) << "also if there is no time for its step";
}

TEST_F(StepsOfExports, FaultsOfTwoKindsGetATitleThatNamesBoth) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 1},
            {"at": 200, "do": "partition", "groups": [[3]]}, {"at": 900, "do": "healAll"}]})")
             .value());
    EXPECT_EQ(source_->title(), "Raft when servers and links fail");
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
    EXPECT_LT(stepWith("loses all").moment.events, stepWith("S3 crashes").moment.events);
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
    EXPECT_FALSE(has(texts(StepsFor::figure), "refuses the change"));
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
    for (const char* words :
         {"S5 is to become a voter", "as a learner", "S3 begins a joint", "S1, S2, S3, S4 and S5 are the voters",
          "S3 is to leave", "S1, S2, S4 and S5 are the voters", "steps down", "wins term 2"})
        EXPECT_TRUE(has(texts(StepsFor::figure), words)) << words;
    EXPECT_EQ(source_->title(), "Changing the members of a Raft cluster");
}

TEST_F(StepsOfExports, ACaptionAddsToTheStoryOrRewordsTheStepAtItsMoment) {
    open(staleLeader());
    Texts expected = texts();
    const ExportedSteps before = steps();
    raft::Scenario captioned = staleLeader();
    captioned.bookmarks = {{"main", before[1].moment.events, "Reworded"}, {"main", 1, "Added"}};
    open(captioned);
    EXPECT_EQ(texts(), (Texts{"Added", "Reworded"})) << "a file from before keeps its slides";

    open(raft::withStory(captioned, {true}));
    expected[1] = "Reworded";
    expected.insert(expected.begin(), "Added");
    EXPECT_EQ(texts(), expected);
}

TEST_F(StepsOfExports, AnUntickedStepIsInNoExportAndNothingElseChanges) {
    open(staleLeader());
    const ExportedStep dropped = stepWith("network heals");
    std::array before{texts(), texts(StepsFor::figure), textsOfGif(), textsOfPage()};
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), dropped.moment, false);
    open(raft::readScenario(raft::writeScenario(raft::withStory(staleLeader(), choice))).value());

    for (Texts& each : before)
        EXPECT_EQ(std::erase(each, dropped.text), 1U);
    EXPECT_EQ((std::array{texts(), texts(StepsFor::figure), textsOfGif(), textsOfPage()}), before);
}

TEST_F(StepsOfExports, ATickEndsWhenThePastOfItsStepChanges) {
    open(staleLeader());
    const raft::Moment moment = steps().back().moment;
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), moment, false);
    EXPECT_EQ(choice.tickAt(source_->timeline(), moment), false);
    raft::Scenario other = staleLeader();
    other.cluster.seed = 8;
    open(other);
    EXPECT_EQ(choice.tickAt(source_->timeline(), moment), std::nullopt);
}

TEST_F(StepsOfExports, ShippedScenariosKeepTheirCaptionsAsSlides) {
    for (const auto& [name, count] : {std::pair("figure-8", 4U), {"minority-leader", 3U}}) {
        open(shippedScenario(name).value());
        EXPECT_EQ(steps().size(), count) << name;
        EXPECT_TRUE(std::ranges::all_of(steps(), &ExportedStep::isCaption));
    }
}

TEST_F(StepsOfExports, APageOpensOnTheTwoLeaders) {
    open(staleLeader());
    const raft::Cluster shown =
        source_->timeline().history().stateAfter(*pageSettings(*source_, settings_, always).value().preview);
    EXPECT_EQ(shown.server(2).role, raft::Role::leader);
    EXPECT_GT(shown.leader(), 2U);
}

TEST_F(StepsOfExports, AStillHasArrowsForTheMessagesOfItsStepAlone) {
    open(staleLeader());
    const auto arrowsAt = [this](const char* words) {
        std::multiset<std::string> arrows;
        for (const scene::FigureArrow& each : arrowsOfStep(words))
            arrows.insert(raft::messageKindName(each.message.message->kind()) +
                          std::string(each.isLost ? " lost" : ""));
        return raft::listOf(arrows);
    };
    EXPECT_EQ(arrowsAt("S2 wins"), "RequestVoteReply, RequestVoteReply");
    EXPECT_EQ(arrowsAt("network splits"), "");
    EXPECT_EQ(arrowsAt("sends x=2"), "AppendEntries, AppendEntries lost, AppendEntries lost, AppendEntries lost");
}

TEST_F(StepsOfExports, ASnapshotHasItsArrowAndIsNoChangeOfMembers) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5",
        "cluster": {"servers": 3, "options": {"snapshots": {"everyEntries": 100, "chunkBytes": 1000}}}, "actions": [
            {"do": "timeout", "server": 1}, {"at": 100, "do": "stop", "server": 2},
            {"do": "submit", "server": 1, "command": "set x 1"}, {"at": 200, "do": "snapshot", "server": 1},
            {"at": 310, "do": "restart", "server": 2}], "ends": {"main": 80}})")
             .value());
    EXPECT_EQ(source_->title(), "Catching up after a snapshot");
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("sends its snapshot");
    ASSERT_EQ(arrows.size(), 1U);
    EXPECT_EQ(arrows.front().message.message->kind(), raft::MessageKind::installSnapshot);
}

TEST_F(StepsOfExports, ASplitVoteShowsWhoHasVotedForWhom) {
    raft::Scenario split = shippedScenario("split-vote").value();
    std::erase_if(split.branches.front().steps,
                  [](const raft::ScenarioStep& each) { return std::holds_alternative<raft::BookmarkStep>(each.what); });
    open(split);
    std::set<std::pair<raft::ServerId, raft::ServerId>> votes;
    for (const scene::FigureArrow& each : arrowsOfStep("split")) {
        if (!each.message.message->isDenial())
            votes.emplace(each.message.message->from, each.message.message->to);
    }
    EXPECT_EQ(votes, (std::set<std::pair<raft::ServerId, raft::ServerId>>{{3, 1}, {4, 2}}));
}

TEST_F(StepsOfExports, ALateReplyAboutAnEarlierEntryIsNoPartOfACommit) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 1}, {"at": 100, "do": "submit", "server": 1, "command": "set x 1"},
            {"at": 200, "do": "stop", "server": 2}, {"do": "stop", "server": 3},
            {"do": "submit", "server": 1, "command": "set x 2"}, {"at": 220, "do": "restart", "server": 2},
            {"at": 400, "do": "expect", "server": 1, "commitIndex": 2}]})")
             .value());
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("x=2 is committed");

    ASSERT_EQ(arrows.size(), 1U);
    EXPECT_EQ(arrows.front().message.message->from, 2U);
}

TEST_F(StepsOfExports, TheLegendTakesItsSamplesFromTheFigure) {
    settings_.paper = QSizeF(kPage, 0);
    settings_.hasLegend = true;
    open(staleLeader());
    const PictureLayout layout = layoutOf(*source_, settings_, *formatOf("a.svg"), {source_->moment(1)}, false);
    const scene::Sheet figure = panelsOf(*source_, settings_, layout, always).value();
    std::string legend;
    for (const scene::Primitive& each : figure.parts.back().picture.layers.front().primitives) {
        if (const auto* text = std::get_if<scene::Text>(&each.shape))
            legend += text->text + " ";
    }
    EXPECT_NE(legend.find("has replaced an entry of term 1"), std::string::npos) << legend;
    EXPECT_NE(legend.find("x=2"), std::string::npos) << legend;
    EXPECT_EQ(legend.find("z="), std::string::npos) << legend;
}

TEST(ExportOptions, EveryValueOfTheDialogIsOneOfTheCommandLine) {
    for (const ExportOption& option : exportOptionTable()) {
        ExportSettings settings;
        for (const ExportValue& value : option.values)
            EXPECT_TRUE(*value.name == '\0' || option.take(value.name, settings)) << option.name << " " << value.name;
    }
    for (int purpose = 0; purpose <= static_cast<int>(ExportPurpose::data); ++purpose) {
        for (const ExportPreset& preset : formatsFor(static_cast<ExportPurpose>(purpose))) {
            ExportSettings settings;
            EXPECT_NE(formatOf(QStringLiteral("a.") + preset.ending), nullptr);
            for (const QString& each : QString(preset.options).split(' ', Qt::SkipEmptyParts))
                EXPECT_TRUE(exportOption(each.section('=', 0, 0).toStdString())
                                .take(each.section('=', 1).toStdString(), settings))
                    << each.toStdString();
        }
    }
}

} // namespace raftarium
