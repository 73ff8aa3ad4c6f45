// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Faults.h"

#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/values/Generator.h"

#include <algorithm>

// Draws faults and repairs at random, one moment after another.

namespace raft {

namespace {

/// The time between two moments at which something can break, in microseconds.
constexpr Time kMoment = 10'000;
/// Rates are in faults per minute.
constexpr Time kMinute = 60'000'000;
/// How many moments to look ahead when nothing is due in the cluster: ten minutes' worth.
constexpr std::uint64_t kFurthest = 60'000;
/// One cut in this many is one-way.
constexpr std::uint64_t kOneWayIn = 4;

class MomentDraw {
public:
    MomentDraw(const Cluster& cluster, bool hasCuts, std::uint64_t seed, std::uint64_t moment)
        : cluster_(cluster)
        , weather_(cluster.weather())
        , hasCuts_(hasCuts)
        , generator_(mixBits(seed ^ mixBits(moment ^ 0x6661756c7473ULL))) {}

    /// At most one thing happens: a repair, or a fault.
    std::optional<Action> draw() {
        if (auto mended = mend())
            return mended;
        if (breaks(weather_.crashes))
            return onServer([](ServerId id) { return Action(action::Stop{id}); });
        if (breaks(weather_.pauses))
            return onServer([](ServerId id) { return Action(action::Pause{id}); });
        if (breaks(weather_.cuts))
            return cut();
        if (breaks(weather_.losses))
            return lose();
        return std::nullopt;
    }

private:
    [[nodiscard]] bool breaks(std::uint32_t rate) {
        return generator_.chance(static_cast<std::uint32_t>(std::uint64_t{kCertain} * rate * kMoment / kMinute));
    }

    [[nodiscard]] bool isMended() {
        const Time parts = std::int64_t{kCertain} * kMoment / weather_.repair;
        return generator_.chance(static_cast<std::uint32_t>(std::min<Time>(parts, kCertain)));
    }

    std::optional<Action> mend() {
        for (const Host& host : cluster_.hosts()) {
            if (host.stopped && isMended())
                return action::Restart{host.id()};
            if (!host.stopped && host.paused && isMended())
                return action::Resume{host.id()};
        }
        if (!hasCuts_)
            return std::nullopt;
        for (const Host& from : cluster_.hosts()) {
            for (const Host& to : cluster_.hosts()) {
                if (from.id() != to.id() && cluster_.network().isCut(from.id(), to.id()) && isMended())
                    return action::Heal{from.id(), to.id(), !cluster_.network().isCut(to.id(), from.id())};
            }
        }
        return std::nullopt;
    }

    std::optional<Action> onServer(auto make) {
        std::vector<ServerId> running;
        for (const Host& host : cluster_.hosts()) {
            if (host.isActive())
                running.push_back(host.id());
        }
        if (running.empty())
            return std::nullopt;
        return make(running[static_cast<std::size_t>(generator_.below(running.size()))]);
    }

    std::optional<Action> cut() {
        const auto& hosts = cluster_.hosts();
        if (hosts.size() < 2)
            return std::nullopt;
        const auto from = static_cast<std::size_t>(generator_.below(hosts.size()));
        const auto next = static_cast<std::size_t>(1 + generator_.below(hosts.size() - 1));
        const std::size_t to = (from + next) % hosts.size();
        return action::Cut{hosts[from].id(), hosts[to].id(), generator_.below(kOneWayIn) == 0};
    }

    std::optional<Action> lose() {
        // Sorted by number, because the order in which they are stored is not part of the cluster's state.
        std::vector<std::uint64_t> messages;
        for (const InFlight& message : cluster_.inFlight())
            messages.push_back(message.id);
        if (messages.empty())
            return std::nullopt;
        std::sort(messages.begin(), messages.end());
        action::MessageChoice choice;
        choice.id = messages[static_cast<std::size_t>(generator_.below(messages.size()))];
        return action::Drop{choice};
    }

    const Cluster& cluster_;
    const Weather& weather_;
    bool hasCuts_;
    Generator generator_;
};

} // namespace

NextStep nextFault(const Cluster& cluster, std::uint64_t seed) {
    if (cluster.weather().isCalm())
        return {};
    const auto first = static_cast<std::uint64_t>(cluster.now() / kMoment) + 1;
    if (static_cast<Time>(first) * kMoment > cluster.nextEventTime())
        return {};
    // This looks at every possible link, and the loop can have thousands of turns.
    const bool hasCuts = cluster.network().hasCuts();
    for (std::uint64_t moment = first; moment < first + kFurthest; ++moment) {
        const Time time = static_cast<Time>(moment) * kMoment;
        if (time > cluster.nextEventTime())
            return {};
        auto action = MomentDraw(cluster, hasCuts, seed, moment).draw();
        // Skips what is impossible now, such as cutting a link that is already cut.
        if (action && (cluster.isLive() ? cluster.checkAsOwn(*action) : cluster.check(*action)))
            return {TimedAction{time, std::move(*action)}};
    }
    return {};
}

} // namespace raft
