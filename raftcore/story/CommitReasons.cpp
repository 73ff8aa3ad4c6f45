// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/CommitReasons.h"

#include "raftcore/explain/Reach.h"

namespace raft::story {

static constexpr const char* kWithoutWaiting = QT_TRANSLATE_NOOP("text", "A majority held it without waiting for %1.");

Text durationText(Time took, Time before) {
    if (before > 0 && std::max(took, before) >= 2 * std::min(took, before))
        return {QT_TRANSLATE_NOOP("text", "That took %1 ms instead of %2 ms."),
                {wholeMilliseconds(took), wholeMilliseconds(before)}};
    return {QT_TRANSLATE_NOOP("text", "That took %1 ms."), {wholeMilliseconds(took)}};
}

Text roleOfSlowDisks(const Telling& telling, const IndexedEntry& command) {
    ServerSet slow;
    bool isNeeded = false;
    for (const Host& host : telling.cluster.hosts()) {
        if (host.diskState != DiskState::slow || host.stopped)
            continue;
        slow.insert(host.id());
        isNeeded = isNeeded || holdsEntry(host.durable().log, command.index, command.entry.term);
    }
    const ServerId last = telling.sender() != 0 ? telling.sender() : telling.host ? telling.host->id() : 0;
    if (slow.contains(last))
        return {QT_TRANSLATE_NOOP("text", "The majority needed the slow disk of %1."), {telling.cluster.nameOf(last)}};
    if (slow.empty() || isNeeded)
        return {};
    return {kWithoutWaiting, {serverNames(slow, telling.cluster)}};
}

Text roleOfSlowLinks(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    if (!telling.host || telling.sender() == 0)
        return {};
    ServerSet slow;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && isSlowLink(cluster, telling.host->id(), host.id()))
            slow.insert(host.id());
    }
    if (slow.empty())
        return {};
    if (slow.size() > 1 && !telling.state().configuration.isMajority(cluster.servers().without(slow)))
        return {QT_TRANSLATE_NOOP("text", "The links to %1 are slow, and there is no majority without them."),
                {serverNames(slow, telling.cluster)}};
    if (slow.contains(telling.sender()))
        return {QT_TRANSLATE_NOOP("text", "The majority had to wait for %1, whose link is slow."),
                {telling.cluster.nameOf(telling.sender())}};
    for (const ServerId id : slow) {
        if (const Progress* peer = telling.state().progressOf(id);
            peer && peer->matchIndex >= telling.state().commitIndex)
            return {};
    }
    return {kWithoutWaiting, {serverNames(slow, telling.cluster)}};
}

Text roleOfAbsentCopies(const Telling& telling) {
    if (!telling.host || !leads(*telling.host) || !isPredictable(telling.cluster))
        return {};
    const ServerState& state = telling.state();
    const ServerSet reached = reachOf(telling.cluster, state.id, MessageKind::appendEntries);
    ServerSet absent;
    for (const ServerId id : state.configuration.allVoters().without(reached)) {
        const Progress* peer = state.progressOf(id);
        const Host* host = telling.cluster.findHost(id);
        // A full disk does not put a server out of reach.
        if (peer && peer->matchIndex >= state.commitIndex && host && host->diskState != DiskState::full)
            absent.insert(id);
    }
    if (absent.empty() || state.configuration.isMajority(reached))
        return {};
    return {kAbsentCopyCounts, {telling.name(), serverNames(absent, telling.cluster)}};
}

Text roleOfOwnTerm(const Telling& telling) {
    const Log& log = telling.cluster.committed();
    if (log.has(log.lastIndex()) && log.at(log.lastIndex()).kind() == EntryKind::noOp)
        return QT_TRANSLATE_NOOP("text", "A majority holds the new leader's no-op, and that commits all before it.");
    return kOwnTermCommits;
}

Text roleOfOldAnswers(const Telling& telling) {
    const ServerId newest = knownLeader(telling.cluster);
    if (!telling.host || !leads(*telling.host) || newest == 0 || newest == telling.host->id())
        return {};
    return {QT_TRANSLATE_NOOP("text", "The old leader %1 counts answers from before the election."), {telling.name()}};
}

} // namespace raft::story
