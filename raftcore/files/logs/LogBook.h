// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/JsonValue.h"
#include "raftcore/files/logs/LogLine.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// What the readers of logs gather. Internal to raftcore/files.

namespace raft {

/// The lines of a log that say something, and what holds for all of them.
struct LogBook {
    LogLines lines{};
    /// The names of tests, and where they stand.
    std::vector<std::pair<LogPlace, std::string>> titles{};
    /// The servers that the log says it has, besides those that speak.
    std::vector<std::string> servers{};
    /// What a server is called, by the name that lines use for it.
    std::map<std::string, std::string> names{};
    /// True if the first entry of a log has index 0.
    bool countsFromZero = false;
    /// Lines tell only now and then how a log ends.
    bool leavesOut = false;
    /// The lines have clues, and the files are runs of their own rather than servers.
    bool isText = false;
    bool areFilesRuns = false;
    /// The log tells of shards, and the lines of Raft do not say whose they are.
    bool hasUnnamedGroups = false;
    /// How many lines were left out because they say the same again, and how many were kept that only name a server.
    std::size_t repeated = 0;
    std::size_t silent = 0;
    Findings findings{};
    /// The lines that begin as states and cannot be read.
    std::vector<LogPlace> damaged{};
    /// False if nobody is going to look at the words of the lines.
    bool keepsText = true;

    /// The line that is being read.
    LogPlace place{};
    std::string_view content{};
    /// True until the next run says something.
    bool isRunOver = false;
    /// A test has said its name and not yet its end; and that is all that has ended the run before.
    bool isInTest = false;
    bool isEndedByTitle = false;

    /// Keeps what the present line says.
    void add(LogLine line);
    /// Takes a line of a test program: the name of a test, its end, or its verdict. False if it is none.
    bool takeTestLine();
    /// True if a test has said its name in the same file before this place.
    [[nodiscard]] bool hasTitleBefore(const LogPlace& later) const;
    /// Notes the name of a test.
    void addTitle(std::string_view title);
    /// Gives the problems since there were `before` the number of the present line.
    void placeProblems(std::size_t before);
};

/// The index in front of index 0, in a log that counts from 0.
inline constexpr Index kBeforeFirst = ~Index{0};

} // namespace raft
