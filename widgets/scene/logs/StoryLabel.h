// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

namespace scene {

/// What stands with an entry's term in the export of a story, where nobody can click it to learn more: its command,
/// or the voter that a configuration adds or takes away, as in "+S4". Empty if it has its usual name.
std::string storyLabel(const raft::Cluster& cluster, const raft::ServerState& server, raft::Index index);

} // namespace scene
