// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/KnownState.h"

#include <algorithm>
#include <vector>

// A server's log, as far as lines have reported it.

namespace raft {

/// True if two entries are known to differ. Where only a term was reported, any entry of that term matches.
bool areDifferentEntries(const Entry& one, const Entry& other);

/// True if one of these entries changes the membership.
inline bool hasConfiguration(const std::vector<Entry>& entries) {
    return std::any_of(entries.begin(), entries.end(), [](const Entry& entry) { return entry.configuration(); });
}

/// A log of which any part can be unknown: such entries have term 0. Equal entries in a row are kept once, so an index
/// of billions costs nothing.
class SaidLog {
public:
    /// What happened to the existing entries.
    struct Change {
        /// How many are unchanged.
        Index kept = 0;
        /// The first that was deleted or replaced; 0 if there is none.
        Index lost = 0;
    };

    /// The last index.
    [[nodiscard]] Index size() const { return stretches_.empty() ? 0 : stretches_.back().last; }
    /// The entry at an index; an unknown one if there is none.
    [[nodiscard]] const Entry& at(Index index) const;
    /// The term of the last entry; 0 if there is none.
    [[nodiscard]] Term lastTerm() const { return stretches_.empty() ? 0 : stretches_.back().entry.term; }
    /// The first index that is known; the last one if none is.
    [[nodiscard]] Index firstKnown() const;
    /// True if this log can only be the beginning of one that has an entry of this term at this index (§5.3).
    [[nodiscard]] bool leadsTo(Index index, Term term) const {
        return term != 0 && (index > size() ? lastTerm() : at(index).term) == term;
    }
    /// The entries after the first `before`, one by one.
    [[nodiscard]] LogEnding endingAfter(Index before) const;
    /// The first index from `from` on at which both logs have entries for which `isWanted` holds; 0 if there is none.
    [[nodiscard]] Index firstWhere(const SaidLog& other, Index from, const auto& isWanted) const {
        auto own = stretchAt(from);
        auto theirs = other.stretchAt(from);
        while (own != stretches_.end() && theirs != other.stretches_.end()) {
            if (isWanted(own->entry, theirs->entry))
                return from;
            from = std::min(own->last, theirs->last) + 1;
            own += own->last < from ? 1 : 0;
            theirs += theirs->last < from ? 1 : 0;
        }
        return 0;
    }

    /// Appends copies of an entry until the log reaches `last`.
    void extend(const Entry& entry, Index last);
    /// Appends another log's entries after the end of this one, up to `last`.
    void extend(const SaidLog& other, Index last);
    /// Applies a new ending. With `isAlone`, the entries before it may have changed: they are forgotten unless they
    /// lead to it.
    Change follow(const LogEnding& ending, bool isAlone);

    bool operator==(const SaidLog&) const = default;

private:
    /// The same entry at each index after the previous stretch, up to `last`.
    struct Stretch {
        Index last = 0;
        Entry entry;
        bool operator==(const Stretch&) const = default;
    };

    [[nodiscard]] std::vector<Stretch>::const_iterator stretchAt(Index index) const;
    void resize(Index last);

    std::vector<Stretch> stretches_;
};

} // namespace raft
