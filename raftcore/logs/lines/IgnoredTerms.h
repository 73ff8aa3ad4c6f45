// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogLine.h"

// Leaders that get a higher term and don't step down. Internal to raftcore/logs.

namespace raft {

/// Gives a `Doubt` to the first line in which such a leader goes on, once for each term that it leads. It has no excuse
/// if the leader gets several such replies and still leads seconds later. Takes the lines of one run.
void findIgnoredTerms(LogLines& lines);

} // namespace raft
