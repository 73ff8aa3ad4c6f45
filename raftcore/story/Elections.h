// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

#include <map>

// The part of a story that is about candidates and leaders.

namespace raft::story {

inline constexpr const char* kGetsNoVote =
    QT_TRANSLATE_NOOP("text", "%1 gets no vote from %2, because the log of %1 is less up to date.");
inline constexpr const char* kRefusedAlike = QT_TRANSLATE_NOOP("text", "%1 is refused for the same reason.");
inline constexpr const char* kWinsByOpenChange =
    QT_TRANSLATE_NOOP("text", "A majority of the new voters is enough, even before the change is committed.");

/// For a candidate that has crashed.
inline constexpr const char* kVoteComesTooLate = QT_TRANSLATE_NOOP("text", "The vote of %1 comes too late.");
inline constexpr const char* kVotesComeTooLate = QT_TRANSLATE_NOOP("text", "The votes of %1 come too late.");

inline constexpr const char* kWinsTooLate =
    QT_TRANSLATE_NOOP("text", "That comes too late: term %2 has been won already.");

/// "S1 wins term 4 with the votes of S4 and S5." `voters` are the others who voted for it, as far as they are known.
Text victoryText(const Cluster& cluster, ServerId leader, const ServerSet& voters);

class Elections {
public:
    explicit Elections(const Cluster& start);

    void observe(const Telling& telling);
    /// Links or servers have changed, so who cannot win is news again.
    void forgetFailures();
    /// 0 if no victory is known.
    [[nodiscard]] Term lastWonTerm() const { return won_; }

private:
    /// What a server was after its last event.
    struct Seen {
        Role role = Role::follower;
        Term term = 0;
        ServerSet votes{};
        /// Who has refused its present request because of its log.
        ServerSet ahead{};
        /// Whether it has asked for votes without reaching a majority.
        bool wasCutOff = false;
    };

    void campaign(const Telling& telling, const Seen& before);
    void tryAgain(const Telling& telling);
    void noteRefusal(const Telling& telling);
    void checkDefeat(const Telling& telling);
    void win(const Telling& telling, const Seen& before);
    [[nodiscard]] Seen& seen(ServerId id);

    /// By the server's number.
    std::vector<Seen> seen_;
    /// The latest term in which somebody campaigned who could win, who did, and how many such terms there were since
    /// the last leader.
    Term term_ = 0;
    Term termBefore_ = 0;
    /// The latest term that was won. A server that has lost its disk can campaign for an earlier one.
    Term won_ = 0;
    ServerSet candidates_;
    ServerId first_ = 0;
    /// The last leader, if it has crashed.
    ServerId crashedLeader_ = 0;
    /// The servers whose latest candidacy somebody else has begun, rather than their own timers.
    ServerSet prompted_;
    std::size_t attempts_ = 0;
    /// False while it has not seen the first of these attempts.
    bool knowsAttempts_;
    /// Whether it has said why the latest attempt fails, and whether that was a split vote.
    bool isDefeatTold_ = false;
    bool isSplit_ = false;
    /// The same for the attempt before it.
    bool wasSplit_ = false;
    bool isPreVoteTold_ = false;
    /// The servers that were said to reach no majority, or to be ignored.
    ServerSet hopeless_;
    /// The removed servers whose attempts were told.
    ServerSet removed_;
    ServerSet ignored_;
    ServerSet refused_;
};

/// Whether a candidate's term is over before it begins, because a server within reach has a higher one.
bool isOvertaken(const Cluster& cluster, const ServerState& candidate);

} // namespace raft::story
