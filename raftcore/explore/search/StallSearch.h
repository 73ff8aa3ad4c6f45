// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/search/DirectedRun.h"
#include "raftcore/explore/search/Search.h"

#include <deque>
#include <set>

// Looks for a run after which a connected majority commits nothing any more.

namespace raft::explore {

/// Tries the moment as it stands, and then the beginnings of a few large steps, breadth first. After each, a minority
/// stops for good or is partly cut off. The others run with their timers, good links and a client that keeps asking.
class StallSearch final : public Task {
public:
    static constexpr std::size_t kMostSteps = 4;
    /// How long nothing must be committed, in longest election timeouts.
    static constexpr std::size_t kTimeouts = 40;

    /// An error says why this cluster cannot be searched.
    static Expected<StallSearch> begin(const Cluster& cluster);

    bool advance(std::size_t effort, const Workers& workers) override;
    /// Its states are the beginnings that were tried.
    const Finding& finding() const { return finding_; }
    /// What it has tried, as sentences. They say so if it has not tried all beginnings.
    Text coverage() const;

private:
    StallSearch(const Cluster& moment, DirectedRun start) : moment_(moment) { add(std::move(start)); }
    void add(DirectedRun run);
    void addSuccessors(const DirectedRun& run);

    Cluster moment_;
    std::deque<DirectedRun> open_;
    std::set<std::uint64_t> seen_;
    Finding finding_;
};

} // namespace raft::explore
