// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/logtable/LogTable.h"

// Reads a heading that says what the columns mean. Internal to WrittenLogs.h.
namespace raft::explore {

/// What a row says besides its log.
struct RowState {
    std::optional<Term> currentTerm{};
    Index commitIndex = 0;
    bool leads = false;
};

/// If `text` has such a heading, its rows become lines such as "S1: 1 1 2", and the rest of each is returned. Otherwise
/// nothing is returned. The text is in plain spelling (TableLines.h).
Expected<std::vector<RowState>> takeColumns(std::string& text);

} // namespace raft::explore
