// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/RowOrder.h"

#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/NetworkActions.h"

#include <algorithm>

namespace scene {

/// How often the side changes from one row to the next.
static std::size_t breaksIn(const std::vector<raft::ServerId>& order, const std::vector<raft::Sides>& partitions) {
    std::size_t breaks = 0;
    for (const raft::Sides& sides : partitions) {
        const auto sideOf = [&sides](raft::ServerId id) {
            return std::ranges::find_if(sides, [id](const auto& side) { return std::ranges::count(side, id) > 0; });
        };
        for (std::size_t row = 1; row < order.size(); ++row)
            breaks += sideOf(order[row]) != sideOf(order[row - 1]) ? 1 : 0;
    }
    return breaks;
}

std::vector<raft::ServerId> sidesTogether(const raft::BranchHistory& history, raft::EventIndex from,
                                          raft::EventIndex to) {
    constexpr std::size_t kMostPartitions = 4;
    constexpr std::size_t kMostPermuted = 7;
    std::vector<raft::Sides> partitions;
    const auto addAfter = [&](raft::EventIndex events) {
        const raft::Cluster then = history.stateAfter(events);
        raft::Sides sides = raft::sidesOf(then.network(), then.servers());
        std::ranges::sort(sides);
        if (sides.size() > 1 && std::ranges::count(partitions, sides) == 0)
            partitions.push_back(std::move(sides));
    };
    addAfter(from);
    for (const raft::PlacedAction& placed : history.actions()) {
        if (placed.event >= from && placed.event < to && partitions.size() < kMostPartitions &&
            placed.action.is<raft::action::Partition, raft::action::Cut>())
            addAfter(placed.event + 1);
    }
    std::vector<raft::ServerId> best;
    for (std::size_t side = 0; !partitions.empty() && side < partitions.front().size(); ++side)
        best.insert(best.end(), partitions.front()[side].begin(), partitions.front()[side].end());
    if (partitions.size() < 2 || best.size() > kMostPermuted)
        return best;
    std::vector<raft::ServerId> order = best;
    std::ranges::sort(order);
    std::size_t fewest = breaksIn(best, partitions);
    for (bool hasNext = true; hasNext; hasNext = std::ranges::next_permutation(order).found) {
        if (const std::size_t breaks = breaksIn(order, partitions); breaks < fewest)
            std::tie(best, fewest) = std::pair(order, breaks);
    }
    return best;
}

} // namespace scene
