// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace raft {

/// The content of a log, and its name or path.
struct LogFile {
    std::string name;
    std::string text;
    /// True if it was taken for GBK.
    bool isEncodingGuessed = false;
};

/// The files' names, with as many of their folders as it takes to tell them apart: "n1.log", or "node1/out.txt".
std::vector<std::string> distinctNames(const std::vector<LogFile>& files);

} // namespace raft
