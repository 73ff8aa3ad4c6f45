// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Requirement.h"

// Each warning compares two of the times.

namespace raft {

/// The factor that "≪" stands for.
static constexpr Time kMuchMore = 3;
static constexpr Time kPerMinute = 60'000'000;
/// At this loss rate or above, followers miss several heartbeats in a row.
static constexpr std::uint32_t kMuchLoss = kCertain / 10 * 3;

static Time longestSilence(const Timing& timing) {
    return timing.heartbeat + timing.link.latency.high - timing.link.latency.low;
}

bool areHeartbeatsTooRare(const Timing& timing) {
    return timing.heartbeats == TimerMode::automatic && longestSilence(timing) >= timing.electionTimeout.low;
}

TimingRequirement timingRequirement(const Cluster& cluster) {
    const Timing& timing = cluster.timing();
    const Weather& weather = cluster.weather();
    TimingRequirement found;
    found.broadcast =
        timing.link.latency.low + timing.link.latency.high + (timing.diskWrite.low + timing.diskWrite.high) / 2;
    found.electionTimeout = timing.electionTimeout;
    const std::uint32_t failures = weather.crashes + weather.pauses;
    if (failures > 0)
        found.betweenFailures = kPerMinute * static_cast<Time>(cluster.hosts().size()) / failures;
    const auto warn = [&found](const char* text, const std::vector<std::string>& values) {
        found.warnings.push_back({text, values});
    };
    const TimeRange& timeout = timing.electionTimeout;
    if (timing.electionTimers == TimerMode::manual)
        warn(QT_TRANSLATE_NOOP("text", "Election timers are manual: no server campaigns by itself."), {});
    if (timing.heartbeats == TimerMode::manual && timing.electionTimers == TimerMode::automatic)
        warn(QT_TRANSLATE_NOOP("text", "Heartbeats are manual: followers hear nothing, and depose every leader."), {});
    if (areHeartbeatsTooRare(timing))
        warn(QT_TRANSLATE_NOOP("text", "Up to %1 ms pass between two heartbeats, but a follower may wait only %2 ms: "
                                       "working leaders are deposed."),
             {milliseconds(longestSilence(timing)), milliseconds(timeout.low)});
    const bool hasElectionTimers = timing.electionTimers == TimerMode::automatic;
    if (hasElectionTimers && found.broadcast * kMuchMore > timeout.low)
        warn(QT_TRANSLATE_NOOP("text", "An answer takes about %1 ms, and the next server campaigns after %2 ms: "
                                       "elections get in each other's way."),
             {milliseconds(found.broadcast), milliseconds(timeout.low)});
    if (hasElectionTimers && timeout.high - timeout.low < timing.link.latency.high && cluster.hosts().size() > 1)
        warn(QT_TRANSLATE_NOOP("text", "All timeouts are within %1 ms, less than a message takes: servers campaign "
                                       "together and split the vote."),
             {milliseconds(timeout.high - timeout.low)});
    if (timing.link.loss >= kMuchLoss)
        warn(QT_TRANSLATE_NOOP("text", "%1 % of all messages are lost: followers miss several heartbeats in a row."),
             {asFigure(decimalText(timing.link.loss, 10'000))});
    if (found.betweenFailures && *found.betweenFailures < kMuchMore * timeout.high)
        warn(QT_TRANSLATE_NOOP("text",
                               "Each server fails every %1 ms on average: leaders fail soon after they are elected."),
             {milliseconds(*found.betweenFailures)});
    return found;
}

} // namespace raft
