// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes whose point is a single rule. Their texts have to name it, and little else.

namespace raftarium {

class RuleScenes : public ActedScenes {};

TEST_F(RuleScenes, ServersThatRunAgainTogetherShareASentence) {
    act(R"({"at": 386, "do": "pause", "server": 1}, {"do": "pause", "server": 2},
           {"at": 500, "do": "resume", "server": 1}, {"do": "resume", "server": 2})",
        50);
    EXPECT_EQ(stepWith("again").text, "S1 and S2 run again. S3 reaches a majority again.");
}

TEST_F(RuleScenes, TheDiskOfAFormerLeaderGivesWayToOtherNews) {
    act(R"({"at": 300, "do": "stop", "server": 2}, {"at": 400, "do": "stop", "server": 3},
           {"at": 1500, "do": "restart", "server": 3})",
        60);
    EXPECT_TRUE(stepWith("S3 restarts").text.starts_with("S3 restarts. It comes back as a follower. Failed elections"))
        << stepWith("S3 restarts").text;
}

TEST_F(RuleScenes, TheJumpOfATermGetsOneReason) {
    const std::string faults = R"({"at": 300, "do": "pause", "server": 2}, {"at": 400, "do": "stop", "server": 3}, )";
    act(faults + R"({"at": 1500, "do": "resume", "server": 2})", 70);
    EXPECT_TRUE(has(texts(), "S2 runs again. Failed elections have raised")) << raft::listOf(texts(), "\n");
    act(faults + R"({"at": 720, "do": "resume", "server": 2})", 50);
    EXPECT_TRUE(has(texts(), "S2 runs again. Messages from a later term wait")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
