// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Event.h"

#include <utility>

// The comparisons that the checks of logs (raftcore/trace) and of live servers (raftcore/live) share. Their other
// checks differ, since a log gives less evidence than a live server.

namespace raft {

constexpr bool isMajority(std::size_t some, std::size_t all) { return 2 * some > all; }

/// RequestVote 2: both votes are of one term. A vote may be repeated, since its reply can be lost. 0 is no vote.
constexpr bool isSecondVote(ServerId earlier, ServerId candidate) { return earlier != 0 && earlier != candidate; }

/// §5.4.1: a voter must refuse a candidate with such a log.
constexpr bool isLessUpToDate(const LogEnd& candidate, const LogEnd& voter) {
    return std::pair(candidate.term, candidate.index) < std::pair(voter.term, voter.index);
}

/// §5.4.2: a leader may not commit an entry of an earlier term by counting its copies. The exception is an entry that
/// every server holds, since nobody can replace it. Term 0 is unknown.
constexpr bool isUnsafeCommit(Term ofEntry, Term ofLeader, bool isHeldByAll) {
    return ofEntry != 0 && ofEntry < ofLeader && !isHeldByAll;
}

} // namespace raft
