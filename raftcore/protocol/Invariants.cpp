// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Invariants.h"

#include <algorithm>

// Checks a single state, and a state against the next one.

namespace raft {

namespace {

using Sentences = std::vector<Text>;

void inspectLog(const ServerState& state, Sentences& broken) {
    const Log& log = state.persistent.log;
    if (log.lastTerm() > state.persistent.currentTerm) {
        broken.push_back({QT_TRANSLATE_NOOP("text", "the log's last term, %1, exceeds currentTerm, %2"),
                          {number(log.lastTerm()), number(state.persistent.currentTerm)}});
    }
    if (state.commitIndex > log.lastIndex()) {
        broken.push_back({QT_TRANSLATE_NOOP("text", "commitIndex %1 is beyond the log's end, %2"),
                          {number(state.commitIndex), number(log.lastIndex())}});
    }
    if (state.lastApplied > state.commitIndex) {
        broken.push_back({QT_TRANSLATE_NOOP("text", "lastApplied %1 is beyond commitIndex %2"),
                          {number(state.lastApplied), number(state.commitIndex)}});
    }
    const auto& snapshot = state.persistent.snapshot;
    const Index end = state.persistent.snapshotIndex();
    if (log.baseIndex() > end || log.lastIndex() < end || (snapshot && log.termAt(end) != snapshot->lastIncludedTerm))
        broken.push_back(QT_TRANSLATE_NOOP("text", "the log does not continue where the snapshot ends"));
    if (end > state.commitIndex)
        broken.push_back(QT_TRANSLATE_NOOP("text", "the snapshot covers entries that are not committed"));
    if (state.durableIndex > log.lastIndex())
        broken.push_back(QT_TRANSLATE_NOOP("text", "the log lacks entries that count as durable"));
}

void inspectRole(const ServerState& state, Sentences& broken) {
    const bool campaigns = state.role == Role::candidate || state.role == Role::preCandidate;
    if ((state.role == Role::candidate || state.role == Role::leader) && state.persistent.votedFor != state.id)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a candidate or leader has not voted for itself"));
    if (!campaigns && !(state.votesGranted.empty() && state.votesDenied.empty()))
        broken.push_back(QT_TRANSLATE_NOOP("text", "a server that is not a candidate keeps votes"));
    if (state.role != Role::leader && !state.peers.empty())
        broken.push_back(QT_TRANSLATE_NOOP("text", "a server that does not lead keeps nextIndex and matchIndex"));
    if ((state.role == Role::leader) != (state.leader == state.id))
        broken.push_back(QT_TRANSLATE_NOOP("text", "a server's role contradicts the leader that it knows"));
    if (state.role != Role::leader && state.transferTarget != 0)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a server that does not lead transfers leadership"));
    if (state.role == Role::leader && state.receiving)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a leader receives a snapshot"));
    if (state.role == Role::candidate && state.leader != 0)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a candidate knows a leader of its term"));
}

void inspectPeers(const ServerState& state, Sentences& broken) {
    if (state.role != Role::leader)
        return;
    const Index last = state.persistent.log.lastIndex();
    ServerSet peers;
    for (const Progress& peer : state.peers) {
        peers.insert(peer.peer);
        if (peer.matchIndex >= peer.nextIndex || peer.nextIndex > last + 1) {
            broken.push_back(
                {QT_TRANSLATE_NOOP("text", "S%1's matchIndex %2, nextIndex %3 and the log's end %4 are out of order"),
                 {number(peer.peer), number(peer.matchIndex), number(peer.nextIndex), number(last)}});
        }
        Index before = peer.matchIndex;
        for (const SentEntries& sent : peer.underWay) {
            if (sent.lastIndex <= before || sent.lastIndex >= peer.nextIndex || !peer.isPipelined)
                broken.push_back(
                    {QT_TRANSLATE_NOOP("text", "the entries in flight to S%1 are out of order"), {number(peer.peer)}});
            before = sent.lastIndex;
        }
        if (peer.snapshot &&
            (peer.snapshot->lastIncludedIndex <= peer.matchIndex || peer.snapshotOffset > peer.snapshot->data.size())) {
            broken.push_back(
                {QT_TRANSLATE_NOOP("text", "S%1 is sent a snapshot that it already has"), {number(peer.peer)}});
        }
    }
    ServerSet others = state.configuration.members();
    others.erase(state.id);
    if (peers != others || peers.size() != state.peers.size())
        broken.push_back(QT_TRANSLATE_NOOP("text", "the leader does not track every other member exactly once"));
}

void inspectWrites(const ServerState& state, Sentences& broken) {
    std::uint64_t previous = 0;
    for (const PendingWrite& write : state.pendingWrites) {
        if (write.number <= previous || write.number > state.writesIssued)
            broken.push_back({QT_TRANSLATE_NOOP("text", "write %1 is out of order"), {number(write.number)}});
        if (write.lastIndex > state.persistent.log.lastIndex())
            broken.push_back({QT_TRANSLATE_NOOP("text", "write %1 holds more than the log"), {number(write.number)}});
        previous = write.number;
    }
}

/// The last index up to which both logs hold, or held, the same entries. If two entries have equal index and term, they
/// and all before them are the same (Log Matching), so only differing entries are visited. If everything that can be
/// compared differs, only the committed entries agree: a snapshot covers no others.
Index agreement(const Log& before, const Log& after, Index committed) {
    const Index known = std::max(before.baseIndex(), after.baseIndex());
    Index index = std::min(before.lastIndex(), after.lastIndex());
    while (index >= known && index > 0 && before.termAt(index) != after.termAt(index))
        --index;
    return index >= known ? index : committed;
}

void compareNumbers(const ServerState& before, const ServerState& after, Sentences& broken) {
    const PersistentState& old = before.persistent;
    const PersistentState& now = after.persistent;
    if (now.currentTerm < old.currentTerm)
        broken.push_back(QT_TRANSLATE_NOOP("text", "currentTerm decreased"));
    const bool sameTerm = now.currentTerm == old.currentTerm;
    if (sameTerm && old.votedFor != 0 && now.votedFor != old.votedFor)
        broken.push_back(QT_TRANSLATE_NOOP("text", "votedFor changed within a term"));
    // A leader that loses contact with a majority steps down within its term, and then knows no leader.
    const bool gaveUp = before.role == Role::leader && after.leader == 0;
    if (sameTerm && before.leader != 0 && after.leader != before.leader && !gaveUp)
        broken.push_back(QT_TRANSLATE_NOOP("text", "the known leader changed within a term"));
    if (after.commitIndex < before.commitIndex)
        broken.push_back(QT_TRANSLATE_NOOP("text", "commitIndex decreased"));
    if (after.lastApplied < before.lastApplied)
        broken.push_back(QT_TRANSLATE_NOOP("text", "lastApplied decreased"));
    if (now.snapshotIndex() < old.snapshotIndex())
        broken.push_back(QT_TRANSLATE_NOOP("text", "a snapshot was replaced by an older one"));
    if (after.writesIssued < before.writesIssued)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a write was taken back"));
}

void compareLogs(const ServerState& before, const ServerState& after, Sentences& broken) {
    const Log& old = before.persistent.log;
    const Log& now = after.persistent.log;
    const Index agreed = agreement(old, now, before.commitIndex);
    if (agreed < before.commitIndex) {
        broken.push_back(
            {QT_TRANSLATE_NOOP("text", "committed entries were changed, from index %1 on"), {number(agreed + 1)}});
    }
    for (Index index = std::max(agreed, now.baseIndex()) + 1; index <= now.lastIndex(); ++index) {
        if (now.termAt(index) < now.termAt(index - 1))
            broken.push_back({QT_TRANSLATE_NOOP("text", "the log's terms decrease at index %1"), {number(index)}});
    }
    // A leader that steps down may change its log at once, with the message that deposed it.
    if (before.role == Role::leader && after.role == Role::leader && agreed < old.lastIndex())
        broken.push_back(QT_TRANSLATE_NOOP("text", "a leader changed or deleted entries of its log"));
    if (after.durableIndex < std::min(before.durableIndex, agreed))
        broken.push_back(QT_TRANSLATE_NOOP("text", "entries that were durable no longer are"));
}

/// What a leader must not do while it leads, or when it steps down.
void compareLeaderships(const ServerState& before, const ServerState& after, Sentences& broken) {
    const bool sameTerm = before.persistent.currentTerm == after.persistent.currentTerm;
    // TimeoutNow of a higher term deposes a leader and makes it campaign in one step.
    const bool campaigns =
        after.role == Role::candidate && after.persistent.currentTerm > before.persistent.currentTerm + 1;
    if (before.role == Role::leader && after.role != Role::leader &&
        ((sameTerm && after.leader != 0) || (after.role != Role::follower && !campaigns)))
        broken.push_back(QT_TRANSLATE_NOOP("text", "a leader stepped down without having seen a higher term"));
    if (after.role != Role::leader)
        return;
    if (before.role == Role::leader && !sameTerm)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a leader stayed leader in another term"));
    const Log& log = after.persistent.log;
    if (after.commitIndex > before.commitIndex && log.has(after.commitIndex) &&
        log.termAt(after.commitIndex) != after.persistent.currentTerm)
        broken.push_back(QT_TRANSLATE_NOOP("text", "a leader committed an entry of an older term by counting"));
    for (const Progress& peer : after.peers) {
        const Progress* earlier = before.progressOf(peer.peer);
        if (earlier && peer.matchIndex < earlier->matchIndex) {
            broken.push_back(
                {QT_TRANSLATE_NOOP("text", "matchIndex of S%1 decreased within a term"), {number(peer.peer)}});
        }
    }
}

} // namespace

std::vector<Text> brokenInvariants(const ServerState& state) {
    Sentences broken;
    inspectLog(state, broken);
    inspectRole(state, broken);
    inspectPeers(state, broken);
    inspectWrites(state, broken);
    return broken;
}

std::vector<Text> brokenInvariants(const ServerState& before, const ServerState& after) {
    Sentences broken = brokenInvariants(after);
    compareNumbers(before, after, broken);
    compareLogs(before, after, broken);
    compareLeaderships(before, after, broken);
    return broken;
}

} // namespace raft
