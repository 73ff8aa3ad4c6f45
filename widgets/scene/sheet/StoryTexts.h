// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/picture/Words.h"

/// What a story says where its author has written no caption.
namespace scene {

/// An event in a few words; for an event of the whole cluster, the beginning of its sentence.
std::string headlineOf(const ExplainedEvent& explained, const Words& words);

/// What an event means for an election; empty if nothing. `before` is the cluster before the event.
std::string electionReasonOf(const ExplainedEvent& explained, const raft::Cluster& before, const Words& words);

/// When a candidate will have won, and which votes it has counted.
std::string countOfVotes(const raft::Cluster& cluster, raft::ServerId candidate, const Words& words);

/// Why a cluster holds no election; empty if it has no leader or no running timers.
std::string whyNoElection(const raft::Cluster& cluster, const Words& words);

} // namespace scene
