// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/EventRows.h"

#include <algorithm>
#include <utility>

// If all events are listed, each row is an event; otherwise a growing list of indices maps rows to events.

namespace raftarium {

/// The interesting events of the shown branch, as far as it is known.
const std::vector<raft::EventIndex>& EventRows::interesting() const {
    const raft::Timeline& timeline = session_.timeline();
    if (version_ != timeline.version())
        changeVersion();
    for (; scanned_ < timeline.history().known(); ++scanned_) {
        if ((timeline.history().record(scanned_).marks & raft::mark::kInteresting) != 0)
            interesting_.push_back(scanned_);
    }
    return interesting_;
}

/// Keeps the events that this version of the branch shares with the previous one; all others are read again.
void EventRows::changeVersion() const {
    const raft::Timeline& timeline = session_.timeline();
    scanned_ = std::min(scanned_, timeline.sharedWith(version_));
    interesting_.erase(std::lower_bound(interesting_.begin(), interesting_.end(), scanned_), interesting_.end());
    version_ = timeline.version();
}

bool EventRows::setExtraEvent(std::optional<raft::EventIndex> event) {
    if (event && (session_.timeline().history().record(*event).marks & raft::mark::kInteresting) != 0)
        event.reset();
    return std::exchange(extra_, event) != event && interestingOnly_;
}

raft::EventIndex EventRows::eventAt(std::size_t row) const {
    if (!interestingOnly_)
        return row;
    const std::size_t place = extra_ ? firstRowFrom(*extra_) : interesting().size();
    if (extra_ && row == place)
        return *extra_;
    return interesting()[row > place ? row - 1 : row];
}

/// The number of interesting events before this event.
std::size_t EventRows::firstRowFrom(raft::EventIndex event) const {
    const std::vector<raft::EventIndex>& all = interesting();
    return static_cast<std::size_t>(std::lower_bound(all.begin(), all.end(), event) - all.begin());
}

std::size_t EventRows::rowsBefore(raft::EventIndex event) const {
    const raft::EventIndex end = std::min(event, session_.shown());
    if (!interestingOnly_)
        return static_cast<std::size_t>(end);
    return firstRowFrom(end) + (extra_ && *extra_ < end ? 1 : 0);
}

} // namespace raftarium
