// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Causality.h"

// One pass back and one forward over short records: on each server the past ends with some event, and the future begins
// with one.

namespace raft {

namespace {

constexpr std::size_t kParties = clientParty(kMaximumClients) + 1;

/// True if the event's cause sent the message that the event is about; the cause of any other started a timer.
bool isAboutMessage(const EventRecord& record) {
    return record.cause != kNoEvent && (record.kind == EventKind::deliver || record.kind == EventKind::action ||
                                        record.kind == EventKind::lose || record.kind == EventKind::wait);
}

/// The event that sent the message which `record` is about, even if what arrived is a copy that an action made.
EventRecord senderOf(const BranchHistory& history, const EventRecord& record) {
    EventRecord sender = history.record(record.cause);
    while (partyOf(sender) == 0 && isAboutMessage(sender))
        sender = history.record(sender.cause);
    return sender;
}

} // namespace

ServerId partyOf(const EventRecord& record) {
    if (record.kind == EventKind::lose || record.kind == EventKind::wait)
        return 0;
    return record.client != 0 ? clientParty(record.client) : record.server;
}

Causality::Causality(const Timeline& timeline, BranchId branch, EventIndex event, EventIndex first, EventIndex end)
    : event_(event)
    , last_(kParties, kNoEvent)
    , first_(kParties, kNoEvent) {
    const BranchHistory& history = timeline.history(branch);
    const EventRecord chosen = history.record(event);
    last_[partyOf(chosen)] = first_[partyOf(chosen)] = event;
    for (EventIndex i = event + 1; i-- > first;) {
        const EventRecord record = history.record(i);
        if ((i != event && !isPast(record)) || !isAboutMessage(record))
            continue;
        const EventRecord sender = senderOf(history, record);
        EventIndex& last = last_[partyOf(sender)];
        if (last == kNoEvent || last < sender.index)
            last = sender.index;
    }
    for (EventIndex i = event + 1; i < end; ++i) {
        const EventRecord record = history.record(i);
        const ServerId party = partyOf(record);
        const bool isSent = isAboutMessage(record) && isReached(senderOf(history, record));
        if (party == 0 && isSent)
            apart_.insert(i);
        if (party != 0 && isSent && first_[party] == kNoEvent)
            first_[party] = i;
    }
}

bool Causality::isPast(const EventRecord& record) const {
    const ServerId party = partyOf(record);
    return record.index < event_ && party != 0 && last_[party] != kNoEvent && record.index <= last_[party];
}

/// True for the event itself and for its future.
bool Causality::isReached(const EventRecord& record) const {
    const ServerId party = partyOf(record);
    if (record.index == event_)
        return true;
    return party == 0 ? apart_.contains(record.index) : first_[party] != kNoEvent && record.index >= first_[party];
}

bool Causality::isFuture(const EventRecord& record) const { return record.index > event_ && isReached(record); }

std::vector<EventIndex> causesOf(const Timeline& timeline, BranchId branch, EventIndex event, std::size_t most) {
    std::vector<EventIndex> causes;
    EventIndex cause = timeline.history(branch).record(event).cause;
    while (cause != kNoEvent && causes.size() < most) {
        causes.push_back(cause);
        cause = timeline.history(branch).record(cause).cause;
    }
    return causes;
}

} // namespace raft
