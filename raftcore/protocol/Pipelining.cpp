// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>

// Pipelined AppendEntries, parallel disk writes, and the limits on what is in flight (dissertation, section 10.2).

namespace raft {

/// True while the peer must get no more entries: without a pipeline until it answers, with one while a limit is
/// reached.
bool Server::isBusy(const Progress& peer) const {
    if (!peer.isPipelined)
        return peer.awaitsAnswer();
    if (peer.underWay.size() >= options_.pipelining)
        return true;
    if (options_.inFlightBytes == 0)
        return false;
    std::uint64_t bytes = 0;
    for (const SentEntries& sent : peer.underWay)
        bytes += sent.bytes;
    return bytes >= options_.inFlightBytes;
}

/// How many entries of its own term this leader has not committed. Entries of older terms do not count: without a
/// no-op, only another command could commit them.
Index Server::ownUncommitted() const {
    const Log& log = state_.persistent.log;
    const Index older = log.lastIndexWithTermAtMost(state_.persistent.currentTerm - 1, log.lastIndex());
    return log.lastIndex() - std::max(older, state_.committedEnd());
}

/// The peer answered with success: what it holds is no longer in flight. Once its log is known to agree up to
/// nextIndex, more can be sent before the next answer.
void Server::openPipeline(Progress& peer, Effects& effects) const {
    if (peer.isPipelined) {
        std::erase_if(peer.underWay, [&peer](const SentEntries& sent) { return sent.lastIndex <= peer.matchIndex; });
    } else if (!peer.awaitsAnswer() && peer.nextIndex == peer.matchIndex + 1) {
        peer.isPipelined = true;
        effects.reasons.add(Reason::pipelineOpened, {peer.peer, options_.pipelining});
    }
}

/// In a pipeline nextIndex advances as soon as entries are sent, because they usually arrive.
void Server::noteUnderWay(Progress& peer, const AppendEntries& request, Effects& effects) {
    std::uint64_t bytes = 0;
    for (const Entry& entry : request.entries)
        bytes += entry.bytes();
    peer.underWay.push_back({request.prevLogIndex + request.entries.size(), bytes});
    peer.nextIndex = peer.underWay.back().lastIndex + 1;
    effects.changed |= change::kNextIndex;
}

/// A message in the pipeline was lost or overtaken. Go back to the last entry that the peer is known to hold, and send
/// one message at a time until it answers with success.
void Server::breakPipeline(Progress& peer, Index refused, Effects& effects) {
    // A late refusal does not undo later confirmations, and none can concern entries that were never sent.
    if (refused <= peer.matchIndex || refused >= peer.nextIndex)
        return ignoreRefusal(peer, refused, effects);
    const Index before = peer.nextIndex;
    leavePipeline(peer, effects);
    effects.reasons.add(Reason::pipelineBroken, {peer.peer, refused, before, peer.nextIndex});
    sendEntries(peer, effects);
}

void Server::leavePipeline(Progress& peer, Effects& effects) {
    peer.isPipelined = false;
    peer.underWay.clear();
    peer.nextIndex = peer.matchIndex + 1;
    effects.changed |= change::kNextIndex;
}

bool Server::sendsAhead(const Message& message) const {
    // Only a careless server answers before its state is on disk.
    if (message.kind() == MessageKind::appendEntriesReply && !follows(Rule::statePersistent))
        return true;
    const bool isLeaders =
        message.kind() == MessageKind::appendEntries || message.kind() == MessageKind::installSnapshot;
    return options_.asyncWrites && state_.role == Role::leader && isLeaders &&
           message.term == state_.persistent.currentTerm;
}

} // namespace raft
