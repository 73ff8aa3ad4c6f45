// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoElections.h"

#include "raftcore/story/Elections.h"
#include "raftcore/story/Standing.h"

#include <algorithm>

namespace scene {

bool isHopeless(const raft::Cluster& cluster, const raft::ServerState& candidate) {
    return !cluster.hasGuests() &&
           (raft::story::isOvertaken(cluster, candidate) ||
            !raft::story::reachesMajority(cluster, candidate.id, raft::MessageKind::requestVote));
}

raft::Term termAskedFor(const raft::ServerState& candidate) {
    return candidate.persistent.currentTerm + (candidate.role == raft::Role::preCandidate ? 1 : 0);
}

/// The event itself if it begins a candidacy, or the candidacy whose request or answer it is about.
static std::optional<raft::EventIndex> candidacyOf(const raft::BranchHistory& history, raft::EventIndex event) {
    constexpr int kLongestChain = 3;
    for (int link = 0; link < kLongestChain; ++link) {
        const raft::EventRecord record = history.record(event);
        // What a winner sends is no part of the election.
        if (link > 0 && (record.marks & raft::mark::kLeader) != 0)
            break;
        if ((record.marks & raft::mark::kElection) != 0)
            return event;
        if (wayOf(record).first >= event)
            break;
        event = record.cause;
    }
    return std::nullopt;
}

/// Those at the moment of a text, those that somebody has begun, and those that make or depose a leader.
static std::set<raft::EventIndex> toldCandidacies(const VideoNews& news, const raft::BranchHistory& history,
                                                  const TextMoments& texts) {
    constexpr int kNeverSkipped = raft::mark::kLeader | raft::mark::kStepDown | raft::mark::kAction;
    std::set<raft::EventIndex> told;
    for (const News& each : news.events) {
        const bool isTold = texts.contains(each.event + 1) || (history.record(each.event).marks & kNeverSkipped) != 0;
        if (const auto candidacy = isTold ? candidacyOf(history, each.event) : std::nullopt)
            told.insert(*candidacy);
    }
    for (const auto& [events, isLasting] : texts) {
        if (const auto candidacy = events > 0 ? candidacyOf(history, events - 1) : std::nullopt)
            told.insert(*candidacy);
    }
    return told;
}

void skipUntoldElections(VideoNews& news, const raft::BranchHistory& history, const TextMoments& texts) {
    const std::set<raft::EventIndex> told = toldCandidacies(news, history, texts);
    // The term of a candidacy that could succeed; 0 for others.
    const auto hopefulTermOf = [&history](raft::EventIndex candidacy) {
        const raft::Cluster then = history.stateAfter(candidacy + 1);
        const raft::Host* host = then.findHost(history.record(candidacy).server);
        return !host || isHopeless(then, host->server.state()) ? 0 : termAskedFor(host->server.state());
    };
    std::set<raft::Term> terms;
    for (const raft::EventIndex each : told)
        terms.insert(hopefulTermOf(each));
    terms.erase(0);
    const auto isPlayed = [&](raft::EventIndex candidacy) {
        // A text about a candidate also holds for its rivals, and for its next attempts.
        if (told.contains(candidacy) || terms.contains(hopefulTermOf(candidacy)))
            return true;
        const auto after = texts.upper_bound(candidacy);
        if (after == texts.begin())
            return false;
        const auto [events, isLasting] = *std::prev(after);
        return isLasting || (events > 0 && told.contains(events - 1) &&
                             history.record(events - 1).server == history.record(candidacy).server);
    };
    std::map<raft::EventIndex, bool> played;
    std::erase_if(news.events, [&](const News& each) {
        const auto candidacy = candidacyOf(history, each.event);
        if (candidacy && !played.contains(*candidacy))
            played[*candidacy] = isPlayed(*candidacy);
        if (!candidacy || played[*candidacy])
            return false;
        news.repeated.insert(wayOf(history.record(each.event)));
        return true;
    });
}

} // namespace scene
