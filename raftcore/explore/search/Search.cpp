// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/Search.h"

#include "raftcore/explore/search/BreadthFirstSearch.h"
#include "raftcore/explore/search/Confirmation.h"
#include "raftcore/explore/search/ScriptedRuns.h"
#include "raftcore/explore/search/Shrinker.h"
#include "raftcore/history/Conditions.h"

// Takes turns between the ways to find a run. Only the search over all runs can show that there is none, or none
// shorter.

namespace raft::explore {

namespace {

/// After the layer in which it has visited this many states, a search turns to the orderly runs.
constexpr std::uint64_t kFirstLook = 500'000;

/// It visits at most this many in each order.
constexpr std::uint64_t kOrderlyLook = 20'000'000;

/// The orders to try, the most promising first.
std::vector<Order> ordersFor(const World& world) {
    // Orderly runs lose messages as they like.
    if (world.limits[Allowance::losses] != kAny || !world.reductions.irrelevance)
        return {};
    std::vector<Order> orders{
        {}, {MessageKind::appendEntriesReply}, {MessageKind::appendEntries}, {MessageKind::installSnapshot, true}};
    if (world.defects.has(Defect::countOldReplies))
        std::swap(orders[0], orders[1]);
    return orders;
}

bool comesByWaiting(const Goal& goal) {
    const auto* condition = std::get_if<Condition>(&goal);
    return condition && condition->is<condition::Events, condition::Elapsed>();
}

} // namespace

class Search::Progress {
public:
    Progress(Start start, World world, const Bounds& bounds)
        : start_(std::move(start))
        , world_(std::move(world))
        , bounds_(bounds)
        , model_(world_)
        , all_(world_)
        , orders_(ordersFor(world_))
        , scripts_(scriptCount(model_)) {}

    bool advance(std::size_t effort, const Workers& workers) {
        if (ending_ != Ending::none)
            return false;
        if (!std::exchange(hasBegun_, true))
            checkStart();
        else if (shrinker_)
            shorten();
        else if (nextScript_ < scripts_)
            consider(runScript(model_, nextScript_++));
        else if (orderly_)
            searchOrderly(effort, workers);
        else
            searchAll(effort, workers);
        memory_ = std::max(memory_, all_.bytes() + (orderly_ ? orderly_->bytes() : 0));
        return ending_ == Ending::none;
    }

    [[nodiscard]] Finding finding() const {
        const std::size_t depth = isShortest_ ? witness_->steps : all_.depth();
        return {ending_, witness_, isShortest_, states(), depth, all_.layerDone(), memory_, world_.limits};
    }

    void offer(Witness witness) { witness_ = Shared(std::move(witness)); }

    std::optional<Witness> deepest() {
        const std::vector<Move> moves = all_.path(model_);
        return moves.empty() ? std::nullopt : confirm(start_, world_, model_.planOf(moves), false);
    }

private:
    [[nodiscard]] std::uint64_t states() const {
        return all_.states() + orderlyBefore_ + (orderly_ ? orderly_->states() : 0);
    }

    void end(Ending ending) { ending_ = witness_ ? Ending::found : ending; }

    void endWithShortest(std::optional<Witness> witness) {
        isShortest_ = witness.has_value();
        if (witness)
            witness_ = Shared(std::move(*witness));
        end(Ending::unconfirmed);
    }

    void checkStart() {
        if (comesByWaiting(world_.goal)) {
            WitnessReplay waiting(start_, world_.goal);
            return waiting.wait() ? endWithShortest(waiting.finish()) : end(Ending::exhausted);
        }
        // What holds now may no longer hold once everything is mended.
        for (const Repairs& repairs : {Repairs(), world_.limits.repairs ? allRepairs(start_.cluster) : Repairs()}) {
            WitnessReplay now(start_, world_.goal);
            if (now.prepare(repairs) && now.execute({}) && now.isReached())
                return endWithShortest(now.finish());
        }
    }

    void consider(const std::vector<Move>& moves) {
        if (!moves.empty())
            shrinker_.emplace(model_, moves);
    }

    void shorten() {
        if (shrinker_->advance())
            return;
        if (shrinker_->isValid() && (!witness_ || shrinker_->moves().size() < witness_->steps)) {
            if (auto witness = confirm(start_, world_, model_.planOf(shrinker_->moves())))
                witness_ = Shared(std::move(*witness));
        }
        shrinker_.reset();
    }

    void searchOrderly(std::size_t effort, const Workers& workers) {
        const std::uint64_t before = all_.states() + orderlyBefore_;
        // Half of what is left stays for the search over all runs.
        const std::uint64_t most = std::min(kOrderlyLook, (bounds_.states - before) / 2);
        orderly_->advance(effort, workers, most, bounds_.memory - std::min(bounds_.memory, all_.bytes()));
        if (orderly_->hasFound())
            consider(orderly_->path(model_));
        else if (!orderly_->isExhausted() && !orderly_->isOutOfMemory() && orderly_->states() < most)
            return;
        orderlyBefore_ += orderly_->states();
        orderly_.reset();
        ++nextLook_;
    }

    void searchAll(std::size_t effort, const Workers& workers) {
        if (all_.isBetweenLayers() && turnsAway())
            return;
        const std::uint64_t most = bounds_.states - std::min(bounds_.states, orderlyBefore_);
        all_.advance(effort, workers, most, bounds_.memory);
        if (all_.hasFound())
            endWithShortest(confirm(start_, world_, model_.planOf(all_.path(model_))));
        else if (all_.states() >= most)
            end(Ending::states);
        else if (all_.isOutOfMemory())
            end(Ending::memory);
        else if (all_.isExhausted())
            end(Ending::exhausted);
    }

    /// Decides before each layer whether to search it.
    bool turnsAway() {
        if (witness_) {
            isShortest_ = all_.depth() + 1 >= witness_->steps;
            // The first layers say little about the growth, and cost little.
            const bool isEarly = all_.states() < bounds_.forShortest / 40;
            if (isShortest_ ||
                (!isEarly && all_.expectedAt(witness_->steps - 1) > static_cast<double>(bounds_.forShortest)))
                end(Ending::found);
            return ending_ != Ending::none;
        }
        const std::uint64_t firstLook = std::min(kFirstLook, bounds_.states / 10);
        if (nextLook_ == orders_.size() || all_.states() < firstLook)
            return false;
        orderly_.emplace(world_, orders_[nextLook_]);
        return true;
    }

    Start start_;
    World world_;
    Bounds bounds_;
    Model model_;
    BreadthFirstSearch all_;
    std::optional<BreadthFirstSearch> orderly_;
    std::optional<Shrinker> shrinker_;
    std::vector<Order> orders_;
    std::size_t scripts_;
    std::size_t nextScript_ = 0;
    std::size_t nextLook_ = 0;
    std::uint64_t orderlyBefore_ = 0;
    std::uint64_t memory_ = 0;
    Shared<Witness> witness_;
    Ending ending_ = Ending::none;
    bool hasBegun_ = false;
    bool isShortest_ = false;
};

Expected<Search> Search::begin(Start start, const Goal& goal, const Limits& limits, const Bounds& bounds,
                               const Reductions& reductions) {
    auto world = worldOf(start, goal, limits, reductions);
    if (!world)
        return std::unexpected(world.error());
    return Search(std::make_unique<Progress>(std::move(start), std::move(*world), bounds));
}

Search::Search(std::unique_ptr<Progress> progress) : progress_(std::move(progress)) {}
Search::Search(Search&&) noexcept = default;
Search& Search::operator=(Search&&) noexcept = default;
Search::~Search() = default;

bool Search::advance(std::size_t effort, const Workers& workers) { return progress_->advance(effort, workers); }

void Search::offer(Witness witness) { progress_->offer(std::move(witness)); }

Finding Search::finding() const { return progress_->finding(); }

std::optional<Witness> Search::deepest() const { return progress_->deepest(); }

std::string statesOf(std::uint64_t count) {
    return countOf(count) + " " +
           asWords(count == 1 ? QT_TRANSLATE_NOOP("text", "situation") : QT_TRANSLATE_NOOP("text", "situations"));
}

Text coverageOf(const Finding& finding) {
    const std::string states = statesOf(finding.states);
    if (finding.ending == Ending::exhausted)
        return {QT_TRANSLATE_NOOP("text", "No within limits: %1, up to %2."), {states, wordsOf(finding.limits)}};
    return {finding.depth == 1 ? QT_TRANSLATE_NOOP("text", "Not in one step; longer runs are open: %1, up to %2.")
                               : QT_TRANSLATE_NOOP("text", "Not within %3 steps; longer runs are open: %1, up to %2."),
            {states, wordsOf(finding.limits), number(finding.depth)}};
}

} // namespace raft::explore
