// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "raftcore/values/AnyKind.h"
#include "raftcore/values/Text.h"

#include <vector>

// What a step of a scenario can wait for. The kinds of condition are in Conditions.h.

namespace raft {

class Cluster;
struct Moment;

struct ConditionFamily {
    template <class Kind>
    static constexpr bool includes = requires {
        Kind::kTitle;
    };
};

/// Any condition that a step can wait for.
using Condition = AnyKind<ConditionFamily>;

/// True when the condition holds now; `since` is the moment of the previous action.
bool holds(const Condition& condition, const Cluster& cluster, const Moment& since);

/// The condition in words: "no message is in flight", "S2 is leader", …
Text describe(const Condition& condition, const Cluster& cluster);

/// How many running servers consider themselves leader.
std::uint64_t leadersIn(const Cluster& cluster);

/// How long to wait for a condition by default, in microseconds after the previous action.
inline constexpr Time kDefaultWithin = 10'000'000;

/// One condition of each kind, in the order of the list.
const std::vector<Condition>& allConditions();

} // namespace raft
