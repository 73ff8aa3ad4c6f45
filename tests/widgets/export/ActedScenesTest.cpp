// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/stage/ClientGlyph.h"

// What exports say and draw must be true of the run, whatever its author has done.

namespace raftarium {

TEST_F(ActedScenes, EveryWordOfAVideoIsInItsList) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(200); ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        Texts listed;
        for (const ExportedSteps all = stepsOfVideo(*source_, settings_, always).value();
             const ExportedStep& step : all)
            listed.push_back(step.isShown() ? step.text : "");
        const scene::VideoScript video = gif();
        for (const scene::SheetText& text : std::span(video.texts).subspan(1))
            EXPECT_TRUE(has(listed, text.whole())) << "seed " << seed << ": " << text.whole();
    }
}

TEST_F(ActedScenes, NoCommandIsSentUnderAnotherStepsText) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(200); ++seed) {
        open(tests::randomScene(seed));
        const scene::VideoScript video = gif();
        for (std::size_t i = 1; i < video.frames.size(); ++i) {
            const scene::VideoFrame& frame = video.frames[i];
            const auto action = history().previous(frame.events, {raft::mark::kAction});
            if (!action || *action < video.frames[i - 1].events || frame.text != video.frames[i - 1].text)
                continue;
            const auto* submit = history().actionAt(*action)->action.as<raft::action::Submit>();
            const std::string text = video.texts[frame.text - 1].whole();
            EXPECT_TRUE(!submit || has({text}, "x=" + submit->command.value)) << "seed " << seed << ": " << text;
        }
    }
}

TEST_F(ActedScenes, ARewordedVictoryWaitsUntilItIsTrue) {
    open(staleLeader());
    raft::Scenario captioned = staleLeader();
    captioned.bookmarks = {{"main", stepWith("wins term 2").moment.events, "Mine"}};
    open(raft::withStory(captioned, {true}));
    EXPECT_FALSE(textsWhile([](const raft::Cluster& then) { return then.leader() == 2; }).contains("Mine"));
    EXPECT_TRUE(has(textsOfGif(), "Mine"));
}

TEST_F(ActedScenes, TheMessageThatDecidesAStepIsSeenToTravel) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(100); ++seed) {
        open(tests::randomScene(seed));
        const scene::VideoScript video = gif();
        const scene::ScriptStep& last = video.steps.back();
        const raft::EventRecord arrival = history().record(last.events - 1);
        if (last.has(scene::Cut::way) || (arrival.marks & (raft::mark::kStepDown | raft::mark::kLeader)) == 0 ||
            arrival.kind != raft::EventKind::deliver)
            continue;
        const auto isUnderWay = [&](const scene::VideoFrame& each) {
            return each.time > history().record(arrival.cause).time && each.time < arrival.time;
        };
        EXPECT_GE(std::ranges::count_if(video.frames, isUnderWay), 2) << "seed " << seed;
    }
}

TEST_F(ActedScenes, AVideoShortensActionsBeforeItDropsAnExplanation) {
    act(write(256, "x=1") + R"(, {"at": 403.236, "do": "cut", "from": 3, "to": 4},
            {"at": 650.273, "do": "submit", "server": "leader", "command": "x=2"}, {"at": 959.745, "do": "healAll"}, )" +
            write(1200, "x=3"),
        280, 5);
    ASSERT_TRUE(has(texts(), "from an earlier term"));
    EXPECT_TRUE(has(textsOfGif(), "from an earlier term")) << raft::listOf(textsOfGif(), "\n");
    EXPECT_LE(gif().frames.size(), 40U * 12 + 1);
}

TEST_F(ActedScenes, AVideoHasAKeyForJustTheMessagesThatItShows) {
    const auto kinds = [this] {
        std::set<std::pair<scene::MessageShape, bool>> all;
        for (const scene::VideoScript video = gif(); const scene::MessageFact& each : video.samples)
            all.emplace(each.shape, each.isLost);
        return all;
    };
    actDeafLeader();
    EXPECT_TRUE(kinds().contains({scene::MessageShape::granted, true}));
    EXPECT_FALSE(kinds().contains({scene::MessageShape::requestVote, false}));
    actRestartedVoter();
    EXPECT_TRUE(kinds().contains({scene::MessageShape::requestVote, false}));
    EXPECT_FALSE(kinds().contains({scene::MessageShape::requestVote, true}));
}

TEST_F(ActedScenes, MessagesDoNotPileUpAtAPausedServer) {
    act(R"({"at": 300, "do": "pause", "server": 3}, )" + write(900, "x=1") +
            R"(, {"at": 1400, "do": "resume", "server": 3})",
        200);
    const scene::VideoScript video = gif();
    std::ptrdiff_t most = 0;
    for (std::size_t frame = 0; frame < video.frames.size(); frame += 3) {
        const auto waits = [](const scene::MessageFact& each) { return each.to == 3 && each.part == 1; };
        most = std::max(most, std::ranges::count_if(factsOf(video, frame).messages, waits));
    }
    EXPECT_EQ(most, 1);
}

TEST_F(ActedScenes, AVideoThatEndsOnACommitLetsTheFollowersHearOfIt) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(400, "x=1"), 70);
    ASSERT_TRUE(has({textsOfGif().back()}, "x=1 is committed. S2 and S3 are a majority."));
    EXPECT_EQ(history().stateAfter(gif().frames.back().events).server(2).commitIndex, 1U);
}

TEST_F(ActedScenes, AClipBeginsWithItsOwnCommand) {
    act(write(300, "x=1") + ", " + write(900, "x=2"), 130);
    const raft::EventIndex command = history().actions().back().event;
    const scene::VideoScript clip =
        scene::clipOfStep(source_->timeline(), stepWith("x=1").moment.events, stepWith("x=2").moment.events, 10);
    EXPECT_LE(std::ranges::count_if(clip.frames, [&](const auto& each) { return each.events <= command; }), 4);
    EXPECT_GE(clip.frames.size(), 20U);
}

TEST_F(ActedScenes, BlockedAnswersAreToldAndSeenToGetLost) {
    actDeafLeader();
    const scene::FigureArrow arrow = arrowsOfStep("too few answers reach S3").front();
    EXPECT_TRUE(arrow.isLost && arrow.message.message->isReply());
}

TEST_F(ActedScenes, ABlockadeIsAStepEvenIfItHasNoEffectYet) {
    act(R"({"at": 300, "do": "block", "message": "RequestVoteReply"}, {"at": 400, "do": "stop", "server": 3},
           {"at": 1100, "do": "unblock", "message": "RequestVoteReply"})",
        120);
    EXPECT_TRUE(has(texts(), "Votes no longer get through."));
    EXPECT_TRUE(has(texts(), "no longer blocked"));
}

TEST_F(ActedScenes, AMessageThatArrivesAfterAllIsNotCrossedOut) {
    actRestartedVoter();
    EXPECT_EQ(std::ranges::count(arrowsOfStep("S2 goes down"), true, &scene::FigureArrow::isLost), 0);
}

TEST_F(ActedScenes, AVoteThatSurvivesACrashIsTold) {
    actRestartedVoter();
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S2 gives S1 no vote, because it has voted for S3")) << raft::listOf(told, "\n");
}

TEST_F(ActedScenes, ACommitDoesNotSwallowTheNextCommand) {
    act(write(300, "x=1") + R"(, {"do": "drop", "message": "AppendEntries", "to": 1}, )" + write(500, "x=2"), 70);
    EXPECT_TRUE(has(texts(), "A client sends x=2 to S3, and it is committed.")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, CommandsAreStepsOfTheirOwnIfNothingElseHappens) {
    const std::string writes = write(300, "x=1") + ", " + write(500, "x=2");
    act(writes, 80);
    EXPECT_TRUE(has(texts(), "sends x=2 to"));
    act(writes + R"(, {"at": 600, "do": "stop", "server": 1})", 80);
    EXPECT_TRUE(has(texts(), "sends x=1 and x=2 to"));
}

TEST_F(ActedScenes, ALearnerIsNotCountedAndItsEntryHasAName) {
    settings_.paper = QSizeF(kPage, 0);
    act(write(250, "x=1") +
            R"(, {"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
           {"at": 500, "do": "stop", "server": 1}, )" +
            write(600, "x=2") + ", " + write(700, "x=3") + ", " + write(800, "x=4"),
        180, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "2 of 3 voters."));
    EXPECT_GT(std::ranges::count(wordsOfFigure(), "learner"), 3);
}

TEST_F(ActedScenes, ARemovedServerIsSaidToAskForVotes) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, {"do": "removeServer", "server": 1}, {"at": 700, "do": "healAll"})",
        130, 3, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "S1 does not know that it was removed"));
}

TEST_F(ActedScenes, ALeaderThatIsAboutToBeDeposedIsNotSaidToRecover) {
    act(R"({"at": 300, "do": "partition", "groups": [[1, 2]]}, {"at": 900, "do": "healAll"})", 150, 4);
    ASSERT_TRUE(has(texts(), "steps down"));
    EXPECT_FALSE(has(texts(), "reaches a majority again"));
}

TEST_F(ActedScenes, AnUntickedPanelLeavesItsActionToTheNextOne) {
    act(write(300, "x=1") + R"(, {"when": {"held": 1}, "do": "stop", "server": 3}, )" + write(700, "x=2") +
            R"(, {"at": 900, "do": "restart", "server": 3})",
        110);
    const ExportedStep joined = steps(StepsFor::figure).front();
    ASSERT_TRUE(has({joined.text}, "A client sends x=1 to S3. S3 crashes."));
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), joined.moment, false);
    const std::size_t panels = texts(StepsFor::figure).size();
    open(raft::withStory(run_, choice));
    EXPECT_EQ(texts(StepsFor::figure).size(), panels - 1);
    EXPECT_TRUE(texts(StepsFor::figure).front().starts_with("A client sends x=1 to S3."));
}

TEST_F(ActedScenes, TheRisingTermOfAnIsolatedServerIsSeenAndTold) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, {"at": 1000, "do": "healAll"})", 130);
    EXPECT_TRUE(has(texts(), "The network heals. S1 has reached term 4 by now, while S3 still leads term 1."))
        << raft::listOf(texts(), "\n");
    const scene::VideoScript video = gif();
    std::map<raft::Term, int> frames;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        if (const auto messages = factsOf(video, frame).messages;
            !messages.empty() && messages.front().shape == scene::MessageShape::requestVote)
            ++frames[messages.front().term];
    }
    for (const raft::Term term : {2U, 3U, 4U})
        EXPECT_GE(frames[term], 4) << term;
}

TEST_F(ActedScenes, ARewordedActionWithoutAPanelBeginsTheNextOne) {
    act(write(300, "x=1") + R"(, {"when": {"held": 1}, "do": "stop", "server": 3}, )" + write(700, "x=2") +
            R"(, {"at": 900, "do": "restart", "server": 3})",
        110);
    const std::size_t panels = texts(StepsFor::figure).size();
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", stepWith("sends x=1").moment.events, "Mine."}};
    open(raft::withStory(captioned, {true}));
    EXPECT_EQ(texts(StepsFor::figure).size(), panels);
    EXPECT_TRUE(has(texts(StepsFor::figure), "Mine. S3 crashes."));
}

TEST_F(ActedScenes, TheLastFrameShowsEveryEntryHoweverLongItsCommand) {
    for (const int servers : {3, 4, 5}) {
        for (std::string key = "d"; key.size() <= 9; key += "o") {
            std::string writes;
            for (int count = 1; count <= 3; ++count) {
                writes += (count > 1 ? ", " : "") + write(300 + 10 * count, key + "=" + std::to_string(count));
                act(writes, 35 * servers, servers);
                const scene::VideoScript video = gif();
                const scene::SheetLook look =
                    source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
                const scene::Picture stage =
                    source_->frame(video, video.frames.size() - 1, look).find(scene::Part::stage)->picture;
                for (raft::ServerId server = 1; server <= static_cast<raft::ServerId>(servers); ++server)
                    EXPECT_NE(stage.hitShape(scene::entryId(server, 1)), nullptr) << servers << " servers, " << writes;
            }
        }
    }
}

TEST_F(ActedScenes, ARefusalNamesAllWhoseLogsAreAhead) {
    act(R"({"at": 300, "do": "partition", "groups": [[5]]}, )" + write(310, "x=1") +
            R"(, {"at": 400, "do": "healAll"}, {"do": "timeout", "server": 5})",
        110, 5);
    EXPECT_TRUE(has(texts(), "no vote from S1, S2, S3 and S4,")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, APowerCutEndsOnWhatHasSurvived) {
    act(write(300, "x=1") +
            R"(, {"at": 500, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, {"do": "stop", "server": 3},
           {"at": 600, "do": "restart", "server": 1}, {"do": "restart", "server": 2}, )" +
            write(1200, "y=2"),
        130);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "The earlier commit of x=1 has survived.")) << raft::listOf(told, "\n");
}

TEST_F(ActedScenes, ARewordedPanelKeepsTheActionBeforeItOnce) {
    act(write(300, "x=1") + R"(, {"when": {"held": 1}, "do": "stop", "server": 3}, )" + write(700, "x=2") +
            R"(, {"at": 900, "do": "restart", "server": 3})",
        110);
    const raft::EventIndex crash = stepWith("S3 crashes").moment.events;
    for (const char* words : {"Mine.", "A client sends x=1 to S3. Mine."}) {
        raft::Scenario captioned = run_;
        captioned.bookmarks = {{"main", crash, words}};
        open(raft::withStory(captioned, {true}));
        EXPECT_EQ(texts(StepsFor::figure).front(), "A client sends x=1 to S3. Mine.");
    }
}

TEST_F(ActedScenes, AStuckCommandIsShownWithItsCopies) {
    act(R"({"at": 300, "do": "partition", "groups": [[2, 3]]}, )" + write(310, "x=1"), 60, 5);
    const raft::Cluster then = history().stateAfter(stepWith("can copy it only to S2").moment.events);
    EXPECT_EQ(then.server(2).persistent.log.lastIndex(), 1U);
    EXPECT_EQ(std::ranges::count_if(arrowsOfStep("can copy it"), &scene::FigureArrow::isLost), 3);
}

TEST_F(ActedScenes, ACaptionSavedAtTheArrivalOfAStuckCommandStillReplacesItsStep) {
    act(R"({"at": 300, "do": "partition", "groups": [[2, 3]]}, )" + write(310, "x=1"), 60, 5);
    const std::size_t slides = texts().size();
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", history().actions().back().event + 1, "Mine."}};
    open(raft::withStory(captioned, {true}));
    EXPECT_TRUE(has(texts(), "Mine.") && !has(texts(), "sends x=1"));
    EXPECT_LE(texts().size(), slides + 1) << "only how things stand can be added";
}

TEST_F(ActedScenes, TheCrossesOfLostMessagesKeepApartInANarrowPanel) {
    act(R"({"at": 300, "do": "partition", "groups": [[2, 3]]}, )" + write(310, "order=paid"), 60, 5);
    for (const int width : {250, 300, 400, 900}) {
        scene::SheetLook look = source_->look({960, 540}, {scene::Part::stage});
        look.size = {static_cast<double>(width), 340};
        look.options.layout = scene::Layout::rows;
        look.options.rowOrder = {1, 4, 5, 2, 3};
        const scene::Sheet panel = source_->picture(stepWith("can copy it").moment, look, true);
        std::map<scene::Id, scene::Rect> crosses;
        for (const scene::Layer& layer : panel.find(scene::Part::stage)->picture.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                if (each.id.subject == scene::Subject::loss)
                    crosses[each.id] = crosses[each.id].united(scene::bounds(each));
            }
        }
        ASSERT_FALSE(crosses.empty());
        for (const auto& [id, place] : crosses) {
            for (const auto& [other, otherPlace] : crosses)
                EXPECT_TRUE(id == other || !place.intersects(otherPlace)) << width;
        }
    }
}

TEST_F(ActedScenes, CandidatesThatFailAlikeShareAStep) {
    act(R"({"at": 300, "do": "cut", "from": 1, "to": 2}, {"at": 400, "do": "stop", "server": 3},
           {"at": 1400, "do": "healAll"})",
        110);
    EXPECT_TRUE(has(texts(), "S1 and S2 ask for votes, but neither")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "cannot win"));
    EXPECT_TRUE(has(texts(), "The two running servers do not reach each other"));
}

TEST_F(ActedScenes, LeadersThatKeepDeposingEachOtherAreToldInShort) {
    act(R"({"at": 300, "do": "cut", "from": 3, "to": 1})", 400);
    EXPECT_TRUE(has(texts(), "S1 no longer hears its leader")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "So it goes on")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, ALeaderThatRemovesItselfIsSeenToLeadWithoutAVote) {
    act(write(300, "x=1") +
            R"(, {"at": 400, "do": "removeServer", "server": 3}, {"at": 900, "do": "stop", "server": 3}, )" +
            write(1000, "x=2"),
        180, 4, R"({"jointConsensus": true})");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "no longer counts itself, but leads")) << raft::listOf(told, "\n");
}

TEST_F(ActedScenes, AFigureShowsTheLeaderAtWorkBeforeItsCrash) {
    act(write(400, "x=1") + R"(, {"at": 600, "do": "stop", "server": 3}, )" + write(1100, "x=2") +
            R"(, {"at": 1300, "do": "restart", "server": 3}, {"at": 1500, "do": "submit", "server": 3, "command": "x=3"})",
        150);
    EXPECT_EQ(texts(StepsFor::figure).front(), "A client sends x=1 to S3, and it is committed.");
    EXPECT_TRUE(has(texts(), "Nothing that was committed is lost.")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, EntriesAreNotSeenToGoToAStoppedServerAgainAndAgain) {
    act(R"({"at": 300, "do": "stop", "server": 4}, )" + write(400, "x=1") +
            R"(, {"at": 600, "do": "stop", "server": 2})",
        110, 4);
    const scene::VideoScript video = gif();
    const raft::EventIndex crash = stepWith("S2 goes down").moment.events;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        if (video.frames[frame].events >= crash)
            EXPECT_EQ(std::ranges::count(factsOf(video, frame).messages, 4U, &scene::MessageFact::to), 0) << frame;
    }
}

TEST_F(ActedScenes, ARefusedCommandIsDrawnInRows) {
    const auto toFollower = [](int time) {
        return R"({"do": "submit", "server": 1, "command": "seat=12", "at": )" + std::to_string(time) + "}";
    };
    act(toFollower(300) + ", " + write(320, "seat=12") + R"(, {"at": 500, "do": "stop", "server": 3}, )" +
            toFollower(510),
        80);
    EXPECT_TRUE(has(texts(), "It does not know that S3 is down.")) << raft::listOf(texts(), "\n");
    const Texts written = wordsOfFigure();
    EXPECT_EQ(std::ranges::count_if(written, [](const std::string& each) { return each.ends_with(" ask S3"); }), 2);
}

TEST_F(ActedScenes, AFastClockIsNamedAsTheReasonOfAVictory) {
    act(R"({"at": 300, "do": "clock", "server": 1, "speed": 2}, {"at": 400, "do": "stop", "server": 3})", 70, 4);
    EXPECT_TRUE(has(texts(), "With its fast clock, S1 was the first to time out.")) << raft::listOf(texts(), "\n");
    act(R"({"at": 300, "do": "clock", "server": 1, "speed": 2}, {"at": 400, "do": "timeout", "server": 1})", 70, 4);
    EXPECT_TRUE(has(texts(), "wins term 2") && !has(texts(), "fast clock")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, ACommitSaysWhetherItHasWaitedForASlowLink) {
    act(R"({"at": 300, "do": "setTiming", "from": 3, "to": 1, "latency": [80, 90]}, )" + write(400, "x=1") +
            R"(, {"at": 600, "do": "stop", "server": 2}, )" + write(700, "x=2"),
        90);
    EXPECT_TRUE(has({stepWith("x=1 to S3, and it is committed").text}, "without waiting for S1."));
    EXPECT_TRUE(has({stepWith("x=2 to S3, and it is committed").text}, "had to wait for S1, whose link is slow."));
}

TEST_F(ActedScenes, TheCrashOfACandidateSaysWhatItEnds) {
    act(R"({"at": 300, "do": "stop", "server": 3}, {"at": 310, "do": "timeout", "server": 1},
           {"at": 313, "do": "stop", "server": 1})",
        80, 5);
    EXPECT_TRUE(has(texts(), "S1 goes down. It was a candidate")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, ALateCopyIsDrawnAloneAndSeenToArrive) {
    act(write(300, "door=open") + R"(, {"do": "duplicate", "message": "AppendEntries", "to": 2},
           {"do": "delay", "message": "AppendEntries", "to": 2, "by": 200}, )" +
            write(350, "door=shut"),
        70);
    EXPECT_TRUE(has(texts(), "One of the two copies is delayed by 200 ms.")) << raft::listOf(texts(), "\n");
    EXPECT_EQ(arrowsOfStep("The newer door=shut stays").size(), 1U);
    const raft::EventIndex arrival = stepWith("second copy").moment.events - 1;
    const scene::VideoScript video = gif();
    EXPECT_GE(std::ranges::count_if(video.frames,
                                    [&](const scene::VideoFrame& each) {
                                        return each.events <= arrival &&
                                               each.time > history().record(arrival).time - 50'000;
                                    }),
              6);
}

TEST_F(ActedScenes, ARestartedServerIsSaidToLearnItsCommitsAgain) {
    const std::string read = R"("do": "read", "server": 1, "key": "price", "mode": "local"})";
    act(write(300, "stock=40") + ", " + write(350, "price=9") +
            R"(, {"at": 500, "do": "stop", "server": 1}, {"at": 600, "do": "restart", "server": 1}, {)" + read +
            R"(, {"at": 800, )" + read,
        95);
    EXPECT_TRUE(has(texts(), "applies stock=40 and price=9 again")) << raft::listOf(texts(), "\n");
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    for (const auto& [words, isWrong] : {std::pair("finds no value", true), std::pair("reads price=9", false)}) {
        const scene::Sheet slide = source_->slide(stepWith(words).moment, look, {}, {});
        EXPECT_EQ(source_->maker().frame().witnesses.empty(), !isWrong);
        const auto hasBox = [](const scene::Layer& layer) {
            return std::ranges::count(layer.primitives, scene::RequestBox::kId, &scene::Primitive::id) > 0;
        };
        EXPECT_TRUE(std::ranges::any_of(slide.find(scene::Part::stage)->picture.layers, hasBox)) << words;
    }
}

TEST_F(ActedScenes, NoLogGrowsUnderTheTextThatItDoesNotMatch) {
    act(R"({"at": 300, "do": "stop", "server": 5}, )" + write(310, "a=1") + ", " + write(340, "b=2") + ", " +
            write(370, "c=3") +
            R"(, {"at": 500, "do": "stop", "server": 3}, {"at": 1100, "do": "restart", "server": 5})",
        260, 5);
    const auto isGrowing = [](const raft::Cluster& then) { return then.server(5).persistent.log.lastIndex() == 1; };
    const std::set<std::string> shown = textsWhile(isGrowing);
    EXPECT_FALSE(shown.empty() || has({shown.begin(), shown.end()}, "does not match"));
    EXPECT_TRUE(has(texts(StepsFor::figure), "had guessed index")) << raft::listOf(texts(StepsFor::figure), "\n");
}

TEST_F(ActedScenes, TheEndSaysThatTheLeaderHasOutlastedAFault) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 350, "do": "restart", "server": 1}, )" + write(400, "x=1"),
        70);
    EXPECT_TRUE(texts().back().ends_with("No new leader was needed.")) << texts().back();
}

TEST_F(ActedScenes, VotesForACandidateThatHasCrashedAreSeenInTheVideo) {
    act(R"({"at": 300, "do": "stop", "server": 3}, {"at": 310, "do": "timeout", "server": 1},
           {"at": 311, "do": "stop", "server": 1})",
        80, 5);
    const scene::VideoScript video = gif();
    bool isSeen = false;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        for (const scene::StageFacts facts = factsOf(video, frame); const scene::MessageFact& each : facts.messages)
            isSeen = isSeen || (each.isVote && each.to == 1);
    }
    EXPECT_TRUE(isSeen);
}

TEST_F(ActedScenes, ALeaderThatRestartsAtOnceIsSaidToBeAFollower) {
    act(write(300, "x=1") + R"(, {"at": 400, "do": "stop", "server": 3}, {"at": 420, "do": "restart", "server": 3})",
        80);
    EXPECT_TRUE(has(texts(), "comes back as a follower")) << raft::listOf(texts(), "\n");
}

TEST_F(ActedScenes, AFollowerThatAnswersWithAnOldValueIsSaidToHearOfTheCommit) {
    act(write(300, "x=1") + ", " + write(400, "x=2") +
            R"(, {"at": 431, "do": "read", "server": 1, "key": "x", "mode": "local"})",
        70);
    EXPECT_TRUE(has(texts(), "does not know that it is committed")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "tells S1 that x=2 is committed")) << raft::listOf(texts(), "\n");
}

TEST(CaptionDetails, VotersAreNotVotes) {
    EXPECT_FALSE(scene::detailsIn("2 of 3 voters are up.").votes);
    EXPECT_TRUE(scene::detailsIn("The voters have voted.").votes);
}

} // namespace raftarium
