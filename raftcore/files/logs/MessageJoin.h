// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/logs/LogLine.h"

// Matches the lines about each message: where it was sent, and what became of it. Internal to raftcore/files.

namespace raft {

/// The lines of a run, with messages matched. A message that arrives without a logged send is assumed to have been sent
/// just before. One that never arrives is lost by the time its sender sends another of its kind, if the log reports
/// arrivals at all.
LogLines joinMessages(LogLines lines);

} // namespace raft
