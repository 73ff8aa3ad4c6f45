// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/BranchTree.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

// Lists, adds, swaps and removes branches; their bookmarks are in Bookmarks.cpp.

namespace raft {

const BranchTree::Branch& BranchTree::find(BranchId id) const {
    const auto found = branches_.find(id);
    RAFT_ASSERT(found != branches_.end());
    return found->second;
}

BranchTree::Branch& BranchTree::find(BranchId id) { return const_cast<Branch&>(std::as_const(*this).find(id)); }

std::vector<BranchInfo> BranchTree::branches(BranchFilter filter) const {
    std::vector<BranchInfo> all = allWithParents();
    if (!filter.pastOnly)
        return all;
    std::map<BranchId, BranchId> parents;
    for (const BranchInfo& info : all)
        parents[info.id] = info.parent;
    std::set<BranchId> past{kMainBranch};
    for (BranchId id = shown_; past.insert(id).second;)
        id = parents[id];
    std::erase_if(all, [&past](const BranchInfo& info) { return !past.contains(info.id); });
    return all;
}

BranchInfo BranchTree::branchInfo(BranchId id) const {
    const std::vector<BranchInfo> all = branches();
    const auto found = std::find_if(all.begin(), all.end(), [id](const BranchInfo& info) { return info.id == id; });
    RAFT_ASSERT(found != all.end());
    return *found;
}

/// All branches; the parent of each is the earlier branch with which it shares the most events.
std::vector<BranchInfo> BranchTree::allWithParents() const {
    /// A branch that shares a history up to a number of events.
    struct Descendant {
        BranchId id;
        EventIndex until;
    };
    // By history. A branch that leaves it sooner than an earlier branch cannot be a parent there, so both numbers
    // ascend.
    std::map<std::uint32_t, std::vector<Descendant>> descendants;
    std::vector<BranchInfo> all;
    for (const auto& [id, branch] : branches_) {
        BranchInfo info{.id = id,
                        .name = branch.name,
                        .known = branch.history->known(),
                        .knownTime = branch.history->knownTime(),
                        .named = branch.named,
                        .unknownFields = branch.unknownFields};
        bool isPlaced = id == kMainBranch;
        EventIndex until = kNoEvent;
        Time begins = 0;
        for (const BranchHistory* history = branch.history.get(); history; history = history->parent_.get()) {
            std::vector<Descendant>& others = descendants[history->number_];
            if (!isPlaced && !others.empty()) {
                auto parent =
                    std::lower_bound(others.begin(), others.end(), until,
                                     [](const Descendant& each, EventIndex wanted) { return each.until < wanted; });
                if (parent == others.end())
                    --parent;
                info.parent = parent->id;
                info.fork = std::min(parent->until, until);
                const PlacedAction* placed = branch.history->actionAt(info.fork);
                info.forkTime = until <= parent->until ? begins
                                : placed               ? placed->time
                                                       : branch.history->timeAfter(info.fork);
                isPlaced = true;
            }
            if (others.empty() || others.back().until < until)
                others.push_back({id, until});
            until = history->fork_;
            begins = history->forkTime_;
        }
        const auto& actions = branch.history->actions();
        info.ownActions = static_cast<std::size_t>(actions.end() - firstActionFrom(actions, info.fork));
        all.push_back(std::move(info));
    }
    return all;
}

std::optional<EventIndex> BranchTree::firstDifference(BranchId a, BranchId b) const {
    const BranchHistory& one = historyOf(a);
    const BranchHistory& other = historyOf(b);
    const EventIndex both = std::min(one.known(), other.known());
    for (EventIndex i = one.sharedWith(other); i < both; ++i) {
        const PlacedAction* mine = one.actionAt(i);
        const PlacedAction* theirs = other.actionAt(i);
        const bool sameAction = (!mine && !theirs) || (mine && theirs && *mine == *theirs);
        if (!sameAction || one.record(i) != other.record(i))
            return i;
    }
    return std::nullopt;
}

bool BranchTree::includes(BranchId other, EventIndex events) const {
    return historyOf(shown_).sharedWith(historyOf(other)) >= events;
}

std::vector<Remark> BranchTree::remarks(const BranchInfo& branch) const {
    std::vector<Remark> found;
    EventIndex until = kNoEvent;
    for (const BranchHistory* history = &historyOf(branch.id); history; history = history->parent_.get()) {
        std::vector<Remark> own;
        std::copy_if(
            history->remarks_.begin(), history->remarks_.end(), std::back_inserter(own), [&](const Remark& each) {
                // At a fork, two branches share the expectations, but not the action.
                const bool isReached = each.event < until || (each.event == until && each.expectation);
                const bool isOwn = each.event > branch.fork ||
                                   (each.event == branch.fork &&
                                    (branch.id == kMainBranch || history->fork_ == branch.fork || !each.expectation));
                return isReached && isOwn;
            });
        found.insert(found.begin(), own.begin(), own.end());
        until = history->fork_;
    }
    return found;
}

const std::string* BranchTree::lastRemoved() const { return removed_.empty() ? nullptr : &removed_.back().branch.name; }

Expected<void> BranchTree::checkName(const std::string& name) const {
    if (name.empty())
        return failure("name", QT_TRANSLATE_NOOP("text", "a branch needs a name"));
    const bool taken =
        std::any_of(branches_.begin(), branches_.end(), [&name](const auto& each) { return each.second.name == name; });
    if (taken)
        return failure("name", {QT_TRANSLATE_NOOP("text", "there is already a branch \"%1\""), {name}});
    return {};
}

/// The first unused one of "branch 1", "branch 2" and so on.
std::string BranchTree::freeName() const {
    for (std::uint32_t n = 1;; ++n) {
        std::string name = "branch " + number(n);
        if (checkName(name))
            return name;
    }
}

BranchId BranchTree::add(const std::string& name, std::shared_ptr<BranchHistory> history) {
    branches_[nextBranch_] = {name, std::move(history)};
    return nextBranch_++;
}

/// A new history without events of its own, which begins at a state of the shown branch.
std::shared_ptr<BranchHistory> BranchTree::fork(const Cluster& at) {
    const EventIndex events = at.eventCount();
    const std::shared_ptr<BranchHistory> shown = find(shown_).history;
    std::shared_ptr<BranchHistory> parent = shown;
    while (parent->parent_ && events <= parent->fork_)
        parent = parent->parent_;
    auto history = std::make_shared<BranchHistory>(nextHistory_++, std::move(parent), at, shown->safetyAt(events));
    history->actions_ = shown->actions_;
    history->actions_.truncate(
        static_cast<std::size_t>(firstActionFrom(shown->actions_, events) - shown->actions_.begin()));
    shown->addKeyframe(at);
    return history;
}

/// Swaps the histories of the main branch and another one; the bookmarks go with them.
void BranchTree::swapWithMain(BranchId id) {
    const EventIndex shared = historyOf(kMainBranch).sharedWith(historyOf(id));
    std::swap(find(kMainBranch).history, find(id).history);
    std::vector<Bookmark> bookmarks = std::exchange(bookmarks_, {});
    for (Bookmark& bookmark : bookmarks) {
        if (bookmark.events > shared && (bookmark.branch == kMainBranch || bookmark.branch == id))
            bookmark.branch = bookmark.branch == id ? kMainBranch : id;
        change({}, std::move(bookmark));
    }
    if (shown_ == kMainBranch || shown_ == id)
        shown_ = shown_ == id ? kMainBranch : id;
}

/// Removes a branch that is not shown. A bookmark on events that another branch shares moves to that branch.
void BranchTree::takeOut(BranchId id) {
    Removed removed{id, std::move(find(id)), {}};
    branches_.erase(id);
    const std::vector<Bookmark> bookmarks = std::exchange(bookmarks_, {});
    for (Bookmark bookmark : bookmarks) {
        if (bookmark.branch == id) {
            const auto heir = std::find_if(branches_.begin(), branches_.end(), [&](const auto& each) {
                return each.second.history->sharedWith(*removed.branch.history) >= bookmark.events;
            });
            // Don't overwrite a bookmark that the other branch has there.
            const bool isKept = heir != branches_.end() && !bookmarkOn(bookmarks, heir->first, bookmark.events);
            if (isKept)
                bookmark.branch = heir->first;
            removed.bookmarks.push_back(bookmark);
            if (!isKept)
                continue;
        }
        change({}, bookmark);
    }
    removed_.push_back(std::move(removed));
}

/// Restores the branch that was removed last, and returns its number.
BranchId BranchTree::putBack() {
    Removed back = std::move(removed_.back());
    removed_.pop_back();
    if (!checkName(back.branch.name))
        back.branch.name = freeName();
    branches_[back.id] = std::move(back.branch);
    for (const Bookmark& bookmark : back.bookmarks) {
        std::optional<Bookmark> own = bookmark;
        // A bookmark that moved to another branch may have been changed or removed there.
        if (bookmark.branch != back.id) {
            own = bookmarkOn(bookmarks_, bookmark.branch, bookmark.events);
            if (!own)
                continue;
            change(own, {});
        }
        own->branch = back.id;
        change({}, own);
    }
    return back.id;
}

} // namespace raft
