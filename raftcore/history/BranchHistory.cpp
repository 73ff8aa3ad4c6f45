// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/BranchHistory.h"

#include "raftcore/history/NextAction.h"

#include <algorithm>

// Finds events along the chain of parents, and replays states from keyframes.

namespace raft {

BranchHistory::BranchHistory(std::uint32_t number, std::shared_ptr<BranchHistory> parent, Cluster start, Safety safety)
    : number_(number)
    , parent_(std::move(parent))
    , fork_(start.eventCount())
    , forkTime_(start.now())
    , records_(fork_)
    , end_(std::move(start))
    , safety_(std::move(safety)) {
    if (!parent_)
        keyframes_.push_back({end_, safety_});
}

/// The history that stores this event: this one or an ancestor.
const BranchHistory& BranchHistory::ownerOf(EventIndex index) const {
    const BranchHistory* owner = this;
    while (index < owner->fork_)
        owner = owner->parent_.get();
    return *owner;
}

EventRecord BranchHistory::record(EventIndex index) const { return ownerOf(index).records_.at(index); }

EventIndex BranchHistory::eventsAt(Time time) const {
    const BranchHistory* owner = this;
    EventIndex limit = known();
    // Searches its own events first, then those of its ancestors.
    while (owner->fork_ > 0 && (owner->fork_ == limit || owner->records_.firstAfter(time) == owner->fork_)) {
        limit = std::min(limit, owner->fork_);
        owner = owner->parent_.get();
    }
    return std::min(limit, owner->records_.firstAfter(time));
}

std::optional<EventIndex> BranchHistory::previous(EventIndex before, EventFilter filter) const {
    for (EventIndex i = std::min(before, known()); i > 0; --i) {
        if (ownerOf(i - 1).records_.matches(i - 1, filter))
            return i - 1;
    }
    return std::nullopt;
}

std::optional<EventIndex> BranchHistory::first(EventIndex from, EventIndex end, EventFilter filter) const {
    for (EventIndex i = from; i < std::min(end, known()); ++i) {
        if (ownerOf(i).records_.matches(i, filter))
            return i;
    }
    return std::nullopt;
}

EventIndex BranchHistory::sharedWith(const BranchHistory& other) const {
    EventIndex shared = std::min(known(), other.known());
    const BranchHistory* one = this;
    const BranchHistory* two = &other;
    while (one != two) {
        // Only the older of the two can be the common ancestor, so the younger one steps up.
        const BranchHistory*& younger = one->number_ > two->number_ ? one : two;
        shared = std::min(shared, younger->fork_);
        younger = younger->parent_.get();
    }
    return shared;
}

Cluster BranchHistory::stateAfter(EventIndex events) const {
    RAFT_ASSERT(events <= known());
    Cluster cluster = keyframeBefore(events).cluster;
    replay(cluster, events);
    return cluster;
}

std::map<EventIndex, std::uint64_t> BranchHistory::hashes(const std::vector<EventIndex>& events) const {
    std::map<EventIndex, std::uint64_t> found;
    Cluster cluster = keyframeBefore(events.empty() ? 0 : events.front()).cluster;
    for (const EventIndex each : events) {
        RAFT_ASSERT(each <= known() && each >= cluster.eventCount());
        if (each - cluster.eventCount() >= kKeyframeEvery)
            cluster = keyframeBefore(each).cluster;
        replay(cluster, each);
        found[each] = cluster.hash();
    }
    return found;
}

std::vector<BranchHistory::Keyframe>::const_iterator BranchHistory::ownKeyframeAfter(EventIndex events) const {
    return std::upper_bound(keyframes_.begin(), keyframes_.end(), events, [](EventIndex wanted, const Keyframe& frame) {
        return wanted < frame.cluster.eventCount();
    });
}

/// The latest keyframe that is not after `events`.
const BranchHistory::Keyframe& BranchHistory::keyframeBefore(EventIndex events) const {
    const BranchHistory* owner = this;
    EventIndex limit = events;
    while (owner->keyframes_.empty() || owner->keyframes_.front().cluster.eventCount() > limit) {
        limit = std::min(limit, owner->fork_);
        owner = owner->parent_.get();
    }
    return *(owner->ownKeyframeAfter(limit) - 1);
}

/// What the checks had found after the first `events` events.
Safety BranchHistory::safetyAt(EventIndex events) const {
    if (events == known())
        return safety_;
    Keyframe frame = keyframeBefore(events);
    while (frame.cluster.eventCount() < events)
        frame.safety.observe(frame.cluster, replayOne(frame.cluster));
    return frame.safety;
}

void BranchHistory::replay(Cluster& cluster, EventIndex events) const {
    while (cluster.eventCount() < events)
        replayOne(cluster);
}

/// Replays the cluster's next event: the action recorded there, or else what happens by itself.
EventRecord BranchHistory::replayOne(Cluster& cluster, Event* detail, Extent extent) const {
    const PlacedAction* placed = actionAt(cluster.eventCount());
    return placed ? actAt(cluster, placed->time, placed->action, detail, extent) : cluster.step(detail, extent);
}

/// Stores the event that has just brought `end_` to its state.
void BranchHistory::append(const EventRecord& record) {
    records_.append(record);
    safety_.observe(end_, record);
    if (known() % kKeyframeEvery == 0)
        keyframes_.push_back({end_, safety_});
}

/// Stores a state of this history as a keyframe, unless there is one shortly before it. Called for each fork, so that
/// returning to a fork replays only a few events.
void BranchHistory::addKeyframe(const Cluster& cluster) {
    constexpr EventIndex kNear = 1'000;
    const EventIndex events = cluster.eventCount();
    if (cluster.now() != timeAfter(events) || events - keyframeBefore(events).cluster.eventCount() < kNear)
        return;
    auto& owner = const_cast<BranchHistory&>(ownerOf(events - 1));
    owner.keyframes_.insert(owner.ownKeyframeAfter(events), {cluster, safetyAt(events)});
}

/// Renames the servers in all stored states, the ancestors' too.
void BranchHistory::takeNames(const Shared<ClusterConfiguration>& names) {
    for (BranchHistory* each = this; each; each = each->parent_.get()) {
        each->end_.takeNames(names);
        for (Keyframe& frame : each->keyframes_)
            frame.cluster.takeNames(names);
    }
}

} // namespace raft
