// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/UndoStack.h"

// For callers that change branches, bookmarks and names, or undo such changes.

namespace raft {

class Timeline;

/// Changes a timeline, and puts each change on its undo stack. Get one from `Timeline::editor`.
class TimelineEditor {
public:
    explicit TimelineEditor(Timeline& timeline);

    /// Starts and shows an empty branch at a known moment, by default the present one; an error if the name is empty or
    /// taken.
    Expected<BranchId> startBranch(const std::string& name, std::optional<Moment> at = {});
    /// Renames a branch; an error if the name is empty or taken.
    Expected<void> rename(BranchId id, const std::string& name);
    /// Swaps what has happened in a branch and in the main branch.
    void makeMain(BranchId id);
    /// Removes a branch other than the main one; branches that were forked from it stay, with their bookmarks. If it is
    /// shown, its parent is shown instead.
    Expected<void> remove(BranchId id);
    /// Restores and shows the last removed branch, under a new name if its own is taken. False if there is none.
    bool bringBack();

    /// Sets a bookmark, or changes the caption of the existing one at that place.
    void setBookmark(Bookmark bookmark);
    /// The same at the present moment; if a branch that shares this moment has a bookmark there, that one changes.
    void setCaption(const std::string& caption, const std::string& notes = {});
    /// Removes the bookmark at a place; false if there is none.
    bool removeBookmark(BranchId branch, EventIndex events);
    /// Renames a server everywhere in the run; an empty name means "S" and its number.
    void nameServer(ServerId server, const std::string& name);
    /// Puts a change that was made outside the timeline on the undo stack.
    void note(edit::Elsewhere change) { undo_.push(std::move(change)); }

    /// Takes the last edit back and goes to just before it; false if there is none. Later bookmarks and actions that
    /// were not undone stay, in a branch of their own.
    bool undo();
    /// Repeats the last undone edit, and returns to the moment at which it was undone.
    bool redo();

    // ---- For reading files; these apply to the shown branch and cannot be undone.
    /// Adds a remark, which must not be before the existing ones.
    void addRemark(Remark remark);
    void setUnknownFields(std::vector<UnknownField> fields);

private:
    struct Undo;
    struct Redo;

    void takeOut(BranchId id);
    void setServerName(ServerId server, const std::string& name);

    Timeline& timeline_;
    BranchTree& tree_;
    UndoStack& undo_;
};

/// While it exists, changes are part of the run and not the user's: they are not put on the undo stack.
class UndoBlocker {
public:
    explicit UndoBlocker(Timeline& timeline);
    ~UndoBlocker() { undo_.isBlocked_ = wasBlocked_; }
    UndoBlocker(const UndoBlocker&) = delete;
    UndoBlocker& operator=(const UndoBlocker&) = delete;

private:
    UndoStack& undo_;
    bool wasBlocked_;
};

} // namespace raft
