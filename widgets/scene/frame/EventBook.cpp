// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/EventBook.h"

// A small cache in front of the timeline, which recomputes events every time it is asked.

namespace scene {

/// How many events to cache before dropping them all: several screens full.
static constexpr std::size_t kMostEvents = 2000;

const ExplainedEvent& EventBook::at(raft::BranchId branch, raft::EventIndex index) {
    const raft::BranchVersion version = timeline_.version(branch);
    if (version.run != version_.run || version.names != version_.names)
        events_.clear();
    version_ = version;
    const std::pair key(version.history, index);
    if (const auto known = events_.find(key); known != events_.end())
        return known->second;
    if (events_.size() >= kMostEvents)
        events_.clear();
    if (!cursor_)
        cursor_.emplace(timeline_);
    ExplainedEvent explained;
    explained.event = cursor_->event(branch, index);
    explained.headline = raft::headline(explained.event, cursor_->cluster());
    explained.explanation = raft::explain(explained.event, cursor_->cluster());
    return events_.insert_or_assign(key, std::move(explained)).first->second;
}

} // namespace scene
