// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <set>
#include <vector>

// Which events could have influenced one event, and which it could have influenced (Lamport 1978).

namespace raft {

/// The party at which an event happens: a server, or a client at its address (see clientParty). 0 for an event that
/// involves neither: a lost or waiting message, or an action on the network.
ServerId partyOf(const EventRecord& record);

/// The past and the future of one event, by the happens-before relation: events on the same server or client are
/// ordered, and sending a message happens before receiving it.
class Causality {
public:
    /// Looks at the known events of a branch from `first` to before `end`, which include `event`.
    Causality(const Timeline& timeline, BranchId branch, EventIndex event, EventIndex first, EventIndex end);

    /// True if `record` happened before the event, and could have influenced it.
    [[nodiscard]] bool isPast(const EventRecord& record) const;
    /// True if the event happened before `record`, and could have influenced it.
    [[nodiscard]] bool isFuture(const EventRecord& record) const;
    /// The party's last event that belongs to the past, or is the event itself; kNoEvent if there is none.
    [[nodiscard]] EventIndex lastBefore(ServerId party) const { return party < last_.size() ? last_[party] : kNoEvent; }
    /// The party's first event that belongs to the future, or is the event itself; kNoEvent if there is none.
    [[nodiscard]] EventIndex firstAfter(ServerId party) const {
        return party < first_.size() ? first_[party] : kNoEvent;
    }

private:
    [[nodiscard]] bool isReached(const EventRecord& record) const;

    EventIndex event_;
    std::vector<EventIndex> last_;
    std::vector<EventIndex> first_;
    /// Events of the future that happened on no server or client.
    std::set<EventIndex> apart_;
};

/// The chain of events through which a message or a timer led to `event`, latest first: its cause, the cause of that,
/// and so on, at most `most`.
std::vector<EventIndex> causesOf(const Timeline& timeline, BranchId branch, EventIndex event, std::size_t most);

} // namespace raft
