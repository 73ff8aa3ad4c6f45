// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <optional>
#include <vector>

// The paper's requirement for a steady leader: broadcast time ≪ election timeout ≪ time between failures (§5.6).

namespace raft {

/// The three times of the requirement, in microseconds, and the obstacles to a stable leader.
struct TimingRequirement {
    /// How long a server takes, on average, to hear an answer from the others.
    Time broadcast = 0;
    TimeRange electionTimeout;
    /// The mean time between random failures of one server; none if servers do not fail at random.
    std::optional<Time> betweenFailures;
    /// Why a stable leader is unlikely, one sentence per reason; empty if all is well.
    std::vector<Text> warnings;
};

/// Whether an election timer can run out between two heartbeats that both arrive.
bool areHeartbeatsTooRare(const Timing& timing);

/// Compares a cluster's current timing and random faults with the requirement.
TimingRequirement timingRequirement(const Cluster& cluster);

} // namespace raft
