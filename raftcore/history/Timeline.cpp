// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Branch.h"
#include "raftcore/history/Faults.h"

#include <algorithm>

// Moving through a run: keyframes, replay, and computing new events.

namespace raft {

Timeline::Timeline(ClusterConfiguration configuration)
    : configuration_(std::move(configuration))
    , present_(configuration_)
    , teller_{{run_, kMainBranch, 0}, present_} {
    auto first = std::make_shared<Strand>(0, nullptr, present_, Safety(present_));
    first->keyframes.push_back({present_, first->safety});
    branches_[kMainBranch] = {"main", std::move(first)};
}

Timeline::~Timeline() = default;
Timeline::Timeline(Timeline&&) noexcept = default;
Timeline& Timeline::operator=(Timeline&&) noexcept = default;

bool Timeline::seek(EventIndex events, std::size_t maximumNew) {
    Strand& strand = strandOf(branch_);
    for (std::size_t i = 0; i < maximumNew && strand.known() < events; ++i) {
        if (!extend(strand))
            break;
    }
    const EventIndex reached = std::min(events, strand.known());
    show(branch_, reached, 0);
    return reached == events;
}

bool Timeline::seekTime(Time time, std::size_t maximumNew) {
    RAFT_ASSERT(time >= 0);
    const bool reached = extendTo(branch_, time, maximumNew);
    const EventIndex events = eventsAt(time);
    show(branch_, events, reached ? time : 0);
    return reached;
}

void Timeline::go(const Moment& moment) {
    RAFT_ASSERT(moment.events <= knownOf(moment.branch));
    show(moment.branch, moment.events, moment.time);
}

/// Makes a moment the present one; a time before the last event means the time of that event.
void Timeline::show(BranchId id, EventIndex events, Time time) {
    if (branch_ == kMainBranch && id != kMainBranch)
        left_ = moment();
    Visit visit{course(), std::move(present_)};
    move(visit, id, events, time);
    present_ = std::move(visit.cluster);
    branch_ = id;
}

void Timeline::move(Visit& visit, BranchId id, EventIndex events, Time time) const {
    const Strand& strand = strandOf(id);
    Cluster& cluster = visit.cluster;
    const Course wanted = courseOf(id);
    // The segment's end can be later than a moment that was visited before the branch began.
    if (events == strand.known() && (time == 0 || time >= strand.end.now())) {
        cluster = strand.end;
    } else {
        // Between two events, the cluster may have advanced as far as the wanted time.
        const bool near = visit.course == wanted && cluster.eventCount() <= events &&
                          events - cluster.eventCount() < kKeyframeEvery &&
                          cluster.now() <= std::max(time, timeBefore(strand, events));
        if (!near)
            cluster = keyframeBefore(strand, events).cluster;
        replay(cluster, strand, events);
    }
    visit.course = wanted;
    const PlacedAction* placed = raft::actionAt(strand.actions, events);
    if (time <= cluster.now())
        return;
    const Time next = events == strand.known() ? nextDue(strand) : placed ? placed->time : kNever;
    cluster.advanceTo(std::min({time, next, cluster.nextEventTime()}));
}

bool Timeline::extendTo(BranchId id, Time time, std::size_t maximumNew) {
    Strand& strand = strandOf(id);
    for (std::size_t i = 0; i < maximumNew && extend(strand, time); ++i) {
    }
    return nextDue(strand) > time;
}

void Timeline::moveTo(Visit& visit, BranchId id, Time time) const {
    const Strand& strand = strandOf(id);
    const EventIndex events = eventsAt(strand, time);
    move(visit, id, events, events < strand.known() || nextDue(strand) > time ? time : 0);
}

Time Timeline::nextTimeOf(BranchId id, Time time) const {
    const Strand& strand = strandOf(id);
    const EventIndex events = eventsAt(strand, time);
    return events < strand.known() ? recordOf(id, events).time : nextDue(strand);
}

Time Timeline::previousTimeOf(BranchId id, Time time) const {
    const Strand& strand = strandOf(id);
    const EventIndex events = time > 0 ? eventsAt(strand, time - 1) : 0;
    return timeBefore(strand, events);
}

std::optional<EventIndex> Timeline::next(EventIndex from, EventFilter filter, std::size_t maximumNew) {
    Strand& strand = strandOf(branch_);
    for (EventIndex i = from; i < strand.known(); ++i) {
        if (ownerOf(strand, i).records.matches(i, filter))
            return i;
    }
    const auto isWanted = [filter](const Event& event) {
        return isAmong(event.record.marks, event.record.kind, filter);
    };
    return computeNext(strand, from, isWanted, maximumNew);
}

std::optional<EventIndex> Timeline::next(EventIndex from, const Wanted& isWanted, std::size_t maximumNew) {
    Strand& strand = strandOf(branch_);
    Visit visit = this->visit();
    for (EventIndex i = from; i < strand.known(); ++i) {
        if (isWanted(eventOf(visit, branch_, i, Extent::withoutChanges)))
            return i;
    }
    return computeNext(strand, from, isWanted, maximumNew);
}

/// A live server gets a message only when it is due, since delivery cannot be undone.
static bool needsServer(const Cluster& cluster, const NextStep& next) {
    return !next.action && !next.isAwaited && cluster.isLive() && cluster.nextDelivery() != nullptr;
}

/// The first matching event from `from` on, among the next `most` at the end of a segment. They are first computed on a
/// copy, so that an unsuccessful search leaves nothing behind.
std::optional<EventIndex> Timeline::computeNext(Strand& strand, EventIndex from, const Wanted& isWanted,
                                                std::size_t most) {
    Cluster ahead = strand.end;
    Event event;
    for (std::size_t i = 0; i < most; ++i) {
        NextStep next = nextStep(ahead);
        if (needsServer(ahead, next)) {
            ahead.advanceTo(ahead.nextEventTime());
            next = nextStep(ahead);
        }
        if (timeOfNext(ahead, next) == kNever)
            return std::nullopt;
        doNext(ahead, next, &event, Extent::withoutChanges);
        if (event.record.index < from || !isWanted(event))
            continue;
        while (strand.known() <= event.record.index)
            extend(strand);
        return event.record.index;
    }
    return std::nullopt;
}

std::optional<EventIndex> Timeline::previous(EventIndex before, EventFilter filter) const {
    const Strand& strand = strandOf(branch_);
    for (EventIndex i = std::min(before, strand.known()); i > 0; --i) {
        if (ownerOf(strand, i - 1).records.matches(i - 1, filter))
            return i - 1;
    }
    return std::nullopt;
}

Time Timeline::nextTime() const {
    const EventIndex events = present_.eventCount();
    return events < known() ? record(events).time : nextDue(strandOf(branch_));
}

const PlacedAction* Timeline::actionAt(EventIndex index) const {
    return raft::actionAt(strandOf(branch_).actions, index);
}

Time Timeline::knownTime() const { return timeBefore(strandOf(branch_), known()); }

EventIndex Timeline::eventsAt(Time time) const { return eventsAt(strandOf(branch_), time); }

EventIndex Timeline::eventsAt(const Strand& strand, Time time) {
    const Strand* owner = &strand;
    EventIndex limit = strand.known();
    // Searches the segment itself first, then back through its ancestors.
    while (owner->fork > 0 && (owner->fork == limit || owner->records.firstAfter(time) == owner->fork)) {
        limit = std::min(limit, owner->fork);
        owner = owner->parent.get();
    }
    return std::min(limit, owner->records.firstAfter(time));
}

Event Timeline::event(EventIndex index, Cluster* after) const {
    Event event = eventOf(teller_, branch_, index);
    if (after)
        *after = teller_.cluster;
    return event;
}

Event Timeline::eventOf(Visit& visit, BranchId id, EventIndex index, Extent extent) const {
    const Strand& strand = strandOf(id);
    RAFT_ASSERT(index < strand.known());
    move(visit, id, index);
    Event event;
    stepOnce(visit.cluster, strand, &event, extent);
    return event;
}

Cluster Timeline::stateOf(BranchId id, EventIndex events) const {
    const Strand& strand = strandOf(id);
    RAFT_ASSERT(events <= strand.known());
    Cluster cluster = keyframeBefore(strand, events).cluster;
    replay(cluster, strand, events);
    return cluster;
}

std::map<EventIndex, std::uint64_t> Timeline::hashesOf(BranchId id, const std::vector<EventIndex>& events) const {
    std::map<EventIndex, std::uint64_t> hashes;
    const Strand& strand = strandOf(id);
    Cluster cluster = keyframeBefore(strand, events.empty() ? 0 : events.front()).cluster;
    for (const EventIndex each : events) {
        RAFT_ASSERT(each <= strand.known() && each >= cluster.eventCount());
        if (each - cluster.eventCount() >= kKeyframeEvery)
            cluster = keyframeBefore(strand, each).cluster;
        replay(cluster, strand, each);
        hashes[each] = cluster.hash();
    }
    return hashes;
}

/// The latest keyframe of the segment that is not after `events`.
const Timeline::Keyframe& Timeline::keyframeBefore(const Strand& strand, EventIndex events) {
    const Strand* owner = &strand;
    EventIndex limit = events;
    while (owner->keyframes.empty() || owner->keyframes.front().cluster.eventCount() > limit) {
        limit = std::min(limit, owner->fork);
        owner = owner->parent.get();
    }
    const auto after =
        std::upper_bound(owner->keyframes.begin(), owner->keyframes.end(), limit,
                         [](EventIndex wanted, const Keyframe& frame) { return wanted < frame.cluster.eventCount(); });
    return *(after - 1);
}

/// What the checks have found after the first `events` events of a segment.
Safety Timeline::safetyAt(const Strand& strand, EventIndex events) {
    if (events == strand.known())
        return strand.safety;
    Keyframe frame = keyframeBefore(strand, events);
    while (frame.cluster.eventCount() < events)
        frame.safety.observe(frame.cluster, stepOnce(frame.cluster, strand, nullptr));
    return frame.safety;
}

void Timeline::conclude() {
    Strand& strand = strandOf(branch_);
    strand.safety.conclude(strand.end);
}

const Safety& Timeline::safetyOf(BranchId id) const { return strandOf(id).safety; }

const Cluster& Timeline::end() const { return strandOf(branch_).end; }

void Timeline::replay(Cluster& cluster, const Strand& strand, EventIndex events) {
    while (cluster.eventCount() < events)
        stepOnce(cluster, strand, nullptr);
}

/// Replays the cluster's next event: the segment's action there, or what happens by itself.
EventRecord Timeline::stepOnce(Cluster& cluster, const Strand& strand, Event* detail, Extent extent) {
    const PlacedAction* placed = raft::actionAt(strand.actions, cluster.eventCount());
    return placed ? actAt(cluster, placed->time, placed->action, detail, extent) : cluster.step(detail, extent);
}

/// Computes one more event at the end of a segment; false when nothing is due up to `latest`.
bool Timeline::extend(Strand& strand, Time latest) {
    NextStep next = nextStep(strand.end);
    const Time due = timeOfNext(strand.end, next);
    if (due == kNever || due > latest)
        return false;
    if (needsServer(strand.end, next)) {
        strand.end.advanceTo(due);
        next = nextStep(strand.end);
        if (next.isAwaited)
            return false;
    }
    if (next.action)
        strand.actions.push_back({strand.known(), next.action->time, next.action->action});
    if (!listener_) {
        keep(strand, doNext(strand.end, next, nullptr));
        return true;
    }
    Event event;
    keep(strand, doNext(strand.end, next, &event));
    listener_(event, strand.end);
    return true;
}

/// The input from outside before the cluster's next event, if any.
NextStep Timeline::nextStep(const Cluster& cluster) const {
    if (isSheltered_)
        return {};
    if (nextAction_)
        return nextAction_(cluster);
    if (!cluster.isLive())
        return nextFault(cluster, configuration_.seed);
    // A recording of live servers ends where one of them would have to respond.
    const InFlight* next = cluster.nextDelivery();
    return {std::nullopt, next && !isClientParty(next->message->to)};
}

/// The time of the event after a segment's last known one.
Time Timeline::nextDue(const Strand& strand) const { return timeOfNext(strand.end, nextStep(strand.end)); }

/// Stores the event that was just computed at the end of a segment.
void Timeline::keep(Strand& strand, const EventRecord& record) {
    strand.records.append(record);
    strand.safety.observe(strand.end, record);
    if (strand.known() % kKeyframeEvery == 0)
        strand.keyframes.push_back({strand.end, strand.safety});
}

const Timeline::Strand& Timeline::ownerOf(const Strand& strand, EventIndex index) {
    const Strand* owner = &strand;
    while (index < owner->fork)
        owner = owner->parent.get();
    return *owner;
}

Time Timeline::timeBefore(const Strand& strand, EventIndex events) {
    return events == 0 ? 0 : ownerOf(strand, events - 1).records.at(events - 1).time;
}

const Timeline::Branch& Timeline::find(BranchId id) const {
    const auto found = branches_.find(id);
    RAFT_ASSERT(found != branches_.end());
    return found->second;
}

Timeline::Branch& Timeline::find(BranchId id) {
    return const_cast<Branch&>(static_cast<const Timeline*>(this)->find(id));
}

Timeline::Strand& Timeline::strandOf(BranchId id) const { return *find(id).strand; }

} // namespace raft
