// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/Duration.h"

#include <array>

// Parses durations to integers, without rounding.

namespace raftarium {

namespace {

struct Unit {
    std::string_view name;
    raft::Time microseconds;
};

/// Longer names come first, so that "ms" is not read as "m" or "s".
constexpr std::array<Unit, 5> kUnits{
    {{"us", 1}, {"ms", 1'000}, {"s", 1'000'000}, {"m", 60'000'000}, {"h", 3'600'000'000}}};

/// `digits` times `unit`. Nothing if `digits` is not a number, or the result is too long or not a whole number of
/// microseconds.
std::optional<raft::Time> scaled(std::string_view digits, raft::Time unit) {
    raft::Time total = 0;
    raft::Time weight = unit;
    bool afterPoint = false;
    bool any = false;
    for (const char c : digits) {
        if (c == '.' && any && !afterPoint) {
            afterPoint = true;
            any = false;
            continue;
        }
        if (c < '0' || c > '9')
            return {};
        any = true;
        const raft::Time digit = c - '0';
        if (!afterPoint) {
            total = total * 10 + digit * unit;
        } else {
            if (digit != 0 && (weight == 0 || weight % 10 != 0))
                return {};
            weight /= 10;
            total += digit * weight;
        }
        if (total > kLongestDuration)
            return {};
    }
    return any ? std::optional(total) : std::nullopt;
}

} // namespace

std::optional<raft::Time> parseDuration(std::string_view text) {
    for (const Unit& unit : kUnits) {
        if (text.ends_with(unit.name))
            return scaled(text.substr(0, text.size() - unit.name.size()), unit.microseconds);
    }
    return {};
}

} // namespace raftarium
