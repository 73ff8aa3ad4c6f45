// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "raftcore/live/LiveProgram.h"

#include <QStringList>

#include <expected>
#include <functional>

/// The user's own Raft: a lab of MIT's course, or a command.
namespace raftarium {

/// The `raft.go` of the lab in this folder or in its `src`, or of the folder `raft` itself; empty if there is none.
QString raftFileIn(const QString& folder);

/// The display name: "raft.go", or the last word of a command.
QString nameOf(const raft::ProgramSource& source);

/// The shell arguments that select this program after `raftarium` or `raftarium test`.
QString argumentsFor(const raft::ProgramSource& source);

/// Builds the program if it is a lab, and does a trial run. That takes seconds, so don't call it on the window's
/// thread. On failure, returns a sentence followed by the compiler's output, if any. `keepRunning` can stop both,
/// and can be empty.
std::expected<std::shared_ptr<const raft::LiveProgram>, QStringList>
startOwnRaft(const raft::ProgramSource& source, const std::function<bool()>& keepRunning = {});

} // namespace raftarium
