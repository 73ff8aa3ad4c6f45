// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>

// Leaders (Figure 2, "Leaders"): commands, replication and commitment.

namespace raft {

Index Server::propose(Shared<Command> command, Effects& effects) {
    if (state_.role != Role::leader) {
        effects.reasons.add(Reason::commandRefused, {state_.leader});
        return 0;
    }
    if (state_.transferTarget != 0) {
        effects.reasons.add(Reason::commandHeldBack, {state_.transferTarget});
        return 0;
    }
    if (state_.diskFull) {
        effects.reasons.add(Reason::commandWithoutRoom);
        return 0;
    }
    if (options_.uncommittedEntries != 0 && ownUncommitted() >= options_.uncommittedEntries) {
        effects.reasons.add(Reason::commandRefusedFull, {ownUncommitted(), options_.uncommittedEntries});
        return 0;
    }
    // Leaders 2: append to the leader's own log first; the client gets its answer once the entry is applied.
    appendOwn(std::move(command), effects);
    const Index index = state_.persistent.log.lastIndex();
    effects.reasons.add(Reason::commandAppended, {index, state_.persistent.currentTerm});
    // Leaders 3: send to every follower that is not busy with earlier entries; the others get it after they answer.
    if (sendToIdle(effects))
        effects.reasons.add(Reason::entriesSent, {0, index, index});
    issueWrite(effects);
    return index;
}

/// Leaders 3: sends to every peer that is not busy with earlier entries. False if all are busy.
bool Server::sendToIdle(Effects& effects) {
    bool sent = false;
    for (Progress& peer : state_.peers) {
        if (isBusy(peer))
            continue;
        sendEntries(peer, effects);
        sent = true;
    }
    return sent;
}

/// Appends an entry of the current term; a leader only ever appends to its log.
void Server::appendOwn(Shared<Command> command, Effects& effects) {
    state_.persistent.log.append(Entry{state_.persistent.currentTerm, std::move(command)});
    mustWrite(change::kLog, effects);
}

/// §8: an entry of the leader's own term, which lets it learn what is committed.
void Server::appendNoOp(Effects& effects) {
    appendOwn({}, effects);
    effects.reasons.add(Reason::noOpAppended, {state_.persistent.log.lastIndex(), state_.persistent.currentTerm});
}

void Server::roomChanged(bool full, Effects& effects) {
    state_.diskFull = full;
    if (full && state_.role == Role::leader && options_.stepDownWhenFull) {
        effects.reasons.add(Reason::leaderWithoutRoom, {state_.persistent.currentTerm});
        state_.leader = 0;
        effects.changed |= change::kLeader;
        becomeFollower(effects);
    }
    if (full || state_.role != Role::leader)
        return;
    doDeferred(effects);
    issueWrite(effects);
}

/// A leader whose disk was full, or that was transferring its leadership, may have no no-op in its term, may not have
/// left a joint configuration, and may not have added a server that caught up. It does so now.
void Server::doDeferred(Effects& effects) {
    if (state_.diskFull || state_.transferTarget != 0)
        return;
    if (options_.noOp && state_.persistent.log.lastTerm() != state_.persistent.currentTerm) {
        appendNoOp(effects);
        sendToIdle(effects);
    }
    configurationCommitted(effects);
}

void Server::heartbeatTimeout(Effects& effects) {
    if (state_.role != Role::leader) {
        effects.reasons.add(Reason::heartbeatWithoutEffect);
        return;
    }
    // Each heartbeat is a round that renews the lease, unless a round is still in progress.
    if (options_.leaseReads && state_.leadership.round == state_.leadership.confirmed) {
        ++state_.leadership.round;
        state_.leadership.roundBegan = now_;
    }
    if (hasDefects())
        dropUncommitted(effects);
    // Leaders 1, and §5.5: lost messages are sent again here, indefinitely.
    effects.reasons.add(Reason::heartbeatsSent, {state_.persistent.currentTerm});
    bool repeated = false;
    for (Progress& peer : state_.peers) {
        repeated = repeated || peer.awaitsAnswer();
        sendEntries(peer, effects);
    }
    if (repeated)
        effects.reasons.add(Reason::entriesRepeated, {state_.persistent.log.lastIndex()});
    effects.heartbeatTimer = TimerOrder::restart;
    // A sole voter waits for no answer.
    confirmRounds(effects);
    answerReads(effects);
}

/// Leaders 3: send one AppendEntries from the peer's nextIndex, with as many entries as a message may carry.
void Server::sendEntries(Progress& peer, Effects& effects) {
    const Log& log = state_.persistent.log;
    if (peer.nextIndex <= log.baseIndex())
        return sendSnapshot(peer, effects);
    AppendEntries request;
    request.prevLogIndex = peer.nextIndex - 1;
    request.prevLogTerm = log.termAt(request.prevLogIndex);
    request.leaderCommit = state_.commitIndex;
    request.round = state_.leadership.round;
    request.memberSince = peer.memberSince;
    // If the pipeline is full, send no entries. A refusal then shows whether an earlier message was lost.
    const bool isFull = peer.isPipelined && isBusy(peer);
    const Index last = isFull ? request.prevLogIndex : lastOfMessage(request.prevLogIndex);
    if (last >= peer.nextIndex)
        request.entries.reserve(static_cast<std::size_t>(last - peer.nextIndex + 1));
    for (Index i = peer.nextIndex; i <= last; ++i)
        request.entries.push_back(log.at(i));
    if (!peer.isPipelined) {
        peer.awaitedIndex = request.entries.empty() ? 0 : last;
    } else if (!request.entries.empty()) {
        noteUnderWay(peer, request, effects);
    }
    send(peer.peer, std::move(request), effects);
}

/// The last entry that one AppendEntries carries: the end of the log, unless there are too many entries or too many
/// bytes. The first entry is always sent, whatever its size.
Index Server::lastOfMessage(Index prevLogIndex) const {
    const Log& log = state_.persistent.log;
    const std::uint32_t entries = options_.batching != 0 ? options_.batching : options_.entriesPerMessage;
    const Index last = std::min(log.lastIndex(), prevLogIndex + entries);
    if (options_.bytesPerMessage == 0)
        return last;
    std::uint64_t bytes = 0;
    for (Index index = prevLogIndex + 1; index <= last; ++index) {
        bytes += log.at(index).bytes();
        if (bytes > options_.bytesPerMessage && index > prevLogIndex + 1)
            return index - 1;
    }
    return last;
}

/// Sends what the peer lacks, as far as the limits allow.
void Server::sendMore(Progress& peer, Effects& effects) {
    const Index first = peer.nextIndex;
    while (!isBusy(peer) && peer.nextIndex <= state_.persistent.log.lastIndex())
        sendEntries(peer, effects);
    const Index last = peer.isPipelined ? peer.nextIndex - 1 : peer.awaitedIndex;
    if (last >= first)
        effects.reasons.add(Reason::entriesSent, {peer.peer, first, last});
}

void Server::handle(const Message& message, const AppendEntriesReply& answer, Effects& effects) {
    Progress* peer = heardFrom(message, answer.round, answer.memberSince, effects);
    if (!peer)
        return;
    if (answer.success) {
        accepted(*peer, answer.matchIndex, effects);
    } else if (answer.noRoom) {
        findsNoRoom(*peer, answer, effects);
    } else {
        refused(*peer, answer, effects);
    }
}

/// What this leader knows of the sender of an answer; null if this server does not lead or does not know the sender.
Progress* Server::heardFrom(const Message& message, std::uint64_t round, Index memberSince, Effects& effects) {
    // A server that no longer leads this term (it restarted) has forgotten the request.
    if (state_.role != Role::leader) {
        effects.reasons.add(Reason::replyLate, {message.term, state_.persistent.currentTerm});
        return nullptr;
    }
    Progress* peer = progressOf(message.from);
    if (!peer)
        return nullptr;
    // A server that was removed and added again may have lost its disk in between, so what it held before does not
    // count.
    if (peer->memberSince != memberSince) {
        effects.reasons.add(Reason::answerOfEarlierLife, {message.from, peer->memberSince});
        return nullptr;
    }
    peer->heardAt = now_;
    watchQuorum(effects);
    roundAnswered(*peer, round, effects);
    return peer;
}

/// Leaders 3, success: advances nextIndex and matchIndex, sends what remains, and commits if a majority agrees.
void Server::accepted(Progress& peer, Index matchIndex, Effects& effects) {
    // No correct server acknowledges more than it was sent, but a message can be made up.
    matchIndex = std::min(matchIndex, state_.persistent.log.lastIndex());
    if (hasDefects())
        matchIndex = wrongMatchIndex(matchIndex, effects);
    // matchIndex only rises: answers overtake each other, and an older one knows less.
    if (matchIndex > peer.matchIndex)
        raiseMatch(peer, matchIndex, effects);
    else
        effects.reasons.add(Reason::matchConfirmed, {peer.peer, peer.matchIndex});
    peer.nextIndex = std::max(peer.nextIndex, matchIndex + 1);
    if (peer.awaitedIndex <= peer.matchIndex)
        peer.awaitedIndex = 0;
    if (peer.snapshot && peer.snapshot->lastIncludedIndex <= peer.matchIndex)
        peer.snapshot = {};
    if (options_.pipelining != 0)
        openPipeline(peer, effects);
    if (!isBusy(peer))
        sendMore(peer, effects);
    if (peer.peer == state_.transferTarget && peer.matchIndex == state_.persistent.log.lastIndex())
        sendTimeoutNow(peer, effects);
    // The last two calls can change the leader's list of peers, and invalidate `peer`.
    advanceCommit(effects);
    if (state_.role == Role::leader)
        catchUp(effects);
}

/// The peer's log agrees with the leader's up to `matchIndex`, which is higher than known before.
void Server::raiseMatch(Progress& peer, Index matchIndex, Effects& effects) {
    effects.reasons.add(Reason::matchAdvanced, {peer.peer, peer.matchIndex, matchIndex});
    peer.matchIndex = matchIndex;
    effects.changed |= change::kMatchIndex;
    if (peer.nextIndex <= peer.matchIndex) {
        peer.nextIndex = peer.matchIndex + 1;
        effects.changed |= change::kNextIndex;
    }
}

/// Leaders 3, failure: decrease nextIndex and retry at once.
void Server::refused(Progress& peer, const AppendEntriesReply& answer, Effects& effects) {
    if (peer.isPipelined)
        return breakPipeline(peer, answer.prevLogIndex, effects);
    // A refusal counts only if it answers the current probe. A late or duplicated one would push nextIndex back again,
    // below what is known to match.
    if (answer.prevLogIndex + 1 != peer.nextIndex || answer.prevLogIndex <= peer.matchIndex) {
        ignoreRefusal(peer, answer.prevLogIndex, effects);
        return;
    }
    if (!follows(Rule::leaders3Failure, effects))
        return;
    const Index before = peer.nextIndex;
    if (options_.acceleratedBackoff) {
        const Index agreed = state_.persistent.log.lastIndexWithTermAtMost(
            answer.conflictTerm, std::min(answer.conflictIndex, answer.prevLogIndex - 1));
        peer.nextIndex = std::max(agreed, peer.matchIndex) + 1;
        effects.reasons.add(Reason::nextSkippedBack, {peer.peer, before, peer.nextIndex, answer.conflictTerm});
    } else {
        peer.nextIndex = before - 1;
        effects.reasons.add(Reason::nextSteppedBack, {peer.peer, before, peer.nextIndex});
    }
    effects.changed |= change::kNextIndex;
    sendEntries(peer, effects);
}

/// Ignores a refusal. If it is below matchIndex, the leader must assume that it is late: a server keeps what it
/// acknowledged on its disk (Figure 2, persistent state), and matchIndex never decreases. A server that lost its disk
/// breaks that promise. It cannot catch up as the same server; it can only return as a new one, removed and added
/// again, of which nothing is known yet (refreshPeers).
void Server::ignoreRefusal(const Progress& peer, Index refused, Effects& effects) {
    if (refused <= peer.matchIndex)
        effects.reasons.add(Reason::refusalBelowMatch, {refused, peer.matchIndex});
    else
        effects.reasons.add(Reason::refusalOutdated, {refused, peer.nextIndex});
}

/// The peer's log agrees, but its disk is full. The entries that it holds count, and it gets no more until the next
/// heartbeat repeats those that did not fit.
void Server::findsNoRoom(Progress& peer, const AppendEntriesReply& answer, Effects& effects) {
    // Ignore a late answer: the peer has found room since, or was never sent these entries.
    if (answer.prevLogIndex < peer.matchIndex || answer.prevLogIndex >= peer.nextIndex) {
        effects.reasons.add(Reason::refusalOutdated, {answer.prevLogIndex, peer.nextIndex});
        return;
    }
    effects.reasons.add(Reason::peerWithoutRoom, {peer.peer});
    if (answer.matchIndex > peer.matchIndex)
        raiseMatch(peer, answer.matchIndex, effects);
    // The other entries in the pipeline will not fit either.
    if (peer.isPipelined) {
        leavePipeline(peer, effects);
        peer.awaitedIndex = peer.nextIndex;
    }
    advanceCommit(effects);
    if (state_.role == Role::leader)
        catchUp(effects);
}

/// The last entry that a server is known to hold on its disk.
Index Server::heldBy(ServerId id) const {
    if (id == state_.id)
        return state_.durableIndex;
    const Progress* peer = state_.progressOf(id);
    // A careless leader can trust a follower to hold more than it has itself.
    return peer ? std::min(peer->matchIndex, state_.persistent.log.lastIndex()) : Index{0};
}

/// The highest index that a majority of `configuration` holds.
Index Server::replicatedIndex(const Configuration& configuration) const {
    return configuration.majorityIndex([this](ServerId id) { return heldBy(id); });
}

/// Leaders 4 and §5.4.2: commits the highest index that a majority holds, if its entry is of this term.
void Server::advanceCommit(Effects& effects) {
    if (state_.commitIndex == state_.persistent.log.lastIndex())
        return; // nobody can hold more
    Index index = replicatedIndex(state_.configuration);
    if (hasDefects())
        index = heldBackIndex(wrongReplicatedIndex(index, effects), effects);
    if (index <= state_.commitIndex)
        return;
    const Term term = state_.persistent.log.termAt(index);
    // §5.4.2, Figure 8: a leader that never saw an old-term entry can still overwrite it on a majority.
    if (term != state_.persistent.currentTerm && follows(Rule::ownTermCommit, effects)) {
        effects.reasons.add(Reason::commitHeldBack, {index, term, state_.persistent.currentTerm});
        return;
    }
    const ServerSet& outgoing = state_.configuration.outgoing;
    effects.reasons.add(
        Reason::commitAdvanced,
        {state_.commitIndex, index, state_.holdersOf(index).intersection(outgoing).size(), outgoing.size()});
    state_.commitIndex = index;
    effects.changed |= change::kCommitIndex;
    admitReads(effects);
    configurationCommitted(effects);
}

} // namespace raft
