// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Timeline.h"

#include "raftcore/history/Faults.h"

#include <algorithm>

// Moves through a run, and computes new events.

namespace raft {

Timeline::Timeline(ClusterConfiguration configuration)
    : configuration_(std::move(configuration))
    , present_(configuration_) {
    tree_.add("main", std::make_shared<BranchHistory>(0, nullptr, present_, Safety(present_)));
}

Timeline::~Timeline() = default;
Timeline::Timeline(Timeline&&) noexcept = default;
Timeline& Timeline::operator=(Timeline&&) noexcept = default;

Event Timeline::event(EventIndex index, Cluster* after) const {
    // The timeline may have been moved since the last call.
    if (!lastEvent_ || lastEvent_->timeline_ != this)
        lastEvent_.emplace(*this);
    Event event = lastEvent_->event(branch(), index);
    if (after)
        *after = lastEvent_->cluster();
    return event;
}

bool Timeline::seek(EventIndex events, std::size_t maximumNew) {
    BranchHistory& history = tree_.historyOf(branch());
    for (std::size_t i = 0; i < maximumNew && history.known() < events; ++i) {
        if (!extend(history))
            break;
    }
    const EventIndex reached = std::min(events, history.known());
    show(branch(), reached, 0);
    return reached == events;
}

bool Timeline::seekTime(Time time, std::size_t maximumNew) {
    RAFT_ASSERT(time >= 0);
    const bool reached = extendTo(branch(), time, maximumNew);
    // Time has already passed up to the delivery that a live server is answering.
    const Time passed = configuration_.isLive ? std::min(time, history().end_.now()) : 0;
    show(branch(), history().eventsAt(time), reached ? time : passed);
    return reached;
}

void Timeline::go(const Moment& moment) {
    RAFT_ASSERT(moment.events <= history(moment.branch).known());
    show(moment.branch, moment.events, moment.time);
}

/// Makes a moment the present one; a time before the last event means the time of that event.
void Timeline::show(BranchId id, EventIndex events, Time time) {
    if (branch() == kMainBranch && id != kMainBranch)
        mainLeft_ = moment();
    TimelineCursor cursor(*this, std::move(present_));
    cursor.seek(id, events, time);
    present_ = std::move(cursor.cluster_);
    tree_.shown_ = id;
}

void Timeline::switchTo(BranchId id) {
    const Time time = present_.now();
    const EventIndex events = history(id).eventsAt(time);
    show(id, events, events < history(id).known() ? time : 0);
}

Moment Timeline::lastMomentOnMain() const {
    if (branch() == kMainBranch)
        return moment();
    const BranchHistory& mainBranch = history(kMainBranch);
    const EventIndex fork = mainBranch.sharedWith(history());
    // A file can open on a branch, so the main one was never left; and undo may have shortened it.
    const bool isKnown =
        mainLeft_.branch == kMainBranch && mainLeft_.events > 0 && mainLeft_.events <= mainBranch.known();
    return isKnown ? mainLeft_ : Moment{kMainBranch, fork, 0};
}

std::optional<EventIndex> Timeline::next(EventIndex from, EventFilter filter, std::size_t maximumNew) {
    const BranchHistory& history = tree_.historyOf(branch());
    for (EventIndex i = from; i < history.known(); ++i) {
        if (history.ownerOf(i).records_.matches(i, filter))
            return i;
    }
    const auto isWanted = [filter](const Event& event) {
        return isAmong(event.record.marks, event.record.kind, filter);
    };
    return computeNext(from, isWanted, maximumNew);
}

std::optional<EventIndex> Timeline::next(EventIndex from, const Wanted& isWanted, std::size_t maximumNew) {
    TimelineCursor cursor(*this);
    for (EventIndex i = from; i < history().known(); ++i) {
        if (isWanted(cursor.event(branch(), i, Extent::withoutChanges)))
            return i;
    }
    return computeNext(from, isWanted, maximumNew);
}

Time Timeline::nextTime() const {
    const EventIndex events = present_.eventCount();
    return events < history().known() ? history().record(events).time : nextDue(history());
}

bool Timeline::awaitsAnswer() const {
    return configuration_.isLive && present_.eventCount() == history().known() && nextStep(history().end_).isLate;
}

Time Timeline::nextTimeOf(BranchId id, Time time) const {
    const BranchHistory& history = tree_.historyOf(id);
    const EventIndex events = history.eventsAt(time);
    return events < history.known() ? history.record(events).time : nextDue(history);
}

bool Timeline::extendTo(BranchId id, Time time, std::size_t maximumNew) {
    BranchHistory& history = tree_.historyOf(id);
    for (std::size_t i = 0; i < maximumNew && extend(history, time); ++i) {
    }
    const NextStep next = nextStep(history.end_);
    return (next.isLate ? history.end_.now() : timeOfNext(history.end_, next)) > time;
}

void Timeline::conclude() {
    BranchHistory& history = tree_.historyOf(branch());
    history.safety_.conclude(history.end_);
}

Ignorable<EventRecord> Timeline::act(const Action& action, AtEnd atEnd) {
    Cluster after = present_;
    Event event;
    const auto record = after.act(action, listener_ ? &event : nullptr);
    if (!record)
        return record;
    const Moment before = moment();
    if (atEnd == AtEnd::branches || before.events < history().known())
        branchOff(tree_.freeName());
    BranchHistory& history = tree_.historyOf(branch());
    if (history.known() == history.fork_)
        history.forkTime_ = std::min(history.forkTime_, before.time);
    history.actions_.push_back({before.events, before.time, action});
    history.end_ = std::move(after);
    history.append(*record);
    history.acted_ = history.known();
    present_ = history.end_;
    if (listener_)
        listener_(event, present_);
    undo_.push(edit::Act{history.actions_.back(), branch(), before});
    return record;
}

/// Starts a branch at the present moment and shows it.
BranchId Timeline::branchOff(const std::string& name) {
    if (branch() == kMainBranch)
        mainLeft_ = moment();
    tree_.shown_ = tree_.add(name, tree_.fork(present_));
    return branch();
}

EventIndex Timeline::sharedWith(const BranchVersion& before) const {
    if (before.run != run_ || before.names != names_)
        return 0;
    const BranchHistory* history = &tree_.historyOf(branch());
    EventIndex shared = history->known();
    while (history && history->number_ != before.history) {
        shared = history->fork_;
        history = history->parent_.get();
    }
    return history ? shared : 0;
}

/// A live server gets a message only when it is due, because a delivery cannot be taken back.
static bool needsServer(const Cluster& cluster, const NextStep& next) {
    return !next.action && !next.isAwaited && cluster.isLive() && cluster.nextDelivery() != nullptr;
}

/// The first matching event from `from` on, among the next `most` after the known ones. They are first computed on a
/// copy, so that an unsuccessful search leaves nothing behind.
std::optional<EventIndex> Timeline::computeNext(EventIndex from, const Wanted& isWanted, std::size_t most) {
    BranchHistory& history = tree_.historyOf(branch());
    Cluster ahead = history.end_;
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
        while (history.known() <= event.record.index)
            extend(history);
        return event.record.index;
    }
    return std::nullopt;
}

/// Computes one more event at the end of a history; false if nothing is due up to `latest`.
bool Timeline::extend(BranchHistory& history, Time latest) {
    NextStep next = nextStep(history.end_);
    const Time due = timeOfNext(history.end_, next);
    if (due == kNever || due > latest)
        return false;
    if (needsServer(history.end_, next)) {
        history.end_.advanceTo(due);
        next = nextStep(history.end_);
        if (next.isAwaited)
            return false;
    }
    if (next.action)
        history.actions_.push_back({history.known(), next.action->time, next.action->action});
    if (!listener_) {
        history.append(doNext(history.end_, next, nullptr));
        return true;
    }
    Event event;
    history.append(doNext(history.end_, next, &event));
    listener_(event, history.end_);
    return true;
}

/// The action from outside, if any, that comes before the cluster's next event.
NextStep Timeline::nextStep(const Cluster& cluster) const {
    if (areInputsSuspended_)
        return {};
    if (nextAction_)
        return nextAction_(cluster);
    if (!cluster.isLive())
        return nextFault(cluster, configuration_.seed);
    // The recording of live servers ends where one of them would have to answer.
    const InFlight* next = cluster.nextDelivery();
    return {std::nullopt, next && !isClientParty(next->message->to)};
}

/// The time of the event after the last known one.
Time Timeline::nextDue(const BranchHistory& history) const { return timeOfNext(history.end_, nextStep(history.end_)); }

} // namespace raft
