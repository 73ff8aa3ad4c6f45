// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/MainWindow.h"
#include "raftcore/check/DefectText.h"
#include "raftcore/explore/likelihood/Futures.h"
#include "raftcore/explore/search/BreadthFirstSearch.h"
#include "raftcore/explore/search/Confirmation.h"
#include "raftcore/explore/search/Disasters.h"
#include "raftcore/explore/search/Search.h"
#include "widgets/explore/StepPictures.h"
#include "widgets/jobs/ThreadTeam.h"
#include "widgets/views/reasons/BreakPanel.h"

#include <QCoreApplication>
#include <QPushButton>

#include <benchmark/benchmark.h>

#include "raftcore/exercises/Drafts.h"
#include "raftcore/exercises/Worksheet.h"
#include "raftcore/explore/questions/Inquiry.h"
#include <chrono>

// How fast a search is, how much it keeps, and how long the user waits for it.

namespace {

namespace explore = raft::explore;

explore::Search searchFor(raft::Defect defect) {
    const explore::Setup setup = explore::setupFor(raft::Defects(defect));
    return *explore::Search::begin({raft::Cluster(setup.cluster)}, explore::goal::Broken{}, setup.limits);
}

/// New states per second with all checks on, by the number of threads. `bytes` is the memory for each; in a search
/// of less than a million, the tables of the threads add some more.
void newStates(benchmark::State& state) {
    constexpr std::uint64_t kStates = 5'000'000;
    const explore::World world = *explore::worldOf({raft::Cluster(3, 1)}, explore::goal::Broken{},
                                                   *explore::withAllowed({}, "elections=3,crashes=1,commands=2"));
    raftarium::ThreadTeam team(static_cast<std::size_t>(state.range(0)));
    for (auto _ : state) {
        explore::BreadthFirstSearch layers(world);
        while (layers.states() < kStates)
            layers.advance(4096, team.workers(), kStates, explore::Bounds().memory);
        const auto states = static_cast<double>(layers.states());
        state.counters["situations"] = {states, benchmark::Counter::kIsIterationInvariantRate};
        state.counters["bytes"] = static_cast<double>(layers.bytes()) / states;
    }
}
BENCHMARK(newStates)->Arg(1)->Arg(2)->UseRealTime()->Unit(benchmark::kMillisecond);

/// The search for Figure 8. `longestPiece` is the longest that Stop would have taken, in milliseconds.
void figure8(benchmark::State& state) {
    using Clock = std::chrono::steady_clock;
    std::chrono::duration<double, std::milli> longest{};
    for (auto _ : state) {
        explore::Search search = searchFor(raft::Defect::commitOldTerms);
        auto last = Clock::now();
        raftarium::runTask(search, [&] {
            const auto began = std::exchange(last, Clock::now());
            longest = std::max<decltype(longest)>(longest, last - began);
            return true;
        });
    }
    state.counters["longestPiece"] = longest.count();
}
BENCHMARK(figure8)->UseRealTime()->Unit(benchmark::kMillisecond);

/// From the click on “Find the shortest disaster” for voteAgain to the painted storyboard, in a new window.
void clickToDisaster(benchmark::State& state) {
    for (auto _ : state) {
        state.PauseTiming();
        raftarium::Workspace workspace(raft::ClusterConfiguration::ofSize(5, 7));
        auto window = std::make_unique<raftarium::MainWindow>(workspace);
        window->resize(1440, 900);
        window->show();
        window->panels().showPart(QStringLiteral("breakPanel"));
        window->panels().toggleBig(window->panels().panel(QStringLiteral("breakPanel")));
        window->findChild<raftarium::BreakPanel*>()->choose(static_cast<std::size_t>(raft::Defect::voteAgain));
        QCoreApplication::processEvents();
        window->repaint();
        state.ResumeTiming();
        window->findChild<QPushButton*>(QStringLiteral("findDisaster"))->click();
        auto* pictures = window->findChild<raftarium::StepPictures*>();
        while (pictures->sceneCount() == 0)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QCoreApplication::sendPostedEvents();
        pictures->viewport()->repaint();
        state.PauseTiming();
        window.reset();
        state.ResumeTiming();
    }
}
BENCHMARK(clickToDisaster)->UseRealTime()->Iterations(10)->Unit(benchmark::kMillisecond);

/// 1,000 futures of five servers under load, after their leader has stopped.
void thousandFutures(benchmark::State& state) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(5, 7);
    configuration.load = 20;
    raft::Cluster cluster(configuration);
    while (cluster.now() < 1'000'000)
        cluster.step();
    for (auto _ : state) {
        auto futures =
            explore::Futures::begin(cluster, {explore::Incident::leaderStops}, explore::latestUncommitted(cluster));
        raftarium::runTask(*futures, [] { return true; });
    }
}
BENCHMARK(thousandFutures)->UseRealTime()->Unit(benchmark::kMillisecond);

/// Of each kind, at level 3.
void thousandExercises(benchmark::State& state) {
    const auto kind = static_cast<raft::exercises::Kind>(state.range(0));
    for ([[maybe_unused]] auto each : state)
        benchmark::DoNotOptimize(
            raft::exercises::worksheetOf({.kinds = {kind}, .level = 3, .count = 1'000, .edition = 2}));
}
BENCHMARK(thousandExercises)->DenseRange(0, 4)->Unit(benchmark::kMillisecond);

/// The slowest of all questions about the entries of 40 random tables, with 7 servers and up to 13 indexes.
void slowestEntryQuestion(benchmark::State& state) {
    for ([[maybe_unused]] auto each : state) {
        raft::Generator random(1);
        std::chrono::duration<double> slowest{};
        for (int table = 0; table < 40; ++table) {
            const raft::Cluster cluster(raft::exercises::randomHistory(random, 7, 5).start());
            for (const explore::FutureQuestion& question : explore::questionsAboutEntries(cluster, 100)) {
                const auto begin = std::chrono::steady_clock::now();
                explore::Inquiry(cluster, {}, question).finish();
                slowest = std::max<std::chrono::duration<double>>(slowest, std::chrono::steady_clock::now() - begin);
            }
        }
        state.SetIterationTime(slowest.count());
    }
}
BENCHMARK(slowestEntryQuestion)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

} // namespace
