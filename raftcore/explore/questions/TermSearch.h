// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/FutureQuestion.h"
#include "raftcore/explore/search/Witness.h"

// What becomes of an entry, by a search over whole terms: forwards, as LeaderOrderSearch.h goes backwards.
//
// An entry can be committed if some later leader holds it, and lost if one lacks it. The search keeps for each server
// the set of logs that it may have, so it only chooses leaders and voters. All entries of future terms count as
// equally up to date. That allows more than Raft does, never less: a "no" holds, and a "yes" is executed.

namespace raft::explore {

struct TermFinding {
    /// True if no order of leaders leads there.
    bool isImpossible = false;
    /// Without either, nothing is known.
    Shared<Witness> witness{};
};

/// Whether the entry in question can be lost, or committed. The servers must follow the rules, and `hasFixedVoters`.
TermFinding searchByTerms(const Cluster& cluster, const FutureQuestion& question);

} // namespace raft::explore
