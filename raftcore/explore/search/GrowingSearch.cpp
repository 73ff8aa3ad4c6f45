// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/GrowingSearch.h"

#include "raftcore/explore/model/FormulaReading.h"
#include "raftcore/explore/search/Confirmation.h"
#include "raftcore/explore/search/Disasters.h"
#include "raftcore/explore/search/RandomWalk.h"
#include "raftcore/explore/search/Shrinker.h"
#include "raftcore/history/Conditions.h"

namespace raft::explore {

namespace {

constexpr std::uint64_t kStatesBeforeWalks = 100'000;
constexpr std::size_t kStepsOfScoutingWalk = 120;
/// In the order in which they grow.
constexpr std::array kGrowingAllowances{Allowance::commands, Allowance::elections, Allowance::heartbeats,
                                        Allowance::crashes};

/// A walk costs about the square of the number of servers.
std::uint64_t walksFor(const Cluster& cluster) {
    const std::uint64_t size = std::max<std::size_t>(3, cluster.hosts().size());
    return std::max<std::uint64_t>(1, 9'000 / (size * size));
}

/// The usual limits for "does anything break?" are those in which each mistake is known to do its harm.
bool limitsSuffice(const Goal& goal, const Cluster& cluster) {
    const auto* broken = std::get_if<goal::Broken>(&goal);
    const auto* condition = std::get_if<Condition>(&goal);
    return (broken && (!broken->property || cluster.defects().empty())) ||
           (condition && condition->is<condition::Events, condition::Elapsed>());
}

Limits raisedForRun(Limits limits, Model& model, const std::vector<Move>& moves) {
    State state = model.start();
    for (State next; const Move& move : moves) {
        model.play(state, move, next);
        std::swap(state, next);
    }
    for (std::size_t i = 0; i < kAllowances; ++i)
        limits.raise(static_cast<Allowance>(i), static_cast<std::uint64_t>(model.start().left[i] - state.left[i]));
    return limits;
}

} // namespace

Expected<GrowingSearch> GrowingSearch::begin(Start start, Goal goal, std::string chosen, const Bounds& bounds,
                                             std::uint64_t growth) {
    const auto usual = withAllowed(usualLimits(start.cluster, goal), chosen);
    const bool grows = !limitsSuffice(goal, start.cluster);
    Bounds first = bounds;
    first.states = std::min(bounds.states, kStatesBeforeWalks);
    auto search = usual.and_then(
        [&](const Limits& limits) { return Search::begin(start, goal, limits, grows ? first : bounds); });
    if (!search)
        return tl::unexpected(search.error());
    GrowingSearch growing(std::move(*search), std::move(start), std::move(goal));
    growing.chosen_ = std::move(chosen);
    growing.bounds_ = bounds;
    growing.usual_ = *usual;
    growing.growthLeft_ = grows ? std::min(growth, bounds.states) : 0;
    growing.phase_ = grows ? Phase::firstLook : Phase::searching;
    return growing;
}

Limits GrowingSearch::keepingChosen(const Limits& limits) const { return *withAllowed(limits, chosen_); }

/// Long logs come only with few elections, so walks differ in what they allow.
Limits GrowingSearch::limitsOfWalk() const {
    constexpr std::array<std::uint8_t, 5> kElections{1, 2, 3, 5, kHighestLimit};
    Limits limits = usual_;
    limits[Allowance::elections] = kElections[static_cast<std::size_t>(walks_ % kElections.size())];
    limits[Allowance::commands] = walks_ % 2 == 0 ? kHighestLimit : limitsOfQuestion(usual_)[Allowance::commands];
    limits[Allowance::crashes] = walks_ % 3 == 2 ? kHighestLimit : 0;
    limits[Allowance::heartbeats] = kHighestLimit;
    limits[Allowance::silences] = dependsOnTime(start_.cluster) ? kHighestLimit : 0;
    // Whoever lists limits does not expect what the list leaves at 0. A plain run is preferred, so these come late.
    if (chosen_.empty() && walks_ > walksFor(start_.cluster) * 3 / 4) {
        for (const Allowance rare :
             {Allowance::duplicates, Allowance::reads, Allowance::changes, Allowance::snapshots, Allowance::transfers})
            limits.raise(rare, 3);
    }
    return keepingChosen(limits);
}

Limits GrowingSearch::limitsOfQuestion(Limits limits) const {
    if (const Formula* formula = formulaOf(goal_))
        raiseForNumbers(limits, formula->expression(), start_.cluster);
    if (const auto* condition = std::get_if<Condition>(&goal_)) {
        visit(
            [&](const auto& each) {
                if constexpr (requires { each.term; })
                    raiseForTerm(limits, each.term, start_.cluster);
                if constexpr (requires { each.index; })
                    raiseForIndex(limits, each.index, start_.cluster);
            },
            *condition);
    }
    return keepingChosen(limits);
}

void GrowingSearch::searchWithin(const Limits& limits) {
    Bounds bounds = bounds_;
    if (limits != usual_) {
        bounds.states = growthLeft_;
        bounds.forShortest = std::min(bounds.forShortest, growthLeft_);
    }
    search_ = std::move(*Search::begin(start_, goal_, limits, bounds));
    phase_ = Phase::searching;
}

void GrowingSearch::walkOnce() {
    if (walks_ == walksFor(start_.cluster))
        return searchWithin(limitsOfQuestion(usual_));
    const World world = *worldOf(start_, goal_, limitsOfWalk());
    Model model(world);
    std::vector<Move> path;
    if (!walkIn(model, walks_++, kStepsOfScoutingWalk, path))
        return;
    Shrinker shrinker(model, path);
    while (shrinker.advance()) {
    }
    if (auto witness = confirm(start_, world, model.planOf(shrinker.moves()))) {
        searchWithin(raisedForRun(usual_, model, shrinker.moves()));
        search_.offer(std::move(*witness));
    }
}

void GrowingSearch::grow() {
    const Finding last = latest();
    phase_ = Phase::over;
    if (last.ending != Ending::exhausted)
        return;
    covered_ = last;
    // A round costs something even if it visits next to nothing.
    if (last.limits != usual_)
        growthLeft_ -= std::min(growthLeft_, std::max(last.states, kStatesBeforeWalks));
    for (std::size_t tried = 0; tried < kGrowingAllowances.size() && growthLeft_ > 0; ++tried) {
        const Allowance allowance = kGrowingAllowances[turn_++ % kGrowingAllowances.size()];
        Limits wider = last.limits;
        wider.raise(allowance, wider[allowance] + 1U);
        if (keepingChosen(wider) != last.limits)
            return searchWithin(wider);
    }
}

bool GrowingSearch::advance(std::size_t effort, const Workers& workers) {
    if (phase_ == Phase::walking) {
        walkOnce();
        return true;
    }
    if (phase_ == Phase::over || search_.advance(effort, workers))
        return phase_ != Phase::over;
    const Finding last = latest();
    if (phase_ == Phase::searching || last.isShortest) {
        grow();
    } else if (last.witness) {
        searchWithin(usual_);
        search_.offer(*last.witness);
    } else {
        // Random runs would be more work than such small bounds allow.
        const bool isAtBounds =
            last.ending != Ending::exhausted && (last.ending == Ending::memory || bounds_.states <= kStatesBeforeWalks);
        phase_ = isAtBounds ? Phase::over : Phase::walking;
    }
    return phase_ != Phase::over;
}

Finding GrowingSearch::finding() const {
    Finding last = latest();
    if (phase_ == Phase::walking)
        last.ending = Ending::none;
    return covered_ && !last.witness && last.ending != Ending::unconfirmed ? *covered_ : last;
}

} // namespace raft::explore
