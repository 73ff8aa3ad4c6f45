// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/jobs/ThreadTeam.h"
#include "raftcore/system/SystemLimits.h"
#include "widgets/text/Languages.h"

#include <QThread>

#include <algorithm>
#include <chrono>
#include <system_error>

// Hands jobs to waiting threads, and sizes the pieces of a task by the time that they take.

namespace raftarium {

std::size_t usableThreads(std::size_t wanted) {
    // Its stack and its arena of malloc, four times over: the work needs the rest.
    constexpr std::uint64_t kSpacePerThread = 4 * (std::uint64_t{8 + 64} << 20);
    const raft::SystemLimits limits = raft::systemLimits();
    if (wanted == 0)
        wanted = std::min(static_cast<std::uint64_t>(QThread::idealThreadCount()), limits.processors);
    return std::clamp<std::uint64_t>(wanted, 1, 1 + limits.addressSpace / kSpacePerThread);
}

raft::explore::Bounds withinMemory(raft::explore::Bounds bounds) {
    bounds.memory = std::min(bounds.memory, raft::systemLimits().memory / 2);
    return bounds;
}

ThreadTeam::ThreadTeam(std::size_t count) {
    const std::size_t usable = usableThreads(count);
    try {
        for (std::size_t number = 1; number < usable; ++number)
            threads_.emplace_back([this, number, language = Language::ofThisThread()] {
                const LanguageScope scope(language);
                serve(number);
            });
    } catch (const std::system_error&) {
        // No result depends on the number of threads.
    }
}

ThreadTeam::~ThreadTeam() {
    {
        const std::lock_guard lock(mutex_);
        isOver_ = true;
    }
    changed_.notify_all();
    for (std::thread& thread : threads_)
        thread.join();
}

raft::explore::Workers ThreadTeam::workers() {
    return {threads_.size() + 1, [this](const std::function<void(std::size_t)>& job) { runAll(job); }};
}

void ThreadTeam::runAll(const std::function<void(std::size_t)>& job) {
    std::unique_lock lock(mutex_);
    job_ = &job;
    ++round_;
    busy_ = threads_.size();
    lock.unlock();
    changed_.notify_all();
    job(0);
    lock.lock();
    changed_.wait(lock, [this] { return busy_ == 0; });
}

void ThreadTeam::serve(std::size_t number) {
    std::unique_lock lock(mutex_);
    for (std::uint64_t done = 0;; ++done) {
        changed_.wait(lock, [&] { return isOver_ || round_ > done; });
        if (isOver_)
            return;
        lock.unlock();
        (*job_)(number);
        lock.lock();
        if (--busy_ == 0)
            changed_.notify_all();
    }
}

bool runTask(raft::explore::Task& task, const std::function<bool()>& goOn, std::size_t threads) {
    using Clock = std::chrono::steady_clock;
    constexpr std::chrono::microseconds kPiece{10'000};
    constexpr std::size_t kMostEffort = 8192;
    ThreadTeam team(threads);
    const raft::explore::Workers workers = team.workers();
    for (std::size_t effort = 4; goOn();) {
        const auto began = Clock::now();
        if (!task.advance(effort, workers))
            return true;
        const auto took = Clock::now() - began;
        // A piece may be quick only because it had little left to do, so the effort grows slowly, and falls at once.
        if (took < kPiece)
            effort = std::min(effort + effort / 8 + 1, kMostEffort);
        else
            effort = std::max<std::size_t>(1, effort * 100 / static_cast<std::size_t>(took * 100 / kPiece));
    }
    return false;
}

} // namespace raftarium
