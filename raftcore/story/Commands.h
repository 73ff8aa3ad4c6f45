// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

#include <map>

// The part of a story that is about commands: their arrival, and whether they are committed or lost.

namespace raft::story {

inline constexpr const char* kLosesItsPlace =
    QT_TRANSLATE_NOOP("text", "%1 is lost: a different entry is committed in its place.");

class Commands {
public:
    explicit Commands(const Cluster& start);

    void observe(const Telling& telling);
    /// Tells the commands of a load that were only counted so far.
    void flush(const Telling& telling);
    [[nodiscard]] bool hasCounted() const { return !counted_.empty(); }

    /// The commands that the event's server has just deleted.
    [[nodiscard]] const std::vector<IndexedEntry>& justDeleted() const { return justDeleted_; }

private:
    /// A command without an outcome.
    struct Open {
        Entry entry;
        /// Whose logs have it.
        ServerSet holders{};
        /// True for most commands of a load, which are counted instead of named.
        bool isCounted = false;
        /// Its client will send it again if it fails, so it is never lost.
        bool isRetried = false;
        bool wasOnMajority = false;
        bool isDeletionTold = false;
        /// The story has said that its client gets no answer.
        bool isUnanswered = false;
        /// Its leader could not commit it when it arrived, and no majority has held it since.
        bool isStuck = false;
        /// The followers that a leader without a majority can copy it to, and that do not have it yet.
        ServerSet awaited{};
        /// Those who got it from a leader that had crashed by then.
        ServerSet fromCrashed{};
        /// When it arrived; kNever if that is not known.
        Time since = kNever;
        /// Where it arrived; 0 if that is not known.
        ServerId leader = 0;
        /// The index of an entry with the same command that could be taken for this one; 0 if there is none.
        Index sameAs = 0;
    };
    using Key = std::pair<Index, Term>;
    /// Where a server's log ended after its last event, and how much of it the server knew to be committed.
    struct LogSeen {
        Index last = 0;
        std::uint64_t hash = 0;
        Index commitIndex = 0;
    };

    void followLog(const Telling& telling);
    void noteDeletions(const Telling& telling, Index from);
    void tellCommittedDeleted(const Telling& telling, Index from, Index last);
    void tellArrivalOverCommitted(const Telling& telling, Index kept);
    void tellArrival(const Telling& telling, const IndexedEntry& command, Open& open);
    [[nodiscard]] Index duplicateOf(const Telling& telling, const IndexedEntry& command) const;
    static void tellCopies(const Telling& telling, const IndexedEntry& command, Open& open);
    void tellUnheard(const Telling& telling, const IndexedEntry& command, Open& open) const;
    void tellOpenAtCrash(const Telling& telling);
    void tellOldTerm(const Telling& telling);
    void tellLack(const Telling& telling) const;
    void commit(const Telling& telling);
    void tellCommitted(const Telling& telling, std::vector<IndexedEntry> commands, bool hasOldEntries, Time since);
    [[nodiscard]] Text duplicatesText(const std::vector<IndexedEntry>& committed) const;
    void tellLost(const Telling& telling, const std::vector<Key>& keys, bool isReplaced);
    void checkCopies(const Telling& telling);

    std::map<Key, Open> open_;
    /// The latest commands that are lost, but still in some logs.
    std::map<Key, Open> doomed_;
    /// The latest commands that are committed, with the servers that held them at that moment.
    std::map<Key, Open> done_;
    /// True once somebody has set a latency or slowed a disk, so that it matters how long a commit takes.
    bool isTimed_ = false;
    /// How long the last commit took, if it was that of one command; 0 otherwise.
    Time took_ = 0;
    bool isLoneVoterTold_ = false;
    /// By the server's number.
    std::vector<LogSeen> logs_;
    Index committed_ = 0;
    std::vector<IndexedEntry> justDeleted_;
    /// Entries that are in no running log, but may still be on a disk or in a message.
    std::vector<Key> orphans_;
    /// The commands that the user has given to the clients, until they arrive.
    std::vector<Command> awaited_;
    /// How many commands of a load have arrived, and those that are committed and not yet told.
    std::size_t fromLoad_ = 0;
    std::vector<IndexedEntry> counted_;
    /// The last few that were committed and told by name.
    std::vector<Command> named_;
    /// When the count was last told, and how long it waits until the next time.
    Time countedAt_ = 0;
    Time countEvery_ = 1'000'000;
    /// The terms for which a load was said to be stuck, and an old entry to wait.
    Term stuckTerm_ = 0;
    Term oldEntryTerm_ = 0;
};

} // namespace raft::story
