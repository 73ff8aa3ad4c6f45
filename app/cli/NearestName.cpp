// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/NearestName.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

namespace raftarium {

/// How many letters have to be added, removed, replaced, or swapped with their neighbour.
static std::size_t typosBetween(const std::string& one, const std::string& other) {
    std::vector typos(one.size() + 1, std::vector<std::size_t>(other.size() + 1));
    for (std::size_t i = 0; i <= one.size(); ++i) {
        for (std::size_t j = 0; j <= other.size(); ++j) {
            std::size_t least = i + j;
            if (i > 0 && j > 0)
                least = std::min({typos[i - 1][j] + 1, typos[i][j - 1] + 1,
                                  typos[i - 1][j - 1] + (one[i - 1] == other[j - 1] ? 0 : 1)});
            if (i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1])
                least = std::min(least, typos[i - 2][j - 2] + 1);
            typos[i][j] = least;
        }
    }
    return typos.back().back();
}

std::string nearestName(const std::string& typed, const std::vector<std::string>& names) {
    constexpr std::size_t kLettersPerTypo = 3;
    constexpr std::size_t kMostTypos = 3;
    const std::string word = raft::lowerCase(typed);
    const std::size_t allowed = std::min(kMostTypos, word.size() / kLettersPerTypo);
    std::string nearest;
    std::size_t least = std::string::npos;
    for (const std::string& name : names) {
        if (word.size() > name.size() + allowed)
            continue;
        const std::string lower = raft::lowerCase(name);
        const std::size_t typos = typosBetween(word, lower);
        if (typos < least && (typos <= allowed || (allowed > 0 && lower.starts_with(word)))) {
            nearest = name;
            least = typos;
        }
    }
    return nearest;
}

} // namespace raftarium
