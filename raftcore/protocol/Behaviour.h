// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

// Numbers the changes to the simulation's behaviour, so that a saved run replays unchanged in every later version.

namespace raft {

/// What a run does where neither the protocol nor an option decides. A file names the behaviour of its run by number.
/// If you change what happens in a run, add a value here, describe what is new, and keep the old behaviour for the
/// earlier values.
enum class Behaviour : std::uint32_t {
    /// Runs saved in version 1.0 of the format.
    first = 1,
    /// A follower that waits for the answer to a read asks the leader again only after one minimum election timeout,
    /// instead of at every heartbeat. An unblock without fields ends all blocks, instead of only one without fields.
    second = 2,
    /// A clock that is set back past its start shows a negative time, so that leases last as long as timers do. Before,
    /// it showed 0, and its leases ended early.
    third = 3,
    /// If a run starts with a leader that has entries of its own term, nextIndex is the first of them, as its election
    /// has left it. Before, it was behind them.
    fourth = 4,
};

/// The behaviour of new runs. Only those that need a later one name it, so that older programs can open the others.
inline constexpr Behaviour kPresentBehaviour = Behaviour::third;
inline constexpr Behaviour kLatestBehaviour = Behaviour::fourth;

} // namespace raft
