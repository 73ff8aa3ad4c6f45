// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/lines/LogBook.h"

#include "raftcore/logs/lines/LineShape.h"
#include "raftcore/trace/TesterLines.h"

#include <algorithm>

// Collects lines as they are read.

namespace raft {

/// The longest name of a test, and how much of a line is shown, in characters.
static constexpr std::size_t kMostTitle = 80;
static constexpr std::size_t kMostShown = 300;
/// No character has more than four bytes.
static constexpr std::size_t kMostBytes = 4 * (kMostShown + 1);

const std::vector<const char*>& lineKindNames() {
    static const std::vector<const char*> names{"state", "start",   "stop",      "send",   "deliver",
                                                "lose",  "timeout", "heartbeat", "client", "apply"};
    // Verdicts are recognized by their wording, so they have no name here.
    return names;
}

void LogBook::markUnderstood(const LogPlace& line, bool isSo) {
    understood.resize(std::max(understood.size(), line.file + 1));
    std::vector<bool>& marks = understood[line.file];
    if (marks.size() <= line.line)
        marks.resize(2 * line.line + 1);
    marks[line.line] = isSo;
}

bool LogBook::isUnderstood(const LogPlace& line) const {
    return line.file < understood.size() && line.line < understood[line.file].size() &&
           understood[line.file][line.line];
}

void LogBook::add(LogLine line) {
    markUnderstood(place);
    line.place = place;
    // A test's verdict comes after the line that ends the test.
    if (line.kind != LineKind::verdict)
        line.beginsRun = std::exchange(isRunOver, false);
    if (line.clue)
        line.clue->followsTitle = std::exchange(isEndedByTitle, false);
    // A message without sender or receiver is useless.
    if (line.message && (line.message->from.empty() || line.message->to.empty()))
        line.message.reset();
    if (keepsText && line.text.empty()) {
        std::string text = withoutColours(content.substr(0, kMostBytes));
        std::replace(text.begin(), text.end(), '\t', ' ');
        const bool isPlain = std::count_if(text.begin(), text.end(), [](char c) { return c < ' ' || c > '~'; }) == 0;
        line.text = isPlain && text.size() <= kMostShown ? std::move(text) : shortened(printable(text), kMostShown);
    }
    lines.push_back(std::move(line));
}

bool LogBook::takeTestLine() {
    const TestLine kind = testLineOf(content);
    if (kind == TestLine::title) {
        addTitle(content);
        isEndedByTitle = std::exchange(isInTest, true);
        isRunOver = isRunOver || isEndedByTitle;
    } else if (kind == TestLine::end) {
        isRunOver = true;
        isInTest = isEndedByTitle = false;
    } else if (kind == TestLine::verdict) {
        const std::size_t begin = std::min(content.find_first_not_of(" \t"), content.size());
        add({.kind = LineKind::verdict, .text = shortened(printable(content.substr(begin)), kMostShown)});
    }
    if (kind != TestLine::none)
        markUnderstood(place);
    return kind != TestLine::none;
}

bool LogBook::hasTitleBefore(const LogPlace& later) const {
    const auto first = std::lower_bound(titles.begin(), titles.end(), later.file,
                                        [](const auto& title, std::size_t file) { return title.first.file < file; });
    return first != titles.end() && first->first < later;
}

void LogBook::addTitle(std::string_view title) {
    markUnderstood(place);
    titles.emplace_back(place, shortened(printable(title), kMostTitle));
}

void LogBook::placeProblems(std::size_t before) {
    for (std::size_t i = before; i < findings.problems.size(); ++i)
        findings.problems[i].where = "line " + number(place.line) + findings.problems[i].where;
}

} // namespace raft
