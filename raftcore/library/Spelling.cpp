// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/library/Spelling.h"

#include "raftcore/values/Letters.h"

namespace raft {

/// Whether one letter is different, missing or extra, or two neighbours are swapped.
static bool isOneTypoApart(std::string_view a, std::string_view b) {
    while (!a.empty() && !b.empty() && a.front() == b.front()) {
        a.remove_prefix(1);
        b.remove_prefix(1);
    }
    while (!a.empty() && !b.empty() && a.back() == b.back()) {
        a.remove_suffix(1);
        b.remove_suffix(1);
    }
    return (a.size() <= 1 && b.size() <= 1) || (a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0]);
}

Spelling::Spelling(const Tokenizer& tokenizer) : tokenizer_(tokenizer) {
    for (const auto& [stem, term] : tokenizer.synonyms())
        stems_.insert(stem);
}

void Spelling::learn(std::string_view text) {
    for (const TypedWord& word : typedWords(text)) {
        if (isAsciiLetter(word.text[0]) && ++counts_[word.text] == 1)
            stems_.insert(tokenizer_.stem(word.text));
    }
}

bool Spelling::knows(const std::string& word) const {
    return tokenizer_.ignores(word) || stems_.contains(tokenizer_.stem(word));
}

std::string Spelling::replacement(const std::string& word, bool isLast) const {
    // Shorter words are one letter away from too many others.
    constexpr std::size_t kShortestCorrected = 6;
    constexpr std::size_t kShortestPart = 3;
    std::string best = word;
    int most = 0;
    for (const auto& [known, count] : counts_) {
        const bool isTypo = known.size() >= kShortestCorrected && known[0] == word[0] && isOneTypoApart(word, known);
        if (count > most && (isTypo || (isLast && known.starts_with(word)))) {
            best = known;
            most = count;
        }
    }
    const auto isOfTheField = [this](const std::string& part) {
        return tokenizer_.synonyms().contains(tokenizer_.stem(part));
    };
    for (std::size_t at = kShortestPart; most == 0 && at + kShortestPart <= word.size(); ++at) {
        const std::string first = word.substr(0, at);
        const std::string second = word.substr(at);
        if (knows(first) && knows(second) && (isOfTheField(first) || isOfTheField(second)))
            return best.insert(at, " ");
    }
    return best;
}

std::string Spelling::repaired(std::string_view query) const {
    const std::vector<TypedWord> words = typedWords(query);
    std::string text;
    for (std::size_t at = 0; at < words.size(); ++at) {
        std::string word = words[at].text;
        const bool isLast = at + 1 == words.size();
        const bool mayBeBroken = !isLast && (words[at].endsWithHyphen || !knows(word) || !knows(words[at + 1].text));
        if (mayBeBroken && counts_.contains(word + words[at + 1].text))
            word += words[++at].text;
        else if (isAsciiLetter(word[0]) && !knows(word))
            word = replacement(word, isLast);
        text += word + " ";
    }
    return text;
}

} // namespace raft
