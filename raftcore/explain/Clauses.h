// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Reasons.h"

#include <vector>

// Which of an event's reasons its sentence mentions, and in what order. Internal to raftcore/explain.

namespace raft::explaining {

/// True when the values of a `configurationAppended` are those of the configuration that ends a change by joint
/// consensus.
bool leavesJoint(const Values& values);

/// The event's most informative reason, the first one in a tie; null when there is none.
const Because* mainReason(const Event& event);

/// True when the same message brought a configuration that follows the one at `index`.
bool isConfigurationPassed(const Event& event, Index index);

/// A sentence, or several, about one event.
struct Description {
    Text sentence;
    /// The changes that it describes: bits of `matter`.
    std::uint32_t mentions = 0;
    /// The reasons that it mentions.
    std::vector<const Because*> reasons;
};

/// Describes an event: its main reason, then every other notable change, by descending weight. The end of a role comes
/// first, since the rest follows from it, and no effect comes before its cause.
Description describeEvent(const Explainer& explainer);

/// What a clause entails for the cluster, where the server's own reasons cannot know it.
struct Consequence {
    Text text{};
    /// Bits of `matter`.
    std::uint32_t mentions = 0;
};

/// What one of the event's reasons entails (Consequences.cpp); without text when there is nothing to add.
Consequence consequenceOf(const Because& because, const Explainer& explainer);

/// Why a server's reply to the event's message is delayed (Consequences.cpp); empty when it is not.
Text delayedAnswer(const Explainer& explainer);

/// A warning about an action that gives one server options of its own (Consequences.cpp), where a rule protects only if
/// all follow it; empty when there is none.
Text warningOf(const Action& action, const Explainer& explainer);

} // namespace raft::explaining
