// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/StartTable.h"
#include "raftcore/simulation/Cluster.h"

#include <string_view>

// Tables of logs, as lectures and exams write them.
namespace raft::explore {

inline constexpr std::size_t kMostTableEntries = 24;
inline constexpr Term kHighestTableTerm = 30;
inline constexpr Index kHighestFirstIndex = 200;

/// A cell with "?": the answer says which terms fit.
inline constexpr Term kOpenCell = kAnyTerm;
inline constexpr std::size_t kMostOpenCells = 4;

/// What a table can say besides its logs.
struct TableNotes {
    /// The index of the first column. Before it, all servers have the same entries, of term 1.
    Index firstIndex = 1;
    ServerId leader = 0;
    Index committed = 0;
    /// None, one for all servers, or one for each.
    std::vector<Term> currentTerms{};
    Premises premises{};

    bool operator==(const TableNotes&) const = default;
};

struct Table {
    /// From S1 on.
    LogTable logs{};
    TableNotes notes{};

    bool operator==(const Table&) const = default;

    /// Replaces a row by a written log, in which 0 stands for "?".
    void setRow(ServerId server, std::vector<Term> terms, bool isOpen);
};

/// An error that names the server, the index and what is allowed, unless the table is within its limits.
Expected<void> validate(const Table& table);
/// The cells with "?", row by row.
std::vector<TableCell> openCellsOf(const Table& table);
/// The highest term that the cells or the premises name.
Term highestTermOf(const Table& table);

/// The logs of Figure 7: the leader, then (a) to (f).
LogTable figure7();
/// The logs of a cluster; an error if they do not fit into a table, or begin after a snapshot.
Expected<LogTable> tableOf(const Cluster& cluster);
/// Reads a valid table in any notation of WrittenLogs.h. An error names the line, or the cell.
Expected<Table> tableFrom(std::string_view text);
/// The table as lines that `tableFrom` reads: "S1: 1 1 2".
std::string textOf(const LogTable& logs, const TableNotes& notes = {});
/// A valid table as a start that has not been judged. Open cells get the term 0.
ClusterConfiguration startOf(const Table& table);

} // namespace raft::explore
