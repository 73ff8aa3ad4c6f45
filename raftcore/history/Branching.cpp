// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Branch.h"

#include <algorithm>
#include <iterator>
#include <set>

// Acting, and the branches that result.

namespace raft {

const PersistentVector<PlacedAction>& Timeline::actionsOf(BranchId id) const { return strandOf(id).actions; }

EventRecord Timeline::recordOf(BranchId id, EventIndex index) const {
    return ownerOf(strandOf(id), index).records.at(index);
}

const std::string& Timeline::nameOf(BranchId id) const { return find(id).name; }

EventIndex Timeline::knownOf(BranchId id) const { return strandOf(id).known(); }

Course Timeline::courseOf(BranchId id) const { return {run_, id, strandOf(id).number, names_}; }

EventIndex Timeline::sharedWith(const Course& before) const {
    if (before.run != run_ || before.names != names_)
        return 0;
    const Strand* strand = &strandOf(branch_);
    EventIndex shared = strand->known();
    while (strand && strand->number != before.strand) {
        shared = strand->fork;
        strand = strand->parent.get();
    }
    return strand ? shared : 0;
}

Expected<EventRecord> Timeline::act(const Action& action, AtEnd atEnd) {
    Cluster after = present_;
    Event event;
    const auto record = after.act(action, listener_ ? &event : nullptr);
    if (!record)
        return record;
    const Moment before = moment();
    if (atEnd == AtEnd::branches || before.events < knownOf(branch_))
        begin(freeName("branch"));
    Strand& strand = strandOf(branch_);
    if (strand.known() == strand.fork)
        strand.forkTime = std::min(strand.forkTime, before.time);
    strand.actions.push_back({before.events, before.time, action});
    strand.end = std::move(after);
    keep(strand, *record);
    strand.acted = strand.known();
    present_ = strand.end;
    if (listener_)
        listener_(event, present_);
    remember(deed::Act{strand.actions.back(), branch_, before});
    return record;
}

// ---- Queries.

std::vector<BranchInfo> Timeline::branches(BranchFilter filter) const {
    std::vector<BranchId> listed;
    for (const auto& [id, branch] : branches_)
        listed.push_back(id);
    std::vector<BranchInfo> all = tree(listed);
    if (!filter.pastOnly)
        return all;
    std::map<BranchId, BranchId> parents;
    for (const BranchInfo& info : all)
        parents[info.id] = info.parent;
    std::set<BranchId> past{kMainBranch};
    for (BranchId id = branch_; past.insert(id).second;)
        id = parents[id];
    std::erase_if(all, [&past](const BranchInfo& info) { return !past.contains(info.id); });
    return all;
}

BranchInfo Timeline::branchInfo(BranchId id) const {
    const std::vector<BranchInfo> all = branches();
    const auto found = std::find_if(all.begin(), all.end(), [id](const BranchInfo& info) { return info.id == id; });
    RAFT_ASSERT(found != all.end());
    return *found;
}

/// The listed branches, given in ascending order, each with the earlier branch with which it shares the most events.
std::vector<BranchInfo> Timeline::tree(const std::vector<BranchId>& listed) const {
    /// A branch that follows a segment up to a number of events.
    struct Passer {
        BranchId id;
        EventIndex until;
    };
    // By segment. A branch that leaves a segment sooner than an earlier branch does cannot be a parent there, so both
    // numbers ascend.
    std::map<std::uint32_t, std::vector<Passer>> passers;
    std::vector<BranchInfo> all;
    for (const BranchId id : listed) {
        const Branch& branch = find(id);
        BranchInfo info{.id = id,
                        .name = branch.name,
                        .known = branch.strand->known(),
                        .knownTime = timeBefore(*branch.strand, branch.strand->known()),
                        .named = branch.named,
                        .unknownFields = branch.unknownFields};
        bool isPlaced = id == kMainBranch;
        EventIndex until = kNoEvent;
        Time begins = 0;
        for (const Strand* strand = branch.strand.get(); strand; strand = strand->parent.get()) {
            std::vector<Passer>& others = passers[strand->number];
            if (!isPlaced && !others.empty()) {
                auto parent =
                    std::lower_bound(others.begin(), others.end(), until,
                                     [](const Passer& each, EventIndex wanted) { return each.until < wanted; });
                if (parent == others.end())
                    --parent;
                info.parent = parent->id;
                info.fork = std::min(parent->until, until);
                const PlacedAction* placed = raft::actionAt(branch.strand->actions, info.fork);
                info.forkTime = until <= parent->until ? begins
                                : placed               ? placed->time
                                                       : timeBefore(*branch.strand, info.fork);
                isPlaced = true;
            }
            if (others.empty() || others.back().until < until)
                others.push_back({id, until});
            until = strand->fork;
            begins = strand->forkTime;
        }
        info.ownActions = branch.strand->actionsFrom(info.fork);
        all.push_back(std::move(info));
    }
    return all;
}

std::optional<EventIndex> Timeline::firstDifference(BranchId a, BranchId b) const {
    const Strand& one = strandOf(a);
    const Strand& other = strandOf(b);
    const EventIndex both = std::min(one.known(), other.known());
    for (EventIndex i = sharedEvents(one, other); i < both; ++i) {
        const PlacedAction* mine = raft::actionAt(one.actions, i);
        const PlacedAction* theirs = raft::actionAt(other.actions, i);
        const bool sameAction = (!mine && !theirs) || (mine && theirs && *mine == *theirs);
        if (!sameAction || recordOf(a, i) != recordOf(b, i))
            return i;
    }
    return std::nullopt;
}

/// How many events two segments share.
EventIndex Timeline::sharedEvents(const Strand& a, const Strand& b) {
    EventIndex shared = std::min(a.known(), b.known());
    const Strand* one = &a;
    const Strand* other = &b;
    while (one != other) {
        // Walk up from the younger segment: its parent may be the common ancestor.
        const Strand*& younger = one->number > other->number ? one : other;
        shared = std::min(shared, younger->fork);
        younger = younger->parent.get();
    }
    return shared;
}

// ---- Moving between branches.

void Timeline::switchTo(BranchId id) {
    const Time time = present_.now();
    const Strand& strand = strandOf(id);
    const EventIndex events = eventsAt(strand, time);
    show(id, events, events < strand.known() ? time : 0);
}

Moment Timeline::storyLeft() const {
    if (branch_ == kMainBranch)
        return moment();
    const Strand& story = strandOf(kMainBranch);
    const EventIndex fork = sharedEvents(story, strandOf(branch_));
    // If a file was opened on a branch, the main branch was never left; and undo may have shortened it.
    const bool isKnown = left_.branch == kMainBranch && left_.events > 0 && left_.events <= story.known();
    return isKnown ? left_ : Moment{kMainBranch, fork, 0};
}

// ---- Changing branches.

Expected<BranchId> Timeline::startBranch(const std::string& name, const Moment& at) {
    if (auto free = checkName(name); !free)
        return tl::unexpected(free.error());
    const Moment before = moment();
    go(at);
    const BranchId id = begin(name);
    find(id).named = true;
    if (before.branch == kMainBranch)
        left_ = before;
    remember(deed::StartBranch{id, before});
    return id;
}

Expected<void> Timeline::rename(BranchId id, const std::string& name) {
    Branch& branch = find(id);
    if (branch.name == name)
        return {};
    if (auto free = checkName(name); !free)
        return free;
    const deed::NameBranch naming{id, branch.name, name, branch.named};
    branch.name = name;
    branch.named = true;
    remember(naming);
    return {};
}

Expected<void> Timeline::checkName(const std::string& name) const {
    if (name.empty())
        return failure("name", QT_TRANSLATE_NOOP("text", "a branch needs a name"));
    const bool taken =
        std::any_of(branches_.begin(), branches_.end(), [&name](const auto& each) { return each.second.name == name; });
    if (taken)
        return failure("name", {QT_TRANSLATE_NOOP("text", "there is already a branch \"%1\""), {name}});
    return {};
}

void Timeline::makeStory(BranchId id) {
    if (id == kMainBranch)
        return;
    auto found = keptCaptions();
    swapWithStory(id);
    remember(deed::MakeStory{id}, std::move(found));
}

/// Swaps the histories of the main branch and another branch, along with their captions.
void Timeline::swapWithStory(BranchId id) {
    const EventIndex shared = sharedEvents(strandOf(kMainBranch), strandOf(id));
    std::swap(find(kMainBranch).strand, find(id).strand);
    std::vector<Bookmark> bookmarks = std::exchange(bookmarks_, {});
    for (Bookmark& bookmark : bookmarks) {
        if (bookmark.events > shared && (bookmark.branch == kMainBranch || bookmark.branch == id))
            bookmark.branch = bookmark.branch == id ? kMainBranch : id;
        change({}, std::move(bookmark));
    }
    if (branch_ == kMainBranch || branch_ == id)
        branch_ = branch_ == id ? kMainBranch : id;
}

Expected<void> Timeline::remove(BranchId id) {
    if (id == kMainBranch)
        return failure("main", QT_TRANSLATE_NOOP("text", "the main branch cannot be removed"));
    const Moment left = moment();
    auto found = keptCaptions();
    takeOut(id);
    remember(deed::RemoveBranch{id, left}, std::move(found));
    return {};
}

/// Removes a branch. Captions that it shares with another branch move to that branch.
void Timeline::takeOut(BranchId id) {
    if (branch_ == id)
        switchTo(branchInfo(id).parent);
    Removed removed{id, std::move(find(id)), {}};
    branches_.erase(id);
    const std::vector<Bookmark> bookmarks = std::exchange(bookmarks_, {});
    for (Bookmark bookmark : bookmarks) {
        if (bookmark.branch == id) {
            const auto heir = std::find_if(branches_.begin(), branches_.end(), [&](const auto& each) {
                return sharedEvents(*each.second.strand, *removed.branch.strand) >= bookmark.events;
            });
            // If that branch has its own caption there, each keeps its own.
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

const std::string* Timeline::lastRemoved() const { return removed_.empty() ? nullptr : &removed_.back().branch.name; }

bool Timeline::bringBack() {
    if (removed_.empty())
        return false;
    const Moment left = moment();
    auto found = keptCaptions();
    const BranchId id = putBack();
    switchTo(id);
    remember(deed::BringBack{id, left}, std::move(found));
    return true;
}

/// Restores the most recently removed branch, and returns its number.
BranchId Timeline::putBack() {
    Removed back = std::move(removed_.back());
    removed_.pop_back();
    if (!checkName(back.branch.name))
        back.branch.name = freeName("branch");
    branches_[back.id] = std::move(back.branch);
    for (const Bookmark& bookmark : back.bookmarks) {
        std::optional<Bookmark> own = bookmark;
        // A bookmark that another branch inherited may have been changed or removed there.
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

/// Starts a branch at the present moment and shows it.
BranchId Timeline::begin(const std::string& name) {
    if (branch_ == kMainBranch)
        left_ = moment();
    std::shared_ptr<Strand> strand = grow();
    const BranchId id = nextBranch_++;
    branches_[id] = {name, std::move(strand)};
    branch_ = id;
    return id;
}

/// An empty segment that begins at the present moment.
std::shared_ptr<Timeline::Strand> Timeline::grow() {
    const EventIndex events = present_.eventCount();
    const std::shared_ptr<Strand> shown = find(branch_).strand;
    std::shared_ptr<Strand> parent = shown;
    while (parent->parent && events <= parent->fork)
        parent = parent->parent;
    auto strand = std::make_shared<Strand>(nextStrand_++, std::move(parent), present_, safetyAt(*shown, events));
    strand->actions = shown->actions;
    strand->actions.truncate(
        static_cast<std::size_t>(firstActionFrom(shown->actions, events) - shown->actions.begin()));
    keepFork();
    return strand;
}

/// Stores the present moment as a keyframe of the segment that owns its events, so that returning to a fork replays
/// only a few events, however many forks there are.
void Timeline::keepFork() {
    constexpr EventIndex kNear = 1'000;
    const EventIndex events = present_.eventCount();
    const Strand& shown = strandOf(branch_);
    if (present_.now() != timeBefore(shown, events) ||
        events - keyframeBefore(shown, events).cluster.eventCount() < kNear)
        return;
    Strand* owner = &strandOf(branch_);
    while (events - 1 < owner->fork)
        owner = owner->parent.get();
    const auto after =
        std::upper_bound(owner->keyframes.begin(), owner->keyframes.end(), events,
                         [](EventIndex wanted, const Keyframe& frame) { return wanted < frame.cluster.eventCount(); });
    owner->keyframes.insert(after, {present_, safetyAt(shown, events)});
}

/// The first free one of "branch 1", "branch 2" and so on.
std::string Timeline::freeName(const char* kind) const {
    for (std::uint32_t n = 1;; ++n) {
        std::string name = kind + (" " + number(n));
        if (checkName(name))
            return name;
    }
}

// ---- Data from files.

void Timeline::addRemark(Remark remark) {
    Strand& strand = strandOf(branch_);
    RAFT_ASSERT(remark.event >= strand.fork);
    RAFT_ASSERT(strand.remarks.empty() || strand.remarks.back().event <= remark.event);
    strand.remarks.push_back(std::move(remark));
}

std::vector<Remark> Timeline::remarks(const BranchInfo& branch) const {
    std::vector<Remark> found;
    EventIndex until = kNoEvent;
    for (const Strand* strand = &strandOf(branch.id); strand; strand = strand->parent.get()) {
        std::vector<Remark> own;
        std::copy_if(strand->remarks.begin(), strand->remarks.end(), std::back_inserter(own), [&](const Remark& each) {
            // Where two branches fork, they share the expectations, but not the action.
            const bool isReached = each.event < until || (each.event == until && each.expectation);
            const bool isOwn = each.event > branch.fork ||
                               (each.event == branch.fork &&
                                (branch.id == kMainBranch || strand->fork == branch.fork || !each.expectation));
            return isReached && isOwn;
        });
        found.insert(found.begin(), own.begin(), own.end());
        until = strand->fork;
    }
    return found;
}

void Timeline::setUnknownFields(std::vector<UnknownField> fields) { find(branch_).unknownFields = std::move(fields); }

} // namespace raft
