// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <cstdint>

/// Which servers belong to the cluster.
namespace scene {

/// A server's membership status (§6).
enum class Membership : std::uint8_t {
    voter,   ///< it counts in majorities
    learner, ///< it receives the log, and has no vote
    removed, ///< it is no longer a member
    none,    ///< it has never been a member
};

inline bool isMember(Membership membership) { return membership <= Membership::learner; }

/// Derives membership from the configurations. A removed server often does not know that it was removed, because it is
/// not notified, so the cluster's committed configuration outranks a server's own. Keeps a reference to the cluster,
/// which must not change.
class Members {
public:
    explicit Members(const raft::Cluster& cluster);

    [[nodiscard]] Membership of(const raft::Host& host) const;

private:
    struct Dated {
        raft::Index index = 0;
        const raft::Configuration* configuration = nullptr;
    };

    /// The latest configuration that is committed; null while it is the initial one.
    Dated decided_;
    /// The configuration of the leader, which may not be committed yet; null without a leader.
    Dated leading_;
};

} // namespace scene
