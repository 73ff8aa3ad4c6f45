// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Exercise.h"

// Exercises for a class.

namespace raft::exercises {

inline constexpr std::size_t kMostExercises = 10'000;
/// They are named A to Z.
inline constexpr std::size_t kMostVariants = 26;

struct WorksheetOrder {
    /// Nothing for all kinds in turn.
    std::optional<Kind> kind{};
    std::size_t level = 2;
    std::size_t count = 10;
    std::uint64_t seed = 1;
    std::size_t variants = 1;
};

/// The exercises of each variant.
using Worksheet = std::vector<std::vector<Exercise>>;

/// All variants have the same kinds, level and patterns, with different logs and in a different order. An exercise
/// comes twice in a variant only if several tries give no new one.
Worksheet worksheetOf(const WorksheetOrder& order);

} // namespace raft::exercises
