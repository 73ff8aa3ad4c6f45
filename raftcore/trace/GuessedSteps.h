// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/trace/LogVerdict.h"

// A guess proves nothing. Part of the implementation of LogVerdict.h.

namespace raft {

/// Turns each wrong step that rests on a guessed log or commitIndex into a question. Guessed roles and votes come as
/// doubts already, since a run cannot show both readings of those.
void questionGuesses(const LogRun& run, const std::vector<std::string>& files, LogVerdict& verdict);

} // namespace raft
