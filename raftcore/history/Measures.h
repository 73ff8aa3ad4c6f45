// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <array>
#include <map>
#include <optional>
#include <vector>

// A run in numbers: terms, logs, elections, commits and messages over time.

namespace raft {

/// The least, the greatest and the last of some values.
struct Spread {
    std::uint64_t least = 0;
    std::uint64_t greatest = 0;
    std::uint64_t last = 0;
    /// The number of values; the other fields are meaningless if it is 0.
    std::uint64_t count = 0;
    bool operator==(const Spread&) const = default;

    void add(std::uint64_t value);
    /// Adds values that came after these.
    void add(const Spread& later);
};

/// One server over time, in columns; a column in which nothing changed is empty.
struct ServerMeasures {
    ServerId server = 0;
    std::vector<Spread> term;
    std::vector<Spread> commitIndex;
    std::vector<Spread> logLength;
};

/// Measures an interval of a run in columns of equal length, reading each event once. The number of columns is limited:
/// when the run outgrows them, they are merged in pairs.
class Measures {
public:
    /// The most columns.
    static constexpr std::size_t kColumns = 1024;

    /// Measures from `from` on, as finely as an interval up to `to` allows. The timeline must outlive this object.
    Measures(const Timeline& timeline, Time from, Time to);

    /// Continues reading up to `until`, at most `most` events of the branch that was shown at first. False if it hasn't
    /// got there yet.
    bool read(Time until, std::size_t most);

    /// The branch version that is measured; once a different one is shown, there is nothing more to read.
    [[nodiscard]] const BranchVersion& version() const { return version_; }
    [[nodiscard]] Time from() const { return from_; }
    /// The length of a column, in microseconds.
    [[nodiscard]] Time width() const { return width_; }
    /// By server, in order of their numbers.
    [[nodiscard]] const std::vector<ServerMeasures>& servers() const { return servers_; }
    /// How long elections took, from the first candidate to the leader, in microseconds, by when they ended.
    [[nodiscard]] const std::vector<Spread>& elections() const { return elections_; }
    /// The term of the leader who won the longest election of a column.
    [[nodiscard]] const std::vector<Term>& electedIn() const { return electedIn_; }
    /// How long commands took from the leader's log to its commitIndex, in microseconds, by when they ended.
    [[nodiscard]] const std::vector<Spread>& commits() const { return commits_; }
    /// How many messages of a kind were sent.
    [[nodiscard]] const std::vector<std::uint32_t>& messages(MessageKind kind) const {
        return messages_[static_cast<std::size_t>(kind)];
    }

private:
    /// The last known state of guests, whose events have no reasons.
    struct Guest {
        Role role = Role::follower;
        Term term = 0;
        Index end = 0;
        Index committed = 0;
    };
    static Guest guestOf(const Host& host);

    void begin();
    std::size_t columnOf(Time time);
    void halve();
    void note(const Event& event, const Cluster& after);
    void noteServer(const Host& host, std::size_t column);
    void noteReasons(const Event& event, std::size_t column, bool hasLeader);
    void noteGuest(const Host& host, std::size_t column, Time now);
    void noteCampaign(Time now, bool hasLeader);
    void noteElection(std::size_t column, Time now, Term term);
    void noteCommit(std::size_t column, Time now, Index committed);

    const Timeline& timeline_;
    BranchVersion version_;
    Time from_;
    Time width_;
    EventIndex next_ = 0;
    std::optional<TimelineCursor> cursor_;
    std::vector<ServerMeasures> servers_;
    std::vector<Spread> elections_;
    std::vector<Term> electedIn_;
    std::vector<Spread> commits_;
    std::array<std::vector<std::uint32_t>, kMessageKinds> messages_;
    /// When the first campaign since the last successful election began.
    std::optional<Time> candidateSince_;
    /// False while the first election is one that began before the interval, so that its duration is unknown.
    bool isWhole_ = true;
    /// When leaders appended the entries that are not committed, by index.
    std::map<Index, Time> appended_;
    std::map<ServerId, Guest> guests_;
};

} // namespace raft
