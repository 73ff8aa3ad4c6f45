// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes in which the author changes the timing or the options.

namespace raftarium {

class SettingScenes : public ActedScenes {
protected:
    /// The text of the step of a change that comes between two writes.
    std::string textOfChange(const std::string& change) {
        act(write(300, "x=1") + R"(, {"at": 400, )" + change + "}, " + write(410, "x=2"), 60);
        for (const ExportedStep& step : steps()) {
            if (step.moment.events == history().actions()[1].event + 1)
                return step.text;
        }
        return {};
    }
};

TEST_F(SettingScenes, RareHeartbeatsAreToldAsTheCauseOfElections) {
    act(R"({"event": 27, "time": 401917, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 52, "time": 579175, "do": "setTiming", "heartbeat": 400},
           {"event": 78, "time": 1206790, "do": "setTiming", "heartbeat": 50},
           {"event": 104, "time": 1424157, "do": "submit", "server": "leader", "command": "set x 2"})",
        139);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "every 400 ms") && has(told, "every 50 ms")) << raft::listOf(told, "\n");
        EXPECT_TRUE(has(told, "can time out between two heartbeats")) << raft::listOf(told, "\n");
        EXPECT_FALSE(has(told, "So it goes on"));
    }
}

TEST_F(SettingScenes, EveryKindOfChangeHasAStep) {
    for (const auto& [change, words] : std::vector<std::pair<std::string, std::string>>{
             {R"("do": "setTiming", "diskWrite": [2, 2])", "A write to disk now takes 2 ms."},
             {R"("do": "setTiming", "duplicationPerMillion": 1000)", "arrive twice"},
             {R"("do": "setTiming", "heartbeats": "manual")", "no longer send heartbeats"},
             {R"("do": "setOptions", "pipelining": 4)", "up to 4 messages"},
             {R"("do": "setOptions", "entriesPerMessage": 8)", "up to 8 entries"},
             {R"("do": "setOptions", "acceleratedBackoff": true)", "by whole terms"},
             {R"("do": "setOptions", "snapshots": {"everyEntries": 5})", "a snapshot every 5 entries"},
             {R"("do": "setOptions", "leaseReads": true, "checkQuorum": true, "leaderStickiness": true)",
              "with a lease"},
             {R"("do": "setOptions", "uncommittedEntries": 9)", "The settings of the protocol change."}})
        EXPECT_TRUE(has({textOfChange(change)}, words)) << change;
}

TEST_F(SettingScenes, AnOptionOfOneServerIsNotToldAsOneOfAll) {
    EXPECT_EQ(textOfChange(R"("do": "setOptions", "server": 1, "preVote": true)"),
              "The settings of the protocol change.");
}

TEST_F(SettingScenes, BlockedRequestsAreNotCalledALostMajority) {
    act(R"({"at": 283, "do": "block", "message": "RequestVote"}, {"at": 601, "do": "stop", "server": 3})", 150, 5);
    EXPECT_EQ(source_->title(), "When requests for votes get lost");
    EXPECT_TRUE(has({stepWith("S3 crashes").text}, "Enough servers run, but with these messages blocked"));
}

TEST_F(SettingScenes, LinksThatAreSetAtOneMomentAreOneAction) {
    act(R"({"at": 300, "do": "setTiming", "latency": [50, 50], "from": 2, "to": 3},
           {"do": "setTiming", "latency": [50, 50], "from": 3, "to": 2},
           {"do": "setTiming", "latency": [50, 50], "from": 1, "to": 2},
           {"do": "setTiming", "latency": [50, 50], "from": 2, "to": 1}, )" +
            write(400, "x=1") + ", " + write(500, "x=2") + ", " + write(600, "x=3"),
        90);
    EXPECT_EQ(sizeOfScene(*source_, raft::kMainBranch), 1);
    EXPECT_LE(gif().frames.front().events, history().actions().front().event);
}

TEST_F(SettingScenes, ALossyNetworkIsToldWithItsRate) {
    act(R"({"at": 250, "do": "setTiming", "lossPerMillion": 125000}, {"at": 300, "do": "setTiming", "lossPerMillion": 0},
           {"at": 350, "do": "setTiming", "lossPerMillion": 500000, "from": 3, "to": 1})",
        35);
    EXPECT_TRUE(has(texts(), "The network now loses 12.5 percent of its messages.")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "The network no longer loses messages at random."));
    EXPECT_TRUE(has(texts(), "The link from S3 to S1 now loses 50 percent of its messages."));
}

} // namespace raftarium
