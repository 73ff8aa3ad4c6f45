// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

// Cuts a pasted table into lines, labels and cells, without deciding what they mean. Internal to WrittenLogs.h.
namespace raft::explore {

struct TableLine {
    /// What stands before a colon or an equals sign, or else the words before the first number.
    std::string label{};
    /// True if a colon or a separator ends the label, so that no number after it belongs to it.
    bool isLabelClosed = false;
    bool hasColon = false;
    /// Empty for an empty cell; the last one never is.
    std::vector<std::string> cells{};
};

/// With ASCII's signs, and without quotes and emphasis.
std::string inPlainSpelling(std::string text);

bool isTableRule(std::string_view line);

/// Of a text in plain spelling that has no rules. Empty lines are left out.
std::vector<TableLine> tableLinesOf(const std::string& text);

} // namespace raft::explore
