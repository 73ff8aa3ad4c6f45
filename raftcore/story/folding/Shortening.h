// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/StoryStep.h"

#include <optional>
#include <set>

// Chooses the steps that a story can do without.

namespace raft {

/// The higher, the longer a step of this kind is kept.
int importanceOf(StoryKind kind);

/// If this step begins an election, and a command arrives or a candidate crashes before its outcome: the position of
/// that step. It is about a candidate, so it needs this one.
std::optional<std::size_t> actionDuring(const std::vector<StoryStep>& steps, std::size_t election);

/// The positions of the steps in the order in which they are left out where there is no room: the least important
/// first, but never the cause of a step that is still there. The steps of the events in `kept` go late, and the final
/// step last.
std::vector<std::size_t> orderOfLeavingOut(const std::vector<StoryStep>& steps, const std::set<EventIndex>& kept = {});

/// The events of the steps that are more than routine: somebody acts, or something happens that explains the outcome.
std::set<EventIndex> beyondRoutine(const std::vector<StoryStep>& steps, const std::set<EventIndex>& kept);

/// Leaves out steps in that order, until at most this many are left.
void shorten(std::vector<StoryStep>& steps, std::size_t most, const std::set<EventIndex>& kept = {});

/// The same where a step's text can begin with the action before it. So an action or a command gives its picture up to
/// the outcome right after it, before any outcome is left out. Texts that name many steps are avoided.
void shortenForPictures(std::vector<StoryStep>& steps, std::size_t most, const std::set<EventIndex>& kept);

/// Compares two choices of pictures from `all`. True if the smaller one leaves nothing of the larger one untold, and
/// crowds no text for that.
bool tellsAsMuch(const std::vector<StoryStep>& fewer, const std::vector<StoryStep>& more,
                 const std::vector<StoryStep>& all);

/// How many steps an export shows at most by itself. Nobody wants to see each of a run's random faults.
inline std::size_t mostProposedSteps(const Cluster& end) { return end.weather().isCalm() ? 100 : 16; }

} // namespace raft
