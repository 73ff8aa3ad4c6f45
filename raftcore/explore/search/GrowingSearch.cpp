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
/// In a large cluster, even the usual limits have too many states to wait for.
constexpr std::uint64_t kStatesWithinUsual = 20'000'000;
constexpr std::uint64_t kLeastCostOfRound = 1'000;
constexpr std::size_t kStepsOfScoutingWalk = 120;
/// In the order in which they grow.
constexpr std::array kGrowingAllowances{Allowance::commands, Allowance::elections, Allowance::heartbeats,
                                        Allowance::crashes};
/// How far each of them grows beyond what the question names.
constexpr std::uint8_t kMostGrowth = 2;
constexpr std::uint64_t kStatesPerNarrowWalk = 100;

/// What a narrow search allows beyond the question. Most surprises need several elections, and a command for each.
struct NarrowLimits {
    std::uint8_t elections = 0;
    std::uint8_t commands = 0;
    std::uint8_t heartbeats = 0;
    std::uint8_t crashes = 0;
};
constexpr std::array kNarrowLimits{NarrowLimits{2, 1}, NarrowLimits{6, 0}, NarrowLimits{4, 2, 1},
                                   NarrowLimits{2, 1, 2, 2}};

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

std::string listOfGrowing(const Limits& limits) {
    std::vector<std::string> parts;
    parts.reserve(kGrowingAllowances.size());
    for (const Allowance each : kGrowingAllowances)
        parts.push_back(textOf(each).name + ("=" + (limits[each] == kAny ? "any" : number(limits[each]))));
    return listOf(parts, ",");
}

Expected<GrowingSearch> GrowingSearch::begin(Start start, Goal goal, std::string chosen, const Bounds& bounds,
                                             std::uint64_t growth) {
    const auto usual = withAllowed(usualLimits(start.cluster, goal), chosen);
    const bool grows = !limitsSuffice(goal, start.cluster);
    Bounds first = bounds;
    first.states = std::min(bounds.states, kStatesBeforeWalks);
    auto search = usual.and_then(
        [&](const Limits& limits) { return Search::begin(start, goal, limits, grows ? first : bounds); });
    if (!search)
        return std::unexpected(search.error());
    GrowingSearch growing(std::move(*search), std::move(start), std::move(goal));
    growing.chosen_ = std::move(chosen);
    growing.bounds_ = bounds;
    growing.usual_ = *usual;
    growing.grows_ = grows;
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
    if (limits == usual_ && chosen_.empty()) {
        bounds.states = std::min(bounds.states, std::max(growthLeft_, kStatesWithinUsual));
    } else if (limits != usual_) {
        bounds.states = std::max<std::uint64_t>(1, growthLeft_);
        bounds.forShortest = std::min(bounds.forShortest, growthLeft_);
    }
    search_ = std::move(*Search::begin(start_, goal_, limits, bounds));
    phase_ = Phase::searching;
}

/// Goes on with the limits that a run needs, in search of a shorter one. False if a cluster cannot repeat the run.
bool GrowingSearch::takeRun(const World& world, Model& model, const std::vector<Move>& path) {
    Shrinker shrinker(model, path);
    while (shrinker.advance()) {
    }
    auto witness = shrinker.isValid() ? confirm(start_, world, model.planOf(shrinker.moves())) : std::nullopt;
    if (!witness)
        return false;
    searchWithin(raisedForRun(usual_, model, shrinker.moves()));
    search_.offer(std::move(*witness));
    return true;
}

void GrowingSearch::walkOnce() {
    if (walks_ == walksFor(start_.cluster))
        return beginNarrow(std::min(growthLeft_, kUsualGrowth) / 4, limitsOfQuestion(usual_));
    const World world = *worldOf(start_, goal_, limitsOfWalk());
    Model model(world);
    std::vector<Move> path;
    const std::uint64_t seed = walks_++;
    bool isFound = walkIn(model, seed, kStepsOfScoutingWalk, path);
    // Orderly runs lose messages as they like.
    if (!isFound && world.limits[Allowance::losses] == kAny) {
        path.clear();
        isFound = walkThroughLeaders(model, seed, kStepsOfScoutingWalk, path);
    }
    if (isFound)
        takeRun(world, model, path);
}

void GrowingSearch::beginNarrow(std::uint64_t states, const Limits& afterwards) {
    narrowStates_ = states;
    afterNarrow_ = afterwards;
    nextNarrow_ = usual_[Allowance::losses] == kAny ? 0 : kNarrowLimits.size();
    phase_ = Phase::narrow;
}

void GrowingSearch::searchNarrow(std::size_t effort, const Workers& workers) {
    if (!narrow_ && nextNarrow_ == kNarrowLimits.size())
        return searchWithin(afterNarrow_);
    if (!narrow_) {
        const NarrowLimits& more = kNarrowLimits[nextNarrow_++];
        Limits limits = usual_;
        for (const Allowance each : kGrowingAllowances)
            limits[each] = 0;
        limits = limitsOfQuestion(limits);
        for (const auto& [allowance, count] : {std::pair(Allowance::elections, more.elections),
                                               {Allowance::commands, more.commands},
                                               {Allowance::heartbeats, more.heartbeats},
                                               {Allowance::crashes, more.crashes}})
            limits.raise(allowance, std::uint64_t{limits[allowance]} + count);
        narrow_ = std::make_unique<Narrow>(*worldOf(start_, goal_, keepingChosen(limits)));
    }
    if (narrow_->walks < narrowStates_ / kStatesPerNarrowWalk && narrow_->model.bytes() < bounds_.memory / 4) {
        std::vector<Move> path;
        // A later round has more states, and so other seeds.
        if (walkThroughLeaders(narrow_->model, narrowStates_ + narrow_->walks++, kStepsOfScoutingWalk, path) &&
            takeRun(narrow_->world, narrow_->model, path))
            narrow_.reset();
        return;
    }
    BreadthFirstSearch& search = narrow_->search;
    search.advance(effort, workers, narrowStates_, bounds_.memory);
    if (search.hasFound())
        takeRun(narrow_->world, narrow_->model, search.path(narrow_->model));
    if (search.hasFound() || search.isExhausted() || search.isOutOfMemory() || search.states() >= narrowStates_)
        narrow_.reset();
}

void GrowingSearch::grow() {
    const Finding last = search_.finding();
    phase_ = Phase::over;
    if (last.ending != Ending::exhausted)
        return;
    covered_ = last;
    // A round costs something even if it visits next to nothing.
    if (last.limits != usual_)
        growthLeft_ -= std::min(growthLeft_, std::max(last.states, kLeastCostOfRound));
    const Limits asked = limitsOfQuestion(usual_);
    for (std::size_t tried = 0; tried < kGrowingAllowances.size() && grows_; ++tried) {
        const Allowance allowance = kGrowingAllowances[turn_++ % kGrowingAllowances.size()];
        Limits wider = last.limits;
        wider.raise(allowance, wider[allowance] + 1U);
        if (keepingChosen(wider) == last.limits || wider[allowance] > asked[allowance] + kMostGrowth)
            continue;
        // The narrow searches keep pace with the wide ones.
        if (last.states > 8 * narrowStates_ && growthLeft_ > last.states)
            return beginNarrow(last.states / 2, wider);
        return searchWithin(wider);
    }
}

bool GrowingSearch::advance(std::size_t effort, const Workers& workers) {
    if (phase_ == Phase::walking) {
        walkOnce();
        return true;
    }
    if (phase_ == Phase::narrow) {
        searchNarrow(effort, workers);
        return true;
    }
    if (phase_ == Phase::over || search_.advance(effort, workers))
        return phase_ != Phase::over;
    const Finding last = search_.finding();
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
    Finding last = search_.finding();
    if (phase_ != Phase::over)
        last.ending = Ending::none;
    return last;
}

} // namespace raft::explore
