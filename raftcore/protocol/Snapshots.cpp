// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>

// Snapshots (§7): taking them, and sending them to followers that lag too far behind (Figure 13).

namespace raft {

bool Server::wantsSnapshot() const {
    const SnapshotOptions& snapshots = options_.snapshots;
    return snapshots.on && snapshots.everyEntries > 0 && !state_.diskFull &&
           state_.settledEnd() >= state_.persistent.snapshotIndex() + snapshots.everyEntries;
}

void Server::takeSnapshot(std::string data, Effects& effects) {
    Log& log = state_.persistent.log;
    const Index last = state_.settledEnd();
    RAFT_ASSERT(log.has(last));
    const Index kept = std::min<Index>(options_.snapshots.keepEntries, last - log.baseIndex());
    const Index discarded = last - kept - log.baseIndex();
    Snapshot snapshot{last, log.termAt(last), configurationAt(last), log.hashUpTo(last), std::move(data)};
    effects.reasons.add(Reason::snapshotTaken, {last, snapshot.lastIncludedTerm, discarded, snapshot.data.size()});
    if (discarded > 0)
        log.discardUpTo(last - kept);
    state_.persistent.snapshot = Shared(std::move(snapshot));
    mustWrite(change::kSnapshot, effects);
    issueWrite(effects);
}

/// True after a snapshot arrives and until it is applied: the state machine is behind commitIndex.
bool Server::isSnapshotPending() const { return state_.lastApplied < state_.persistent.snapshotIndex(); }

void Server::handle(const Message& message, const InstallSnapshot& request, Effects& effects) {
    InstallSnapshotReply answer{
        .lastIncludedIndex = request.lastIncludedIndex, .offset = request.offset, .nextOffset = request.offset};
    if (!comesFromLeader(message, Reason::snapshotRefusedOldTerm, effects))
        return reply(message, answer, effects);
    recognizeLeader(message, effects);
    answer.round = request.round;
    answer.memberSince = request.memberSince;
    // The snapshot would remove entries that are committed and known here. Tell the leader that they match, or it would
    // send the snapshot again forever.
    if (request.lastIncludedIndex <= state_.commitIndex) {
        effects.reasons.add(Reason::snapshotKnown, {request.lastIncludedIndex, state_.commitIndex});
        state_.receiving.reset();
        answer.matchIndex = request.lastIncludedIndex;
        return reply(message, answer, effects);
    }
    // As with entries: report the full disk.
    if (state_.diskFull) {
        effects.reasons.add(Reason::snapshotWithoutRoom, {request.lastIncludedIndex});
        answer.noRoom = true;
        return reply(message, answer, effects);
    }
    const bool stored = storeChunk(request, effects);
    answer.nextOffset = state_.receiving ? state_.receiving->data.size() : 0;
    // InstallSnapshot, receiver 4: replies and waits until the last chunk is there.
    if (stored && request.done) {
        installSnapshot(request, effects);
        answer.matchIndex = request.lastIncludedIndex;
    }
    reply(message, answer, effects);
}

/// InstallSnapshot, receiver 2 and 3: the first chunk starts a new file, and each other chunk goes where the previous
/// one ended. True if the chunk was stored.
bool Server::storeChunk(const InstallSnapshot& request, Effects& effects) {
    Boxed<PartialSnapshot>& part = state_.receiving;
    if (request.offset == 0)
        part = PartialSnapshot{request.lastIncludedIndex, request.lastIncludedTerm, {}};
    const bool isSame = part && part->lastIncludedIndex == request.lastIncludedIndex &&
                        part->lastIncludedTerm == request.lastIncludedTerm;
    const std::uint64_t size = isSame ? part->data.size() : 0;
    if (!isSame || request.offset != size) {
        // Storing after a gap would leave undefined bytes; chunks that are already there are not written again.
        effects.reasons.add(Reason::chunkMisplaced, {request.offset, size, request.lastIncludedIndex});
        if (!isSame)
            part.reset();
        return false;
    }
    part->data += request.data;
    effects.reasons.add(Reason::chunkStored, {request.offset, part->data.size(), request.lastIncludedIndex});
    return true;
}

/// InstallSnapshot, receiver 5 to 8: save the snapshot and let it replace the log up to its last entry. The host resets
/// the state machine when it next applies entries.
void Server::installSnapshot(const InstallSnapshot& request, Effects& effects) {
    Log& log = state_.persistent.log;
    const Index last = request.lastIncludedIndex;
    const Index lastBefore = log.lastIndex();
    std::vector<Entry> rest;
    effects.reasons.add(Reason::snapshotInstalled,
                        {last, request.lastIncludedTerm, state_.receiving->data.size(), state_.commitIndex});
    if (log.has(last) && log.termAt(last) == request.lastIncludedTerm &&
        (lastBefore == last || follows(Rule::installSnapshotReceiver6, effects))) {
        // Receiver 6: keep what follows an entry of equal index and term; it may be acknowledged and counted.
        log.discardUpTo(last);
        auto& earlier = state_.earlierConfigurations;
        std::erase_if(earlier, [last](const ConfigurationAt& each) { return each.index <= last; });
        if (state_.configurationIndex > last)
            earlier.insert(earlier.begin(), {last, *request.configuration});
        if (state_.nextConfiguration && state_.nextConfiguration->index <= last)
            state_.nextConfiguration.reset();
        effects.reasons.add(Reason::suffixKept, {last, lastBefore});
    } else {
        if (hasDefects())
            rest = wronglyKeptEntries(last, effects);
        // Receiver 7. Of the entries on disk, only the committed ones are known to agree with the snapshot.
        state_.durableIndex = std::min(state_.durableIndex, state_.commitIndex);
        for (PendingWrite& write : state_.pendingWrites)
            write.lastIndex = std::min(write.lastIndex, state_.commitIndex);
        log.startAfter(last, request.lastIncludedTerm, request.logHash);
        state_.earlierConfigurations.clear();
        state_.nextConfiguration.reset();
        state_.configurationIndex = 0;
        effects.reasons.add(Reason::logDiscarded, {last, lastBefore});
    }
    if (state_.configurationIndex <= last) {
        state_.configuration = *request.configuration;
        state_.configurationIndex = last;
        effects.changed |= change::kConfiguration;
    }
    state_.persistent.snapshot = Shared(Snapshot{last, request.lastIncludedTerm, *request.configuration,
                                                 request.logHash, std::move(state_.receiving->data)});
    state_.receiving.reset();
    state_.commitIndex = last;
    append(rest, effects);
    mustWrite(change::kSnapshot | change::kLog | change::kCommitIndex, effects);
}

/// §7: the next entry that the follower needs is discarded, so it gets the snapshot instead. A snapshot in flight stays
/// the same until all of it has arrived, however often this server compacts its log meanwhile.
void Server::sendSnapshot(Progress& peer, Effects& effects) {
    if (peer.isPipelined)
        leavePipeline(peer, effects);
    if (!peer.snapshot) {
        peer.snapshot = state_.persistent.snapshot;
        peer.snapshotOffset = 0;
    }
    const Snapshot& snapshot = *peer.snapshot;
    InstallSnapshot request;
    request.lastIncludedIndex = snapshot.lastIncludedIndex;
    request.lastIncludedTerm = snapshot.lastIncludedTerm;
    request.configuration = Shared(snapshot.configuration);
    request.logHash = snapshot.logHash;
    request.round = state_.leadership.round;
    request.memberSince = peer.memberSince;
    request.offset = std::min<std::uint64_t>(peer.snapshotOffset, snapshot.data.size());
    request.data = snapshot.data.substr(static_cast<std::size_t>(request.offset), options_.snapshots.chunkBytes);
    const std::uint64_t end = request.offset + request.data.size();
    request.done = end == snapshot.data.size();
    peer.snapshotOffset = request.offset;
    peer.awaitedIndex = 0;
    effects.reasons.add(Reason::chunkSent, {peer.peer, snapshot.lastIncludedIndex, end, snapshot.data.size()});
    send(peer.peer, std::move(request), effects);
}

void Server::handle(const Message& message, const InstallSnapshotReply& answer, Effects& effects) {
    Progress* peer = heardFrom(message, answer.round, answer.memberSince, effects);
    if (!peer)
        return;
    if (answer.noRoom) {
        // The follower's position is not known to have changed; the next heartbeat sends the chunk again.
        effects.reasons.add(Reason::peerWithoutRoom, {peer->peer});
        return;
    }
    if (answer.matchIndex > 0) {
        effects.reasons.add(Reason::snapshotAccepted, {peer->peer, answer.matchIndex});
        return accepted(*peer, answer.matchIndex, effects);
    }
    // Only the answer to the last chunk sent counts; reacting to a late one would send chunks twice.
    if (!peer->snapshot || answer.lastIncludedIndex != peer->snapshot->lastIncludedIndex ||
        answer.offset != peer->snapshotOffset) {
        effects.reasons.add(Reason::chunkReplyOutdated, {answer.offset, peer->snapshotOffset});
        return;
    }
    peer->snapshotOffset = answer.nextOffset;
    sendSnapshot(*peer, effects);
}

} // namespace raft
