// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/widgets/export/ActedScenes.h"

// Scenes in which a client sends the same request again.

namespace raftarium {

class RetryScenes : public DialogScenes {};

TEST_F(RetryScenes, AWriteAfterItsRefusalIsARetry) {
    act(writeTo(1, 300, "x=1") + ", " + write(350, "x=1"), 40);
    expectEverywhere("A client sends x=1 to S1.");
    expectEverywhere("The client retries x=1 at S3");
}

TEST_F(RetryScenes, AWriteThatWasStuckElsewhereIsARetry) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + writeTo(3, 320, "x=1") + ", " + write(900, "x=1"), 90);
    expectEverywhere("The client retries x=1 at S");
}

TEST_F(RetryScenes, AWriteThatHasSucceededIsNotRetried) {
    act(writeTo(1, 300, "x=1") + ", " + write(350, "x=1") + ", " + write(450, "x=2") + ", " + write(550, "x=1"), 80);
    EXPECT_TRUE(has(texts(), "A client sends x=1 to S3"));
}

TEST_F(RetryScenes, AnotherWriteAfterARefusalIsNoRetry) {
    act(writeTo(1, 300, "x=1") + ", " + write(350, "x=2"), 40);
    EXPECT_TRUE(has(texts(), "A client sends x=2 to S3"));
}

TEST_F(RetryScenes, ASecondRefusalTakesTheBoxOfTheFirst) {
    act(writeTo(1, 300, "x=1") + ", " + writeTo(2, 350, "x=1"), 40);
    const Texts written = wordsOfSlides();
    EXPECT_EQ(std::ranges::count(written, "client to S1: x=1"), 1);
    EXPECT_TRUE(has(written, "client to S2: x=1"));
}

TEST_F(RetryScenes, ARetryThatReplacesItsFirstTryIsNoLoss) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + writeTo(3, 320, "x=1") + ", " + write(900, "x=1") +
            R"(, {"at": 1100, "do": "healAll"})",
        170);
    expectEverywhere("The retry has the index of the first try");
    expectEverywhere("The retry stays committed.");
    EXPECT_FALSE(has(texts(), "is lost:"));
    EXPECT_FALSE(has(wordsOfSlides(), "no answer, and lost"));
}

TEST_F(RetryScenes, AWriteThatHasReplacedALostOneIsNotRetried) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + writeTo(3, 320, "x=1") + ", " + write(900, "x=2") +
            R"(, {"at": 1000, "do": "healAll"}, )" + write(1200, "x=3") +
            R"(, {"at": 1300, "do": "stop", "server": 3}, )" + write(1400, "x=2"),
        200);
    EXPECT_TRUE(has(texts(), "x=1 is lost"));
    EXPECT_TRUE(texts().back().starts_with("A client sends x=2")) << raft::listOf(texts(), "\n");
}

TEST_F(RetryScenes, ARetryDoesNotShareItsStepWithTheNextWrite) {
    act(R"({"at": 290, "do": "stop", "server": 2}, )" + writeTo(1, 300, "x=1") + ", " + write(350, "x=1") + ", " +
            write(420, "y=2"),
        50);
    expectEverywhere("The client retries x=1 at S3");
}

TEST_F(RetryScenes, AFirstTryThatItsRetryOverwritesIsNoLostWrite) {
    act(write(377, "stock=9") + R"(, {"at": 1104.866, "do": "stop", "server": 5},
           {"at": 1411.76, "do": "partition", "groups": [[2, 3]]}, )" +
            write(1518, "stock=8") +
            R"(, {"at": 1805.815, "do": "restart", "server": 5}, {"at": 1970.654, "do": "healAll"}, )" +
            write(2136, "stock=8"),
        384, 5);
    EXPECT_TRUE(has(texts(), "The retry has taken the place of the first try")) << raft::listOf(texts(), "\n");
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_FALSE(has(told, "is lost") || has(told, "deletes stock=8,")) << raft::listOf(told, "\n");
}

} // namespace raftarium
