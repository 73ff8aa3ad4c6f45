// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/trials/Trial.h"

// What a failure costs, and where it comes from. Part of the implementation of Trial.h.

namespace raft {

struct Consequence {
    FailureCost cost{};
    /// A template without arguments.
    const char* text = "";
};

Consequence consequenceOf(const RuleViolation& violation);
/// The same for a process that has ended with this trouble.
Consequence consequenceOfEnd(const Text& trouble);

/// Traces a failure back through its run, which is at its end.
FailureDiagnosis diagnose(const Failure& failure, const Timeline& timeline, LiveRun& live, const Text::Wording& say);

} // namespace raft
