// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Condition.h"
#include "raftcore/history/Remark.h"
#include "raftcore/values/PersistentVector.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

// Places in a run with branches, and the actions and bookmarks at them.

namespace raft {

/// A branch's number; numbers are never reused.
using BranchId = std::uint32_t;
/// The branch with which every run begins. It is the one that the user continues with, even after undo.
inline constexpr BranchId kMainBranch = 0;

/// An action and its place: it is event `event`, at logical time `time`.
struct PlacedAction {
    EventIndex event = 0;
    Time time = 0;
    Action action;
    bool operator==(const PlacedAction&) const = default;
};

/// The first of a branch's actions at or after event `index`.
inline PersistentVector<PlacedAction>::Iterator firstActionFrom(const PersistentVector<PlacedAction>& actions,
                                                                EventIndex index) {
    return std::lower_bound(actions.begin(), actions.end(), index,
                            [](const PlacedAction& placed, EventIndex wanted) { return placed.event < wanted; });
}
/// The action that is event `index`, or null.
inline const PlacedAction* actionAt(const PersistentVector<PlacedAction>& actions, EventIndex index) {
    const auto found = firstActionFrom(actions, index);
    return found != actions.end() && found->event == index ? &*found : nullptr;
}

/// A moment of a run: after the first `events` events of a branch, at logical time `time`.
struct Moment {
    BranchId branch = kMainBranch;
    /// How many events have happened.
    EventIndex events = 0;
    /// From the time of the last event to that of the next one.
    Time time = 0;
    bool operator==(const Moment&) const = default;
};

/// Marks a caption as describing a step in a log that no correct Raft could take.
struct Breach {
    /// The `id` of the rule that it breaks, or of the property.
    std::string breaks;
    /// The earlier event that shows it; kNoEvent if there is none.
    EventIndex witness = kNoEvent;
    bool operator==(const Breach&) const = default;
};

/// A moment with a caption.
struct Bookmark {
    BranchId branch = kMainBranch;
    /// How many events have happened at the bookmark.
    EventIndex events = 0;
    std::string caption;
    /// Fields of its file that this version does not know.
    std::vector<UnknownField> unknownFields = {};
    /// When its author wants the caption to end; absent if unspecified.
    std::optional<Condition> until = {};
    /// The presenter's notes; the audience never sees them.
    std::string notes = {};
    std::optional<Breach> breach = {};
    bool operator==(const Bookmark&) const = default;
};

} // namespace raft
