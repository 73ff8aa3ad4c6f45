// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"

// A question about the future of a moment, as menus pass it on.

namespace raft::explore {

enum class Topic : std::uint8_t {
    election,   ///< Who could win the next election?
    loss,       ///< Can this entry still be lost? Is it safe, and since when?
    commitment, ///< Will this entry be committed, and what must happen first?
};

struct FutureQuestion {
    Topic topic = Topic::election;
    /// The server whose entry is meant. About an election: the only server to ask about, or 0 for all.
    ServerId server = 0;
    /// The entry, which that server's log must hold.
    Index index = 0;
    /// About an election: the term to win, or 0 for the next election.
    Term term = 0;
    bool operator==(const FutureQuestion&) const = default;
};

} // namespace raft::explore
