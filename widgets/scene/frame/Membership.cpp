// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Membership.h"

#include <algorithm>

// Compares a server's own configuration with those of the others.

namespace scene {

/// Whether the entry at an index of a server's log is committed. Snapshots cover only committed entries.
static bool isCommitted(const raft::Cluster& cluster, const raft::ServerState& state, raft::Index index) {
    const raft::Log& log = state.persistent.log;
    const raft::Log& committed = cluster.committed();
    return index <= std::max(log.baseIndex(), committed.baseIndex()) ||
           (log.has(index) && committed.has(index) && log.termAt(index) == committed.termAt(index));
}

Members::Members(const raft::Cluster& cluster) {
    const auto consider = [&](const raft::ServerState& state, raft::Index index, const raft::Configuration& its) {
        if (index > decided_.index && isCommitted(cluster, state, index))
            decided_ = {index, &its};
    };
    for (const raft::Host& host : cluster.hosts()) {
        const raft::ServerState& state = host.server.state();
        consider(state, state.configurationIndex, state.configuration);
        for (const raft::ConfigurationAt& earlier : state.earlierConfigurations)
            consider(state, earlier.index, earlier.configuration);
    }
    if (const raft::ServerId leader = cluster.leader(); leader != 0) {
        const raft::ServerState& state = cluster.server(leader);
        leading_ = {state.configurationIndex, &state.configuration};
    }
}

Membership Members::of(const raft::Host& host) const {
    const raft::ServerState& state = host.server.state();
    const bool hasConfiguration = !state.configuration.members().empty();
    Dated latest{state.configurationIndex, &state.configuration};
    if (decided_.index > latest.index)
        latest = decided_;
    // A new server learns of its membership with its first entries.
    const bool isJoining = leading_.configuration != nullptr && leading_.configuration->members().contains(host.id()) &&
                           (leading_.index > latest.index || !hasConfiguration);
    if (isJoining && !latest.configuration->members().contains(host.id()))
        latest = leading_;
    if (latest.configuration->isVoter(host.id()))
        return Membership::voter;
    if (latest.configuration->learners.contains(host.id()))
        return Membership::learner;
    return hasConfiguration ? Membership::removed : Membership::none;
}

} // namespace scene
