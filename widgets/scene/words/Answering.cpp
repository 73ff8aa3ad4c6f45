// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/Answering.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/search/Captions.h"

namespace scene {

/// All who would vote for a server by their logs as they are now, not just the majority that one run needs.
static std::string votersOf(raft::ServerId server, bool canWin, const raft::Cluster& cluster, const Words& words) {
    using raft::MessageKind;
    using raft::explaining::passes;
    const raft::ServerState& own = cluster.server(server);
    if (!own.configuration.isVoter(server))
        return {};
    raft::ServerSet now;
    raft::ServerSet repaired;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::ServerId id = host.id();
        // Such a voter may compare logs in some other way.
        if (!host.server.defects().empty())
            return {};
        if (id == server || !own.configuration.isVoter(id) ||
            raft::explaining::isBehind(own.persistent.log, host.server.state().persistent.log))
            continue;
        const bool isReached = host.isActive() && cluster.findHost(server)->isActive() &&
                               passes(cluster, MessageKind::requestVote, server, id) &&
                               passes(cluster, MessageKind::requestVoteReply, id, server);
        (isReached ? now : repaired).insert(id);
    }
    const char* text = QT_TRANSLATE_NOOP("text", "%1 would vote for it; after repairs, %2 too");
    raft::ServerSet withOwn = now;
    withOwn.insert(server);
    // A server with too few votes can still win after it has caught up.
    if (now.empty() && repaired.empty())
        text = canWin ? QT_TRANSLATE_NOOP("text", "so far, it has only its own vote")
                      : QT_TRANSLATE_NOOP("text", "nobody else would vote for it");
    else if (now.empty())
        text = QT_TRANSLATE_NOOP("text", "after repairs, %2 would vote for it");
    else if (repaired.empty() && own.configuration.isMajority(withOwn))
        text = QT_TRANSLATE_NOOP("text", "%1 would vote for it");
    else if (repaired.empty())
        text = canWin ? QT_TRANSLATE_NOOP("text", "so far, only %1 would vote for it")
                      : QT_TRANSLATE_NOOP("text", "only %1 would vote for it");
    return words.say({text,
                      {now.empty() ? "" : raft::explore::namesIn(now, cluster),
                       repaired.empty() ? "" : raft::explore::namesIn(repaired, cluster)}});
}

EntryAnswer entryAnswerOf(const raft::explore::FutureQuestion& question, const raft::explore::Reply& reply) {
    using raft::explore::Certainty;
    using raft::explore::Topic;
    EntryAnswer answer{question.server, question.index};
    const bool isLoss = question.topic == Topic::loss;
    if (question.topic == Topic::election)
        return answer;
    if (reply.answer.certainty == Certainty::yes)
        answer.fate = isLoss ? EntryFate::losable : EntryFate::committable;
    else if (reply.answer.certainty == Certainty::no && reply.answer.rule)
        answer.fate = isLoss ? EntryFate::safe : EntryFate::doomed;
    return answer;
}

void addAnswer(StageAnswers& answers, const raft::explore::FutureQuestion& question, const raft::explore::Reply& reply,
               const raft::Cluster& cluster, const Words& words) {
    if (const EntryAnswer entry = entryAnswerOf(question, reply); entry.fate != EntryFate::unknown)
        answers.entries.push_back(entry);
    for (const raft::explore::Claim& claim : reply.servers) {
        const auto isKnown = [&claim](const ServerAnswer& each) { return each.server == claim.server; };
        // The rows speak of the next election.
        if (question.term == 0 && cluster.findHost(claim.server) &&
            std::none_of(answers.servers.begin(), answers.servers.end(), isKnown))
            answers.servers.push_back(
                {claim.server, words.say(claim.brief),
                 votersOf(claim.server, claim.certainty != raft::explore::Certainty::no, cluster, words),
                 claim.certainty == raft::explore::Certainty::yes});
    }
}

} // namespace scene
