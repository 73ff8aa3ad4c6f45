// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogBook.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

// The readers of logs, one per format. Internal to raftcore/logs.

namespace raft {

struct LogFile;

/// Reads the lines of a file, in order.
class LineReader {
public:
    LineReader() = default;
    LineReader(const LineReader&) = delete;
    LineReader& operator=(const LineReader&) = delete;
    virtual ~LineReader() = default;

    /// Looks at all files, before any is read.
    virtual void study(const std::vector<LogFile>& /*files*/) {}
    /// A file of this name begins.
    virtual void begin(const std::string& /*file*/) {}
    /// Reads the book's current line.
    virtual void read(LogBook& book) = 0;
    /// The file has ended.
    virtual void end(LogBook& /*book*/) {}
    /// The last file has ended.
    virtual void finish(LogBook& /*book*/) {}
};

/// A log format that can be recognized by its content.
struct LogForm {
    /// Its name in the program's options and in files of mappings: "etcd-trace".
    std::string id;
    std::function<std::unique_ptr<LineReader>()> make;
    /// True if no other format has such lines, so that one line is enough.
    bool isUnmistakable = false;
};

/// All formats. If two explain a log equally well, the earlier one wins.
const std::vector<LogForm>& logForms();
/// The form with this `id`; null if there is none.
const LogForm* formNamed(std::string_view id);

/// Calls `take` for each line of a text, with its number, until it returns false.
void forEachLine(std::string_view text, const auto& take) {
    const char lineEnd = text.find('\n') == std::string_view::npos ? '\r' : '\n';
    for (std::size_t line = 1; !text.empty(); ++line) {
        std::string_view content = takeUntil(text, lineEnd);
        if (content.ends_with('\r'))
            content.remove_suffix(1);
        if (!take(line, content))
            return;
    }
}

/// False for a line that is not counted: an empty one, a row of dashes, a bracket.
inline bool hasWords(std::string_view line) {
    return std::any_of(line.begin(), line.end(),
                       [](char c) { return isAsciiLetter(c) || isDigit(c) || isBeyondAscii(c); });
}

/// The object in a line, after any logger prefix; nothing if there is none.
std::optional<Json> objectIn(std::string_view line);

/// A text in lower case, without "_" and "-": "CurrentTerm" and "current_term" are the same name.
std::string plainName(std::string_view name);

/// The role that a word names, however it is spelled: "Leader", "StateLeader", "pre-candidate".
std::optional<Role> roleNamedIn(std::string_view word);

std::unique_ptr<LineReader> readerOfStates();
std::unique_ptr<LineReader> readerOfEtcd();
std::unique_ptr<LineReader> readerOfCcf();
std::unique_ptr<LineReader> readerOfMaelstrom();
std::unique_ptr<LineReader> readerOfShiviz();
std::unique_ptr<LineReader> readerOfTlc();
std::unique_ptr<LineReader> readerOfHistories();
std::unique_ptr<LineReader> readerOfWords();

} // namespace raft
