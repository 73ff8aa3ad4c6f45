// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Questions.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/Places.h"
#include "tests/Sizes.h"
#include "tests/raftcore/explain/Claims.h"
#include "tests/raftcore/explain/PlayedScenario.h"
#include "tests/support/core/ClusterFixture.h"

#include <gtest/gtest.h>

// Questions that users ask about the present moment.

namespace raft {

namespace {

/// Generates random clusters and faults; all times are the paper's, so anything that can happen happens soon.
class RandomDriver {
public:
    explicit RandomDriver(std::uint64_t seed, const Defects& defects = {})
        : generator_(seed)
        , cluster_(configurationOf(seed, generator_, defects)) {}

    [[nodiscard]] const Cluster& cluster() const { return cluster_; }

    /// Lets some time pass, then does something.
    void goOn() {
        const Time until = cluster_.now() + generator_.between(0, 120 * kMillisecond);
        while (cluster_.nextEventTime() <= until)
            cluster_.step();
        const Action next = draw();
        if (cluster_.check(next))
            static_cast<void>(cluster_.act(next));
    }

private:
    static ClusterConfiguration configurationOf(std::uint64_t seed, Generator& generator, const Defects& defects) {
        ClusterConfiguration configuration =
            ClusterConfiguration::ofSize(3 + 2 * static_cast<std::size_t>(generator.below(2)), seed);
        configuration.options.noOp = generator.below(2) == 0;
        configuration.options.entriesPerMessage = 1 + static_cast<std::uint32_t>(generator.below(5));
        configuration.options.readIndex = true;
        configuration.options.jointConsensus = true;
        configuration.defects = defects;
        if (generator.below(4) == 0)
            configuration.timing.electionTimers = configuration.timing.heartbeats = TimerMode::manual;
        return configuration;
    }

    ServerId any() {
        const auto& hosts = cluster_.hosts();
        return hosts[static_cast<std::size_t>(generator_.below(hosts.size()))].id();
    }

    Action draw() {
        const ServerId one = any();
        const ServerId other = any();
        switch (generator_.below(15)) {
        case 0:
            return action::Stop{one};
        case 1:
        case 2:
            return action::Restart{one};
        case 3:
            return action::Cut{one, other, generator_.below(2) == 0};
        case 4:
            return action::Heal{one, other, false};
        case 5:
            return action::Partition{{{one, other}}};
        case 6:
            return action::HealAll{};
        case 7:
            return action::Pause{one};
        case 8:
            return action::Resume{one};
        case 9:
            return action::Timeout{one};
        case 10:
            return action::Block{{MessageKind::appendEntries, one, 0}};
        case 11:
            return action::Unblock{};
        case 12:
            return action::Read{"x", 0, ReadMode::readIndex};
        default:
            return action::Submit{{CommandKind::set, "x", number(generator_.below(100)), {}}, 0};
        }
    }

    Generator generator_;
    Cluster cluster_;
};

/// Expects an answer to describe the current cluster and to make no predictions.
void expectTrue(const Diagnosis& answer, const Cluster& now, const std::string& place) {
    const std::string text = answer.text.english();
    EXPECT_FALSE(text.empty()) << place;
    EXPECT_EQ(tests::falseClaim(text, now), "") << place << ": " << text;
    EXPECT_EQ(tests::unknownName(text, {}, now, now), "") << place << ": " << text;
    for (const char* promise : {" will ", "never", "as soon as", "can win", "commits it"})
        EXPECT_EQ(text.find(promise), std::string::npos) << place << ": " << text;
    // The one exception is that nobody can be elected, so that is tried.
    if (text.find("obody can") == std::string::npos)
        return;
    Cluster later = now;
    for (int i = 0; i < 100 && later.nextEventTime() != kNever; ++i)
        ASSERT_EQ(later.step().marks & mark::kLeader, 0) << place << ": " << text;
}

/// Asks everything there is to ask about a moment.
void askEverything(const Cluster& now, const std::string& place) {
    const Diagnosis leader = whyNobodyLeads(now);
    expectTrue(leader, now, place + ", who leads");
    EXPECT_EQ(leader.outlook == Outlook::reached, now.leader() != 0) << place;
    for (const Host& host : now.hosts()) {
        const std::string name = place + ", " + now.nameOf(host.id());
        expectTrue(whyNotCampaigning(now, host.id()), now, name);
        const Log& log = host.server.state().persistent.log;
        for (Index index = log.lastIndex(); index > log.baseIndex() && index + 3 > log.lastIndex(); --index) {
            const Diagnosis answer = whyNotCommitted(now, host.id(), index);
            expectTrue(answer, now, name + ", entry " + number(index));
            const Log& committed = now.committed();
            const bool isCommitted = index <= committed.baseIndex() ||
                                     (committed.has(index) && committed.termAt(index) == log.termAt(index));
            EXPECT_EQ(answer.outlook == Outlook::reached, isCommitted) << name << ", entry " << index;
        }
    }
    const std::size_t count = now.requests().size();
    for (std::size_t i = count > 10 ? count - 10 : 0; i < count; ++i)
        expectTrue(whyNotAnswered(now, now.requests()[i].id), now, place + ", request " + number(i + 1));
}

} // namespace

TEST(Questions, AreAnsweredFromTheCurrentState) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(150) && !testing::Test::HasFailure(); ++seed) {
        RandomDriver turmoil(seed);
        for (int moment = 0; moment < 40; ++moment) {
            turmoil.goOn();
            askEverything(turmoil.cluster(), "seed " + number(seed) + ", moment " + std::to_string(moment));
        }
    }
}

/// A server that leaves out a rule reaches states that correct ones never do, and that is when users ask the most.
TEST(Questions, AreAnsweredFromTheCurrentStateWhateverRuleIsLeftOut) {
    for (std::size_t defect = 0; defect < kDefects; ++defect) {
        for (std::uint64_t seed = 1; seed <= 6 && !testing::Test::HasFailure(); ++seed) {
            if (!tests::isPairTried(defect, seed, 3))
                continue;
            RandomDriver turmoil(seed, Defects(static_cast<Defect>(defect)));
            for (int moment = 0; moment < 40; ++moment) {
                turmoil.goOn();
                askEverything(turmoil.cluster(), "defect " + std::to_string(defect) + ", seed " + number(seed) +
                                                     ", moment " + std::to_string(moment));
            }
        }
    }
}

TEST(Questions, AreAnsweredFromTheCurrentStateInEveryShippedRun) {
    for (const auto& file : tests::someOf(filesIn(std::string(tests::resourcesFolder()) + "/scenarios", ".raft"), 8)) {
        SCOPED_TRACE(file.stem().string());
        play(contentOf(file), [](const Event& event, const Cluster& after) {
            if (!testing::Test::HasFailure())
                askEverything(after, "event " + number(event.record.index));
        });
    }
}

TEST(WhyNotCommitted, DistinguishesANewLeaderFromTheOneThatCounted) {
    // §5.4.2: the client has its answer, and nobody else knows.
    TestCluster cluster(manualInOrder(3));
    cluster.campaign(1);
    cluster.submit(1, "set x 1");
    ASSERT_TRUE(cluster.runUntil([&cluster] { return cluster->server(1).commitIndex == 1; }));
    cluster.stop(1);
    EXPECT_EQ(whyNotCommitted(*cluster, 2, 1).text.english(), "It is committed, but S2 does not know that yet.");

    cluster.campaign(2);

    EXPECT_EQ(whyNotCommitted(*cluster, 2, 1).text.english(),
              "It is committed, but S2 does not know that yet: it has not committed an entry of its own term 2.");
}

TEST(WhyNobodyLeads, NamesServersThatAreRunningButDoNotCount) {
    // §6: S2 was removed while it was stopped, then the leader stopped.
    Options options = presetWith({&Options::noOp, &Options::singleServerChanges});
    TestCluster cluster(manual(3, options));
    cluster.campaign(1);
    cluster.stop(2);
    cluster.act(action::RemoveServer{2});
    cluster.runUntilQuiet();
    cluster.stop(1);
    cluster.restart(2);

    EXPECT_EQ(whyNobodyLeads(*cluster).text.english(),
              "No server can get a majority, so nobody can be elected. "
              "Nobody campaigns, and no election timer is running. S1 is stopped. That leaves 1 of the 2 voters; a "
              "majority is 2. S2 was removed and does not know it. S3's voters are S1, S3, so it needs S1.");
}

TEST(WhyNobodyLeads, NamesServersThatRefusedAndThoseThatCannotAnswer) {
    // §5.4.1: S3 lacks an entry.
    TestCluster cluster(manualInOrder(5));
    cluster.campaign(1);
    cluster.act(action::Partition{{{3}}});
    cluster.submit(1, "set x 1");
    cluster.runUntilQuiet();
    cluster.act(action::HealAll{});
    cluster.stop(1);
    cluster.act(action::Pause{4});
    cluster.act(action::Cut{3, 5, false});

    cluster.act(action::Timeout{3});
    cluster.runUntilQuiet();

    EXPECT_EQ(whyNobodyLeads(*cluster).text.english(),
              "S3 campaigns in term 2, and has the votes of 1 of the 5 voters; a majority is 3. S2 said no. S1 is "
              "stopped. S4 is paused. No message passes between S3 and S5.");
}

TEST(WhyNobodyLeads, SaysThatAVoteInFlightHasNotArrived) {
    TestCluster cluster(manualInOrder(3));
    cluster.act(action::Timeout{1});
    ASSERT_TRUE(cluster.runUntil([&cluster] { return cluster->server(2).persistent.votedFor == 1; }));
    ASSERT_FALSE(cluster->server(1).votesGranted.contains(2));

    EXPECT_EQ(whyNobodyLeads(*cluster).text.english(),
              "S1 campaigns in term 1, and has the votes of 1 of the 3 voters; a majority is 2. The answers of S2, S3 "
              "have not arrived.");
}

TEST(WhyNotCampaigning, ExplainsWhatHoldsAServerBack) {
    TestCluster cluster = ledByS1(automatic(3, 4));
    ASSERT_NE(cluster->leader(), 0U);
    const ServerId follower = cluster->leader() == 1 ? 2 : 1;

    EXPECT_EQ(whyNotCampaigning(*cluster, cluster->leader()).outlook, Outlook::reached);
    EXPECT_NE(whyNotCampaigning(*cluster, follower).text.english().find("each message from S"), std::string::npos);
    cluster.stop(follower);
    EXPECT_EQ(whyNotCampaigning(*cluster, follower).text.english(), cluster->nameOf(follower) + " is stopped.");
}

TEST(WhyNotCampaigning, DescribesADepartedLeaderAsGone) {
    for (const Action& loss : {Action(action::Stop{1}), Action(action::Pause{1}), Action(action::Partition{{{1}}}),
                               Action(action::Block{{MessageKind::appendEntries, 1, 0}})}) {
        TestCluster cluster = ledByS1(automatic(3, 4));
        cluster.runFor(100 * kMillisecond);
        ASSERT_EQ(cluster->leader(), 1U);
        cluster.act(loss);

        const std::string answer = whyNotCampaigning(*cluster, 2).text.english();

        EXPECT_EQ(answer.find("hears from"), std::string::npos) << loss.name() << ": " << answer;
        EXPECT_EQ(answer.find("leads"), std::string::npos) << loss.name() << ": " << answer;
        EXPECT_NE(answer.find("It has heard from S1 as the leader of term 1."), std::string::npos) << answer;
    }
}

} // namespace raft
