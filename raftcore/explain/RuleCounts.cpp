// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/RuleCounts.h"

#include "raftcore/explain/Explain.h"

#include <algorithm>

// Continues from the nearest cached counts.

namespace raft {

void RuleCounts::begin() {
    version_ = timeline_.version();
    cursor_.emplace(timeline_);
    read_ = 0;
    counts_ = {};
    kept_.assign(1, Counts{});
}

bool RuleCounts::countTo(EventIndex events, std::size_t most) {
    if (version_ != timeline_.version())
        begin();
    const auto nearest = static_cast<std::size_t>(std::min<EventIndex>(events / kEvery, kept_.size() - 1));
    if (events < read_ || nearest * kEvery > read_) {
        read_ = nearest * kEvery;
        counts_ = kept_[nearest];
    }
    for (std::size_t i = 0; i < most && read_ < events; ++i) {
        for (const Rule rule : rulesOf(cursor_->event(timeline_.branch(), read_, Extent::withoutChanges)))
            ++counts_[static_cast<std::size_t>(rule)];
        ++read_;
        if (read_ % kEvery == 0 && read_ / kEvery == kept_.size())
            kept_.push_back(counts_);
    }
    return read_ == events;
}

} // namespace raft
