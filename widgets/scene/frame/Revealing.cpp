// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Revealing.h"

#include <algorithm>

// A simplified stage for complete beginners.

namespace scene {

/// Until terms are revealed, everything has the colour of the first term.
static constexpr raft::Term kOnlyTerm = 1;

static void hideTerms(StageFacts& facts) {
    for (ServerFact& server : facts.servers) {
        server.isTermShown = false;
        server.term = kOnlyTerm;
        for (EntryFact& entry : server.tail)
            entry.term = kOnlyTerm;
    }
    for (MessageFact& message : facts.messages) {
        message.areTermsShown = false;
        message.term = kOnlyTerm;
        std::fill(message.entries.begin(), message.entries.end(), kOnlyTerm);
    }
    for (LostFact& lost : facts.lost)
        lost.lost.entry.term = kOnlyTerm;
}

static void hideLogs(StageFacts& facts) {
    for (ServerFact& server : facts.servers) {
        server.tail.clear();
        server.hasMore = false;
        server.snapshotIndex = 0;
    }
    facts.lost.clear();
}

static void hideNetwork(StageFacts& facts) {
    facts.messages.clear();
    facts.links.clear();
    facts.sides.clear();
    for (ServerFact& server : facts.servers) {
        server.votes.clear();
        server.votedFor = 0;
    }
}

void showOnly(const raft::Reveals& revealed, const raft::Cluster& cluster, StageFacts& facts) {
    const auto isHidden = [&revealed](raft::Reveal each) { return revealed.count(each) == 0; };
    for (ServerFact& server : facts.servers) {
        server.value = latestValueOf(*cluster.findHost(server.id), cluster.committed());
        server.keys.clear();
        server.witnesses.clear();
        // Who voted for whom matters only during the first election.
        if (!isHidden(raft::Reveal::log))
            server.votedFor = 0;
        if (isHidden(raft::Reveal::leader))
            server.role = RoleFact::follower;
        if (isHidden(raft::Reveal::timers))
            server.timer = TimerKind::none;
    }
    if (isHidden(raft::Reveal::messages))
        hideNetwork(facts);
    if (isHidden(raft::Reveal::log))
        hideLogs(facts);
    if (isHidden(raft::Reveal::terms))
        hideTerms(facts);
    facts.committed.clear();
    facts.losses.clear();
    facts.blocked.clear();
    // An introduction turns rules off only to set up its run, so they are not shown.
    facts.defects.clear();
    facts.joint.reset();
}

} // namespace scene
