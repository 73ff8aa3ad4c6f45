// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/history/scenario/Scenario.h"
#include "raftcore/lesson/Guide.h"
#include "widgets/lessons/LessonSource.h"

/// The runs with which a learner has solved tasks. Each is a `.raft` file among the program's data.
namespace raftarium {

struct Solution {
    /// The lesson's run with the learner's branches.
    raft::Scenario run;
    /// Where the goal was reached.
    std::string branch;
    raft::EventIndex events = 0;
    raft::Time time = 0;
};

/// Where the solution of a stop is kept; empty for a stop without a task, and for a lesson that was never saved.
QString solutionPath(const LessonSource& source, const raft::LessonStop& stop);
/// Keeps a timeline at its present moment. `begin` is the task's moment in the main branch.
raft::Expected<void> keepSolution(const QString& path, const raft::Timeline& timeline, raft::EventIndex begin);
/// Nothing if there is none, or if it was for a task that began differently than in this timeline.
std::optional<Solution> keptSolution(const QString& path, const raft::Timeline& timeline, raft::EventIndex begin);

} // namespace raftarium
