// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"

/// A question from the class, tried out on the projector.
namespace raftarium {

/// Says what was done, and then plays to each outcome of that when it is asked to.
class WhatIf {
public:
    /// Begins at the present moment, just after an action. The arguments must outlive this object.
    WhatIf(Session& session, Player& player);

    /// False once the run was changed, or has left for another branch or an earlier moment.
    [[nodiscard]] bool isValid() const;
    /// What the class reads; empty between two stops.
    [[nodiscard]] raft::Text text() const;
    [[nodiscard]] bool hasNext() const { return session_.events() < stops_.back().events; }
    /// Plays to the next outcome, or jumps there if it is playing already. There must be one.
    void next(bool plays);
    /// Goes to the stop before; false at the start.
    bool back();

private:
    struct Stop {
        raft::EventIndex events = 0;
        raft::Text text;
    };

    Session& session_;
    Player& player_;
    raft::BranchVersion version_;
    /// The action, and then its outcomes.
    std::vector<Stop> stops_;
};

} // namespace raftarium
