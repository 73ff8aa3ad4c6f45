// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/model/Step.h"
#include "raftcore/explore/search/Witness.h"
#include "raftcore/story/StoryStep.h"

// A step in a few words, short enough to stand under a small picture.

namespace raft::explore {

/// Servers as the argument of a Text: "S1, S2 and S3".
std::string namesIn(const ServerSet& servers, const Cluster& cluster);

/// `reasons` are those of the step's events, `told` is what the story says about them, and `after` is the cluster just
/// after them. Most steps of a search are too small for the story.
Text captionOf(const Step& step, const std::vector<Because>& reasons, const std::vector<StoryStep>& told,
               const Cluster& after);

/// What is mended before the first step; without repairs, that no step is needed.
Text captionOf(const Repairs& repairs, const Cluster& cluster);

} // namespace raft::explore
