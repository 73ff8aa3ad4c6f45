// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/RelatedEvents.h"
#include "raftcore/simulation/actions/ClientActions.h"

#include <gtest/gtest.h>

#include <algorithm>

// The events that lead to a commit, and the servers that learn of it.

namespace raft {

TEST(RelatedEvents, OfACommitRunsFromTheEntryToTheServersThatLearnOfIt) {
    Timeline timeline(ClusterConfiguration::ofSize(5, 7));
    timeline.seekTime(1'000'000);
    const ServerId leader = timeline.present().leader();
    ASSERT_TRUE(timeline.act(action::Submit{*Command::parse("set x 1"), leader}));
    const EventIndex appended = timeline.present().eventCount() - 1;
    timeline.seekTime(1'300'000);
    const auto commits = timeline.next(appended, EventFilter{mark::kCommit});
    ASSERT_TRUE(commits);
    timeline.seek(*commits + 1);

    const std::vector<RelatedEvent> related =
        eventsRelatedTo(timeline, timeline.event(*commits), timeline.history().known());

    ASSERT_EQ(related.size(), 6U) << "the entry, the leader, and four followers";
    EXPECT_EQ(related[0].event, appended);
    EXPECT_EQ(related[0].text.english(), timeline.present().nameOf(leader) + " appended index 1");
    EXPECT_EQ(related[1].text.english(), timeline.present().nameOf(leader) + " becomes leader");
    for (std::size_t i = 2; i < related.size(); ++i) {
        EXPECT_FALSE(related[i].isCause);
        EXPECT_GT(related[i].event, *commits);
        EXPECT_NE(related[i].text.english().find("learns of it"), std::string::npos);
    }
    EXPECT_EQ(eventsRelatedTo(timeline, timeline.event(*commits), *commits + 1).size(), 2U)
        << "a hidden future is not told";
}

TEST(RelatedEvents, OfOtherEventsIsEmpty) {
    Timeline timeline(ClusterConfiguration::ofSize(3, 7));
    timeline.seek(4);

    EXPECT_TRUE(eventsRelatedTo(timeline, timeline.event(3), timeline.history().known()).empty());
}

} // namespace raft
