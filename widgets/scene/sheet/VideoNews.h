// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/sheet/SheetMaker.h"

#include <functional>
#include <optional>
#include <set>
#include <vector>

/// Finds the events that a video takes time for.
namespace scene {

/// An event that changes something, and when its cause started.
struct News {
    raft::EventIndex event = 0;
    raft::Time from = 0;
    raft::Time to = 0;
};

/// The first of these, which are in order, at or after an event.
std::vector<News>::const_iterator firstNewsFrom(const std::vector<News>& news, raft::EventIndex event);

/// The message that arrives or is lost in an event.
MessageWay wayOf(const raft::EventRecord& record);

struct VideoNews {
    std::vector<News> events;
    /// The messages that only repeat what was shown before.
    std::set<MessageWay> repeated;
};

/// The events of the current branch that change something, and those of a kind not shown yet. With `isOfSteps`, a new
/// leader's first heartbeats and each link's first loss count too, and votes that come after a victory do not. Nothing
/// if `goesOn` has returned false.
std::optional<VideoNews> newsOf(raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex to, bool isOfSteps,
                                const std::function<bool()>& goesOn);

/// Makes news of the message that a step is about, even if its arrival changes nothing.
void addArrival(VideoNews& news, const raft::BranchHistory& history, raft::EventIndex event);

/// Whether the last of these events is a read that is answered without any message.
bool endsWithInstantAnswer(const raft::BranchHistory& history, raft::EventIndex events);

} // namespace scene
