// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Configuration.h"
#include "raftcore/protocol/Ids.h"
#include "raftcore/values/Hash.h"

#include <string>

// The snapshot that replaces a log's discarded entries (§7).

namespace raft {

/// The state machine after it applied the entries up to an index, and the metadata that replaces those entries.
struct Snapshot {
    /// The index of the last entry that it covers.
    Index lastIncludedIndex = 0;
    /// The term of that entry.
    Term lastIncludedTerm = 0;
    /// The configuration as of that entry.
    Configuration configuration;
    /// The hash of the log up to that entry. The protocol does not use it; it lets a compacted log be compared with a
    /// full one.
    std::uint64_t logHash = 0;
    /// The state machine, in a format that only the host understands.
    std::string data;

    bool operator==(const Snapshot&) const = default;
};

/// The part of a leader's snapshot that a follower has received so far.
struct PartialSnapshot {
    Index lastIncludedIndex = 0;
    Term lastIncludedTerm = 0;
    /// The bytes received, from offset 0 and without gaps.
    std::string data;
    bool operator==(const PartialSnapshot&) const = default;
};

} // namespace raft
