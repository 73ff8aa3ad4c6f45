// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/ClientView.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/TimelineCursor.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"

#include <gtest/gtest.h>

namespace raft {
namespace {

class ClientsOfARun : public testing::Test {
protected:
    /// S3 leads from 184 ms on. The run goes on to `end`, in milliseconds.
    void act(const std::string& actions, Time end, const std::string& more = R"("servers": 3)") {
        play(readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"seed": 0, )" + more +
                          R"(}, "actions": [)" + actions + "]}")
                 .value());
        ASSERT_TRUE(timeline_.seekTime(end * 1'000, 10'000));
    }
    void play(const Scenario& scenario) {
        timeline_ = Timeline(scenario.cluster);
        ASSERT_EQ(run(scenario, timeline_, WhenRefuted::keepRunning).status, RunStatus::good);
    }
    [[nodiscard]] ClientView view() const { return {timeline_, kMainBranch, 0, timeline_.history().known()}; }
    [[nodiscard]] ClientFacts factsAfter(EventIndex events) const {
        const Cluster then = timeline_.history().stateAfter(events);
        return view().factsOf(then, then.now());
    }
    [[nodiscard]] ClientFacts factsNow() const { return view().factsOf(timeline_.present(), timeline_.moment().time); }
    [[nodiscard]] EventIndex lastEventWith(std::uint16_t mark) const {
        return timeline_.history().previous(timeline_.history().known(), {mark}).value();
    }

    static constexpr const char* kWrite = R"({"at": 500, "do": "submit", "server": 3, "command": "x=1"})";
    Timeline timeline_{ClusterConfiguration::ofSize(3, 0)};
};

TEST_F(ClientsOfARun, HaveNoOutageBeforeTheFirstLeader) {
    act("", 400);
    EXPECT_TRUE(view().empty());
}

TEST_F(ClientsOfARun, HaveAnOutageFromACrashToTheNextVictory) {
    act(R"({"at": 300, "do": "stop", "server": 3})", 900);
    const EventIndex victory = lastEventWith(mark::kLeader);
    EXPECT_FALSE(factsAfter(victory).outage.value().isOver);
    EXPECT_EQ(factsNow().outage,
              (Outage{lastEventWith(mark::kStop) + 1, timeline_.history().record(victory).time - 300'000, true}));
}

TEST_F(ClientsOfARun, HaveNoOutageWhenOneFollowerCrashes) {
    act(R"({"at": 300, "do": "stop", "server": 1})", 900);
    EXPECT_EQ(factsNow().outage, std::nullopt);
}

TEST_F(ClientsOfARun, NoticeNoOutageThatTakesNoTime) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, {"do": "healAll"})", 400);
    EXPECT_EQ(factsNow().outage, std::nullopt);
}

TEST_F(ClientsOfARun, StayInAnOutageWhileTheLeadersTermIsOver) {
    act(R"({"at": 300, "do": "partition", "groups": [[1], [2], [3]]}, {"at": 1200, "do": "healAll"})", 1'200);
    EXPECT_EQ(timeline_.present().leader(), 3U);
    EXPECT_EQ(factsNow().outage, (Outage{lastEventWith(mark::kCut) + 1, 900'000, false}));
}

TEST_F(ClientsOfARun, WaitForALeaderWithoutAMajority) {
    act(std::string(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )") + kWrite, 910);
    const SeenRequest seen = factsNow().requests.at(0);
    EXPECT_EQ(seen.request.status, RequestStatus::waiting);
    EXPECT_EQ(seen.duration, 410'000);
}

TEST_F(ClientsOfARun, HaveTheirAnswerWithTheCommit) {
    act(kWrite, 540);
    const EventIndex commit = timeline_.history().previous(lastEventWith(mark::kAnswer), {mark::kCommit}).value();
    EXPECT_EQ(factsAfter(commit).requests.at(0).request.status, RequestStatus::waiting);
    EXPECT_EQ(factsAfter(commit + 1).requests.at(0).request.status, RequestStatus::answered);
    EXPECT_EQ(factsAfter(commit + 1).requests.at(0).duration, timeline_.history().record(commit).time - 500'000);
}

TEST_F(ClientsOfARun, GetNoAnswerIfTheLeaderCrashesAtTheCommit) {
    act(std::string(kWrite) + R"(, {"when": {"committed": 1}, "do": "stop", "server": 3})", 600);
    EXPECT_EQ(factsAfter(lastEventWith(mark::kStop)).requests.at(0).request.status, RequestStatus::waiting);
    EXPECT_EQ(factsNow().requests.at(0).request.status, RequestStatus::unknown);
    EXPECT_EQ(factsNow().requests.at(0).fate, WriteFate::committed);
}

TEST_F(ClientsOfARun, LoseAWriteWhoseIndexAnotherOneTakes) {
    act(std::string(R"({"at": 490, "do": "partition", "groups": [[3]]}, )") + kWrite +
            R"(, {"at": 510, "do": "stop", "server": 3}, {"at": 1200, "do": "submit", "server": "leader", "command": "x=2"})",
        1'300);
    EXPECT_EQ(factsAfter(lastEventWith(mark::kAction)).requests.at(0).fate, WriteFate::open);
    EXPECT_EQ(factsNow().requests.at(0).fate, WriteFate::lost);
}

TEST_F(ClientsOfARun, StayInAnOutageUntilTheirWaitingWriteIsCommitted) {
    act(std::string(R"({"at": 300, "do": "stop", "server": 1}, {"do": "stop", "server": 2}, )") + kWrite +
            R"(, {"at": 600, "do": "restart", "server": 2})",
        800);
    EXPECT_FALSE(factsAfter(lastEventWith(mark::kStart) + 1).outage.value().isOver);
    EXPECT_EQ(factsNow().outage.value().duration, 200'000 + factsNow().requests.at(0).duration);
}

TEST_F(ClientsOfARun, TellAHandoverFromAFaultAndForgetItAtTheNextOne) {
    act(R"({"at": 300, "do": "transfer", "to": 1}, {"at": 500, "do": "stop", "server": 3})", 600,
        R"("servers": 3, "options": {"leadershipTransfer": true})");
    EXPECT_TRUE(factsAfter(lastEventWith(mark::kStop)).outage.value().isHandover);
    EXPECT_EQ(factsNow().outage, std::nullopt);
}

TEST_F(ClientsOfARun, SeeWhichLocalReadIsOutOfDate) {
    act(std::string(R"({"at": 490, "do": "partition", "groups": [[1]]}, )") + kWrite +
            R"(, {"at": 600, "do": "read", "key": "x", "mode": "local", "server": 1},
                 {"do": "read", "key": "x", "mode": "local", "server": 3})",
        601);
    EXPECT_TRUE(factsNow().requests.at(1).isOutOfDate);
    EXPECT_FALSE(factsNow().requests.at(2).isOutOfDate);
}

TEST_F(ClientsOfARun, AreLeftOutUnderALoad) {
    act(R"({"at": 300, "do": "stop", "server": 3})", 900, R"("servers": 3, "load": 20)");
    EXPECT_TRUE(view().empty());
}

/// Sends a write to the leader of a copy, which runs on for as long as no write is said to be possible.
bool commitsDuringOutage(Cluster cluster) {
    if (cluster.leader() == 0 || cluster.findHost(cluster.leader())->paused)
        return false;
    const ServerId leader = cluster.leader();
    cluster.act(action::Submit{*Command::parse("set probe 1"), leader});
    for (int i = 0; i < 100 && !canCommitWrites(cluster) && cluster.nextEventTime() != kNever; ++i) {
        cluster.step();
        if (cluster.requests()[cluster.requests().size() - 1].status == RequestStatus::answered)
            return true;
    }
    return false;
}

TEST_F(ClientsOfARun, AreToldNothingFalseInRandomScenes) {
    std::size_t outages = 0;
    for (std::uint32_t seed = 1; seed <= tests::runsHere(300); ++seed) {
        SCOPED_TRACE("randomScene(" + number(seed) + ", Faults::alsoCutsAndPauses)");
        play(tests::randomScene(seed, tests::Faults::alsoCutsAndPauses));
        const ClientView clients = view();
        const Cluster end = timeline_.history().stateAfter(timeline_.history().known());
        const auto isCommitted = [&end](const Request& request) {
            bool isThere = false;
            for (Index index = 1; index <= end.committed().lastIndex(); ++index)
                isThere = isThere || *end.committed().at(index).command() == *request.command;
            return isThere;
        };
        TimelineCursor cursor(timeline_);
        for (EventIndex events = 0; events <= timeline_.history().known(); events += 7) {
            cursor.seek(kMainBranch, events);
            const ClientFacts facts = clients.factsOf(cursor.cluster(), cursor.cluster().now());
            for (const SeenRequest& each : facts.requests) {
                if (each.request.status == RequestStatus::answered || each.fate != WriteFate::open)
                    ASSERT_EQ(isCommitted(each.request), each.fate != WriteFate::lost) << events;
            }
            if (facts.outage && !facts.outage->isOver) {
                ++outages;
                ASSERT_FALSE(commitsDuringOutage(cursor.cluster())) << events;
            }
        }
    }
    EXPECT_GT(outages, 10U);
}

} // namespace
} // namespace raft
