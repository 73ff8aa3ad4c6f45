// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"

#include <optional>
#include <vector>

/// Maps the rows of a list to events.
namespace raftarium {

/// All known events of the current branch, or only the interesting ones plus one extra event. Fast enough for a run
/// of a million events.
class EventRows {
public:
    /// The session must outlive it.
    explicit EventRows(const Session& session) : session_(session) {}

    [[nodiscard]] bool interestingOnly() const { return interestingOnly_; }
    void setInterestingOnly(bool interestingOnly) { interestingOnly_ = interestingOnly; }

    /// Lists this known event of the current branch even if it is not interesting; it replaces the one set before.
    /// Returns whether that changes the rows.
    bool setExtraEvent(std::optional<raft::EventIndex> event);

    [[nodiscard]] std::size_t count() const { return rowsBefore(session_.shown()); }
    /// The event in this row, which must exist.
    [[nodiscard]] raft::EventIndex eventAt(std::size_t row) const;
    [[nodiscard]] std::size_t rowsBefore(raft::EventIndex event) const;

private:
    [[nodiscard]] const std::vector<raft::EventIndex>& interesting() const;
    void changeVersion() const;
    [[nodiscard]] std::size_t firstRowFrom(raft::EventIndex event) const;

    const Session& session_;
    bool interestingOnly_ = false;
    /// An event that is listed without being interesting.
    std::optional<raft::EventIndex> extra_;
    /// The branch version whose events were read.
    mutable raft::BranchVersion version_;
    /// The interesting events among its first `scanned_` events.
    mutable std::vector<raft::EventIndex> interesting_;
    mutable raft::EventIndex scanned_ = 0;
};

} // namespace raftarium
