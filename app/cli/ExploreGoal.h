// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/model/Goal.h"

#include <string>
#include <vector>

/// The goals of `raftarium explore --until`.
namespace raftarium::exploring {

/// The goals that are a single word: "broken", "stuck", and the names of the promises.
std::vector<std::string> goalNames();

/// All ways to write a goal, for errors and the help text.
std::string goalForms();

/// Reads a goal for a search that starts with this cluster. An error names the option, the place and what is allowed.
raft::Expected<raft::explore::Goal> readGoal(const std::string& text, const raft::Cluster& cluster,
                                             raft::explore::TableNotes& notes);
/// True for "stuck", which is not a Goal, but has a search of its own.
bool meansStuck(const std::string& text);

/// True if a goal is meant as a table of logs.
bool looksLikeLogs(const std::string& text);

/// A goal that `readGoal` returned, as a statement without its full stop: "S2 is leader".
std::string statementOf(const raft::explore::Goal& goal, const raft::Cluster& cluster);

} // namespace raftarium::exploring
