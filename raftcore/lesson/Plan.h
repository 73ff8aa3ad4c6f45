// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// A lecturer's plans: questions of several lessons in an order, with the minutes that they take.

namespace raft {

/// A part of a plan: "what a majority is [Q9 and Q10] (4)".
struct PlanItem {
    /// The text without the questions in square brackets.
    std::string text{};
    /// 0 if unspecified.
    std::uint32_t minutes = 0;
    /// The numbers of its questions, and of the lessons to go through; neither for a break.
    std::vector<std::uint32_t> questions{};
    std::vector<std::uint32_t> lessons{};
    bool operator==(const PlanItem&) const = default;
};

/// A plan: "15 minutes, “why Raft is subtle”".
struct Plan {
    std::string title{};
    std::vector<PlanItem> items{};
    bool operator==(const Plan&) const = default;
};

/// The plans in a Markdown text. Each is a line "**Title.** item · item": an item names questions as "Q9", "Q9 and
/// Q10", or "Q15 to Q18", and lessons as "lesson 9" or "lessons 1 to 4", and ends with its minutes in brackets. All
/// other lines are ignored.
std::vector<Plan> readPlans(std::string_view text);

} // namespace raft
