// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/StepRuns.h"

// The passes that fold changes of members.

namespace raft::story {

/// One click starts up to five steps, which would push the author's other actions out of a figure or a video. So a
/// joint change that nothing disturbs becomes one step, unless the story is about it. If it adds learners, its request
/// stays a step of its own.
Steps withWholeChanges(const Steps& steps, const IsPinned& isPinned);
/// Whether this is such a step. Its moment is that of the commit, or the end of the joint phase if a harmless action
/// comes between the two.
bool tellsWholeChange(const StoryStep& step);
/// Whether it is such a step, and the step before it has told the request.
bool followsItsRequest(const StoryStep& step);
/// Whether this is the sentence of such a step that says who votes in the end.
bool tellsVotersAfterJoint(const Text& sentence);
/// The commit of a change in the words of a video. They name only the voter who comes or goes, since a list of all
/// takes long to read. The first sentence of a whole change then holds from its joint phase on.
Text changeForVideo(const Text& text);
/// Lets the first write that is committed during a change say so.
void tellWritesDuringChange(Steps& steps);
/// The end of a joint phase is a detail, unless somebody acts or is elected during the change. Then it matters
/// whose votes count. A story with several changes leaves that detail out.
void foldRoutineEndsOfJoint(Steps& steps, const IsPinned& isPinned);

/// The new voters count as soon as their entry is appended. If a fault comes before its commit, the new majority is
/// told at that earlier moment.
void tellMajorityBeforeFault(Steps& steps);

} // namespace raft::story
