// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/NextAction.h"
#include "raftcore/history/TimelineCursor.h"
#include "raftcore/history/TimelineEditor.h"

#include <functional>

// A run with all its branches, in which one can move in both directions. A place in it is a `Moment`.

namespace raft {

/// Holds the present moment, moves it, and computes new events. History is never overwritten: acting where later events
/// are already known starts a branch. For everything else, it has a part:
///
///   read what happened in a branch     history()        list branches and bookmarks    tree()
///   look at a different moment         TimelineCursor   change them, undo and redo     editor(), undoStack()
class Timeline {
public:
    /// A run at its beginning. The configuration must be valid (`problemsOf` finds nothing).
    explicit Timeline(ClusterConfiguration configuration);
    ~Timeline();
    Timeline(Timeline&&) noexcept;
    Timeline& operator=(Timeline&&) noexcept;

    [[nodiscard]] const ClusterConfiguration& configuration() const { return configuration_; }
    /// The history of the shown branch, or of any existing one. The reference is valid until the next edit.
    [[nodiscard]] const BranchHistory& history() const { return history(branch()); }
    [[nodiscard]] const BranchHistory& history(BranchId id) const { return tree_.historyOf(id); }
    [[nodiscard]] const BranchTree& tree() const { return tree_; }
    [[nodiscard]] const UndoStack& undoStack() const { return undo_; }
    [[nodiscard]] TimelineEditor editor() { return TimelineEditor(*this); }

    // ---- The present.
    [[nodiscard]] const Cluster& present() const { return present_; }
    [[nodiscard]] Moment moment() const { return {branch(), present_.eventCount(), present_.now()}; }
    /// The branch that is shown.
    [[nodiscard]] BranchId branch() const { return tree_.shown_; }
    /// A known event of the shown branch in full; `after` receives the cluster just after it. Fast in ascending order.
    [[nodiscard]] Event event(EventIndex index, Cluster* after = nullptr) const;

    // ---- Moving. `maximumNew` limits how many events are computed on the way.
    static constexpr std::size_t kNoLimit = ~std::size_t{0};
    /// Goes to just after the first `events` events of this branch; false if it did not get there.
    bool seek(EventIndex events, std::size_t maximumNew = kNoLimit);
    /// Goes to a logical time (from 0), after all events up to it; false if it did not get there.
    bool seekTime(Time time, std::size_t maximumNew = kNoLimit);
    /// Lets time pass after the present event, at most until the next one; `time` must not be before the present.
    void advanceTo(Time time) { present_.advanceTo(time); }
    /// Goes to a known moment of any existing branch.
    void go(const Moment& moment);
    /// Shows a different branch at the present time, or at its end if that is earlier.
    void switchTo(BranchId id);
    /// Where the user left the main branch for the shown one; the present moment if the main branch is shown.
    [[nodiscard]] Moment lastMomentOnMain() const;

    // ---- Looking ahead.
    /// The first event from `from` on that the filter selects.
    std::optional<EventIndex> next(EventIndex from, EventFilter filter, std::size_t maximumNew = kNoLimit);
    /// Tests an event, which is passed without its changes.
    using Wanted = std::function<bool(const Event& event)>;
    /// The same for a condition that needs more than the short record; takes longer.
    std::optional<EventIndex> next(EventIndex from, const Wanted& isWanted, std::size_t maximumNew = kNoLimit);
    /// The time of the event after the present moment; kNever if nothing is due.
    [[nodiscard]] Time nextTime() const;
    /// True if that event is unknown only because a live server has not answered yet.
    [[nodiscard]] bool awaitsAnswer() const;
    /// The time of the first event of any branch after `time`; kNever if nothing is due.
    [[nodiscard]] Time nextTimeOf(BranchId id, Time time) const;
    /// Computes the events of any branch up to `time`; false if it did not get there.
    bool extendTo(BranchId id, Time time, std::size_t maximumNew);
    /// Runs the checks of the shown branch that were put off; call it when playback stops.
    void conclude();

    // ---- Acting, and other sources of events.
    /// Whether an action at the end of a branch continues it, or leaves it as it is and starts a new one.
    enum class AtEnd : std::uint8_t { continues, branches };
    /// Acts at the present moment; this can be undone. If later events are already known, starts and shows a new
    /// branch.
    Ignorable<EventRecord> act(const Action& action, AtEnd atEnd = AtEnd::continues);
    /// Sets the source of the actions among new events. By default, that is the cluster's random faults.
    void setNextAction(NextAction next) { nextAction_ = std::move(next); }
    /// While suspended, that source is ignored: a recording contains its own faults.
    void setInputsSuspended(bool suspended) { areInputsSuspended_ = suspended; }
    /// Called with an event in full; `after` is the cluster just after it.
    using Listener = std::function<void(const Event& event, const Cluster& after)>;
    /// From now on, calls the listener for every event that is computed for the first time, in that order.
    void setListener(Listener listener) { listener_ = std::move(listener); }

    // ---- Caching what was read.
    [[nodiscard]] BranchVersion version() const { return version(branch()); }
    [[nodiscard]] BranchVersion version(BranchId id) const { return {run_, id, history(id).number_, names_}; }
    /// True if the version belongs to this run, and its branch still exists.
    [[nodiscard]] bool has(const BranchVersion& known) const { return known.run == run_ && tree_.has(known.branch); }
    /// How many events of the shown branch are the same as in an earlier version; 0 if that is no longer known.
    [[nodiscard]] EventIndex sharedWith(const BranchVersion& before) const;

private:
    friend class TimelineCursor;
    friend class TimelineEditor;
    friend class UndoBlocker;

    void show(BranchId id, EventIndex events, Time time);
    BranchId branchOff(const std::string& name);
    bool extend(BranchHistory& history, Time latest = kNever);
    std::optional<EventIndex> computeNext(EventIndex from, const Wanted& isWanted, std::size_t most);
    [[nodiscard]] NextStep nextStep(const Cluster& cluster) const;
    [[nodiscard]] Time nextDue(const BranchHistory& history) const;

    ClusterConfiguration configuration_;
    RunId run_ = std::make_shared<const char>();
    /// How often a server was renamed.
    std::uint32_t names_ = 0;
    BranchTree tree_;
    UndoStack undo_;
    Cluster present_;
    /// The last moment on the main branch before a different one was shown.
    Moment mainLeft_;
    NextAction nextAction_;
    bool areInputsSuspended_ = false;
    Listener listener_;
    /// Where `event` was last, so that the next call needs little replay.
    mutable std::optional<TimelineCursor> lastEvent_;
};

} // namespace raft
