// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/BranchTree.h"

#include <algorithm>

// The bookmarks of a run's branches, kept sorted.

namespace raft {

static bool isBefore(const Bookmark& a, const Bookmark& b) {
    return a.branch != b.branch ? a.branch < b.branch : a.events < b.events;
}

std::optional<Bookmark> BranchTree::bookmarkOn(const std::vector<Bookmark>& all, BranchId branch, EventIndex events) {
    const auto found = std::find_if(
        all.begin(), all.end(), [=](const Bookmark& each) { return each.branch == branch && each.events == events; });
    return found == all.end() ? std::nullopt : std::optional(*found);
}

std::vector<const Bookmark*> BranchTree::captions() const {
    std::vector<const Bookmark*> found;
    for (const Bookmark& bookmark : bookmarks_) {
        if (includes(bookmark.branch, bookmark.events))
            found.push_back(&bookmark);
    }
    std::stable_sort(found.begin(), found.end(), [](const auto* a, const auto* b) { return a->events < b->events; });
    return found;
}

const Bookmark* BranchTree::bookmarkAt(const Moment& moment) const {
    const BranchHistory& history = historyOf(moment.branch);
    const Bookmark* found = nullptr;
    for (const Bookmark& bookmark : bookmarks_) {
        const bool isReached = bookmark.events <= moment.events;
        if (isReached && (!found || bookmark.events > found->events) &&
            history.sharedWith(historyOf(bookmark.branch)) >= bookmark.events)
            found = &bookmark;
    }
    return found;
}

/// True if a branch has a bookmark at `since` events or later.
bool BranchTree::hasBookmark(BranchId id, EventIndex since) const {
    return std::any_of(bookmarks_.begin(), bookmarks_.end(),
                       [=](const Bookmark& each) { return each.branch == id && each.events >= since; });
}

std::shared_ptr<const BranchTree::SavedBookmarks> BranchTree::savedBookmarks() const {
    return std::make_shared<const SavedBookmarks>(
        removed_.empty() ? SavedBookmarks{bookmarks_, {}, {}}
                         : SavedBookmarks{bookmarks_, removed_.back().branch.name, removed_.back().bookmarks});
}

/// Sets or removes the bookmark at one place.
void BranchTree::change(const std::optional<Bookmark>& before, const std::optional<Bookmark>& after) {
    const Bookmark& where = after ? *after : *before;
    const auto place = std::lower_bound(bookmarks_.begin(), bookmarks_.end(), where, isBefore);
    const bool isTaken = place != bookmarks_.end() && !isBefore(where, *place);
    if (!after) {
        if (isTaken)
            bookmarks_.erase(place);
    } else if (isTaken) {
        *place = *after;
    } else {
        bookmarks_.insert(place, *after);
    }
}

/// Moves the bookmarks at `since` events or later to a different branch.
void BranchTree::moveBookmarks(BranchId from, BranchId to, EventIndex since) {
    for (Bookmark& bookmark : bookmarks_) {
        if (bookmark.branch == from && bookmark.events >= since)
            bookmark.branch = to;
    }
    std::stable_sort(bookmarks_.begin(), bookmarks_.end(), isBefore);
}

} // namespace raft
