// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/frame/Pace.h"

#include <optional>

/// Turns a moment of a run into a frame.
namespace scene {

/// The witnesses of a violation, earliest event first.
std::vector<WitnessMark> witnessesOf(const raft::Violation& violation);

/// Makes frames of the cluster and its recent past. Seeking to a moment and playing to it give the same frame.
class FrameMaker {
public:
    /// The arguments must outlive this object.
    FrameMaker(const raft::Timeline& timeline, const Pace& pace, EventBook& book)
        : timeline_(timeline)
        , pace_(pace)
        , book_(book) {}

    /// The present moment; the caller fills in the selection and display options.
    [[nodiscard]] Frame frame() const;
    /// The same moment of another branch, which must exist, or its last known moment if it ends earlier.
    [[nodiscard]] Frame frameOf(raft::BranchId branch) const;
    /// Adds what only the layout of roles needs, once the frame has its options.
    void addRoleChange(Frame& frame, raft::BranchId branch) const;
    /// Adds the votes, if the last event of the shown branch has decided an election.
    void addVictory(Frame& frame) const;
    /// Adds what the stopped servers of the shown branch last knew to be committed.
    void addLastCommitIndexes(Frame& frame) const;
    /// Adds which messages of the shown branch somebody has delayed so far.
    void addDelays(Frame& frame) const;

private:
    [[nodiscard]] Frame withPast(const raft::Cluster& cluster, raft::BranchId branch) const;
    void addPast(Frame& frame, raft::BranchId branch, const raft::EventRecord& record, double age) const;

    const raft::Timeline& timeline_;
    const Pace& pace_;
    EventBook& book_;
    mutable std::optional<raft::TimelineCursor> cursor_;
};

} // namespace scene
