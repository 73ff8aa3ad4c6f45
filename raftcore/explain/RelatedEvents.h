// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <vector>

// The background and the consequences of an important event, beyond its direct cause.

namespace raft {

/// An event related to the one being explained.
struct RelatedEvent {
    EventIndex event = 0;
    /// "S5 learns of it"; a template of the context "text".
    Text text;
    /// Whether it came before.
    bool isCause = true;
    bool operator==(const RelatedEvent&) const = default;
};

/// The events related to a leader's commit: its append of the entry and its election, then the known events before
/// `end` in which a server learns of the commit or loses a conflicting entry. `event` is the last one before the
/// present moment; the result is empty unless a leader commits in it.
std::vector<RelatedEvent> eventsRelatedTo(const Timeline& timeline, const Event& event, EventIndex end);

} // namespace raft
