// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which lines are titles, the heading, notes and logs. No line is judged alone: "Server 1 2 3" is a heading
// above "A 1 1 2", and a log above "Server 2 2 3".
#include "raftcore/explore/logtable/WrittenLogs.h"

#include "raftcore/explore/logtable/TableColumns.h"
#include "raftcore/explore/logtable/TableLines.h"
#include "raftcore/values/Letters.h"

#include <set>
#include <span>

namespace raft::explore {

namespace {

using TableLines = std::vector<TableLine>;

/// A label such as "Node #2 (leader)" is the stem "node" and the number 2.
struct RowLabel {
    explicit RowLabel(std::string_view label) {
        label = label.substr(0, label.find('(', 1));
        const std::size_t digits = std::min(label.find_first_of("0123456789"), label.size());
        const std::string_view figure = label.substr(digits, label.find_first_not_of("0123456789", digits) - digits);
        number = figure.size() < 9 ? numberIn(figure) : std::nullopt;
        stem = lowerCase(std::string(label.substr(0, digits)));
        std::erase_if(stem, [](char each) { return std::string_view(" #_-.()").find(each) != std::string_view::npos; });
    }

    [[nodiscard]] bool has(std::initializer_list<std::string_view> words) const {
        return std::any_of(words.begin(), words.end(),
                           [this](auto each) { return stem.find(each) != std::string::npos; });
    }
    [[nodiscard]] bool namesIndexes() const {
        return !number && has({"index", "indic", "idx", "slot", "position", "索引", "序号", "下标"});
    }
    [[nodiscard]] bool namesServers() const {
        return has({"server", "node", "peer", "replica", "knoten", "节点", "服务器"});
    }
    [[nodiscard]] bool namesColumn() const {
        return namesServers() || stem == "log" || stem == "name" || has({"entry", "entries"});
    }
    [[nodiscard]] bool namesRole() const { return has({"leader", "follower", "candidate", "领导", "跟随"}); }
    [[nodiscard]] bool namesFigure() const {
        return has({"fig", "table", "question", "exercise", "problem", "aufgabe", "图", "题"});
    }
    [[nodiscard]] bool namesTotal() const {
        return stem == "sum" || stem == "count" || has({"total", "copies", "summe", "gesamt", "合计", "总计"});
    }
    [[nodiscard]] bool isShort() const { return number || stem.size() <= 1; }

    std::string stem;
    std::optional<std::uint64_t> number;
};

/// The first of the numbers, if they count up one by one.
std::optional<std::uint64_t> startOfCounting(const std::vector<std::string>& numbers) {
    const auto first = numbers.empty() ? std::nullopt : numberIn(numbers.front());
    for (std::size_t i = 0; first && i < numbers.size(); ++i) {
        if (numberIn(numbers[i]) != *first + i)
            return std::nullopt;
    }
    return first;
}

/// True if the first cells of the lines with this label are the servers' numbers, as in "Server 1  1 1 2".
bool areNumberedApart(std::span<const TableLine> lines, const std::string& label) {
    std::set<std::string> numbers;
    for (const TableLine& line : lines) {
        if (line.label == label && (line.isLabelClosed || line.cells.empty() || !numberIn(line.cells.front()) ||
                                    !numbers.insert(line.cells.front()).second))
            return false;
    }
    return !label.empty() && !RowLabel(label).number &&
           (numbers.size() > 1 || (lines.size() == 1 && RowLabel(label).namesServers()));
}

void moveCellToLabel(TableLine& line) {
    line.label += (line.label.empty() ? "" : " ") + line.cells.front();
    const bool hasRemark =
        line.cells.size() > 1 && line.cells[1].starts_with('(') && RowLabel(line.cells[1]).namesRole();
    line.cells.erase(line.cells.begin(), line.cells.begin() + (hasRemark ? 2 : 1));
}

/// Data frames write the columns that have empty cells as "1.0". Among other decimals, that is a term with its index.
void dropZeroDecimals(TableLines& lines) {
    TableLines whole = lines;
    for (TableLine& line : whole) {
        for (std::string& cell : line.cells) {
            if (cell.ends_with(".0"))
                cell.resize(cell.size() - 2);
            else if (cell.find('.') != std::string::npos && isDigit(cell.back()))
                return;
        }
    }
    lines = std::move(whole);
}

/// A premise in a few words: "S5 led term 2", or "no term after 8", which names no server.
struct WrittenPremise {
    std::string server;
    Term term = 0;
};

/// Takes them out of the text, wherever they stand.
std::vector<WrittenPremise> takePremises(std::string& text) {
    std::vector<WrittenPremise> found;
    for (const std::string_view phrase :
         {"no term after", "kein term nach", "任期不超过", " 领导过任期", " led term", " leads term", " führte term"}) {
        for (std::size_t at = 0;
             (at = lowerCase(text).find(phrase)) != std::string::npos && found.size() <= 2 * kHighestTableTerm;) {
            const std::size_t digits = std::min(text.find_first_not_of(" :=", at + phrase.size()), text.size());
            const std::size_t end = std::min(text.find_first_not_of("0123456789", digits), text.size());
            const auto before = [&text](std::size_t place) { return std::string_view(text).substr(0, place); };
            std::size_t begin = phrase[0] == ' ' ? before(at).find_last_of(" ,;\t\r\n") + 1 : at;
            // The label of "Server 5" has two words.
            if (begin > 1 && isDigit(text[begin]) && isAsciiLetter(text[begin - 2]))
                begin = before(begin - 1).find_last_of(" ,;\t\r\n") + 1;
            found.push_back({phrase[0] == ' ' && begin == at ? "?" : text.substr(begin, at - begin),
                             numberIn(text.substr(digits, end - digits)).value_or(0)});
            begin = before(begin).find_last_not_of(" ,;/") + 1;
            text.replace(begin, std::min(text.find_first_not_of(" .,;\t", end), text.size()) - begin, "\n");
        }
    }
    return found;
}

class WrittenLogsReader {
public:
    Expected<WrittenLogs> read(std::string text) {
        premises_ = takePremises(text);
        text = inPlainSpelling(std::move(text));
        const auto states = takeColumns(text);
        if (!states)
            return std::unexpected(states.error());
        lines_ = tableLinesOf(text);
        if (lines_.size() > 2 * kMaximumServers)
            return failure({}, {QT_TRANSLATE_NOOP("text", "there are %1 lines"), {number(lines_.size())}}, usualForm());
        if (std::any_of(lines_.begin(), lines_.end(), listsServers))
            return failure({}, QT_TRANSLATE_NOOP("text", "the servers stand side by side"), usualForm());
        dropZeroDecimals(lines_);
        std::erase_if(lines_, [this](const TableLine& line) { return takeNote(line); });
        if (auto joined = joinLabelsAbove(); !joined)
            return std::unexpected(joined.error());
        takeHeadings();
        const TableLines written = lines_;
        for (TableLine& line : lines_) {
            // The paper has "leader for term 8".
            const bool namesTerm = line.label.ends_with(" term") && !line.isLabelClosed && !line.cells.empty();
            if (namesTerm || areNumberedApart(written, line.label))
                moveCellToLabel(line);
        }
        if (lines_.empty())
            return failure({}, QT_TRANSLATE_NOOP("text", "there is no log"), usualForm());
        takeIndexesFromEntries();
        return takeLogs()
            .and_then([&] { return noteStates(*states); })
            .and_then([this] { return notePremises(); })
            .transform([this] { return result_; });
    }

private:
    static Text usualForm() { return QT_TRANSLATE_NOOP("text", "allowed: one line per server, such as “S1: 1 1 2”"); }

    static bool listsServers(const TableLine& line) {
        std::vector<std::string> words = line.cells;
        for (std::string_view label = line.label; !label.empty();)
            words.emplace_back(takeUntil(label, ' '));
        const auto isName = [](const std::string& word) {
            const RowLabel name(word);
            return isAsciiLetter(word.empty() ? ' ' : word.front()) && name.isShort() && name.stem != "t" &&
                   !name.has({"index"});
        };
        return !line.hasColon && words.size() > 1 &&
               static_cast<std::size_t>(std::count_if(words.begin(), words.end(), isName)) >=
                   std::max<std::size_t>(2, words.size() - 1);
    }

    bool takeNote(const TableLine& line) {
        const RowLabel label(line.label);
        std::vector<Term> numbers;
        for (const std::string& cell : line.cells) {
            if (const auto value = numberIn(cell))
                numbers.push_back(*value);
        }
        if (label.stem == "leader" && !line.cells.empty() && line.cells.size() <= 2 && !line.cells.front().empty() &&
            !isDigit(line.cells.front().front()) && RowLabel(line.cells.front()).stem != "t")
            leader_ = listOf(line.cells, " ");
        else if (label.stem.starts_with("commit") && line.cells.size() == 1 && numbers.size() == 1)
            result_.notes.committed = numbers.front();
        else if (label.stem.starts_with("currentterm") && numbers.size() == line.cells.size())
            result_.notes.currentTerms = numbers;
        else
            return false;
        return true;
    }

    /// "S1:" on a line of its own names the log below it.
    Expected<void> joinLabelsAbove() {
        const auto isBareLog = [this](std::size_t at) {
            return at < lines_.size() && lines_[at].label.empty() && !lines_[at].cells.empty();
        };
        const auto isBareLabel = [](const TableLine& line) {
            const bool hasNumber = line.cells.size() == 1 && !line.isLabelClosed && RowLabel(line.label).namesServers();
            return !line.label.empty() && (line.cells.empty() || hasNumber);
        };
        // Titles only stand above the first log.
        std::size_t first = 1;
        while (first < lines_.size() && !(isBareLog(first) && isBareLabel(lines_[first - 1])))
            ++first;
        if (first >= lines_.size() ||
            std::none_of(lines_.begin() + static_cast<std::ptrdiff_t>(first), lines_.end(), isBareLabel) ||
            std::any_of(lines_.begin() + static_cast<std::ptrdiff_t>(first), lines_.end(),
                        [&](const TableLine& line) { return !line.label.empty() && !isBareLabel(line); }))
            return {};
        for (std::size_t at = first - 1; at < lines_.size(); ++at) {
            if (isBareLog(at))
                return failure(printable(lines_[at - 1].label),
                               QT_TRANSLATE_NOOP("text", "there are two logs for this server"), usualForm());
            if (!lines_[at].cells.empty())
                moveCellToLabel(lines_[at]);
            lines_[at].isLabelClosed = lines_[at].hasColon = true;
            if (isBareLog(at + 1)) {
                lines_[at].cells = lines_[at + 1].cells;
                lines_.erase(lines_.begin() + static_cast<std::ptrdiff_t>(at + 1));
            }
        }
        return {};
    }

    /// A table has one mark for what is committed, on the most up-to-date log.
    [[nodiscard]] bool fitsCommitMark(const WrittenLog& log, Index commitIndex) const {
        const auto rankOf = [](const WrittenLog& each) {
            return std::pair(each.terms.empty() ? 0 : each.terms.back(), each.terms.size());
        };
        const WrittenLog& best = *std::max_element(
            result_.logs.begin(), result_.logs.end(),
            [&rankOf](const WrittenLog& one, const WrittenLog& other) { return rankOf(one) < rankOf(other); });
        const auto shared =
            std::mismatch(log.terms.begin(), log.terms.end(), best.terms.begin(), best.terms.end()).first;
        return commitIndex < result_.notes.firstIndex + static_cast<Index>(shared - log.terms.begin());
    }

    Expected<void> noteStates(const std::vector<RowState>& states) {
        if (!states.empty() && states.size() != result_.logs.size())
            return failure({}, QT_TRANSLATE_NOOP("text", "the rows do not fit the heading"), usualForm());
        TableNotes& notes = result_.notes;
        for (std::size_t row = 0; row < states.size(); ++row) {
            const WrittenLog& log = result_.logs[row];
            const RowState& state = states[row];
            if (state.leads && std::exchange(notes.leader, log.server) != 0)
                return failure(log.name, QT_TRANSLATE_NOOP("text", "a table can name only one leader"));
            if (!fitsCommitMark(log, state.commitIndex))
                return failure(
                    log.name,
                    {QT_TRANSLATE_NOOP(
                         "text", "commitIndex %1 is beyond the entries that it shares with the most up-to-date log"),
                     {number(state.commitIndex)}});
            notes.committed = std::max(notes.committed, state.commitIndex);
            if (state.currentTerm && log.server <= kMostTableServers) {
                notes.currentTerms.resize(std::max<std::size_t>(notes.currentTerms.size(), log.server));
                notes.currentTerms[log.server - 1] = *state.currentTerm;
            }
        }
        return {};
    }

    [[nodiscard]] bool holdsBelow(const std::function<bool(const TableLine&)>& property) const {
        return std::all_of(lines_.begin() + 1, lines_.end(), property);
    }

    /// True if the labels of the other lines are of one kind, and that of the first line is not.
    [[nodiscard]] bool isFirstLabelOdd() const {
        const TableLine& first = lines_.front();
        const RowLabel label(first.label);
        if (first.label.empty())
            return holdsBelow([](const TableLine& each) { return !each.label.empty(); });
        const bool hasOwnName = label.namesServers() && first.label.find(' ') != std::string::npos &&
                                first.label.size() == lines_.back().label.size();
        if (areNumberedApart(lines_, first.label) || label.namesRole() || hasOwnName)
            return false;
        return first.label.starts_with('#') ? !label.number : !label.isShort() && holdsBelow([](const TableLine& each) {
            const RowLabel other(each.label);
            return other.isShort() || other.namesRole() || other.namesServers() || other.namesIndexes();
        });
    }

    [[nodiscard]] bool isFirstLineTitle() const {
        const TableLine& first = lines_.front();
        const RowLabel label(first.label);
        const bool hasTerm = std::any_of(first.cells.begin(), first.cells.end(), [](const std::string& cell) {
            return !cell.empty() && (RowLabel(cell).isShort());
        });
        const bool isProse =
            std::count(first.label.begin(), first.label.end(), ' ') > 1 &&
            holdsBelow([](const TableLine& each) { return std::count(each.label.begin(), each.label.end(), ' ') < 2; });
        const bool areOthersAlike =
            !holdsBelow([&label](const TableLine& each) { return RowLabel(each.label).stem != label.stem; });
        if (first.label.empty() || areOthersAlike)
            return !hasTerm && isFirstLabelOdd();
        const bool isComment = first.label.starts_with("# ") && !label.isShort() && !label.namesIndexes() &&
                               !lines_.back().label.starts_with('#');
        return label.namesFigure() || isComment || (isProse && !first.isLabelClosed && !label.namesRole()) ||
               (!hasTerm && (isProse || isFirstLabelOdd() || label.has({"log", "日志"})));
    }

    void takeHeadings() {
        const auto isBlank = [](const TableLine& line) {
            return line.label.empty() && line.isLabelClosed && line.cells.empty();
        };
        if (std::any_of(lines_.begin(), lines_.end(), [](const TableLine& line) {
                return !line.label.empty() || (line.isLabelClosed && !line.cells.empty());
            }))
            std::erase_if(lines_, isBlank);
        while (lines_.size() > 1 && isFirstLineTitle())
            lines_.erase(lines_.begin());
        if (!lines_.empty())
            std::erase_if(lines_.front().cells, [](const std::string& cell) { return RowLabel(cell).namesIndexes(); });
        if (lines_.size() > 1 && startOfCounting(lines_.front().cells)) {
            const TableLine& first = lines_.front();
            const bool hasCorner = first.isLabelClosed || RowLabel(first.label).namesServers();
            std::vector<std::string> column;
            for (const TableLine& line : std::span(lines_).subspan(1))
                column.push_back(line.label.empty() && !line.cells.empty() ? line.cells.front() : "");
            // Below the heading's corner stand the servers, even if they are bare numbers.
            const bool hasNumbers =
                hasCorner && !first.hasColon && column.size() > 1 && startOfCounting(column).value_or(2) < 2;
            if (hasNumbers)
                std::for_each(lines_.begin() + 1, lines_.end(), moveCellToLabel);
            const bool isAlone = holdsBelow([](const TableLine& each) { return !RowLabel(each.label).namesColumn(); });
            if (isFirstLabelOdd() || (isAlone && RowLabel(first.label).namesColumn() && !RowLabel(first.label).number))
                lines_.front().label = "index";
        }
        // The paper has the heading above the logs, and some boards below. Those that count from 0 mean the same.
        std::erase_if(lines_, [this](const TableLine& line) {
            const auto first = RowLabel(line.label).namesIndexes() ? startOfCounting(line.cells) : std::nullopt;
            result_.notes.firstIndex = std::max<Index>(1, first.value_or(result_.notes.firstIndex));
            return first.has_value();
        });
    }

    /// Exams write an entry as "3.1", with its index first or last. If it is not clear which, the cells stay no terms.
    void takeIndexesFromEntries() {
        std::vector<std::pair<Index, TableLines>> readings;
        for (const bool isIndexFirst : {true, false}) {
            TableLines lines = lines_;
            std::set<Index> firsts;
            for (TableLine& line : lines) {
                std::vector<std::string> indexes;
                for (std::string& cell : line.cells) {
                    const std::size_t dot = cell.find('.');
                    if (dot == std::string::npos)
                        return;
                    indexes.push_back(isIndexFirst ? cell.substr(0, dot) : cell.substr(dot + 1));
                    cell = isIndexFirst ? cell.substr(dot + 1) : cell.substr(0, dot);
                }
                if (!indexes.empty())
                    firsts.insert(startOfCounting(indexes).value_or(0));
            }
            if (firsts.size() == 1 && !firsts.contains(0) &&
                (readings.empty() || !firsts.contains(readings.front().first)))
                readings.emplace_back(*firsts.begin(), std::move(lines));
        }
        if (readings.size() == 1)
            std::tie(result_.notes.firstIndex, lines_) = std::move(readings.front());
    }

    Expected<void> takeLogs() {
        const std::string stem = RowLabel(lines_.front().label).stem;
        const bool isNumbered = std::all_of(lines_.begin(), lines_.end(), [&stem](const TableLine& line) {
            const RowLabel label(line.label);
            return label.number && (label.stem == stem || label.stem.size() + stem.size() == 1);
        });
        const bool isFrom0 = std::any_of(lines_.begin(), lines_.end(),
                                         [](const TableLine& line) { return RowLabel(line.label).number == 0U; });
        std::set<ServerId> seen;
        for (const TableLine& line : lines_) {
            const RowLabel label(line.label);
            const auto server =
                static_cast<ServerId>(isNumbered ? label.number.value_or(0) + (isFrom0 ? 1 : 0) : seen.size() + 1);
            WrittenLog log{line.label.empty() ? "S" + number(server) : printable(line.label), server, isNumbered};
            const bool isProse =
                std::count(line.label.begin(), line.label.end(), ' ') > 1 && line.cells.empty() && !line.isLabelClosed;
            if (isProse || label.namesIndexes() || label.namesTotal() || label.has({"commit", "voted", "applied"}) ||
                (label.stem.starts_with("term") && label.stem != stem))
                return failure(log.name, QT_TRANSLATE_NOOP("text", "this line is not a log"), usualForm());
            if (!seen.insert(server).second)
                return failure(log.name, QT_TRANSLATE_NOOP("text", "there are two logs for this server"));
            if (auto taken = takeTerms(line, log); !taken)
                return taken;
            if (const RowLabel wanted(leader_), own(log.name);
                !leader_.empty() && wanted.stem == own.stem && wanted.number == own.number)
                result_.notes.leader = server;
            result_.logs.push_back(std::move(log));
        }
        if (!leader_.empty() && result_.notes.leader == 0)
            return failure("leader",
                           {QT_TRANSLATE_NOOP("text", "there is no server %1"), {printable(shortened(leader_, 20))}});
        return {};
    }

    Expected<void> notePremises() {
        Premises& premises = result_.notes.premises;
        for (const WrittenPremise& each : premises_) {
            if (auto valid = mustBeWithin(each.server.empty() ? "no term after" : "led",
                                          QT_TRANSLATE_NOOP("text", "term %1"), each.term, 1, kHighestTableTerm);
                !valid)
                return valid;
            if (each.server.empty()) {
                premises.lastTerm = each.term;
                continue;
            }
            const RowLabel wanted(each.server);
            auto log = std::find_if(result_.logs.begin(), result_.logs.end(), [&wanted](const WrittenLog& own) {
                return RowLabel(own.name).stem == wanted.stem && RowLabel(own.name).number == wanted.number;
            });
            // A leader without a row of its own may hold any log.
            const WrittenLog first = result_.logs.front();
            const auto id = static_cast<ServerId>(wanted.number.value_or(0));
            if (log == result_.logs.end() && first.isNumbered && first.name == "S" + number(first.server) &&
                wanted.stem == "s" && id != 0)
                log = result_.logs.insert(log, {"S" + number(id), id, true, {}, true});
            if (log == result_.logs.end())
                return failure(
                    "led",
                    {QT_TRANSLATE_NOOP("text", "there is no server %1"), {printable(shortened(each.server, 20))}},
                    usualForm());
            if (premises.leaders.emplace(each.term, log->server).first->second != log->server)
                return failure("led",
                               {QT_TRANSLATE_NOOP("text", "term %1 would need two leaders"), {number(each.term)}});
        }
        return {};
    }

    Expected<void> takeTerms(const TableLine& line, WrittenLog& log) const {
        log.isOpen = !line.cells.empty() && line.cells.back() == "*";
        for (const std::string& cell : std::span(line.cells).first(line.cells.size() - (log.isOpen ? 1 : 0))) {
            const std::string index = number(result_.notes.firstIndex + log.terms.size());
            log.terms.push_back(
                numberIn(cell.substr(cell.starts_with('t') || cell.starts_with('T') ? 1 : 0)).value_or(0));
            if (log.terms.back() != 0 || cell == "?")
                continue;
            return failure(
                log.name + "[" + index + "]",
                cell.empty() ? Text(QT_TRANSLATE_NOOP("text", "index %1 has no term, but a log has no gaps"), {index})
                             : Text(QT_TRANSLATE_NOOP("text", "“%1” is not a term"), {printable(shortened(cell, 20))}),
                {QT_TRANSLATE_NOOP("text", "allowed: terms from 1 to %1"), {number(kHighestTableTerm)}});
        }
        return {};
    }

    std::vector<WrittenPremise> premises_;
    TableLines lines_;
    std::string leader_;
    WrittenLogs result_;
};

} // namespace

Expected<WrittenLogs> readLogs(std::string_view text) { return WrittenLogsReader().read(std::string(text)); }

} // namespace raft::explore
