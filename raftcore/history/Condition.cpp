// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Conditions.h"

// Calls the functions of whichever kind a condition is.

namespace raft {

std::uint64_t leadersIn(const Cluster& cluster) {
    const auto leads = [](const Host& host) { return !host.stopped && host.server.state().role == Role::leader; };
    return static_cast<std::uint64_t>(std::count_if(cluster.hosts().begin(), cluster.hosts().end(), leads));
}

bool holds(const Condition& condition, const Cluster& cluster, const Moment& since) {
    return visit([&](const auto& kind) { return kind.holds(cluster, since); }, condition);
}

Text describe(const Condition& condition, const Cluster& cluster) {
    return visit([&](const auto& kind) { return kind.describe(cluster); }, condition);
}

const std::vector<Condition>& allConditions() {
    static const auto all = oneOfEach<ConditionFamily>();
    return all;
}

} // namespace raft
