// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <vector>

// What a cluster keeps track of while it processes an event.

namespace raft {

/// The event in progress. Part of the implementation of Cluster.
struct Cluster::EventContext {
    /// If `detail_` is set, the event is reported there.
    EventContext(Event* detail_, Extent extent) : detail(detail_), reportsChanges(detail_ && extent == Extent::full) {
        if (detail)
            *detail = Event{};
    }

    EventRecord record;
    Event* detail;
    /// True when the event is reported in full.
    bool reportsChanges;
    /// The hosts as they were before; only filled when the event is reported in full.
    std::vector<Host> before;
    /// What changed on servers: bits of `change`.
    std::uint32_t changed = 0;
    /// True when the event sent an AppendEntries with entries, a refusal of one, or a TimeoutNow.
    bool sentNews = false;
    /// True during an observed event, whose sent messages are reported externally.
    bool isObserved = false;
    /// True for a heartbeat or an answer to AppendEntries, which is interesting only if it changes something.
    bool routine = false;

    /// Reports the message that the event concerns.
    void report(const InFlight& message) const {
        if (detail)
            detail->message = message;
    }
    /// Reports a request that the event began or changed.
    void report(const Request& request) const {
        if (detail)
            detail->requests.push_back(request);
    }
};

/// The changes from `before` to `after`, two states of a cluster's hosts, at logical time `now`.
std::vector<Change> changesBetween(const std::vector<Host>& before, const std::vector<Host>& after, Time now);

} // namespace raft
