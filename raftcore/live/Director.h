// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/Trial.h"

// Steers the run of one trial. Part of the implementation of Trial.h.

namespace raft {

/// A new run of live servers, with ways to wait and to act in it.
class Director {
public:
    Director(const TrialSetting& setting, const ClusterConfiguration& cluster);

    [[nodiscard]] const Cluster& now() const { return timeline_->present(); }
    [[nodiscard]] const LiveTraits& traits() const { return live_->traits(); }
    /// False once there is nothing more to learn, or the test was cancelled.
    [[nodiscard]] bool goesOn() const;

    /// Runs events until `isThere` is true, for at most `longest`; false on timeout.
    bool wait(const std::function<bool()>& isThere, Time longest);
    /// Runs all events before a time.
    void waitUntil(Time time);
    /// False if the action is impossible.
    bool act(const Action& action);
    /// Repairs everything, and checks that a command is committed and applied everywhere.
    void recover();

    Trial finish(std::string name, std::string title);

private:
    void look();
    [[nodiscard]] bool isAppliedEverywhere(const Command& command) const;
    [[nodiscard]] RuleViolation whyStalled(const std::optional<Command>& command) const;

    const TrialSetting& setting_;
    std::shared_ptr<LiveRun> live_;
    std::shared_ptr<Timeline> timeline_;
    std::optional<Failure> failure_;
    /// How many actions of the timeline have been looked at.
    std::size_t looked_ = 0;
    std::uint32_t commands_ = 0;
};

} // namespace raft
