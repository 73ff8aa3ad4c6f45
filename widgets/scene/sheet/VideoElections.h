// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/VideoNews.h"

#include <map>

// An election that plays under a text about something else is taken for that.

namespace scene {

/// Whether a candidacy can lead nowhere: a higher term is within reach, or a majority is not.
bool isHopeless(const raft::Cluster& cluster, const raft::ServerState& candidate);
/// The term in which a candidate wants to lead.
raft::Term termAskedFor(const raft::ServerState& candidate);

/// The event counts at which texts appear, and whether each speaks of all elections until the next one.
using TextMoments = std::map<raft::EventIndex, bool>;
/// Passes over the elections that none of these texts is about, unless they make or depose a leader.
void skipUntoldElections(VideoNews& news, const raft::BranchHistory& history, const TextMoments& texts);

} // namespace scene
