// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/Inquiry.h"

// What Raft's rules say about all futures of a moment, without a search. Each function returns nothing unless it is
// sure, and takes for granted that nobody has tampered with the cluster (Background::isTampered).

namespace raft::explore {

/// Why a server cannot win the next election, whatever is repaired.
std::optional<Claim> ruleOutWin(const Cluster& cluster, ServerId server);

/// Whether a server leads this term, or why it cannot win it any more.
std::optional<Claim> decideTerm(const Cluster& cluster, ServerId server, Term term);

/// True if all servers are voters, and no change of that is in progress.
bool hasFixedVoters(const Cluster& cluster);

/// True if a server cannot get the votes of a majority unless something is repaired.
bool isCutOffFromVotes(const Cluster& cluster, ServerId server);

/// The voters whose logs are now more up to date than that of a server, if it cannot win without them; otherwise none.
ServerSet votersAheadOf(const Cluster& cluster, ServerId server);

/// Why an entry cannot be lost.
std::optional<Claim> ruleOutLoss(const Cluster& cluster, Index index, Term term, const Background& background);

/// Why the entry that a server holds at this index, and that is not committed, never will be.
std::optional<Claim> ruleOutCommit(const Cluster& cluster, ServerId server, Index index);

bool isCommitted(const Cluster& cluster, Index index, Term term);

/// A time as the argument of a Text, in seconds: "0.324".
std::string secondsOf(Time time);

} // namespace raft::explore
