// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/runs/RandomScene.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes that turn on single messages: lost answers, heartbeats that go on, and snapshots.

namespace raftarium {

class MessageScenes : public ActedScenes {
protected:
    void actDrops(const std::string& more) {
        act(R"({"event": 17, "time": 296810, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 22, "time": 312530, "do": "drop", "id": 20})" +
                more,
            57);
    }
    void actLossOfBothAnswers() { actDrops(R"(, {"event": 23, "time": 312530, "do": "drop", "id": 19})"); }
    void actDelayedCopy() {
        act(R"({"event": 14, "time": 264327, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 15, "time": 264327, "do": "duplicate", "id": 14},
               {"event": 16, "time": 264327, "do": "delay", "id": 14, "by": 200},
               {"event": 28, "time": 299637, "do": "submit", "server": "leader", "command": "set x 2"})",
            64);
    }
    void actCrashOfDeafLeader() {
        act(R"({"event": 25, "time": 393567, "do": "block", "to": 3},
               {"event": 41, "time": 544856, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 85, "time": 926158, "do": "stop", "server": 3},
               {"event": 96, "time": 1135547, "do": "submit", "server": "leader", "command": "set y 2"})",
            126);
    }
    void actSnapshot(const std::string& kept) {
        act(R"({"event": 25, "time": 389016, "do": "stop", "server": 2},
               {"event": 32, "time": 452670, "do": "submit", "server": "leader", "command": "set x 1"},
               {"event": 47, "time": 579332, "do": "submit", "server": "leader", "command": "set y 2"},
               {"event": 68, "time": 768273, "do": "setOptions", "snapshots": {"everyEntries": 0, "keepEntries": )" +
                kept + R"(}},
               {"event": 69, "time": 768273, "do": "snapshot", "server": 3},
               {"event": 79, "time": 885949, "do": "restart", "server": 2})",
            113);
    }
    void untick(const char* words) {
        raft::StoryChoice choice;
        choice.setTick(source_->timeline(), stepWith(words).moment, false);
        open(raft::withStory(run_, choice));
    }
    /// How many frames of the GIF draw a message of this kind, between two event counts.
    int framesWith(raft::MessageKind kind, raft::EventIndex from, raft::EventIndex to) {
        const scene::VideoScript video = gif();
        const auto isDrawn = [&](const raft::InFlight& each) {
            return each.message->kind() == kind && !video.hidden.contains({each.cause, each.message->to});
        };
        return static_cast<int>(std::ranges::count_if(video.frames, [&](const scene::VideoFrame& frame) {
            return frame.events >= from && frame.events < to &&
                   std::ranges::any_of(history().stateAfter(frame.events).inFlight(), isDrawn);
        }));
    }
};

TEST_F(MessageScenes, TheClockOfAVideoNeverRunsBackwards) {
    for (std::uint32_t seed = 1; seed <= 40; ++seed) {
        open(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        const std::vector<scene::VideoFrame> frames = gif().frames;
        const auto back = std::ranges::adjacent_find(
            frames, [](const auto& one, const auto& next) { return next.time < one.time || next.events < one.events; });
        EXPECT_TRUE(back == frames.end()) << "randomScene(" << seed << "), after frame " << back - frames.begin();
    }
}

TEST_F(MessageScenes, LostAnswersAreSaidToHoldUpTheCommit) {
    actLossOfBothAnswers();
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "The answers from S1 and S2 to S3 are dropped. A majority holds x=1, but S3 does not "
                              "know that, and cannot commit yet."))
            << raft::listOf(told, "\n");
}

TEST_F(MessageScenes, DropsAreCalledAnswersOnlyIfAllOfThemAre) {
    actDrops(R"(, {"event": 23, "time": 312530, "do": "timeout", "server": 1},
                  {"event": 24, "time": 312530, "do": "drop", "id": 19}, {"event": 25, "time": 312530, "do": "drop", "id": 22})");
    EXPECT_TRUE(has(texts(), "The messages from S1 and S2 to S3 are dropped.")) << raft::listOf(texts(), "\n");
}

TEST_F(MessageScenes, AVideosMessageMovesTowardsThePartitionThatLosesIt) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]})", 70, 3, R"({"preVote": true})");
    const scene::VideoScript video = gif();
    const raft::EventIndex asking = stepWith("pre-vote").moment.events;
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    std::set<double> places;
    for (std::size_t i = 0; i < video.frames.size(); ++i) {
        if (video.frames[i].events != asking)
            continue;
        const scene::Sheet sheet = source_->frame(video, i, look);
        const auto stage = std::ranges::find(sheet.parts, scene::Part::stage, &scene::PlacedPicture::part);
        for (const scene::Layer& layer : stage->picture.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                if (const auto* text = std::get_if<scene::Text>(&each.shape); text && text->text == "?")
                    places.insert(text->origin.y);
            }
        }
    }
    EXPECT_GT(places.size(), 5U);
}

TEST_F(MessageScenes, AFigureShowsWhatAPartitionBesideTheSenderLoses) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]}, )" + write(700, "x=1"), 70, 3, R"({"preVote": true})");
    EXPECT_GT(std::ranges::count(wordsOfFigure(), "?"), 0);
}

TEST_F(MessageScenes, MessagesThatGoDownWithTheirSenderEndInCrosses) {
    act(R"({"event": 25, "time": 393551, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 57, "time": 621255, "do": "submit", "server": "leader", "command": "set x 2"},
           {"event": 58, "time": 621255, "do": "drop", "id": 46}, {"event": 59, "time": 621255, "do": "drop", "id": 45},
           {"event": 60, "time": 621255, "do": "stop", "server": 3})",
        72);
    EXPECT_EQ(std::ranges::count_if(arrowsOfStep("S3 crashes"), &scene::FigureArrow::isLost), 2);
    EXPECT_EQ(std::ranges::count_if(arrowsOfStep("sends x=2"), &scene::FigureArrow::isLost), 0) << "before its cause";
}

TEST_F(MessageScenes, OneLostAnswerOfTwoHoldsUpNothing) {
    actDrops("");
    EXPECT_TRUE(has(texts(), "is dropped."));
    EXPECT_FALSE(has(texts(), "cannot commit")) << raft::listOf(texts(), "\n");
}

TEST_F(MessageScenes, AnUntickedRemarkLeavesTheWayToTheCommit) {
    actLossOfBothAnswers();
    const raft::EventIndex remark = stepWith("nothing twice").moment.events;
    const raft::EventIndex commit = stepWith("x=1 is committed").moment.events;
    untick("nothing twice");
    EXPECT_FALSE(has(textsOfGif(), "nothing twice"));
    EXPECT_GT(framesWith(raft::MessageKind::appendEntriesReply, remark, commit), 6);
}

TEST_F(MessageScenes, AnUntickedCommandLeavesTheHeartbeatsBeforeIt) {
    actCrashOfDeafLeader();
    untick("A client sends x=1");
    EXPECT_GT(framesWith(raft::MessageKind::appendEntries, 26, 41), 6);
}

TEST_F(MessageScenes, TheAnswersThatADeafLeaderMissesAreSeenToBeLost) {
    actCrashOfDeafLeader();
    EXPECT_GT(framesWith(raft::MessageKind::appendEntriesReply, stepWith("A majority holds x=1").moment.events, 85), 6);
}

TEST_F(MessageScenes, AVideoShowsTheElectionThatReplacesADeafLeader) {
    actCrashOfDeafLeader();
    EXPECT_GT(framesWith(raft::MessageKind::requestVote, 86, 96), 6) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(MessageScenes, ASnapshotSceneSaysWhatIsDiscardedAndSent) {
    actSnapshot("0");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "S3 takes a snapshot of its state, and discards its log up to entry 2."));
        EXPECT_TRUE(has(told, "The leader has discarded entries that S2 needs, so it sends its snapshot."))
            << told.back();
    }
}

TEST_F(MessageScenes, ARestartShowsTheSnapshotThatItSpeaksOf) {
    actSnapshot("0");
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("so it sends its snapshot");
    ASSERT_EQ(arrows.size(), 1U);
    EXPECT_EQ(arrows.front().message.message->kind(), raft::MessageKind::installSnapshot);
}

TEST_F(MessageScenes, ASnapshotThatKeepsEntriesIsNotSaidToDiscardThem) {
    actSnapshot("1");
    EXPECT_TRUE(has(texts(), "discards its log up to entry 1.")) << raft::listOf(texts(), "\n");
    actSnapshot("5");
    EXPECT_TRUE(has(texts(), "which stands for its log up to entry 2.")) << raft::listOf(texts(), "\n");
}

TEST_F(MessageScenes, ARoutineRepeatIsNotTakenForTheDelayedCopy) {
    actDelayedCopy();
    EXPECT_FALSE(has(texts(), "nothing twice")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "The newer x=2 stays in the log."));
}

TEST_F(MessageScenes, EntriesThatComeTwiceAreNotSaidToChangeNothing) {
    actLossOfBothAnswers();
    EXPECT_EQ(stepWith("nothing twice").text, "S1 gets x=1 again, and stores nothing twice.");
}

TEST_F(MessageScenes, AWriteWithoutAPanelStaysBeforeARewordedOne) {
    const auto isWriteInFront = [](const ExportedStep& write, const ExportedStep& next) {
        return write.isOnlyNamed() && write.text.find(", and it is committed.") != std::string::npos && next.isShown();
    };
    int tried = 0;
    for (std::uint32_t seed = 1; seed <= 200; ++seed) {
        raft::Scenario scene = tests::randomScene(seed, tests::Faults::alsoCutsAndPauses);
        open(scene);
        const ExportedSteps listed = listedSteps(*source_, always, StepsFor::figure).value();
        const auto write = std::ranges::adjacent_find(listed, isWriteInFront);
        if (write == listed.end())
            continue;
        ++tried;
        scene.bookmarks.push_back({"main", std::next(write)->moment.events, "Mine."});
        scene.story.besideCaptions = true;
        open(scene);
        EXPECT_TRUE(has(texts(StepsFor::figure), "committed. Mine.")) << "randomScene(" << seed << ")";
    }
    EXPECT_GT(tried, 0);
}

TEST_F(MessageScenes, AHeartbeatIsNotSeenToBringAnEntry) {
    act(R"({"event": 22, "time": 350881, "do": "cut", "from": 2, "to": 3},
           {"event": 97, "time": 1056468, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 167, "time": 1815972, "do": "submit", "server": "leader", "command": "set x 2"})",
        205);
    const scene::VideoScript video = gif();
    const auto grows = std::ranges::find_if(video.frames, [this](const scene::VideoFrame& each) {
        return history().stateAfter(each.events).server(2).persistent.log.lastIndex() > 0;
    });
    ASSERT_TRUE(grows != video.frames.begin() && grows != video.frames.end());
    const raft::Cluster before = history().stateAfter(std::prev(grows)->events);
    for (const raft::InFlight& each : before.inFlight()) {
        const auto* request = std::get_if<raft::AppendEntries>(&each.message->body);
        EXPECT_FALSE(request && request->entries.empty() && each.message->to == 2 &&
                     !video.hidden.contains({each.cause, 2}));
    }
}

TEST_F(MessageScenes, AHealingSaysThatHeartbeatsLeaveAStrayEntry) {
    act(R"({"event": 33, "time": 305297, "do": "partition", "groups": [[3, 4]]},
           {"event": 34, "time": 305297, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 64, "time": 485755, "do": "stop", "server": 3}, {"event": 163, "time": 1248490, "do": "healAll"},
           {"event": 222, "time": 1610731, "do": "submit", "server": "leader", "command": "set x 2"})",
        263, 5);
    EXPECT_EQ(stepWith("heals").text,
              "The network heals. S4 keeps x=1, since the leader has nothing else in its place.");
}

TEST_F(MessageScenes, BesideADroppedCopyTheOtherOneIsStillOnItsWay) {
    act(R"({"event": 19, "time": 324443, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 20, "time": 324443, "do": "drop", "id": 18},
           {"event": 21, "time": 331495, "do": "submit", "server": "leader", "command": "set y 2"})",
        44);
    const auto goesToFirst = [](const auto& each) { return each.message.message->to == 1 && !each.isLost; };
    for (const char* step : {"is dropped", "sends y=2"})
        EXPECT_TRUE(std::ranges::any_of(arrowsOfStep(step), goesToFirst)) << step;
    EXPECT_TRUE(has(texts(), "S3 has no answer from S1 and S2 yet, and sends x=1 again."));
}

TEST_F(MessageScenes, ACommitOnASlowNetworkSaysHowLongItTook) {
    act(R"({"at": 400, "do": "setTiming", "latency": [50, 50]}, )" + write(500, "x=1"), 60);
    EXPECT_TRUE(has(texts(), "x=1 to S3, and it is committed. That took 100 ms.")) << raft::listOf(texts(), "\n");
}

TEST_F(MessageScenes, AMessageThatIsAboutToBeDroppedDoesNotSeemToArrive) {
    settings_.endsOnOutcome = true;
    act(R"({"at": 250, "do": "stop", "server": 2}, )" + write(300, "x=1") +
            R"(, {"at": 302, "do": "drop", "message": "AppendEntries", "to": 1})",
        45);
    const auto isPending = [](const scene::FigureArrow& each) {
        return each.isPending && each.message.message->to == 1;
    };
    EXPECT_TRUE(std::ranges::any_of(arrowsOfStep("A client sends"), isPending));
    const std::vector<scene::FigureArrow> again = arrowsOfStep("sends x=1 again");
    ASSERT_EQ(again.size(), 1U) << "the stopped server has no part in that step";
    EXPECT_FALSE(again.front().isPending);
}

TEST_F(MessageScenes, ADroppedAnswerToAHeartbeatIsCalledSo) {
    act(R"({"at": 243, "do": "drop", "message": "AppendEntriesReply", "to": 3})", 25);
    EXPECT_TRUE(has(texts(), "An answer to a heartbeat from")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
