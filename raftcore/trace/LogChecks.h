// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/trace/LogVerdict.h"

// Which of Raft's promises the lines of a log were enough to check.

namespace raft {

struct LogCheck {
    enum class Extent : std::uint8_t { none, partly, whole };
    /// The id of the property or the rule, and its title as a template.
    const char* id = "";
    const char* title = "";
    Extent extent = Extent::none;
    /// Why it was not checked whole, or what to print so that it is; without a full stop.
    Text limit{};
};

/// The properties of Figure 3, one vote per term, and linearizability if there are clients. A log of clients alone has
/// only the last.
std::vector<LogCheck> checksOf(const LogRun& run, const LogVerdict& verdict);

/// The one line that allows all checks; nothing if the log has all of it, or if printing more would not help.
std::optional<Text> lineToPrint(const LogRun& run, const LogVerdict& verdict);

/// True if no step is wrong or in doubt merely because the lines allow no check.
bool isNothingChecked(const LogRun& run, const LogVerdict& verdict);

} // namespace raft
