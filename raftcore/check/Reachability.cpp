// SPDX-License-Identifier: GPL-3.0-or-later
// First the invariants, then a search with the missing terms left open, then one for each term that they may be.
#include "raftcore/check/Reachability.h"

#include <algorithm>

namespace raft {

/// One table, with one search for each point at which its entries may have been committed.
class Reachability::Attempt {
public:
    Attempt(StartTable table, std::size_t mostTries) : table_(std::move(table)), mostTries_(mostTries) {}

    [[nodiscard]] std::size_t tries() const { return tries_; }

    std::optional<StartVerdict> advance() {
        if (!tree_)
            return begin();
        if (!search_)
            search_ = std::make_unique<LeaderOrderSearch>(table_, *tree_, commitPoints_[tried_++], mostTries_ - tries_);
        const LeaderOrderSearch::Status status = search_->advance();
        if (status == LeaderOrderSearch::Status::searching)
            return std::nullopt;
        tries_ += search_->tries();
        if (status == LeaderOrderSearch::Status::found)
            return StartVerdict{Reachable::yes, {}, search_->termPlans()};
        search_.reset();
        hasGivenUp_ = hasGivenUp_ || status == LeaderOrderSearch::Status::givenUp;
        if (tried_ < commitPoints_.size())
            return tries_ < mostTries_ ? std::nullopt : std::optional(StartVerdict());
        return refusedBy(refusalOfHistories(table_, *tree_));
    }

private:
    std::optional<StartVerdict> begin() {
        if (auto refusal = refusalOfInvariants(table_))
            return StartVerdict{Reachable::no, std::move(*refusal)};
        if (!LogTree::fits(table_))
            return StartVerdict{needsOnlyOneLeader() ? Reachable::yes : Reachable::undecided};
        tree_ = std::make_unique<LogTree>(table_);
        if (auto refusal = refusalOfVotes(table_, *tree_))
            return refusedBy(std::move(*refusal));
        if (table_.committed > 0)
            commitPoints_ = table_.commitPointsFor(table_.committed);
        return std::nullopt;
    }

    [[nodiscard]] StartVerdict refusedBy(Refusal refusal) const {
        return hasGivenUp_ || table_.isGuessed ? StartVerdict() : StartVerdict{Reachable::no, std::move(refusal)};
    }

    /// True if one server can have led every term: all logs are prefixes of its log, and all votes are for it.
    [[nodiscard]] bool needsOnlyOneLeader() const {
        const std::size_t leader = table_.leader.value_or(table_.mostUpToDate);
        bool fits = table_.rankOf(leader) == table_.rankOf(table_.mostUpToDate) &&
                    (table_.rows[leader].voting || table_.logs[leader].empty());
        for (std::size_t row = 0; fits && row < table_.rows.size(); ++row) {
            const ServerId vote = table_.rows[row].votedFor;
            fits = (table_.logs[row].empty() || table_.holds(row, table_.logs[row].size())) &&
                   (vote == 0 || vote == table_.rows[leader].id);
        }
        return fits;
    }

    StartTable table_;
    std::size_t mostTries_;
    std::size_t tries_ = 0;
    std::unique_ptr<LogTree> tree_;
    std::vector<std::size_t> commitPoints_{0};
    std::size_t tried_ = 0;
    std::unique_ptr<LeaderOrderSearch> search_;
    bool hasGivenUp_ = false;
};

static bool isTermMissing(const StartingServer& server) { return !server.currentTerm; }

static bool isLeadersTermMissing(const ClusterConfiguration& start) {
    return std::any_of(start.servers.begin(), start.servers.end(),
                       [&start](const StartingServer& each) { return each.id == start.leader && !each.currentTerm; });
}

Reachability::Reachability(ClusterConfiguration start, Premises premises, std::size_t mostTries)
    : start_(std::move(start))
    , premises_(std::move(premises))
    , mostTries_(mostTries)
    , attempt_(std::make_unique<Attempt>(StartTable(start_, kAnyTerm, premises_), mostTries)) {}

Reachability::~Reachability() = default;

bool Reachability::advance() {
    if (!attempt_)
        return false;
    std::optional<StartVerdict> found = attempt_->advance();
    if (!found)
        return true;
    tries_ += attempt_->tries();
    attempt_.reset();
    return term_ == kAnyTerm ? takeFirst(std::move(*found)) : takeNext(std::move(*found));
}

bool Reachability::takeFirst(StartVerdict found) {
    const auto& servers = start_.servers;
    if (found.reachable == Reachable::no || std::none_of(servers.begin(), servers.end(), isTermMissing)) {
        verdict_ = std::move(found);
        return false;
    }
    // A leader is not deposed unless the start says so, and a candidate has reached the term of its voters.
    const bool leadsLastTerm = isLeadersTermMissing(start_);
    lowest_ = premises_.lastLed();
    for (const StartingServer& each : servers) {
        const bool counts = leadsLastTerm || each.id == start_.leader || each.votedFor != 0;
        lowest_ = std::max({lowest_, each.lastTerm(), counts ? each.currentTerm.value_or(1) : 0});
    }
    highest_ =
        std::min(kMaximumStartTerm, std::max(lowest_, found.termPlans.empty() ? 0 : found.termPlans.back().term) + 1);
    if (premises_.lastTerm != 0)
        highest_ = found.reachable == Reachable::yes ? std::min(highest_, premises_.lastTerm) : premises_.lastTerm;
    open_ = std::move(found);
    verdict_.reachable = Reachable::no;
    return tryTerm(lowest_);
}

bool Reachability::tryTerm(Term term) {
    term_ = term;
    const auto isPlain = [](const StartingServer& each) { return !each.currentTerm && each.votedFor == 0; };
    if (start_.leader == 0 && std::all_of(start_.servers.begin(), start_.servers.end(), isPlain) &&
        open_.reachable == Reachable::yes && (open_.termPlans.empty() || term >= open_.termPlans.back().term))
        return takeNext(open_);
    attempt_ = std::make_unique<Attempt>(StartTable(start_, term, premises_), mostTries_ / 10);
    return true;
}

bool Reachability::takeNext(StartVerdict found) {
    // A given term can be far above the logs.
    constexpr Term kMostTermsTried = 8;
    found.missingTerm = term_;
    found.isLowest = verdict_.reachable == Reachable::no && term_ <= lowest_ + kMostTermsTried;
    if (found.reachable != Reachable::no || verdict_.reachable == Reachable::no)
        verdict_ = std::move(found);
    if (verdict_.reachable != Reachable::yes && term_ < highest_)
        return tryTerm(term_ < lowest_ + kMostTermsTried ? term_ + 1 : highest_);
    // If the first search gave up, more terms might do.
    const Term later = std::min(kMaximumStartTerm, term_ + kMostTermsTried);
    if (verdict_.reachable == Reachable::no && open_.reachable == Reachable::undecided && premises_.lastTerm == 0 &&
        !refusalOfInvariants(StartTable(start_, later, premises_)))
        verdict_ = {.missingTerm = later, .isLowest = false};
    return false;
}

static StartVerdict verdictOnStart(ClusterConfiguration start) {
    if (std::any_of(start.servers.begin(), start.servers.end(), [](const StartingServer& each) { return each.guest; }))
        return {Reachable::yes};
    if (auto refusal = refusalOfSnapshots(start))
        return {Reachable::no, std::move(*refusal)};
    Reachability judge(std::move(start));
    while (judge.advance()) {
    }
    return judge.verdict();
}

static ClusterConfiguration withLastTerms(ClusterConfiguration start) {
    for (StartingServer& server : start.servers)
        server.currentTerm = server.currentTerm.value_or(server.lastTerm());
    return start;
}

StartVerdict judgeStart(const ClusterConfiguration& start) { return verdictOnStart(withLastTerms(start)); }

bool keepsInvariants(const ClusterConfiguration& start) {
    const ClusterConfiguration whole = withLastTerms(start);
    return !refusalOfSnapshots(whole) && !refusalOfInvariants(StartTable(whole, kAnyTerm, {}));
}

std::expected<ClusterConfiguration, Refusal> withChosenTerms(ClusterConfiguration start) {
    if (std::any_of(start.servers.begin(), start.servers.end(), isTermMissing) && !isLeadersTermMissing(start) &&
        judgeStart(start).reachable == Reachable::yes)
        return start;
    StartVerdict verdict = verdictOnStart(start);
    if (verdict.reachable == Reachable::no)
        return std::unexpected(std::move(verdict.refusal));
    for (StartingServer& server : start.servers)
        server.currentTerm = server.currentTerm.value_or(verdict.missingTerm);
    return start;
}

Text unreachableText(const Refusal& refusal) {
    Text text = QT_TRANSLATE_NOOP("text", "Raft cannot reach this start:");
    text.next.push_back(refusal.reason);
    return text;
}

Text warningAboutStart(const ClusterConfiguration& start) {
    const StartVerdict verdict = judgeStart(start);
    if (verdict.reachable == Reachable::undecided)
        return QT_TRANSLATE_NOOP(
            "text", "This start keeps Raft's invariants, but whether a run reaches it could not be decided");
    return verdict.reachable == Reachable::no ? unreachableText(verdict.refusal) : Text();
}

} // namespace raft
