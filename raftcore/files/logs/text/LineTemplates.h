// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/TraceFile.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

// The kinds of lines in a log of text, and what the general reading takes them to say.

namespace raft {

/// A word or a value of a template's example.
struct TemplateWord {
    std::size_t begin = 0;
    std::size_t end = 0;
    /// True if other lines of the template can have something else here. That has no white space in it.
    bool varies = false;
    /// What it is taken for: one of `mappedFieldNames`, or empty.
    std::string field{};
};

/// Lines that have the same words, and other values.
struct LineTemplate {
    /// How many lines there are.
    std::size_t lines = 0;
    /// One of them, as a part of its file's text, and where it stands.
    std::string_view example{};
    LogPlace place{};
    /// Where the example begins to say something, behind its time, level and source file.
    std::size_t message = 0;
    /// In order. Before `message`, only those that have a field. The signs and spaces between two words are the same in
    /// all lines, but for the number of spaces. Behind the last word, lines can differ in any way.
    std::vector<TemplateWord> words{};
    /// What each line says without a word for it, by the names of fields: {"role", "leader"}.
    std::map<std::string, std::string> says{};
    /// Where its role is a number: the roles that numbers stand for.
    std::map<std::string, std::string> roles{};
};

/// What a word says: its letters in the example.
inline std::string_view wordText(const LineTemplate& kind, const TemplateWord& word) {
    return kind.example.substr(word.begin, word.end - word.begin);
}

/// The templates of a log, the most frequent first.
std::vector<LineTemplate> templatesIn(const std::vector<LogFile>& files);

} // namespace raft
