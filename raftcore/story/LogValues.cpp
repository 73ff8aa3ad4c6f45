// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/LogValues.h"

#include "raftcore/simulation/actions/Actions.h"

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

std::string deletedKey(const Log& log, Index last) {
    constexpr Index kMostLookedAt = 10;
    const std::optional<Store> store = log.has(last) ? storeAfter(log, last) : std::nullopt;
    for (Index index = last; store && log.has(index) && index + kMostLookedAt > last; --index) {
        const Command* command = log.at(index).command();
        if (command && command->kind == CommandKind::del && !store->find(command->key))
            return shortened(printable(command->key), 24);
    }
    return {};
}

bool needsValues(const BranchHistory& history, EventIndex from, EventIndex to) {
    bool hasSnapshot = false;
    int changes = 0;
    for (const PlacedAction& each : history.actions()) {
        if (each.event < from || each.event >= to)
            continue;
        const auto* submit = each.action.as<action::Submit>();
        if (each.action.is<action::Read>() || (submit && (submit->command.kind == CommandKind::compareAndSet ||
                                                          submit->command.kind == CommandKind::del)))
            return true;
        hasSnapshot = hasSnapshot || each.action.is<action::TakeSnapshot>();
        changes += isChangeOfMembers(each.action) ? 1 : 0;
    }
    return hasSnapshot && changes < 2;
}

} // namespace raft
