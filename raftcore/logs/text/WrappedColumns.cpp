// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/WrappedColumns.h"

#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/LineShape.h"

#include <set>

// Looks only at the layout, so the words and their language do not matter.

namespace raft {

namespace {

struct ColumnCell {
    std::size_t indent = 0;
    std::size_t width = 0;
    std::size_t firstWord = 0;
    char first = 0;
};

/// Characters of three bytes, such as Chinese ones, take two places on a terminal.
std::size_t widthOnTerminal(std::string_view text) {
    const auto isWide = [](char c) { return static_cast<unsigned char>(c) >= 0xe3; };
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), beginsCharacter) +
                                    std::count_if(text.begin(), text.end(), isWide));
}

std::vector<ColumnCell> firstCellsOf(std::string_view text) {
    constexpr std::size_t kMostLines = 2'000;
    constexpr std::size_t kShortestTime = 6;
    std::vector<ColumnCell> cells;
    forEachLine(text, [&cells](std::size_t line, std::string_view content) {
        const std::string plain = withoutColours(content);
        const std::size_t time = plain.find_first_not_of("0123456789:.");
        const std::size_t indent = plain.find_first_not_of(' ', time >= kShortestTime ? time : 0);
        if (const std::string_view words = trimmed(std::string_view(plain).substr(std::min(indent, plain.size())));
            !words.empty())
            cells.push_back(
                {indent, widthOnTerminal(words), widthOnTerminal(words.substr(0, words.find(' '))), words.front()});
        return line < kMostLines;
    });
    return cells;
}

} // namespace

bool hasWrappedColumns(std::string_view text) {
    constexpr std::size_t kNarrowest = 14;
    const std::vector<ColumnCell> cells = firstCellsOf(text);
    std::map<std::size_t, std::size_t> columns;
    for (const ColumnCell& cell : cells)
        ++columns[cell.indent];
    std::erase_if(columns, [&cells](const auto& each) { return 20 * each.second < cells.size(); });
    if (columns.size() < 2)
        return false;
    const std::size_t second = std::next(columns.begin())->first;
    const std::size_t room = columns.rbegin()->first - std::next(columns.rbegin())->first;
    // The first column also has the test program's lines, which are not broken.
    std::size_t widest = 0;
    std::set<char> beginnings;
    for (std::size_t i = 1; i < cells.size(); ++i) {
        if (cells[i].indent < second)
            continue;
        widest = std::max(widest, cells[i].width);
        if (cells[i].indent != cells[i - 1].indent)
            beginnings.insert(cells[i].first);
    }
    // The rest of a line begins unlike whole ones, with a word that did not fit.
    std::size_t rests = 0;
    for (std::size_t i = 1; i < cells.size(); ++i) {
        const ColumnCell& above = cells[i - 1];
        if (cells[i].indent == above.indent && !beginnings.contains(cells[i].first) &&
            beginnings.contains(above.first) && above.width <= room &&
            above.width + cells[i].firstWord >= std::max(widest, room * 3 / 4))
            ++rests;
    }
    return room >= kNarrowest && widest <= room + 2 && rests > 1;
}

} // namespace raft
