// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/actions/Action.h"
#include "raftcore/story/StoryStep.h"

namespace raft {

/// What a story is about, as a heading, given what was done in its run. Empty if nothing in it stands out.
Text titleOf(std::vector<StoryStep> steps, const std::vector<Action>& actions);

} // namespace raft
