// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/ServerState.h"

#include <optional>
#include <vector>

// A partial description of a server, from another program's log or a scenario's expectation.

namespace raft {

/// The end of a log, after a given entry.
struct LogEnding {
    /// The log is its first `prevLogIndex` entries, and then these.
    Index prevLogIndex = 0;
    /// An entry of term 0 is unknown.
    std::vector<Entry> entries;
    bool operator==(const LogEnding&) const = default;
    /// True if a log ends like this. Where only a term was given, any entry of that term matches.
    [[nodiscard]] bool agreesWith(const Log& log) const;
};

/// A part of a server's state. An absent field is unspecified.
struct KnownState {
    std::optional<Role> role{};
    std::optional<Term> currentTerm{};
    /// 0 means no vote.
    std::optional<ServerId> votedFor{};
    std::optional<Index> commitIndex{};
    std::optional<Index> lastApplied{};
    bool operator==(const KnownState&) const = default;

    /// True if a state matches every specified value.
    [[nodiscard]] bool agreesWith(const ServerState& state) const {
        const auto same = [](const auto& reported, const auto& value) { return !reported || *reported == value; };
        return same(role, state.role) && same(currentTerm, state.persistent.currentTerm) &&
               same(votedFor, state.persistent.votedFor) && same(commitIndex, state.commitIndex) &&
               same(lastApplied, state.lastApplied);
    }
};

} // namespace raft
