// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "tests/support/scene/PictureChecks.h"
#include "tests/widgets/export/ActedScenes.h"
#include "widgets/export/Slideshow.h"

// What exports show of the clients: their waiting, their answers, and outages.

namespace raftarium {

class ClientScenes : public ActedScenes {
protected:
    ClientScenes() { settings_.endsOnOutcome = true; }

    void actLostMajority() {
        act(write(350, "cart=3") +
                R"(, {"at": 500, "do": "stop", "server": 1}, {"at": 600, "do": "stop", "server": 2}, )" +
                write(700, "cart=4") + R"(, {"at": 1100, "do": "restart", "server": 2})",
            117);
    }
    void actRetryAfterHandover() {
        act(write(300, "x=1") + R"(, {"at": 450, "do": "transfer", "to": 2},
                {"do": "submit", "server": 3, "command": "x=2"}, {"at": 600, "do": "stop", "server": 3}, )" +
                write(700, "x=2") + R"(, {"at": 900, "do": "restart", "server": 3})",
            130, 3, R"({"leadershipTransfer": true})");
    }
    void actStaleReadAndHealing() {
        act(write(300, "x=1") + R"(, {"at": 450, "do": "partition", "groups": [[1]]}, )" + write(460, "x=2") +
                R"(, {"at": 500, "do": "read", "key": "x", "server": 1, "mode": "local"}, {"at": 510, "do": "healAll"},
                {"at": 700, "do": "read", "key": "x", "server": 1, "mode": "local"})",
            90);
    }
    void actReadsInPartition() {
        act(write(300, "x=1") + R"(, {"at": 450, "do": "partition", "groups": [[2]]}, )" + write(460, "x=2") +
                R"(, {"at": 500, "do": "read", "key": "x", "server": 2, "mode": "local"}, )" + write(510, "get x"),
            70);
    }
    static Texts notesOn(const scene::Sheet& sheet) {
        Texts notes;
        for (const scene::Primitive* each :
             scene::textsOf(sheet.find(scene::Part::stage)->picture, [](scene::LayerKind) { return true; })) {
            if (each->id.subject == scene::Subject::operation)
                notes.push_back(std::get<scene::Text>(each->shape).text);
        }
        return notes;
    }
    scene::SheetLook slideLook() {
        return source_->videoLook(gif(), {1280, 720}, {scene::Part::stage, scene::Part::sentence});
    }
    std::vector<scene::Sheet> slides() {
        Slideshow show(settings_, {1280, 720});
        EXPECT_TRUE(show.add(run_, TitleSlide::never, always));
        std::vector<scene::Sheet> all;
        all.reserve(show.slides().size());
        for (std::size_t i = 0; i < show.slides().size(); ++i)
            all.push_back(show.still(i).sheet);
        return all;
    }
};

TEST_F(ClientScenes, TheLastSlideHasTheLatestAnswerAndTheOutage) {
    actLostMajority();
    EXPECT_EQ(notesOn(slides().back()),
              (Texts{"client to S3: cart=4", "OK after 455 ms", "outage for writes", "over after 555 ms"}));
}

TEST_F(ClientScenes, AGifCountsHowLongAClientWaits) {
    actLostMajority();
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    std::set<std::string> waits;
    for (std::size_t frame = 0; frame < video.frames.size(); frame += 6) {
        for (const std::string& note : notesOn(source_->frame(video, frame, look))) {
            if (note.starts_with("waiting for"))
                waits.insert(note);
        }
    }
    EXPECT_TRUE(waits.contains("waiting for 400 ms")) << raft::listOf(waits);
    EXPECT_GT(waits.size(), 3U);
}

TEST_F(ClientScenes, AFigureTellsEachAnswerAndOutageOnce) {
    actLostMajority();
    const Texts words = wordsOfFigure();
    for (const char* each : {"OK after 22 ms", "OK after 455 ms", "over after 555 ms"})
        EXPECT_EQ(std::ranges::count(words, each), 1) << each;
}

TEST_F(ClientScenes, AWriteWithoutAnAnswerIsShownWithItsFate) {
    act(write(500, "x=2") + R"(, {"at": 512, "do": "stop", "server": 3}, )" + write(1'000, "x=3"), 90);
    EXPECT_TRUE(has(notesOn(slides().back()), "no answer, yet committed"));
}

TEST_F(ClientScenes, ManyWritesShareANoteRatherThanVanish) {
    std::string writes = write(300, "first=0");
    for (int i = 1; i < 8; ++i)
        writes += ", " + write(300, "key=" + std::to_string(i));
    act(writes, 150);
    const Texts notes = notesOn(slides().back());
    EXPECT_TRUE(notes.at(0).ends_with(" writes")) << raft::listOf(notes);
    EXPECT_TRUE(has(notes, "client to S3: key=7"));
}

TEST_F(ClientScenes, ARunWithItsOwnCaptionsKeepsItsWholeStage) {
    act(write(350, "x=1") + R"(, {"when": {"applied": 1, "server": 3}, "do": "bookmark", "caption": "Done"})", 40);
    EXPECT_EQ(notesOn(slides().back()), Texts());
}

TEST_F(ClientScenes, AShortWaitHasNoTime) {
    act(R"({"at": 300, "do": "partition", "groups": [[3, 4]]}, )" + write(310, "x=1"), 70, 5);
    const Texts notes = notesOn(source_->slide(stepWith("can copy it only").moment, slideLook(), {}, {}));
    EXPECT_EQ(notes.at(1), "waiting");
}

TEST_F(ClientScenes, AnOldAnswerDoesNotStandUnderALaterFault) {
    act(write(282, "x=1") + R"(, {"at": 394, "do": "pause", "server": 3})", 34);
    EXPECT_EQ(notesOn(source_->slide(stepWith("S3 is paused").moment, slideLook(), {}, {})),
              (Texts{"outage for writes", "has just begun"}));
}

TEST_F(ClientScenes, ARaceOfCompareAndSetsShowsWhichHasFailed) {
    act(write(293, "lock=free") + ", " + write(394, "cas lock free ann") + ", " + write(394, "cas lock free bob"), 70);
    EXPECT_TRUE(has(texts(), "Competing clients send")) << raft::listOf(texts(), "\n");
    settings_.hasLegend = true;
    const Texts words = wordsOfFigure();
    EXPECT_TRUE(has(words, "free→ann"));
    EXPECT_TRUE(has(words, "free→bob"));
    EXPECT_TRUE(has(words, "compare failed: no effect"));
    EXPECT_TRUE(has(words, "answer: failed"));
}

TEST_F(ClientScenes, AShortVideoGoesOnUntilAllHaveHeardOfTheLastCommit) {
    settings_.videoContent = VideoContent::story;
    settings_.length = 35;
    act(write(293, "lock=free") + ", " + write(394, "cas lock free ann") + ", " + write(394, "cas lock free bob") +
            ", " + write(470, "cas lock ann free") + ", " + write(578, "cas lock free bob"),
        101);
    EXPECT_FALSE(has(textsOfGif(), "All servers have the same log."));
    const raft::Cluster end = history().stateAfter(gif().frames.back().events);
    for (const raft::Host& host : end.hosts())
        EXPECT_EQ(host.server.state().commitIndex, 5U);
}

TEST_F(ClientScenes, AFigureThatEndsOnACompareAndSetGivesTheValue) {
    act(write(300, "lock=free") + ", " + write(380, "cas lock free ann") +
            R"(, {"at": 480, "do": "pause", "server": 3}, )" + write(950, "cas lock free bob") +
            R"(, {"at": 1080, "do": "resume", "server": 3})",
        230, 5);
    EXPECT_TRUE(texts(StepsFor::figure).back().ends_with("and lock is “ann”.")) << texts(StepsFor::figure).back();
}

TEST_F(ClientScenes, AStaleReadIsMarkedAndNamedInTheTitle) {
    act(write(300, "x=1") + R"(, {"at": 450, "do": "partition", "groups": [[1]]}, )" + write(460, "x=2") +
            R"(, {"at": 520, "do": "read", "key": "x", "server": 1, "mode": "local"})",
        60);
    EXPECT_TRUE(
        has(notesOn(source_->slide(stepWith("out of date").moment, slideLook(), {}, {})), "outdated answer: 1"));
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a stale read");
}

TEST_F(ClientScenes, AHealingGivesItsPanelToACrowdedText) {
    act(R"({"at": 241.493, "do": "partition", "groups": [[2, 3]]},
           {"do": "submit", "server": 3, "command": "paid=40"},
           {"at": 285.793, "do": "stop", "server": 3}, {"do": "healAll"}, {"do": "timeout", "server": 2}, )" +
            write(327, "ship=yes"),
        74, 5);
    const Texts panels = texts(StepsFor::figure);
    EXPECT_FALSE(std::ranges::contains(panels, "The network heals.")) << raft::listOf(panels, "\n");
    EXPECT_TRUE(panels.back().starts_with("paid=40 and ship=yes are committed.")) << panels.back();
}

TEST_F(ClientScenes, ARefusedCandidateCountsTheVotesThatAreDrawn) {
    act(R"({"at": 341.44, "do": "stop", "server": 1}, {"do": "stop", "server": 2},
           {"at": 425.989, "do": "submit", "server": 3, "command": "x=1"},
           {"at": 634.888, "do": "stop", "server": 3}, {"do": "stop", "server": 4},
           {"at": 699.62, "do": "restart", "server": 1}, {"do": "restart", "server": 2})",
        148, 5);
    const raft::Moment refusal = stepWith("So S1 stays short of the 3 votes that it needs.").moment;
    static_cast<void>(source_->slide(refusal, slideLook(), {}, {}));
    EXPECT_EQ(history().stateAfter(refusal.events).server(1).votesGranted.size(), 1U);
    const scene::StageFacts facts = scene::factsOf(source_->maker().frame());
    EXPECT_EQ(std::ranges::count(facts.find(1)->votes, scene::Answer::granted, &scene::VoteFact::answer), 2);
    EXPECT_EQ(source_->layout(), scene::Layout::rows);
}

TEST_F(ClientScenes, AStepThatTakesNoTimeHasNoClip) {
    act(R"({"at": 300, "do": "pause", "server": 3}, {"at": 700, "do": "resume", "server": 3})", 80);
    Slideshow show(settings_, {1280, 720});
    ASSERT_TRUE(show.add(run_, TitleSlide::never, always));
    const auto slide = std::ranges::find(show.slides(), stepWith("steps down").moment, &Slide::moment);
    ASSERT_NE(slide, show.slides().end());
    EXPECT_FALSE(slide->moves());
}

TEST_F(ClientScenes, TheSlidesOfRandomScenesAreLegible) {
    for (std::uint32_t seed = 1; seed <= tests::runsHere(100); ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        for (const scene::Sheet& slide : slides()) {
            const scene::Picture& stage = slide.find(scene::Part::stage)->picture;
            EXPECT_EQ(scene::joined(scene::whatOverlaps(stage)) + scene::joined(scene::whatLeaves(stage)), "")
                << "seed " << seed;
            EXPECT_FALSE(has(notesOn(slide), "…")) << "seed " << seed;
        }
    }
}

TEST_F(ClientScenes, EachOfTheProgramsSentencesGetsAParagraph) {
    const auto paragraphsOf = [this](const std::string& text) {
        return std::ranges::count(source_->slideTextOf({text}), scene::SlideParagraph::Style::strong,
                                  &scene::SlideParagraph::style);
    };
    act(R"({"at": 300, "do": "bookmark", "caption": "See Fig. 8 of the paper."})", 40);
    run_.story.besideCaptions = true;
    EXPECT_EQ(paragraphsOf("S1 crashes. x is “a. b”. Nobody leads."), 3);
    EXPECT_EQ(paragraphsOf("S1 崩溃了。没有领导者。"), 2);
    EXPECT_EQ(paragraphsOf("See Fig. 8 of the paper."), 1);
}

TEST_F(ClientScenes, TwoReadsAtOneServerSayHowTheyDiffer) {
    act(write(385, "x=1") + R"(, {"at": 556, "do": "partition", "groups": [[2]]}, )" + write(576, "x=2") +
            R"(, {"at": 787, "do": "read", "key": "x", "server": 2, "mode": "local"},
               {"at": 897, "do": "read", "key": "x", "server": 2, "mode": "log"})",
        100);
    expectEverywhere("A client asks S2 for x, through the log. S2 does not lead, and refuses.");
    EXPECT_TRUE(has(wordsOfSlides(), "client to S2: local get x"));
}

TEST_F(ClientScenes, ARetryTakesThePlaceOfItsRefusal) {
    actRetryAfterHandover();
    EXPECT_TRUE(has(wordsOfSlides(), "refused"));
    EXPECT_FALSE(has(notesOn(slides().back()), "refused"));
}

TEST_F(ClientScenes, TheBoxOfARefusalGoesWithItsUntickedStep) {
    actRetryAfterHandover();
    raft::StoryChoice choice;
    choice.setTick(source_->timeline(), stepWith("refuses").moment, false);
    open(raft::withStory(run_, choice));
    EXPECT_FALSE(has(wordsOfSlides(), "refused"));
}

TEST_F(ClientScenes, AnOutdatedAnswerIsGoneWhenItsServerHasCaughtUp) {
    actStaleReadAndHealing();
    const ExportedSteps all = steps();
    const auto position = std::ranges::find(all, stepWith("has caught up").moment, &ExportedStep::moment) - all.begin();
    EXPECT_TRUE(has(notesOn(slides().at(position - 1)), "outdated"));
    EXPECT_FALSE(has(notesOn(slides().at(position)), "outdated"));
}

TEST_F(ClientScenes, NoPanelStandsAloneInAThirdRow) {
    actStaleReadAndHealing();
    EXPECT_EQ(texts(StepsFor::figure).size(), 6U);
}

TEST_F(ClientScenes, BehindACutAReadThroughTheLogIsSaidToBeUpToDate) {
    actReadsInPartition();
    expectEverywhere("This read went through the log. So it is up to date.");
}

TEST_F(ClientScenes, TwoSidesAreNamedByTheirPlaces) {
    actReadsInPartition();
    const Texts words = wordsOfFigure();
    EXPECT_TRUE(has(words, "bottom: minority"));
    EXPECT_LT(std::ranges::find(words, "top: majority"), std::ranges::find(words, "bottom: minority"));
}

TEST_F(ClientScenes, ARewordedWriteKeepsItsBox) {
    actLostMajority();
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", stepWith("sends cart=3").moment.events, "Mine"}};
    open(raft::withStory(captioned, {true}));
    EXPECT_TRUE(has(wordsOfFigure(), "client to S3: cart=3"));
}

TEST_F(ClientScenes, AReadAfterADeletionShowsTheValuesAndEndsTheStory) {
    act(write(250, "cfg=v1") + ", " + write(350, "del cfg") + ", " + write(500, "get cfg"), 80);
    EXPECT_TRUE(source_->isAboutValues());
    EXPECT_TRUE(has({texts().back()}, "finds no value. That is right: cfg was deleted.")) << texts().back();
    EXPECT_FALSE(has(wordsOfSlides(), "−cfg"));
}

TEST_F(ClientScenes, ANarrowCompareAndSetKeepsTheValueThatItExpects) {
    act(write(300, "seat=free") + ", " + write(400, "cas seat free ann") + ", " + write(400, "cas seat free bob") +
            ", " + write(550, "cas seat ann free") + ", " + write(700, "cas seat free bob"),
        120);
    settings_.paper = QSizeF(170, 0);
    EXPECT_TRUE(std::ranges::contains(wordsOfFigure(), "→ann")) << raft::listOf(wordsOfFigure(), "\n");
    EXPECT_FALSE(has(wordsOfFigure(), "…"));
    EXPECT_FALSE(has(texts(StepsFor::figure), "wins term 1")) << "the first election is no turning point";
}

TEST_F(ClientScenes, ACandidateThatRefusesACommandIsSaidToKnowNoLeader) {
    act(R"({"at": 170, "do": "submit", "server": 3, "command": "x=1"})", 12);
    EXPECT_TRUE(has(texts(), "S3 does not lead, and refuses. It knows no leader.")) << raft::listOf(texts(), "\n");
}

TEST_F(ClientScenes, AReadThatMissesAWriteAfterADeletionIsNotCalledRight) {
    act(write(250, "k=1") + ", " + write(300, "del k") + R"(, {"at": 400, "do": "partition", "groups": [[1]]}, )" +
            write(410, "k=2") + ", " + write(440, "cas k 2 3") +
            R"(, {"at": 500, "do": "stop", "server": 2}, {"do": "stop", "server": 3},
                 {"at": 510, "do": "read", "key": "k", "server": 1, "mode": "local"})",
        68);
    EXPECT_TRUE(has(texts(), "finds no value"));
    EXPECT_FALSE(has(texts(), "That is right")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
