// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Plan.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

// Looks for numbers after "Q", and in the last brackets.

namespace raft {

namespace {

/// Adds a number, or the range from the previous number to it.
void add(std::vector<std::uint32_t>& numbers, std::uint32_t number, bool isRange) {
    // A range longer than any course is a typo.
    constexpr std::size_t kLongest = 1'000;
    for (std::uint32_t each = isRange ? numbers.back() + 1 : number; each <= number && numbers.size() < kLongest;
         ++each)
        numbers.push_back(each);
}

PlanItem itemOf(std::string_view text) {
    PlanItem item;
    item.text = text;
    if (const std::size_t begin = text.find(" [Q"); begin != std::string_view::npos)
        item.text.erase(begin, text.find(']', begin) - begin + 1);
    if (const std::size_t bracket = text.rfind('('); bracket != std::string_view::npos)
        item.minutes = leadingNumber(text.substr(bracket + 1));
    for (std::size_t at = text.find('Q'); at != std::string_view::npos; at = text.find('Q', at + 1)) {
        if (const std::uint32_t number = leadingNumber(text.substr(at + 1)))
            add(item.questions, number, !item.questions.empty() && text.substr(0, at).ends_with(" to "));
    }
    for (const std::string_view word : {"esson ", "essons "}) {
        const std::size_t at = text.find(word);
        const std::uint32_t first = at == std::string_view::npos ? 0 : leadingNumber(text.substr(at + word.size()));
        if (first == 0)
            continue;
        item.lessons.push_back(first);
        const std::size_t to = text.find(" to ", at);
        if (const std::uint32_t last = to == std::string_view::npos ? 0 : leadingNumber(text.substr(to + 4));
            last > first)
            add(item.lessons, last, true);
    }
    return item;
}

} // namespace

std::vector<Plan> readPlans(std::string_view text) {
    static constexpr std::string_view kBetween = " · ";
    std::vector<Plan> plans;
    while (!text.empty()) {
        std::string_view line = takeUntil(text, '\n');
        const std::size_t title = line.starts_with("**") ? line.find("**", 2) : std::string_view::npos;
        if (title == std::string_view::npos)
            continue;
        Plan plan;
        plan.title = line.substr(2, title - 2);
        if (plan.title.ends_with('.'))
            plan.title.pop_back();
        line.remove_prefix(std::min(line.find_first_not_of(' ', title + 2), line.size()));
        while (!line.empty()) {
            const std::size_t next = std::min(line.find(kBetween), line.size());
            plan.items.push_back(itemOf(line.substr(0, next)));
            line.remove_prefix(std::min(next + kBetween.size(), line.size()));
        }
        plans.push_back(std::move(plan));
    }
    return plans;
}

} // namespace raft
