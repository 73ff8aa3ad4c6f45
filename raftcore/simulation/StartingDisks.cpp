// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/StartingDisks.h"

#include "raftcore/simulation/Store.h"

#include <algorithm>
#include <map>
#include <numeric>

// Builds logs and snapshots whose hashes agree wherever their entries do.

namespace raft {

namespace {

/// The hashes of logs up to an entry, by its index and term: logs that agree there are the same up to it (§5.3).
using Prefixes = std::map<std::pair<Index, Term>, std::uint64_t>;

PersistentState diskOf(const StartingServer& start, const Configuration& members, Prefixes& prefixes) {
    PersistentState state;
    if (start.snapshot) {
        const Index index = start.snapshot->lastIncludedIndex;
        const Term term = start.snapshot->lastIncludedTerm;
        // If no server holds the entries any more, any hash will do.
        const std::uint64_t hash =
            prefixes.try_emplace({index, term}, Hasher().add(index).add(term).value()).first->second;
        state.log.startAfter(index, term, hash);
        state.snapshot = Shared(Snapshot{index, term, members, hash, storeAt(start, index).toBytes()});
    }
    const Shared<Command> unnamed(Command{CommandKind::unnamed, {}, {}, {}});
    for (const Entry& entry : start.log) {
        state.log.append(entry.kind() == EntryKind::noOp ? Entry{entry.term, unnamed} : entry);
        prefixes.try_emplace({state.log.lastIndex(), entry.term}, state.log.hash());
    }
    state.currentTerm = start.currentTerm.value_or(state.log.lastTerm());
    state.votedFor = start.votedFor;
    return state;
}

} // namespace

std::vector<std::size_t> byBeginningOfLog(const std::vector<StartingServer>& servers) {
    std::vector<std::size_t> order(servers.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::stable_sort(order.begin(), order.end(),
                     [&servers](std::size_t a, std::size_t b) { return servers[a].covered() < servers[b].covered(); });
    return order;
}

std::vector<PersistentState> startingDisks(const ClusterConfiguration& configuration, const Configuration& members) {
    std::vector<PersistentState> disks(configuration.servers.size());
    Prefixes prefixes;
    for (const std::size_t place : byBeginningOfLog(configuration.servers)) {
        disks[place] = diskOf(configuration.servers[place], members, prefixes);
        if (configuration.servers[place].id == configuration.leader)
            disks[place].votedFor = configuration.leader;
    }
    return disks;
}

Store storeAt(const StartingServer& server, Index index) {
    Store store;
    if (server.snapshot) {
        for (const auto& [key, value] : server.snapshot->keys)
            store.apply({CommandKind::set, key, value, {}});
    }
    for (std::size_t place = 0; server.covered() + place < index; ++place) {
        if (const Command* command = server.log[place].command())
            store.apply(*command);
    }
    return store;
}

} // namespace raft
