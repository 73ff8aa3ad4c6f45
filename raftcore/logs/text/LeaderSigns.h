// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogLine.h"

#include <map>
#include <set>

// All evidence of who leads, before any of it is dropped as uncertain. Internal to raftcore/logs.

namespace raft {

/// What shows that a server leads a term: its victory, its heartbeats, or a follower's word.
struct LeaderSign {
    /// The first such line; one with the term, if there is one.
    LogLine* line = nullptr;
    /// If false, the term is only the one that the line's server was in.
    bool hasTerm = false;
    /// The servers that got its messages with that term in them.
    std::set<std::string> receivers{};
};

/// By term and server.
using LeaderSigns = std::map<Term, std::map<std::string, LeaderSign>>;

/// The signs in the lines of a run. A kind of line that keeps naming others than the elected leaders was misread, and
/// gives none: followers, too, "send a heartbeat" to their timer.
LeaderSigns leaderSignsIn(LogLines& lines);

} // namespace raft
