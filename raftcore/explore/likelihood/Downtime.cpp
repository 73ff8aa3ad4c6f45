// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/likelihood/Downtime.h"

#include "raftcore/simulation/Cluster.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"

#include <numeric>

namespace raft::explore {

std::vector<DowntimeCurve> downtimeCurves(std::string_view graph) {
    if (graph == "randomness")
        return {{{150'000, 150'000}, {.median = kNever}},   {{150'000, 151'000}},
                {{150'000, 155'000}, {.median = 287'000}},  {{150'000, 175'000}},
                {{150'000, 200'000}, {.longest = 513'000}}, {{150'000, 300'000}}};
    return {{{12'000, 24'000}, {.mean = 35'000, .longest = 152'000}},
            {{25'000, 50'000}},
            {{50'000, 100'000}},
            {{100'000, 200'000}},
            {{150'000, 300'000}}};
}

/// Five servers, of which S1 leads. The paper says that their logs differed in length, but not how. Here all do, so
/// that only S2 and S3 can win.
static Cluster downtimeCluster(const DowntimeSetup& setup, TimeRange electionTimeout, std::uint64_t seed) {
    constexpr std::size_t kServers = 5;
    ClusterConfiguration start = ClusterConfiguration::ofSize(kServers, seed);
    for (StartingServer& server : start.servers)
        server.log.assign(kServers + 1 - server.id, Entry{1});
    start.leader = 1;
    start.timing.electionTimeout = electionTimeout;
    start.timing.heartbeat = electionTimeout.low / 2;
    start.timing.link.latency = setup.latency;
    start.timing.diskWrite = setup.diskWrite;
    return Cluster(std::move(start));
}

Time downtime(const DowntimeSetup& setup, TimeRange electionTimeout, std::uint64_t seed) {
    Cluster cluster = downtimeCluster(setup, electionTimeout, seed);
    const auto act = [&cluster](const Action& action) {
        const bool isDone = cluster.act(action).has_value();
        RAFT_ASSERT(isDone);
    };
    // With the replies, the leader would repair the logs before it crashes.
    act(action::Block{{MessageKind::appendEntriesReply}});
    // One heartbeat restarts all timers together, which makes split votes likely.
    act(action::Heartbeat{1});
    const Time crash = Generator(~seed).between(0, cluster.timing().heartbeat - 1);
    while (cluster.nextEventTime() <= crash)
        cluster.step();
    cluster.advanceTo(crash);
    act(action::Stop{1});
    while (cluster.nextEventTime() <= crash + kLongestDowntime) {
        if ((cluster.step().marks & mark::kLeader) != 0)
            return cluster.now() - crash;
    }
    return kNever;
}

DowntimeFigures figuresOf(const std::vector<Time>& times) {
    DowntimeFigures figures{times[times.size() / 2], {}, times.back()};
    if (times.back() != kNever)
        figures.mean = std::accumulate(times.begin(), times.end(), Time{0}) / static_cast<Time>(times.size());
    return figures;
}

} // namespace raft::explore
