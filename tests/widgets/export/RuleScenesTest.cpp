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

TEST_F(RuleScenes, ACompareAndSetOfAMissingKeyIsSaidToFail) {
    act(write(350, "cas x 1 2"), 40);
    expectEverywhere("fails and changes nothing: it expects 1, but x has no value.");
}

TEST_F(RuleScenes, AReadAfterTheLeaseSaysThatItHasRunOut) {
    act(write(355, "x=1") + R"(, {"at": 496, "do": "partition", "groups": [[3]]},
        {"at": 516, "do": "read", "key": "x", "server": 3, "mode": "lease"},
        {"at": 587, "do": "read", "key": "x", "server": 3, "mode": "lease"})",
        69, 3, R"({"leaderStickiness": true, "checkQuorum": true, "leaseReads": true})");
    expectEverywhere("S3 trusts its lease");
    expectEverywhere("S3 cannot answer: its lease has run out");
}

TEST_F(RuleScenes, AFollowerSaysWhomItAsksForARead) {
    const std::string read = R"("do": "read", "key": "x", "server": 1, "mode": "readIndex"})";
    act(write(350, "x=1") + R"(, {"at": 500, )" + read + R"(, {"at": 600, "do": "partition", "groups": [[1]]},
        {"at": 610, )" +
            read + R"(, {"at": 1000, )" + read,
        110, 3, R"({"readIndex": true})");
    expectEverywhere("S1 does not lead, so it asks S3 how much is committed.");
    expectEverywhere("S1 has to ask S3 how much is committed, but does not reach it.");
    expectEverywhere("S1 refuses, because it knows no leader to ask.");
}

TEST_F(RuleScenes, VotesOfAnEarlierTermAreSaidNotToCount) {
    act(write(324, "x=1") +
            R"(, {"at": 509, "do": "timeout", "server": 1}, {"at": 518.4, "do": "timeout", "server": 1})",
        79);
    expectEverywhere("The votes of S2 and S3 are for term 2, so S1 does not count them in term 3.");
    EXPECT_TRUE(has(texts(), "runs out early. S1 asks for votes in term 3.")) << raft::listOf(texts(), "\n");
}

TEST_F(RuleScenes, AnEntryThatAnElectionOvertakesIsSaidToBeRefused) {
    act(write(332, "x=1") + R"(, {"at": 339.3, "do": "timeout", "server": 4})", 78, 5);
    expectEverywhere("S4 is already in term 2, and so refuses x=1 from S3.");
    EXPECT_FALSE(has(texts(), "refuses a message"));
    EXPECT_EQ(arrowsOfStep("gets no vote from S1, S2, S3 and S5").size(), 4U);
}

TEST_F(RuleScenes, EarlyTimeoutsOfOneMomentShareASentence) {
    act(R"({"at": 350, "do": "timeout", "server": 1}, {"do": "timeout", "server": 2})", 50);
    expectEverywhere("S1 and S2 time out together");
}

TEST_F(RuleScenes, ALeaderThatIsRemovedBehindAPartitionIsSaidNotToKnow) {
    act(R"({"at": 457, "do": "partition", "groups": [[3]]},
           {"at": 713, "do": "changeConfiguration", "voters": [1, 2], "learners": [], "method": "joint"})",
        110, 3, R"({"jointConsensus": true})");
    expectEverywhere("has not heard of that, and still acts as leader.");
}

TEST_F(RuleScenes, ALearnerIsNamedWhenItCrashesAndWhenItReturnsAsAVoter) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
           {"at": 500, "do": "stop", "server": 4},
           {"at": 600, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"},
           {"at": 900, "do": "restart", "server": 4})",
        150, 3, R"({"jointConsensus": true})");
    expectEverywhere("S4 goes down. It is only a learner");
    EXPECT_TRUE(has(texts(), "S4 restarts. It is a voter by now")) << raft::listOf(texts(), "\n");
}

TEST_F(RuleScenes, AChangeThatIsCommittedIsNotSaidToWait) {
    act(R"({"at": 350, "do": "changeConfiguration", "voters": [1, 2], "learners": [], "method": "joint"})", 110, 3,
        R"({"jointConsensus": true})");
    ASSERT_TRUE(has(texts(), "wins term 2")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(texts(), "from an earlier term")) << raft::listOf(texts(), "\n");
}

TEST_F(RuleScenes, ANoOpIsNamedAsTheCauseOfACommit) {
    act(write(350, "x=1") + R"(, {"at": 359, "do": "stop", "server": 3})", 70, 3, R"({"noOp": true})");
    expectEverywhere("A majority holds the new leader's no-op");
}

TEST_F(RuleScenes, TheCommitOfAReplacedLeaderIsExplained) {
    act(write(350, "x=1") + R"(, {"do": "pause", "server": 3}, {"at": 950, "do": "resume", "server": 3})", 90);
    expectEverywhere("x=1 is committed. The old leader S3 counts answers from before the election.");
}

TEST_F(RuleScenes, AHandoverThatHasJustBegunIsToldToItsEnd) {
    settings_.endsOnOutcome = true;
    act(R"({"event": 20, "do": "transfer", "to": 2})", 21, 3, R"({"leadershipTransfer": true})");
    expectEverywhere("S2 wins term 2");
}

TEST_F(RuleScenes, ALeaderSaysWhyAReadHasToWait) {
    const std::string read = R"("do": "read", "key": "x", "server": 3, "mode": )";
    act(write(350, "x=1") + R"(, {"at": 500, )" + read + R"("readIndex"}, {"at": 600, "do": "transfer", "to": 2},
        {"at": 601, )" +
            read + R"("lease"})",
        90, 3, R"({"readIndex": true, "leaseReads": true, "leaderStickiness": true, "checkQuorum": true,
                   "leadershipTransfer": true})");
    EXPECT_TRUE(has(texts(), "S3 first asks a majority whether it still leads.")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "because a transfer ends its lease.")) << raft::listOf(texts(), "\n");
}

TEST_F(RuleScenes, ANoOpIsNamedAsTheCauseOfALoss) {
    act(R"({"at": 350, "do": "partition", "groups": [[3]]}, )" + write(370, "x=1"), 80, 3, R"({"noOp": true})");
    expectEverywhere("x=1 is lost: the new leader's no-op is committed in its place.");
}

TEST_F(RuleScenes, TheRemovalOfALearnerIsTold) {
    act(R"({"at": 300, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [4], "method": "joint"},
           {"at": 500, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [], "method": "joint"})",
        90, 3, R"({"jointConsensus": true})");
    expectEverywhere("An operator asks to remove S4.");
    expectEverywhere("The learner S4 is removed");
}

TEST_F(RuleScenes, AnOldLeaderStepsDownBeforeItDeletesItsChange) {
    act(write(350, "x=1") + R"(, {"at": 500, "do": "partition", "groups": [[3]]},
           {"at": 505, "do": "changeConfiguration", "voters": [2, 3], "learners": [], "method": "single"}, )" +
            write(1105, "x=2") + R"(, {"at": 1255, "do": "healAll"})",
        150, 3, R"({"singleServerChanges": true})");
    const std::string told = raft::listOf(texts(), "\n");
    ASSERT_NE(told.find("deletes a change"), std::string::npos) << told;
    EXPECT_LT(told.find("steps down"), told.find("deletes a change")) << told;
}

TEST_F(RuleScenes, AServerThatHasMissedItsDemotionBringsNoMajorityBack) {
    act(R"({"at": 435, "do": "stop", "server": 1},
           {"at": 548.5, "do": "changeConfiguration", "voters": [2, 3], "learners": [1], "method": "joint"}, )" +
            write(562, "x=1") +
            R"(, {"at": 1086, "do": "stop", "server": 3}, {"at": 1246, "do": "restart", "server": 1})",
        126, 3, R"({"jointConsensus": true})");
    EXPECT_FALSE(has(texts(), "can elect")) << raft::listOf(texts(), "\n");
    EXPECT_FALSE(has(textsOfGif(), "majority is back")) << raft::listOf(textsOfGif(), "\n");
    expectEverywhere("has missed the change of members");
    const std::string figure = raft::listOf(texts(StepsFor::figure), "\n");
    EXPECT_LT(figure.find("sends x=1"), figure.find("x=1 is committed")) << figure;
}

TEST_F(RuleScenes, AStaleReadFromANewLeaderNamesItsCause) {
    act(write(351, "x=1") + ", " + write(701, "x=2") + R"(, {"at": 720.6, "do": "stop", "server": 3},
        {"at": 1288, "do": "read", "key": "x", "server": "leader", "mode": "local"})",
        110);
    expectEverywhere(
        "x was already 2 when the client asked. This is a local read, and the new leader learns of that commit only");
}

TEST_F(RuleScenes, TheLastHeartbeatOfADeposedLeaderIsNoStep) {
    act(R"({"at": 408.7, "do": "pause", "server": 3}, {"at": 1069, "do": "stop", "server": 4}, {"do": "stop", "server": 5}, )" +
            write(1224, "x=1") + R"(, {"at": 1667.3, "do": "resume", "server": 3})",
        391, 5);
    EXPECT_TRUE(texts(StepsFor::figure).back().starts_with("x=1 is committed."));
    EXPECT_EQ(arrowsOfStep("can copy it only to S1").size(), 3U) << "one to S1, two crosses, and none to the paused S3";
}

TEST_F(RuleScenes, AStuckPromotionIsToldOnceAndEverywhere) {
    act(R"({"at": 333, "do": "changeConfiguration", "voters": [2, 3], "learners": [1], "method": "joint"},
           {"at": 1057, "do": "stop", "server": 2}, )" +
            write(1196, "x=1") +
            R"(, {"at": 1684, "do": "promote", "server": 1}, {"at": 2189, "do": "restart", "server": 2})",
        315, 3, R"({"jointConsensus": true})");
    expectEverywhere("cannot commit the change.");
    EXPECT_TRUE(has(texts(StepsFor::figure), "A client sends x=1")) << raft::listOf(texts(StepsFor::figure), "\n");
    EXPECT_FALSE(has({texts().back()}, "same log")) << texts().back();
}

TEST_F(RuleScenes, ARemovedServerIsNotMissedWhileNobodyLeads) {
    act(write(266, "x=1") +
            R"(, {"at": 491.5, "do": "changeConfiguration", "voters": [4, 5, 6], "learners": [], "method": "joint"},
           {"at": 714, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, {"do": "stop", "server": 3})",
        140, 3, R"({"jointConsensus": true})");
    expectEverywhere("S1, S2 and S3 are shut down.");
    EXPECT_FALSE(has(textsOfGif(), "repairs")) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(RuleScenes, TwoPausedLeadersAreToldWithBothElectionsAndTheCatchUp) {
    act(R"({"at": 347.9, "do": "pause", "server": 3}, )" + write(1114, "x=2") +
            R"(, {"at": 1404.3, "do": "pause", "server": 1},
           {"at": 1456.2, "do": "resume", "server": 3}, {"at": 1886.3, "do": "resume", "server": 1})",
        255);
    EXPECT_EQ(source_->title(), "Raft, step by step: 2 pauses and new elections");
    EXPECT_TRUE(has(texts(), "and steps down. It catches up on x=2.")) << raft::listOf(texts(), "\n");
}

TEST_F(RuleScenes, AServerThatRestartsIsSaidToHaveMissedAnElection) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 400, "do": "timeout", "server": 2}, )" + write(500, "x=1") +
            R"(, {"at": 700, "do": "restart", "server": 1})",
        80);
    EXPECT_EQ(stepWith("S1 restarts").text, "S1 restarts. It has missed the election of S2, and lacks x=1.");
}

TEST_F(RuleScenes, AServerThatHasMissedOnlyAChangeIsSaidToCatchUp) {
    const std::string change = R"({"at": 316, "do": "stop", "server": 1},
        {"at": 401, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"}, )";
    const std::string restart = R"({"at": 1008, "do": "restart", "server": 1})";
    const std::string options = R"({"jointConsensus": true, "leadershipTransfer": true})";
    act(change + restart, 200, 3, options);
    EXPECT_EQ(stepWith("S1 restarts").text, "S1 restarts. It has missed the change of members.");
    expectEverywhere("S1 catches up, and only now learns of the change of members.");
    act(change + R"({"at": 786, "do": "transfer", "to": 4}, )" + restart, 200, 3, options);
    expectEverywhere("takes entries from S4, and only now learns that S4 is a voter.");
}

TEST_F(RuleScenes, AVoterThatBecomesALearnerIsNotSaidToJoin) {
    act(R"({"at": 405, "do": "changeConfiguration", "voters": [2, 3], "learners": [1], "method": "joint"},
           {"at": 813, "do": "changeConfiguration", "voters": [3], "learners": [1, 2], "method": "joint"})",
        130, 3, R"({"jointConsensus": true})");
    expectEverywhere("S3 is the only voter.");
    EXPECT_FALSE(has(texts(), "joins")) << raft::listOf(texts(), "\n");
}

TEST_F(RuleScenes, WordsAboutAPassingStateDoNotStayAboveTheNextText) {
    act(R"({"at": 333.159, "do": "partition", "groups": [[1, 4, 5], [2, 3]]},
           {"do": "submit", "server": 3, "command": "x=7"}, {"at": 409.92, "do": "stop", "server": 3},
           {"do": "healAll"}, {"do": "timeout", "server": 2}, )" +
            write(465, "y=8"),
        145, 5);
    const scene::VideoScript video = gif();
    EXPECT_TRUE(has(textsOfGif(), "S2 tries earlier entries until S1, S4 and S5 accept."))
        << raft::listOf(textsOfGif(), "\n");
    for (const scene::SheetText& text : video.texts)
        EXPECT_FALSE(has({text.before}, "tries earlier entries")) << text.whole();
}

} // namespace raftarium
