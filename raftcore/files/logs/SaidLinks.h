// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Action.h"
#include "raftcore/simulation/NetworkActions.h"

#include <cstdint>
#include <string>
#include <vector>

// What a log line reports about the network. Internal to raftcore/files.

namespace raft {

/// Links that are cut or healed, using the log's own server names.
struct SaidLinks {
    enum class Kind : std::uint8_t { partition, cut, heal };

    Kind kind = Kind::partition;
    /// The sides of a partition, where none means that all links are healed; or one group with the two ends of a link.
    std::vector<std::vector<std::string>> groups{};
    bool oneWay = false;

    /// Calls `take` with each name.
    void forEachServer(const auto& take) const {
        for (const std::vector<std::string>& group : groups) {
            for (const std::string& name : group)
                take(name);
        }
    }

    /// The same as an action; `idOf` gives the number for a name.
    [[nodiscard]] Action asAction(const auto& idOf) const {
        std::vector<std::vector<ServerId>> sides;
        for (const std::vector<std::string>& group : groups) {
            sides.emplace_back();
            for (const std::string& name : group)
                sides.back().push_back(idOf(name));
        }
        if (kind == Kind::cut)
            return action::Cut{sides[0][0], sides[0][1], oneWay};
        if (kind == Kind::heal)
            return action::Heal{sides[0][0], sides[0][1], oneWay};
        return sides.empty() ? Action(action::HealAll{}) : Action(action::Partition{std::move(sides)});
    }
};

} // namespace raft
