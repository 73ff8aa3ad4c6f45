// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/StepRuns.h"

// The passes that fold the steps in which somebody acts.

namespace raft::story {

inline constexpr const char* kLearnCommitsAgain =
    QT_TRANSLATE_NOOP("text", "They must learn again how much of it is committed.");

/// Actions that people think of as one become one step: several crashes, the cuts around a server, a moved partition.
Steps withActionsMerged(const Steps& steps, const Cluster& names, const IsPinned& isPinned);
/// "S2 and S5 time out together, and ask for votes in term 2."
Steps withTimeoutsAsOne(const Steps& steps, const Cluster& names);
/// Many blocked messages only steer a run to where its author wants it. A few are what the run is about.
void keepFewBlockades(Steps& steps);
/// A server that has handed over its leadership, and is stopped by the next action, has not had an accident.
void nameShutdowns(Steps& steps);
/// The same button serves for a crash and for maintenance. So in an export a server only "goes down", unless it leaves
/// a command open, or is the leader in the only stop of a run.
void nameStopsNeutrally(Steps& steps);
/// Whether one server crashes or goes down, or several do. A shutdown is no such fault.
bool tellsStop(const Text& text);
bool tellsSeveralStops(const Text& text);
/// Where a restarted server applies commands again, a step before its crash shows that it had applied them. The picture
/// of a commit is too early for that, and that of the crash too late.
void showWhatCrashForgets(Steps& steps);
/// Under a working leader, a plain timeout would have no reason. Only for timers that run by themselves.
void nameEarlyTimeouts(Steps& steps);

} // namespace raft::story
