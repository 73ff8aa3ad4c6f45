// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/overtime/TimeAxis.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// What the timeline shows: the whole run and its branches, as plain values.
namespace scene {

/// A time span in which a server leads.
struct LeadingBand {
    raft::Time from = 0;
    raft::Time to = 0;
    raft::Term term = 0;
    std::string leader; ///< the leader's name
};

/// A time span in which something was broken.
struct TroubleSpan {
    raft::Time from = 0;
    /// When it was repaired; none while it lasts.
    std::optional<raft::Time> to;
    /// The name of the server that did not run; empty if links were cut or messages blocked.
    std::string server;

    friend bool operator==(const TroubleSpan&, const TroubleSpan&) = default;
};

/// Messages that were lost by chance.
struct LossMark {
    raft::Time time = 0;
    std::uint32_t count = 0;
};

/// What happened in a branch since it left its parent, each list in time order. Frames share it, so that their cost
/// does not grow with the run.
struct TrackFacts {
    std::vector<LeadingBand> bands; ///< who led; they do not overlap
    std::vector<LeadingBand> stale; ///< deposed leaders that had not noticed
    std::vector<TroubleSpan> troubles;
    std::vector<LossMark> losses;
    /// Only for a log: 0, and each time at which it has lines.
    std::vector<raft::Time> times;
};

/// A moment with a caption.
struct TimelineBookmark {
    raft::Time time = 0;
    std::string caption;
    /// Whether it marks a step that no correct Raft could take.
    bool isWrong = false;
};

/// A property that was broken.
struct ViolationMark {
    raft::Time time = 0;
    std::string title;
};

struct TimelineBranch {
    std::string name;
    /// The parent branch, by its position in the frame; none for a root.
    std::optional<std::size_t> parent;
    raft::Time begin = 0; ///< when it left its parent
    raft::Time end = 0;   ///< how far it has been computed
    std::shared_ptr<const TrackFacts> facts = std::make_shared<TrackFacts>();
    /// Its own bookmarks, in time order.
    std::vector<TimelineBookmark> bookmarks{};
};

/// The timeline at one moment.
struct TimelineFrame {
    std::vector<TimelineBranch> branches;
    std::size_t branch = 0; ///< the present branch, by its position in `branches`
    raft::Time present = 0;
    /// The visible time span; `from` is less than `to`.
    raft::Time from = 0;
    raft::Time to = 1;
    /// Hides everything after the present moment.
    bool hideFuture = false;
    /// Whether captions have a lane of their own.
    bool captions = true;
    ViewOptions options;
    /// How time is spaced when `options` leave that to the run.
    Spacing spacing{};
    /// The violations in the current branch, in time order.
    std::vector<ViolationMark> violations{};
    /// The time span that another picture shows in detail.
    std::optional<Stretch> closeUp{};
};

} // namespace scene
