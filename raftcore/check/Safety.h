// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Answers.h"
#include "raftcore/check/Violation.h"
#include "raftcore/simulation/Cluster.h"
#include "raftcore/values/PersistentMap.h"

#include <string>
#include <vector>

// Checks the five properties of Figure 3, and the clients' answers, after every event of a run.

namespace raft {

/// The servers to check, in their state after an event: those of a cluster, or of a trace.
class ServerStates {
public:
    virtual ~ServerStates() = default;
    /// The state of a server, or what its disk holds if it is stopped; null if there is no such server.
    [[nodiscard]] virtual const ServerState* find(ServerId id) const = 0;
    /// False if some entries of the server's log are unknown. Such a log is not checked.
    [[nodiscard]] virtual bool hasWholeLog(ServerId /*id*/) const { return true; }
    /// True if it is unknown which entries the server's snapshot replaced. Its log is not checked from then on.
    [[nodiscard]] virtual bool hasUnknownSnapshot(ServerId /*id*/) const { return false; }
    [[nodiscard]] virtual std::string nameOf(ServerId id) const = 0;
};

/// Watches a run, event by event, and finds every event that breaks a property of Figure 3, and the first answer to a
/// client that no order explains. A regular value that is cheap to copy. A copy continues from the original's state, so
/// each point of a run can keep its own watcher for seeking back.
///
/// The cost of an event depends on what it changed, not on the length of the logs: a few comparisons for an unchanged
/// server; for each entry appended, committed or applied, a hash and one comparison per other server. Memory: 8 bytes
/// for each entry of each log, and 80 for each index committed and applied.
///
/// Entries are compared by 64-bit hashes, so two different logs pass for equal once in 2^64 cases.
class Safety {
public:
    /// The most violations to keep, besides the first of each property; more would add nothing for such a broken run.
    static constexpr std::size_t kMaximumViolations = 100;

    /// Watches nothing yet; learns the servers from calls of `observe`.
    Safety() = default;
    /// Watches a cluster from its current state on. Earlier events count only as far as the servers still show them.
    explicit Safety(const Cluster& start);

    /// Checks a cluster after an event. Must be called for every event, in order. False if the event broke a property.
    bool observe(const Cluster& after, const EventRecord& record);
    /// The same for servers of any kind; `changed` is the event's server.
    bool observe(const ServerStates& after, ServerId changed, EventIndex event, Time time);

    /// The violations found, oldest first.
    [[nodiscard]] const PersistentVector<Violation>& violations() const { return violations_; }
    /// Runs the deferred checks; call it when a run ends or pauses. False if a property is broken.
    bool conclude(const Cluster& end);
    /// True if it is unknown whether the clients' history is linearizable: a search was deferred, or gave up.
    [[nodiscard]] bool isUnknown() const { return answers_.isUnknown(); }
    /// The event in which the entry at `index` was committed; kNoEvent if that is unknown.
    [[nodiscard]] EventIndex committedBy(Index index) const {
        return index == 0 || index > committed_.size() ? kNoEvent : committedAt(index).event;
    }
    /// The first violation of each property within the first `events` events, oldest first.
    [[nodiscard]] std::vector<Violation> firstViolations(EventIndex events) const;
    [[nodiscard]] bool holds() const { return violations_.empty(); }
    /// The last index that a leader has committed; 0 if there is none.
    [[nodiscard]] Index committedIndex() const { return committed_.size(); }
    /// The Log::hash() of the entries up to that index; 0 if there are none.
    [[nodiscard]] std::uint64_t committedHash() const { return committed_.empty() ? 0 : committed_.back().prefix; }

    bool operator==(const Safety&) const = default;

private:
    /// What is remembered of a server after the last event.
    struct Seen {
        Role role = Role::follower;
        Term term = 0;
        Index commitIndex = 0;
        Index lastApplied = 0;
        /// The last index of the snapshot that the log began with when it was first seen or was replaced; usually 0.
        Index start = 0;
        /// The hash of the log up to `start`.
        std::uint64_t startHash = 0;
        /// For each index after `start`, the sum of the hashes of all entries up to it, which is the hash of a Log of
        /// that length.
        PersistentVector<std::uint64_t> prefixes;
        /// Part of the server's log is unknown.
        bool isUnknown = false;
        bool operator==(const Seen&) const = default;

        /// The hash of the first `length` entries; `length` is from start to lastIndex().
        [[nodiscard]] std::uint64_t prefix(Index length) const {
            return length == start ? startHash : prefixes[static_cast<std::size_t>(length - start - 1)];
        }
        [[nodiscard]] bool leads(Term wanted) const { return role == Role::leader && term == wanted; }
        [[nodiscard]] Index lastIndex() const { return start + prefixes.size(); }
    };
    struct Elected {
        ServerId server = 0;
        EventIndex event = kNoEvent;
        bool operator==(const Elected&) const = default;
    };
    /// An entry that a leader committed. `server` is 0 if that was before checking began and a snapshot has replaced
    /// the entry.
    struct Committed {
        Entry entry;
        /// The hash of the log up to it.
        std::uint64_t prefix = 0;
        /// The lowest term in which it was committed. Invariant: never decreases from one index to the next.
        Term term = 0;
        EventIndex event = kNoEvent;
        ServerId server = 0;
        bool operator==(const Committed&) const = default;
    };
    struct Applied {
        Entry entry;
        EventIndex event = kNoEvent;
        ServerId server = 0;
        bool operator==(const Applied&) const = default;
    };
    /// The event being checked.
    struct Look;

    [[nodiscard]] const Committed& committedAt(Index index) const {
        return committed_[static_cast<std::size_t>(index - 1)];
    }
    [[nodiscard]] Index committedUpToTerm(Term term) const;
    void noteCommittedAtStart(const Cluster& start);
    void noteCause(const Cluster& cluster, std::size_t known);
    void checkServer(const ServerState& state, Look& look);
    [[nodiscard]] bool isKnownAppend(const Log& log, const Seen& seen) const;
    void followLog(const ServerState& state, Seen& seen, Look& look);
    void checkAppendOnly(const ServerState& state, const Seen& seen, Index kept, Look& look);
    void checkMatching(const ServerState& state, const Seen& seen, Index kept, Look& look);
    void noteLeader(const ServerState& state, Look& look);
    void checkCompleteness(ServerId leader, Index after, Index upTo, Look& look);
    void reportLacking(const Evidence& leader, Index index, const Committed& lost, Look& look);
    void noteCommitted(const ServerState& state, Index from, Look& look);
    void noteApplied(const ServerState& state, Index from, Look& look);
    void noteSnapshot(const ServerState& state, Look& look);
    void reportDifference(const ServerState& state, ServerId other, Index agreeing, Look& look);
    void report(Violation violation, Look& look);

    /// Indexed by server number.
    std::vector<Seen> seen_;
    PersistentMap<Term, Elected> elected_;
    /// By index.
    PersistentVector<Committed> committed_;
    Index committedAtStart_ = 0;
    /// By index.
    PersistentVector<Applied> applied_;
    /// The hash of a log up to some index, and of all but its last entry.
    struct Ending {
        std::uint64_t all = 0;
        std::uint64_t before = 0;
        bool operator==(const Ending&) const = default;
    };
    /// By index: the log prefix that was last compared with all others. A log with the same ending needs no further
    /// comparison.
    PersistentVector<Ending> compared_;
    Answers answers_;
    PersistentVector<Violation> violations_;
};

} // namespace raft
