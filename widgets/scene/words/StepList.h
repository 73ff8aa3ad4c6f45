// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/StoryBook.h"
#include "widgets/scene/picture/Words.h"

/// The steps of the story as the panel Events lists them, in the window and on pages.
namespace scene {

struct ListedStep {
    raft::EventIndex event = 0;
    raft::Time time = 0;
    raft::Text text{};
    bool operator==(const ListedStep&) const = default;
};

/// The steps around the present moment, within the first `shown` events. Those of one event are joined.
std::vector<ListedStep> listedSteps(raft::StoryBook& book, const raft::Timeline& timeline, raft::EventIndex shown);

/// The events into which a step opens: its own, and those after it that are more than heartbeats, before `end`.
std::vector<raft::EventIndex> eventsOfStep(const raft::Timeline& timeline, raft::EventIndex step, raft::EventIndex end);

} // namespace scene
