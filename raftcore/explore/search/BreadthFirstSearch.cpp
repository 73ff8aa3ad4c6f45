// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/BreadthFirstSearch.h"

#include <algorithm>
#include <atomic>

// Each piece of work has three parts: the threads expand shares of a layer, then each looks up the fingerprints of its
// own shards, and then the new states are numbered in their order. So the result is the same with any number of
// threads.

namespace raft::explore {

namespace {

/// A thread takes at most this many states at once.
constexpr std::size_t kShare = 256;
constexpr std::uint64_t kMostStates = 0xffff'ffff;
constexpr std::size_t kMostMoves = 0xffff;

void listMovesOf(Model& model, const State& state, std::optional<Order> order, std::vector<Move>& moves) {
    if (order)
        listOrderlyMoves(model, state, *order, moves);
    else
        model.listMoves(state, moves);
    RAFT_ASSERT(moves.size() <= kMostMoves);
}

Arrival playMoveOf(Model& model, const State& from, const Move& move, std::optional<Order> order, State& to) {
    return order ? playOrderly(model, from, move, *order, to) : model.play(from, move, to);
}

} // namespace

/// One thread's model, and the states on the way to the one that it has expanded last.
class BreadthFirstSearch::Explorer {
public:
    explicit Explorer(const BreadthFirstSearch& layers) : breadthFirst_(layers), model_(*layers.world_), levels_(1) {
        levels_[0].number = 0;
        levels_[0].state = model_.start();
        listMovesOf(model_, levels_[0].state, breadthFirst_.order_, levels_[0].moves);
    }

    void expand(std::uint32_t number, std::vector<Successor>& successors) {
        levels_.resize(breadthFirst_.depth_ + 1);
        const Level& level = reach(number, breadthFirst_.depth_);
        Link link{static_cast<std::uint16_t>(number >> 16), static_cast<std::uint16_t>(number), 0};
        for (const Move& move : level.moves) {
            const Arrival arrival = isTriedBefore(level, move)
                                        ? Arrival::refused
                                        : playMoveOf(model_, level.state, move, breadthFirst_.order_, next_);
            if (arrival != Arrival::refused)
                successors.push_back({model_.fingerprintOf(next_), link, arrival == Arrival::goal});
            ++link.move;
        }
    }

    [[nodiscard]] std::uint64_t bytes() const { return model_.bytes(); }

private:
    struct Level {
        std::uint32_t number = NumberTable::kAbsent;
        State state;
        std::vector<Move> moves;
        /// The position of the move that led here, among its parent's.
        std::size_t choice = 0;
    };

    /// True if the parent has tried this move before the one that led here, and the order makes no difference. The
    /// state after both is then reached from an earlier one. Only if the later move would do nothing there, because
    /// its answer has expired, is a state left out: one with a message less than one that is visited.
    [[nodiscard]] bool isTriedBefore(const Level& level, const Move& move) const {
        if (breadthFirst_.depth_ == 0 || breadthFirst_.order_ || !breadthFirst_.world_->reductions.partialOrder)
            return false;
        const std::vector<Move>& earlier = levels_[breadthFirst_.depth_ - 1].moves;
        const auto taken = earlier.begin() + static_cast<std::ptrdiff_t>(level.choice);
        return model_.areIndependent(*taken, move) && std::find(earlier.begin(), taken, move) != taken;
    }

    const Level& reach(std::uint32_t number, std::size_t depth) {
        Level& level = levels_[depth];
        if (level.number != number) {
            const Link& link = breadthFirst_.links_[number];
            const Level& parent = reach(link.parent(), depth - 1);
            playMoveOf(model_, parent.state, parent.moves[link.move], breadthFirst_.order_, level.state);
            listMovesOf(model_, level.state, breadthFirst_.order_, level.moves);
            level.number = number;
            level.choice = link.move;
        }
        return level;
    }

    const BreadthFirstSearch& breadthFirst_;
    Model model_;
    std::vector<Level> levels_;
    State next_;
};

BreadthFirstSearch::BreadthFirstSearch(const World& world, std::optional<Order> order)
    : world_(&world)
    , order_(order)
    , links_(1) {
    Model model(world);
    visited_.insert(model.fingerprintOf(model.start()));
}

BreadthFirstSearch::~BreadthFirstSearch() = default;

void BreadthFirstSearch::advance(std::size_t effort, const Workers& workers, std::uint64_t most, std::uint64_t memory) {
    // A state seldom has more successors than this, nor does it take more memory to compute and keep one.
    const std::uint64_t perState = 1024 * world_->size() * world_->size();
    // A model's tables double when they are full.
    std::uint64_t used = bytes();
    for (const auto& explorer : explorers_)
        used += explorer ? explorer->bytes() / 2 : 0;
    const std::uint64_t room = used < memory ? (memory - used) / perState : 0;
    isOutOfMemory_ = room == 0;
    if (isOutOfMemory_)
        return;
    const std::uint64_t count = std::min<std::uint64_t>({effort * workers.count, layerEnd_ - next_, room});
    const std::size_t end = next_ + static_cast<std::size_t>(count);
    expand(end, workers, memory);
    sift(workers);
    most = std::min(most, kMostStates);
    keep(most);
    if (found_ || links_.size() >= most)
        return;
    next_ = end;
    if (next_ < layerEnd_ || next_ == links_.size())
        return;
    layerBefore_ = layerEnd_ - layerBegin_;
    layerBegin_ = std::exchange(layerEnd_, links_.size());
    ++depth_;
}

void BreadthFirstSearch::expand(std::size_t end, const Workers& workers, std::uint64_t memory) {
    explorers_.resize(std::max(explorers_.size(), workers.count));
    const std::size_t share = std::clamp<std::size_t>((end - next_) / (4 * workers.count), 1, kShare);
    successors_.resize((end - next_ + share - 1) / share);
    std::atomic<std::size_t> taken = 0;
    workers.run([&](std::size_t worker) {
        std::unique_ptr<Explorer>& explorer = explorers_[worker];
        for (std::size_t own = taken++; own < successors_.size(); own = taken++) {
            // A model only saves time, so one that takes too much memory starts afresh.
            if (!explorer || explorer->bytes() > std::min<std::uint64_t>(memory / 4 / workers.count, 1U << 27))
                explorer = std::make_unique<Explorer>(*this);
            std::vector<Successor> successors = std::move(successors_[own]);
            successors.clear();
            const std::size_t first = next_ + own * share;
            for (std::size_t number = first; number < std::min(first + share, end); ++number)
                explorer->expand(static_cast<std::uint32_t>(number), successors);
            successors_[own] = std::move(successors);
        }
    });
}

void BreadthFirstSearch::sift(const Workers& workers) {
    constexpr std::size_t kAhead = 16;
    workers.run([&](std::size_t worker) {
        const auto isOwn = [&](std::uint64_t fingerprint) {
            return Visited::shardOf(fingerprint) * workers.count / Visited::kShards == worker;
        };
        for (std::vector<Successor>& list : successors_) {
            for (std::size_t i = 0; i < list.size(); ++i) {
                if (i + kAhead < list.size() && isOwn(list[i + kAhead].fingerprint))
                    visited_.prefetch(list[i + kAhead].fingerprint);
                if (isOwn(list[i].fingerprint) && visited_.insert(list[i].fingerprint))
                    list[i].isNew = true;
            }
        }
    });
}

void BreadthFirstSearch::keep(std::uint64_t most) {
    for (const std::vector<Successor>& list : successors_) {
        for (const Successor& successor : list) {
            if (links_.size() >= most)
                return;
            if (successor.isGoal) {
                found_ = successor.link;
                return;
            }
            if (successor.isNew)
                links_.push_back(successor.link);
        }
    }
}

std::uint32_t BreadthFirstSearch::layerDone() const {
    return static_cast<std::uint32_t>(std::uint64_t{next_ - layerBegin_} * 1000 / (layerEnd_ - layerBegin_));
}

double BreadthFirstSearch::expectedAt(std::size_t depth) const {
    auto layer = static_cast<double>(layerEnd_ - layerBegin_);
    double growth = layer / static_cast<double>(layerBefore_);
    auto sum = static_cast<double>(layerEnd_);
    // The limits slow the growth down, by about this much a layer.
    constexpr double kSlowing = 0.95;
    for (std::size_t deeper = depth_; deeper < depth; ++deeper)
        sum += layer *= growth *= kSlowing;
    return sum;
}

std::uint64_t BreadthFirstSearch::bytes() const {
    // A deque's blocks cost a little extra.
    std::uint64_t sum = visited_.bytes() + std::uint64_t{links_.size()} * sizeof(Link) * 17 / 16;
    for (const auto& explorer : explorers_)
        sum += explorer ? explorer->bytes() : 0;
    for (const std::vector<Successor>& list : successors_)
        sum += list.capacity() * sizeof(Successor);
    return sum;
}

std::vector<Move> BreadthFirstSearch::path(Model& model) const {
    std::vector<std::uint16_t> choices;
    if (found_)
        choices.push_back(found_->move);
    for (std::size_t at = found_ ? found_->parent() : links_.size() - 1; at != 0; at = links_[at].parent())
        choices.push_back(links_[at].move);
    std::vector<Move> path;
    std::vector<Move> moves;
    State state = model.start();
    State next;
    for (auto choice = choices.rbegin(); choice != choices.rend(); ++choice) {
        listMovesOf(model, state, order_, moves);
        const Move& move = moves[*choice];
        playMoveOf(model, state, move, order_, next);
        std::swap(state, next);
        if ((move.manner & Move::kPostponed) == 0)
            path.push_back(move);
    }
    return path;
}

} // namespace raft::explore
