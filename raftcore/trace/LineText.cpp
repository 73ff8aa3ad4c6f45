// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/LineText.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <initializer_list>
#include <string>

// Recognizes the prefixes that loggers put on their lines.

namespace raft {

namespace {

/// Consumes a prefix of a text if it matches the pattern, in which 0 stands for any digit.
bool take(std::string_view& text, std::string_view pattern) {
    const auto fits = [](char wanted, char c) { return wanted == '0' ? isDigit(c) : wanted == c; };
    if (text.size() < pattern.size() || !std::equal(pattern.begin(), pattern.end(), text.begin(), fits))
        return false;
    text.remove_prefix(pattern.size());
    return true;
}

/// Consumes the first pattern that matches.
bool takeOne(std::string_view& text, std::initializer_list<std::string_view> patterns) {
    return std::any_of(patterns.begin(), patterns.end(), [&text](std::string_view each) { return take(text, each); });
}

/// What follows the date and the time, "2026-12-20T17:21:07.665Z [INFO] "; the whole line if there is no time.
std::string_view withoutTime(std::string_view line) {
    std::string_view rest = line;
    skipLeading(rest, " ");
    // The number of the process can come first.
    if (std::string_view process = rest; take(process, "[0")) {
        skipLeading(process, "0123456789");
        if (take(process, "] "))
            rest = process;
    }
    take(rest, "[");
    takeOne(rest, {"0000-00-00 ", "0000-00-00T", "0000/00/00 ", "0000/00/00T"});
    if (!take(rest, "00:00:00"))
        return line;
    skipLeading(rest, ".,0123456789");
    takeOne(rest, {"Z", "+00:00", "-00:00", "+0000", "-0000"});
    take(rest, "]");
    skipLeading(rest, " \t");
    std::string_view level = rest;
    take(level, "[");
    const bool isLevel =
        takeOne(level, {"TRACE", "TRC", "DEBUG", "DBG", "INFO", "INF", "WARNING", "WARN", "ERROR", "ERR"}) &&
        takeOne(level, {"] ", " "});
    skipLeading(level, " ");
    return isLevel ? level : rest;
}

/// What follows `"msg": "` in JSON; the whole line if it has no such message.
std::string_view messageInJson(std::string_view line) {
    std::string_view rest = line;
    const auto skipPast = [&rest](std::string_view key) {
        const std::size_t at = rest.find(key);
        rest.remove_prefix(at == std::string_view::npos ? rest.size() : at + key.size());
        skipLeading(rest, " ");
    };
    skipPast(line.find("\"msg\":") < line.find("\"message\":") ? "\"msg\":" : "\"message\":");
    // Traces of CCF and etcd have an event instead, which begins with its name.
    if (rest.starts_with('{'))
        skipPast("\"function\":");
    if (!take(rest, "\""))
        return line;
    takeOne(rest, {R"(trace","tag":"trace","event":{"name":")", R"(trace","event":{"name":")"});
    return rest.ends_with("\"}") && rest.find('"') == rest.size() - 2 ? rest.substr(0, rest.size() - 2) : rest;
}

/// Whether a line, in lower case, labels the number at `at` as a term: "term 24", "currentterm\": 24", "t0024".
bool callsTerm(std::string_view line, std::size_t at) {
    const std::string_view before = line.substr(0, at);
    const std::string_view word = before.substr(0, before.find_last_not_of(" \t:=\"'([{") + 1);
    return word.ends_with("term") || (before.ends_with('t') && (at == 1 || !isAsciiLetter(before[at - 2])));
}

} // namespace

std::string_view messageIn(std::string_view line) {
    return line.starts_with('{') ? messageInJson(line) : withoutTime(line);
}

std::string_view termIn(std::string_view line, Term term) {
    const std::string lower = lowerCase(std::string(line));
    for (std::size_t at = 0; at < line.size(); ++at) {
        if (!isDigit(line[at]))
            continue;
        const std::size_t end = std::min(line.find_first_not_of("0123456789", at), line.size());
        if (leadingNumber(line.substr(at, end - at)) == term && callsTerm(lower, at))
            return line.substr(at, end - at);
        at = end;
    }
    return {};
}

} // namespace raft
