// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Computing.h"
#include "raftcore/history/scenario/ReplayPlaces.h"
#include "raftcore/history/scenario/ScenarioRun.h"

#include <optional>
#include <string>
#include <vector>

// Runs the steps of one branch of a scenario, or of a recording.

namespace raft {

/// The mismatches in the replay of a recording.
struct ReplayMisfits {
    /// The first mismatch, with its place in the file.
    struct First {
        std::string where;
        /// The replay diverges at this event at the latest.
        EventIndex event = 0;
        Text why;
    };

    void note(const std::string& where, EventIndex event, Text why) {
        if (!first)
            first = First{where, event, std::move(why)};
    }

    std::optional<First> first;
};

/// Whether a run takes its next step.
inline bool mayGoOn(const RunResult& result, WhenRefuted whenRefuted) {
    return result.status == RunStatus::good ||
           (result.status == RunStatus::refuted && whenRefuted == WhenRefuted::keepRunning);
}

/// Runs the steps of one branch, at the end of the known part of a timeline. Each problem has the pointer of its step
/// below `pointer`.
class BranchRun {
public:
    BranchRun(Timeline& timeline, Computing& computing, std::string pointer, WhenRefuted whenRefuted, RunResult& result)
        : timeline_(timeline)
        , computing_(computing)
        , pointer_(std::move(pointer))
        , whenRefuted_(whenRefuted)
        , result_(result)
        , since_(timeline.moment()) {}

    /// Treats the branch as a recording, which runs to its end: steps that don't fit are noted, and taken at their
    /// times. `places` covers the moments before the branch begins.
    void replay(ReplayMisfits& misfits, ReplayPlaces places) {
        misfits_ = &misfits;
        places_ = std::move(places);
    }
    /// Takes the steps, until one ends the run.
    void run(const std::vector<ScenarioStep>& steps);
    /// Where the moments of the recorded branch are now.
    [[nodiscard]] const ReplayPlaces& places() const { return places_; }

private:
    bool reach(const placement::Next&) { return true; }
    bool reach(const placement::AtTime& at);
    bool reach(const placement::AtEvent& at);
    bool reach(const placement::When& when);
    bool reachRecorded(const placement::AtEvent& at, Time limit);
    bool goOn(EventIndex events, Time limit);
    [[nodiscard]] Text placeText(EventIndex event) const;

    void take(const Action& action, const std::vector<UnknownField>& unknownFields);
    void take(const BookmarkStep& bookmark, const std::vector<UnknownField>& unknownFields);
    void take(const Expectation& expectation, const std::vector<UnknownField>& unknownFields);
    void take(const UnknownStep&, const std::vector<UnknownField>&);
    void refuse(Error error);
    bool fail(RunStatus status, Text problem);

    [[nodiscard]] const Cluster& now() const { return timeline_.present(); }

    Timeline& timeline_;
    Computing& computing_;
    std::string pointer_;
    std::string where_;
    WhenRefuted whenRefuted_;
    RunResult& result_;
    /// Null for a scenario, whose run ends with the first step that cannot be taken.
    ReplayMisfits* misfits_ = nullptr;
    ReplayPlaces places_;
    /// The recorded event of the current step; nothing in a scenario.
    std::optional<EventIndex> recordedEvent_;
    /// When the previous action was taken.
    Moment since_;
};

} // namespace raft
