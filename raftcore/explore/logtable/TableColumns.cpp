// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/logtable/TableColumns.h"

#include "raftcore/explore/logtable/TableLines.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <set>

namespace raft::explore {

namespace {

using TableFields = std::vector<std::string>;

/// `unusable` is a variable of Raft that a table cannot take.
enum class ColumnKind : std::uint8_t { server, log, term, commit, role, remark, unusable, index, unknown };

ColumnKind columnKindOf(const std::string& heading) {
    // By ColumnKind.
    constexpr std::array<std::string_view, 7> kHeadings{
        " server servers serverid node nodeid peer replica id name # no nr knoten 节点 服务器 ",
        " log logs entries logentries terms logterms entryterms logcontents einträge protokoll 日志 日志条目 ",
        " term currentterm curterm currterm aktuellerterm 任期 当前任期 ",
        " commit committed commitindex commitidx 提交索引 已提交 ",
        " role state status rolle zustand 角色 状态 ",
        " remark remarks note notes comment comments bemerkung 备注 ",
        " votedfor voted vote lastapplied applied length loglength len lastindex lastlogindex lastterm lastlogterm "
        "nextindex matchindex "};
    std::string word = lowerCase(heading.substr(0, heading.find('(')));
    std::erase_if(word, [](char each) { return std::string_view(" _-.[]").find(each) != std::string_view::npos; });
    for (std::size_t i = 0; i < kHeadings.size(); ++i) {
        if (kHeadings[i].find(" " + word + " ") != std::string_view::npos)
            return static_cast<ColumnKind>(i);
    }
    return !word.empty() && isDigit(word.back()) ? ColumnKind::index : ColumnKind::unknown;
}

/// Between spaces, "current term" and "Server 1" are one field each.
TableFields wordsOfTableLine(std::string_view line, bool isHeading) {
    TableFields words;
    for (skipLeading(line, " "); !line.empty(); skipLeading(line, " ")) {
        const std::string word(takeUntil(line, ' '));
        const bool continues = !words.empty() && (isHeading ? columnKindOf(words.back() + word) < ColumnKind::index
                                                            : columnKindOf(words.back()) == ColumnKind::server);
        if (continues)
            words.back() += " " + word;
        else
            words.push_back(word);
    }
    return words;
}

TableFields fieldsOfTableLine(std::string_view line, char separator, bool isHeading) {
    if (separator == ' ')
        return wordsOfTableLine(line, isHeading);
    if (separator == '|' && trimmed(line).starts_with('|'))
        line = trimmed(line).substr(1);
    TableFields fields;
    while (!line.empty())
        fields.emplace_back(trimmed(takeUntil(line, separator)));
    return fields;
}

class ColumnHeading {
public:
    explicit ColumnHeading(const std::string& line) {
        for (const char each : {',', ';', '\t', '|'})
            separator_ = line.find(each) != std::string::npos ? each : separator_;
        names_ = fieldsOfTableLine(line, separator_, true);
        for (const std::string& name : names_) {
            // A heading above several cells leaves the others empty, and a corner is above the servers.
            const bool isCorner = kinds_.empty() && (name.empty() || lowerCase(name) == "index");
            const ColumnKind unnamed =
                !kinds_.empty() && kinds_.back() == ColumnKind::log ? ColumnKind::log : ColumnKind::remark;
            kinds_.push_back(isCorner ? ColumnKind::server : name.empty() ? unnamed : columnKindOf(name));
        }
        // A data frame numbers its rows in a column without a name.
        if (count(ColumnKind::server) > 1 && names_[0].empty())
            kinds_[0] = ColumnKind::remark;
    }

    /// True for "1 | 2 | 3".
    [[nodiscard]] bool onlyCounts() const {
        const auto first = names_.empty() ? std::nullopt : numberIn(names_.front());
        for (std::size_t i = 0; first && i < names_.size(); ++i) {
            if (numberIn(names_[i]) != *first + i)
                return false;
        }
        return first && names_.size() > 1;
    }

    /// False for a title, a row, and a heading without which the rows mean the same.
    [[nodiscard]] bool isNeededFor(const TableFields& rows) const {
        using enum ColumnKind;
        const bool hasWords =
            !names_.empty() && std::any_of(names_.begin() + 1, names_.end(), [](const std::string& name) {
                return name.size() > 2 && (columnKindOf(name) == unknown || columnKindOf(name) == remark);
            });
        const bool hasState = count(term) + count(commit) + count(role) + count(unusable) > 0;
        if (kinds_.size() < 2 || rows.empty() || (separator_ == ' ' && count(unknown) > 0))
            return false;
        // Above nothing else, "term" means the terms of the entries.
        if (kinds_.size() == 2 && lowerCase(names_[1]) == "term" && kinds_[0] == server)
            return false;
        const bool hasLog = std::any_of(names_.begin(), names_.end(),
                                        [](const std::string& name) { return columnKindOf(name) == log; });
        if (hasState || hasWords)
            return hasLog || (count(server) > 0 && (hasState || (count(index) > 0 && !names_[0].empty())));
        std::set<std::uint64_t> numbers;
        for (const std::string& row : rows) {
            const TableFields fields = fieldsOfTableLine(row, separator_, false);
            if (const auto id = fields.empty() ? std::nullopt : numberIn(fields.front()))
                numbers.insert(*id);
        }
        return hasLog && count(server) > 0 && (kinds_[0] != server || numbers.size() == rows.size());
    }

    [[nodiscard]] Expected<void> check() const {
        const Text allowed = QT_TRANSLATE_NOOP("text", "allowed: one column each for Server, currentTerm, commitIndex "
                                                       "and Role, and the column Log or one for each index");
        if (firstOfLog() == kinds_.size())
            return failure({}, QT_TRANSLATE_NOOP("text", "no column holds the log"), allowed);
        for (std::size_t i = 0; i < kinds_.size(); ++i) {
            const bool isUsable = isOfLog(kinds_[i]) ? i < firstOfLog() + widthOfLog()
                                                     : kinds_[i] < ColumnKind::unusable && count(kinds_[i]) == 1;
            if (!isUsable && kinds_[i] != ColumnKind::remark)
                return failure({},
                               {QT_TRANSLATE_NOOP("text", "a table of logs cannot use the column “%1”"),
                                {printable(shortened(names_[i], 30))}},
                               allowed);
        }
        return {};
    }

    /// "index: 10 11 12", or nothing.
    [[nodiscard]] std::string indexLine() const {
        std::string line;
        for (std::size_t i = 0; i < kinds_.size(); ++i) {
            if (kinds_[i] == ColumnKind::index)
                line += " " + number(leadingNumber(names_[i].substr(names_[i].find_first_of("0123456789"))));
        }
        return line.empty() ? line : "index:" + line;
    }

    /// False for a note, such as "leader: S1", and for a line of empty cells.
    static bool isRow(const std::string& line) {
        const std::string label = lowerCase(line.substr(0, line.find(':')));
        const ColumnKind kind = columnKindOf(label);
        return line.find_first_not_of(" ,;|\t") != std::string::npos && label != "leader" &&
               kind != ColumnKind::commit && kind != ColumnKind::term;
    }

    /// The log takes the fields that the columns before and after it leave.
    Expected<RowState> take(std::string& row, std::size_t position) const {
        TableFields fields = fieldsOfTableLine(row, separator_, false);
        const std::size_t others = kinds_.size() - widthOfLog();
        fields.resize(std::max(fields.size(), separator_ == ' ' ? others : kinds_.size()));
        const std::size_t entries = fields.size() - others;
        std::string name = "S" + number(position + 1);
        RowState state;
        for (std::size_t i = 0; i < kinds_.size(); ++i) {
            if (isOfLog(kinds_[i]) || kinds_[i] == ColumnKind::remark)
                continue;
            const std::string& field = fields[i < firstOfLog() ? i : i - widthOfLog() + entries];
            if (kinds_[i] == ColumnKind::server)
                name = field.substr(0, field.find(':'));
            else if (!takeField(kinds_[i], lowerCase(field), state))
                return failure(printable(name),
                               {QT_TRANSLATE_NOOP("text", "“%1” does not fit the column “%2”"),
                                {printable(shortened(field, 20)), printable(names_[i])}},
                               QT_TRANSLATE_NOOP("text", "allowed: one number, or as a role leader or follower"));
        }
        row = name + ":";
        for (std::size_t i = 0; i < entries; ++i)
            row += " " + (fields[firstOfLog() + i].empty() ? "-" : fields[firstOfLog() + i]);
        return state;
    }

private:
    static bool isOfLog(ColumnKind kind) { return kind == ColumnKind::log || kind == ColumnKind::index; }

    static bool takeField(ColumnKind kind, const std::string& field, RowState& state) {
        if (kind == ColumnKind::role) {
            state.leads = field == "leader" || field == "l" || field == "领导者";
            return state.leads || field.empty() || field == "follower" || field == "f" || field == "跟随者";
        }
        const auto value = numberIn(field.substr(0, field.size() - (field.ends_with(".0") ? 2 : 0)));
        if (kind == ColumnKind::term)
            state.currentTerm = value;
        else
            state.commitIndex = value.value_or(0);
        return value.has_value();
    }

    [[nodiscard]] std::size_t count(ColumnKind kind) const {
        return static_cast<std::size_t>(std::count(kinds_.begin(), kinds_.end(), kind));
    }
    [[nodiscard]] std::size_t firstOfLog() const {
        return static_cast<std::size_t>(std::find_if(kinds_.begin(), kinds_.end(), isOfLog) - kinds_.begin());
    }
    [[nodiscard]] std::size_t widthOfLog() const { return count(ColumnKind::log) + count(ColumnKind::index); }

    char separator_ = ' ';
    TableFields names_;
    std::vector<ColumnKind> kinds_;
};

/// In Markdown, only the heading has a rule below it. So numbers that count up there are indexes.
void labelRuledIndexes(TableFields& lines) {
    for (std::size_t i = 0; i + 2 < lines.size(); ++i) {
        const bool areAllRuled = i + 4 < lines.size() && isTableRule(lines[i + 3]);
        if (isTableRule(lines[i]) || !isTableRule(lines[i + 1]))
            continue;
        if (const ColumnHeading heading(lines[i]); heading.onlyCounts() && !areAllRuled)
            lines[i] = heading.indexLine();
        return;
    }
}

} // namespace

Expected<std::vector<RowState>> takeColumns(std::string& text) {
    constexpr std::size_t kMostTitles = 4;
    TableFields lines;
    for (std::string_view rest = text; !rest.empty();) {
        if (const std::string_view line = takeUntil(rest, '\n'); line.find_first_not_of(' ') != std::string_view::npos)
            lines.emplace_back(line);
    }
    labelRuledIndexes(lines);
    std::erase_if(lines, [](const std::string& line) { return isTableRule(line) || trimmed(line).starts_with('\\'); });
    std::vector<RowState> states;
    for (std::size_t at = 0; at < std::min(lines.size(), kMostTitles) && states.empty(); ++at) {
        const ColumnHeading heading(lines[at]);
        TableFields rows(lines.begin() + static_cast<std::ptrdiff_t>(at + 1), lines.end());
        std::erase_if(rows, [](const std::string& line) { return !ColumnHeading::isRow(line); });
        if (lines[at].find_first_of(":=") != std::string::npos || !heading.isNeededFor(rows))
            continue;
        if (auto clear = heading.check(); !clear)
            return std::unexpected(clear.error());
        // A title such as "Week 3" would be taken for the first index.
        for (std::size_t title = 0; title < at; ++title) {
            if (lines[title].find_first_of(":=") == std::string::npos)
                lines[title].clear();
        }
        lines[at] = heading.indexLine();
        for (std::size_t row = at + 1; row < lines.size(); ++row) {
            if (!ColumnHeading::isRow(lines[row]))
                continue;
            const auto state = heading.take(lines[row], states.size());
            if (!state)
                return std::unexpected(state.error());
            states.push_back(*state);
        }
    }
    text = listOf(lines, "\n");
    return states;
}

} // namespace raft::explore
