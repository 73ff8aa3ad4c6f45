// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/JsonValue.h"
#include "raftcore/logs/lines/LogLine.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// The data that the readers of logs collect. Internal to raftcore/logs.

namespace raft {

/// The meaningful lines of a log, and the properties that they share.
struct LogBook {
    LogLines lines{};
    /// The names of tests, and their positions.
    std::vector<std::pair<LogPlace, std::string>> titles{};
    /// The servers that the log lists, besides those that print lines.
    std::vector<std::string> servers{};
    /// Each server's display name, keyed by the name that lines use for it.
    std::map<std::string, std::string> names{};
    /// As in `LogMapping`.
    bool keepsIds = false;
    /// True if the first entry of a log has index 0.
    bool countsFromZero = false;
    /// Free text reports the end of a log only occasionally.
    bool isFreeText = false;
    /// The lines have clues. With `areFilesRuns`, each file holds a separate run instead of one server.
    bool isText = false;
    bool areFilesRuns = false;
    /// The log mentions shards, but the Raft lines don't say which shard they belong to.
    bool hasUnnamedGroups = false;
    /// By file and line: whether it was understood. Lines beyond the end were not.
    std::vector<std::vector<bool>> understood{};
    Findings findings{};
    /// The lines that begin like states but cannot be read.
    std::vector<LogPlace> damaged{};
    /// False if the text of the lines will never be shown.
    bool keepsText = true;

    /// The line that is being read.
    LogPlace place{};
    std::string_view content{};
    /// A run has ended, and the next meaningful line begins a new one.
    bool isRunOver = false;
    /// A test has printed its name but not yet its end; and the previous run was ended only by such a name.
    bool isInTest = false;
    bool isEndedByTitle = false;

    /// Stores what the current line says.
    void add(LogLine line);
    /// Notes whether a line was understood; `add` does so for the current one.
    void markUnderstood(const LogPlace& line, bool isSo = true);
    [[nodiscard]] bool isUnderstood(const LogPlace& line) const;
    /// Handles a line of a test program: the name of a test, its end, or its verdict. False for any other line.
    bool takeTestLine();
    /// True if a test printed its name earlier in the same file.
    [[nodiscard]] bool hasTitleBefore(const LogPlace& later) const;
    void addTitle(std::string_view title);
    /// Adds the current line number to all problems after the first `before`.
    void placeProblems(std::size_t before);
};

/// The index before index 0, in a log that counts from 0.
inline constexpr Index kBeforeFirst = ~Index{0};

} // namespace raft
