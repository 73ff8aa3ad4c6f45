// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

#include <map>
#include <set>

// The part of a story that is about rules whose whole effect is that nothing goes wrong. Each is told once, or where
// somebody has set it up.

namespace raft::story {

class Details {
public:
    void observe(const Telling& telling);

private:
    void noteAction(const Telling& telling);
    bool tellArrival(const Telling& telling);
    bool tellSecondCopy(const Telling& telling);
    void tellRetry(const Telling& telling);
    void followVotes(const Telling& telling);
    bool tellOvertaken(const Telling& telling);
    void tellFirsts(const Telling& telling);

    /// The messages that were delayed or duplicated by hand, by their numbers, with the sentence for their arrival.
    std::map<std::uint64_t, const char*> awaited_;
    /// The entries that were duplicated last, and whether one of the two copies has been stored.
    std::optional<Message> duplicated_;
    bool isCopyStored_ = false;
    /// A leader and its term, and the followers whose entries or answers were dropped by hand.
    std::pair<ServerId, Term> retrier_{};
    ServerSet unanswered_;
    /// The term of the last message that was dropped, delayed or duplicated by hand.
    std::optional<Term> steeredIn_;
    /// Whether the last such action can make entries arrive twice.
    bool isRepeatedByHand_ = false;
    /// The last term in whose election somebody has acted.
    Term steeredTerm_ = 0;
    /// The last term that somebody has begun by hand, and the senders and receivers of the messages that it has
    /// overtaken.
    Term forcedTerm_ = 0;
    EventIndex forcedAt_ = 0;
    std::set<std::pair<ServerId, ServerId>> overtaken_;
    /// The servers that have restarted with a vote, and the term of that vote.
    std::map<ServerId, Term> remembering_;
    /// The last terms in which a refused vote was told: of any voter, and of one that had restarted.
    Term refusedIn_ = 0;
    Term rememberedIn_ = 0;
    std::vector<Reason> told_;
};

} // namespace raft::story
