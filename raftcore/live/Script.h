// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/live/LiveRun.h"

// The user's actions in a live run, for replaying them against a new build or against correct servers.

namespace raft {

/// A moment that can be located in a run with different events.
struct ScriptPlace {
    Time time = 0;
    /// How many events of the same time come before.
    EventIndex after = 0;
};

/// An action or a caption.
struct ScriptStep {
    ScriptPlace place;
    /// A message is chosen by its kind, sender and receiver, and by its number if that still fits.
    std::optional<Action> action{};
    /// For a step without an action.
    Bookmark caption{};
};

struct ScriptBranch {
    std::string name;
    /// The position of its parent branch, and the fork; the first branch has no parent.
    std::size_t parent = 0;
    ScriptPlace fork{};
    std::vector<ScriptStep> steps{};
    /// All of its events.
    std::vector<EventRecord> events{};
};

struct Script {
    ClusterConfiguration cluster;
    std::vector<ScriptBranch> branches{};
    /// The branch and moment that were shown.
    std::size_t branch = 0;
    ScriptPlace present{};
};

/// All of the user's actions in a live run, or in the recording of one.
Script scriptOf(const Timeline& timeline);

/// Advances to a place, and no further.
void reach(Timeline& timeline, LiveRun& live, const ScriptPlace& place);

/// Takes an action at the present moment; false if it is impossible.
bool take(Timeline& timeline, LiveRun& live, Action action);

/// Takes the steps on the branch that is shown. Returns how many actions were impossible.
std::size_t take(Timeline& timeline, LiveRun& live, const std::vector<ScriptStep>& steps);

/// The result of replaying a script.
struct Repetition {
    Timeline timeline;
    /// How many actions were impossible.
    std::size_t leftOut = 0;
    /// The first event that differs from before, on any branch; kNoEvent if none does.
    EventIndex difference = kNoEvent;
};

/// Replays a whole script, and shows the moment that was shown. Once `keepRunning` returns false, the rest is skipped.
Repetition repeat(const Script& script, const std::shared_ptr<LiveRun>& live, const GoOn& keepRunning = {});

/// Adds a branch from the beginning in which our own servers get the actions of the main branch.
Expected<BranchId> addCorrectBranch(Timeline& timeline, LiveRun& live, const std::string& name);

/// The first wrong step, ended process or broken promise of a branch, in words; empty if it has none.
std::string firstFailureOf(const BranchHistory& history, const Text::Wording& say);

} // namespace raft
