// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/lines/LogFile.h"

#include <set>

namespace raft {

std::vector<std::string> distinctNames(const std::vector<LogFile>& files) {
    std::vector<std::string> names(files.size());
    for (bool isLonger = true; isLonger;) {
        isLonger = false;
        for (std::size_t i = 0; i < files.size(); ++i) {
            const std::string& path = files[i].name;
            const std::size_t left = path.size() - names[i].size();
            names[i] = path.substr(left < 2 ? 0 : path.rfind('/', left - 2) + 1);
            isLonger = isLonger || left > 0;
        }
        if (std::set(names.begin(), names.end()).size() == files.size())
            break;
    }
    return names;
}

} // namespace raft
