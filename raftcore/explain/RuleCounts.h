// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/protocol/Rule.h"

#include <array>
#include <optional>
#include <vector>

// How often each rule has applied.

namespace raft {

/// Counts, for any moment of a run, the events in which each rule applied. Reads each event once, and caches the counts
/// at intervals: about one byte per fifteen events.
class RuleCounts {
public:
    /// The number of events in which each rule applied, by rule.
    using Counts = std::array<std::uint32_t, kRules>;

    /// The timeline must outlive this object.
    explicit RuleCounts(const Timeline& timeline) : timeline_(timeline) {}

    /// Counts the first `events` events of the shown branch, which must be known; reads at most `most` of them. False
    /// if it hasn't finished yet.
    bool countTo(EventIndex events, std::size_t most);
    [[nodiscard]] const Counts& counts() const { return counts_; }

private:
    void begin();

    const Timeline& timeline_;
    /// The branch version that the counts belong to.
    BranchVersion version_;
    std::optional<TimelineCursor> cursor_;
    /// How many events are in `counts_`.
    EventIndex read_ = 0;
    Counts counts_{};
    /// The counts after every kEvery events, starting at 0.
    std::vector<Counts> kept_;
    static constexpr EventIndex kEvery = BranchHistory::kKeyframeEvery;
};

} // namespace raft
