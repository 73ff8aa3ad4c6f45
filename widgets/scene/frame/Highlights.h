// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/picture/Words.h"

#include <functional>
#include <string>
#include <vector>

/// Summarizes a run as a whole.
namespace scene {

/// "Week 3" is meant as a title, but "run-2" is only a file's name.
bool isWrittenLikeTitle(const std::string& fileName);

/// A title for a run that has none. That is the name of its file if it is written like a title.
/// Otherwise it is the subject of the first `events` events, without the steps that the author has unticked.
std::string proposedTitle(const std::string& fileName, const raft::Timeline& timeline, raft::EventIndex events,
                          const Words& words, const std::function<bool(raft::EventIndex)>& isUnticked = {});

/// Of these event counts of a branch, the one at which the cluster shows the most at a glance; 0 if there are none.
raft::EventIndex mostInformativeMoment(const raft::Timeline& timeline, raft::BranchId branch,
                                       const std::vector<raft::EventIndex>& moments);

} // namespace scene
