// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"

#include <array>
#include <cstdint>
#include <string_view>

// What may happen in the runs that a search tries, and how often.

namespace raft::explore {

/// What a search limits.
enum class Allowance : std::uint8_t {
    elections, ///< election timeouts
    crashes,   ///< each with its restart
    /// Messages that a later one on their link overtakes: they are lost, or late. With 0, links are first in, first
    /// out.
    losses,
    duplicates,
    /// A server is cut off for a moment: all its messages in flight are lost or late, and do not count as losses.
    partitions,
    commands,
    heartbeats,
    reads,
    changes, ///< of the configuration, among the servers that exist
    snapshots,
    transfers,
    silences, ///< an election timeout passes on all clocks
};

inline constexpr std::size_t kAllowances = 12;
/// No limit.
inline constexpr std::uint8_t kAny = 255;
inline constexpr std::uint8_t kHighestLimit = 99;

struct AllowanceText {
    /// Its name in `--allow`.
    const char* name;
    /// Its label in a form, "1 crash", and its words after a higher number; templates of the context "text".
    const char* label;
    const char* one;
    const char* many;
};

const AllowanceText& textOf(Allowance allowance);

struct Limits {
    /// By Allowance; at most kHighestLimit, or kAny.
    std::array<std::uint8_t, kAllowances> most{0, 0, kAny};
    /// Whether servers that are stopped or paused at the start may come back, links heal, and full disks get room.
    bool repairs = true;
    bool operator==(const Limits&) const = default;

    std::uint8_t& operator[](Allowance allowance) { return most[static_cast<std::size_t>(allowance)]; }
    std::uint8_t operator[](Allowance allowance) const { return most[static_cast<std::size_t>(allowance)]; }
    /// Allows at least so many, as far as a limit can say that.
    void raise(Allowance allowance, std::uint64_t count);
};

/// Changes the limits that a list names: "elections=2,crashes=1,losses=any,repairs=0".
Expected<Limits> withAllowed(Limits limits, std::string_view list);

/// The limits as such a list, without those that are 0 both here and in `usual`.
std::string listOfLimits(const Limits& limits, const Limits& usual);

/// The limits as the argument of a Text: "2 elections, 1 crash and 1 command".
std::string wordsOf(const Limits& limits);

/// A count as the argument of a Text: "1,204,332".
std::string countOf(std::uint64_t count);

} // namespace raft::explore
