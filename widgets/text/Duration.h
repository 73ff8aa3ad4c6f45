// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"

#include <optional>
#include <string_view>

/// Durations as the options of commands and exports write them.
namespace raftarium {

/// The accepted ways to write a duration.
inline constexpr const char* kDurationForms = "a number with a unit: us, ms, s, m or h, as in 500ms, 10s, 1.5h";

/// The longest duration that can be asked for: 10,000 hours of logical time, in microseconds.
inline constexpr raft::Time kLongestDuration = 36'000'000'000'000;

/// Parses a duration such as "10s" or "0.25ms" exactly, into microseconds from 0 to kLongestDuration. Nothing if the
/// text is not a duration, is too long, or needs fractions of a microsecond.
std::optional<raft::Time> parseDuration(std::string_view text);

} // namespace raftarium
