// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/StoryStep.h"

#include <functional>

// Merges the steps of a story whose end is known.

namespace raft {

/// Whether a leader searches a follower's log in these steps, and nothing rarer happens that the run could be about.
bool isAboutSearch(const std::vector<StoryStep>& steps);
/// Whether the story ends with a restarted server that applies its commands again.
bool isAboutApplyingAgain(const std::vector<StoryStep>& steps);

/// Crashes, or restarts, that follow each other sooner than this are one step.
inline constexpr Time kQuickSuccession = 200'000;

/// Whether an author has a caption or a tick at this event. A step must not be moved away from those.
using IsPinned = std::function<bool(EventIndex)>;

/// The story in few steps, at most one for each event. Elections become their outcome unless they are the subject, a
/// command and its commit become one step, and neighbours of one kind merge. A merged step has the moment of its last
/// part. `end` gives the servers their names.
std::vector<StoryStep> folded(
    std::vector<StoryStep> steps, const Cluster& end,
    const IsPinned& isPinned = [](EventIndex /*event*/) { return false; });

/// Adds how things stand at the end, unless the last step has said all that matters.
void endOnStanding(std::vector<StoryStep>& steps, const Cluster& end);

/// What the faults of a folded story have not done. That is often its point, and no step can tell it. May be empty.
/// Only for a run that has kept every safety property.
Text whatHasLasted(const std::vector<StoryStep>& steps, const Cluster& end);

} // namespace raft
