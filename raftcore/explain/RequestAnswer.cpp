// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Explain.h"
#include "raftcore/explain/Questions.h"
#include "raftcore/explain/Reach.h"

#include <optional>
#include <utility>

// Why a client has no answer yet (§5.3, §8; dissertation, section 6.4).

namespace raft {

namespace {

/// The index of the entry that a request waits for at a server; nothing when it waits for none there.
std::optional<Index> awaitedEntry(const Host& host, std::uint64_t request) {
    std::optional<Index> found;
    host.waiting.forEach([&found, request](Index index, const Waiting& waiting) {
        if (waiting.request == request)
            found = index;
    });
    return found;
}

const PendingRead* findRead(const ServerState& state, std::uint64_t request) {
    for (const PendingRead& read : state.reads) {
        if (read.from == 0 && read.read == request)
            return &read;
    }
    return nullptr;
}

/// A command, or a read in the log, is answered once its entry is applied.
Diagnosis waitsForEntry(const Cluster& cluster, const Host& host, Index index) {
    const ServerState& state = host.server.state();
    // Only a leader that leaves out this rule deletes its own entries.
    if (state.commitIndex < index && !state.persistent.log.has(index))
        return {{QT_TRANSLATE_NOOP("text", "%1 has deleted the entry at index %2, for which the client waits."),
                 {cluster.nameOf(host.id()), number(index)}},
                Rule::leaders2};
    Text text{QT_TRANSLATE_NOOP("text", "%1 has not applied the entry at index %2 yet."),
              {cluster.nameOf(host.id()), number(index)}};
    if (state.commitIndex >= index)
        return {std::move(text), Rule::answerAfterApply};
    Diagnosis answer = whyNotCommitted(cluster, host.id(), index);
    text.next.push_back(std::move(answer.text));
    return {std::move(text), answer.rule};
}

/// A server has not applied what a read needs.
Text waitsToApply(const Cluster& cluster, const ServerState& state, Index needed) {
    return {QT_TRANSLATE_NOOP("text", "%1 has applied its log up to index %3, and needs index %2 for the answer."),
            {cluster.nameOf(state.id), number(needed), number(state.lastApplied)}};
}

/// A read that a leader handles: it needs an entry of its term, then a majority, then what was committed.
Diagnosis waitsAtLeader(const Cluster& cluster, const ServerState& leader, const PendingRead& read) {
    const std::string name = cluster.nameOf(leader.id);
    if (read.index == 0) {
        return {{QT_TRANSLATE_NOOP("text", "%1 has not committed an entry of its own term %2 yet: before that it does "
                                           "not know which entries are committed."),
                 {name, number(leader.persistent.currentTerm)}},
                Rule::noOpEntry};
    }
    if (read.round <= leader.leadership.confirmed)
        return {waitsToApply(cluster, leader, read.index), Rule::readIndex};
    Diagnosis answer{{QT_TRANSLATE_NOOP("text", "%1 waits for a majority to confirm that it still leads."), {name}},
                     Rule::readIndex};
    ServerSet silent = leader.configuration.allVoters();
    silent.erase(leader.id);
    for (const Progress& peer : leader.peers) {
        if (peer.ackedRound >= read.round)
            silent.erase(peer.peer);
    }
    explaining::addObstacles(cluster, leader.id, silent, MessageKind::appendEntries, answer.text);
    return answer;
}

/// A read for which a follower has asked its presumed leader for the read index.
Diagnosis waitsForIndex(const Cluster& cluster, const ServerState& state) {
    Diagnosis answer{{QT_TRANSLATE_NOOP("text", "%1 has asked %2 for the read index, and has no reply yet."),
                      {cluster.nameOf(state.id), cluster.nameOf(state.leader)}},
                     Rule::followerReads};
    ServerSet asked;
    asked.insert(state.leader);
    explaining::addObstacles(cluster, state.id, asked, MessageKind::readIndex, answer.text);
    return answer;
}

} // namespace

Diagnosis whyNotAnswered(const Cluster& cluster, std::uint64_t request) {
    const Request& asked = cluster.requestAt(request);
    if (asked.isObserved || (asked.status != RequestStatus::waiting && asked.client == 0))
        return {outcome(asked, cluster), Rule::answerAfterApply, Outlook::reached};
    const Host* host = cluster.findHost(asked.server);
    if (!host || !host->isActive()) {
        Diagnosis answer{outcome(asked, cluster), Rule::clientRetry};
        if (host) {
            answer.text.next.push_back({host->stopped
                                            ? QT_TRANSLATE_NOOP("text", "%1, which the client asked, is stopped.")
                                            : QT_TRANSLATE_NOOP("text", "%1, which the client asked, is paused."),
                                        {cluster.nameOf(host->id())}});
        }
        return answer;
    }
    if (const auto index = awaitedEntry(*host, request))
        return waitsForEntry(cluster, *host, *index);
    const ServerState& state = host->server.state();
    const PendingRead* read = findRead(state, request);
    if (!read)
        return {outcome(asked, cluster), Rule::clientRetry};
    if (state.role == Role::leader)
        return waitsAtLeader(cluster, state, *read);
    return read->index != 0 ? Diagnosis{waitsToApply(cluster, state, read->index), Rule::followerReads}
                            : waitsForIndex(cluster, state);
}

} // namespace raft
