// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/search/Search.h"

// A search in which the limits that nobody chose grow before it says no.

namespace raft::explore {

/// Begins with the usual limits. If they bring no run soon, random runs without them look for one, and the limits
/// become those that this run needs. Otherwise they grow to the numbers in the question, and then one by one.
class GrowingSearch final : public Task {
public:
    /// A second or two.
    static constexpr std::uint64_t kUsualGrowth = 2'000'000;

    /// `chosen` is a list for `withAllowed`. `growth` is how many states it may visit beyond the usual limits.
    static Expected<GrowingSearch> begin(Start start, Goal goal, std::string chosen, const Bounds& bounds = {},
                                         std::uint64_t growth = kUsualGrowth);

    bool advance(std::size_t effort, const Workers& workers) override;
    /// Without a run, the largest search that was exhaustive, if its limits cover the question. Otherwise the latest.
    [[nodiscard]] Finding finding() const;
    /// The search in progress, or the last one.
    [[nodiscard]] Finding latest() const { return search_.finding(); }
    [[nodiscard]] std::uint64_t walks() const { return walks_; }

private:
    enum class Phase : std::uint8_t { firstLook, walking, searching, over };

    GrowingSearch(Search search, Start start, Goal goal)
        : search_(std::move(search))
        , start_(std::move(start))
        , goal_(std::move(goal)) {}
    [[nodiscard]] Limits keepingChosen(const Limits& limits) const;
    [[nodiscard]] Limits limitsOfWalk() const;
    [[nodiscard]] Limits limitsOfQuestion(Limits limits) const;
    void searchWithin(const Limits& limits);
    void walkOnce();
    void grow();

    Search search_;
    Start start_;
    Goal goal_;
    std::string chosen_;
    Bounds bounds_;
    Limits usual_;
    std::uint64_t growthLeft_ = 0;
    std::uint64_t walks_ = 0;
    std::size_t turn_ = 0;
    std::optional<Finding> covered_;
    Phase phase_ = Phase::firstLook;
};

} // namespace raft::explore
