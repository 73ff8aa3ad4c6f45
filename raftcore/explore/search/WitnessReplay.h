// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Safety.h"
#include "raftcore/explore/model/Goal.h"
#include "raftcore/explore/model/Step.h"
#include "raftcore/explore/search/Witness.h"
#include "raftcore/story/Narrator.h"

// Executes the steps of a search in a real Cluster, with ordinary actions.

namespace raft::explore {

/// The time between two steps of a run that was found.
inline constexpr Time kStepTime = 20'000;

/// The moment from which a search starts.
struct Start {
    Cluster cluster;
    /// What the checks have seen up to here. Without it, they begin with this cluster.
    std::optional<Safety> safety{};
};

/// The present moment of a timeline with its checks, which takes as long as to compute the run again.
Start checkedStartOf(const Timeline& timeline);

class WitnessReplay {
public:
    /// `gap` is the time between two steps.
    WitnessReplay(const Start& start, Goal goal, Time gap = kStepTime);

    /// Makes the cluster do nothing by itself: no timers, load or random faults. Writes in progress end first.
    Expected<void> prepare(const Repairs& repairs);
    /// Takes the steps; false if one is impossible, or the goal is reached before the last.
    bool execute(const Plan& plan);
    /// Lets the cluster run by itself until the goal, a condition, holds; false if it does not.
    bool wait();

    [[nodiscard]] const Cluster& cluster() const { return cluster_; }
    [[nodiscard]] bool isReached() const { return isReached_; }
    const Witness& witness() const { return witness_; }
    /// The actions that give the cluster its settings back, to be taken from the last to the first.
    const std::vector<Action>& restoring() const { return restoring_; }
    /// Gives the cluster its settings back, and returns the run.
    Witness finish();

private:
    // WitnessReplayStart.cpp
    void change(const Action& quiet, const Action& usual);
    void calmDown();
    void repair(const Repairs& repairs);
    void finishWrites();

    // WitnessReplay.cpp
    bool act(const Action& action);
    void next();
    void note(const Event& event);
    [[nodiscard]] bool holdsNow() const;
    Formula::Counts countsNow(const Formula& formula) const;
    [[nodiscard]] std::vector<Time> timesOf(const Plan& plan) const;
    void dispatch(std::size_t from);
    [[nodiscard]] Message asPlanned(Message message) const;
    bool assign(std::uint64_t message, std::size_t from);
    void runUntil(Time time, std::size_t step);
    bool take(std::size_t step);
    void settle(std::size_t step);

    Cluster cluster_;
    Safety safety_;
    Goal goal_;
    Time gap_;
    Moment since_;
    Term leadersTerm_;
    Witness witness_;
    /// The actions that undo `calmDown`.
    std::vector<Action> restoring_;
    bool isReached_ = false;
    Plan plan_;
    /// By step: its time, and the number of the message that it delivers, or 0 until that is sent.
    std::vector<Time> times_;
    std::vector<std::uint64_t> deliveries_;
    /// For each read that a step has begun: its number in the cluster, and in the plan.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> reads_;
    /// The messages up to this number are assigned or dropped.
    std::uint64_t dispatched_ = 0;
    /// Why things were done in the present step.
    std::vector<Because> reasons_;
    /// What the story says about it.
    std::optional<Narrator> narrator_;
    std::vector<StoryStep> told_;
    /// For a goal that is a formula: the present step, its server before it, and the counts of the earlier steps.
    Step step_{};
    std::optional<ServerState> before_;
    Formula::Counts counts_{};
};

} // namespace raft::explore
