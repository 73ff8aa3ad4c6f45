// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/Trial.h"

#include <QByteArray>
#include <QStringList>

#include <atomic>
#include <chrono>
#include <mutex>
#include <thread>

/// "Test it".
namespace raftarium {

/// What a test has found so far.
struct TestResults {
    /// The situations that are done, played or not, in the order of their names; then weather that has failed.
    std::vector<raft::Trial> trials{};
    /// How many situations there are, and how long they took; nothing while some are not done.
    std::size_t situations = 0;
    std::optional<double> seconds{};
    /// How many seeds of random weather have been played.
    std::uint64_t seeds = 0;
    bool isOver = false;

    [[nodiscard]] std::size_t played() const;
    /// The trials that have failed. For each rule, the one that shows it best comes before all repetitions.
    [[nodiscard]] std::vector<const raft::Trial*> failed() const;
    /// The results for programs, as docs/your-own-raft.md has them.
    [[nodiscard]] QByteArray json() const;
    [[nodiscard]] QByteArray junit() const;
};

/// Plays all situations with a program, on all processors, and then random weather. Destroying it stops that.
class TestJob {
public:
    using Duration = std::chrono::duration<double>;

    /// The weather ends after `weather`, or when a seed has failed and is shortened; with zero, there is none.
    TestJob(std::shared_ptr<const raft::LiveProgram> program, Duration weather);
    ~TestJob();
    TestJob(const TestJob&) = delete;
    TestJob& operator=(const TestJob&) = delete;

    [[nodiscard]] TestResults results() const;
    /// Ends it soon.
    void stop() { isStopped_ = true; }
    /// Returns when it is over.
    void wait();

private:
    using Clock = std::chrono::steady_clock;

    void run();
    void playSituations(const QStringList& names);
    void playWeather();
    void add(raft::Trial trial);
    [[nodiscard]] raft::TrialSetting setting() const;

    std::shared_ptr<const raft::LiveProgram> program_;
    Duration weather_;
    std::atomic<bool> isStopped_ = false;
    mutable std::mutex mutex_;
    TestResults results_;
    /// Last, since it uses all the others.
    std::thread thread_;
};

} // namespace raftarium
