// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

// Gives a moment of a run a different future.

namespace raft {

/// The same cluster, but all that it draws from now on depends on `seed`. Running timers, messages in flight and writes
/// in progress keep their times. No action does this, so what follows cannot be saved as a run.
Cluster reseeded(Cluster cluster, std::uint64_t seed);

} // namespace raft
