// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/history/scenario/Scenario.h"

// Runs as recordings: scenarios that replay them event by event.

namespace raft {

/// A timeline as a recording: every action at its event, all branches, bookmarks, and the hash of each branch's end.
/// `title` and the other texts are left empty.
Scenario recordingOf(const Timeline& timeline);

/// A recording of this timeline ends with its last action or bookmark. This lets each of its branches go on as far as
/// it was played.
Scenario withEnds(Scenario recording, const Timeline& timeline);

/// The current branch as a recording with one branch: all actions that led to its end, including inherited ones, and
/// the bookmarks on the way. The texts are left empty.
Scenario presentBranchOf(const Timeline& timeline);

/// How many events running a recording computes: each branch up to its last action, bookmark, fork or end.
EventIndex eventsOf(const Scenario& recording);

/// The recording with this choice of steps, as far as the choice makes a difference for it.
Scenario withStory(Scenario recording, StoryChoice story);

} // namespace raft
