// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Timeline.h"

#include <utility>

// Undo and redo. Later edits have been undone first, so each edit finds the run as it left it.

namespace raft {

std::optional<Moment> placeOf(const Edit& edit) {
    if (const auto* act = std::get_if<edit::Act>(&edit))
        return Moment{act->branch, act->placed.event + 1, act->placed.time};
    if (const auto* mark = std::get_if<edit::Mark>(&edit)) {
        const Bookmark& place = mark->after ? *mark->after : *mark->before;
        return Moment{place.branch, place.events, 0};
    }
    return std::nullopt;
}

/// Adds an edit; after that, nothing can be redone.
void UndoStack::push(Edit edit, SavedBookmarks before) {
    // More than anybody undoes.
    constexpr std::size_t kMostEdits = 10'000;
    if (isBlocked_)
        return;
    undone_.clear();
    done_.push_back({std::move(edit), ++lastNumber_, std::move(before)});
    if (done_.size() > kMostEdits) {
        const auto kept = done_.begin() + kMostEdits / 10;
        lastDropped_ = (kept - 1)->number;
        done_.erase(done_.begin(), kept);
    }
}

UndoBlocker::UndoBlocker(Timeline& timeline)
    : undo_(timeline.undo_)
    , wasBlocked_(std::exchange(undo_.isBlocked_, true)) {}

struct TimelineEditor::Undo {
    Timeline& run;
    BranchTree& tree;
    UndoStack::Undone& undone;

    void operator()(const edit::Act& act) const {
        const EventIndex after = act.placed.event + 1;
        // Later edits are already undone, so an action after this one is not an edit and must survive.
        const bool isActedIn = tree.historyOf(act.branch).acted_ > after;
        if (act.branch != act.before.branch)
            return isActedIn ? run.go(act.before) : leave(act.branch, act.before);
        run.show(act.branch, act.placed.event, act.placed.time);
        std::shared_ptr<BranchHistory> without = tree.fork(run.present());
        undone.branch.history = std::exchange(tree.find(act.branch).history, std::move(without));
        if (!isActedIn && !tree.hasBookmark(act.branch, after))
            return;
        undone.kept = tree.add(tree.freeName(), undone.branch.history);
        tree.moveBookmarks(act.branch, undone.kept, after);
    }
    void operator()(const edit::Mark& mark) const {
        tree.change(mark.after, mark.before);
        const Bookmark& place = mark.after ? *mark.after : *mark.before;
        run.go({place.branch, place.events, 0});
    }
    void operator()(const edit::NameBranch& name) const {
        tree.find(name.branch).name = name.before;
        tree.find(name.branch).named = name.wasNamed;
    }
    void operator()(const edit::NameServer& name) const { run.editor().setServerName(name.server, name.before); }
    void operator()(const edit::StartBranch& start) const {
        // The user's own bookmarks are already undone. Captions that came with the branch go with it.
        if (tree.hasBookmark(start.branch, 0)) {
            undone.after = tree.savedBookmarks();
            std::erase_if(tree.bookmarks_, [&start](const Bookmark& each) { return each.branch == start.branch; });
        }
        leave(start.branch, start.before);
    }
    void operator()(const edit::RemoveBranch& removal) const {
        tree.putBack();
        run.go(removal.before);
    }
    void operator()(const edit::BringBack& back) const {
        run.go(back.before);
        const auto& before = *undone.done.before;
        tree.removed_.push_back({back.branch, std::move(tree.find(back.branch)), before.itsBookmarks});
        tree.removed_.back().branch.name = before.name;
        tree.branches_.erase(back.branch);
    }
    void operator()(const edit::MakeMain& made) const { tree.swapWithMain(made.branch); }
    void operator()(const edit::Elsewhere& other) const { other.undo(); }

    /// Removes a branch that the edit had started, unless it has a bookmark.
    void leave(BranchId branch, const Moment& before) const {
        run.go(before);
        if (tree.hasBookmark(branch, 0))
            return;
        undone.branch = std::move(tree.find(branch));
        tree.branches_.erase(branch);
    }
};

struct TimelineEditor::Redo {
    Timeline& run;
    BranchTree& tree;
    UndoStack::Undone& undone;

    void operator()(const edit::Act& act) const {
        if (act.branch != act.before.branch)
            return enter(act.branch);
        auto& branch = tree.find(act.branch);
        branch.history = std::move(undone.branch.history);
        // The present cluster belongs to the history that was just replaced.
        if (run.branch() == act.branch)
            run.present_ = branch.history->end_;
        if (undone.kept == kMainBranch)
            return run.go(undone.left);
        tree.moveBookmarks(undone.kept, act.branch, 0);
        run.go(undone.left);
        tree.branches_.erase(undone.kept);
    }
    void operator()(const edit::Mark& mark) const {
        tree.change(mark.before, mark.after);
        run.go(undone.left);
    }
    void operator()(const edit::NameBranch& name) const {
        tree.find(name.branch).name = name.after;
        tree.find(name.branch).named = true;
    }
    void operator()(const edit::NameServer& name) const { run.editor().setServerName(name.server, name.after); }
    void operator()(const edit::StartBranch& start) const { enter(start.branch); }
    void operator()(const edit::RemoveBranch& removal) const {
        run.editor().takeOut(removal.branch);
        tree.removed_.back().bookmarks = undone.after->itsBookmarks;
        run.go(undone.left);
    }
    void operator()(const edit::BringBack&) const {
        tree.putBack();
        run.go(undone.left);
    }
    void operator()(const edit::MakeMain& made) const { tree.swapWithMain(made.branch); }
    void operator()(const edit::Elsewhere& other) const { other.redo(); }

    void enter(BranchId branch) const {
        if (undone.branch.history)
            tree.branches_[branch] = std::move(undone.branch);
        run.go(undone.left);
    }
};

bool TimelineEditor::undo() {
    if (undo_.done_.empty())
        return false;
    const bool movesBookmarks = undo_.done_.back().before != nullptr;
    undo_.undone_.push_back(
        {std::move(undo_.done_.back()), timeline_.moment(), movesBookmarks ? tree_.savedBookmarks() : nullptr});
    undo_.done_.pop_back();
    std::visit(Undo{timeline_, tree_, undo_.undone_.back()}, undo_.undone_.back().done.edit);
    // Undoing the edit may have moved bookmarks; put all of them back.
    if (movesBookmarks)
        tree_.bookmarks_ = undo_.undone_.back().done.before->bookmarks;
    return true;
}

bool TimelineEditor::redo() {
    if (undo_.undone_.empty())
        return false;
    UndoStack::Undone last = std::move(undo_.undone_.back());
    undo_.undone_.pop_back();
    std::visit(Redo{timeline_, tree_, last}, last.done.edit);
    if (last.after)
        tree_.bookmarks_ = last.after->bookmarks;
    undo_.done_.push_back(std::move(last.done));
    return true;
}

} // namespace raft
