// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/BranchNames.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

// Recognizes generated names by their form, because files do not record who chose a name.

namespace scene {

std::string branchName(const std::string& name, const Words& words) {
    if (name == "main")
        return words.say(QT_TRANSLATE_NOOP("text", "main"));
    std::string_view number = name;
    const std::string pattern = std::string(raft::takeUntil(number, ' ')) + " %1";
    if (number.empty() || !std::all_of(number.begin(), number.end(), raft::isDigit))
        return name;
    for (const char* each : {QT_TRANSLATE_NOOP("text", "branch %1"), QT_TRANSLATE_NOOP("text", "undone %1")}) {
        if (each == pattern)
            return words.say({each, {std::string(number)}});
    }
    return name;
}

} // namespace scene
