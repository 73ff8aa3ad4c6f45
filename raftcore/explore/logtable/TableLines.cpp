// SPDX-License-Identifier: GPL-3.0-or-later
// Brings the spellings of spreadsheets, Markdown, LaTeX, JSON and Chinese keyboards to one.
#include "raftcore/explore/logtable/TableLines.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

namespace raft::explore {

namespace {

constexpr std::string_view kCellSeparators = ",;|\t";
constexpr std::string_view kCellEnds = " ,;|\t";

/// In a list of lists, each inner one is a line, wherever the lines were broken.
std::string withOneListPerLine(const std::string& text) {
    // It may be the value of a variable.
    const std::size_t name = text.starts_with("logs") ? text.find_first_of(":=") + 1 : 0;
    const std::size_t begin = text.find_first_not_of(" \t\n", name);
    if (begin == std::string::npos || text[begin] != '[' || text.find('[', begin + 1) > text.find(']'))
        return text;
    std::string lines;
    int depth = 0;
    for (const char letter : std::string_view(text).substr(begin + 1)) {
        depth += letter == '[' ? 1 : letter == ']' ? -1 : 0;
        if (depth == 0 && letter == ']')
            lines += "]\n";
        else if (depth > 1 && letter == '[')
            lines += '(';
        else if (depth > 0 || (letter != ',' && letter != ']'))
            lines += letter == '\n' || letter == '\t' ? ' ' : letter;
    }
    return lines;
}

/// "S1=1,2 S2=1" is two lines. The label of "Server 2:" has two words.
void breakBeforeLabels(std::string& line) {
    const auto wordBefore = [&line](std::size_t end) {
        return line.find_last_of(kCellEnds, line.find_last_not_of(' ', end - 1));
    };
    std::size_t previous = line.find_first_of(":=");
    for (std::size_t colon = 0; previous != std::string::npos; previous = colon) {
        colon = line.find_first_of(":=", previous + 1);
        std::size_t gap = colon == std::string::npos ? colon : wordBefore(colon);
        if (gap == std::string::npos || gap < previous)
            continue;
        if (line[gap] == ' ' && isAsciiLetter(line[gap - 1]) && wordBefore(gap) != std::string::npos &&
            wordBefore(gap) > previous)
            gap = wordBefore(gap);
        // In "S1: 1:x 2:y", these are entries with their commands.
        if (!isDigit(line[gap + 1]) || isDigit(line.front()))
            line[gap] = '\n';
    }
}

void breakBetweenLogs(std::string& line) {
    // "1 1; 1 2" is two logs, and "1; 1; 2" is one.
    for (std::size_t at = 0; at < line.size(); ++at) {
        const std::size_t next = line.find_first_not_of(" ,", at + 1);
        if (isDigit(line[at]) && next != std::string::npos && next > at + 1 && isDigit(line[next])) {
            std::replace_if(
                line.begin(), line.end(), [](char each) { return each == ';' || each == '/'; }, '\n');
            // After a label, such pairs would be single entries. In parentheses they are refused as no terms.
            for (const char* between : {"], [", "],[", "] ["})
                replaceAll(line, between, line.find_first_of(":=") == std::string::npos ? "]\n[" : ") (");
            return;
        }
    }
}

std::string eachLineOf(std::string_view text, void (*change)(std::string&)) {
    std::string changed;
    while (!text.empty()) {
        std::string line(takeUntil(text, '\n'));
        change(line);
        changed += line + '\n';
    }
    return changed;
}

/// True for "1" and "?", but not for "S1", "(a)", "1." or "1)".
bool beginsWithCell(std::string_view line) {
    const std::string_view word = line.substr(0, line.find_first_of(kCellEnds));
    if (word.empty() || word == "-" || word == "_" || word == "?" || word == "*")
        return true;
    if (word.size() > 1 && (word[0] == '(' || word[0] == '-'))
        return isDigit(word[1]) && word.back() != ')';
    return isDigit(word[0]) && word.back() != '.' && word.back() != ')';
}

void takeTableLabel(std::string_view& rest, TableLine& line) {
    const std::size_t colon = rest.find_first_of(":=");
    line.hasColon = colon != std::string_view::npos;
    if (line.hasColon) {
        line.label = trimmed(rest.substr(0, colon));
        rest.remove_prefix(colon + 1);
    }
    for (skipLeading(rest, " "); !line.hasColon && !beginsWithCell(rest); skipLeading(rest, " ")) {
        const std::string_view word = rest.substr(0, rest.find_first_of(kCellEnds));
        // After "S1", a word is a mistyped term, unless it is a remark such as "(leader)".
        if (!line.label.empty() && isDigit(line.label.back()) && word.front() != '(')
            break;
        line.label.append(line.label.empty() ? "" : " ").append(word);
        rest.remove_prefix(word.size());
    }
    const bool isSeparated = !rest.empty() && kCellSeparators.find(rest.front()) != std::string_view::npos;
    rest.remove_prefix(isSeparated ? 1 : 0);
    line.isLabelClosed = line.hasColon || isSeparated;
}

TableLine tableLineOf(std::string text) {
    std::replace_if(
        text.begin(), text.end(), [](char each) { return each == '[' || each == ']'; }, ' ');
    std::string_view rest = text;
    skipLeading(rest, " ");
    const bool hasBullet = (rest.starts_with("- ") || rest.starts_with("* ")) && !beginsWithCell(rest.substr(2));
    rest.remove_prefix(hasBullet || rest.starts_with('|') ? 1 : 0);
    TableLine line;
    takeTableLabel(rest, line);
    if (const std::string_view all = trimmed(rest); all.starts_with('(') && all.find(')') + 1 == all.size())
        rest = all.substr(1, all.size() - 2);
    bool isCellEmpty = true;
    for (skipLeading(rest, " "); !rest.empty(); skipLeading(rest, " ")) {
        const std::string_view word = rest.substr(0, rest.find_first_of(kCellEnds));
        rest.remove_prefix(std::max<std::size_t>(word.size(), 1));
        if (!word.empty() || isCellEmpty)
            line.cells.emplace_back(word == "-" || word == "_" || word == "empty" ? "" : word);
        isCellEmpty = word.empty();
    }
    while (!line.cells.empty() && line.cells.back().empty())
        line.cells.pop_back();
    return line;
}

} // namespace

std::string inPlainSpelling(std::string text) {
    // The full-width forms U+FF01 to U+FF5E are in the order of ASCII.
    for (int offset = 1; offset <= 0x5e; ++offset) {
        const std::string wide{'\xef', static_cast<char>(0xbc + offset / 64), static_cast<char>(0x80 + offset % 64)};
        replaceAll(text, wide, std::string(1, static_cast<char>(' ' + offset)));
    }
    const std::vector<std::pair<const char*, std::vector<const char*>>> spellings{
        {"", {"\ufeff", "\u200b", "**", "`", "\"", "'", "$", "\\hline"}},
        {" ", {"\u00a0", "\u2002", "\u2003", "\u2007", "\u2009", "\u202f", "\u3000"}},
        {"\n", {"\r", "\\\\", " / "}},
        {":", {"->", "=>", "→"}},
        {"-", {"–", "—", "−", "∅", "(empty)", "─", "┼", "┬", "┴", "├", "┤", "┌", "┐", "└", "┘"}},
        {"|", {"│", " & "}},
        {",", {"、"}},
        {"[", {"【", "{"}},
        {"]", {"】", "}"}}};
    for (const auto& [plain, others] : spellings) {
        for (const char* other : others)
            replaceAll(text, other, plain);
    }
    return text;
}

bool isTableRule(std::string_view line) {
    const auto has = [line](std::string_view part) { return line.find(part) != std::string_view::npos; };
    return line.find_first_not_of(" \t-=+:|") == std::string_view::npos &&
           (has("--") || has("==") || has("|-|") || has(":-"));
}

std::vector<TableLine> tableLinesOf(const std::string& text) {
    const std::string plain = eachLineOf(eachLineOf(withOneListPerLine(text), breakBeforeLabels), breakBetweenLogs);
    std::vector<TableLine> lines;
    for (std::string_view rest = plain; !rest.empty();) {
        if (const std::string_view line = takeUntil(rest, '\n'); line.find_first_not_of(' ') != std::string_view::npos)
            lines.push_back(tableLineOf(std::string(line)));
    }
    return lines;
}

} // namespace raft::explore
