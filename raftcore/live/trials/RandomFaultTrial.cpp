// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/trials/TrialRunner.h"
#include "raftcore/simulation/actions/Actions.h"

#include <algorithm>

// Draws random actions during a run, and shrinks them to the fewest that still fail.

namespace raft {

namespace {

constexpr Time kStorm = 8'000'000;
/// The shortest and the longest time between two actions.
constexpr TimeRange kGap{2'000, 300'000};

class Storm {
public:
    Storm(const TrialSetting& setting, std::uint64_t seed, LabPart part)
        : setting_(setting)
        , part_(part)
        , cluster_(ClusterConfiguration::ofSize(seed % 2 == 0 ? 5 : 3, seed))
        , generator_(seed) {
        constexpr std::uint32_t kLoss = kCertain / 10;
        if (part == LabPart::snapshots)
            cluster_.surroundings.snapshotEvery = static_cast<std::uint32_t>(1 + seed % 5);
        // A slow service also calls Snapshot late.
        if (seed % 3 == 0 || (part == LabPart::snapshots && seed % 3 == 2))
            cluster_.surroundings.applyPause = kSlowService / 3;
        if (seed % 4 >= 2)
            cluster_.timing.link = {{5'000, 30'000}, kLoss};
    }

    Trial run(bool shrinks) {
        TrialRunner runner(setting_, cluster_, part_);
        std::vector<TimedAction> taken;
        for (Time time = 0; time < kStorm && runner.goesOn();) {
            // Bugs hide where events come in quick succession.
            time += generator_.between(kGap.low, generator_.below(2) == 0 ? kGap.high / 10 : kGap.high);
            runner.waitUntil(time);
            if (Action action = draw(runner.now()); belongs(action) && runner.act(action))
                taken.push_back({time, std::move(action)});
        }
        Trial trial = finish(runner);
        if (shrinks && trial.failure && !runner.traits().isRealTime)
            shorten(taken, trial);
        return trial;
    }

private:
    [[nodiscard]] bool belongs(const Action& action) const {
        return part_ >= (action.is<action::Stop>()     ? LabPart::persistence
                         : action.is<action::Submit>() ? LabPart::log
                                                       : LabPart::elections);
    }

    Action draw(const Cluster& cluster) {
        const auto servers = static_cast<ServerId>(cluster.hosts().size());
        const auto any = [&] { return static_cast<ServerId>(1 + generator_.below(servers)); };
        const ServerId one = any();
        const ServerId leader = cluster.leader() == 0 ? one : cluster.leader();
        const action::MessageChoice toOne{0, {}, 0, one};
        constexpr Time kLongestDelay = 1'500'000;
        std::vector<Action> choices{action::Stop{one},
                                    action::Stop{leader},
                                    action::Partition{{{leader}}},
                                    action::Partition{{{one, any()}}},
                                    action::Cut{leader, one, generator_.below(2) == 0},
                                    action::Timeout{one},
                                    action::Timeout{any()},
                                    action::Drop{toOne},
                                    action::Duplicate{toOne}};
        choices.insert(choices.end(), 3, action::Delay{toOne, generator_.between(kGap.low, kLongestDelay)});
        choices.insert(choices.end(), 2, action::HealAll());
        if (part_ == LabPart::snapshots)
            choices.emplace_back(action::TakeSnapshot{one});
        for (const Host& host : cluster.hosts()) {
            if (host.stopped)
                choices.insert(choices.end(), 3, action::Restart{host.id()});
            else if (host.server.state().role == Role::leader)
                choices.insert(choices.end(), 6,
                               action::Submit{{CommandKind::set, "x", number(++commands_), {}}, host.id()});
        }
        return choices[static_cast<std::size_t>(generator_.below(choices.size()))];
    }

    Trial finish(TrialRunner& runner) const {
        runner.conclude();
        const Text title{QT_TRANSLATE_NOOP("text", "Random faults, seed %1"), {number(cluster_.seed)}};
        Trial trial = runner.finish();
        trial.name = "weather-" + number(cluster_.seed);
        trial.title = title.in(setting_.say);
        trial.again = [seed = cluster_.seed, part = part_](const TrialSetting& other) {
            return tryRandomFaults(other, seed, part, false);
        };
        trial.isWeather = true;
        return trial;
    }

    [[nodiscard]] Trial again(const std::vector<TimedAction>& actions, Time end) const {
        TrialSetting setting = setting_;
        setting.mustRecover = setting.mustRecover && end == kStorm;
        TrialRunner runner(setting, cluster_, part_);
        for (const TimedAction& each : actions) {
            runner.waitUntil(each.time);
            runner.act(each.action);
        }
        runner.waitUntil(end);
        return finish(runner);
    }

    /// Removes ever shorter ranges of actions, and then single ones, until all remaining ones are needed.
    void shorten(std::vector<TimedAction> actions, Trial& trial) const {
        const Time end = std::min(kStorm, trial.timeline->history().record(trial.failure->event).time + 1);
        const auto failsWith = [&](std::vector<TimedAction> fewer) {
            Trial other = again(fewer, end);
            const bool isSame = other.failure && other.failure->cause == trial.failure->cause;
            if (isSame) {
                trial = std::move(other);
                actions = std::move(fewer);
            }
            return isSame;
        };
        std::erase_if(actions, [end](const TimedAction& each) { return end < kStorm && each.time >= end; });
        const auto goesOn = [this] { return !setting_.keepRunning || setting_.keepRunning(); };
        for (std::size_t length = (actions.size() + 1) / 2; length > 0 && goesOn();) {
            const std::size_t before = actions.size();
            for (std::size_t last = before; last > 0 && goesOn(); last -= std::min(last, length)) {
                std::vector<TimedAction> fewer = actions;
                fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(last - std::min(last, length)),
                            fewer.begin() + static_cast<std::ptrdiff_t>(last));
                failsWith(std::move(fewer));
            }
            length = length == 1 && actions.size() < before ? 1 : length / 2;
        }
    }

    const TrialSetting& setting_;
    LabPart part_;
    ClusterConfiguration cluster_;
    Generator generator_;
    std::uint32_t commands_ = 0;
};

} // namespace

Trial tryRandomFaults(const TrialSetting& setting, std::uint64_t seed, LabPart part, bool shrinks) {
    return Storm(setting, seed, part).run(shrinks);
}

} // namespace raft
