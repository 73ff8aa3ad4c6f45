// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/LogValues.h"

namespace raft {

std::optional<Store> storeAfter(const Log& log, Index last) {
    constexpr Index kLongestReplay = 100;
    if (log.baseIndex() > 0 || last > kLongestReplay)
        return std::nullopt;
    Store store;
    for (Index index = 1; index <= last; ++index) {
        if (const Command* command = log.at(index).command())
            store.apply(*command, index);
    }
    return store;
}

bool isFailedSwap(const Log& log, Index index) {
    const Command* command = log.at(index).command();
    if (!command || command->kind != CommandKind::compareAndSet)
        return false;
    std::optional<Store> store = storeAfter(log, index - 1);
    return store && store->apply(*command, index).kind != ResultKind::done;
}

} // namespace raft
