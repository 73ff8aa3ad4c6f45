// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <cstdlib>

// A test that repeats the same steps for many seeds, lessons or sizes tries only some of them, unless RAFTARIUM_FULL is
// set, as it is for the tests with the label `full`.

namespace tests {

inline bool isFullSize() { return std::getenv("RAFTARIUM_FULL") != nullptr; }

/// All of `runs` runs at full size, otherwise a tenth.
inline std::uint64_t runsHere(std::uint64_t runs) { return isFullSize() ? runs : (runs + 9) / 10; }

/// For two nested loops. At full size all pairs are tried, otherwise every `step`th diagonal, so each row and each
/// column still has its turn.
inline bool isPairTried(std::size_t row, std::size_t column, std::size_t step) {
    return isFullSize() || (row + column) % step == 0;
}

/// All items at full size, otherwise the first and every `step`th after it.
template <class List>
List someOf(const List& all, std::size_t step) {
    List some;
    std::size_t at = 0;
    for (const auto& each : all) {
        if (isFullSize() || at++ % step == 0)
            some.push_back(each);
    }
    return some;
}

} // namespace tests
