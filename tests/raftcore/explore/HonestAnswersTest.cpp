// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/questions/Inquiry.h"
#include "raftcore/explore/search/GrowingSearch.h"
#include "raftcore/explore/search/StallSearch.h"
#include "raftcore/lesson/RunFacts.h"
#include "raftcore/simulation/actions/Actions.h"
#include "tests/Sizes.h"
#include "tests/raftcore/explore/Searches.h"

// "No" is said only where it can be signed.

namespace raft::explore::searches {

namespace {

Finding grownFinding(const std::string& text, const char* chosen = "", std::uint64_t growth = 50'000) {
    const Cluster cluster(setupFor({}).cluster);
    auto search = GrowingSearch::begin({cluster}, Shared(Formula::read(text, cluster).value()), chosen,
                                       {.forShortest = growth}, growth);
    search->finish();
    return search->finding();
}

/// Three things that are true after some event of a run with a few commands and a crash.
std::string factsOfOrdinaryRun(std::uint64_t seed) {
    constexpr std::array kFields{"term", "role", "commitIndex", "last", "log", "votedFor", "lastApplied"};
    Generator random(seed);
    Cluster cluster(3, seed);
    for (std::uint64_t left = 20 + random.below(100); left > 0; --left) {
        const ServerId leader = cluster.leader();
        if (leader != 0 && random.below(12) == 0)
            cluster.act(action::Submit{{CommandKind::set, "x", "1", {}}});
        else if (leader != 0 && random.below(40) == 0 && cluster.act(action::Stop{leader}))
            cluster.act(action::Restart{leader});
        else
            cluster.step();
    }
    std::vector<std::string> facts;
    for (int i = 0; i < 3; ++i) {
        const auto server = static_cast<ServerId>(1 + random.below(3));
        const std::string field = kFields[random.below(kFields.size())];
        const std::string value = valueText(serverField(cluster, cluster.server(server), {{.name = field}}, 0).value());
        facts.push_back("S" + number(server) + "." + field + "==" + (field == "role" ? '"' + value + '"' : value));
    }
    return listOf(facts, " and ");
}

TEST(HonestAnswers, WhatAnOrdinaryRunHasShownNeverGetsNo) {
    std::uint64_t found = 0;
    const std::uint64_t runs = tests::isFullSize() ? 300 : 12;
    for (std::uint64_t seed = 0; seed < runs; ++seed) {
        const std::string facts = factsOfOrdinaryRun(seed);
        const Finding finding = grownFinding(facts);
        EXPECT_NE(finding.ending, Ending::exhausted) << "replay with: raftarium explore --until '" << facts << "'";
        found += finding.witness ? 1 : 0;
    }
    EXPECT_GE(found, runs * 2 / 3);
}

TEST(HonestAnswers, LimitsThatNobodyChoseGrow) {
    EXPECT_EQ(stepsOf(grownFinding("S1.commitIndex==2", "", GrowingSearch::kUsualGrowth)), 9);
    EXPECT_EQ(stepsOf(grownFinding("S1.log[1]==1 and S2.log[1]==2", "", GrowingSearch::kUsualGrowth)), 8);
    EXPECT_EQ(grownFinding("S1.commitIndex==90").ending, Ending::states) << "too far is not no";
    const Finding chosen = grownFinding("S1.commitIndex==2", "commands=1,elections=1");
    EXPECT_TRUE(coverageOf(chosen).english().starts_with("No within limits"));
    EXPECT_GT(chosen.limits[Allowance::heartbeats], 1);
}

TEST(HonestAnswers, AnEntryIsCommittedBeforeItIsApplied) {
    EXPECT_EQ(stepsOf(grownFinding("S1.commitIndex>S1.lastApplied")), 6);
    EXPECT_EQ(stepsOf(grownFinding("committed==1 and applied(1)==0")), 6);
}

TEST(HonestAnswers, WhatCannotBeSeenOrDoesNotExistIsRefused) {
    for (const char* text :
         {"cut(2)==1", "S1.role==\"Leader\"", "\"stopped\"!=before.S1.role", "message.kind==\"Heartbeat\"",
          "message.kind==\"ClientReply\"", "leader==\"S1\"", "count(\"RequestVoteReply granted=true\")>0",
          "S1.commitIndex>S1.lastApplied and S2.commitIndex>S2.lastApplied"}) {
        const auto formula = Formula::read(text, Cluster(3, 1));
        EXPECT_TRUE(!formula && !formula.error().allowed.empty()) << text;
    }
}

TEST(HonestAnswers, AStallIsSoughtInTheMomentAsItStands) {
    Cluster cluster(3, 1);
    ASSERT_TRUE(cluster.act(action::Timeout{1}));
    while (cluster.leader() == 0)
        cluster.step();
    for (const ServerId follower : {2U, 3U})
        ASSERT_TRUE(cluster.act(action::Cut{follower, 1, true}));
    auto search = StallSearch::begin(cluster);
    EXPECT_TRUE(search->coverage().english().starts_with("Unknown: the search was cut short."));
    search->finish();
    EXPECT_EQ(stepsOf(search->finding()), 2);
}

TEST(HonestAnswers, AForgottenTimerIsFoundFromANewCluster) {
    auto search = StallSearch::begin(withDefect(Defect::steppingDownStartsNoTimer));
    search->finish();
    EXPECT_TRUE(search->finding().witness);
}

Reply replyOnPage(const Timeline& timeline, const FutureQuestion& question) {
    Inquiry inquiry(timeline.present(), backgroundOf(timeline, question), question,
                    {.states = 150'000, .forShortest = 100});
    inquiry.finish();
    return inquiry.reply();
}

TEST(HonestAnswers, EntriesThatWillBeRefusedLeaveNoDoubt) {
    ClusterConfiguration start = withManualTimers(startOf({figure7(), {.currentTerms = {7}}}));
    start.options.noOp = true;
    Timeline timeline(start);
    ASSERT_TRUE(timeline.act(action::Timeout{1}));
    timeline.seekTime(50'000);
    ASSERT_TRUE(timeline.act(action::Stop{1}));
    ASSERT_EQ(timeline.present().inFlight().size(), 6U);
    for (const ServerId behind : {3U, 6U, 7U})
        EXPECT_EQ(replyOnPage(timeline, {Topic::election, behind}).answer.brief.english(), "No");
}

TEST(HonestAnswers, APastTermHasItsWinner) {
    Timeline timeline(withManualTimers(ClusterConfiguration::ofSize(3, 1)));
    for (const ServerId id : {1U, 2U}) {
        ASSERT_TRUE(timeline.act(action::Timeout{id}));
        timeline.seekTime(Time{100'000} * id);
    }
    EXPECT_EQ(replyOnPage(timeline, {Topic::election, 0, 0, 1}).answer.brief.english(), "S1");
}

} // namespace

} // namespace raft::explore::searches
