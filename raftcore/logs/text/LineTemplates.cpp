// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/LineTemplates.h"

#include "raftcore/files/ScenarioFileNames.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/text/TextStudy.h"
#include "raftcore/values/Letters.h"

#include <algorithm>

// Templates that mean the same and differ in one unknown word, such as a key or a command, are merged into one row.

namespace raft {

namespace {

bool isLetterByte(char c) { return isAsciiLetter(c) || isBeyondAscii(c); }

class Describer {
public:
    Describer(LineTemplate& row, const LineShape& shape, const LineMeaning& meaning, std::vector<UsedToken> tokens)
        : row_(row)
        , shape_(shape)
        , meaning_(meaning)
        , tokens_(std::move(tokens)) {}

    void describe() {
        const auto isSaid = [](const UsedToken& each) { return each.isWord() || each.is("#"); };
        auto first = std::find_if(tokens_.begin(), tokens_.end(), isSaid);
        while (first != tokens_.begin() && !std::prev(first)->is("noise") && !std::prev(first)->isAmong(" ) = - "))
            --first;
        row_.message = first == tokens_.end() ? 0 : placeOf(first->text);
        addWords();
        const bool isOthers = meaning_.subject && !meaning_.speaker;
        mark(meaning_.speaker, "server");
        mark(meaning_.role || meaning_.claim == Claim::none ? Spot() : meaning_.roleNumber, "role");
        mark(meaning_.group, "group");
        mark(meaning_.vote, "votedFor");
        mark(meaning_.doesOtherLead ? meaning_.other : Spot(), "leader");
        mark(isOthers ? meaning_.subject : Spot(), "server");
        mark(meaning_.commit, "commitIndex");
        const auto term = std::max_element(meaning_.terms.begin(), meaning_.terms.end(), [this](auto one, auto other) {
            return shape_.numberOf(one) < shape_.numberOf(other);
        });
        mark(term == meaning_.terms.end() ? Spot() : Spot{*term}, "currentTerm");
        if (meaning_.role)
            row_.says["role"] = roleNames()[static_cast<std::size_t>(*meaning_.role)];
        if (meaning_.kind != LineKind::state)
            row_.says["kind"] = lineKindNames()[static_cast<std::size_t>(meaning_.kind)];
    }

private:
    [[nodiscard]] std::size_t placeOf(std::string_view part) const {
        return static_cast<std::size_t>(part.data() - row_.example.data());
    }

    /// Stops at the first list, since lists contain spaces.
    void addWords() {
        const std::size_t shift = placeOf(shape_.text());
        std::size_t slot = 0;
        for (std::size_t at = row_.message; at < shift + shape_.text().size();) {
            while (slot < shape_.size() && shift + shape_[slot].end <= at)
                ++slot;
            const std::size_t value = slot < shape_.size() ? shift + shape_[slot].begin : row_.example.size();
            std::size_t end = at;
            if (at >= value && shape_.textOf(slot).find(' ') == std::string_view::npos &&
                shape_[slot].kind != LineValue::Kind::list)
                end = shift + shape_[slot].end;
            else if (at >= value)
                return;
            while (end < value && isLetterByte(row_.example[end]))
                ++end;
            if (end > at)
                row_.words.push_back({at, end, at >= value});
            at = row_.example[at] == '\x1b' ? endOfColour(row_.example, at) : std::max(end, at + 1);
        }
    }

    void mark(const Spot& spot, const char* field) {
        for (TemplateWord& word : row_.words) {
            const bool isThere = spot.slot < shape_.size() ? word.begin == placeOf(shape_.textOf(spot.slot))
                                                           : wordText(row_, word) == spot.word;
            if (isThere) {
                word.field = field;
                word.varies = true;
                return;
            }
        }
    }

    LineTemplate& row_;
    const LineShape& shape_;
    const LineMeaning& meaning_;
    std::vector<UsedToken> tokens_;
};

/// A key that is equal for rows that differ at most in the word at `left`.
std::string keyWithout(const LineTemplate& row, std::size_t left) {
    std::string key = row.isUnderstood ? "+" : "-";
    for (const auto& [field, value] : row.says)
        key += value + '\n';
    for (std::size_t i = 0; i < row.words.size(); ++i) {
        const TemplateWord& word = row.words[i];
        key += word.field + (word.varies || i == left ? std::string("*") : std::string(wordText(row, word)));
        if (i + 1 < row.words.size())
            key += trimmed(row.example.substr(word.end, row.words[i + 1].begin - word.end));
        key += ' ';
    }
    return key;
}

/// Two rows can differ in a word that matters, "granted" or "denied". Three or more show that it is a value.
void joinAlike(std::vector<LineTemplate>& rows) {
    constexpr std::size_t kMany = 3;
    constexpr std::size_t kFirstWords = 16;
    std::map<std::string, std::vector<std::pair<std::size_t, std::size_t>>> alike;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        const std::size_t words = rows[row].words.size();
        alike[keyWithout(rows[row], words)].emplace_back(row, words);
        for (std::size_t word = 0; word < std::min(words, kFirstWords) && words > kMany; ++word) {
            if (!rows[row].words[word].varies && !roleNamedIn(wordText(rows[row], rows[row].words[word])))
                alike[keyWithout(rows[row], word)].emplace_back(row, word);
        }
    }
    for (auto& [key, found] : alike) {
        std::erase_if(found, [&rows](const auto& each) { return rows[each.first].lines == 0; });
        const auto isWhole = [&rows](const auto& each) { return each.second == rows[each.first].words.size(); };
        if (found.size() < kMany)
            std::erase_if(found, [&isWhole](const auto& each) { return !isWhole(each); });
        for (std::size_t i = 1; i < found.size(); ++i) {
            LineTemplate& first = rows[found.front().first];
            first.lines += std::exchange(rows[found[i].first].lines, 0);
            if (!isWhole(found.front()))
                first.words[found.front().second].varies = true;
        }
    }
    std::erase_if(rows, [](const LineTemplate& row) { return row.lines == 0; });
}

} // namespace

std::vector<LineTemplate> templatesIn(const std::vector<LogFile>& files,
                                      const std::function<bool(const LogPlace&)>& isUnderstood) {
    TextStudy study(files);
    std::vector<LineTemplate> rows;
    std::map<std::pair<std::uint32_t, bool>, std::size_t> positions;
    LineShape shape;
    for (std::size_t file = 0; file < files.size(); ++file) {
        forEachLine(explainedPartOf(files[file].text, files.size()), [&](std::size_t line, std::string_view text) {
            if (!hasWords(text))
                return true;
            const KnownTemplate& known = study.templateOf(text, shape);
            const bool isRead = isUnderstood && isUnderstood({file, line});
            const auto [position, isNew] = positions.try_emplace({known.kind, isRead}, rows.size());
            if (isNew) {
                LineTemplate& row =
                    rows.emplace_back(LineTemplate{.example = text, .place = {file, line}, .isUnderstood = isRead});
                Describer(row, shape, known.meaning, study.usesOf(shape, known)).describe();
                if (known.meaning.isAboutRaft() && !known.meaning.speaker && !study.sourceOf(file, shape).owner.empty())
                    row.says["server"] = "auto";
                for (const auto& [value, role] : study.habits().roles) {
                    if (known.meaning.roleNumber)
                        row.roles[number(value)] = roleNames()[static_cast<std::size_t>(role)];
                }
            }
            ++rows[position->second].lines;
            return true;
        });
    }
    joinAlike(rows);
    std::stable_sort(rows.begin(), rows.end(),
                     [](const auto& one, const auto& other) { return one.lines > other.lines; });
    return rows;
}

} // namespace raft
