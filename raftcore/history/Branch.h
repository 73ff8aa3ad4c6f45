// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <algorithm>
#include <memory>

// The segments of history that make up a timeline, and the state that undo needs. Part of Timeline's implementation.

namespace raft {

/// The bookmark of a branch at a moment; nothing when there is none.
std::optional<Bookmark> bookmarkOn(const std::vector<Bookmark>& all, BranchId branch, EventIndex events);

/// The cluster after some event, and the violations found up to there.
struct Timeline::Keyframe {
    Cluster cluster;
    Safety safety;
};

/// A segment of history: consecutive events that continue those of its parent. Its past events never change. It stores
/// only its own part, and lives as long as something continues from it.
struct Timeline::Strand {
    Strand(std::uint32_t number_, std::shared_ptr<Strand> parent_, Cluster end_, Safety safety_)
        : number(number_)
        , parent(std::move(parent_))
        , fork(end_.eventCount())
        , forkTime(end_.now())
        , records(fork)
        , end(std::move(end_))
        , safety(std::move(safety_)) {}

    /// Greater than its parent's.
    std::uint32_t number;
    /// Null for the first one.
    std::shared_ptr<Strand> parent;
    /// How many events it shares with its parent; more than the parent shares with its own.
    EventIndex fork;
    /// The logical time at which it began.
    Time forkTime;
    /// All actions in order, including those before the fork, whose storage is shared with the parent.
    PersistentVector<PlacedAction> actions;
    /// Expectations and unknown fields from its file, placed at its own events, in order.
    std::vector<Remark> remarks;
    /// Its own events, from `fork` on.
    RecordStore records;
    /// The number of events after the user's last action in this segment; random faults don't count.
    EventIndex acted = 0;
    /// Moments at intervals of its own events, in order; the first segment has one at event 0.
    std::vector<Keyframe> keyframes;
    /// The cluster after its last known event.
    Cluster end;
    /// The violations found up to there.
    Safety safety;

    [[nodiscard]] EventIndex known() const { return records.end(); }
    [[nodiscard]] std::size_t actionsFrom(EventIndex index) const {
        return static_cast<std::size_t>(actions.end() - firstActionFrom(actions, index));
    }
};

/// A removed branch and its bookmarks; a bookmark that another branch has inherited names that branch.
struct Timeline::Removed {
    BranchId id = kMainBranch;
    Branch branch;
    std::vector<Bookmark> bookmarks;
};
/// The captions before or after an edit that removes, restores or swaps branches, which moves many of them at once.
struct Timeline::Captions {
    std::vector<Bookmark> bookmarks;
    /// The name of the branch that could be restored.
    std::string name;
    std::vector<Bookmark> itsBookmarks;
};
/// An edit that can be undone.
struct Timeline::Done {
    Deed deed;
    std::uint64_t number = 0;
    /// Null for edits that describe all their changes themselves.
    std::shared_ptr<const Captions> before = nullptr;
};
/// An undone edit, and how to redo it. It appears nowhere else: not in the list of branches, and not in files.
struct Timeline::Undone {
    Done done;
    /// The moment that undo left.
    Moment left;
    /// The captions after the edit, if `done` has those from before it.
    std::shared_ptr<const Captions> after = nullptr;
    /// The branch as the edit had left it; no segment for edits that change none.
    Branch branch = {};
    /// The branch that keeps the later changes that were not undone with an action; the main branch if there were none.
    BranchId kept = kMainBranch;
};

} // namespace raft
