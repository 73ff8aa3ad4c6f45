// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "raftcore/values/Hash.h"

#include <algorithm>
#include <array>
#include <functional>

// Who is in the cluster, and which sets of servers are majorities (§5.2, §6).

namespace raft {

/// The servers of a cluster. If `outgoing` is not empty, this is a joint configuration (§6): every decision needs two
/// majorities, one of the voters and one of the outgoing voters.
struct Configuration {
    /// The servers that vote and count in majorities.
    ServerSet voters;
    /// The voters of the configuration being left; empty unless joint.
    ServerSet outgoing;
    /// Servers that receive entries but never count in a majority.
    ServerSet learners;
    /// True for a joint configuration that is left on request, not as soon as it is committed.
    bool leavesOnRequest = false;

    bool operator==(const Configuration&) const = default;

    /// Every server that counts in a majority.
    [[nodiscard]] ServerSet allVoters() const { return voters.united(outgoing); }
    /// Every server that receives entries.
    [[nodiscard]] ServerSet members() const { return allVoters().united(learners); }
    /// True if the server counts in a majority.
    [[nodiscard]] bool isVoter(ServerId id) const { return voters.contains(id) || outgoing.contains(id); }
    /// True if `agreeing` holds more than half of the voters and, in a joint configuration, of the outgoing voters too.
    [[nodiscard]] bool isMajority(const ServerSet& agreeing) const {
        return isMajorityOf(voters, agreeing) && (outgoing.empty() || isMajorityOf(outgoing, agreeing));
    }
    /// How many votes of the voters a candidate needs: more than half. A joint configuration needs
    /// outgoingVotesNeeded() too.
    [[nodiscard]] std::uint64_t votesNeeded() const { return voters.size() / 2 + 1; }
    /// How many votes of the outgoing voters a candidate needs; 0 unless joint.
    [[nodiscard]] std::uint64_t outgoingVotesNeeded() const { return outgoing.empty() ? 0 : outgoing.size() / 2 + 1; }
    /// The highest index that a majority holds, where `held(server)` is the highest that a server holds (§5.3, §6).
    [[nodiscard]] Index majorityIndex(const auto& held) const {
        const Index index = majorityIndexOf(voters, held);
        return outgoing.empty() ? index : std::min(index, majorityIndexOf(outgoing, held));
    }

private:
    static bool isMajorityOf(const ServerSet& set, const ServerSet& agreeing) {
        return agreeing.intersection(set).size() > set.size() / 2;
    }
    static Index majorityIndexOf(const ServerSet& set, const auto& held) {
        std::array<Index, kMaximumServerId> indices; // not initialised: only the first `size` are written and read
        std::size_t size = 0;
        for (const ServerId id : set)
            indices[size++] = held(id);
        if (size == 0)
            return 0;
        // In descending order, the index at position n / 2 is held by n / 2 + 1 servers.
        const auto middle = indices.begin() + static_cast<std::ptrdiff_t>(size / 2);
        std::nth_element(indices.begin(), middle, indices.begin() + static_cast<std::ptrdiff_t>(size),
                         std::greater<>());
        return *middle;
    }
};

} // namespace raft
