// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Drafts.h"

#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/search/Captions.h"

namespace raft::exercises {

ServerSet History::votersOf(std::size_t row, const ServerSet& stopped) const {
    ServerSet voters;
    for (std::size_t other = 0; other < logs.size(); ++other) {
        if (rankOf(other) <= rankOf(row))
            voters.insert(serverOfRow(other));
    }
    return voters.without(stopped);
}

bool History::canWin(std::size_t row, const ServerSet& stopped) const {
    return !stopped.contains(serverOfRow(row)) && votersOf(row, stopped).size() > logs.size() / 2;
}

bool History::hasConflict() const {
    const auto& longest = *std::max_element(
        logs.begin(), logs.end(), [](const auto& one, const auto& other) { return one.size() < other.size(); });
    return std::any_of(logs.begin(), logs.end(),
                       [&longest](const auto& log) { return !std::equal(log.begin(), log.end(), longest.begin()); });
}

ClusterConfiguration History::start() const { return explore::startOf({logs, {.currentTerms = {term}}}); }

/// A leader, some commands, and a prefix of its log for some followers.
static void playRandomTerm(Generator& random, History& history, std::size_t longest, bool prefersRival = false) {
    std::size_t leader = drawBelow(random, history.logs.size());
    for (int tries = prefersRival ? 8 : 0;
         !history.canWin(leader) || (tries-- > 0 && history.rankOf(leader).first == history.term);)
        leader = drawBelow(random, history.logs.size());
    const bool isFirst = ++history.term == 1;
    std::vector<Term>& own = history.logs[leader];
    own.resize(std::min(longest, own.size() + drawBelow(random, isFirst ? 3 : 4) + (isFirst ? 1 : 0)), history.term);
    const std::size_t reach = drawBelow(random, 4);
    for (std::vector<Term>& log : history.logs) {
        const std::size_t one = drawBelow(random, own.size());
        const auto end = own.begin() + static_cast<std::ptrdiff_t>(1 + std::max(one, drawBelow(random, own.size())));
        if ((isFirst || drawBelow(random, 4) < reach) &&
            std::mismatch(own.begin(), end, log.begin(), log.end()).first != end)
            log.assign(own.begin(), end);
    }
}

History randomHistory(Generator& random, std::size_t servers, std::size_t level) {
    History history{LogTable(servers)};
    for (const Term terms = 2 + level + random.below(2); history.term < terms;)
        playRandomTerm(random, history, 3 + 2 * level);
    return history;
}

History rivalHistory(Generator& random, std::size_t servers, std::size_t level) {
    History history{LogTable(servers)};
    for (const Term terms = 3 + level; history.term < terms;)
        playRandomTerm(random, history, 3 + 2 * level, true);
    return history;
}

std::string namesOf(const ServerSet& servers) {
    // Any cluster gives the usual names to servers that it lacks.
    static const Cluster unnamed(1, 1);
    return explore::namesIn(servers, unnamed);
}

std::vector<Row> rowsOf(const ClusterConfiguration& start) {
    std::vector<Row> rows;
    for (const StartingServer& server : start.servers) {
        rows.push_back({{server.stopped ? QT_TRANSLATE_NOOP("text", "%1 (stopped)") : "%1", {server.displayName()}},
                        {},
                        server.id});
        for (const Entry& entry : server.log)
            rows.back().terms.push_back(entry.term);
    }
    return rows;
}

} // namespace raft::exercises
