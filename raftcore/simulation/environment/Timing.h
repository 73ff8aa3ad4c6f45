// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "raftcore/values/Error.h"

#include <cstdint>

// How long things take in a cluster, and how often the network fails.

namespace raft {

/// A range of durations; values are drawn uniformly from it, both ends included. Invariant: 0 ≤ low ≤ high.
struct TimeRange {
    Time low = 0;
    Time high = 0;
    bool operator==(const TimeRange&) const = default;
};

/// For an argument of a text: "10–20", or "10" if both ends are equal.
std::string millisecondsOf(const TimeRange& range);

/// What makes a timer run out.
enum class TimerMode : std::uint8_t {
    automatic, ///< logical time
    manual,    ///< only an action
};

/// The longest duration that can be set: one hour, in microseconds.
inline constexpr Time kMaximumStretch = 3'600'000'000;
/// Certainty: probabilities are in millionths.
inline constexpr std::uint32_t kCertain = 1'000'000;

/// How a link treats messages.
struct LinkTiming {
    /// One-way latency, in microseconds; the paper's broadcast time is a few milliseconds (§5.6).
    TimeRange latency{5'000, 15'000};
    /// How many messages in a million are lost at random.
    std::uint32_t loss = 0;
    /// How many messages in a million arrive twice.
    std::uint32_t duplication = 0;
    bool operator==(const LinkTiming&) const = default;
};

/// All times of a cluster, in microseconds.
struct Timing {
    /// The range of election timeouts (§5.2, §9.3).
    TimeRange electionTimeout{150'000, 300'000};
    /// The time between a leader's heartbeats; at least 1.
    Time heartbeat = 50'000;
    /// The timing of every link that has none of its own.
    LinkTiming link;
    /// How long a disk write takes; 0 means that it is durable at once.
    TimeRange diskWrite{0, 0};
    TimerMode electionTimers = TimerMode::automatic;
    TimerMode heartbeats = TimerMode::automatic;
    bool operator==(const Timing&) const = default;
};

/// Calls `visit(name, time, change)` for each time of a link: its name in files, the time in `link`, and its change in
/// `set`.
template <typename Link, typename Set, typename Visit>
void forEachLinkTime(Link& link, Set& set, const Visit& visit) {
    visit("latency", link.latency, set.latency);
    visit("lossPerMillion", link.loss, set.loss);
    visit("duplicationPerMillion", link.duplication, set.duplication);
}

/// The same for each time of a cluster.
template <typename Times, typename Set, typename Visit>
void forEachTime(Times& timing, Set& set, const Visit& visit) {
    visit("electionTimeout", timing.electionTimeout, set.electionTimeout);
    visit("heartbeat", timing.heartbeat, set.heartbeat);
    forEachLinkTime(timing.link, set, visit);
    visit("diskWrite", timing.diskWrite, set.diskWrite);
    visit("electionTimers", timing.electionTimers, set.electionTimers);
    visit("heartbeats", timing.heartbeats, set.heartbeats);
}

/// How much longer a write takes on a slow disk, in microseconds.
inline constexpr TimeRange kSlowDisk{50'000, 100'000};

/// Nothing when all values are allowed; otherwise an error that names the first invalid field and its range.
Expected<void> validate(const Timing& timing);
/// The same for one link.
Expected<void> validate(const LinkTiming& link);

} // namespace raft
