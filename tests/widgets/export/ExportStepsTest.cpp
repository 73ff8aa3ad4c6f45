// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportSteps.h"
#include "raftcore/story/StoryBook.h"
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "tests/widgets/export/StepsOfExports.h"
#include "widgets/export/ExportOptions.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/export/dialog/ExportPresets.h"
#include "widgets/scene/sheet/Svg.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"

#include <gtest/gtest.h>

// The one list of steps that all exports of a run use.

namespace raftarium {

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
        const bool endsBeforeSummary =
            has({all.back().text}, "the same log") && steps().back().moment == all[all.size() - 2].moment;
        EXPECT_TRUE(steps().back().text == all.back().text || endsBeforeSummary) << steps().back().text;
        EXPECT_GE(gif().to, all[all.size() - 2].moment.events) << "the outcome, or how things stand after it";
    }
}

TEST_F(StepsOfExports, EveryCommandOfTheAuthorIsInTheList) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(400); ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        Texts listed;
        for (const ExportedSteps all = listedSteps(*source_, always).value(); const ExportedStep& step : all)
            listed.push_back(step.text);
        for (const raft::PlacedAction& placed : source_->timeline().history().actions()) {
            const auto* submit = placed.action.as<raft::action::Submit>();
            EXPECT_TRUE(!submit || has(listed, "x=" + submit->command.value))
                << "seed " << seed << ", event " << placed.event << "\n"
                << raft::listOf(listed, "\n");
        }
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

TEST_F(StepsOfExports, AVideoHidesTheVotesThatComeTooLate) {
    open(staleLeader());
    const scene::VideoScript video = gif();
    const raft::Cluster won = source_->timeline().history().stateAfter(stepWith("wins term 1").moment.events);
    int late = 0;
    for (const raft::InFlight& flight : won.inFlight()) {
        if (flight.message->kind() == raft::MessageKind::requestVoteReply) {
            EXPECT_TRUE(video.hidden.contains({flight.cause, flight.message->to}));
            ++late;
        }
    }
    EXPECT_GT(late, 0);
}

TEST_F(StepsOfExports, ARunThatTurnsPreVoteOnSaysSoAndDrawsTheRefusal) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
        {"do": "timeout", "server": 3}, {"at": 100, "do": "stop", "server": 1}, {"at": 200, "do": "restart", "server": 1},
        {"at": 300, "do": "setOptions", "preVote": true}, {"at": 400, "do": "timeout", "server": 2}], "ends": {"main": 70}})")
             .value());
    EXPECT_TRUE(has(texts(), "PreVote is turned on"));
    EXPECT_TRUE(arrowsOfStep("no vote").front().message.message->isDenial());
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
        EXPECT_TRUE(has(told, "cuts off S1 and S2"));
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
    const std::string leader = raft::number(source_->timeline().history().end().leader());
    EXPECT_EQ(duringElection, std::set<std::string>{"S" + leader + " times out, and asks for votes."});
    EXPECT_EQ(duringCommand, std::set<std::string>{"A client sends x=3 to S" + leader + "."})
        << "it is not committed yet";
    EXPECT_TRUE(has(textsOfGif(), "asks for votes. S" + leader + " wins")) << "one step of the list has both texts";
}

TEST_F(StepsOfExports, ALeaderStepsDownUnderAText) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3}, "actions": [
            {"do": "timeout", "server": 3}, {"at": 100, "do": "submit", "server": 3, "command": "set x 1"},
            {"at": 200, "do": "partition", "groups": [[1], [2, 3]]}, {"at": 900, "do": "healAll"}], "ends": {"main": 170}})")
             .value());
    ASSERT_TRUE(has(texts(), "steps down"));
    EXPECT_TRUE(std::ranges::none_of(gif().frames, &scene::VideoFrame::isSilent));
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
    EXPECT_NE(legend.find("an entry of term 1 stood here before"), std::string::npos) << legend;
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
