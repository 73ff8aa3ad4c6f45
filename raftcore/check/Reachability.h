// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/LeaderOrderSearch.h"
#include "raftcore/check/Refusals.h"

#include <memory>

// The one judge of whether Raft, as in Figure 2 and with fixed members, can reach a starting state.
namespace raft {

enum class Reachable : std::uint8_t {
    yes,
    no,
    undecided, ///< it keeps Raft's invariants, but the search for its past gave up, or it is too large for one
};

struct StartVerdict {
    Reachable reachable = Reachable::undecided;
    /// With `no`.
    Refusal refusal{};
    /// With `yes`, if there was a search: the terms that had a leader.
    std::vector<TermPlan> termPlans{};
    /// Unless `no`: the term for the servers without a currentTerm, and whether each lower one was ruled out.
    Term missingTerm = 0;
    bool isLowest = true;
};

/// Judges a start, in short pieces. Servers without a currentTerm all get the same one, as low as possible.
class Reachability {
public:
    /// A few seconds.
    static constexpr std::size_t kMostTries = 3'000'000;

    explicit Reachability(ClusterConfiguration start, Premises premises = {}, std::size_t mostTries = kMostTries);
    ~Reachability();

    /// False once the verdict stands.
    bool advance();
    [[nodiscard]] const StartVerdict& verdict() const { return verdict_; }
    /// How many choices of a leader with its voters it has tried.
    [[nodiscard]] std::size_t tries() const { return tries_; }

private:
    class Attempt;

    bool takeFirst(StartVerdict found);
    bool takeNext(StartVerdict found);
    bool tryTerm(Term term);

    ClusterConfiguration start_;
    Premises premises_;
    std::size_t mostTries_;
    std::size_t tries_ = 0;
    std::unique_ptr<Attempt> attempt_;
    /// The missing term of that attempt, and the range of those to try.
    Term term_ = kAnyTerm;
    Term lowest_ = 0;
    Term highest_ = 0;
    /// What the first attempt found, which left the missing terms open.
    StartVerdict open_;
    StartVerdict verdict_;
};

/// Judges a valid configuration as a Cluster starts it. Guests are judged by their steps, not here.
StartVerdict judgeStart(const ClusterConfiguration& start);

/// The quick part of `judgeStart`: whether the start has what the proofs of Raft's safety rely on.
bool keepsInvariants(const ClusterConfiguration& start);

/// A valid configuration with its missing terms chosen so that it can be reached, or why none will do. It is unchanged
/// if the last term of each log will do.
std::expected<ClusterConfiguration, Refusal> withChosenTerms(ClusterConfiguration start);

/// "Raft cannot reach this start:" and the reason, without a full stop.
Text unreachableText(const Refusal& refusal);

/// What to tell whoever opens a run with this start, without a full stop; empty if it can be reached.
Text warningAboutStart(const ClusterConfiguration& start);

} // namespace raft
