// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/NextAction.h"

// Turns a cluster's fault rates into random faults and repairs, as actions.

namespace raft {

/// The first random fault or repair after the cluster's present time and no later than its next event, if there is one.
/// It depends only on the cluster, its seed and the time, so no state is kept: something can happen every hundredth of
/// a second of logical time.
NextStep nextFault(const Cluster& cluster, std::uint64_t seed);

} // namespace raft
