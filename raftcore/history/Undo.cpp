// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Branch.h"

#include <algorithm>

// Undoes and redoes edits. Each edit finds the run as it was just after that edit, since later edits have already been
// undone.

namespace raft {

/// More edits than anybody undoes; older ones are forgotten.
static constexpr std::size_t kMostDeeds = 10'000;

std::optional<Moment> placeOf(const Deed& deed) {
    if (const auto* act = std::get_if<deed::Act>(&deed))
        return Moment{act->branch, act->placed.event + 1, act->placed.time};
    if (const auto* mark = std::get_if<deed::Mark>(&deed)) {
        const Bookmark& place = mark->after ? *mark->after : *mark->before;
        return Moment{place.branch, place.events, 0};
    }
    return std::nullopt;
}

const Deed* Timeline::undoable() const { return done_.empty() ? nullptr : &done_.back().deed; }

const Deed* Timeline::redoable() const { return undone_.empty() ? nullptr : &undone_.back().done.deed; }

std::uint64_t Timeline::doneSoFar() const { return done_.empty() ? forgotten_ : done_.back().number; }

/// The captions to restore when undoing an edit that moves many of them.
std::shared_ptr<const Timeline::Captions> Timeline::keptCaptions() const {
    return std::make_shared<const Captions>(
        removed_.empty() ? Captions{bookmarks_, {}, {}}
                         : Captions{bookmarks_, removed_.back().branch.name, removed_.back().bookmarks});
}

/// Records an edit by the user; after it, undone edits can no longer be redone.
void Timeline::remember(Deed deed, std::shared_ptr<const Captions> before) {
    if (!notes_)
        return;
    undone_.clear();
    done_.push_back({std::move(deed), ++lastDeed_, std::move(before)});
    if (done_.size() > kMostDeeds) {
        const auto kept = done_.begin() + kMostDeeds / 10;
        forgotten_ = (kept - 1)->number;
        done_.erase(done_.begin(), kept);
    }
}

/// Whether a branch has a caption after its first `since` events, or anywhere if `since` is 0.
bool Timeline::isMarked(BranchId id, EventIndex since) const {
    return std::any_of(bookmarks_.begin(), bookmarks_.end(),
                       [=](const Bookmark& each) { return each.branch == id && each.events >= since; });
}

/// Moves a branch's bookmarks, from a number of events on, to another branch.
static void give(std::vector<Bookmark>& bookmarks, BranchId from, BranchId to, EventIndex since) {
    for (Bookmark& bookmark : bookmarks) {
        if (bookmark.branch == from && bookmark.events >= since)
            bookmark.branch = to;
    }
}

struct Timeline::TakeBack {
    Timeline& run;
    Undone& undone;

    void operator()(const deed::Act& act) const {
        const EventIndex after = act.placed.event + 1;
        // Edits are undone last to first, so any action left here is not an edit, and undo must keep it.
        const bool isActedIn = run.strandOf(act.branch).acted > after;
        if (act.branch != act.before.branch)
            return isActedIn ? run.go(act.before) : leave(act.branch, act.before);
        run.show(act.branch, act.placed.event, act.placed.time);
        std::shared_ptr<Strand> without = run.grow();
        undone.branch.strand = std::exchange(run.find(act.branch).strand, std::move(without));
        if (!isActedIn && !run.isMarked(act.branch, after))
            return;
        undone.kept = run.nextBranch_++;
        const std::string name = run.freeName("branch");
        run.branches_[undone.kept] = {name, undone.branch.strand};
        give(run.bookmarks_, act.branch, undone.kept, after);
        run.sortBookmarks();
    }
    void operator()(const deed::Mark& mark) const {
        run.change(mark.after, mark.before);
        const Bookmark& place = mark.after ? *mark.after : *mark.before;
        run.go({place.branch, place.events, 0});
    }
    void operator()(const deed::NameBranch& name) const {
        run.find(name.branch).name = name.before;
        run.find(name.branch).named = name.wasNamed;
    }
    void operator()(const deed::NameServer& name) const { run.callServer(name.server, name.before); }
    void operator()(const deed::StartBranch& start) const { leave(start.branch, start.before); }
    void operator()(const deed::RemoveBranch& removal) const {
        run.putBack();
        run.go(removal.before);
    }
    void operator()(const deed::BringBack& back) const {
        run.go(back.before);
        const Captions& before = *undone.done.before;
        run.removed_.push_back({back.branch, std::move(run.find(back.branch)), before.itsBookmarks});
        run.removed_.back().branch.name = before.name;
        run.branches_.erase(back.branch);
    }
    void operator()(const deed::MakeStory& made) const { run.swapWithStory(made.branch); }
    void operator()(const deed::Elsewhere& other) const { other.undo(); }

    /// Removes a branch that the edit had started, unless it has a caption.
    void leave(BranchId branch, const Moment& before) const {
        run.go(before);
        if (run.isMarked(branch, 0))
            return;
        undone.branch = std::move(run.find(branch));
        run.branches_.erase(branch);
    }
};

struct Timeline::DoAgain {
    Timeline& run;
    Undone& undone;

    void operator()(const deed::Act& act) const {
        if (act.branch != act.before.branch)
            return enter(act.branch);
        Branch& branch = run.find(act.branch);
        branch.strand = std::move(undone.branch.strand);
        // The shown moment belonged to the replaced history.
        if (run.branch_ == act.branch)
            run.present_ = branch.strand->end;
        if (undone.kept == kMainBranch)
            return run.go(undone.left);
        give(run.bookmarks_, undone.kept, act.branch, 0);
        run.sortBookmarks();
        run.go(undone.left);
        run.branches_.erase(undone.kept);
    }
    void operator()(const deed::Mark& mark) const {
        run.change(mark.before, mark.after);
        run.go(undone.left);
    }
    void operator()(const deed::NameBranch& name) const {
        run.find(name.branch).name = name.after;
        run.find(name.branch).named = true;
    }
    void operator()(const deed::NameServer& name) const { run.callServer(name.server, name.after); }
    void operator()(const deed::StartBranch& start) const { enter(start.branch); }
    void operator()(const deed::RemoveBranch& removal) const {
        run.takeOut(removal.branch);
        run.removed_.back().bookmarks = undone.after->itsBookmarks;
        run.go(undone.left);
    }
    void operator()(const deed::BringBack&) const {
        run.putBack();
        run.go(undone.left);
    }
    void operator()(const deed::MakeStory& made) const { run.swapWithStory(made.branch); }
    void operator()(const deed::Elsewhere& other) const { other.redo(); }

    void enter(BranchId branch) const {
        if (undone.branch.strand)
            run.branches_[branch] = std::move(undone.branch);
        run.go(undone.left);
    }
};

bool Timeline::undo() {
    if (done_.empty())
        return false;
    const bool movesCaptions = done_.back().before != nullptr;
    undone_.push_back({std::move(done_.back()), moment(), movesCaptions ? keptCaptions() : nullptr});
    done_.pop_back();
    std::visit(TakeBack{*this, undone_.back()}, undone_.back().done.deed);
    // Restore all captions to their old places, whatever was moved to undo the edit.
    if (movesCaptions)
        bookmarks_ = undone_.back().done.before->bookmarks;
    return true;
}

bool Timeline::redo() {
    if (undone_.empty())
        return false;
    Undone last = std::move(undone_.back());
    undone_.pop_back();
    std::visit(DoAgain{*this, last}, last.done.deed);
    if (last.after)
        bookmarks_ = last.after->bookmarks;
    done_.push_back(std::move(last.done));
    return true;
}

} // namespace raft
