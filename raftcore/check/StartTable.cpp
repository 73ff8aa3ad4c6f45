// SPDX-License-Identifier: GPL-3.0-or-later
// Reduces a starting state to a table.
#include "raftcore/check/StartTable.h"

#include "raftcore/simulation/StartingDisks.h"

#include <algorithm>
#include <set>

namespace raft {

static std::vector<Index> indexesThatMatter(const ClusterConfiguration& start) {
    std::set<Index> indexes{1, start.committed};
    for (const StartingServer& server : start.servers) {
        indexes.insert({server.covered(), server.commitIndex, server.lastIndex()});
        for (Index index = server.covered(); index < server.lastIndex(); ++index) {
            if (server.termAt(index) != server.termAt(index + 1))
                indexes.insert({index, index + 1});
        }
    }
    indexes.erase(0);
    return {indexes.begin(), indexes.end()};
}

StartTable::StartTable(const ClusterConfiguration& start, Term missingTerm, const Premises& premises)
    : logs(start.servers.size())
    , indexes(indexesThatMatter(start))
    , rows(start.servers.size())
    , leaders(premises.leaders)
    , mostUpToDate(start.mostUpToDate())
    , committed(lengthUpTo(start.committed)) {
    for (const std::size_t row : byBeginningOfLog(start.servers)) {
        const StartingServer& server = start.servers[row];
        if (server.snapshot)
            logs[row] = replacedBy(*server.snapshot);
        for (const std::size_t length = lengthUpTo(server.lastIndex()); logs[row].size() < length;)
            logs[row].push_back(server.termAt(indexes[logs[row].size()]));
        const Term term = server.currentTerm.value_or(missingTerm);
        rows[row] = {.id = server.id,
                     .name = server.displayName(),
                     .term = term,
                     .votedFor = term == kAnyTerm ? 0 : server.votedFor,
                     .voting = server.voting,
                     .isKnown = !premises.open.contains(server.id),
                     .committed = lengthUpTo(std::max(server.commitIndex, server.covered()))};
        committed = std::max(committed, rows[row].committed);
        voters += server.voting ? 1 : 0;
        if (server.id == start.leader && term != kAnyTerm)
            leader = row;
    }
    noteVotes();
}

std::size_t StartTable::lengthUpTo(Index index) const {
    return static_cast<std::size_t>(std::upper_bound(indexes.begin(), indexes.end(), index) - indexes.begin());
}

/// From a log that holds the snapshot's last entry, or else from the most up-to-date one that can lead up to it.
std::vector<Term> StartTable::replacedBy(const StartingSnapshot& snapshot) {
    const std::size_t length = lengthUpTo(snapshot.lastIncludedIndex);
    const Term term = snapshot.lastIncludedTerm;
    std::vector<Term> best;
    for (std::vector<Term> log : logs) {
        log.resize(std::min(log.size(), length));
        if (log.size() == length && log.back() == term)
            return log;
        while (!log.empty() && (log.size() == length || log.back() > term))
            log.pop_back();
        if (best.empty() || (!log.empty() && std::pair(log.back(), log.size()) > std::pair(best.back(), best.size())))
            best = std::move(log);
    }
    isGuessed = true;
    best.resize(length, term);
    return best;
}

void StartTable::noteVotes() {
    for (std::size_t row = 0; row < rows.size(); ++row) {
        Row& own = rows[row];
        const auto mayStillAsk = [&](std::size_t rival) {
            // A leader of an earlier term can still make logs longer.
            const bool mayCatchUp = leader && rows[*leader].term < own.term && rows[*leader].term >= rankOf(row).first;
            return rows[rival].term < own.term && (rankOf(rival) >= rankOf(row) || mayCatchUp);
        };
        own.hasNoVoteLeft = own.votedFor != 0 || leader == row || votersWith(mayStillAsk) == 0;
        const auto isItsVoter = [&own](const Row& each) { return each.term == own.term && each.votedFor == own.id; };
        if (own.votedFor == 0 && (leader == row || std::any_of(rows.begin(), rows.end(), isItsVoter)))
            own.votedFor = own.id;
    }
}

std::size_t StartTable::rowOf(ServerId id) const {
    return static_cast<std::size_t>(
        std::find_if(rows.begin(), rows.end(), [id](const Row& each) { return each.id == id; }) - rows.begin());
}

std::pair<Term, std::size_t> StartTable::rankOf(std::size_t row) const {
    return {logs[row].empty() ? 0 : logs[row].back(), logs[row].size()};
}

bool StartTable::holds(std::size_t row, std::size_t length) const {
    const std::vector<Term>& latest = logs[mostUpToDate];
    return length <= std::min(logs[row].size(), latest.size()) && logs[row][length - 1] == latest[length - 1];
}

bool StartTable::mayHaveVoted(std::size_t row, Term term, std::size_t candidate) const {
    if (const auto led = leaders.find(term); led != leaders.end() && led->second != rows[candidate].id)
        return false;
    const Row& own = rows[row];
    return own.voting && (own.term > term || (own.term == term && own.hasNoVoteLeft &&
                                              (own.votedFor == 0 || own.votedFor == rows[candidate].id)));
}

std::size_t StartTable::votersWith(const std::function<bool(std::size_t)>& property) const {
    std::size_t count = 0;
    for (std::size_t row = 0; row < rows.size(); ++row)
        count += rows[row].voting && property(row) ? 1 : 0;
    return count;
}

std::vector<std::size_t> StartTable::commitPointsFor(std::size_t length) const {
    const std::vector<Term>& latest = logs[mostUpToDate];
    std::vector<std::size_t> points;
    for (std::size_t point = length; votersWith([&](std::size_t row) { return holds(row, point); }) >= majority();
         ++point) {
        const Term term = latest[point - 1];
        bool fits = point == length || latest[point - 2] != term;
        for (std::size_t row = 0; fits && row < rows.size(); ++row) {
            const bool mustHold = rankOf(row).first > term || (leader == row && rows[row].term >= term);
            const bool knowsIt = rows[row].committed >= length;
            fits = (!mustHold || holds(row, point)) && (!knowsIt || (holds(row, length) && rows[row].term >= term));
        }
        if (fits)
            points.push_back(point);
    }
    return points;
}

} // namespace raft
