// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/LeaderOrderSearch.h"
#include "raftcore/check/Safety.h"
#include "raftcore/explore/logtable/Occurrence.h"
#include "raftcore/explore/search/DirectedRun.h"

// Makes a real Cluster do what LeaderOrderSearch found for each leader, with ordinary actions.

namespace raft::explore {

class LeaderOrderReplay {
public:
    LeaderOrderReplay(std::size_t servers, std::vector<TermPlan> termPlans);

    /// Executes the next term; false when none is left, or the cluster did something else.
    bool advance();
    /// The "yes" with its run; nothing unless the cluster has ended with the wanted logs, leader and commits, and kept
    /// all promises. The logs of the `open` servers may be longer; the reply's start has them.
    std::optional<OccurrenceReply> finish(const ClusterConfiguration& wanted, const ServerSet& open);

private:
    /// What has happened in a term, for the scenes.
    struct Chapter {
        TermPlan plan;
        Text elected;
        /// The last steps of the leader alone, and of the whole term.
        Caption led;
        Caption ended;
        ServerSet followers;
    };

    const Cluster& cluster() const { return run_.cluster(); }
    [[nodiscard]] ServerSet votersFor(const TermPlan& plan) const;

    [[nodiscard]] std::vector<Caption> scenes() const;
    [[nodiscard]] Text summaryOf(std::size_t first, std::size_t end) const;
    [[nodiscard]] Text followersOf(const Chapter& chapter) const;

    DirectedRun run_;
    std::vector<TermPlan> termPlans_;
    std::vector<Chapter> chapters_;
};

} // namespace raft::explore
