// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Branch.h"

#include <algorithm>

// Captions at moments of a run, and the names of its servers.

namespace raft {

static bool isBefore(const Bookmark& a, const Bookmark& b) {
    return a.branch != b.branch ? a.branch < b.branch : a.events < b.events;
}

std::optional<Bookmark> bookmarkOn(const std::vector<Bookmark>& all, BranchId branch, EventIndex events) {
    const auto found = std::find_if(
        all.begin(), all.end(), [=](const Bookmark& each) { return each.branch == branch && each.events == events; });
    return found == all.end() ? std::nullopt : std::optional(*found);
}

/// Replaces the bookmark at a place, keeping the list sorted.
void Timeline::change(const std::optional<Bookmark>& before, const std::optional<Bookmark>& after) {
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

void Timeline::sortBookmarks() { std::stable_sort(bookmarks_.begin(), bookmarks_.end(), isBefore); }

void Timeline::setBookmark(Bookmark bookmark) {
    std::optional<Bookmark> before = bookmarkOn(bookmarks_, bookmark.branch, bookmark.events);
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
    change(before, bookmark);
    remember(deed::Mark{std::move(before), std::move(bookmark)});
}

void Timeline::setCaption(const std::string& caption, const std::string& notes) {
    const EventIndex events = present_.eventCount();
    const auto there = std::find_if(bookmarks_.begin(), bookmarks_.end(), [&](const Bookmark& each) {
        return each.events == events && includes(each.branch, events);
    });
    setBookmark({there == bookmarks_.end() ? branch_ : there->branch, events, caption, {}, {}, notes});
}

bool Timeline::removeBookmark(BranchId branch, EventIndex events) {
    std::optional<Bookmark> before = bookmarkOn(bookmarks_, branch, events);
    if (!before)
        return false;
    change(before, {});
    remember(deed::Mark{std::move(before), {}});
    return true;
}

bool Timeline::includes(BranchId other, EventIndex events) const {
    return sharedEvents(strandOf(branch_), strandOf(other)) >= events;
}

std::vector<const Bookmark*> Timeline::captions() const {
    std::vector<const Bookmark*> found;
    for (const Bookmark& bookmark : bookmarks_) {
        if (includes(bookmark.branch, bookmark.events))
            found.push_back(&bookmark);
    }
    std::stable_sort(found.begin(), found.end(), [](const auto* a, const auto* b) { return a->events < b->events; });
    return found;
}

const Bookmark* Timeline::bookmarkAt(const Moment& moment) const {
    const Strand& strand = strandOf(moment.branch);
    const Bookmark* found = nullptr;
    for (const Bookmark& bookmark : bookmarks_) {
        const bool isReached = bookmark.events <= moment.events;
        if (isReached && (!found || bookmark.events > found->events) &&
            sharedEvents(strand, strandOf(bookmark.branch)) >= bookmark.events)
            found = &bookmark;
    }
    return found;
}

void Timeline::nameServer(ServerId server, const std::string& name) {
    const auto known = std::find_if(configuration_.servers.begin(), configuration_.servers.end(),
                                    [server](const StartingServer& each) { return each.id == server; });
    if (known == configuration_.servers.end() || known->name == name)
        return;
    const deed::NameServer naming{server, known->name, name};
    callServer(server, name);
    remember(naming);
}

/// Every moment of the run holds the name, including the keyframes.
void Timeline::callServer(ServerId server, const std::string& name) {
    for (StartingServer& each : configuration_.servers) {
        if (each.id == server)
            each.name = name;
    }
    const Shared<ClusterConfiguration> names(configuration_);
    ++names_;
    present_.takeNames(names);
    const auto tell = [&names](const std::shared_ptr<Strand>& last) {
        for (Strand* strand = last.get(); strand; strand = strand->parent.get()) {
            strand->end.takeNames(names);
            for (Keyframe& frame : strand->keyframes)
                frame.cluster.takeNames(names);
        }
    };
    for (const auto& [id, branch] : branches_)
        tell(branch.strand);
    for (const Removed& each : removed_)
        tell(each.branch.strand);
}

} // namespace raft
