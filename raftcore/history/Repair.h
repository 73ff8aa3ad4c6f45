// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

// Repeats a run with the omitted rules restored.

namespace raft {

/// Starts a branch of this name just before the first event, up to `event`, in which the omitted rules matter. Follows
/// every rule there, and repeats the shown branch's later actions at their times, skipping impossible ones. Ends at the
/// moment at which the branch begins to differ. An error if the name is empty or taken.
Expected<BranchId> followRules(Timeline& timeline, EventIndex event, const std::string& name);

} // namespace raft
