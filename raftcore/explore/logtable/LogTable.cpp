// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/logtable/LogTable.h"

#include "raftcore/explore/logtable/WrittenLogs.h"

#include <algorithm>

// Tables of logs: their limits, their text, and the clusters that they come from or go to.

namespace raft::explore {

static std::string placeInTable(std::size_t row, Index index) {
    return "S" + number(row + 1) + "[" + number(index) + "]";
}

static Text allowedTableTerms() {
    return {QT_TRANSLATE_NOOP("text", "allowed: terms from 1 to %1"), {number(kHighestTableTerm)}};
}

static Expected<void> checkTableHeight(std::size_t servers) {
    return mustBeWithin("", QT_TRANSLATE_NOOP("text", "%1 servers"), servers, 1, kMostTableServers);
}

static Expected<void> checkTableWidth(std::string server, Index entries) {
    if (entries <= kMostTableEntries)
        return {};
    return failure(std::move(server), {QT_TRANSLATE_NOOP("text", "the log has %1 entries"), {number(entries)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: at most %1 in a table"), {number(kMostTableEntries)}});
}

static Expected<void> checkTableLogs(const LogTable& table, Index firstIndex) {
    if (auto fitting = checkTableHeight(table.size()); !fitting)
        return fitting;
    for (std::size_t row = 0; row < table.size(); ++row) {
        if (auto fitting = checkTableWidth("S" + number(row + 1), table[row].size()); !fitting)
            return fitting;
        for (std::size_t column = 0; column < table[row].size(); ++column) {
            const Term term = table[row][column];
            if (term == 0) {
                return failure(placeInTable(row, firstIndex + column),
                               {QT_TRANSLATE_NOOP("text", "index %1 has no term, but a log has no gaps"),
                                {number(firstIndex + column)}},
                               allowedTableTerms());
            }
            if (term > kHighestTableTerm && term != kOpenCell) {
                return failure(placeInTable(row, firstIndex + column),
                               {QT_TRANSLATE_NOOP("text", "term %1"), {number(term)}}, allowedTableTerms());
            }
        }
    }
    return {};
}

std::vector<TableCell> openCellsOf(const Table& table) {
    std::vector<TableCell> cells;
    for (std::size_t row = 0; row < table.logs.size(); ++row) {
        for (std::size_t column = 0; column < table.logs[row].size(); ++column) {
            if (table.logs[row][column] == kOpenCell)
                cells.push_back({static_cast<ServerId>(row + 1), table.notes.firstIndex + column});
        }
    }
    return cells;
}

Term highestTermOf(const Table& table) {
    Term highest = table.notes.premises.lastLed();
    for (const std::vector<Term>& log : table.logs) {
        for (const Term term : log)
            highest = std::max(highest, term == kOpenCell ? 0 : term);
    }
    return highest;
}

static Expected<void> checkPremises(const Table& table) {
    const TableNotes& notes = table.notes;
    const Premises& premises = notes.premises;
    for (const auto& [term, leader] : premises.leaders) {
        if (auto valid =
                firstFailure({mustBeWithin("led", QT_TRANSLATE_NOOP("text", "term %1"), term, 1, kHighestTableTerm),
                              mustBeWithin("led", QT_TRANSLATE_NOOP("text", "there is no server %1"), leader, 1,
                                           table.logs.size())});
            !valid)
            return valid;
    }
    Term highest = highestTermOf(table);
    for (const Term term : notes.currentTerms)
        highest = std::max(highest, term);
    if (premises.lastTerm != 0 && (premises.lastTerm < highest || premises.lastTerm > kHighestTableTerm))
        return failure({}, {QT_TRANSLATE_NOOP("text", "no term after %1"), {number(premises.lastTerm)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: from the table's highest term, %1, to %2"),
                        {number(highest), number(kHighestTableTerm)}});
    // These are judged by counting the servers that hold an entry, or are behind.
    if (premises.open.contains(notes.leader) ||
        (!premises.open.empty() && (notes.committed != 0 || notes.currentTerms.size() > 1)))
        return failure(
            "*", QT_TRANSLATE_NOOP("text", "this needs whole logs"),
            QT_TRANSLATE_NOOP("text",
                              "allowed: * in the rows of followers, without a commit mark or a currentTerm for each"));
    return mustBeWithin("?", QT_TRANSLATE_NOOP("text", "%1 cells are open"), openCellsOf(table).size(), 0,
                        kMostOpenCells);
}

Expected<void> validate(const Table& table) {
    const TableNotes& notes = table.notes;
    if (auto valid = firstFailure({mustBeWithin("", QT_TRANSLATE_NOOP("text", "the first index is %1"),
                                                notes.firstIndex, 1, kHighestFirstIndex),
                                   checkTableLogs(table.logs, notes.firstIndex),
                                   mustBeWithin("leader", QT_TRANSLATE_NOOP("text", "there is no server %1"),
                                                notes.leader, 0, table.logs.size())});
        !valid)
        return valid;
    if (notes.currentTerms.size() > 1 && notes.currentTerms.size() != table.logs.size()) {
        return failure("currentTerm",
                       {QT_TRANSLATE_NOOP("text", "there are %1 terms"), {number(notes.currentTerms.size())}},
                       QT_TRANSLATE_NOOP("text", "allowed: one for all servers, or one for each"));
    }
    if (auto valid = checkPremises(table); !valid)
        return valid;
    const ClusterConfiguration start = startOf(table);
    for (const StartingServer& server : start.servers) {
        const Term lowest = std::max<Term>(server.lastTerm(), server.id == start.leader ? 1 : 0);
        if (const Term term = server.currentTerm.value_or(lowest); term < lowest || term > kHighestTableTerm) {
            return failure(server.displayName() + ".currentTerm",
                           {QT_TRANSLATE_NOOP("text", "term %1"), {number(term)}},
                           {QT_TRANSLATE_NOOP("text", "allowed: from the log's last term, %1, to %2"),
                            {number(lowest), number(kHighestTableTerm)}});
        }
    }
    // Which log is the most up to date depends on the open cells.
    if (!openCellsOf(table).empty())
        return {};
    return mustBeWithin("committed", QT_TRANSLATE_NOOP("text", "index %1"), notes.committed, 0,
                        start.servers[start.mostUpToDate()].lastIndex());
}

LogTable figure7() {
    return {{1, 1, 1, 4, 4, 5, 5, 6, 6, 6},    {1, 1, 1, 4, 4, 5, 5, 6, 6},          {1, 1, 1, 4},
            {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, {1, 1, 1, 4, 4, 4, 4},
            {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}};
}

Expected<LogTable> tableOf(const Cluster& cluster) {
    if (auto fitting = checkTableHeight(cluster.hosts().size()); !fitting)
        return std::unexpected(fitting.error());
    LogTable table;
    for (const Host& host : cluster.hosts()) {
        const Log& log = host.server.state().persistent.log;
        if (log.baseIndex() > 0) {
            return failure(cluster.nameOf(host.id()), QT_TRANSLATE_NOOP("text", "the log begins after a snapshot"),
                           QT_TRANSLATE_NOOP("text", "allowed: logs from index 1 on"));
        }
        if (auto fitting = checkTableWidth(cluster.nameOf(host.id()), log.lastIndex()); !fitting)
            return std::unexpected(fitting.error());
        std::vector<Term>& row = table.emplace_back();
        for (Index index = 1; index <= log.lastIndex(); ++index)
            row.push_back(log.termAt(index));
    }
    return checkTableLogs(table, 1).transform([&table] { return table; });
}

ClusterConfiguration startOf(const Table& table) {
    ClusterConfiguration start = ClusterConfiguration::ofSize(table.logs.size(), 1);
    start.leader = table.notes.leader;
    start.committed = table.notes.committed;
    const std::vector<Term>& terms = table.notes.currentTerms;
    for (std::size_t row = 0; row < table.logs.size(); ++row) {
        StartingServer& server = start.servers[row];
        server.log.resize(static_cast<std::size_t>(table.notes.firstIndex - 1), Entry{1});
        for (const Term term : table.logs[row])
            server.log.push_back({term == kOpenCell ? 0 : term});
        if (!terms.empty())
            server.currentTerm = terms[std::min(row, terms.size() - 1)];
    }
    return start;
}

std::string textOf(const LogTable& logs, const TableNotes& notes) {
    std::string text = notes.firstIndex == 1 ? "" : "index: " + number(notes.firstIndex) + "\n";
    for (std::size_t row = 0; row < logs.size(); ++row) {
        text += "S" + number(row + 1) + ":";
        for (const Term term : logs[row])
            text += term == kOpenCell ? " ?" : " " + number(term);
        text += notes.premises.open.contains(static_cast<ServerId>(row + 1)) ? " *\n" : "\n";
    }
    if (notes.premises.lastTerm != 0)
        text += "no term after " + number(notes.premises.lastTerm) + "\n";
    for (const auto& [term, leader] : notes.premises.leaders)
        text += "S" + number(leader) + " led term " + number(term) + "\n";
    if (notes.leader != 0)
        text += "leader: S" + number(notes.leader) + "\n";
    if (!notes.currentTerms.empty())
        text += "currentTerm: " + listOf(notes.currentTerms, " ") + "\n";
    if (notes.committed != 0)
        text += "committed: " + number(notes.committed) + "\n";
    return text;
}

void Table::setRow(ServerId server, std::vector<Term> terms, bool isOpen) {
    std::replace(terms.begin(), terms.end(), Term{0}, kOpenCell);
    logs[server - 1] = std::move(terms);
    if (isOpen)
        notes.premises.open.insert(server);
    else
        notes.premises.open.erase(server);
}

Expected<Table> tableFrom(std::string_view text) {
    const auto written = readLogs(text);
    if (!written)
        return std::unexpected(written.error());
    Table table{{}, written->notes};
    for (const WrittenLog& log : written->logs) {
        if (log.server > kMostTableServers) {
            return failure(log.name, QT_TRANSLATE_NOOP("text", "a table has no such server"),
                           {QT_TRANSLATE_NOOP("text", "allowed: S1 to S%1"), {number(kMostTableServers)}});
        }

        table.logs.resize(std::max<std::size_t>(table.logs.size(), log.server));
        table.setRow(log.server, log.terms, log.isOpen);
    }
    return validate(table).transform([&table] { return table; });
}

} // namespace raft::explore
