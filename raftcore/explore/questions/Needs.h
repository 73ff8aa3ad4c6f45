// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/Inquiry.h"

// What a run needs in order to reach its goal, in words.

namespace raft::explore {

/// What has to come first, from the least to the most.
enum class Precondition : std::uint8_t { nothing, catchingUp, repairs };

struct Needs {
    Claim claim{};
    Precondition first = Precondition::nothing;
    /// True if a leader is elected in the run.
    bool hasElection = false;
};

/// Reads a run that begins with this cluster. The goal is about an election or an entry.
Needs needsOf(const Cluster& cluster, const Goal& goal, const Shared<Witness>& witness);

/// An error as a sentence.
Text sentenceOf(const Error& error);

} // namespace raft::explore
