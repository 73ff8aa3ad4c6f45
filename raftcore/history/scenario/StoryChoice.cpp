// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/StoryChoice.h"

#include "raftcore/history/Timeline.h"

namespace raft {

static std::uint64_t stateHashAt(const Timeline& timeline, const Moment& moment) {
    return timeline.history(moment.branch).stateAfter(moment.events).hash();
}

static bool isTickOf(const StepTick& tick, const Timeline& timeline, const Moment& moment) {
    return tick.events == moment.events && (!tick.state || *tick.state == stateHashAt(timeline, moment));
}

std::optional<bool> StoryChoice::tickAt(const Timeline& timeline, const Moment& moment) const {
    for (const StepTick& tick : ticks) {
        if (isTickOf(tick, timeline, moment))
            return tick.isShown;
    }
    return std::nullopt;
}

void StoryChoice::setTick(const Timeline& timeline, const Moment& moment, std::optional<bool> isShown) {
    std::erase_if(ticks, [&](const StepTick& tick) { return isTickOf(tick, timeline, moment); });
    if (isShown)
        ticks.push_back({moment.events, *isShown, stateHashAt(timeline, moment)});
}

} // namespace raft
