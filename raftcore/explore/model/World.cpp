// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/World.h"

#include "raftcore/explain/Reach.h"

#include <algorithm>

// Reads from the starting cluster what does not change in a search.

namespace raft::explore {

static bool isKeyUsed(const Cluster& cluster, const std::string& key) {
    for (const Request& request : cluster.requests()) {
        if (request.command->key == key)
            return true;
    }
    for (const StartingServer& server : cluster.configuration().servers) {
        const auto names = [&key](const Entry& entry) { return entry.command() && entry.command()->key == key; };
        if (std::any_of(server.log.begin(), server.log.end(), names) ||
            (server.snapshot && server.snapshot->keys.contains(key)))
            return true;
    }
    return false;
}

static std::string unusedKey(const Cluster& cluster) {
    std::string key = "x";
    for (std::size_t tried = 1; isKeyUsed(cluster, key); ++tried)
        key = tried == 1 ? "y" : tried == 2 ? "z" : "x" + number(tried);
    return key;
}

static std::uint64_t labelOf(const Host& host, const Configuration& usual, bool isNamed) {
    const ServerId id = host.id();
    Hasher label;
    label.add(isNamed ? id : 0).add(host.stopped).add(host.paused).add(host.diskState).add(host.clock.speed());
    label.add(host.server.options()).add(host.server.defects()).add(host.server.priority()).add(host.initial);
    return label.add(usual.voters.contains(id)).add(usual.learners.contains(id)).value();
}

World::World(Cluster start_, Goal goal_, const Limits& limits_, const Reductions& reductions_)
    : start(std::move(start_))
    , goal(std::move(goal_))
    , limits(limits_)
    , reductions(reductions_)
    , key(unusedKey(start)) {
    if (const auto* broken = std::get_if<goal::Broken>(&goal))
        watched = broken->property ? bitOf(*broken->property) : (1U << kProperties) - 1;
    hasClients = (watched & bitOf(Property::linearizability)) != 0 && limits[Allowance::reads] > 0;
    // Both orders of two steps lead to the same state, but not by the same last step.
    if (const Formula* formula = formulaOf(goal); formula && formula->seesSteps())
        reductions.partialOrder = false;
    std::uint32_t fastest = 0;
    for (const Host& each : start.hosts())
        fastest = std::max(fastest, each.clock.speed());
    const ServerSet named = serversOf(goal);
    Priorities known;
    for (const Host& each : start.hosts()) {
        seats.push_back({std::max<Time>(1, electionTimeout() * each.clock.speed() / fastest),
                         labelOf(each, *host(0).initial, named.contains(each.id()))});
        if (each.server.priority() > 0)
            known.known.emplace_back(each.id(), each.server.priority());
        for (std::size_t i = 0; i < kDefects; ++i) {
            if (each.server.defects().has(static_cast<Defect>(i)))
                defects.insert(static_cast<Defect>(i));
        }
    }
    priorities = Shared(std::move(known));
}

bool World::canArrive(const Message& message) const {
    const Host* receiver = isClientParty(message.to) ? nullptr : start.findHost(message.to);
    if (!receiver || !receiver->isActive())
        return false;
    // A client's command that is in flight may still be appended; its reads change nothing.
    if (const auto* request = std::get_if<ClientRequest>(&message.body))
        return request->read == ReadMode::log && !start.network().isBlocked(message.kind(), message.from, message.to);
    return explaining::passes(start, message.kind(), message.from, message.to);
}

bool dependsOnTime(const Cluster& cluster) {
    return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), [](const Host& host) {
        const Options& options = host.server.options();
        return options.leaderStickiness || options.preVote || options.checkQuorum || options.leadershipTransfer ||
               options.applyTimeConfiguration;
    });
}

} // namespace raft::explore
