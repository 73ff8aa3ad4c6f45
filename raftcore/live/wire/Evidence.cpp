// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/wire/Evidence.h"

#include <algorithm>

// Compares each candidate with all cases.

namespace raft::own {

Numbers numbersIn(const Json& object) {
    Numbers all;
    for (const StateVariable& each : variablesOf(object)) {
        if (const auto value = wholeOf(each.value))
            all[each.path] = *value;
    }
    return all;
}

std::size_t rankOfPath(const std::string& path, std::string_view meaning) {
    return rankOf(path.substr(path.rfind('.') + 1), meaning).value_or(std::string::npos);
}

std::optional<Evidence::Match> Evidence::best() const {
    std::optional<Match> best;
    if (std::all_of(cases_.begin(), cases_.end(),
                    [this](const auto& each) { return each.second == cases_.front().second; }))
        return best;
    const auto highest = std::max_element(cases_.begin(), cases_.end(),
                                          [](const auto& a, const auto& b) { return a.second < b.second; });
    for (const auto& [name, value] : highest->first) {
        const Match match{name, highest->second - value};
        // "None" can be written as a negative number, or not at all.
        const auto fits = [&](const auto& each) {
            const auto found = each.first.find(match.name);
            return each.second ==
                   (found == each.first.end() ? 0 : std::max<std::int64_t>(found->second + match.shift, 0));
        };
        if (std::abs(match.shift) <= (isIndex_ ? 1 : 0) && std::all_of(cases_.begin(), cases_.end(), fits) &&
            (!best || rankOfPath(name, meaning_) < rankOfPath(best->name, meaning_)))
            best = match;
    }
    return best;
}

void Evidence::noteIn(OwnNames& names) const {
    if (const auto match = best())
        names[meaning_] = match->name;
}

} // namespace raft::own
