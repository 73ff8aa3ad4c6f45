// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Words.h"

/// Words for the faults of links, which the lanes of rows have no room to show. Each is empty if there is none.
namespace scene {

/// "Blocked: AppendEntries S1 → S4, S5". What is blocked to or from a stopped server makes no difference.
std::string blockedLinks(const StageFacts& facts, const raft::Cluster& cluster, const Words& words);
/// "S2 → S3: 200 ms".
std::string slowLinks(const StageFacts& facts, const raft::Cluster& cluster, const Words& words);
/// "cannot send", for what is blocked between one server and all others.
std::string blockadeOf(raft::ServerId server, const raft::Cluster& cluster, const Words& words);

} // namespace scene
