// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "raftcore/values/Hash.h"
#include "raftcore/values/Text.h"

#include <cstdint>
#include <string>

// A server's own clock, which drives its timers and leases. It can be fast or slow, and can jump.

namespace raft {

/// The speed of a clock that keeps logical time, in millionths.
inline constexpr std::uint32_t kTrueSpeed = 1'000'000;
/// The slowest and fastest clocks: 1/100 and 100 times the speed of logical time.
inline constexpr std::uint32_t kSlowestClock = kTrueSpeed / 100;
inline constexpr std::uint32_t kFastestClock = kTrueSpeed * 100;

/// A speed for display: "1", "0.5", "1.000001"; an `asFigure`.
inline std::string speedText(std::uint32_t speed) { return asFigure(decimalText(speed, kTrueSpeed)); }

/// Maps logical time to what a server's clock shows.
class LocalClock {
public:
    /// Its speed, in millionths of logical time.
    [[nodiscard]] std::uint32_t speed() const { return speed_; }
    /// The sum of its jumps since its speed was last set. Only pictures need that, so it is no part of the hash.
    [[nodiscard]] Time jumped() const { return jumped_; }
    /// What it shows at a logical time, in microseconds; `time` is not before the last `set`.
    [[nodiscard]] Time at(Time time) const { return shown_ + scaled(time - since_, speed_, kTrueSpeed); }
    /// How much logical time passes while the clock advances by `local` microseconds, rounded up: a timer never runs
    /// out early.
    [[nodiscard]] Time lasting(Time local) const {
        return speed_ == kTrueSpeed ? local : scaled(local, kTrueSpeed, speed_) + (local > 0 ? 1 : 0);
    }

    /// From `time` on, runs at `speed` (kSlowestClock to kFastestClock), after a jump by `jump` microseconds, possibly
    /// to below 0.
    void set(Time time, std::uint32_t speed, Time jump) {
        shown_ = at(time) + jump;
        since_ = time;
        speed_ = speed;
        jumped_ = jump == 0 ? 0 : jumped_ + jump;
    }

    bool operator==(const LocalClock&) const = default;
    [[nodiscard]] std::uint64_t hash() const { return Hasher().add(speed_).add(shown_).add(since_).value(); }

private:
    /// value × factor / divisor, rounded down, without overflow.
    static Time scaled(Time value, std::uint32_t factor, std::uint32_t divisor) {
        if (factor == divisor)
            return value;
        return value / divisor * factor + value % divisor * factor / divisor;
    }

    std::uint32_t speed_ = kTrueSpeed;
    Time shown_ = 0;
    Time since_ = 0;
    Time jumped_ = 0;
};

} // namespace raft
