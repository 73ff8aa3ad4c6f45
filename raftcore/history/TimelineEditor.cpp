// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/TimelineEditor.h"

#include "raftcore/history/Timeline.h"

#include <algorithm>

// The edits themselves; Undo.cpp takes them back.

namespace raft {

TimelineEditor::TimelineEditor(Timeline& timeline)
    : timeline_(timeline)
    , tree_(timeline.tree_)
    , undo_(timeline.undo_) {}

Expected<BranchId> TimelineEditor::startBranch(const std::string& name, std::optional<Moment> at) {
    if (auto free = tree_.checkName(name); !free)
        return std::unexpected(free.error());
    const Moment before = timeline_.moment();
    timeline_.go(at.value_or(before));
    const BranchId id = timeline_.branchOff(name);
    tree_.find(id).named = true;
    if (before.branch == kMainBranch)
        timeline_.mainLeft_ = before;
    undo_.push(edit::StartBranch{id, before});
    return id;
}

Expected<void> TimelineEditor::rename(BranchId id, const std::string& name) {
    auto& branch = tree_.find(id);
    if (branch.name == name)
        return {};
    if (auto free = tree_.checkName(name); !free)
        return free;
    const edit::NameBranch naming{id, branch.name, name, branch.named};
    branch.name = name;
    branch.named = true;
    undo_.push(naming);
    return {};
}

void TimelineEditor::makeMain(BranchId id) {
    if (id == kMainBranch)
        return;
    auto saved = tree_.savedBookmarks();
    tree_.swapWithMain(id);
    undo_.push(edit::MakeMain{id}, std::move(saved));
}

Expected<void> TimelineEditor::remove(BranchId id) {
    if (id == kMainBranch)
        return failure("main", QT_TRANSLATE_NOOP("text", "the main branch cannot be removed"));
    const Moment left = timeline_.moment();
    auto saved = tree_.savedBookmarks();
    takeOut(id);
    undo_.push(edit::RemoveBranch{id, left}, std::move(saved));
    return {};
}

void TimelineEditor::takeOut(BranchId id) {
    if (tree_.shown_ == id)
        timeline_.switchTo(tree_.branchInfo(id).parent);
    tree_.takeOut(id);
}

bool TimelineEditor::bringBack() {
    if (tree_.removed_.empty())
        return false;
    const Moment left = timeline_.moment();
    auto saved = tree_.savedBookmarks();
    const BranchId id = tree_.putBack();
    timeline_.switchTo(id);
    undo_.push(edit::BringBack{id, left}, std::move(saved));
    return true;
}

void TimelineEditor::setBookmark(Bookmark bookmark) {
    std::optional<Bookmark> before = BranchTree::bookmarkOn(tree_.bookmarks_, bookmark.branch, bookmark.events);
    if (before) {
        if (bookmark.unknownFields.empty())
            bookmark.unknownFields = before->unknownFields;
        if (!bookmark.until)
            bookmark.until = before->until;
        if (!bookmark.breach)
            bookmark.breach = before->breach;
    }
    if (before == bookmark)
        return;
    tree_.change(before, bookmark);
    undo_.push(edit::Mark{std::move(before), std::move(bookmark)});
}

void TimelineEditor::setCaption(const std::string& caption, const std::string& notes) {
    const EventIndex events = timeline_.present_.eventCount();
    const auto there = std::find_if(tree_.bookmarks_.begin(), tree_.bookmarks_.end(), [&](const Bookmark& each) {
        return each.events == events && tree_.includes(each.branch, events);
    });
    setBookmark({there == tree_.bookmarks_.end() ? tree_.shown_ : there->branch, events, caption, {}, {}, notes});
}

bool TimelineEditor::removeBookmark(BranchId branch, EventIndex events) {
    std::optional<Bookmark> before = BranchTree::bookmarkOn(tree_.bookmarks_, branch, events);
    if (!before)
        return false;
    tree_.change(before, {});
    undo_.push(edit::Mark{std::move(before), {}});
    return true;
}

void TimelineEditor::nameServer(ServerId server, const std::string& name) {
    const auto known = std::find_if(timeline_.configuration_.servers.begin(), timeline_.configuration_.servers.end(),
                                    [server](const StartingServer& each) { return each.id == server; });
    if (known == timeline_.configuration_.servers.end() || known->name == name)
        return;
    const edit::NameServer naming{server, known->name, name};
    setServerName(server, name);
    undo_.push(naming);
}

void TimelineEditor::setServerName(ServerId server, const std::string& name) {
    for (StartingServer& each : timeline_.configuration_.servers) {
        if (each.id == server)
            each.name = name;
    }
    const Shared<ClusterConfiguration> names(timeline_.configuration_);
    ++timeline_.names_;
    timeline_.present_.takeNames(names);
    for (const auto& [id, branch] : tree_.branches_)
        branch.history->takeNames(names);
    for (const auto& each : tree_.removed_)
        each.branch.history->takeNames(names);
}

void TimelineEditor::addRemark(Remark remark) {
    BranchHistory& history = tree_.historyOf(tree_.shown_);
    RAFT_ASSERT(remark.event >= history.fork_);
    RAFT_ASSERT(history.remarks_.empty() || history.remarks_.back().event <= remark.event);
    history.remarks_.push_back(std::move(remark));
}

void TimelineEditor::setUnknownFields(std::vector<UnknownField> fields) {
    tree_.find(tree_.shown_).unknownFields = std::move(fields);
}

} // namespace raft
