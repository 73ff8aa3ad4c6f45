// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/simulation/Observation.h"

#include <deque>
#include <map>

/// What live servers have told of themselves.
namespace raftarium {

/// Gathers variables, prints and remarks from the events up to the present moment.
class LiveNotes {
public:
    struct Variable {
        raft::OwnVariable now;
        /// The event that changed it last, and its value before; none if it has always been so.
        raft::EventIndex changed = raft::kNoEvent;
        std::string before{};
    };
    struct Print {
        raft::Time time = 0;
        raft::ServerId server = 0;
        raft::CompactString text{};
    };
    struct Server {
        /// In their author's order.
        std::vector<Variable> variables{};
        /// Its last event.
        raft::EventIndex event = raft::kNoEvent;
        /// Why its process has ended; empty while it runs, or if somebody stopped it.
        raft::CompactString end{};
    };

    /// Catches up with the present moment; fast if that is a little later than before.
    void follow(const raft::Timeline& timeline);

    [[nodiscard]] const Server& of(raft::ServerId server) { return servers_[server]; }
    /// The latest prints of a server, or of all with 0, oldest first.
    [[nodiscard]] std::vector<Print> prints(raft::ServerId server, std::size_t most) const;
    /// The events that are wrong steps, and the last one that is one or ends a process.
    [[nodiscard]] const std::vector<raft::EventIndex>& wrongSteps() const { return wrong_; }
    [[nodiscard]] raft::EventIndex lastRemark() const { return lastRemark_; }

private:
    void take(const raft::PlacedAction& placed);

    raft::Course course_;
    raft::EventIndex events_ = 0;
    std::map<raft::ServerId, Server> servers_;
    std::deque<Print> prints_;
    std::vector<raft::EventIndex> wrong_;
    raft::EventIndex lastRemark_ = raft::kNoEvent;
};

} // namespace raftarium
