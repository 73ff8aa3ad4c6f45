// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/StageFacts.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"

#include "tests/widgets/scene/SceneFixture.h"
#include "widgets/scene/words/Describe.h"

// What the stage reads of a cluster.

namespace scene {

using StageFactsTest = SceneTest;

TEST_F(StageFactsTest, FreshServersFollowWithoutTermAndLog) {
    const StageFacts facts = factsOf(frame);

    ASSERT_EQ(facts.servers.size(), 3U);
    EXPECT_EQ(facts.servers[1].name, "S2");
    EXPECT_EQ(facts.servers[1].role, RoleFact::follower);
    EXPECT_EQ(facts.servers[1].term, 0U);
    EXPECT_EQ(facts.servers[1].timer, TimerKind::manual);
    EXPECT_TRUE(facts.servers[1].tail.empty());
    EXPECT_EQ(facts.voters, 3U);
    EXPECT_TRUE(facts.quiet);
    EXPECT_EQ(facts.find(4), nullptr);
}

TEST_F(StageFactsTest, ACandidateHasAnAnswerForEveryVoter) {
    act(raft::action::Stop{3});
    act(raft::action::Timeout{1});

    const ServerFact candidate = *factsOf(frame).find(1);

    EXPECT_EQ(candidate.role, RoleFact::candidate);
    const std::vector<VoteFact> expected{{1, Answer::granted}, {2, Answer::none}, {3, Answer::none}};
    EXPECT_EQ(candidate.votes, expected);
}

TEST_F(StageFactsTest, APreCandidateHasAnAnswerForEveryVoterAndItsOwnGlyphs) {
    // Dissertation, section 9.6
    raft::ClusterConfiguration asking = configuration(3);
    asking.options.preVote = true;
    begin(asking);
    act(raft::action::Timeout{2});

    const StageFacts facts = factsOf(frame);

    const ServerFact& fact = *facts.find(2);
    EXPECT_EQ(fact.role, RoleFact::preCandidate);
    EXPECT_EQ(fact.votes, (std::vector<VoteFact>{{1, Answer::none}, {2, Answer::granted}, {3, Answer::none}}));
    ASSERT_EQ(facts.messages.size(), 2U);
    EXPECT_EQ(facts.messages[0].shape, MessageShape::preVote);
    EXPECT_EQ(describe(frame, voteId(2, 2), words), "S2 would vote for S2");
    EXPECT_EQ(
        describe(frame, serverId(2), words),
        "S2, pre-candidate, term 0, pre-votes 1 of 3 ✓, log up to 0, knows that 0 is committed, election timer manual");
    frame.cluster.step();
    EXPECT_EQ(factsOf(frame).messages.back().shape, MessageShape::granted);
}

TEST_F(StageFactsTest, ASnapshotDoesNotChangeTheValueThatAServerShows) {
    // §7
    raft::ClusterConfiguration compacting = configuration(2);
    compacting.options.snapshots = {true, 0, 100};
    compacting.servers[1].stopped = true;
    compacting.servers[1].voting = false;
    begin(compacting);
    act(raft::action::Timeout{1});
    submit("set x 1");
    submit("set y 2");
    settle();
    act(raft::action::TakeSnapshot{1});
    frame.options.showsData = true;

    EXPECT_EQ(factsOf(frame).find(1)->data, "y = 2");
}

TEST_F(StageFactsTest, ACompactedLogShowsWhatIsLeftAndItsSnapshotTravelsAsAStack) {
    // §7
    raft::ClusterConfiguration compacting = configuration(2);
    compacting.options.snapshots = {true, 0, 100};
    compacting.servers[1].stopped = true;
    compacting.servers[1].voting = false;
    begin(compacting);
    act(raft::action::Timeout{1});
    act(raft::action::Submit{*raft::Command::parse("set x 1"), 1});
    act(raft::action::Submit{*raft::Command::parse("set x 2"), 1});
    settle();
    act(raft::action::TakeSnapshot{1});
    act(raft::action::Submit{*raft::Command::parse("set x 3"), 1});

    StageFacts facts = factsOf(frame);
    EXPECT_FALSE(facts.servers[0].hasMore);
    EXPECT_EQ(facts.servers[0].snapshotIndex, 2U);
    ASSERT_EQ(facts.servers[0].tail.size(), 1U);
    EXPECT_EQ(facts.servers[0].tail[0].index, 3U);
    EXPECT_EQ(describe(frame, snapshotId(1), words), "snapshot of S1 up to index 2, term 1, 6 bytes");
    EXPECT_EQ(describe(frame, snapshotId(2), words), "");
    act(raft::action::Restart{2});
    act(raft::action::Heartbeat{1});
    while (factsOf(frame).messages.empty() || factsOf(frame).messages[0].shape != MessageShape::installSnapshot) {
        ASSERT_NE(frame.cluster.nextEventTime(), raft::kNever);
        frame.cluster.step();
    }
    EXPECT_EQ(factsOf(frame).messages[0].to, 2U);
}

TEST_F(StageFactsTest, MessagesArePlacedAccordingToTheFramesTime) {
    act(raft::action::Timeout{1});
    frame.time = frame.cluster.now() + 2'500;

    const StageFacts facts = factsOf(frame);

    ASSERT_EQ(facts.messages.size(), 2U);
    EXPECT_EQ(facts.messages[0].shape, MessageShape::requestVote);
    EXPECT_EQ(facts.messages[0].to, 2U);
    EXPECT_EQ(facts.messages[1].to, 3U);
    EXPECT_DOUBLE_EQ(facts.messages[0].part, 0.25);
}

TEST_F(StageFactsTest, ReducedMotionKeepsMessagesWhereTheLastEventLeftThem) {
    act(raft::action::Timeout{1});
    frame.options.reducedMotion = true;
    const StageFacts before = factsOf(frame);
    frame.time = frame.cluster.now() + 2'500;

    EXPECT_EQ(factsOf(frame), before);
}

TEST_F(StageFactsTest, AnEntryIsCommittedInTheClusterBeforeAllServersKnowIt) {
    const auto stateOn = [this](raft::ServerId server) { return factsOf(frame).find(server)->tail.at(0).state; };
    elect(1);
    submit("set x 1");
    EXPECT_EQ(stateOn(1), EntryState::uncommitted);
    EXPECT_TRUE(factsOf(frame).committed.empty());

    settle();
    EXPECT_EQ(stateOn(1), EntryState::applied);
    EXPECT_EQ(stateOn(2), EntryState::committed);
    ASSERT_EQ(factsOf(frame).committed.size(), 1U);
    EXPECT_EQ(factsOf(frame).committed[0].command, "x=1");

    act(raft::action::Stop{1});
    EXPECT_EQ(stateOn(2), EntryState::committed) << "nothing is undone when the leader stops";
    EXPECT_EQ(factsOf(frame).committed.size(), 1U);
}

TEST(EntryStates, AnEntryBeforeTheEndOfAStartingSnapshotIsCommitted) {
    raft::ServerState server;
    server.persistent.log.append({.term = 1});
    server.persistent.log.append({.term = 2});
    raft::Log committed;
    committed.startAfter(2, 2, 0);
    EXPECT_EQ(entryState(server, committed, 1), EntryState::committed);
    committed.startAfter(2, 3, 0);
    EXPECT_EQ(entryState(server, committed, 1), EntryState::uncommitted);
}

TEST_F(StageFactsTest, ALostEntryKeepsItsCommandAndWhatItsClientKnows) {
    // §5.3
    elect(1);
    act(raft::action::Partition{{{1}, {2, 3}}});
    act(raft::action::Submit{*raft::Command::parse("set x 3"), 1});
    act(raft::action::Timeout{2});
    settle();
    act(raft::action::Submit{*raft::Command::parse("set x 4"), 2});
    settle();
    act(raft::action::HealAll{});
    act(raft::action::Heartbeat{2});
    raft::Event event;
    while (event.lost.empty() && frame.cluster.nextEventTime() != raft::kNever)
        frame.cluster.step(&event);
    frame.lost = event.lost;

    const StageFacts facts = factsOf(frame);

    ASSERT_EQ(facts.lost.size(), 1U);
    EXPECT_EQ(facts.lost[0].server, 1U);
    EXPECT_EQ(facts.lost[0].lost.command, "x=3");
    EXPECT_EQ(facts.lost[0].client, ClientKnows::unclear);
    EXPECT_EQ(describe(frame, {Subject::lostEntry, 1, 0, 1}, words),
              "S1 has lost its entry 1, term 1, x=3, its client knows that the outcome is unknown");
}

TEST_F(StageFactsTest, APartitionHasSidesOfWhichOneMayDecide) {
    begin(configuration(5));
    act(raft::action::Partition{{{3, 4}, {1, 2, 5}}});
    const StageFacts parted = factsOf(frame);
    ASSERT_EQ(parted.sides.size(), 2U);
    EXPECT_EQ(parted.sides[0].servers, (std::vector<raft::ServerId>{1, 2, 5}));
    EXPECT_TRUE(parted.sides[0].decides);
    EXPECT_FALSE(parted.sides[1].couldDecide);

    act(raft::action::Stop{5});
    const StageFacts stopped = factsOf(frame);
    EXPECT_FALSE(stopped.sides[0].decides);
    EXPECT_TRUE(stopped.sides[0].couldDecide);
    EXPECT_EQ(stopped.sides[0].running, 2U);

    act(raft::action::HealAll{});
    EXPECT_TRUE(factsOf(frame).sides.empty());
    act(raft::action::Cut{1, 2, false});
    EXPECT_TRUE(factsOf(frame).sides.empty()) << "both still reach each other through others";
}

TEST_F(StageFactsTest, APausedServerIsNotPartOfARunningMajority) {
    begin(configuration(5));
    act(raft::action::Partition{{{3, 4}, {1, 2, 5}}});

    act(raft::action::Pause{5});

    EXPECT_FALSE(factsOf(frame).sides[0].decides);
    EXPECT_EQ(factsOf(frame).sides[0].running, 2U);
}

TEST_F(StageFactsTest, LastingConditionsBelongToTheirServer) {
    act(raft::action::Clock{1, raft::kTrueSpeed / 2, 0});
    act(raft::action::Disk{2, raft::DiskState::full});
    act(raft::action::Disk{3, raft::DiskState::slow});
    act(raft::action::Block{{raft::MessageKind::appendEntries, 0, 2}});
    act(raft::action::Block{{raft::MessageKind::requestVote, 0, 0}});

    const StageFacts facts = factsOf(frame);

    EXPECT_EQ(facts.find(1)->clockSpeed, raft::kTrueSpeed / 2);
    EXPECT_TRUE(facts.find(2)->disk.full);
    EXPECT_TRUE(facts.find(2)->blockedIn);
    EXPECT_FALSE(facts.find(2)->blockedOut);
    EXPECT_EQ(facts.find(2)->blockedKind, "AppendEntries");
    EXPECT_EQ(facts.find(3)->disk.slow, 100'000);
    EXPECT_EQ(facts.blocked, (std::vector<std::string>{"RequestVote"}));
    EXPECT_TRUE(facts.links.empty()) << "such blocks are signs of a server, not of its links";
    EXPECT_EQ(describe(frame, {Subject::condition, 1, 0, 0}, words), "S1, clock at 0.5 times the speed");
}

TEST_F(StageFactsTest, OnlyTheEndOfALongLogIsRead) {
    elect(1);
    for (int i = 0; i < 12; ++i)
        submit("set x 1");
    const StageFacts facts = factsOf(frame);

    EXPECT_EQ(facts.find(1)->tail.size(), kMostTailEntries);
    EXPECT_EQ(facts.find(1)->tail.front().index, 5U);
    EXPECT_TRUE(facts.find(1)->hasMore);
}

TEST_F(StageFactsTest, HeartbeatsAndTheirRepliesCanBeHidden) {
    elect(1);
    act(raft::action::Heartbeat{1});
    EXPECT_EQ(factsOf(frame).messages.size(), 2U);
    EXPECT_EQ(factsOf(frame).messages[0].shape, MessageShape::heartbeat);

    frame.options.hideHeartbeats = true;
    EXPECT_TRUE(factsOf(frame).messages.empty());
    frame.cluster.step();
    EXPECT_TRUE(factsOf(frame).messages.empty());

    submit("set x 1");
    EXPECT_EQ(factsOf(frame).messages.size(), 2U);
}

TEST_F(StageFactsTest, MessagesQueueAtAPausedServer) {
    elect(1);
    act(raft::action::Pause{2});
    act(raft::action::Heartbeat{1});
    act(raft::action::Heartbeat{1});
    settle();

    const StageFacts facts = factsOf(frame);

    EXPECT_EQ(facts.find(2)->health, Health::paused);
    ASSERT_EQ(facts.messages.size(), 2U);
    EXPECT_EQ(facts.messages[0].queued, 1U);
    EXPECT_EQ(facts.messages[1].queued, 2U);
    EXPECT_EQ(facts.messages[1].part, 1);
}

TEST_F(StageFactsTest, OnlyUnusualLinksAreListed) {
    EXPECT_TRUE(factsOf(frame).links.empty());

    act(raft::action::Cut{3, 1, true});
    const StageFacts facts = factsOf(frame);

    ASSERT_EQ(facts.links.size(), 1U);
    EXPECT_EQ(facts.links[0].low, 1U);
    EXPECT_FALSE(facts.links[0].up.cut);
    EXPECT_TRUE(facts.links[0].down.cut);
}

TEST_F(StageFactsTest, BlockedAndSlowLinksAreUnusual) {
    act(raft::action::Block{{raft::MessageKind::appendEntries, 1, 2}});
    raft::action::SetTiming timing;
    timing.latency = raft::TimeRange{80'000, 90'000};
    timing.from = 2;
    timing.to = 3;
    act(timing);

    const StageFacts facts = factsOf(frame);

    ASSERT_EQ(facts.links.size(), 2U);
    EXPECT_TRUE(facts.links[0].up.blocked);
    EXPECT_FALSE(facts.links[0].down.blocked);
    EXPECT_EQ(facts.links[1].up.latency, 90'000);
    EXPECT_EQ(facts.links[1].down.latency, 0);
}

TEST_F(StageFactsTest, LossesFadeWithTheirAge) {
    act(raft::action::Timeout{1});
    const raft::InFlight lost = frame.cluster.inFlight().front();
    frame.losses = {{lost, lost.sent + 5'000, raft::LossReason::dropped, kLossFades / 2},
                    {lost, lost.sent + 5'000, raft::LossReason::dropped, kLossFades * 2}};

    const StageFacts facts = factsOf(frame);

    ASSERT_EQ(facts.losses.size(), 1U);
    EXPECT_DOUBLE_EQ(facts.losses[0].faded, 0.5);
    EXPECT_DOUBLE_EQ(facts.losses[0].message.part, 0.5);
}

TEST_F(StageFactsTest, AnElectionTimerShowsWhatIsLeftOfIt) {
    raft::ClusterConfiguration automatic = configuration(3);
    automatic.timing.electionTimers = raft::TimerMode::automatic;
    automatic.timing.electionTimeout = {200'000, 200'000};
    begin(automatic);
    frame.time = 50'000;

    const ServerFact server = *factsOf(frame).find(1);

    EXPECT_EQ(server.timer, TimerKind::running);
    EXPECT_DOUBLE_EQ(server.timerLeft, 0.75);
}

TEST_F(StageFactsTest, AllElectionTimersHaveOneScale) {
    raft::ClusterConfiguration automatic = configuration(5);
    automatic.timing.electionTimers = raft::TimerMode::automatic;
    begin(automatic);

    const StageFacts facts = factsOf(frame);

    for (const raft::Host& host : frame.cluster.hosts())
        EXPECT_DOUBLE_EQ(facts.find(host.id())->timerLeft, static_cast<double>(host.electionTimer.time) / 300'000);
}

} // namespace scene
