// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Scenario.h"
#include "raftcore/live/LiveProgram.h"

#include <QStringList>

#include <functional>
#include <tl/expected.hpp>

/// Somebody's own Raft: a lab of MIT's course, or a command.
namespace raftarium {

/// The `raft.go` of the lab in this folder, or in its `src`; empty if there is none.
QString raftFileIn(const QString& folder);

/// What people call it: "raft.go", or the last word of a command.
QString nameOf(const raft::ProgramSource& source);

/// What follows `raftarium` or `raftarium test` for it, as a shell takes it.
QString argumentsFor(const raft::ProgramSource& source);

/// Builds it if it is a lab, and tries it. That takes seconds, so call it on another thread than the window's. On
/// failure: a sentence, and then the compiler's lines, if any. `keepRunning` can stop the build, and can be empty.
tl::expected<std::shared_ptr<const raft::LiveProgram>, QStringList>
startOwnRaft(const raft::ProgramSource& source, const std::function<bool()>& keepRunning = {});

} // namespace raftarium
