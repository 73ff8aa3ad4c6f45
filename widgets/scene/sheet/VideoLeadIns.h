// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/VideoScript.h"

// A step's text comes at its end. Until then, a few words say what is under way.

namespace scene {

struct LeadIn {
    /// The event count at which it appears.
    raft::EventIndex events = 0;
    std::string text;
    /// Whether it goes before any step does, if time is short.
    bool isAside = false;
    /// Whether it stays true through all that happens before its step.
    bool isLasting = false;
    /// What is left of an aside if time is short; may be empty.
    std::string brief{};
    /// Its words on the way to a step that has only its shortest text, if they differ.
    std::string terse{};
};
/// In the order of their moments.
using LeadIns = std::vector<LeadIn>;

/// For the way from `from` to a step, on the current branch.
LeadIns leadInsOf(const ScriptStep& step, raft::EventIndex from, const raft::Timeline& timeline, const Words& words);

bool hasCandidateAfter(const raft::BranchHistory& history, raft::EventIndex events);

} // namespace scene
