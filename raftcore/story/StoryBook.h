// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/story/Narrator.h"

#include <span>

// Reads the story of a run from its timeline.

namespace raft {

/// The steps of the known events from `from` to before `to`. Calls `goesOn` now and then; once that returns false, the
/// rest is missing.
std::vector<StoryStep> storyOf(const Timeline& timeline, BranchId branch, EventIndex from, EventIndex to,
                               const std::function<bool()>& goesOn = {});

/// The story around the moment that somebody looks at. It narrates only when it is asked, and goes on where it was.
class StoryBook {
public:
    /// After a jump, it begins this many events earlier, so that it takes the same time anywhere in a run.
    static constexpr EventIndex kLookBack = 5'000;

    /// The timeline must outlive it.
    explicit StoryBook(const Timeline& timeline) : timeline_(timeline) {}

    /// The latest steps within the first `events` known events. They are valid until the next call.
    std::span<const StoryStep> upTo(BranchId branch, EventIndex events);

    /// What will be told after the present moment if nobody acts.
    struct Future {
        std::vector<StoryStep> steps{};
        /// The cluster where it has stopped looking.
        Cluster end;
    };
    /// Looks at up to `most` events until `isEnough` says so, and adds none to the timeline. What other programs'
    /// servers will do is not known.
    using IsEnough = std::function<bool(const Future& soFar)>;
    Future ahead(EventIndex most, const IsEnough& isEnough);

private:
    const Timeline& timeline_;
    BranchVersion version_;
    /// It has seen the events from `first_` to where the cursor is.
    EventIndex first_ = 0;
    std::optional<TimelineCursor> cursor_;
    std::optional<Narrator> narrator_;
    std::vector<StoryStep> steps_;
};

} // namespace raft
