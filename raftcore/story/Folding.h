// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/StoryStep.h"

#include <set>

// Shortens a story whose end is known.

namespace raft {

/// The story in few steps, at most one for each event. Elections become their outcome unless they are the subject, a
/// command and its commit become one step, and neighbours of one kind merge. A merged step has the moment of its last
/// part. `end` gives the servers their names.
std::vector<StoryStep> folded(std::vector<StoryStep> steps, const Cluster& end);

Text firstSentenceOf(Text text);
/// A step's text without the asides that the picture shows anyway.
Text briefTextOf(const StoryStep& step);

/// Whether the first sentence of a folded step says that commands are sent and committed.
bool tellsSendingAndCommit(const StoryStep& step);
/// The first half of that sentence, for the time while the commands travel.
Text sendingOf(const StoryStep& step);
/// The first sentence of a step that begins with a leader's stepping down, and goes on. Empty for other steps.
Text stepDownOf(const StoryStep& step);
/// The fewest words for a step that changes the picture for good, such as an action, a commit or a new leader. Empty
/// for other steps.
Text shortestTextOf(const StoryStep& step);
/// What is said of a step that has no picture of its own, and begins the text of `next`. If further steps come
/// between, what it says about the cluster may no longer hold.
Text mentionOf(const StoryStep& step, const StoryStep& next, bool isAlone);

/// Adds how things stand at the end, unless the last step has said all that matters.
void endOnStanding(std::vector<StoryStep>& steps, const Cluster& end);

/// The positions of the steps in the order in which they are left out where there is no room: the least important
/// first, but never the cause of a step that is still there. The steps of the events in `kept` go late, and the final
/// step last.
std::vector<std::size_t> orderOfLeavingOut(const std::vector<StoryStep>& steps, const std::set<EventIndex>& kept = {});

/// Leaves out steps in that order, until at most this many are left.
void shorten(std::vector<StoryStep>& steps, std::size_t most, const std::set<EventIndex>& kept = {});

/// The same where a step's text can begin with the action before it. So an action or a command gives its picture up to
/// the outcome right after it, before any outcome is left out.
void shortenForPictures(std::vector<StoryStep>& steps, std::size_t most, const std::set<EventIndex>& kept);

/// How many steps an export shows at most by itself. Nobody wants to see each of a run's random faults.
inline std::size_t mostProposedSteps(const Cluster& end) { return end.weather().isCalm() ? 100 : 16; }

} // namespace raft
