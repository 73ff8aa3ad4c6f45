// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Letters.h"
#include "raftcore/values/Text.h"

namespace raft {

/// What the verdict on a log rests on, in the user's language. It is kept as the description of the log's recording, so
/// that saved runs and exports have it too.
struct LogSummary {
    /// What to say in place of "no wrong step"; usually empty.
    std::string headline{};
    /// How much was understood; then what was checked, and what was not.
    std::vector<std::string> lines{};

    /// An empty line follows the headline.
    [[nodiscard]] std::string description() const {
        return (headline.empty() ? "" : headline + "\n\n") + listOf(lines, "\n");
    }

    static LogSummary of(std::string_view description) {
        LogSummary summary;
        while (!description.empty())
            summary.lines.emplace_back(takeUntil(description, '\n'));
        if (summary.lines.size() > 2 && summary.lines[1].empty()) {
            summary.headline = summary.lines.front();
            summary.lines.erase(summary.lines.begin(), summary.lines.begin() + 2);
        }
        return summary;
    }
};

} // namespace raft
