// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/picture/Words.h"

#include <string>
#include <vector>

/// Summarizes a run as a whole.
namespace scene {

/// Names the leaders, without a full stop: "S3 leads term 2". Empty if a log does not say.
std::string leadersOf(const raft::Cluster& cluster, const Words& words);

/// A title for a run that has none. That is the name of its file if it is written like a title, unlike "run-2".
/// Otherwise it is the subject of the first `events` events.
std::string proposedTitle(const std::string& fileName, const raft::Timeline& timeline, raft::EventIndex events,
                          const Words& words);

/// The running candidates of this term.
std::vector<std::string> candidateNames(const raft::Cluster& cluster, raft::Term term);

/// The other servers that are in this term and have voted for the candidate.
std::vector<std::string> voterNames(const raft::Cluster& cluster, raft::ServerId candidate, raft::Term term);

/// The outcome of the run from event `from` to the current moment: the broken property, or else the leaders and the
/// outcomes of the clients' commands.
std::string outcomeOf(const raft::Timeline& timeline, raft::EventIndex from, EventBook& book, const Words& words);

/// Of these event counts, the one at which the cluster shows the most at a glance; 0 if there are none.
raft::EventIndex mostInformativeMoment(const raft::Timeline& timeline, const std::vector<raft::EventIndex>& moments);

} // namespace scene
