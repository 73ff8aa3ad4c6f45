// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/Model.h"

// Orderly runs, in which one thing happens at a time: an election is carried through, a request is answered at once,
// and messages of servers that no longer campaign or lead are lost. They are a tiny part of all runs, so a search over
// them gets twice as deep. It proves nothing if it finds nothing.

namespace raft::explore {

/// The moves of an orderly run; a message may be postponed while fewer than `late` are.
void listOrderlyMoves(Model& model, const Situation& situation, std::size_t late, std::vector<Move>& moves);

/// As Model::play, and then drops the messages that an orderly run does not deliver.
Arrival playOrderly(Model& model, const Situation& from, const Move& move, Situation& to);

} // namespace raft::explore
