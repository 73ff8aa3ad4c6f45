// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/model/World.h"
#include "raftcore/explore/search/Task.h"
#include "raftcore/explore/search/WitnessReplay.h"

#include <memory>

// Finds the shortest run from a moment to a goal.

namespace raft::explore {

/// How far a search may go.
struct Bounds {
    std::uint64_t states = ~std::uint64_t{0};
    /// In bytes.
    std::uint64_t memory = std::uint64_t{4} << 30;
    /// Once a run is known, the search for a shorter one goes on only while it may end within this many states.
    std::uint64_t forShortest = 40'000'000;
};

enum class Ending : std::uint8_t {
    none,        ///< it has not ended
    found,       ///< there is a witness
    exhausted,   ///< there is no such run within the limits
    states,      ///< it has visited as many as it may
    memory,      ///< it has used as much as it may
    unconfirmed, ///< a Cluster did not confirm the run that it found, so it knows nothing beyond its depth
};

/// What a search knows so far.
struct Finding {
    Ending ending = Ending::none;
    /// The shortest run known. It may be there before the search ends, which then looks for a shorter one.
    Shared<Witness> witness{};
    /// True if no run within the limits is shorter.
    bool isShortest = false;
    std::uint64_t states = 0;
    /// It has seen all runs of up to this many steps, or found one of them.
    std::size_t depth = 0;
    /// How much of the next depth is done, in thousandths.
    std::uint32_t layerDone = 0;
    /// The most bytes that it has used at once.
    std::uint64_t memory = 0;
    Limits limits{};
};

/// A count as the argument of a Text: "1,204,332 states".
std::string statesOf(std::uint64_t count);

/// What a search without a witness has covered, as a sentence: "No within limits: 1,204 situations, up to 1 crash."
/// It says no only if the search was exhaustive.
Text coverageOf(const Finding& finding);

/// Searches breadth first. If that takes long, it looks for any run among the orderly ones in between (OrderlyRuns.h);
/// for goals about elections and entries, it begins with the obvious runs (ScriptedRuns.h).
class Search final : public Task {
public:
    /// An error says why this cluster cannot be searched, or which server of the goal it lacks.
    static Expected<Search> begin(Start start, const Goal& goal, const Limits& limits, const Bounds& bounds = {},
                                  const Reductions& reductions = {});
    Search(Search&&) noexcept;
    Search& operator=(Search&&) noexcept;
    ~Search() override;

    bool advance(std::size_t effort, const Workers& workers) override;
    /// Before the first piece: a run within the limits that is known already, so that only shorter ones are sought.
    void offer(Witness witness);
    [[nodiscard]] Finding finding() const;
    /// The run to the last state visited; nothing if that is the start.
    [[nodiscard]] std::optional<Witness> deepest() const;

private:
    class Progress;
    explicit Search(std::unique_ptr<Progress> progress);

    std::unique_ptr<Progress> progress_;
};

} // namespace raft::explore
