// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/library/Tokenizer.h"

// Repairs a query before it is looked up.

namespace raft {

class Spelling {
public:
    /// The tokenizer must outlive it.
    explicit Spelling(const Tokenizer& tokenizer);

    /// Makes the words of a text known.
    void learn(std::string_view text);
    [[nodiscard]] bool hasSeen(const std::string& word) const { return counts_.contains(word); }

    /// Joins words that the end of a line has broken, completes the last word, splits compounds such as "Wahltimer",
    /// and corrects one wrong letter in a long word. Known words stay.
    [[nodiscard]] std::string repaired(std::string_view query) const;

private:
    /// In any of its forms.
    [[nodiscard]] bool knows(const std::string& word) const;
    [[nodiscard]] std::string replacement(const std::string& word, bool isLast) const;

    const Tokenizer& tokenizer_;
    std::map<std::string, int> counts_;
    std::set<std::string> stems_;
};

} // namespace raft
