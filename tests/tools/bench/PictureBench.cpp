// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/PictureSurface.h"
#include "widgets/scene/panels/Logs.h"

#include <QPainter>

#include <benchmark/benchmark.h>

// The cost of a frame of the stage while a cluster runs: from the cluster to the pixels, on the raster engine.

namespace {

/// Logical time between two frames, in microseconds, at 60 frames a second and a speed of 1/50.
constexpr raft::Time kBetweenFrames = 333;

/// A cluster with a leader and about this many messages in flight. The leader sends heartbeats every 50 ms, so the
/// latency determines how many heartbeats and replies are in flight.
raft::Cluster busyCluster(std::size_t servers, std::size_t messages) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(servers, 7);
    const auto latency = static_cast<raft::Time>(messages * 25'000 / (servers - 1));
    configuration.timing.link.latency = {latency, latency};
    configuration.timing.electionTimeout = {10 * latency, 20 * latency};
    configuration.load = 10;
    raft::Cluster cluster(configuration);
    while (cluster.leader() == 0 || cluster.inFlight().size() < messages)
        cluster.step();
    return cluster;
}

/// A frame over such a cluster; the benchmark's arguments are its servers and its messages.
scene::Frame busyFrame(const benchmark::State& state) {
    const raft::Cluster cluster =
        busyCluster(static_cast<std::size_t>(state.range(0)), static_cast<std::size_t>(state.range(1)));
    return {cluster, cluster.now()};
}

void letTimePass(scene::Frame& frame) {
    frame.time += kBetweenFrames;
    while (frame.cluster.nextEventTime() <= frame.time)
        frame.cluster.step();
}

/// One frame of the stage: create the picture, compare it with the previous one, and paint the differences.
void stageFrame(benchmark::State& state) {
    const scene::Theme theme = scene::makeTheme(scene::ThemeKind::light);
    const scene::Words words;
    const scene::Size size{static_cast<double>(state.range(2)), static_cast<double>(state.range(3))};
    const scene::Canvas canvas{size, theme, raftarium::pictureMeasure(), words};
    scene::Frame frame = busyFrame(state);
    QImage screen(static_cast<int>(size.width), static_cast<int>(size.height), QImage::Format_RGB32);
    raftarium::PictureSurface surface;
    surface.show(scene::stage(frame, canvas), 1);
    for (auto _ : state) {
        state.PauseTiming();
        letTimePass(frame);
        state.ResumeTiming();
        const QRegion changed = surface.show(scene::stage(frame, canvas), 1);
        QPainter painter(&screen);
        painter.setClipRegion(changed);
        surface.paint(painter, changed);
    }
    state.counters["messages"] = static_cast<double>(frame.cluster.inFlight().size());
}
BENCHMARK(stageFrame)
    ->Args({5, 20, 1920, 1080})
    ->Args({25, 300, 1920, 1080})
    ->Args({101, 1000, 1920, 1080})
    ->Args({5, 20, 3840, 2160})
    ->Unit(benchmark::kMillisecond);

/// Only creates the picture of the stage, without painting.
void stagePicture(benchmark::State& state) {
    const scene::Theme theme = scene::makeTheme(scene::ThemeKind::light);
    const scene::Words words;
    const scene::InterMeasure measure;
    const scene::Canvas canvas{{1920, 1080}, theme, measure, words};
    const scene::Frame frame = busyFrame(state);
    for (auto _ : state)
        benchmark::DoNotOptimize(scene::stage(frame, canvas));
}
BENCHMARK(stagePicture)->Args({5, 20})->Args({25, 300})->Args({101, 1000})->Unit(benchmark::kMillisecond);

/// The end of logs with this many entries: creates the picture and paints all of it.
void logsFrame(benchmark::State& state) {
    const scene::Theme theme = scene::makeTheme(scene::ThemeKind::light);
    const scene::Words words;
    const scene::Canvas canvas{{1920, 200}, theme, raftarium::pictureMeasure(), words};
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(5, 7);
    for (raft::StartingServer& server : configuration.servers)
        server.log.assign(static_cast<std::size_t>(state.range(0)), raft::Entry{1, {}});
    const scene::Frame frame{raft::Cluster(configuration), 0};
    QImage screen(1920, 200, QImage::Format_RGB32);
    raftarium::PicturePainter pictures;
    double x = 0;
    for (auto _ : state) {
        const scene::Picture picture = scene::logs(frame, scene::logGeometry(frame, {x, 0}, canvas), canvas);
        QPainter painter(&screen);
        pictures.paint(painter, picture);
        x += 37;
    }
}
BENCHMARK(logsFrame)->Arg(100)->Arg(100'000)->Unit(benchmark::kMillisecond);

/// A frame in rows, against one of the ring with its table. The arguments are the servers, the entries, and 1 for rows.
void layoutFrame(benchmark::State& state) {
    const scene::Theme theme = scene::makeTheme(scene::ThemeKind::light);
    const scene::Words words;
    const scene::Canvas stage{{1410, 830}, theme, raftarium::pictureMeasure(), words};
    const scene::Canvas table{{480, 260}, theme, raftarium::pictureMeasure(), words};
    auto configuration = raft::ClusterConfiguration::ofSize(static_cast<std::size_t>(state.range(0)), 7);
    for (raft::StartingServer& server : configuration.servers)
        server.log.assign(static_cast<std::size_t>(state.range(1)), raft::Entry{1, {}});
    configuration.load = 10;
    scene::Frame frame{raft::Cluster(configuration)};
    frame.options.layout = static_cast<scene::Layout>(state.range(2));
    while (frame.cluster.committed().lastIndex() == 0)
        letTimePass(frame);
    QImage screen(1410, 830, QImage::Format_RGB32);
    std::array<raftarium::PictureSurface, 2> surfaces;
    const auto paint = [&screen](raftarium::PictureSurface& surface, scene::Picture picture) {
        const QRegion changed = surface.show(std::move(picture), 1);
        QPainter painter(&screen);
        painter.setClipRegion(changed);
        surface.paint(painter, changed);
    };
    for (auto _ : state) {
        state.PauseTiming();
        letTimePass(frame);
        state.ResumeTiming();
        paint(surfaces[0], scene::stage(frame, stage));
        if (!frame.options.hasRows())
            paint(surfaces[1], scene::logs(frame, scene::logGeometry(frame, {1e12, 0}, table), table));
    }
}
BENCHMARK(layoutFrame)->ArgsProduct({{5, 25}, {10, 100'000}, {0, 1}})->Iterations(1'500)->Unit(benchmark::kMillisecond);

} // namespace
