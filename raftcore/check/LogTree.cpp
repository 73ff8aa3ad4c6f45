// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/LogTree.h"

#include <algorithm>
#include <bit>
#include <set>

// Builds the tree of logs, and computes with sets of them.

namespace raft {

/// Of more terms in a row that a table does not mention, only the last ones can have leaders.
static constexpr Term kMostUnseenTerms = 30;

LogSet LogSet::of(std::size_t log) {
    LogSet set;
    set.words[log / 64] = std::uint64_t{1} << log % 64;
    return set;
}

LogSet LogSet::below(std::size_t end) {
    LogSet set;
    for (std::size_t i = 0; i * 64 < end; ++i)
        set.words[i] = end - i * 64 >= 64 ? ~std::uint64_t{0} : (std::uint64_t{1} << end % 64) - 1;
    return set;
}

std::size_t LogSet::last() const {
    for (std::size_t i = words.size(); i-- > 0;) {
        if (words[i] != 0)
            return i * 64 + 63 - static_cast<std::size_t>(std::countl_zero(words[i]));
    }
    return 0;
}

LogSet LogSet::operator&(const LogSet& other) const {
    LogSet both = *this;
    for (std::size_t i = 0; i < words.size(); ++i)
        both.words[i] &= other.words[i];
    return both;
}

LogSet LogSet::operator|(const LogSet& other) const {
    LogSet either = *this;
    for (std::size_t i = 0; i < words.size(); ++i)
        either.words[i] |= other.words[i];
    return either;
}

LogSet LogSet::operator~() const {
    LogSet rest = *this;
    for (std::uint64_t& word : rest.words)
        word = ~word;
    return rest;
}

static std::size_t differentEntriesIn(const LogTable& table) {
    std::set<std::pair<std::size_t, Term>> entries;
    for (const std::vector<Term>& log : table) {
        for (std::size_t column = 0; column < log.size(); ++column)
            entries.emplace(column, log[column]);
    }
    return entries.size();
}

bool LogTree::fits(const StartTable& table) {
    return table.rows.size() <= kMostTableServers && differentEntriesIn(table.logs) < LogSet::kCapacity;
}

LogTree::LogTree(const StartTable& table) : logs(1), terms(1), rows(table.rows.size(), 0) {
    std::set<Term> mentioned{0};
    for (std::size_t row = 0; row < rows.size(); ++row) {
        mentioned.insert(table.logs[row].begin(), table.logs[row].end());
        mentioned.insert(table.rows[row].term);
    }
    for (const auto& led : table.leaders)
        mentioned.insert(led.first);
    mentioned.erase(kAnyTerm);
    mentioned.insert(*mentioned.rbegin() + 1);
    std::size_t room = LogSet::kCapacity - 1 - differentEntriesIn(table.logs);
    logs[0].voters = LogSet::of(0);
    for (const Term next : mentioned) {
        const Term distance = next - terms.back().number;
        isComplete = isComplete && distance <= kMostUnseenTerms;
        for (Term term = next + 1 - std::min(distance, kMostUnseenTerms); term <= next; ++term) {
            terms.push_back({term, LogSet::below(logs.size())});
            addEntries(table.logs, terms.size() - 1);
            addGhosts(terms.size() - 1, room);
        }
    }
    relate();
}

/// Adds the entries of a term, and moves each row on to its last one.
void LogTree::addEntries(const LogTable& table, Term term) {
    const std::size_t first = logs.size();
    TreeTerm& own = terms.back();
    for (std::size_t row = 0; row < table.size(); ++row) {
        const auto count = static_cast<std::size_t>(std::count(table[row].begin(), table[row].end(), own.number));
        if (count == 0)
            continue;
        own.base = rows[row];
        while (logs.size() < first + count) {
            const std::size_t parent = own.end == 0 ? own.base : own.end;
            own.end = logs.size();
            logs.push_back({term, logs[parent].length + 1, false, parent});
            logs.back().voters = LogSet::below(logs.size());
        }
        rows[row] = first + count - 1;
    }
}

/// The leader of a term with entries in the table can only append after those; any other leader, anywhere.
void LogTree::addGhosts(Term term, std::size_t& room) {
    const std::size_t first = logs.size();
    for (std::size_t parent = terms.back().end; parent < first; ++parent) {
        if (logs[parent].hasGhosts)
            continue;
        isComplete = isComplete && room > 0;
        if (room == 0)
            break;
        --room;
        logs.push_back({term, logs[parent].length, true, parent});
    }
    for (std::size_t log = first; log < logs.size(); ++log)
        logs[log].voters = LogSet::below(logs.size());
}

void LogTree::relate() {
    // By the log without ghosts: its own prefixes, and the logs with ghosts that it has got so far.
    std::vector<LogSet> haunted(logs.size());
    for (std::size_t log = 0; log < logs.size(); ++log) {
        TreeLog& own = logs[log];
        const LogSet itself = LogSet::of(log);
        own.prefixes = (own.hasGhosts ? haunted[own.parent] : logs[own.parent].prefixes) | itself;
        haunted[own.hasGhosts ? own.parent : log] = own.prefixes;
        for (std::size_t part = own.hasGhosts ? own.parent : log;; part = logs[part].parent) {
            logs[part].extensions = logs[part].extensions | itself;
            if (part == 0)
                break;
        }
    }
}

std::size_t LogTree::withGhost(std::size_t log, Term term) const {
    const std::size_t parent = logs[log].hasGhosts ? logs[log].parent : log;
    for (std::size_t each = at(term).earlier.last() + 1; each < logs.size() && logs[each].term == term; ++each) {
        if (logs[each].hasGhosts && logs[each].parent == parent)
            return each;
    }
    return 0;
}

LogSet LogTree::before(const LogSet& after, const LogSet& offered) const {
    // The longest prefix has the fewest extensions.
    const std::size_t longest = (after & offered).last();
    return longest == 0 ? after : after | (LogSet::below(logs.size()) & ~logs[longest].extensions);
}

std::vector<std::size_t> LogTree::tipsBefore(Term term) const {
    std::vector<std::size_t> tips;
    for (std::size_t log = 1; log < logs.size() && logs[log].term < term; ++log) {
        if (logs[log].hasGhosts)
            continue;
        std::erase(tips, logs[log].parent);
        tips.push_back(log);
    }
    return tips;
}

} // namespace raft
