// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "widgets/scene/picture/Words.h"

#include <string>
#include <vector>

/// What differs between two futures of one cluster at the same moment.
namespace scene {

/// One thing that differs, in words: "S1 is in term", "3", "1".
struct Difference {
    /// The server that differs; 0 for the cluster.
    raft::ServerId server = 0;
    std::string what;
    std::string one;
    std::string other;

    friend bool operator==(const Difference&, const Difference&) = default;
};

/// The differences: first what is committed, then each server with its role, term, log and commit index.
std::vector<Difference> differencesOf(const raft::Cluster& one, const raft::Cluster& other, const Words& words);

raft::ServerSet serversOf(const std::vector<Difference>& differences);

} // namespace scene
