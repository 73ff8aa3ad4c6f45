// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Recording.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"

#include <random>
#include <vector>

namespace tests {

enum class Faults : std::uint8_t { usual, alsoCutsAndPauses };

/// Five actions on three or five servers, as somebody acts them out: with pauses, and without a caption.
inline raft::Scenario randomScene(std::uint32_t seed, Faults faults = Faults::usual) {
    using namespace raft::action;
    std::mt19937 random(seed);
    const std::uint32_t servers = seed % 3 == 0 ? 3 : 5;
    raft::Timeline made(raft::ClusterConfiguration::ofSize(servers, seed));
    const auto pause = [&] { made.seekTime(made.moment().time + 400'000 + random() % 400'000, 100'000); };
    pause();
    for (int done = 0; done < 5;) {
        const auto any = static_cast<raft::ServerId>(1 + random() % servers);
        const raft::ServerId leader = made.present().leader() == 0 ? any : made.present().leader();
        const raft::Command command = *raft::Command::parse("set x " + std::to_string(done + 1));
        std::vector<raft::Action> actions{Stop{leader},
                                          Stop{any},
                                          Restart{any},
                                          Restart{1 + any % servers},
                                          Partition{{{leader}}},
                                          HealAll{},
                                          Submit{command, leader},
                                          Submit{command, any}};
        if (faults == Faults::alsoCutsAndPauses)
            actions.insert(actions.end(), {Cut{leader, any}, Partition{{{any}}}, Pause{leader}, Resume{any}});
        const raft::Action& action = actions[random() % actions.size()];
        if (faults == Faults::alsoCutsAndPauses && action.is<Partition>() && made.present().network().hasCuts())
            continue;
        if (made.act(action)) {
            ++done;
            pause();
        }
    }
    return raft::withEnds(raft::recordingOf(made), made);
}

} // namespace tests
