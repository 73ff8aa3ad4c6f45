// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/VideoScript.h"

#include <map>

// A step's text comes at its end. Until then, a few words say what is under way.

namespace scene {

struct LeadIn {
    std::string text;
    /// Whether it goes before any step does, if time is short.
    bool isAside = false;
};
/// By the event with which each begins.
using LeadIns = std::map<raft::EventIndex, LeadIn>;

/// For the way from `from` to a step, on the current branch.
LeadIns leadInsOf(const ScriptStep& step, raft::EventIndex from, const raft::Timeline& timeline, const Words& words);

bool hasCandidateAfter(const raft::BranchHistory& history, raft::EventIndex events);

} // namespace scene
