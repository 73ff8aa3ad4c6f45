// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/Searching.h"

#include <QStringList>

#include <algorithm>
#include <utility>

// Compares words, so that "figure 8" ranks "Figure 8 (d): …" above a text that merely contains "figure" and "8".

namespace raftarium {

static bool isChinese(QChar letter) { return letter.script() == QChar::Script_Han; }

/// The words of a text in lower case, without punctuation. Chinese characters in a row count as one word.
static QStringList wordsOf(const QString& text) {
    QStringList words;
    QString word;
    for (const QChar letter : text + QLatin1Char(' ')) {
        if (!word.isEmpty() && (!letter.isLetterOrNumber() || isChinese(letter) != isChinese(word.back())))
            words += std::exchange(word, {});
        if (letter.isLetterOrNumber())
            word += letter.toLower();
    }
    return words;
}

/// Whether `word` equals or starts with `wanted`, so that results appear while the user types.
static bool fits(const QString& word, const QString& wanted) {
    const bool isNumber = std::all_of(wanted.begin(), wanted.end(), [](QChar letter) { return letter.isDigit(); });
    if (isChinese(wanted.front()))
        return word.contains(wanted);
    return isNumber ? word == wanted : word.startsWith(wanted);
}

/// The index at which these words appear consecutively; -1 if they do not.
static qsizetype placeOf(const QStringList& wanted, const QStringList& words) {
    const auto found = std::search(words.begin(), words.end(), wanted.begin(), wanted.end(), fits);
    return found == words.end() ? -1 : found - words.begin();
}

/// Whether all of these words appear, in any order.
static bool hasAll(const QStringList& wanted, const QStringList& words) {
    return std::all_of(wanted.begin(), wanted.end(), [&words](const QString& each) {
        return std::any_of(words.begin(), words.end(), [&each](const QString& word) { return fits(word, each); });
    });
}

std::optional<int> searchRank(const QString& wanted, const SearchedTexts& entry) {
    // Among titles that match equally well, the one with the fewest other words comes first.
    static constexpr int kStep = 1'000;
    const QStringList words = wordsOf(wanted);
    const QStringList title = wordsOf(entry.title);
    const int length = std::min(kStep - 1, static_cast<int>(title.size()));
    if (title == words)
        return 0;
    const qsizetype place = placeOf(words, title);
    if (place >= 0)
        return (place == 0 ? 1 : 2) * kStep + length;
    const QStringList name = wordsOf(entry.name);
    if (placeOf(words, name) >= 0)
        return 2 * kStep + length;
    if (hasAll(words, title) || hasAll(words, name))
        return 3 * kStep + length;
    const QStringList all = title + wordsOf(entry.text);
    if (placeOf(words, all) >= 0)
        return 4 * kStep;
    if (hasAll(words, all))
        return 5 * kStep;
    // A part of a word, as "quorum" in "CheckQuorum".
    const QString joined = all.join(QLatin1Char(' '));
    const bool hasParts = std::all_of(words.begin(), words.end(), [&](const QString& each) {
        return each.front().isDigit() ? hasAll({each}, all) : joined.contains(each);
    });
    return hasParts ? std::optional(6 * kStep) : std::nullopt;
}

} // namespace raftarium
