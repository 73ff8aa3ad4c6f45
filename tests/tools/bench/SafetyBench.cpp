// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Safety.h"
#include "raftcore/story/Narrator.h"

#include <benchmark/benchmark.h>

// The cost of checking the five properties after every event, compared with the event itself.

namespace {

raft::ClusterConfiguration steadyLoad(std::size_t servers) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(servers, 7);
    configuration.load = 40;
    return configuration;
}

void step(benchmark::State& state) {
    raft::Cluster cluster(steadyLoad(static_cast<std::size_t>(state.range(0))));
    for (auto _ : state)
        benchmark::DoNotOptimize(cluster.step());
    state.SetItemsProcessed(state.iterations());
}
BENCHMARK(step)->Arg(3)->Arg(5)->Arg(25)->Iterations(1'000'000);

void stepAndCheck(benchmark::State& state) {
    raft::Cluster cluster(steadyLoad(static_cast<std::size_t>(state.range(0))));
    raft::Safety safety(cluster);
    for (auto _ : state)
        benchmark::DoNotOptimize(safety.observe(cluster, cluster.step()));
    state.SetItemsProcessed(state.iterations());
}
BENCHMARK(stepAndCheck)->Arg(3)->Arg(5)->Arg(25)->Iterations(1'000'000);

void stepCheckAndNarrate(benchmark::State& state) {
    raft::Cluster cluster(steadyLoad(static_cast<std::size_t>(state.range(0))));
    raft::Safety safety(cluster);
    raft::Narrator narrator(cluster);
    raft::Event event;
    std::vector<raft::StoryStep> steps;
    for (auto _ : state) {
        safety.observe(cluster, cluster.step(&event, raft::Extent::withoutChanges));
        narrator.observe(event, cluster, safety, steps);
        steps.clear();
    }
    state.SetItemsProcessed(state.iterations());
}
BENCHMARK(stepCheckAndNarrate)->Arg(5)->Iterations(1'000'000);
BENCHMARK(stepCheckAndNarrate)->Arg(5)->Iterations(10'000'000);

} // namespace
