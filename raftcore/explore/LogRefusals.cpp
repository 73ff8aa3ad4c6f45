// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/LogTree.h"

#include <algorithm>

// The rules that forbid a table of logs, each with the cells that show it.

namespace raft::explore {

namespace {

/// Rows and columns count from 0.
TableCell tableCellAt(std::size_t row, std::size_t column) { return {static_cast<ServerId>(row + 1), column + 1}; }

std::string nameOfRow(std::size_t row) { return "S" + number(row + 1); }

OccurrenceReply refusalWith(Text brief, Text detail, std::vector<TableCell> cells) {
    OccurrenceReply reply{OccurrenceReply::Verdict::no, std::move(brief), std::move(detail)};
    reply.cells = std::move(cells);
    return reply;
}

std::optional<OccurrenceReply> refusalOfOrder(const LogTable& table, std::size_t row) {
    const std::vector<Term>& log = table[row];
    const auto column = static_cast<std::size_t>(std::is_sorted_until(log.begin(), log.end()) - log.begin());
    if (column == log.size())
        return std::nullopt;
    OccurrenceReply reply =
        refusalWith({QT_TRANSLATE_NOOP("text", "No: %1 would hold term %2 after term %3"),
                     {nameOfRow(row), number(log[column]), number(log[column - 1])}},
                    QT_TRANSLATE_NOOP("text", "Terms never decrease along a log: a leader appends entries of its own "
                                              "term, and holds none of a later one."),
                    {tableCellAt(row, column - 1), tableCellAt(row, column)});
    reply.rule = Rule::leaders2;
    return reply;
}

/// The first column in which two logs differ, or the length of the shorter one.
std::size_t firstDifferenceOf(const std::vector<Term>& one, const std::vector<Term>& other) {
    return static_cast<std::size_t>(std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first -
                                    one.begin());
}

std::optional<OccurrenceReply> refusalOfMatching(const LogTable& table, std::size_t one, std::size_t other) {
    const std::size_t end = std::min(table[one].size(), table[other].size());
    for (std::size_t column = firstDifferenceOf(table[one], table[other]); column < end; ++column) {
        if (table[one][column] != table[other][column])
            continue;
        OccurrenceReply reply = refusalWith(
            {QT_TRANSLATE_NOOP("text", "No: %1 and %2 would share entry %3, but not entry %4"),
             {nameOfRow(one), nameOfRow(other), number(column + 1), number(column)}},
            QT_TRANSLATE_NOOP("text", "Two logs with the same term at one index are the same up to that index."),
            {tableCellAt(one, column - 1), tableCellAt(one, column), tableCellAt(other, column - 1),
             tableCellAt(other, column)});
        reply.property = Property::logMatching;
        return reply;
    }
    return std::nullopt;
}

/// Log Matching holds, so a term that both logs have after they part begins at different indexes.
std::optional<OccurrenceReply> refusalOfLeaders(const LogTable& table, std::size_t one, std::size_t other) {
    const std::size_t parting = firstDifferenceOf(table[one], table[other]);
    for (std::size_t column = parting; column < table[one].size(); ++column) {
        const Term term = table[one][column];
        const auto there =
            static_cast<std::size_t>(std::find(table[other].begin(), table[other].end(), term) - table[other].begin());
        if (there < parting || there == table[other].size())
            continue;
        OccurrenceReply reply = refusalWith(
            {QT_TRANSLATE_NOOP("text", "No: term %1 would need two leaders"), {number(term)}},
            {QT_TRANSLATE_NOOP("text", "Term %1 begins at index %2 on %3, but at index %4 on %5. A term has one "
                                       "leader, and all its entries come from that leader's log."),
             {number(term), number(column + 1), nameOfRow(one), number(there + 1), nameOfRow(other)}},
            {tableCellAt(one, column), tableCellAt(other, there)});
        reply.property = Property::electionSafety;
        return reply;
    }
    return std::nullopt;
}

/// The first cell that holds the last entry of a log without ghosts.
TableCell cellHolding(const LogTable& table, const TreeLog& log) {
    const auto column = static_cast<std::size_t>(log.length - 1);
    std::size_t row = 0;
    while (table[row].size() <= column || table[row][column] != log.term)
        ++row;
    return tableCellAt(row, column);
}

} // namespace

std::optional<OccurrenceReply> refusalOfShape(const LogTable& table) {
    for (std::size_t row = 0; row < table.size(); ++row) {
        if (auto refusal = refusalOfOrder(table, row))
            return refusal;
    }
    for (const auto refusalOfPair : {refusalOfMatching, refusalOfLeaders}) {
        for (std::size_t one = 0; one < table.size(); ++one) {
            for (std::size_t other = one + 1; other < table.size(); ++other) {
                if (auto refusal = refusalOfPair(table, one, other))
                    return refusal;
            }
        }
    }
    return std::nullopt;
}

// An entry that survives was in some log all the time, and entries on different branches were in different logs.
std::optional<OccurrenceReply> refusalOfVotes(const LogTable& table, const LogTree& tree) {
    for (Term term = 1; term < tree.afterwards(); ++term) {
        if (tree.at(term).end == 0)
            continue;
        std::vector<TableCell> cells;
        for (const std::size_t tip : tree.tipsBefore(term)) {
            if (tip > tree.at(term).base)
                cells.push_back(cellHolding(table, tree.logs[tip]));
        }
        const std::size_t willing = table.size() - std::min(cells.size(), table.size());
        if (willing >= tree.majority())
            continue;
        cells.push_back(cellHolding(table, tree.logs[tree.at(term).earlier.last() + 1]));
        OccurrenceReply reply = refusalWith(
            {QT_TRANSLATE_NOOP("text", "No: the leader of term %1 could not have been elected"), {number(term)}},
            {QT_TRANSLATE_NOOP("text", "Each marked entry of an earlier term was on a different server, whose log was "
                                       "more up to date than that leader's. So at most %1 of the %2 servers could "
                                       "vote for it, and it needed %3."),
             {number(willing), number(table.size()), number(tree.majority())}},
            std::move(cells));
        reply.rule = Rule::electionRestriction;
        return reply;
    }
    return std::nullopt;
}

OccurrenceReply refusalOfHistories(const LogTable& table, const LogTree& tree) {
    std::vector<TableCell> cells;
    for (const std::size_t tip : tree.tipsBefore(tree.afterwards())) {
        for (std::size_t row = 0; row < table.size(); ++row) {
            if (tree.rows[row] == tip)
                cells.push_back(tableCellAt(row, table[row].size() - 1));
        }
    }
    OccurrenceReply reply = refusalWith(
        QT_TRANSLATE_NOOP("text", "No: no order of leaders leaves these logs"),
        {QT_TRANSLATE_NOOP("text", "Every choice of leaders and voters among these %1 servers was tried, with any "
                                   "number of terms. Each needs a vote for a log that is less up to date, or a server "
                                   "that loses an entry without a conflict."),
         {number(table.size())}},
        std::move(cells));
    reply.rule = Rule::electionRestriction;
    return reply;
}

} // namespace raft::explore
