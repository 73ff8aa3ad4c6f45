// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/StoryStep.h"

#include <span>

// What the passes that fold a story share. A run is some steps that follow each other.

namespace raft::story {

using Steps = std::vector<StoryStep>;
using StepRun = std::span<const StoryStep>;

/// The last step of a run, about the servers and commands of them all, and without a text.
StoryStep unionOf(StepRun run, StoryKind kind);
/// The servers that a step is about.
ServerSet serversOf(const StoryStep& step);
/// With the sentences of them all. What an earlier event meant for the standing may no longer hold, and is left out.
StoryStep joined(StepRun run, StoryKind kind);

/// Replaces each longest run of at least two steps in which `continues(run so far, next)` holds by `merge(run)`.
template <class Continues, class Merge>
Steps mergedRuns(const Steps& steps, const Continues& continues, const Merge& merge) {
    Steps result;
    for (std::size_t first = 0, count = 1; first < steps.size(); first += count) {
        for (count = 1; first + count < steps.size() && continues(StepRun(&steps[first], count), steps[first + count]);)
            ++count;
        result.push_back(count == 1 ? steps[first] : merge(StepRun(&steps[first], count)));
    }
    return result;
}

} // namespace raft::story
