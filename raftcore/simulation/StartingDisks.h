// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/ClusterConfiguration.h"
#include "raftcore/simulation/Store.h"

#include <vector>

// The initial disk contents of a cluster.

namespace raft {

/// The disks of a valid configuration's servers, in its order. Each snapshot holds `members` as its configuration.
/// Entries given only by their terms, as in the paper's figures, stand for commands, since no leader of this run
/// appended them as no-ops.
std::vector<PersistentState> startingDisks(const ClusterConfiguration& configuration, const Configuration& members);

/// The positions of a configuration's servers, by where their logs begin, earliest first: the snapshots of later ones
/// may cover entries that earlier ones hold.
std::vector<std::size_t> byBeginningOfLog(const std::vector<StartingServer>& servers);

/// A server's state machine after the entries up to `index`, from its snapshot's end to its log's end.
Store storeAt(const StartingServer& server, Index index);

} // namespace raft
