// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/LogTree.h"
#include "raftcore/explore/Occurrence.h"

#include <algorithm>

// Tables of logs: their limits, their text, and the clusters that they come from or go to.

namespace raft::explore {

static std::string placeInTable(std::size_t row, std::size_t column) {
    return "S" + number(row + 1) + "[" + number(column + 1) + "]";
}

static Text allowedTableTerms() {
    return {QT_TRANSLATE_NOOP("text", "allowed: terms from 1 to %1"), {number(kHighestTableTerm)}};
}

static Expected<void> checkTableHeight(std::size_t servers) {
    return mustBeWithin("", QT_TRANSLATE_NOOP("text", "%1 servers"), servers, 1, kMostTableServers);
}

static Expected<void> checkTableWidth(std::string server, Index entries) {
    if (entries <= kMostTableEntries)
        return {};
    return failure(std::move(server), {QT_TRANSLATE_NOOP("text", "the log has %1 entries"), {number(entries)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: at most %1 in a table"), {number(kMostTableEntries)}});
}

Expected<void> validate(const LogTable& table) {
    if (auto fitting = checkTableHeight(table.size()); !fitting)
        return fitting;
    for (std::size_t row = 0; row < table.size(); ++row) {
        if (auto fitting = checkTableWidth("S" + number(row + 1), table[row].size()); !fitting)
            return fitting;
        for (std::size_t column = 0; column < table[row].size(); ++column) {
            const Term term = table[row][column];
            if (term == 0) {
                return failure(
                    placeInTable(row, column),
                    {QT_TRANSLATE_NOOP("text", "index %1 has no term, but a log has no gaps"), {number(column + 1)}},
                    allowedTableTerms());
            }
            if (term > kHighestTableTerm) {
                return failure(placeInTable(row, column), {QT_TRANSLATE_NOOP("text", "term %1"), {number(term)}},
                               allowedTableTerms());
            }
        }
    }
    return {};
}

LogTable figure7() {
    return {{1, 1, 1, 4, 4, 5, 5, 6, 6, 6},    {1, 1, 1, 4, 4, 5, 5, 6, 6},          {1, 1, 1, 4},
            {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, {1, 1, 1, 4, 4, 4, 4},
            {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}};
}

Expected<LogTable> tableOf(const Cluster& cluster) {
    if (auto fitting = checkTableHeight(cluster.hosts().size()); !fitting)
        return tl::unexpected(fitting.error());
    LogTable table;
    for (const Host& host : cluster.hosts()) {
        const Log& log = host.server.state().persistent.log;
        if (log.baseIndex() > 0) {
            return failure(cluster.nameOf(host.id()), QT_TRANSLATE_NOOP("text", "the log begins after a snapshot"),
                           QT_TRANSLATE_NOOP("text", "allowed: logs from index 1 on"));
        }
        if (auto fitting = checkTableWidth(cluster.nameOf(host.id()), log.lastIndex()); !fitting)
            return tl::unexpected(fitting.error());
        std::vector<Term>& row = table.emplace_back();
        for (Index index = 1; index <= log.lastIndex(); ++index)
            row.push_back(log.termAt(index));
    }
    return validate(table).map([&table] { return table; });
}

Expected<ClusterConfiguration> clusterWith(const LogTable& table) {
    if (auto valid = validate(table); !valid)
        return tl::unexpected(valid.error());
    if (const auto refusal = refusalOfShape(table); refusal && refusal->property != Property::electionSafety)
        return failure({}, refusal->detail);
    ClusterConfiguration cluster = ClusterConfiguration::ofSize(table.size(), 1);
    Term highest = 0;
    for (std::size_t row = 0; row < table.size(); ++row) {
        for (const Term term : table[row]) {
            cluster.servers[row].log.push_back({term});
            highest = std::max(highest, term);
        }
    }
    // Otherwise a server could win a term for which another one already holds entries.
    for (StartingServer& server : cluster.servers)
        server.currentTerm = highest;
    return cluster;
}

std::string textOf(const LogTable& table) {
    std::string text;
    for (std::size_t row = 0; row < table.size(); ++row)
        text += "S" + number(row + 1) + (table[row].empty() ? ":" : ": ") + listOf(table[row], " ") + "\n";
    return text;
}

namespace {

constexpr std::string_view kTableBlanks = " \r[]";
constexpr std::string_view kTableSeparators = ",;|\t";
constexpr std::string_view kTableBreaks = " \r[],;|\t";

/// The value of a word of digits; nothing for other words, and for numbers far beyond any table.
std::optional<Term> tableNumberOf(std::string_view word) {
    if (word.empty() || word.size() > 9 || word.find_first_not_of("0123456789") != std::string_view::npos)
        return std::nullopt;
    Term value = 0;
    for (const char digit : word)
        value = value * 10 + static_cast<Term>(digit - '0');
    return value;
}

void skipInTable(std::string_view& line, std::string_view letters) {
    line.remove_prefix(std::min(line.find_first_not_of(letters), line.size()));
}

/// A Chinese keyboard types full-width punctuation.
std::string withAsciiPunctuation(std::string_view typed) {
    constexpr std::array<std::pair<std::string_view, char>, 7> kTwins{
        {{"：", ':'}, {"，", ','}, {"、", ','}, {"；", ';'}, {"（", '('}, {"）", ')'}, {"\u3000", ' '}}};
    std::string text(typed);
    for (const auto& [wide, ascii] : kTwins) {
        for (std::size_t at = text.find(wide); at != std::string::npos; at = text.find(wide, at))
            text.replace(at, wide.size(), 1, ascii);
    }
    return text;
}

/// Takes "S1:", "leader" or "(a)" from the beginning of a line.
std::string_view takeTableLabel(std::string_view& line) {
    skipInTable(line, " [|");
    std::size_t end = line.find(':');
    const bool hasColon = end != std::string_view::npos;
    if (!hasColon) {
        const char first = line.empty() ? ' ' : line.front();
        if (first != '(' && (first < 'A' || first > 'Z') && (first < 'a' || first > 'z'))
            return {};
        end = std::min(line.find_first_of(kTableBreaks), line.size());
    }
    const std::string_view label = line.substr(0, end);
    line.remove_prefix(end + (hasColon ? 1 : 0));
    skipInTable(line, kTableBlanks);
    if (!line.empty() && kTableSeparators.find(line.front()) != std::string_view::npos)
        line.remove_prefix(1);
    return label.substr(0, label.find_last_not_of(' ') + 1);
}

/// The terms of a line, with 0 for an empty cell before the last term.
Expected<std::vector<Term>> tableRowOf(std::string_view line, std::size_t row) {
    std::vector<Term> terms;
    bool isCellEmpty = true;
    for (skipInTable(line, kTableBlanks); !line.empty(); skipInTable(line, kTableBlanks)) {
        const std::string_view word = line.substr(0, line.find_first_of(kTableBreaks));
        line.remove_prefix(std::max<std::size_t>(word.size(), 1));
        const std::optional<Term> term = tableNumberOf(word);
        if (term.value_or(0) == 0 && !word.empty() && word != "-" && word != "_") {
            return failure(placeInTable(row, terms.size()),
                           {QT_TRANSLATE_NOOP("text", "“%1” is not a term"), {printable(shortened(word, 20))}},
                           allowedTableTerms());
        }
        if (!word.empty() || isCellEmpty)
            terms.push_back(term.value_or(0));
        isCellEmpty = word.empty();
    }
    while (!terms.empty() && terms.back() == 0)
        terms.pop_back();
    return terms;
}

} // namespace

Expected<LogTable> tableFrom(std::string_view text) {
    const std::string plain = withAsciiPunctuation(text);
    text = plain;
    LogTable table;
    std::array<bool, kMostTableServers> isGiven{};
    for (std::size_t row = 0; !text.empty();) {
        std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        if (line.find_first_not_of(" \r") == std::string_view::npos)
            continue;
        const std::string_view label = takeTableLabel(line);
        if (label == "index" || label == "Index")
            continue;
        if (label.starts_with('S') || label.starts_with('s'))
            row = static_cast<std::size_t>(tableNumberOf(label.substr(1)).value_or(row + 1)) - 1;
        if (row >= kMostTableServers) {
            return failure("S" + number(row + 1), QT_TRANSLATE_NOOP("text", "a table has no such server"),
                           {QT_TRANSLATE_NOOP("text", "allowed: S1 to S%1"), {number(kMostTableServers)}});
        }
        if (std::exchange(isGiven[row], true))
            return failure("S" + number(row + 1), QT_TRANSLATE_NOOP("text", "there are two logs for this server"));
        auto terms = tableRowOf(line, row);
        if (!terms)
            return tl::unexpected(terms.error());
        table.resize(std::max(table.size(), row + 1));
        table[row++] = std::move(*terms);
    }
    if (table.empty()) {
        return failure({}, QT_TRANSLATE_NOOP("text", "there is no log"),
                       QT_TRANSLATE_NOOP("text", "allowed: one line per server, such as “S1: 1 1 2”"));
    }
    return validate(table).map([&table] { return table; });
}

} // namespace raft::explore
