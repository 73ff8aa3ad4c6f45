// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/LeaderOrderSearch.h"

#include <algorithm>
#include <bit>
#include <tuple>

// The search for leaders and voters. It takes the most promising choice first, and in the end tries them all.

namespace raft {

/// This keeps it to about 50 MB.
static constexpr std::size_t kMostLeaderOrderStages = 200'000;
/// An election that the table does not show costs 1 if its winner keeps its log.
static constexpr std::size_t kFarFetchedCost = 3;

bool LeaderOrderSearch::Job::operator<(const Job& other) const {
    return std::tie(priority, term, stage, choices) > std::tie(other.priority, other.term, other.stage, other.choices);
}

LeaderOrderSearch::LeaderOrderSearch(const StartTable& table, const LogTree& tree, std::size_t commitPoint,
                                     std::size_t mostTries)
    : table_(table)
    , tree_(tree)
    , servers_(tree.rows.size())
    , mostTries_(mostTries)
    , committed_(tree.rows[table.mostUpToDate]) {
    while (tree.logs[committed_].length > commitPoint)
        committed_ = tree.logs[committed_].parent;
    const auto kindOf = [&](std::size_t row) {
        const StartTable::Row& own = table.rows[row];
        const bool isNamed = std::any_of(table.rows.begin(), table.rows.end(),
                                         [&own](const auto& each) { return each.votedFor == own.id; }) ||
                             std::any_of(table.leaders.begin(), table.leaders.end(),
                                         [&own](const auto& led) { return led.second == own.id; });
        return std::tuple(own.term, own.votedFor, own.hasNoVoteLeft, own.voting, isNamed ? own.id : 0,
                          tree.logs[committed_].extensions.has(tree.rows[row]));
    };
    Sets sets;
    for (std::size_t row = 0; row < servers_; ++row) {
        sets[row] = table.rows[row].isKnown ? LogSet::of(tree.rows[row]) : tree.logs[tree.rows[row]].extensions;
        while (kindOf(kinds_[row]) != kindOf(row))
            ++kinds_[row];
    }
    add(sets, {.term = tree.afterwards()});
}

LeaderOrderSearch::Status LeaderOrderSearch::advance() {
    if (start_)
        return Status::found;
    if (jobs_.empty())
        return tree_.isComplete ? Status::impossible : Status::givenUp;
    if (tries_ > mostTries_ || stages_.size() > kMostLeaderOrderStages)
        return Status::givenUp;
    const Job job = jobs_.top();
    jobs_.pop();
    work(job);
    return Status::searching;
}

LeaderOrderSearch::Sets LeaderOrderSearch::setsOf(const Stage& stage) const {
    Sets sets;
    for (std::size_t row = 0; row < servers_; ++row)
        sets[row] = *sets_[stage.sets[row]];
    return sets;
}

LogSet LeaderOrderSearch::offeredBy(const Lead& lead) const {
    const TreeLog& end = tree_.logs[lead.end];
    return tree_.logs[lead.base].prefixes | tree_.logs[end.hasGhosts ? end.parent : lead.end].prefixes |
           LogSet::of(lead.end);
}

/// Estimates how many votes and leaders are missing if only the terms that the table shows have leaders.
std::size_t LeaderOrderSearch::shortfallOf(Sets sets, Term term) const {
    std::size_t shortfall = 0;
    for (; term > 0; --term) {
        const TreeTerm& own = tree_.at(term);
        if (own.end == 0)
            continue;
        std::size_t leader = servers_;
        std::size_t votes = 0;
        for (std::size_t row = 0; row < servers_; ++row) {
            if (sets[row].has(own.end) && (leader == servers_ || !sets[row].has(0)))
                leader = row;
            sets[row] = tree_.before(sets[row], tree_.logs[own.end].prefixes);
            votes += (sets[row] & tree_.logs[own.base].voters) != LogSet() ? 1U : 0U;
        }
        shortfall += table_.majority() - std::min(votes, table_.majority());
        if (leader == servers_)
            ++shortfall;
        else
            sets[leader] = LogSet::of(own.base);
    }
    return shortfall;
}

/// True for the term of the table's leader.
bool LeaderOrderSearch::isLedNow(Term term) const {
    return table_.leader && table_.rows[*table_.leader].term == tree_.at(term).number;
}

/// Also a vote for a candidate that lost needs a log that was up to date enough.
bool LeaderOrderSearch::allowsVotes(const Sets& before, Term term) const {
    for (std::size_t row = 0; row < servers_; ++row) {
        const StartTable::Row& own = table_.rows[row];
        if (own.votedFor == 0 || own.term != tree_.at(term).number)
            continue;
        const std::size_t best = (before[table_.rowOf(own.votedFor)] & tree_.at(term).earlier).last();
        if ((before[row] & tree_.logs[best].voters) == LogSet())
            return false;
    }
    return true;
}

void LeaderOrderSearch::work(Job job) {
    const Stage stage = stages_[job.stage];
    const Sets sets = setsOf(stage);
    const TreeTerm& own = tree_.at(stage.term);
    const bool isAfterwards = stage.term == tree_.afterwards();
    const bool isLed = table_.leaders.contains(own.number);
    const auto tryLogs = [&](std::size_t base, std::size_t end, std::size_t cost) {
        const Term earlier = isAfterwards ? stage.term : stage.term - 1;
        if (end != 0 || (isLed && base == 0 && own.end == 0))
            tryLeaders(sets, {{}, earlier, job.stage, {0, base, end, true}, stage.cost + cost},
                       job.choices == Choices::holders);
    };
    if (table_.leader && isLedNow(stage.term)) {
        const std::size_t end = tree_.rows[*table_.leader];
        const Lead lead{*table_.leader, own.end == 0 ? end : own.base, end, true};
        if (job.choices == Choices::shown)
            tryLeader(sets, {{}, stage.term - 1, job.stage, lead, stage.cost});
    } else if (job.choices == Choices::shown && own.end == 0) {
        if (!isLed)
            add(sets, {{}, stage.term - 1, job.stage, {}, stage.cost});
    } else if (job.choices == Choices::shown) {
        tryLogs(own.base, own.end, 0);
    } else if (own.end != 0) {
        tryLogs(own.base, tree_.withGhost(own.end, stage.term), kFarFetchedCost);
    } else if (job.choices == Choices::holders) {
        for (std::size_t log = 1; log <= own.earlier.last(); ++log)
            tryLogs(log, log, 1);
    } else {
        tryLogs(job.base, job.base, kFarFetchedCost);
        tryLogs(job.base, tree_.withGhost(job.base, stage.term), kFarFetchedCost);
        if (++job.base < tree_.logs.size() && (isAfterwards || own.earlier.has(job.base)))
            jobs_.push(job);
    }
}

/// Servers that must have the leader's log come first; the others would have to lose it again.
void LeaderOrderSearch::tryLeaders(const Sets& after, Stage next, bool onlyHolders) {
    const LogSet exactly = LogSet::of(next.lead.end);
    for (const bool wantsHolder : {true, false}) {
        for (std::size_t row = 0; row < servers_; ++row) {
            if (!after[row].has(next.lead.end) || (after[row] == exactly) != wantsHolder)
                continue;
            std::size_t alike = 0;
            while (kinds_[alike] != kinds_[row] || after[alike] != after[row])
                ++alike;
            if (alike != row)
                continue;
            next.lead.row = row;
            tryLeader(after, next);
        }
        if (onlyHolders)
            return;
    }
}

void LeaderOrderSearch::tryLeader(Sets sets, const Stage& next) {
    ++tries_;
    const Lead& lead = next.lead;
    const Term term = tree_.at(stages_[next.later].term).number;
    if (!table_.mayHaveVoted(lead.row, term, lead.row))
        return;
    const LogSet offered = offeredBy(lead);
    const LogSet& willing = tree_.logs[lead.base].voters;
    const LogSet existing = next.term == tree_.afterwards() ? ~LogSet() : tree_.at(next.term + 1).earlier;
    bool hasEffect = lead.base != lead.end || table_.leaders.contains(term) || isLedNow(stages_[next.later].term);
    std::size_t votes = 1;
    std::uint32_t open = 0;
    for (std::size_t row = 0; row < servers_; ++row) {
        if (row == lead.row || table_.rows[row].term < term)
            continue;
        const LogSet after = sets[row] & existing;
        sets[row] = tree_.before(sets[row], offered) & existing;
        hasEffect = hasEffect || sets[row] != after;
        if (!table_.mayHaveVoted(row, term, lead.row))
            continue;
        if ((sets[row] & willing) == sets[row])
            ++votes;
        else if ((sets[row] & willing) != LogSet())
            open |= 1U << row;
    }
    sets[lead.row] = LogSet::of(lead.base);
    if (hasEffect)
        tryVoters(sets, next, open, table_.majority() - std::min(votes, table_.majority()));
}

/// Chooses `missing` voters among the `open` rows, which can vote with only some of their logs.
void LeaderOrderSearch::tryVoters(Sets& sets, const Stage& next, std::uint32_t open, std::size_t missing) {
    if (missing == 0)
        return add(sets, next);
    while (static_cast<std::size_t>(std::popcount(open)) >= missing) {
        const auto row = static_cast<std::size_t>(std::countr_zero(open));
        const LogSet all = sets[row];
        open &= open - 1;
        sets[row] = all & tree_.logs[next.lead.base].voters;
        tryVoters(sets, next, open, missing - 1);
        sets[row] = all;
        // Choosing a server with the same logs instead would change nothing.
        for (std::size_t other = row + 1; other < servers_; ++other)
            open &= sets[other] == all && kinds_[other] == kinds_[row] ? ~(1U << other) : ~0U;
    }
}

void LeaderOrderSearch::add(const Sets& sets, Stage stage) {
    ++tries_;
    if (stage.term < tree_.afterwards() && !allowsVotes(sets, stage.term + 1))
        return;
    const TreeLog& committed = tree_.logs[committed_];
    SetNumbers sorted{};
    for (std::size_t row = 0; row < servers_; ++row) {
        LogSet set = stage.term == tree_.afterwards() ? sets[row] : sets[row] & tree_.at(stage.term + 1).earlier;
        // Whoever has a committed entry in the end may as well have got it at once: every later leader has it.
        if (stage.term >= committed.term && committed.extensions.has(tree_.rows[row]))
            set = set & committed.extensions;
        if (set == LogSet())
            return;
        const auto [known, isNew] = numbers_.try_emplace(set, static_cast<std::uint32_t>(sets_.size()));
        if (isNew)
            sets_.push_back(&known->first);
        stage.sets[row] = known->second;
        sorted[row] = known->second * std::uint32_t{kMostTableServers} + kinds_[row];
    }
    std::sort(sorted.begin(), sorted.end());
    if (start_ || !seen_.insert({stage.term, sorted}).second)
        return;
    const std::size_t own = stages_.size();
    stages_.push_back(stage);
    if (stage.term == 0) {
        start_ = own;
        return;
    }
    const std::size_t shortfall = shortfallOf(setsOf(stage), stage.term);
    const std::size_t priority = stage.cost + 2 * shortfall;
    jobs_.push({priority, stage.term, own, Choices::shown});
    if (tree_.at(stage.term).end == 0)
        jobs_.push({shortfall > 0 ? priority - 1 : priority + 1, stage.term, own, Choices::holders});
    jobs_.push({priority + kFarFetchedCost, stage.term, own, Choices::any});
}

// Forwards again: a follower gets entries only when its log would not do otherwise, and then as few as will do.
std::vector<TermPlan> LeaderOrderSearch::termPlans() const {
    std::vector<TermPlan> termPlans;
    std::array<std::size_t, kMostTableServers> held{};
    Term term = 0;
    for (std::size_t at = start_.value_or(0); at != 0; at = stages_[at].later) {
        const Lead& lead = stages_[at].lead;
        const Stage& after = stages_[stages_[at].later];
        if (!lead.isElected)
            continue;
        term = std::max(term + 1, tree_.at(after.term).number);
        const TreeLog& end = tree_.logs[lead.end];
        const bool addsGhost = end.hasGhosts && lead.end != lead.base;
        TermPlan plan{term, table_.rows[lead.row].id,
                      static_cast<std::size_t>(table_.lastIndexOf(end.length) -
                                               table_.lastIndexOf(tree_.logs[lead.base].length)) +
                          (addsGhost ? 1 : 0)};
        held[lead.row] = lead.end;
        for (std::size_t row = 0; row < servers_; ++row) {
            if (table_.mayHaveVoted(row, term, lead.row))
                plan.electorate.insert(table_.rows[row].id);
            const LogSet& wanted = *sets_[after.sets[row]];
            if (wanted.has(held[row]))
                continue;
            const LogSet choice = wanted & offeredBy(lead);
            std::size_t log = 1;
            while (!choice.has(log) || tree_.logs[log].extensions.has(held[row]))
                ++log;
            held[row] = log;
            plan.lengths[row] = table_.lastIndexOf(tree_.logs[log].length) + (tree_.logs[log].hasGhosts ? 1 : 0);
        }
        termPlans.push_back(plan);
    }
    return termPlans;
}

} // namespace raft
