// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <array>

// Messages that the user makes up.

namespace raft {

inline constexpr std::array<MessageKind, 8> kMadeUpKinds{MessageKind::requestVote,   MessageKind::requestVoteReply,
                                                         MessageKind::appendEntries, MessageKind::appendEntriesReply,
                                                         MessageKind::preVote,       MessageKind::preVoteReply,
                                                         MessageKind::timeoutNow,    MessageKind::installSnapshot};

/// A message that `from` could send to `to` now, as a starting point for making one up: a vote request for the next
/// term, the entries that the receiver lacks, a positive reply. Both servers must exist, and `kind` must be one of
/// kMadeUpKinds.
Message plausibleMessage(const Cluster& cluster, MessageKind kind, ServerId from, ServerId to);

} // namespace raft
