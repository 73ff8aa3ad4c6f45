// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/StepList.h"

#include <algorithm>

namespace scene {

std::vector<ListedStep> listedSteps(raft::StoryBook& book, const raft::Timeline& timeline, raft::EventIndex shown) {
    const raft::EventIndex end = std::min(shown, timeline.moment().events + raft::StoryBook::kLookBack / 2);
    const bool isCalm = timeline.present().weather().isCalm();
    std::vector<ListedStep> listed;
    for (const raft::StoryStep& step : book.upTo(timeline.branch(), end)) {
        // Whatever the user has done is listed, but not each message that a storm drops.
        if (step.isMinor && step.kind != raft::StoryKind::committed &&
            !(isCalm && step.kind == raft::StoryKind::action))
            continue;
        if (listed.empty() || listed.back().event != step.event)
            listed.push_back({step.event, step.time});
        addSentences(listed.back().text, step.text);
    }
    return listed;
}

std::vector<raft::EventIndex> eventsOfStep(const raft::Timeline& timeline, raft::EventIndex step,
                                           raft::EventIndex end) {
    constexpr std::size_t kMost = 100;
    std::vector<raft::EventIndex> events{step};
    end = std::min(end, step + raft::StoryBook::kLookBack);
    for (raft::EventIndex event = step + 1; event < end && events.size() < kMost; ++event) {
        if ((timeline.history().record(event).marks & raft::mark::kInteresting) != 0)
            events.push_back(event);
    }
    return events;
}

} // namespace scene
