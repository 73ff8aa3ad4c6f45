// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Violation.h"
#include "raftcore/history/Timeline.h"

#include <optional>

// Whether a run breaks something because a rule was left out, or for another reason.

namespace raft {

/// Repeats the actions among the first `events` events of the current branch on servers that keep the rules which the
/// run's cluster leaves out from the start, and returns the first property that still breaks. Rules that an action
/// leaves out later stay left out.
std::optional<Property> brokenWithRulesKept(const Timeline& timeline, EventIndex events);

} // namespace raft
