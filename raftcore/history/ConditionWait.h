// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Condition.h"
#include "raftcore/history/Timeline.h"

// Waiting in a timeline until a condition holds.

namespace raft {

enum class WaitState : std::uint8_t {
    goesOn, ///< the condition does not hold yet
    came,   ///< the condition holds at the timeline's present moment
    over,   ///< the time limit passed, or nothing is due any more
};

/// The end of a wait: when its condition holds, or when it no longer does.
enum class Awaited { condition, end };

/// Runs a timeline until a condition holds, or a time limit is reached. Used by the steps of a scenario and by "run
/// until …".
class ConditionWait {
public:
    /// `since` is the moment of the previous action; the wait ends `within` microseconds after it.
    ConditionWait(Condition condition, const Moment& since, Time within, Awaited awaited = Awaited::condition);

    [[nodiscard]] const Condition& condition() const { return condition_; }
    [[nodiscard]] Awaited awaited() const { return awaited_; }
    /// The moment from which the wait counts.
    [[nodiscard]] const Moment& since() const { return since_; }
    /// The logical time at which the wait gives up.
    [[nodiscard]] Time deadline() const { return deadline_; }

    /// Advances the timeline by at most `events` events. If the awaited state already holds, the wait ends at once.
    WaitState keepRunning(Timeline& timeline, std::size_t events) const;
    [[nodiscard]] Text failureText(const Cluster& cluster) const;

private:
    Condition condition_;
    Moment since_;
    Time deadline_;
    Awaited awaited_;
};

} // namespace raft
