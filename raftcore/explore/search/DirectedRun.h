// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/search/WitnessReplay.h"

#include <functional>

// A run in large steps, such as a whole election. Each message that a step does not need is dropped.

namespace raft::explore {

/// The same start with manual timers, and links that take the time of one step.
ClusterConfiguration withManualTimers(ClusterConfiguration start);

class DirectedRun {
public:
    /// From a start `withManualTimers`.
    explicit DirectedRun(const ClusterConfiguration& start) : DirectedRun(Cluster(start)) {}
    /// Leaves the timers and the messages in flight as they are.
    explicit DirectedRun(Cluster cluster) : cluster_(std::move(cluster)), safety_(cluster_) {
        witness_.firstEvent = cluster_.eventCount();
    }
    /// From any moment; an error says why that cannot be searched.
    static Expected<DirectedRun> from(const Cluster& cluster, const Repairs& repairs);

    const Cluster& cluster() const { return cluster_; }
    const Witness& witness() const { return witness_; }
    std::size_t commands() const { return commands_; }
    bool keepsPromises();

    bool act(const Action& action);
    /// Runs until nothing is in flight. Without `isWanted`, all messages are lost.
    void exchange(const std::function<bool(const Message&)>& isWanted = {});
    /// Lets everything happen that is due in so much time.
    void wait(Time duration);
    /// Ends a step. The next one begins a little later, so that each can be seen by itself.
    void caption(Text text);

    // ---- Steps with their captions. Each is false if the cluster did something else.
    bool elect(ServerId candidate, Term term, const ServerSet& asked);
    /// Asks all servers, in a term that nobody has reached yet.
    bool elect(ServerId candidate);
    /// The command reaches only the leader's own log.
    bool submit(ServerId leader);
    bool replicate(ServerId leader, ServerId follower, Index length);
    /// Brings the leader's whole log to every server that it reaches.
    bool replicate(ServerId leader);

    /// Gives the cluster its settings back, and returns the run.
    Witness finish();

private:
    void step();

    Cluster cluster_;
    Safety safety_;
    Witness witness_;
    std::vector<Action> restoring_;
    std::size_t commands_ = 0;
};

} // namespace raft::explore
