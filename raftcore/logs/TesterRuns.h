// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/LogReading.h"

// Builds runs from the pages of MIT's tester, alone or with the student's log. Internal to raftcore/logs.

namespace raft {

/// Reads files of which at least one is such a page. A page's content goes into the log's run whose times match it; if
/// none does, a remark says so. Without a log, each page is a run. A page has all its data in one line, so its entries
/// are counted instead of its lines.
std::expected<LogContent, std::vector<Error>> readWithTesterPages(std::vector<LogFile> files, const LogReading& how);

} // namespace raft
