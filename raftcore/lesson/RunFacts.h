// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/lesson/Expression.h"

#include <optional>
#include <vector>

// What the names in a lesson's expressions stand for.

namespace raft {

/// The state of a run's present branch after some events, and what has happened since an earlier moment of it:
/// - S1.commitIndex and every other field of a server that `simulate --state` prints; S1.log[2] is a term; also
///   S1.term, S1.last, S1.entries, S1.voters, S1.lastAnswer; was.S1 is the server at the earlier moment;
/// - leader, leaders, committed (the last index committed in the cluster), down, load, majority;
/// - since then: elected, broken, brokenAnyway, tampered, elapsed, sinceCommit and sinceAction (ms), and the
///   functions count, sender, cut, spread, copies, answered and gap. RunFacts.cpp explains all of them.
class RunFacts {
public:
    /// Both are numbers of events that are known; `now` is not before `since`. The timeline must outlive this object.
    RunFacts(const Timeline& timeline, EventIndex since, EventIndex now);

    /// The value of a path such as S1.log[2], or an error that says what is allowed there.
    [[nodiscard]] Expected<LessonValue> valueOf(const std::vector<PathPart>& path) const;

private:
    friend struct Facts;

    const Timeline& timeline_;
    Cluster then_;
    Cluster now_;
    /// The messages delivered in between; loaded on first use.
    mutable std::optional<std::vector<InFlight>> delivered_;
};

/// The field that a path names from position `at` on. The cluster tells what is not part of the server's state.
Expected<LessonValue> serverField(const Cluster& cluster, const ServerState& state, const std::vector<PathPart>& path,
                                  std::size_t at);

/// The first index at which a log no longer has the entry that it had; null if there is none.
LessonValue firstLostIndex(const Log& old, const Log& log);

} // namespace raft
