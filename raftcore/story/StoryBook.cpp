// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/StoryBook.h"

#include "raftcore/history/Faults.h"

#include <algorithm>

namespace raft {

static void narrateNext(const Timeline& timeline, BranchId branch, TimelineCursor& cursor, Narrator& narrator,
                        std::vector<StoryStep>& steps) {
    const Event event = cursor.event(branch, cursor.cluster().eventCount(), Extent::withoutChanges);
    narrator.observe(event, cursor.cluster(), timeline.history(branch).safety(), steps);
}

std::vector<StoryStep> storyOf(const Timeline& timeline, BranchId branch, EventIndex from, EventIndex to,
                               const std::function<bool()>& goesOn) {
    constexpr EventIndex kAsked = 1'000;
    TimelineCursor cursor(timeline);
    cursor.seek(branch, from - std::min(from, StoryBook::kLookBack));
    Narrator narrator(cursor.cluster());
    std::vector<StoryStep> steps;
    for (EventIndex event = cursor.cluster().eventCount(); event < to; ++event) {
        if (event % kAsked == 0 && goesOn && !goesOn())
            break;
        narrateNext(timeline, branch, cursor, narrator, steps);
    }
    narrator.finish(cursor.cluster(), timeline.history(branch).safety(), steps);
    std::erase_if(steps, [from](const StoryStep& each) { return each.event < from; });
    return steps;
}

std::span<const StoryStep> StoryBook::upTo(BranchId branch, EventIndex events) {
    constexpr std::size_t kMostKept = 10'000;
    const BranchVersion version = timeline_.version(branch);
    const EventIndex wanted = events - std::min(events, kLookBack);
    if (!cursor_ || !narrator_ || version != version_ || first_ > wanted || cursor_->cluster().eventCount() < wanted ||
        steps_.size() > kMostKept) {
        version_ = version;
        first_ = wanted;
        cursor_.emplace(timeline_).seek(branch, first_);
        narrator_.emplace(cursor_->cluster());
        steps_.clear();
    }
    while (cursor_->cluster().eventCount() < events)
        narrateNext(timeline_, branch, *cursor_, *narrator_, steps_);
    const auto isPast = [events](const StoryStep& each) { return each.event < events; };
    return {steps_.data(),
            static_cast<std::size_t>(std::partition_point(steps_.begin(), steps_.end(), isPast) - steps_.begin())};
}

StoryBook::Future StoryBook::ahead(EventIndex most, const IsEnough& isEnough) {
    const BranchId branch = timeline_.branch();
    const EventIndex now = timeline_.moment().events;
    const EventIndex known = timeline_.history().known();
    Future future{{}, timeline_.present()};
    upTo(branch, now);
    for (EventIndex events = now; events < std::min(known, now + most); ++events) {
        const std::span<const StoryStep> steps = upTo(branch, events + 1);
        const auto isOlder = [events](const StoryStep& each) { return each.event < events; };
        if (const auto first = std::partition_point(steps.begin(), steps.end(), isOlder); first != steps.end()) {
            future.steps.insert(future.steps.end(), first, steps.end());
            future.end = timeline_.history().stateAfter(events + 1);
            if (isEnough(future))
                return future;
        }
    }
    future.end = now + most < known ? timeline_.history().stateAfter(now + most) : timeline_.history().end();
    if (now + most <= known || future.end.hasGuests() || !narrator_)
        return future;
    Narrator narrator = *narrator_;
    Event event;
    while (future.end.eventCount() < now + most && !isEnough(future)) {
        const NextStep next = nextFault(future.end, timeline_.configuration().seed);
        if (timeOfNext(future.end, next) == kNever)
            break;
        doNext(future.end, next, &event, Extent::withoutChanges);
        narrator.observe(event, future.end, timeline_.history().safety(), future.steps);
    }
    return future;
}

} // namespace raft
