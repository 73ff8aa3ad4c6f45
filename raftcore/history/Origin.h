// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <optional>
#include <string>

// Where a value came from: the event that wrote it.

namespace raft {

/// One value of a cluster.
struct Variable {
    /// Its server; 0 for what is committed in the cluster.
    ServerId server = 0;
    /// `log` means the entry at `index`.
    Field field{};
    /// The other server, for `nextIndex` and `matchIndex`.
    ServerId peer = 0;
    Index index = 0;
    /// The key, for the field `key`.
    std::string key{};
    bool operator==(const Variable&) const = default;
};

/// The last event up to the present moment that wrote the variable; nothing if it still has its initial value, or does
/// not exist. Takes a few milliseconds, however long ago that was.
std::optional<EventIndex> originOf(const Timeline& timeline, const Variable& variable);

} // namespace raft
