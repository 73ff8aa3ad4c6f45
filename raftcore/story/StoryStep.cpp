// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/StoryStep.h"

#include <array>

namespace raft {

const char* storyKindName(StoryKind kind) {
    static constexpr std::array kNames{"start",   "action",    "election",  "noWinner",      "noMajority", "leader",
                                       "command", "stuck",     "committed", "overwritten",   "lost",       "stepsDown",
                                       "repair",  "snapshot",  "caughtUp",  "configuration", "read",       "detail",
                                       "mistake", "violation", "standing"};
    static_assert(kNames.size() == static_cast<std::size_t>(StoryKind::standing) + 1);
    return kNames[static_cast<std::size_t>(kind)];
}

bool StoryStep::isOutcome() const {
    return !isMinor && kind != StoryKind::start && kind != StoryKind::action && kind != StoryKind::election &&
           kind != StoryKind::command && kind != StoryKind::repair && kind != StoryKind::snapshot &&
           kind != StoryKind::standing;
}

} // namespace raft
