// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <string>
#include <vector>

// Checks whether a single key-value store that executes one command at a time could have given the clients' answers.

namespace raft {

/// The result of checking a history.
enum class Verdict : std::uint8_t {
    linearizable, ///< some order explains every answer
    violated,     ///< no order does
    gaveUp,       ///< the search ended without a verdict
};

/// How long a check can search.
struct SearchLimit {
    /// The most dead ends to remember for a key, about 64 bytes each; the search gives up at this limit. Histories of a
    /// correct cluster need few.
    std::size_t deadEnds = 100'000;
};

/// The result of a check, with its evidence.
struct LinearizabilityResult {
    Verdict verdict = Verdict::linearizable;
    /// The first key, in key order, with a violation or an abandoned search; empty when all is well.
    std::string key;
    /// With `violated`: the request with the first answer that no order explains; else 0.
    std::uint64_t request = 0;
    /// With `violated`: requests for the key, in an order that explains every earlier answer. Requests that are missing
    /// here and had no answer yet need not have taken effect. Number 0 is a command of a starting log.
    std::vector<std::uint64_t> order;
    /// The result in a sentence; empty when all is well.
    Text text;
};

/// Checks the history of all clients of a cluster so far. Call it on request or at the end of a run: its cost grows
/// with the number of requests.
///
/// An answered request took effect once, between its submission and its answer, both included. A waiting request, or
/// one whose fate is unknown, took effect at some time after its submission, or never; a refused one never did.
/// Commands of starting logs can take effect at any time. Each key is checked separately, because linearizability is a
/// local property (Herlihy and Wing 1990).
///
/// Before and after mean the order of events. Only in other people's logs they go by the clock, and equal times
/// overlap.
LinearizabilityResult checkLinearizability(const Cluster& cluster, SearchLimit limit = {});

/// The same for a separate history. `earlier` are commands that can take effect without a request.
LinearizabilityResult checkLinearizability(const PersistentVector<Request>& requests,
                                           const std::vector<Command>& earlier, SearchLimit limit = {});

} // namespace raft
