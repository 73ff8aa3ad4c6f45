// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/BranchHistory.h"
#include "raftcore/history/BranchInfo.h"

// For callers that list the branches of a run and their bookmarks.

namespace raft {

/// The branches of a run, their bookmarks, and which branch is shown. `TimelineEditor` changes them. A branch that is
/// passed by its number must exist.
class BranchTree {
public:
    [[nodiscard]] bool has(BranchId id) const { return branches_.contains(id); }
    /// The branches, oldest first.
    [[nodiscard]] std::vector<BranchInfo> branches(BranchFilter filter = {}) const;
    /// Looks at all branches; `nameOf` and `Timeline::history` are faster for a name or a length alone.
    [[nodiscard]] BranchInfo branchInfo(BranchId id) const;
    [[nodiscard]] const std::string& nameOf(BranchId id) const { return find(id).name; }
    /// The name of the last removed branch that was not brought back; null if there is none.
    [[nodiscard]] const std::string* lastRemoved() const;
    /// The first event in which two branches differ; nothing if one is, as far as known, a prefix of the other.
    [[nodiscard]] std::optional<EventIndex> firstDifference(BranchId a, BranchId b) const;
    /// True if the shown branch begins with the first `events` events of `other`.
    [[nodiscard]] bool includes(BranchId other, EventIndex events) const;
    /// The remarks of a branch after its fork, in order.
    [[nodiscard]] std::vector<Remark> remarks(const BranchInfo& branch) const;

    /// All bookmarks, sorted by branch and event.
    [[nodiscard]] const std::vector<Bookmark>& bookmarks() const { return bookmarks_; }
    /// The bookmarks of the shown branch by event, including those that it shares with others.
    [[nodiscard]] std::vector<const Bookmark*> captions() const;
    /// The last bookmark that has been reached at this moment; null if there is none.
    [[nodiscard]] const Bookmark* bookmarkAt(const Moment& moment) const;

private:
    friend class Timeline;
    friend class TimelineEditor;
    friend class UndoStack;

    /// Undo replaces a branch's history, so the user stays on the branch of the same name.
    struct Branch {
        std::string name;
        std::shared_ptr<BranchHistory> history;
        /// True if the user named it.
        bool named = false;
        /// Fields of its file that this version does not know.
        std::vector<UnknownField> unknownFields = {};
    };
    /// A removed branch and its bookmarks; one that was handed to another branch has that branch's number.
    struct Removed {
        BranchId id = kMainBranch;
        Branch branch;
        std::vector<Bookmark> bookmarks;
    };
    /// What undo restores after an edit that moves many bookmarks at once: removing, restoring or swapping branches.
    struct SavedBookmarks {
        std::vector<Bookmark> bookmarks;
        /// The name and the bookmarks of the last removed branch.
        std::string name;
        std::vector<Bookmark> itsBookmarks;
    };

    // BranchTree.cpp
    [[nodiscard]] const Branch& find(BranchId id) const;
    Branch& find(BranchId id);
    [[nodiscard]] BranchHistory& historyOf(BranchId id) const { return *find(id).history; }
    [[nodiscard]] std::vector<BranchInfo> allWithParents() const;
    [[nodiscard]] Expected<void> checkName(const std::string& name) const;
    [[nodiscard]] std::string freeName() const;
    BranchId add(const std::string& name, std::shared_ptr<BranchHistory> history);
    std::shared_ptr<BranchHistory> fork(const Cluster& at);
    void swapWithMain(BranchId id);
    void takeOut(BranchId id);
    BranchId putBack();

    // Bookmarks.cpp
    [[nodiscard]] static std::optional<Bookmark> bookmarkOn(const std::vector<Bookmark>& all, BranchId branch,
                                                            EventIndex events);
    [[nodiscard]] bool hasBookmark(BranchId id, EventIndex since) const;
    [[nodiscard]] std::shared_ptr<const SavedBookmarks> savedBookmarks() const;
    void change(const std::optional<Bookmark>& before, const std::optional<Bookmark>& after);
    void moveBookmarks(BranchId from, BranchId to, EventIndex since);

    std::map<BranchId, Branch> branches_;
    BranchId shown_ = kMainBranch;
    BranchId nextBranch_ = kMainBranch;
    std::uint32_t nextHistory_ = 1;
    std::vector<Bookmark> bookmarks_;
    /// The removed branches that can be brought back, the latest last.
    std::vector<Removed> removed_;
};

} // namespace raft
