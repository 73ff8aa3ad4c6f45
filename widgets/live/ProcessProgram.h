// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/LiveProgram.h"
#include "raftcore/values/Error.h"
#include "widgets/live/ChildProcess.h"

/// Somebody's own Raft, a process a server.
namespace raftarium {

/// How long a process may take before it counts as hung. Time in which it waits for a processor does not count.
struct AnswerLimits {
    std::chrono::milliseconds start{10'000};
    std::chrono::milliseconds input{2'000};
    /// A program that has said something and then nothing for so long, without `done`, keeps its own time.
    std::chrono::milliseconds done{1'500};
};

/// Tries a program that speaks the JSON lines in a short run, to learn its ways. The error says why no server of it can
/// be started. `kept` lives as long as the program, and can be null.
raft::Expected<std::shared_ptr<const raft::LiveProgram>>
startProgram(const Launch& launch, const AnswerLimits& limits = {}, std::shared_ptr<void> kept = nullptr);

} // namespace raftarium
