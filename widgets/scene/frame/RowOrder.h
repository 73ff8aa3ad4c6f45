// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

namespace scene {

/// An order of rows in which the sides of the partitions between these event counts are drawn in few pieces. Empty if
/// there is no partition.
std::vector<raft::ServerId> sidesTogether(const raft::BranchHistory& history, raft::EventIndex from,
                                          raft::EventIndex to);

} // namespace scene
