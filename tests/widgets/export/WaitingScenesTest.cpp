// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes in which something takes long: a disk, or a message. What waits must not look done, or gone.

namespace raftarium {

class WaitingScenes : public DialogScenes {
protected:
    static std::string slowDisk(int time, int server) {
        return R"({"do": "disk", "state": "slow", "at": )" + std::to_string(time) + R"(, "server": )" +
               std::to_string(server) + "}";
    }
    void actSlowDisks() {
        act(write(250, "x=1") + ", " + slowDisk(330, 1) + ", " + write(380, "x=2") + ", " + slowDisk(560, 2) + ", " +
                write(620, "x=3"),
            110);
    }
    void actDelay() {
        act(write(250, "x=1") + R"(, {"at": 252, "do": "delay", "message": "AppendEntries", "to": 1, "by": 300}, )" +
                write(350, "x=2"),
            75);
    }
    /// Both links of the leader take 80 ms each way.
    void actSlowLinks(const std::string& then, int events) {
        act(R"({"at": 300, "do": "setTiming", "from": 1, "to": 3, "latency": [80, 80]},
               {"do": "setTiming", "from": 3, "to": 1, "latency": [80, 80]},
               {"do": "setTiming", "from": 2, "to": 3, "latency": [80, 80]},
               {"do": "setTiming", "from": 3, "to": 2, "latency": [80, 80]}, )" +
                then,
            events, 3, R"({"leadershipTransfer": true})");
    }
    /// What the still of a step draws.
    scene::StageFacts factsOfStep(const char* words) {
        static_cast<void>(arrowsOfStep(words));
        return scene::factsOf(source_->maker().frame());
    }
    /// The servers whose last entry is marked as not stored.
    Texts writersIn(const char* words) {
        Texts names;
        for (const scene::ServerFact& each : factsOfStep(words).servers) {
            if (!each.tail.empty() && each.tail.back().sign == scene::EntrySign::unwritten)
                names.push_back(each.name);
        }
        return names;
    }
    static bool hasDelayedMessage(const scene::StageFacts& facts) {
        return std::ranges::any_of(facts.messages, &scene::MessageFact::isDelayed);
    }
};

TEST_F(WaitingScenes, AnEntryIsMarkedUntilItsSlowDiskHasStoredIt) {
    actSlowDisks();
    EXPECT_EQ(writersIn("without waiting for S1"), Texts{"S1"});
    EXPECT_EQ(writersIn("The disk of S2 becomes slow"), Texts());
    EXPECT_EQ(writersIn("the commit has to wait"), (Texts{"S1", "S2"}));
    EXPECT_TRUE(has(wordsOfFigure(), "not on disk yet"));
    EXPECT_TRUE(has(wordsOfSlides(), "not on disk yet"));
}

TEST_F(WaitingScenes, OnlyACommitThatNeedsASlowDiskIsSaidToWait) {
    actSlowDisks();
    expectEverywhere("S1 and S2 have got x=3, but their slow disks must store it before they may confirm it.");
    EXPECT_FALSE(has(texts(), "got x=2"));
}

TEST_F(WaitingScenes, AnEntryThatIsLostInACrashNamesTheSlowDisk) {
    act(slowDisk(250, 3) + ", " + write(300, "x=1") + R"(, {"at": 340, "do": "stop", "server": 3})", 50);
    expectEverywhere("The slow disk of S3 had not finished writing.");
}

TEST_F(WaitingScenes, ADelayedMessageIsMarkedInEachStillUntilItArrives) {
    actDelay();
    EXPECT_FALSE(hasDelayedMessage(factsOfStep("A client sends x=1")));
    for (const char* words : {"is delayed by", "x=1 is committed", "has caught up", "sends x=2", "The delayed message"})
        EXPECT_TRUE(hasDelayedMessage(factsOfStep(words))) << words;
    EXPECT_TRUE(has(wordsOfFigure(), "delayed message"));
}

TEST_F(WaitingScenes, AVideoShowsADelayedMessageBesideTheTextOfItsArrival) {
    actDelay();
    const scene::VideoScript video = gif();
    const auto arrival = std::ranges::find_if(video.frames, [&video](const scene::VideoFrame& each) {
        return video.texts.at(each.text - 1).main.starts_with("The delayed message");
    });
    ASSERT_NE(arrival, video.frames.end());
    EXPECT_TRUE(hasDelayedMessage(factsOf(video, static_cast<std::size_t>(arrival - video.frames.begin()))));
    EXPECT_TRUE(std::ranges::any_of(video.samples, &scene::MessageFact::isDelayed));
}

TEST_F(WaitingScenes, TheHeartbeatsOfADeafLeaderAreDrawn) {
    act(R"({"at": 340, "do": "block", "to": 3}, )" + write(420, "x=1"), 70);
    const std::vector<scene::FigureArrow> arrows = arrowsOfStep("still get heartbeats");
    ASSERT_EQ(arrows.size(), 2U);
    for (const scene::FigureArrow& each : arrows)
        EXPECT_TRUE(each.message.message->isHeartbeat() && each.message.message->from == 3 && !each.isLost);
    EXPECT_TRUE(has(wordsOfFigure(), "blocked messages"));
}

TEST_F(WaitingScenes, TheLegendExplainsASlowLink) {
    act(R"({"at": 330, "do": "setTiming", "from": 3, "to": 1, "latency": [80, 100]}, )" + write(380, "x=1"), 50);
    EXPECT_TRUE(has(wordsOfFigure(), "slow or lossy link"));
}

TEST_F(WaitingScenes, ALinkThatIsSlowBothWaysIsToldOnce) {
    actSlowLinks(write(500, "x=1"), 70);
    expectEverywhere("Messages between S1 and S3 now take 80 ms.");
    EXPECT_FALSE(has(texts(), "Messages from"));
    EXPECT_TRUE(has(texts(), "The links to S1 and S2 are slow, and there is no majority without them."));
}

TEST_F(WaitingScenes, AHandoverOverSlowLinksIsNotSaidToHaveFailed) {
    actSlowLinks(R"({"at": 500, "do": "transfer", "to": 1})", 90);
    EXPECT_TRUE(has(texts(), "S1 wins term 2")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "has not taken over"));
}

TEST_F(WaitingScenes, FullDisksAreNotCalledMissingAnswers) {
    act(R"({"at": 330, "do": "disk", "server": 1, "state": "full"}, {"at": 460, "do": "disk", "server": 2, "state": "full"})",
        50);
    EXPECT_TRUE(has(texts(), "Now S3 cannot commit. S1 and S2 run, but their disks are full."))
        << raft::listOf(texts(), "\n");
}

TEST_F(WaitingScenes, ALeaderWithAFullDiskWaitsForAnOperator) {
    act(R"({"at": 330, "do": "disk", "server": 3, "state": "full"}, {"at": 700, "do": "transfer", "to": 1})", 80, 3,
        R"({"leadershipTransfer": true})");
    expectEverywhere("so it can take no more commands. The followers still get heartbeats");
    expectEverywhere("An operator asks S3 to transfer its leadership to S1.");
    EXPECT_EQ(arrowsOfStep("still get heartbeats").size(), 2U);
}

TEST_F(WaitingScenes, OnlyAVeryFastClockIsSaidToOutrunTheHeartbeats) {
    act(R"({"at": 340, "do": "clock", "server": 1, "speed": 4})", 40);
    EXPECT_TRUE(has(texts(), "can run out between two heartbeats"));
    act(R"({"at": 340, "do": "clock", "server": 1, "speed": 2})", 40);
    EXPECT_TRUE(has(texts(), "so its timers run out sooner"));
}

TEST_F(WaitingScenes, AServerThatInstallsASnapshotShowsItsValues) {
    act(R"({"at": 230, "do": "stop", "server": 1}, )" + write(380, "x=2") +
            R"(, {"at": 540, "do": "snapshot", "server": 3}, {"at": 620, "do": "restart", "server": 1})",
        80, 3, R"({"snapshots": {"everyEntries": 0}})");
    EXPECT_EQ(factsOfStep("installs the snapshot").find(1)->keys, "x=2");
}

TEST_F(WaitingScenes, ADelayedMessageToAStoppedServerIsSaidToBeLost) {
    act(write(250, "x=1") + R"(, {"at": 252, "do": "delay", "message": "AppendEntries", "to": 1, "by": 200},
                                 {"at": 350, "do": "stop", "server": 1})",
        50);
    EXPECT_TRUE(has(texts(), "The delayed message from S3 is lost, because S1 is down."));
}

} // namespace raftarium
