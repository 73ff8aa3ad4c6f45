// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Guide.h"

#include <algorithm>

/// Which lessons cannot be followed on the stage alone.
namespace raftarium {

/// Whether a lesson is about logs that are too long to be read beside their servers.
inline bool needsTableOfLogs(const raft::Guide* guide) {
    if (guide == nullptr || !raft::looksAtLogs(guide->lesson().parts[guide->stop().part]))
        return false;
    constexpr std::size_t kMostOnStage = 9;
    const auto& servers = guide->part().scenario->cluster.servers;
    return std::any_of(servers.begin(), servers.end(),
                       [](const raft::StartingServer& each) { return each.log.size() > kMostOnStage; });
}

} // namespace raftarium
