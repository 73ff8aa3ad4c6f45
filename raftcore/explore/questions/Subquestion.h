// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/Needs.h"

// One thing that an inquiry has to decide, and the searches that may decide it.

namespace raft::explore {

/// A search, before and after it has run.
struct Approach {
    Limits limits{};
    /// The servers that crash before it begins, with writes in progress.
    ServerSet crashing{};
    /// True if it needs no search to know that it finds nothing.
    bool isHopeless = false;
    Finding finding{};

    /// True if no run within its limits reaches the goal.
    [[nodiscard]] bool isClosed() const { return isHopeless || finding.ending == Ending::exhausted; }
};

struct Subquestion {
    Goal goal;
    ServerId server = 0;
    /// The answer, if it takes no search.
    std::optional<Claim> deduction{};
    /// From the one that assumes least to the one that assumes most.
    std::vector<Approach> approaches{};
    /// The run of the earliest approach that has found one, and that approach's position.
    std::optional<Needs> needs{};
    std::size_t foundBy = 0;
    /// A run of whole terms, in case the approaches do not quickly find a shorter one.
    Shared<Witness> byTerms{};

    /// How many of the approaches could still give a better answer.
    [[nodiscard]] std::size_t worthTrying() const { return needs ? foundBy : approaches.size(); }
};

/// The subquestions of a question, with all that the rules say about them. An error says what the cluster lacks.
Expected<std::vector<Subquestion>> subquestionsOf(const Cluster& cluster, const Background& background,
                                                  const FutureQuestion& question);

/// What is known of a subquestion. With `isOver`, no more will be.
Claim claimOf(const Subquestion& subquestion, const Cluster& cluster, bool isOver);

/// Who could win, from one subquestion and its claim for each server.
Claim summaryOf(const std::vector<Subquestion>& subquestions, const std::vector<Claim>& claims, const Cluster& cluster);

} // namespace raft::explore
