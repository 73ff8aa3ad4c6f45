// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "widgets/scene/picture/Id.h"

/// What the menus of the window and of a page choose alike when they offer an action. Their layouts differ: a page
/// has a short list, the window a tree with disabled entries.
namespace scene {

inline raft::Action stopOrRestart(const raft::Host& host) {
    return host.stopped ? raft::Action(raft::action::Restart{host.id()}) : raft::action::Stop{host.id()};
}

/// Drops the messages that a server has in flight, and then stops it.
inline std::vector<raft::Action> stopLosingMessages(const raft::Cluster& cluster, raft::ServerId server) {
    std::vector<raft::Action> actions;
    for (const raft::InFlight& each : cluster.inFlight()) {
        if (each.message->from == server)
            actions.emplace_back(raft::action::Drop{{each.id, {}, 0, 0}});
    }
    actions.emplace_back(raft::action::Stop{server});
    return actions;
}

inline raft::Action pauseOrResume(const raft::Host& host) {
    return host.paused ? raft::Action(raft::action::Resume{host.id()}) : raft::action::Pause{host.id()};
}

/// Heals the link if it is cut in any direction; otherwise cuts it both ways.
inline raft::Action toggledLink(const raft::Network& network, raft::ServerId one, raft::ServerId other) {
    if (network.isCut(one, other) || network.isCut(other, one))
        return raft::action::Heal{one, other, false};
    return raft::action::Cut{one, other, false};
}

/// Moves a server to the next side of the partition, or cuts it off if there is none.
inline raft::Action movedAcross(const raft::Cluster& cluster, raft::ServerId server) {
    raft::Sides sides = raft::sidesOf(cluster.network(), cluster.servers());
    sides.resize(std::max<std::size_t>(sides.size(), 2));
    const auto own = std::find_if(sides.begin(), sides.end(), [server](const auto& side) {
        return std::count(side.begin(), side.end(), server) > 0;
    });
    if (own != sides.end()) {
        auto& next = own + 1 == sides.end() ? sides.front() : own[1];
        std::erase(*own, server);
        next.insert(std::lower_bound(next.begin(), next.end(), server), server);
    }
    std::erase_if(sides, [](const auto& side) { return side.empty(); });
    return sides.size() < 2 ? raft::Action(raft::action::HealAll{}) : raft::action::Partition{sides};
}

/// The entry this many servers below and this many indexes after the selected one, clamped to the log. From anything
/// else, it is the last entry. Servers without entries are passed over.
inline std::optional<Id> entryBeside(const raft::Cluster& cluster, const Id& selected, int servers, int indexes) {
    const auto& hosts = cluster.hosts();
    const raft::Host* own = cluster.findHost(selected.server);
    std::ptrdiff_t row = own ? own - &hosts.front() + servers : 0;
    for (std::size_t tries = 0; tries < hosts.size(); ++tries, row += servers < 0 ? -1 : 1) {
        const raft::Host& host = hosts[static_cast<std::size_t>(row + std::ssize(hosts)) % hosts.size()];
        const raft::Log& log = host.server.state().persistent.log;
        const raft::Index wanted = selected.subject == Subject::entry ? selected.number + indexes : log.lastIndex();
        if (log.has(log.lastIndex()))
            return entryId(host.id(), std::clamp(wanted, log.baseIndex() + 1, log.lastIndex()));
    }
    return std::nullopt;
}

/// The keys to offer for reading: the first `most` of the server's store.
inline std::vector<std::string> firstKeys(const raft::Host& host, std::size_t most) {
    std::vector<std::string> keys;
    host.store.keys().forEach([&keys, most](const std::string& key, const std::string&) {
        if (keys.size() < most)
            keys.push_back(key);
    });
    return keys;
}

/// A server whose log has this entry; null if it is only in snapshots.
inline const raft::Host* holderOfEntry(const raft::Cluster& cluster, const Id& id) {
    for (const raft::Host& host : cluster.hosts()) {
        const auto& state = host.server.state();
        const bool isMeant = id.subject == Subject::committed ? state.commitIndex >= id.number : host.id() == id.server;
        if (isMeant && state.persistent.log.has(id.number))
            return &host;
    }
    return nullptr;
}

/// The number for a new server: the lowest that no server uses.
inline raft::ServerId lowestFreeId(const raft::Cluster& cluster) {
    raft::ServerId id = 1;
    while (cluster.findHost(id) != nullptr)
        ++id;
    return id;
}

/// The change that leads to the configuration `target`.
inline raft::action::ChangeConfiguration changeTo(const raft::Configuration& target, bool joint) {
    raft::action::ChangeConfiguration change;
    for (const raft::ServerId id : target.voters)
        change.voters.push_back(id);
    for (const raft::ServerId id : target.learners)
        change.learners.push_back(id);
    change.joint = joint;
    return change;
}

} // namespace scene
