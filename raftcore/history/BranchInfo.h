// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Moment.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

// Information about the branches of a run, and how to tell those of two runs apart.

namespace raft {

/// Identifies one run, uniquely for as long as the program runs.
using RunId = std::shared_ptr<const char>;

/// The key for caching what was read from a branch. A branch's number is not enough: all runs use the same numbers,
/// undo changes a branch's past, and servers can be renamed. While the version stays the same, events are only
/// appended.
struct BranchVersion {
    /// Null if there is no run.
    RunId run = nullptr;
    BranchId branch = kMainBranch;
    /// Changes with undo and redo.
    std::uint32_t history = 0;
    /// Changes when a server is renamed.
    std::uint32_t names = 0;
    bool operator==(const BranchVersion&) const = default;
};

struct BranchInfo {
    BranchId id = kMainBranch;
    /// Unique among the branches.
    std::string name;
    /// The earlier listed branch with which it shares the most events; for the main branch, itself.
    BranchId parent = kMainBranch;
    /// How many events it shares with its parent; 0 for the main branch.
    EventIndex fork = 0;
    /// The moment at which it began.
    Time forkTime = 0;
    /// How many of its events have been computed so far, including the shared ones.
    EventIndex known = 0;
    /// The time of the last of them.
    Time knownTime = 0;
    /// How many actions were taken in it, not counting those before the fork.
    std::size_t ownActions = 0;
    /// True when the user named it.
    bool named = false;
    /// Fields of its file that this version does not know.
    std::vector<UnknownField> unknownFields = {};
};

/// Which branches to list.
struct BranchFilter {
    /// Only those that led to the present moment.
    bool pastOnly = false;
};

} // namespace raft
