// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/logs/TextPattern.h"
#include "raftcore/files/logs/text/LineTemplates.h"

#include <string>
#include <string_view>
#include <vector>

// Makes expressions out of the examples of templates, for people who do not want to write them.

namespace raft {

/// A template with all the words that a person can mark: also those before its message, but none far into a long line.
LineTemplate withAllWords(LineTemplate kind);

/// Gives a stretch of the example a field. The stretch becomes one word, whatever words were there.
void markStretch(LineTemplate& kind, std::size_t begin, std::size_t end, const std::string& field);

/// Marks what the groups of an expression find in the example, and nothing else. False, and no change, if the
/// expression does not find the example.
bool markGroups(LineTemplate& kind, const TextPattern& pattern);

/// An expression that finds the lines of a template, with a group for each word that has a field. Of `all` templates,
/// it finds no other one that has further words.
std::string expressionFor(const LineTemplate& kind, const std::vector<LineTemplate>& all);

} // namespace raft
