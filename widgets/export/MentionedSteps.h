// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/StoryStep.h"
#include "widgets/export/ExportSteps.h"

// Actions and new leaders must not vanish between two pictures.

namespace raftarium {

/// The line of a step of the story. It must be in the list.
ExportedStep& listingOf(const raft::StoryStep& step, raft::BranchId branch, ExportedSteps& steps);

/// A text of this step as its line has it: a commit also says who has made it possible.
std::string wordsOf(raft::Text text, const raft::StoryStep& step, const raft::BranchHistory& history);
/// The same for the fewest words of a video. `step` is one of `story`.
std::string shortestWordsOf(raft::Text text, const raft::StoryStep& step, const std::vector<raft::StoryStep>& story,
                            const raft::BranchHistory& history);

/// Names those that are not proposed, unless the author has decided about them: at the start of the next picture's
/// text, or at their own moment in a video.
void mentionMissingSteps(ExportSource& source, raft::BranchId branch, const std::vector<raft::StoryStep>& story,
                         StepsFor use, ExportedSteps& steps);

} // namespace raftarium
