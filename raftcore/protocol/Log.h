// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Command.h"
#include "raftcore/protocol/Configuration.h"
#include "raftcore/protocol/Ids.h"
#include "raftcore/values/Assert.h"
#include "raftcore/values/EitherShared.h"
#include "raftcore/values/PersistentVector.h"

// A server's log (§5.3): entries numbered from 1, each with the term in which a leader received it.

namespace raft {

/// What a log entry is for.
enum class EntryKind : std::uint8_t {
    noOp,          ///< nothing: a leader's first entry
    command,       ///< a command for the state machine
    configuration, ///< the cluster's configuration from here on (§6)
};

struct Entry {
    /// The term in which a leader appended it.
    Term term = 0;
    /// A command, or a configuration; neither in a no-op.
    EitherShared<Command, Configuration> content{};

    bool operator==(const Entry&) const = default;

    /// The command; null in entries of another kind.
    [[nodiscard]] const Command* command() const { return content.first(); }
    /// The configuration; null in entries of another kind.
    [[nodiscard]] const Configuration* configuration() const { return content.second(); }
    [[nodiscard]] EntryKind kind() const {
        if (configuration())
            return EntryKind::configuration;
        return command() ? EntryKind::command : EntryKind::noOp;
    }
    /// The entry's size in bytes, as message limits count it: 8, plus its command's words, or plus 2 for each server of
    /// its configuration.
    [[nodiscard]] std::uint64_t bytes() const {
        std::uint64_t sum = 8;
        if (const Command* words = command())
            sum += words->key.size() + words->value.size() + words->expected.size();
        if (const Configuration* who = configuration())
            sum += 2 * (who->voters.size() + who->outgoing.size() + who->learners.size());
        return sum;
    }
    [[nodiscard]] std::uint64_t hash(Index index) const { return Hasher().add(index).addFields(*this).value(); }
};

/// A log, or the part of it that follows a snapshot (§7). Copying takes constant time, and copies share their entries.
class Log {
public:
    /// The last discarded index, just before the first entry that the log holds; 0 if none were discarded.
    [[nodiscard]] Index baseIndex() const { return baseIndex_; }
    /// The term of the entry at baseIndex(); 0 at index 0.
    [[nodiscard]] Term baseTerm() const { return baseTerm_; }
    /// The index of the last entry, even if it was discarded; 0 if there never was one.
    [[nodiscard]] Index lastIndex() const { return baseIndex_ + entries_.size(); }
    /// The term of the entry at lastIndex(); 0 when there never was one.
    [[nodiscard]] Term lastTerm() const { return entries_.empty() ? baseTerm_ : entries_.back().term; }
    /// True if the log holds the entry at `index`.
    [[nodiscard]] bool has(Index index) const { return index > baseIndex_ && index <= lastIndex(); }
    /// The entry at `index`, which the log must hold.
    [[nodiscard]] const Entry& at(Index index) const {
        RAFT_ASSERT(index > baseIndex_);
        return entries_[static_cast<std::size_t>(index - baseIndex_ - 1)];
    }
    /// The term of the entry at `index`; 0 at index 0. The log must hold the entry, or it must be the last one
    /// discarded.
    [[nodiscard]] Term termAt(Index index) const { return index == baseIndex_ ? baseTerm_ : at(index).term; }
    /// The largest index from `baseIndex()` to `limit` whose term is at most `term`; when there is none, an index below
    /// baseIndex(), or 0. (Accelerated back-off, §5.3.)
    [[nodiscard]] Index lastIndexWithTermAtMost(Term term, Index limit) const;

    void append(Entry entry);
    /// Deletes the entry at `index`, which is above baseIndex(), and all that follow it.
    void truncateFrom(Index index);
    /// Discards the entries up to `index`, which the log must hold, because a snapshot replaces them (§7).
    void discardUpTo(Index index);
    /// Discards all entries: a snapshot that ends with the entry at `index` of `term` replaces them. `hashUpTo` is what
    /// `hashUpTo(index)` was for them.
    void startAfter(Index index, Term term, std::uint64_t hashUpTo);

    bool operator==(const Log&) const = default;
    /// A hash of all entries, including discarded ones, updated with each change. A compacted log has the same hash as
    /// the full one.
    [[nodiscard]] std::uint64_t hash() const { return hash_; }
    /// The hash of the entries up to `index`, which is not below baseIndex(); the cost grows with the entries after it.
    [[nodiscard]] std::uint64_t hashUpTo(Index index) const;

private:
    /// The entries after baseIndex_.
    PersistentVector<Entry> entries_;
    Index baseIndex_ = 0;
    Term baseTerm_ = 0;
    /// Invariant: the sum of the hashes of all entries from index 1, each taken with its index, modulo 2^64.
    std::uint64_t hash_ = 0;
};

} // namespace raft
