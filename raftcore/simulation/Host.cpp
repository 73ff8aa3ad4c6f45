// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/Host.h"

#include <array>

// What is due on a host, and its hash.

namespace raft {

Due Host::nextDue() const {
    Due first;
    if (!isActive() || isGuest())
        return first;
    for (const Due* due : {&electionTimer, &heartbeatTimer, &quorumLimit, &transferLimit, &catchUpLimit, &apply}) {
        if (due->before(first))
            first = *due;
    }
    if (!writes.empty() && writes.front().due.before(first))
        first = writes.front().due;
    return first;
}

Log Host::compactedLog() const {
    Log log = server.state().persistent.log;
    if (knowledge && log.has(knowledge->covered))
        log.discardUpTo(knowledge->covered);
    return log;
}

std::uint64_t Host::hash() const { return Hasher().addFields(*this).value(); }

const char* diskStateName(DiskState state) {
    static constexpr std::array<const char*, kDiskStates> kNames{"ok", "slow", "full", "lost"};
    return kNames[static_cast<std::size_t>(state)];
}

} // namespace raft
