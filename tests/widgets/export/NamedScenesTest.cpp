// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes whose servers have names of their own.

namespace raftarium {

class NamedScenes : public ActedScenes {
protected:
    NamedScenes() { settings_.endsOnOutcome = true; }

    /// The third leads from 184 ms on.
    void actAmong(const std::vector<std::string>& names, const std::string& actions, int events) {
        std::vector<std::string> servers;
        servers.reserve(names.size());
        for (const std::string& name : names)
            servers.push_back(R"({"id": )" + std::to_string(servers.size() + 1) + R"(, "name": ")" + name + "\"}");
        open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"seed": 0, "servers": [)" +
                                raft::listOf(servers) + R"(]}, "actions": [)" + actions + R"(], "ends": {"main": )" +
                                std::to_string(events) + "}}")
                 .value());
    }
    void actShutdownOfSite() {
        actAmong({"Dublin-1", "Dublin-2", "Frankfurt-1", "Frankfurt-2", "Paris"},
                 write(250, "x=1") + R"(, {"at": 350, "do": "setOptions", "leadershipTransfer": true},
                 {"do": "transfer", "to": 1}, {"at": 450, "do": "stop", "server": 3}, {"do": "stop", "server": 4}, )" +
                     write(500, "x=2"),
                 110);
    }
    void actBrokenLink() {
        actAmong({"Tokyo", "Ohio", "London"},
                 write(235, "x=1") + R"(, {"time": 373011, "event": 32, "do": "cut", "from": 1, "to": 3},
                 {"do": "submit", "server": "leader", "command": "set x 2"})",
                 70);
    }
};

TEST_F(NamedScenes, SlidesAndFiguresHaveWholeNames) {
    actShutdownOfSite();
    for (const Texts& words : {wordsOfSlides(), wordsOfFigure()}) {
        EXPECT_GT(std::ranges::count(words, "Frankfurt-2"), 0);
        EXPECT_GT(std::ranges::count(words, "voted for Dublin-1"), 0);
        EXPECT_FALSE(has(words, "…")) << raft::listOf(words, "\n");
    }
}

TEST_F(NamedScenes, ASiteThatHasHandedOverIsShutDown) {
    actShutdownOfSite();
    expectEverywhere("Frankfurt-1 and Frankfurt-2 are shut down.");
}

TEST_F(NamedScenes, ARefusalSaysThatItsCandidateHasTimedOut) {
    actBrokenLink();
    EXPECT_TRUE(stepWith("gets no vote").text.starts_with("Tokyo hears from no leader")) << raft::listOf(texts(), "\n");
}

TEST_F(NamedScenes, AFigureHasAnOutageThatNoClientMeets) {
    actBrokenLink();
    EXPECT_TRUE(has(wordsOfFigure(), "over after"));
}

TEST_F(NamedScenes, ASlideExplainsTheRingOfAConfiguration) {
    act(write(300, "x=1"), 40);
    EXPECT_FALSE(has(wordsOfSlides(), "change of members"));
    act(write(300, "x=1") + R"(, {"at": 400, "do": "removeServer", "server": 1})", 70, 3,
        R"({"jointConsensus": true})");
    EXPECT_GT(std::ranges::count(wordsOfSlides(), "change of members"), 0);
}

TEST_F(NamedScenes, EachServerWhoseRefusalIsDrawnIsLabelledSo) {
    act(R"({"event": 25, "time": 253713, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 55, "time": 347293, "do": "partition", "groups": [[2]]},
           {"event": 96, "time": 562159, "do": "submit", "server": "leader", "command": "set x 2"},
           {"event": 145, "time": 793185, "do": "healAll"})",
        181, 5);
    ASSERT_TRUE(has(texts(), "no vote from S1, S3, S4 and S5")) << raft::listOf(texts(), "\n");
    EXPECT_EQ(std::ranges::count(wordsOfSlides(), "refused S2"), 4);
}

} // namespace raftarium
