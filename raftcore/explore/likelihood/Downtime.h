// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/environment/Timing.h"

#include <optional>
#include <string_view>
#include <vector>

// The experiment of §9.3 and Figure 16: how long a cluster has no leader after a crash.

namespace raft::explore {

inline constexpr std::size_t kDowntimeTrials = 1000;
/// A trial is given up after this time.
inline constexpr Time kLongestDowntime = 10'000'000;

/// The paper says only that a round of messages took about 15 ms. By default, we give all of that to the network.
struct DowntimeSetup {
    TimeRange latency{7'000, 8'000};
    TimeRange diskWrite{};
};

/// The longest is `kNever` if a trial was given up, and then there is no mean.
struct DowntimeFigures {
    std::optional<Time> median{};
    std::optional<Time> mean{};
    std::optional<Time> longest{};
};

/// A curve of Figure 16, with the figures that the paper's text gives for it.
struct DowntimeCurve {
    TimeRange electionTimeout;
    DowntimeFigures paper{};
};

/// The curves of the top graph, "randomness", or of the bottom one, "length".
std::vector<DowntimeCurve> downtimeCurves(std::string_view graph);

/// One trial: the time from the crash to the next leader, or `kNever`.
Time downtime(const DowntimeSetup& setup, TimeRange electionTimeout, std::uint64_t seed);

/// The times are sorted, and there is at least one.
DowntimeFigures figuresOf(const std::vector<Time>& times);

} // namespace raft::explore
