// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Violation.h"
#include "raftcore/simulation/Cluster.h"
#include "raftcore/values/PersistentMap.h"
#include "raftcore/values/PersistentVector.h"

#include <optional>

// Checks the clients' answers event by event, at a cost that does not grow with their history.

namespace raft {

/// Watches the answers that clients get. As long as the properties of Figure 3 hold, the log is an order that explains
/// them: a command takes effect at its index, and a read sees a prefix of the log. It remains to check that nothing
/// comes before what was answered before it was submitted. Where that fails, or a command was executed twice, all
/// orders are searched; with many requests not after each answer, so that a late search can find an earlier violation.
///
/// A regular value that is cheap to copy. Memory: 24 bytes for each answer.
class Answers {
public:
    Answers() = default;
    /// Watches a cluster from its current state on.
    explicit Answers(const Cluster& start) : isInDoubt_(!start.requests().empty()) {}

    /// Checks the requests that an event completed; `holds` says whether all properties of Figure 3 hold. Returns only
    /// the first violation of a run.
    std::optional<Violation> observe(const Cluster& after, const EventRecord& record, bool holds);
    /// Runs the deferred search, when a run ends or pauses.
    std::optional<Violation> conclude(const Cluster& end);
    /// True if a search was deferred, or gave up without a verdict.
    [[nodiscard]] bool isUnknown() const {
        return !isViolated_ && (isUnknown_ || (isInDoubt_ && answers_.size() > searched_));
    }

    bool operator==(const Answers&) const = default;

private:
    struct Answer {
        EventIndex event = kNoEvent;
        std::uint64_t request = 0;
        /// The last index that this answer or an earlier one reflects.
        Index upTo = 0;
        bool operator==(const Answer&) const = default;
    };

    void noteCommitted(const Cluster& after);
    void noteAnswer(const Cluster& after, const Request& request, const EventRecord& record);
    [[nodiscard]] Index reflectedUpTo(EventIndex event) const;
    std::optional<Violation> search(const Cluster& cluster);

    /// In the order of events.
    PersistentVector<Answer> answers_;
    Index committed_ = 0;
    /// Commands that were committed without a session, by their hashes.
    PersistentMap<std::uint64_t, Index> commands_;
    /// True once the log may not explain every answer.
    bool isInDoubt_ = false;
    bool isUnknown_ = false;
    bool isViolated_ = false;
    /// How many answers there were at the last search.
    std::size_t searched_ = 0;
};

} // namespace raft
