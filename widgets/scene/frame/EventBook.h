// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Explain.h"
#include "raftcore/history/Timeline.h"

#include <map>
#include <optional>
#include <utility>

/// Events with their explanations, cached.
namespace scene {

struct ExplainedEvent {
    raft::Event event;
    raft::Headline headline;
    raft::Explanation explanation;
};

/// Explains events on demand.
class EventBook {
public:
    /// The timeline must outlive it.
    explicit EventBook(const raft::Timeline& timeline) : timeline_(timeline) {}

    /// The known event at this index of the current branch. The reference is valid until the next call.
    const ExplainedEvent& at(raft::EventIndex index) { return at(timeline_.branch(), index); }
    /// The same for any branch, which must exist.
    const ExplainedEvent& at(raft::BranchId branch, raft::EventIndex index);

private:
    const raft::Timeline& timeline_;
    /// The BranchVersion that was read last. Events of all other versions with the same run and names are cached too.
    raft::BranchVersion version_;
    /// Keyed by BranchVersion::history, because undo changes a branch's past.
    std::map<std::pair<std::uint32_t, raft::EventIndex>, ExplainedEvent> events_;
    std::optional<raft::TimelineCursor> cursor_;
};

} // namespace scene
