// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/story/folding/StepRuns.h"

// The pass that folds repairs of logs.

namespace raft::story {

inline constexpr const char* kDeletesAndTakes =
    QT_TRANSLATE_NOOP("text", "%1 deletes %3 because of a conflict, and takes %2.");

inline constexpr const char* kHaveDeleted = QT_TRANSLATE_NOOP("text", "They have deleted %1 because of a conflict.");

/// Old leaders that step down, servers that catch up and commands that are lost by that share a step, if they follow
/// each other closely.
Steps withRepairsAsOne(const Steps& steps, const Cluster& names);
/// A catch-up by which a command is lost. The conflict is the news then.
Text replacementText(const Text& catchUp, const Text& loss);

} // namespace raft::story
