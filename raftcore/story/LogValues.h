// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/BranchHistory.h"
#include "raftcore/simulation/Cluster.h"

#include <optional>

// What the entries of a log do to a store. They are applied again to find that out.

namespace raft {

/// The values after a log's entries up to `last`. None if its beginning is compacted, or far back.
std::optional<Store> storeAfter(const Log& log, Index last);
/// Whether this entry is a compare-and-set that is known to change nothing.
bool isFailedSwap(const Log& log, Index index);
/// A key that one of the last entries up to `last` has deleted, and that has no value after them. Empty if there is
/// none, or if that is not known.
std::string deletedKey(const Log& log, Index last);

/// Whether the actions between these event counts are understood only beside each server's value. Beside several
/// changes of members, whose entries need the room, a snapshot is no reason.
bool needsValues(const BranchHistory& history, EventIndex from, EventIndex to);

} // namespace raft
