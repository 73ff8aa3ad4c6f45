// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogFile.h"
#include "raftcore/trace/Doubt.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

// The kinds of lines in a text log, and how the generic reader interprets them.

namespace raft {

/// A word or a value of a template's example.
struct TemplateWord {
    std::size_t begin = 0;
    std::size_t end = 0;
    /// True if other lines of the template can have something else here, without white space.
    bool varies = false;
    /// Its assumed meaning: one of `mappedFieldNames`, or empty.
    std::string field{};
};

/// Lines that have the same words but different values.
struct LineTemplate {
    std::size_t lines = 0;
    /// One of the lines, as a view into its file's text, and its position.
    std::string_view example{};
    LogPlace place{};
    /// Where the example's message begins, after its time, level and source file.
    std::size_t message = 0;
    /// In order. Before `message`, only those that have a field. The punctuation and spaces between two words are the
    /// same in all lines, except for the number of spaces. After the last word, lines can differ in any way.
    std::vector<TemplateWord> words{};
    /// Constant values that apply to every line, by field name: {"role", "leader"}.
    std::map<std::string, std::string> says{};
    /// If the role is a number: the roles that numbers stand for.
    std::map<std::string, std::string> roles{};
    bool isUnderstood = false;
};

inline std::string_view wordText(const LineTemplate& kind, const TemplateWord& word) {
    return kind.example.substr(word.begin, word.end - word.begin);
}

/// How much of a large log is sorted into templates, in bytes.
inline constexpr std::size_t kMostExplained = 4'000'000;

/// That part of a text, if it is one of so many files.
inline std::string_view explainedPartOf(std::string_view text, std::size_t files) {
    const std::size_t most = kMostExplained / files;
    return text.size() <= most ? text : text.substr(0, std::min(text.rfind('\n', most), most));
}

/// The templates of that part of a log, the most frequent first. Lines for which `isUnderstood` differs never share
/// one.
std::vector<LineTemplate> templatesIn(const std::vector<LogFile>& files,
                                      const std::function<bool(const LogPlace&)>& isUnderstood = {});

} // namespace raft
