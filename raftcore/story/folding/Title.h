// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/actions/Action.h"
#include "raftcore/story/StoryStep.h"

namespace raft {

/// A heading that names what was done in a story's run. Empty if that was nothing but writes.
Text titleOf(std::vector<StoryStep> steps, const std::vector<Action>& actions);

} // namespace raft
