// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Violation.h"
#include "raftcore/protocol/Defect.h"
#include "raftcore/protocol/Rule.h"
#include "raftcore/simulation/Cluster.h"

#include <optional>
#include <vector>

// What each defect is, and what it costs, in everyday words.

namespace raft {

/// The description of a defect. Texts are templates for translation.
struct DefectText {
    /// Its name in files: "forgetVote".
    const char* name;
    /// The shipped scenario that shows what it costs.
    const char* scenario;
    /// The rule that it leaves out, and a second rule that it affects (or the same one).
    Rule rule;
    Rule also;
    /// The property that it violates; none if it only costs progress.
    std::optional<Property> breaks;
    /// What a careless server does, as one would say it: "A crash makes it forget its vote".
    const char* title;
    /// How that comes about and where it leads, in a sentence or two.
    const char* how;
};

const DefectText& defectText(Defect defect);

/// The number of descriptions: those of all defects, then those of careless settings.
inline constexpr std::size_t kDefectTexts = kDefects + 3;
/// The description at this position, below kDefectTexts.
const DefectText& defectTextAt(std::size_t position);
/// The actions that give one server this defect or setting from now on, or all servers if `server` is 0.
std::vector<Action> actionsOf(std::size_t position, ServerId server, const Cluster& cluster);

/// Turns on the feature that a rule belongs to; while it is off, leaving the rule out changes nothing.
void turnOn(Options& options, Rule rule);

/// The defects that leave out a rule, or a part of it.
std::vector<Defect> defectsAbout(Rule rule);

/// Why no defect leaves out this rule; empty if some defect does.
const char* whyKept(Rule rule);

} // namespace raft
