// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/FirstTries.h"
#include "raftcore/simulation/actions/ServerActions.h"

#include <gtest/gtest.h>

namespace scene {

TEST(FirstTries, StoppingAFollowerIsNotStoppingTheLeader) {
    raft::Timeline timeline(raft::ClusterConfiguration::ofSize(3, 0));
    timeline.seek(40);
    const raft::ServerId leader = timeline.present().leader();

    ASSERT_TRUE(timeline.act(raft::action::Stop{1 + leader % 3}));
    EXPECT_EQ(triesDoneIn(timeline), 0U);
    ASSERT_TRUE(timeline.act(raft::action::Stop{leader}));
    EXPECT_EQ(triesDoneIn(timeline), 1U << static_cast<unsigned>(Try::stop));
}

} // namespace scene
