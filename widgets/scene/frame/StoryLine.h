// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/StoryBook.h"

/// Which step of the story stands under the stage while a run plays, and for how long.
namespace scene {

class StoryLine {
public:
    /// The least time that a step stays at the usual speed, in seconds.
    static constexpr double kShortestStep = 2;

    /// The timeline must outlive it.
    explicit StoryLine(const raft::Timeline& timeline) : timeline_(timeline), book_(timeline) {}

    struct Line {
        /// Empty if nothing is known.
        raft::Text text{};
        /// The first sentence of each step, for where there is less room.
        raft::Text brief{};
        /// How many events lead up to just after the latest step; 0 if there is none.
        raft::EventIndex events = 0;
        /// True if it says how things stand, because that step has been read.
        bool isStanding = false;
    };
    /// The line for a known moment of a branch, at which the cluster is `now`.
    [[nodiscard]] Line at(raft::BranchId branch, const raft::Cluster& now);

    /// Call it before playback moves the timeline, and `played` afterwards.
    void letPass(double seconds);
    void played();
    /// The seconds for which the step still has to stay.
    [[nodiscard]] double secondsLeft() const { return std::max(0.0, stays_ - age_); }
    /// The moment just after the next step, or an earlier one up to which none comes; none if nothing is due.
    [[nodiscard]] std::optional<raft::Moment> next();

private:
    void follow(raft::BranchId branch, const raft::Cluster& now, bool hasPlayed);

    const raft::Timeline& timeline_;
    raft::StoryBook book_;
    /// The moment that it has last seen.
    raft::BranchVersion version_;
    raft::EventIndex events_ = 0;
    Line step_;
    /// How long that step is to stay, and how long it has been there, in seconds of playback.
    double stays_ = 0;
    double age_ = 0;
    std::optional<raft::Moment> next_;
};

} // namespace scene
