// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/library/References.h"

#include "raftcore/values/Letters.h"

#include <array>
#include <utility>

namespace raft {

namespace {

using Cited = Reference::Kind;

constexpr std::pair<std::string_view, Cited> kCitingWords[]{
    {"§", Cited::section},         {"section", Cited::section}, {"sections", Cited::section},
    {"sec", Cited::section},       {"sect", Cited::section},    {"chapter", Cited::section},
    {"abschnitt", Cited::section}, {"kapitel", Cited::section}, {"第", Cited::section},
    {"figure", Cited::figure},     {"figures", Cited::figure},  {"fig", Cited::figure},
    {"abbildung", Cited::figure},  {"abb", Cited::figure},      {"图", Cited::figure},
    {"lesson", Cited::lesson},     {"lektion", Cited::lesson}};

constexpr std::pair<std::string_view, Publication> kPublicationNames[]{
    {"dissertation", Publication::dissertation}, {"thesis", Publication::dissertation},
    {"博士论文", Publication::dissertation},     {"conference", Publication::conference},
    {"usenix", Publication::conference},         {"konferenz", Publication::conference},
    {"会议版", Publication::conference}};

bool endsWithWord(std::string_view text, std::string_view word) {
    return text.ends_with(word) && (text.size() == word.size() || isBeyondAscii(word.front()) ||
                                    !isAsciiLetter(text[text.size() - word.size() - 1]));
}

/// Extends a number over the word before it. False if the number is not a reference.
bool takeCitingWord(std::string_view text, Reference& reference) {
    constexpr std::string_view kNoBreakSpace = "\u00a0";
    std::string_view before = text.substr(0, reference.begin);
    if (before.ends_with(kNoBreakSpace))
        before.remove_suffix(kNoBreakSpace.size());
    before = before.substr(0, before.find_last_not_of(" .-") + 1);
    for (const auto& [word, kind] : kCitingWords) {
        if (!endsWithWord(before, word))
            continue;
        reference.kind = kind;
        reference.begin = before.size() - word.size();
        return true;
    }
    // The rules cite the dissertation as "D 6.2", which readers see written out.
    for (const std::string_view name : {"d", "dissertation", "博士论文"}) {
        if (!endsWithWord(before, name))
            continue;
        reference.publication = Publication::dissertation;
        reference.begin = before.size() - name.size();
        return true;
    }
    return reference.number.find('.') != std::string::npos;
}

/// Extends a reference over "(d)", or over the word that follows a number in Chinese.
void takeSuffix(std::string_view text, Reference& reference) {
    std::string_view rest = text.substr(reference.end);
    skipLeading(rest, " (");
    for (const std::string_view word : {"节", "章", "课"}) {
        if (!rest.starts_with(word))
            continue;
        reference.kind = word == "课" ? Cited::lesson : Cited::section;
        reference.end = text.size() - rest.size() + word.size();
    }
    if (reference.kind == Cited::figure && !rest.empty() && rest[0] >= 'a' && rest[0] <= 'f' &&
        (rest.size() == 1 || !isAsciiLetter(rest[1]))) {
        reference.panel = rest[0];
        reference.end = text.size() - rest.size() + 1;
    }
}

/// "图八" as "图  8". The spaces keep all positions as they were.
std::string withArabicNumbers(std::string text) {
    if (text.find("图") == std::string::npos && text.find("第") == std::string::npos)
        return text;
    // The last four words end in the character for a figure: "try", "attempt", "intend" and "view". The first four
    // ("note", "watch", "try out" and "test") go before them, since with a figure after them they would look like one.
    for (const std::string word : {"注意", "留意", "尝试", "测试", "试图", "企图", "意图", "视图"})
        replaceAll(text, word, std::string(word.size(), '_'));
    constexpr std::array<std::string_view, 10> kDigits{"", "一", "二", "三", "四", "五", "六", "七", "八", "九"};
    for (std::size_t value = 2 * kDigits.size() - 1; value > 0; --value) {
        const std::string chinese = (value >= 10 ? "十" : "") + std::string(kDigits[value % 10]);
        std::string arabic = std::to_string(value);
        arabic.insert(0, chinese.size() - arabic.size(), ' ');
        for (const auto& [before, after] : {std::pair("图", ""), {"第", "节"}, {"第", "章"}, {"第", "课"}})
            replaceAll(text, before + chinese + after, before + arabic + after);
    }
    return text;
}

} // namespace

std::vector<Reference> referencesIn(std::string_view text) {
    const std::string lower = withArabicNumbers(lowerCase(std::string(text)));
    std::vector<Reference> found;
    for (std::size_t at = lower.find_first_of("123456789"); at != std::string::npos;) {
        std::size_t end = at;
        while (isDigit(lower[end]) || (lower[end] == '.' && isDigit(lower[end + 1])))
            ++end;
        Reference reference{.number = lower.substr(at, end - at), .begin = at, .end = end};
        if (takeCitingWord(lower, reference) && (found.empty() || found.back().end <= reference.begin)) {
            takeSuffix(lower, reference);
            found.push_back(std::move(reference));
        }
        at = lower.find_first_of("123456789", end);
    }
    for (const auto& [name, publication] : kPublicationNames) {
        const std::size_t named = lower.find(name);
        for (Reference& reference : found) {
            if (named <= reference.begin || (named != std::string::npos && found.size() == 1))
                reference.publication = publication;
        }
    }
    return found;
}

std::string withoutReferences(std::string_view text) {
    std::string rest = lowerCase(std::string(text));
    const std::vector<Reference> references = referencesIn(text);
    for (const Reference& each : references)
        rest.replace(each.begin, each.end - each.begin, each.end - each.begin, ' ');
    for (const auto& [name, publication] : kPublicationNames) {
        if (!references.empty())
            replaceAll(rest, name, " ");
    }
    return rest;
}

} // namespace raft
