// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Measures.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/explain/RuleCounts.h"

#include <gtest/gtest.h>

#include <numeric>

// The counts in the charts and on the page of rules, compared with all events of a run.

namespace raft {

namespace {

Timeline storm(EventIndex events) {
    ClusterConfiguration configuration = ClusterConfiguration::ofSize(5, 3);
    configuration.load = 40;
    configuration.weather = weatherAt(2);
    Timeline timeline(configuration);
    timeline.seek(events);
    return timeline;
}

template <typename Columns, typename Value>
std::uint64_t sumOf(const Columns& columns, const Value& value) {
    std::uint64_t sum = 0;
    for (const auto& each : columns)
        sum += value(each);
    return sum;
}

} // namespace

/// The user looks at a range beyond the end of the run, and the run then continues.
TEST(Measures, OfARangeReachedLaterAreTheSameAsForAnyOther) {
    Timeline timeline = storm(200);
    const Time from = timeline.history().knownTime() + 500'000;
    Measures early(timeline, from, from + 300'000);
    early.read(from, 1'000);
    timeline.seekTime(from - 200'000);
    early.read(from, 100'000);

    timeline.seekTime(from + 300'000);
    early.read(from + 300'000, 100'000);

    Measures late(timeline, from, from + 300'000);
    late.read(from + 300'000, 100'000);
    ASSERT_EQ(early.servers().size(), late.servers().size());
    for (std::size_t i = 0; i < late.servers().size(); ++i) {
        for (std::size_t column = 0; column < Measures::kColumns; ++column) {
            EXPECT_EQ(early.servers()[i].term[column].count, late.servers()[i].term[column].count);
            EXPECT_EQ(early.servers()[i].term[column].last, late.servers()[i].term[column].last);
        }
    }
    for (std::size_t kind = 0; kind < kMessageKinds; ++kind)
        EXPECT_EQ(early.messages(static_cast<MessageKind>(kind)), late.messages(static_cast<MessageKind>(kind)));
}

TEST(Measures, CountEveryElectionCommitAndMessage) {
    const Timeline timeline = storm(9'000);
    std::uint64_t elections = 0;
    std::uint64_t appended = 0;
    for (EventIndex i = 0; i < timeline.history().known(); ++i) {
        const Event event = timeline.event(i);
        elections += (event.record.marks & mark::kLeader) != 0 ? 1 : 0;
        for (const InFlight& message : event.sent)
            appended += message.message->kind() == MessageKind::appendEntries ? 1 : 0;
    }

    Measures measures(timeline, 0, 300'000);
    while (!measures.read(timeline.history().knownTime(), 1'000)) {
    }

    EXPECT_EQ(sumOf(measures.elections(), [](const Spread& each) { return each.count; }), elections);
    EXPECT_EQ(sumOf(measures.messages(MessageKind::appendEntries), [](std::uint32_t each) { return each; }), appended);
    EXPECT_GE(measures.from() + measures.width() * static_cast<Time>(Measures::kColumns),
              timeline.history().knownTime());
    ASSERT_EQ(measures.servers().size(), 5U);
    for (const ServerMeasures& server : measures.servers()) {
        const auto last =
            std::find_if(server.term.rbegin(), server.term.rend(), [](const Spread& each) { return each.count > 0; });
        EXPECT_EQ(last->last, timeline.history().end().server(server.server).persistent.currentTerm);
    }
}

TEST(Measures, OfARangeBeginWithTheStateAtItsStart) {
    const Timeline timeline = storm(5'000);
    const Time middle = timeline.history().knownTime() / 2;

    Measures measures(timeline, middle, timeline.history().knownTime());
    measures.read(timeline.history().knownTime(), 1);

    const Cluster there = timeline.history().stateAfter(timeline.history().eventsAt(middle - 1));
    EXPECT_EQ(measures.servers()[2].commitIndex[0].least, there.server(3).commitIndex);
}

TEST(Measures, ReportAnElectionOnlyIfItsStartIsKnown) {
    ClusterConfiguration configuration = ClusterConfiguration::ofSize(3, 7);
    configuration.timing.electionTimers = TimerMode::manual;
    Timeline timeline(configuration);
    ASSERT_TRUE(timeline.act(action::Timeout{1}));
    timeline.seekTime(500'000);
    const Time elected = timeline.history().record(*timeline.next(0, EventFilter{mark::kLeader})).time;

    Measures whole(timeline, 0, 500'000);
    Measures part(timeline, elected / 2, 500'000);
    whole.read(500'000, 1'000);
    part.read(500'000, 1'000);

    const auto longest = [](const Measures& measures) {
        Spread all;
        for (const Spread& each : measures.elections())
            all.add(each);
        return all;
    };
    EXPECT_EQ(longest(whole).greatest, static_cast<std::uint64_t>(elected));
    EXPECT_EQ(longest(part).count, 0U);
}

TEST(Measures, CountFailedRoundsWhileTheLeaderIsCutOff) {
    ClusterConfiguration configuration = ClusterConfiguration::ofSize(3, 7);
    configuration.timing.electionTimers = TimerMode::manual;
    Timeline timeline(configuration);
    ASSERT_TRUE(timeline.act(action::Timeout{1}));
    timeline.seekTime(100'000);
    ASSERT_TRUE(timeline.act(action::Partition{{{1}}}));
    ASSERT_TRUE(timeline.act(action::Timeout{2}) && timeline.act(action::Timeout{3}));
    timeline.seekTime(300'000);
    ASSERT_TRUE(timeline.act(action::Timeout{2}));
    timeline.seekTime(500'000);

    Measures measures(timeline, 0, 500'000);
    measures.read(500'000, 1'000);

    Spread all;
    for (const Spread& each : measures.elections())
        all.add(each);
    EXPECT_GT(all.greatest, 200'000U);
}

TEST(Measures, DoNotCountACommandThatWasLost) {
    ClusterConfiguration configuration = ClusterConfiguration::ofSize(3, 7);
    configuration.options.noOp = true;
    Timeline timeline(configuration);
    timeline.seekTime(1'000'000);
    const ServerId old = timeline.present().leader();
    ASSERT_TRUE(timeline.act(action::Partition{{{old}}}));
    ASSERT_TRUE(timeline.act(action::Submit{*Command::parse("set x 1"), old}));
    timeline.seekTime(6'000'000);
    ASSERT_NE(timeline.present().leader(), old);

    Measures measures(timeline, 0, 6'000'000);
    while (!measures.read(6'000'000, 1'000)) {
    }

    EXPECT_EQ(sumOf(measures.commits(), [](const Spread& each) { return each.count; }), 0U) << "only no-ops";
}

TEST(RuleCounts, AreThoseOfEachEventInBothDirections) {
    const Timeline timeline = storm(9'000);
    RuleCounts counts(timeline);
    RuleCounts::Counts expected{};
    std::vector<RuleCounts::Counts> all;
    for (EventIndex i = 0; i < timeline.history().known(); ++i) {
        all.push_back(expected);
        for (const Rule rule : rulesOf(timeline.event(i)))
            ++expected[static_cast<std::size_t>(rule)];
    }

    for (const EventIndex events : {8'700U, 20U, 4'000U, 8'001U, 3'999U}) {
        while (!counts.countTo(events, 500)) {
        }
        EXPECT_EQ(counts.counts(), all[events]) << events;
    }
}

TEST(RuleCounts, RestartForADifferentRun) {
    Timeline timeline = storm(5'000);
    RuleCounts counts(timeline);
    while (!counts.countTo(5'000, 500)) {
    }

    timeline = Timeline(ClusterConfiguration::ofSize(3, 1));
    timeline.seek(40);
    RuleCounts expected(timeline);
    while (!counts.countTo(40, 500) || !expected.countTo(40, 500)) {
    }

    EXPECT_EQ(counts.counts(), expected.counts());
}

TEST(Foretelling, SaysWhatWouldHappenIfAMessageArrivedNow) {
    Timeline timeline(ClusterConfiguration::ofSize(3, 1));
    timeline.seek(1);
    const Cluster& cluster = timeline.present();
    ASSERT_EQ(cluster.inFlight().size(), 2U);
    const InFlight& request = cluster.inFlight().front();

    const auto told = foretell(cluster, request.id);

    ASSERT_TRUE(told);
    EXPECT_NE(told->english().find("votes for"), std::string::npos) << told->english();
    EXPECT_EQ(timeline.moment().events, 1U);
    EXPECT_FALSE(foretell(cluster, 99)) << "there is no such message";
}

} // namespace raft
