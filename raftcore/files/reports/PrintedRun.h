// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Safety.h"
#include "raftcore/history/Timeline.h"
#include "raftcore/story/Narrator.h"

#include <map>

// Runs a cluster at full speed, and prints its events or its state to stdout: the work of `raftarium simulate`.

namespace raft {

class PrintedRun {
public:
    /// What a simulation prints.
    enum class Output : std::uint8_t {
        text,    ///< one line per event, then a summary
        json,    ///< a JSON object for each event, one per line
        state,   ///< the final state as one JSON object
        summary, ///< only the summary
        clients, ///< a line for each operation of the clients, then a summary
    };

    /// Where a run ends.
    struct Ending {
        /// At most this many events.
        EventIndex events = kEndless;
        /// All events up to this time.
        Time time = kNever - 1;
        static constexpr EventIndex kEndless = ~EventIndex{0};
        [[nodiscard]] bool isByTime() const { return time < kNever - 1; }
        [[nodiscard]] bool isEndless() const { return !isByTime() && events == kEndless; }
        [[nodiscard]] bool includes(const EventRecord& record) const {
            return record.index < events && record.time <= time;
        }
    };

    struct Settings {
        Output output = Output::text;
        /// Check the properties of Figure 3 after every event.
        bool check = false;
        /// With `text` or `json`: print the steps of the story in place of the events.
        bool story = false;
    };

    PrintedRun(Settings settings, const ClusterConfiguration& configuration, Ending ending);
    /// Prints and checks the events that the timeline computes from now on. `shared` maps each branch that has to run
    /// to the number of its events that also belong to the wanted branch; all later ones are ignored.
    void follow(Timeline& timeline, std::map<std::string, EventIndex> shared);
    /// Takes over the timeline's current state, then runs forward or rewinds to the end of this run. A failed run stays
    /// where it is.
    void continueFrom(const Timeline& timeline, bool hasFailed);
    void endAfter(EventIndex events) { ending_.events = events; }
    void run();
    [[nodiscard]] const Cluster& cluster() const { return cluster_; }

    void printEnd();
    /// Finishes the checks that were postponed. Returns true if one of them remains undecided.
    bool conclude();
    /// The violations found, oldest first; empty without --check.
    [[nodiscard]] std::vector<Violation> violations() const;

private:
    void note(const EventRecord& record, const Cluster& after, const Event& event);

    void printEvent(const Event& event, const Cluster& after);
    void printSteps();
    /// Prints one line per request: start and end time, client and server, and the outcome.
    void printClients();
    void printSummary();

    Output output_;
    bool checks_;
    Ending ending_;
    bool printsEvents_;
    Cluster cluster_;
    /// The seed for random faults.
    std::uint64_t seed_;
    /// A story needs it, too.
    std::optional<Safety> safety_;
    std::optional<Narrator> narrator_;
    /// Told, and not yet printed.
    std::vector<StoryStep> steps_;
    std::size_t nameWidth_ = 0;
    /// The branch being computed, and how many of its events also belong to the wanted branch.
    std::optional<BranchId> followed_;
    EventIndex shared_ = 0;
};

} // namespace raft
