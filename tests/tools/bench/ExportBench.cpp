// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/system/Files.h"
#include "widgets/export/Export.h"
#include "widgets/shipped/Shipped.h"

#include <QFileInfo>
#include <QTemporaryDir>

#include <benchmark/benchmark.h>
#include <sys/resource.h>

// Exports: a video compared with real time, a page of a long run, and the deck of a lecture.

namespace {

/// A scenario of five servers with this many events.
raft::Scenario runOf(raft::EventIndex events) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(5, 7);
    configuration.load.rate = 20;
    raft::Timeline timeline(configuration);
    timeline.seek(events);
    timeline.editor().setBookmark({raft::kMainBranch, events, "The end", {}, {}});
    return raft::recordingOf(timeline);
}

void write(benchmark::State& state, const raftarium::ExportSubject& run, const raftarium::ExportSettings& settings,
           const char* name) {
    const QTemporaryDir folder;
    for (auto _ : state) {
        const auto written =
            raftarium::exportTo(run, settings, folder.filePath(QLatin1String(name)), [](double) { return true; });
        if (!written)
            state.SkipWithError(written.error().message().c_str());
    }
    state.counters["fileMB"] = static_cast<double>(QFileInfo(folder.filePath(QLatin1String(name))).size()) / 1e6;
}

/// Ten seconds of the stage at 1080p and 60 frames per second; `realTime` is the seconds of video produced per second.
void video(benchmark::State& state) {
    constexpr double kSeconds = 10;
    raftarium::ExportSettings settings;
    settings.parts = scene::Parts{scene::Part::stage};
    settings.rate = 60;
    settings.captionPause = 0;
    settings.eventTakes = 0.1;
    settings.from = raftarium::ExportPlace{1'000, 0};
    settings.to = raftarium::ExportPlace{1'100, 0};
    write(state, runOf(2'000), settings, "video.mp4");
    state.counters["realTime"] = benchmark::Counter(kSeconds, benchmark::Counter::kIsIterationInvariantRate);
}
BENCHMARK(video)->Unit(benchmark::kSecond)->UseRealTime();

void page(benchmark::State& state) {
    write(state, runOf(static_cast<raft::EventIndex>(state.range(0))), {}, "page.html");
}
BENCHMARK(page)->Arg(10'000)->Arg(1'000'000)->Unit(benchmark::kMillisecond)->UseRealTime();

/// The lecture of 45 minutes, this many times over. The memory is the most since the program began, so run it by
/// itself.
void deck(benchmark::State& state) {
    raft::Lecture lecture = raftarium::shippedLecture(QStringLiteral("lecture-45"));
    const std::vector<raft::Example> once = lecture.examples;
    for (int i = 1; i < state.range(0); ++i)
        lecture.examples.insert(lecture.examples.end(), once.begin(), once.end());
    write(state, lecture, {}, "deck.pptx");
    for (const auto& [name, who] : {std::pair("ownMB", RUSAGE_SELF), {"ffmpegMB", RUSAGE_CHILDREN}}) {
        rusage usage{};
        getrusage(who, &usage);
        state.counters[name] = static_cast<double>(usage.ru_maxrss) / 1e3;
    }
}
BENCHMARK(deck)->Arg(1)->Arg(10)->Iterations(1)->Unit(benchmark::kSecond)->UseRealTime();

} // namespace
