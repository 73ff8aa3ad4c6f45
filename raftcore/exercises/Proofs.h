// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Exercise.h"
#include "raftcore/history/scenario/Scenario.h"

// The run that shows an exercise's answer.

namespace raft::exercises {

/// A recording with the question as its first caption. It shows the first point in which `given` is wrong, or else the
/// one that most people get wrong. Not for an exercise that names a scenario.
Expected<Scenario> proofOf(const Exercise& exercise, const Answer& given, const Text::Wording& wording);

/// Gives a run the title and the question of an exercise.
Scenario withQuestion(Scenario run, const Exercise& exercise, const Text::Wording& wording);

} // namespace raft::exercises
