// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/ShownLogs.h"

#include "widgets/scene/frame/StageFacts.h"

namespace scene {

const raft::Log& ShownLogs::longest() const {
    const auto isShorter = [](const auto* a, const auto* b) {
        return a->persistent.log.lastIndex() < b->persistent.log.lastIndex();
    };
    return (*std::max_element(servers.begin(), servers.end(), isShorter))->persistent.log;
}

/// Logs that agree at an index agree before it (Log Matching), so long ones are bisected. Short ones are compared
/// whole: runs that leave out a rule are there to show that this can fail.
raft::Index ShownLogs::common() const {
    constexpr raft::Index kComparedWhole = 100;
    const auto agreeAt = [this](raft::Index index) {
        std::optional<raft::Term> term;
        return std::all_of(servers.begin(), servers.end(), [&](const raft::ServerState* server) {
            const raft::Log& log = server->persistent.log;
            if (!log.has(index))
                return index <= log.baseIndex();
            term = term.value_or(log.termAt(index));
            return term == log.termAt(index);
        });
    };
    raft::Index low = 0;
    raft::Index high = longest().lastIndex();
    for (const bool isShort = high <= kComparedWhole; low < high;) {
        const raft::Index next = isShort ? low + 1 : (low + high + 1) / 2;
        if (agreeAt(next))
            low = next;
        else
            high = next - 1;
    }
    return low;
}

raft::Index fillersIn(const raft::Cluster& cluster) {
    constexpr raft::Index kFewest = 5;
    raft::Index count = 0;
    const auto hasAnother = [&count](const raft::Host& host) {
        const raft::Log& log = host.server.state().persistent.log;
        const raft::Entry* entry = log.has(count + 1) ? &log.at(count + 1) : nullptr;
        return entry && entry->term == 1 && !entry->configuration() &&
               !(entry->command() && entry->command()->isNamed());
    };
    const auto& hosts = cluster.hosts();
    while (!hosts.empty() && std::all_of(hosts.begin(), hosts.end(), hasAnother))
        ++count;
    const auto goesOn = [count](const raft::Host& host) {
        return host.server.state().persistent.log.lastIndex() > count;
    };
    return count >= kFewest && std::any_of(hosts.begin(), hosts.end(), goesOn) ? count : 0;
}

ShownLogs logsOf(const Frame& frame) {
    ShownLogs logs;
    for (const raft::Host& host : frame.cluster.hosts())
        logs.servers.push_back(&host.server.state());
    if (!frame.options.rowOrder.empty())
        std::stable_sort(logs.servers.begin(), logs.servers.end(), [&frame](const auto* one, const auto* other) {
            return frame.options.isRowAbove(one->id, other->id);
        });
    logs.committed = &frame.cluster.committed();
    if (const raft::ServerId leader = shownLeader(frame); leader != 0)
        logs.leader = &frame.cluster.server(leader);
    return logs;
}

} // namespace scene
