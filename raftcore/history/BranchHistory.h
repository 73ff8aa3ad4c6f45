// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Safety.h"
#include "raftcore/history/Moment.h"
#include "raftcore/history/RecordStore.h"
#include "raftcore/simulation/Cluster.h"

#include <map>
#include <memory>

// For callers that read what has happened in a branch.

namespace raft {

/// The events of a branch that have been computed so far ("known"); they never change. It shares its first events with
/// the history that it was forked from, and stores only the rest. States are replayed from keyframes.
class BranchHistory {
public:
    /// The distance between keyframes, in events. Replaying this many takes about one millisecond.
    static constexpr EventIndex kKeyframeEvery = 4'000;

    /// Continues `parent` from the state `start`; `number` is greater than the parent's.
    BranchHistory(std::uint32_t number, std::shared_ptr<BranchHistory> parent, Cluster start, Safety safety);

    /// How many events are known, including the shared ones.
    [[nodiscard]] EventIndex known() const { return records_.end(); }
    /// The time of the last known event.
    [[nodiscard]] Time knownTime() const { return timeAfter(known()); }
    /// The time of the last of the first `events` known events; 0 for none.
    [[nodiscard]] Time timeAfter(EventIndex events) const { return events == 0 ? 0 : record(events - 1).time; }
    /// How many known events have happened at `time`.
    [[nodiscard]] EventIndex eventsAt(Time time) const;
    [[nodiscard]] EventRecord record(EventIndex index) const;
    /// The last event before `before` that the filter selects.
    [[nodiscard]] std::optional<EventIndex> previous(EventIndex before, EventFilter filter) const;
    /// The first event from `from` on, and before `end`, that the filter selects.
    [[nodiscard]] std::optional<EventIndex> first(EventIndex from, EventIndex end, EventFilter filter) const;
    /// The time of the last event before `time`; 0 if there is none.
    [[nodiscard]] Time previousTime(Time time) const { return timeAfter(time > 0 ? eventsAt(time - 1) : 0); }
    /// All actions in order, including the shared ones.
    [[nodiscard]] const PersistentVector<PlacedAction>& actions() const { return actions_; }
    /// The action that is event `index`, or null.
    [[nodiscard]] const PlacedAction* actionAt(EventIndex index) const { return raft::actionAt(actions_, index); }

    /// The cluster just after the first `events` known events.
    [[nodiscard]] Cluster stateAfter(EventIndex events) const;
    /// The cluster after the last known event.
    [[nodiscard]] const Cluster& end() const { return end_; }
    /// The hashes of the states after each of these numbers of events, which must be known and ascending.
    [[nodiscard]] std::map<EventIndex, std::uint64_t> hashes(const std::vector<EventIndex>& events) const;
    /// What the checks found in all known events.
    [[nodiscard]] const Safety& safety() const { return safety_; }
    /// How many events the two histories share.
    [[nodiscard]] EventIndex sharedWith(const BranchHistory& other) const;

private:
    friend class BranchTree;
    friend class Timeline;
    friend class TimelineCursor;
    friend class TimelineEditor;

    /// The cluster after some event, and what the checks had found by then.
    struct Keyframe {
        Cluster cluster;
        Safety safety;
    };

    [[nodiscard]] const BranchHistory& ownerOf(EventIndex index) const;
    [[nodiscard]] std::vector<Keyframe>::const_iterator ownKeyframeAfter(EventIndex events) const;
    [[nodiscard]] const Keyframe& keyframeBefore(EventIndex events) const;
    [[nodiscard]] Safety safetyAt(EventIndex events) const;
    void replay(Cluster& cluster, EventIndex events) const;
    EventRecord replayOne(Cluster& cluster, Event* detail = nullptr, Extent extent = Extent::full) const;
    void append(const EventRecord& record);
    void addKeyframe(const Cluster& cluster);
    void takeNames(const Shared<ClusterConfiguration>& names);

    std::uint32_t number_;
    /// Null for the first history of a run.
    std::shared_ptr<BranchHistory> parent_;
    /// How many events it shares with its parent; more than the parent shares with its own.
    EventIndex fork_;
    Time forkTime_;
    /// The storage of the actions before the fork is shared with the parent.
    PersistentVector<PlacedAction> actions_;
    /// Expectations and unknown fields from its file, placed at its own events, in order.
    std::vector<Remark> remarks_;
    /// Its own events, from `fork_` on.
    RecordStore records_;
    /// The number of events just after the last action that the user took here; random faults don't count.
    EventIndex acted_ = 0;
    /// Keyframes of its own events, in order; the first history has one at event 0.
    std::vector<Keyframe> keyframes_;
    Cluster end_;
    Safety safety_;
};

} // namespace raft
