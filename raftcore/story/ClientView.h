// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "raftcore/story/ClientFacts.h"

#include <map>
#include <optional>

// A run as its clients see it: how long they wait, what they are told, and when no write can succeed.

namespace raft {

/// Whether a leader takes new writes, and reaches a majority that has not left its term.
bool canCommitWrites(const Cluster& cluster);

class ClientView {
public:
    /// Reads the known events from `from` to before `to`. It stays empty if those are very many, or if the run has a
    /// load or other programs' servers.
    ClientView(const Timeline& timeline, BranchId branch, EventIndex from, EventIndex to);

    /// True if there is nothing to tell at any moment.
    [[nodiscard]] bool empty() const { return requests_.empty() && outages_.empty(); }
    /// What is known in a cluster of that stretch at `time`, which is before its next event.
    [[nodiscard]] ClientFacts factsOf(const Cluster& cluster, Time time) const;

private:
    /// What a request does not say of itself.
    struct Traced {
        /// Its entry; the index is 0 if it has none.
        Index index = 0;
        Term term = 0;
        /// The answer that follows from its commit in no time, and the number of events up to that commit.
        std::optional<Request> answer{};
        EventIndex committedAfter = kNoEvent;
        bool isOutOfDate = false;
        /// For such a read, the number of events after which its server had applied all that was committed.
        EventIndex caughtUpAfter = kNoEvent;
    };
    struct Span {
        /// Numbers of events.
        EventIndex first = 0;
        EventIndex last = kNoEvent;
        Time begin = 0;
        Time end = 0;
        /// The leader that hands over; 0 if the outage has any other cause.
        ServerId leaving = 0;
    };

    void addRequests(const Event& event, const Cluster& after);
    void addAnswersOfCommit(Cluster future);
    void followOutdatedReads(const Cluster& after);
    void followOutages(const Event& event, const Cluster& after, bool wasWorking, bool isWorking);
    [[nodiscard]] bool hasChangedSince(EventIndex events, const Cluster& cluster) const;
    [[nodiscard]] bool hasWaitingWrite(const Cluster& cluster) const;
    [[nodiscard]] static WriteFate fateOf(const Traced& write, const Cluster& cluster);

    /// By their numbers.
    std::map<std::uint64_t, Traced> requests_;
    std::vector<Span> outages_;
    /// The events in which somebody does anything but send a request.
    std::vector<EventIndex> changes_;
};

} // namespace raft
