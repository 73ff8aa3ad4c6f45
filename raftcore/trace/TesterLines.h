// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Violation.h"
#include "raftcore/protocol/Rule.h"

#include <optional>
#include <string>
#include <string_view>

// The phrases of Go's test program and of the tester of MIT's labs.

namespace raft {

enum class TestLine : std::uint8_t { none, title, end, verdict };
TestLine testLineOf(std::string_view line);

/// The property or the rule that a verdict reports as broken; nothing if it reports none.
std::optional<Property> propertyInVerdict(std::string_view verdict);
std::optional<Rule> ruleInVerdict(std::string_view verdict);

/// Writes "term 3 has 2 (>1) leaders", and reads the term in it.
std::string twoLeadersVerdict(Term term, std::size_t leaders);
std::optional<Term> termWithTwoLeaders(std::string_view verdict);

} // namespace raft
