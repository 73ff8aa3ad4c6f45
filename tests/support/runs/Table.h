// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Defect.h"

#include <cstdint>
#include <optional>

// How soon random runs show what a classic mistake costs.

namespace tests {

/// How many runs, from this seed on and at most `most`, it takes until a defect breaks the promise that the catalogue
/// names (raftcore/check/DefectText.h); none if no run does, or if it breaks none.
std::optional<std::uint64_t> runsUntilBroken(raft::Defect defect, std::uint64_t seed, std::uint64_t most);

/// Prints a line for each defect that breaks a promise, and returns how many were not found.
std::uint64_t printTable(std::uint64_t seed, std::uint64_t most);

} // namespace tests
