// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/model/Limits.h"
#include "raftcore/lesson/Expression.h"
#include "raftcore/simulation/Cluster.h"

// What the words and numbers of an expression tell before any search.

namespace raft::explore {

/// Refuses a comparison with a role or a kind of message that does not exist, or that no search can see.
Expected<void> checkComparedWords(const Expression& expression);

/// Refuses the messages of clients, which a search does not send.
Expected<void> checkSearchedKind(MessageKind kind);

/// Raises the limits so that the terms, indexes and counts which an expression names can be reached from `start`.
void raiseForNumbers(Limits& limits, const Expression& expression, const Cluster& start);

/// The same for one term, and for one index.
void raiseForTerm(Limits& limits, Term term, const Cluster& start);
void raiseForIndex(Limits& limits, Index index, const Cluster& start);

} // namespace raft::explore
