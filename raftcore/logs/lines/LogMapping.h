// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogLine.h"
#include "raftcore/values/Error.h"

#include <expected>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

// The meaning of a log's lines, as regular expressions whose groups are named after fields: `.raftmap` files, and
// built-in mappings for well-known programs.

namespace raft {

class LineReader;

/// A kind of line.
struct MappedLine {
    /// The expression that matches it. Its groups are named after fields.
    std::string match{};
    /// Constant values that apply to every such line, by field name.
    std::map<std::string, std::string> says{};
    bool operator==(const MappedLine&) const = default;
};

/// What the lines of a log mean.
struct LogMapping {
    /// A short name, for built-in ones.
    std::string id{};
    std::string title{};
    /// An expression with the group `time`; empty if lines have none.
    std::string time{};
    /// The unit of times that are numbers: one of `timeUnitNames`.
    std::string unit{"us"};
    /// An expression for lines after which a new run begins.
    std::string run{};
    /// True if each file holds the lines of one server, and is named after it.
    bool isFileServer = false;
    /// True if the first entry of a log has index 0.
    bool countsFromZero = false;
    /// The roles, keyed by non-standard words for them.
    std::map<std::string, std::string> roles{};
    /// The `id` of the format that reads all unmatched lines: "words", for example. Empty to skip them.
    std::string otherwise{};
    /// For built-in ones: an expression that matches only this program's logs.
    std::string sign{};
    /// For built-in ones: a campaign for pre-votes is announced in the same words as a real one.
    bool announcesPreVotes = false;
    /// For built-in ones: servers keep their ids, and their names are only shown. Several may have the same name.
    bool keepsIds = false;
    /// The first one that matches a line counts.
    std::vector<MappedLine> lines{};
    bool operator==(const LogMapping&) const = default;
};

/// The names that groups and constants can have.
const std::vector<const char*>& mappedFieldNames();

/// Whether a line gives this in place of a server to say that there is none.
inline bool meansNobody(std::string_view name) {
    return name == "-1" || name == "null" || name == "nil" || name == "None";
}

/// Reads a `.raftmap` file. Errors name the place and what is allowed.
std::expected<LogMapping, std::vector<Error>> readMapping(std::string_view text);

/// The mapping as a `.raftmap` file.
std::string writeMapping(const LogMapping& mapping);

/// The mappings for widely used programs, and for the logs of two courses.
const std::vector<LogMapping>& builtInMappings();
/// The one with this `id`; null if there is none.
const LogMapping* builtInMapping(const std::string& id);

/// True if an expression of a mapping is valid and matches in any line of a text.
bool matchesAnyLine(const std::string& expression, std::string_view text);

/// Reads lines according to a mapping. Its expressions must be valid, as `readMapping` checks.
std::unique_ptr<LineReader> readerOfMapping(const LogMapping& mapping);

} // namespace raft
