// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <map>
#include <optional>

// A run as its clients see it: how long they wait, what they are told, and when no write can succeed.

namespace raft {

/// What has become of a write, whether its client knows that or not.
enum class WriteFate : std::uint8_t { open, committed, lost };

struct SeenRequest {
    Request request;
    /// Until it has ended, or else so far.
    Time duration = 0;
    /// Only for a write whose client has got no answer.
    WriteFate fate = WriteFate::open;
    /// Whether a read has been answered at once, and a different value was committed by then.
    bool isOutOfDate = false;
    bool operator==(const SeenRequest&) const = default;
};

/// A time in which no leader could commit a new write. If writes wait for a leader that gets its majority back, it
/// lasts until the first is committed. The wait for the first leader is no outage.
struct Outage {
    /// The number of events at its beginning.
    EventIndex first = 0;
    /// Until it has ended, or else so far.
    Time duration = 0;
    bool isOver = false;
    /// Whether it has begun with a transfer of leadership, and no fault has had a part in it.
    bool isHandover = false;
    bool operator==(const Outage&) const = default;
};

struct ClientFacts {
    /// Oldest first. A write that went well is left out from the next fault or repair on.
    std::vector<SeenRequest> requests{};
    /// The latest one, until the next fault or repair after its end. It would be taken for the cost of that action.
    std::optional<Outage> outage{};
};

/// Whether a leader takes new writes, and reaches a majority that has not left its term.
bool canCommitWrites(const Cluster& cluster);

/// The values after a log's entries up to `last`. None if its beginning is compacted, or far back.
std::optional<Store> storeAfter(const Log& log, Index last);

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
