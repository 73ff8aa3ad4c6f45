// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/Parting.h"

#include <algorithm>

// A partition in a file names all its sides, so the current sides are added to it.

namespace raft {

Sides sidesOf(const Network& network, const ServerSet& all) {
    Sides sides;
    ServerSet rest = all;
    for (const ServerId first : all) {
        if (!rest.erase(first))
            continue;
        // The side grows by each server that one of its members reaches, or is reached by.
        std::vector<ServerId> side{first};
        for (std::size_t i = 0; i < side.size(); ++i) {
            for (const ServerId other : all) {
                if (!rest.contains(other) || (network.isCut(side[i], other) && network.isCut(other, side[i])))
                    continue;
                rest.erase(other);
                side.push_back(other);
            }
        }
        std::sort(side.begin(), side.end());
        sides.push_back(std::move(side));
    }
    return sides;
}

Sides divided(const Sides& one, const Sides& other) {
    Sides parts;
    for (const auto& first : one) {
        for (const auto& second : other) {
            std::vector<ServerId> both;
            std::copy_if(first.begin(), first.end(), std::back_inserter(both), [&second](ServerId id) {
                return std::find(second.begin(), second.end(), id) != second.end();
            });
            if (!both.empty())
                parts.push_back(std::move(both));
        }
    }
    std::sort(parts.begin(), parts.end());
    return parts;
}

action::Partition refinedPartition(const Cluster& cluster, action::Partition wanted) {
    const Sides present = sidesOf(cluster.network(), cluster.servers());
    if (present.size() < 2 || !cluster.check(wanted))
        return wanted;
    ServerSet rest = cluster.servers();
    for (const auto& group : wanted.groups) {
        for (const ServerId id : group)
            rest.erase(id);
    }
    wanted.groups.emplace_back();
    for (const ServerId id : rest)
        wanted.groups.back().push_back(id);
    return {divided(present, wanted.groups)};
}

} // namespace raft
