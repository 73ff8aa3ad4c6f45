// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

// The part of a story that is about servers whose logs are behind or wrong, and how they catch up.

namespace raft::story {

inline constexpr const char* kCaughtUpAfterSnapshot =
    QT_TRANSLATE_NOOP("text", "%1 has caught up, from a snapshot and the entries after it.");
inline constexpr const char* kSendsSnapshot =
    QT_TRANSLATE_NOOP("text", "%1 no longer has the entries that it wants to send to %2, and sends its snapshot.");
inline constexpr const char* kTakesSnapshot =
    QT_TRANSLATE_NOOP("text", "%1 takes a snapshot of its state, and discards its log up to entry %2.");

class Followers {
public:
    explicit Followers(const Cluster& start);

    /// `deleted` are the commands that the event's server has just deleted.
    void observe(const Telling& telling, const std::vector<IndexedEntry>& deleted);

private:
    struct Repair {
        bool isBehind = false;
        /// The first index that it lacked.
        Index from = 0;
        /// The voters as it knew them, if it was one of them.
        ServerSet voters{};
        std::vector<IndexedEntry> deleted{};
        /// How often the leader has gone back, and the index at which it began.
        std::size_t stepsBack = 0;
        Index searchedFrom = 0;
        bool getsSnapshot = false;
        bool hasSnapshot = false;
        std::size_t installed = 0;
    };
    /// What is known of a server beyond its crashes.
    struct Past {
        /// The last index that it has ever applied.
        Index applied = 0;
        /// The term with which it has restarted, as long as it is in that term; otherwise 0.
        Term returnedIn = 0;
    };

    [[nodiscard]] Repair& repairOf(ServerId id);
    void markBehind(const Host& host);
    void compareWith(const Cluster& cluster, ServerId leader, bool onlyUnreached);
    void followRestart(const Telling& telling);
    void followReturn(const Telling& telling);
    void followRead(const Telling& telling);
    void observeLeader(const Telling& telling);
    void tellLastMessage(const Telling& telling);
    void checkCaughtUp(const Telling& telling);

    /// By the server's number.
    std::vector<Repair> repairs_;
    std::map<ServerId, Past> pasts_;
    /// The last term in which the search for a shared entry was told.
    Term repairTerm_ = 0;
    std::size_t snapshots_ = 0;
    /// The first server that has restarted under a leader with all of the log, until it hears of the commits.
    ServerId restarted_ = 0;
    bool isRestartFollowed_ = false;
    /// A follower that was read from while it did not know of a commit, and the first index that it did not know of.
    ServerId unaware_ = 0;
    Index unknownFrom_ = 0;
};

/// The committed commands that a server lacks. Empty if they are too many to look at, or compacted.
std::vector<IndexedEntry> missedBy(const Cluster& cluster, const Host& host);
/// The commands that the leader has after the committed log. Empty without a leader that has all of that log.
std::vector<IndexedEntry> openAtLeader(const Cluster& cluster);

} // namespace raft::story
