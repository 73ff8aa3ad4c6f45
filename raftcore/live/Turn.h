// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/LiveRun.h"

// Builds one event of a live run. Part of the implementation of LiveRun.

namespace raft {

/// Works on its own copy of the guests, which is then stored with the resulting observation.
class LiveRun::Turn {
public:
    Turn(LiveRun& run, const Cluster& cluster);

    /// What comes next; nothing if a server has not answered yet, or the horizon comes first.
    std::optional<NextStep> next();
    /// The observation of an action, which must be possible, at a time before the next event.
    std::optional<Action> act(const Action& action, Time time);

private:
    /// A server's spontaneous output, and its time.
    struct Waking {
        Time time = kNever;
        ServerId server = 0;
        Point point = ReplayTree::kRoot;
        /// Caused by the first of its lost calls.
        bool isLoss = false;
    };

    // Turn.cpp: which input comes next.
    Guest& guest(ServerId id) { return guests_[id - 1].own(); }
    [[nodiscard]] const Guest& guestAt(ServerId id) const { return *guests_[id - 1]; }
    [[nodiscard]] bool clockRuns(ServerId id) const;
    [[nodiscard]] Time ownTime(ServerId id, Time time) const;
    [[nodiscard]] Time clusterTime(ServerId id, Time own) const;
    [[nodiscard]] Time stride() const;
    std::optional<Action> owed();
    std::optional<Waking> firstWaking(Time end);
    std::optional<Waking> wakingOf(ServerId id, Time needed, Time allowed);
    std::optional<NextStep> carry(const InFlight& flight);
    void noteLoss(const InFlight& flight);
    bool give(LiveInput input);
    bool start(ServerId id);
    bool deliver(const InFlight& flight);
    bool submit(const Command& command);
    bool force(bool isElection);
    bool runOn(Time longest, const std::function<bool()>& isDone);
    bool catchUp();
    [[nodiscard]] bool hasToSend() const;
    [[nodiscard]] bool hasSent(MessageKind kind) const;
    void reach(Point point);

    // TurnObservation.cpp: what the output becomes.
    Action observed(EventKind kind);
    void reportState(LiveDetails& details);
    void reportLog();
    void reportVariables(LiveDetails& details);
    std::vector<const SentMessage*> post();
    [[nodiscard]] const SentMessage* requestOf(const LiveMessage& reply);
    [[nodiscard]] EventKind kindOfWaking() const;
    [[nodiscard]] const SentMessage* sentMessageOf(const InFlight& flight) const;

    LiveRun& run_;
    const Cluster& cluster_;
    Guests guests_;
    Time time_;
    /// The server that the event is about, and all its output in the event.
    ServerId server_ = 0;
    std::optional<LiveOutput> output_;
    const SentMessage* arrived_ = nullptr;
    bool isStart_ = false;
    Observation seen_;
    StepNote note_;
};

} // namespace raft
