// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/FirstTries.h"

#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"

namespace scene {

unsigned triesDoneIn(const raft::Timeline& timeline) {
    constexpr std::size_t kLatest = 20;
    const auto bit = [](Try what, bool isDone) { return isDone ? 1U << static_cast<unsigned>(what) : 0U; };
    const auto& actions = timeline.history().actions();
    unsigned done = bit(Try::rewind, timeline.moment().events < timeline.history().known());
    for (std::size_t i = actions.size() - std::min(actions.size(), kLatest); i < actions.size(); ++i) {
        const raft::Action& action = actions[i].action;
        const auto* stop = action.as<raft::action::Stop>();
        const auto won = stop ? timeline.history().previous(actions[i].event, {raft::mark::kLeader}) : std::nullopt;
        const bool stopsLeader = stop && (!won || timeline.history().record(*won).server == stop->server);
        done |= bit(Try::command, action.is<raft::action::Submit>()) | bit(Try::stop, stopsLeader) |
                bit(Try::partition, action.is<raft::action::Partition>());
    }
    return done;
}

} // namespace scene
