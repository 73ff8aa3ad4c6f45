// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/MarkupMerge.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

using MarkupTokens = std::vector<std::string_view>;

constexpr std::size_t kUnmatched = std::string_view::npos;
/// Matching takes quadratic time and memory, and no slide has a longer paragraph.
constexpr std::size_t kMostMarkupTokens = 2'000;
constexpr std::string_view kBetweenWords = " \t\r\n";

bool isGap(std::string_view token) { return kBetweenWords.find(token.front()) != std::string_view::npos; }

/// A token is a word, a run of spaces, or one other character. A link's address or a comment is one token, so that no
/// word is matched inside it.
std::size_t firstTokenLength(std::string_view text) {
    for (const auto& [begin, end] : {std::pair("](", ")"), {"][", "]"}, {"<!--", "-->"}}) {
        if (const std::size_t at = text.starts_with(begin) ? text.find(end, 2) : kUnmatched; at != kUnmatched)
            return at + std::string_view(end).size();
    }
    if (isGap(text))
        return std::min(text.find_first_not_of(kBetweenWords), text.size());
    const auto isInWord = [](char sign) { return isAsciiLetter(sign) || isDigit(sign); };
    const auto goesOn = [&](char sign) { return isInWord(text.front()) ? isInWord(sign) : !beginsCharacter(sign); };
    return static_cast<std::size_t>(std::find_if_not(text.begin() + 1, text.end(), goesOn) - text.begin());
}

MarkupTokens markupTokens(std::string_view text) {
    MarkupTokens tokens;
    for (; !text.empty(); text.remove_prefix(tokens.back().size()))
        tokens.push_back(text.substr(0, tokens.size() < kMostMarkupTokens ? firstTokenLength(text) : text.size()));
    return tokens;
}

/// For each token of `one`, its position in `other` by their longest common subsequence. Words count more than spaces.
std::vector<std::size_t> matchTokens(const MarkupTokens& one, const MarkupTokens& other) {
    const auto weight = [&](std::size_t i, std::size_t j) {
        return isGap(one[i]) && isGap(other[j]) ? 1 : one[i] == other[j] ? 4 : 0;
    };
    std::vector best(one.size() + 1, std::vector<int>(other.size() + 1));
    for (std::size_t i = one.size(); i-- > 0;) {
        for (std::size_t j = other.size(); j-- > 0;)
            best[i][j] = std::max({best[i + 1][j], best[i][j + 1], best[i + 1][j + 1] + weight(i, j)});
    }
    std::vector<std::size_t> matches(one.size(), kUnmatched);
    for (std::size_t i = 0, j = 0; i < one.size() && j < other.size();) {
        if (weight(i, j) > 0 && best[i][j] == best[i + 1][j + 1] + weight(i, j))
            matches[i++] = j++;
        else if (best[i][j] == best[i + 1][j])
            ++i;
        else
            ++j;
    }
    return matches;
}

/// The unmatched tokens of `other`: at position i, those that follow the match of token i - 1.
std::vector<std::string> additionsIn(const MarkupTokens& other, const std::vector<std::size_t>& matches) {
    std::vector<std::string> added(matches.size() + 1);
    std::size_t place = 0;
    for (std::size_t j = 0; j < other.size(); ++j) {
        if (const auto match = std::find(matches.begin(), matches.end(), j); match != matches.end())
            place = static_cast<std::size_t>(match - matches.begin()) + 1;
        else
            added[place] += other[j];
    }
    return added;
}

} // namespace

std::string withSameChange(std::string_view marked, std::string_view before, std::string_view after) {
    const MarkupTokens base = markupTokens(before);
    const MarkupTokens source = markupTokens(marked);
    const MarkupTokens edited = markupTokens(after);
    const std::vector<std::size_t> inSource = matchTokens(base, source);
    const std::vector<std::size_t> inEdited = matchTokens(base, edited);
    const std::vector<std::string> markup = additionsIn(source, inSource);
    const std::vector<std::string> typed = additionsIn(edited, inEdited);
    std::string result;
    // The markup that no word has followed yet.
    std::string open;
    const auto addWords = [&](std::string_view words) {
        if (!words.empty())
            result.append(std::exchange(open, {})).append(words);
    };
    for (std::size_t i = 0; i <= base.size(); ++i) {
        const bool isRemoved = i < base.size() && inEdited[i] == kUnmatched;
        // A word that replaces a link's word is in the link. One that is added beside the link is not.
        const bool goesFirst = !isRemoved && (i == 0 || isGap(base[i - 1]));
        addWords(goesFirst ? typed[i] : "");
        const bool enclosesNothing = open == markup[i] || (open == "[" && markup[i].starts_with(']'));
        open = enclosesNothing ? "" : open + markup[i];
        addWords(goesFirst ? "" : typed[i]);
        if (i < base.size() && !isRemoved && inSource[i] != kUnmatched) {
            // A line break of the file stays, unless the user has changed that space.
            addWords(base[i] == edited[inEdited[i]] ? source[inSource[i]] : edited[inEdited[i]]);
        }
    }
    return result + open;
}

std::optional<std::size_t> likelyOriginal(const std::vector<std::string>& texts, std::string_view edited) {
    const auto wordsIn = [](std::string_view text) {
        MarkupTokens words = markupTokens(text);
        std::erase_if(words, isGap);
        return words;
    };
    const MarkupTokens wanted = wordsIn(edited);
    std::optional<std::size_t> found;
    // The share of all words of both texts that are matched.
    std::size_t bestPercent = 40;
    for (std::size_t i = 0; i < texts.size() && !wanted.empty(); ++i) {
        const std::vector<std::size_t> matches = matchTokens(wordsIn(texts[i]), wanted);
        const std::size_t shared =
            matches.size() - static_cast<std::size_t>(std::count(matches.begin(), matches.end(), kUnmatched));
        if (const std::size_t percent = 200 * shared / (matches.size() + wanted.size()); percent > bestPercent) {
            bestPercent = percent;
            found = i;
        }
    }
    return found;
}

} // namespace raft
