// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <vector>

// The background and the consequences of an important event, beyond its direct cause.

namespace raft {

/// An event related to the one being explained.
struct StoryLink {
    EventIndex event = 0;
    /// "S5 learns of it"; a template of the context "explain".
    Text text;
    /// Whether it came before.
    bool isCause = true;
    bool operator==(const StoryLink&) const = default;
};

/// For the last event before the present moment, if a leader commits in it: who appended the entry and when it became
/// leader; then who learns of the commit and who loses an entry to it, among the known events before `end`. Empty for
/// other events.
std::vector<StoryLink> storyOf(const Timeline& timeline, const Event& event, EventIndex end);

} // namespace raft
