// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/BranchTree.h"
#include "raftcore/history/Edit.h"

// For callers that show what undo and redo would do.

namespace raft {

/// The edits that can be undone and redone. `TimelineEditor` adds them and carries them out.
class UndoStack {
public:
    /// What undo would take back; null if there is nothing.
    [[nodiscard]] const Edit* undoable() const { return done_.empty() ? nullptr : &done_.back().edit; }
    /// What redo would bring back; null if there is nothing.
    [[nodiscard]] const Edit* redoable() const { return undone_.empty() ? nullptr : &undone_.back().done.edit; }
    /// Identifies the edits made so far; undo and redo lead back to the same numbers.
    [[nodiscard]] std::uint64_t revision() const { return done_.empty() ? lastDropped_ : done_.back().number; }

private:
    friend class Timeline;
    friend class TimelineEditor;
    friend class UndoBlocker;

    using SavedBookmarks = std::shared_ptr<const BranchTree::SavedBookmarks>;
    struct Done {
        Edit edit;
        std::uint64_t number = 0;
        /// Null if the edit itself describes all that it changed.
        SavedBookmarks before = nullptr;
    };
    /// An undone edit exists only here: no list of branches and no file contains it.
    struct Undone {
        Done done;
        /// The moment at which the user chose undo.
        Moment left;
        /// The counterpart of `done.before` after the edit.
        SavedBookmarks after = nullptr;
        /// The branch as it was after the edit; without a history if the edit changed none.
        BranchTree::Branch branch = {};
        /// The branch that keeps the actions and bookmarks after an undone action; the main one if there were none.
        BranchId kept = kMainBranch;
    };

    void push(Edit edit, SavedBookmarks before = nullptr);

    /// In both lists, the latest is last.
    std::vector<Done> done_;
    std::vector<Undone> undone_;
    /// The numbers of the last edit, and of the last one that was dropped from a full stack.
    std::uint64_t lastNumber_ = 0;
    std::uint64_t lastDropped_ = 0;
    bool isBlocked_ = false;
};

} // namespace raft
