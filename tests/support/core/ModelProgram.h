// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/Script.h"
#include "raftcore/protocol/Defect.h"

#include "raftcore/live/trials/Trial.h"
#include <map>

// Our own server as a stand-in for a user's process.

namespace raft {

/// A program without processes, which can make any of our mistakes. Not thread-safe.
class ModelProgram final : public LiveProgram {
public:
    explicit ModelProgram(Defects defects = {}) : defects_(defects) {}

    [[nodiscard]] LiveTraits traits() const override { return {0, part::kAll, true, true}; }
    [[nodiscard]] std::unique_ptr<LiveServer> start() const override;
    [[nodiscard]] std::optional<LiveMessage> madeUp(const Message& message) const override;

    /// If set, each process draws different timeouts, whatever the seed.
    bool ignoresSeed = false;
    /// How many processes were started.
    mutable std::uint64_t starts = 0;

private:
    class Process;

    Defects defects_;
    /// By their hashes, which stand for them in inputs and outputs.
    mutable std::map<std::string, Message> messages_;
    mutable std::map<std::string, PersistentState> disks_;
};

/// Leaves texts in English.
inline std::string inEnglish(const std::string& words) { return words; }

/// Plays one of our own situations.
Trial tryOwnSituation(const TrialSetting& setting, const std::string& name);
inline Trial tryBasics(const TrialSetting& setting) { return tryOwnSituation(setting, "basics"); }
/// Plays a scenario without snapshots.
Trial tryScenario(const TrialSetting& setting, const std::string& name, const Scenario& scenario);

/// A run of a program, and what tests do to it.
struct LiveBench {
    explicit LiveBench(const std::shared_ptr<const LiveProgram>& program,
                       const ClusterConfiguration& cluster = ClusterConfiguration::ofSize(5, 7))
        : live(std::make_shared<LiveRun>(program, inEnglish))
        , timeline(LiveRun::timelineOf(live, liveCluster(cluster, live->traits()))) {}

    [[nodiscard]] const Cluster& now() const { return timeline.present(); }
    /// Lets time pass as the window does, which looks ahead to the next event.
    void pass(Time time);
    bool act(const Action& action) { return take(timeline, *live, action); }
    /// Takes this many possible actions of all kinds, at random moments.
    void actAtRandom(std::uint64_t seed, int actions);
    /// All remarks on the current branch.
    [[nodiscard]] std::string remarks() const;

    std::shared_ptr<LiveRun> live;
    Timeline timeline;
};

} // namespace raft
