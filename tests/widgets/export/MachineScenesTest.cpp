// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes in which something is wrong with a server's machine: its clock, or its disk.

namespace raftarium {

class MachineScenes : public DialogScenes {
protected:
    Texts wordsOfStep(const char* words) {
        return wordsOn(source_->picture(stepWith(words).moment, source_->look({960, 540}, {scene::Part::stage}), true));
    }
};

TEST_F(MachineScenes, AClockThatHasJumpedIsMarkedWithItsJump) {
    act(write(250, "x=1") + R"(, {"at": 400, "do": "clock", "server": 1, "jump": 400},
                                 {"at": 600, "do": "clock", "server": 2, "jump": -300})",
        80);
    EXPECT_FALSE(has(wordsOfStep("x=1"), "400"));
    EXPECT_TRUE(has(wordsOfStep("S1 jumps"), "+400 ms"));
    EXPECT_TRUE(has(wordsOfSlides(), "−300 ms"));
    EXPECT_TRUE(has(wordsOfFigure(), "wrong clock"));
}

TEST_F(MachineScenes, AClockThatKeepsTimeAgainHasNoMark) {
    act(write(250, "x=1") + R"(, {"at": 300, "do": "clock", "server": 1, "jump": -100},
                                 {"at": 400, "do": "clock", "server": 1, "speed": 0.5},
                                 {"at": 600, "do": "clock", "server": 1, "speed": 1})",
        80);
    EXPECT_FALSE(has(wordsOfStep("keeps time again"), " ms"));
}

TEST_F(MachineScenes, ARunningServerThatLosesItsDiskIsSaidToGoDown) {
    act(write(250, "x=1") + R"(, {"at": 400, "do": "disk", "server": 1, "state": "lost"})", 50);
    expectEverywhere("S1 goes down, and loses all that was on its disk.");
    act(write(250, "x=1") + R"(, {"at": 350, "do": "stop", "server": 1},
                                 {"at": 400, "do": "disk", "server": 1, "state": "lost"})",
        50);
    expectEverywhere("S1 loses all that was on its disk.");
}

TEST_F(MachineScenes, AStoppedServerIsNotSaidToHearALeaderWithAFullDisk) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 400, "do": "disk", "server": 3, "state": "full"})", 50);
    EXPECT_TRUE(has(texts(), "is full"));
    EXPECT_FALSE(has(texts(), "still get heartbeats"));
}

} // namespace raftarium
