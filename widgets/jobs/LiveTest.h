// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/trials/Trial.h"

#include <QByteArray>
#include <QStringList>

#include "widgets/jobs/TestResults.h"
#include <atomic>
#include <chrono>
#include <mutex>

/// "Test it".
namespace raftarium {

/// Plays all situations against a program, on all CPUs, and then random faults.
class LiveTest {
public:
    using Duration = std::chrono::duration<double>;
    using Listener = std::function<void(const TestResults& soFar)>;

    /// Both functions are called from several threads; `listener` at most a few times per second, and it can be empty.
    LiveTest(std::shared_ptr<const raft::LiveProgram> program, std::function<bool()> keepRunning,
             Listener listener = {});

    /// Random faults run for `faults`, or until a seed has failed and been shrunk; zero skips them. Without a part, all
    /// are played.
    TestResults run(Duration faults, std::optional<raft::LabPart> only = {});
    /// Plays one situation, and keeps its run. Only "weather-" and a seed needs a part, without which it gets the last
    /// one that applies. An error lists the names.
    raft::Expected<TestResults> repeat(const std::string& name, std::optional<raft::LabPart> part = {});

private:
    using Clock = std::chrono::steady_clock;

    bool playPart(const std::vector<raft::LabSituation>& situations, raft::Text& whyNot);
    void leaveOut(raft::LabSituation situation, const raft::Text& why);
    raft::Trial playSituation(const raft::LabSituation& situation, raft::TrialSetting own);
    void playRandomFaults(Duration faults, raft::LabPart part);
    void add(raft::Trial trial);
    [[nodiscard]] raft::TrialSetting setting();
    bool keepRunning();

    std::shared_ptr<const raft::LiveProgram> program_;
    std::function<bool()> keepRunning_;
    Listener listener_;
    /// How many situations have run out of time, or waited for a server that hung.
    std::atomic<std::size_t> slow_ = 0;
    std::mutex mutex_;
    TestResults results_;
    Clock::time_point nextReport_;
};

} // namespace raftarium
