// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/ScenarioRun.h"
#include "raftcore/live/LiveRun.h"

// What people did in a live run, so that it can be done again: to a new build, or to correct servers.

namespace raft {

/// A moment that can be found in a run whose events are others.
struct ScriptPlace {
    Time time = 0;
    /// How many events of the same time come before.
    EventIndex after = 0;
};

/// An action or a caption.
struct ScriptStep {
    ScriptPlace place;
    /// A message is chosen by its kind and ends, and by its number where that still fits.
    std::optional<Action> action{};
    /// For a step without an action.
    Bookmark caption{};
};

struct ScriptBranch {
    std::string name;
    /// The position of the branch that it leaves, and where; the first one leaves none.
    std::size_t parent = 0;
    ScriptPlace fork{};
    std::vector<ScriptStep> steps{};
    /// All of its events.
    std::vector<EventRecord> events{};
};

struct Script {
    ClusterConfiguration cluster;
    std::vector<ScriptBranch> branches{};
    /// What was shown.
    std::size_t branch = 0;
    ScriptPlace present{};
};

/// All that people did in a live run, or in the recording of one.
Script scriptOf(const Timeline& timeline);

/// Goes on to a place, and no further.
void reach(Timeline& timeline, LiveRun& live, const ScriptPlace& place);

/// Takes an action at the present moment; false if it is impossible.
bool take(Timeline& timeline, LiveRun& live, Action action);

/// Takes the steps on the branch that is shown. Returns how many actions were impossible.
std::size_t take(Timeline& timeline, LiveRun& live, const std::vector<ScriptStep>& steps);

/// What became of a script.
struct Repetition {
    Timeline timeline;
    /// How many actions were impossible.
    std::size_t leftOut = 0;
    /// The first event that is another than before, on any branch; kNoEvent if none is.
    EventIndex difference = kNoEvent;
};

/// Does all of a script again, and shows the moment that was shown. Once `keepRunning` says no, the rest is left out.
Repetition repeat(const Script& script, const std::shared_ptr<LiveRun>& live, const GoOn& keepRunning = {});

/// Adds a branch from the beginning in which our own servers get the actions of the main branch.
Expected<BranchId> addCorrectBranch(Timeline& timeline, LiveRun& live, const std::string& name);

} // namespace raft
