// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

// Who can get a majority as things stand, until the next action.

namespace raft::explaining {

/// The running servers that get such a request from `asker`, and whose answer it gets; with itself. For entries, their
/// disks must have room.
ServerSet reachOf(const Cluster& cluster, ServerId asker, MessageKind request);
/// Whether those are a majority in the asker's configuration.
bool reachesMajority(const Cluster& cluster, ServerId asker, MessageKind request);
/// The servers from which an answer to `asker` can still arrive, although they may be out of its reach now.
ServerSet answersUnderWay(const Cluster& cluster, ServerId asker);

/// False only if no election can be won, not even with the votes that are on their way.
bool mayElect(const Cluster& cluster);
/// The reason for that: "Only 2 of 5 servers run, so nobody can be elected."
Text noElectionText(const Cluster& cluster);
inline constexpr const char* kNoServerRuns = QT_TRANSLATE_NOOP("text", "No server runs.");

} // namespace raft::explaining
