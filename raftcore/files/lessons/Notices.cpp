// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/Notices.h"

#include <algorithm>

namespace raft {

Error FileNotice::asError() const {
    std::string where;
    for (const LineRange& range : lines)
        where += (where.empty() ? "line " : ", line ") + number(range.first) +
                 (range.last > range.first ? "–" + number(range.last) : "");
    return {where, problem, advice};
}

void addNotice(std::vector<FileNotice>& notices, FileNotice notice) {
    const auto same = std::find_if(notices.begin(), notices.end(), [&notice](const FileNotice& each) {
        return each.problem == notice.problem && each.advice == notice.advice;
    });
    if (same == notices.end())
        return notices.push_back(std::move(notice));
    for (const LineRange& range : notice.lines) {
        const auto place =
            std::lower_bound(same->lines.begin(), same->lines.end(), range.first,
                             [](const LineRange& each, std::size_t first) { return each.first < first; });
        if (place == same->lines.end() || place->first != range.first)
            same->lines.insert(place, range);
    }
}

} // namespace raft
