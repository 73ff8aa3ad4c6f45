// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/values/Text.h"

#include <string>

// Which servers can currently reach each other. Internal to raftcore/explain.

namespace raft::explaining {

/// A list of names; a long one is shortened to the first few, the last, and the total number.
std::string namesOf(const ServerSet& servers, const Cluster& cluster);

/// Arguments for a sentence about majorities: how many voters are among `agreeing`, how many there are and how many are
/// needed; then the first two again for the outgoing voters.
std::vector<std::string> majorityCounts(const Configuration& configuration, const ServerSet& agreeing);

bool followsEveryRule(const Cluster& cluster);

/// True if such a message can get from `from` to `to` now: the link is not cut and does not lose everything, and
/// nothing blocks the message.
bool passes(const Cluster& cluster, MessageKind kind, ServerId from, ServerId to);

/// True if the server runs, leads this term, has `to` as a member, and its AppendEntries can get there now.
bool isHeardLeading(const Cluster& cluster, ServerId leader, Term term, ServerId to);

/// True if voters whose log is `other` deny a candidate with this log their vote (§5.4.1).
bool isBehind(const Log& log, const Log& other);

/// True if `follower` holds the leader's entry at `index`, or a snapshot that replaces it.
bool holdsEntryOf(const Log& leader, const Log& follower, Index index);

/// Adds to `text` what currently keeps any of these servers from answering such a request from `asker`: a stop or
/// pause, a disk that has no room for entries or is still writing, or a link that no message passes. Returns the
/// servers that won't answer while this lasts, which excludes those that are writing.
ServerSet addObstacles(const Cluster& cluster, ServerId asker, const ServerSet& others, MessageKind request,
                       Text& text);

/// If running servers count votes by different configurations, says who is out of date, and whom the server with the
/// latest one needs. False if they agree.
bool addOutdatedConfigurations(const Cluster& cluster, Text& text);

} // namespace raft::explaining
