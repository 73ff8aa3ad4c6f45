// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

// Repeats a run with the omitted rules restored.

namespace raft {

/// The first event of this branch, up to `event`, in which the omitted rules make a difference; `event` if there is
/// none among the last 100,000.
EventIndex firstMistake(const Timeline& timeline, EventIndex event);

/// Starts a branch of this name just before that event, follows every rule there, and repeats the shown branch's later
/// actions at their times, skipping impossible ones. Ends at the moment at which the branch begins to differ. An error
/// if the name is empty or taken.
Expected<BranchId> followRules(Timeline& timeline, EventIndex event, const std::string& name);

} // namespace raft
