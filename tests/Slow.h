// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

// Sanitizer and unoptimised builds are about ten times slower. They find memory errors rather than rare random
// outcomes, so tests that try many runs use fewer there.

namespace tests {

#if defined(__has_feature)
constexpr bool kIsSanitized = __has_feature(address_sanitizer);
#else
constexpr bool kIsSanitized = false;
#endif
#if defined(__OPTIMIZE__)
constexpr bool kIsSlow = kIsSanitized;
#else
constexpr bool kIsSlow = true;
#endif

/// How many of `runs` runs a test tries in this build.
constexpr std::uint64_t runsHere(std::uint64_t runs) { return kIsSlow ? (runs + 9) / 10 : runs; }

} // namespace tests
