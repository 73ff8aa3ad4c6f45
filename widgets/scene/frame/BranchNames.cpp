// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/BranchNames.h"

#include <algorithm>
#include <array>

// Recognizes generated names by their form, because files do not record who chose a name.

namespace scene {

std::string branchName(const std::string& name, const Words& words) {
    if (name == "main")
        return words.say(QT_TRANSLATE_NOOP("text", "main"));
    static constexpr std::array kNumbered{QT_TRANSLATE_NOOP("text", "branch %1"),
                                          QT_TRANSLATE_NOOP("text", "undone %1")};
    const auto space = name.find(' ');
    const auto isDigit = [](char letter) { return letter >= '0' && letter <= '9'; };
    if (space == std::string::npos || space + 1 == name.size() ||
        !std::all_of(name.begin() + static_cast<std::ptrdiff_t>(space) + 1, name.end(), isDigit))
        return name;
    for (const char* each : kNumbered) {
        if (std::string(each) == name.substr(0, space) + " %1")
            return words.say({each, {name.substr(space + 1)}});
    }
    return name;
}

} // namespace scene
