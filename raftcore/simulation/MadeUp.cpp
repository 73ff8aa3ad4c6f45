// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/MadeUp.h"

#include <algorithm>

// Fills messages from the logs and terms of their sender and receiver.

namespace raft {

namespace {

/// The entries after the prefix that the receiver's log can share with the sender's (§5.3).
AppendEntries entriesFor(const ServerState& sender, const ServerState& receiver) {
    const Log& log = sender.persistent.log;
    AppendEntries append;
    append.prevLogIndex = std::clamp(receiver.persistent.log.lastIndex(), log.baseIndex(), log.lastIndex());
    append.prevLogTerm = log.termAt(append.prevLogIndex);
    append.leaderCommit = sender.commitIndex;
    const Index last = std::min(log.lastIndex(), append.prevLogIndex + kMaximumEntriesPerMessage);
    for (Index index = append.prevLogIndex + 1; index <= last; ++index) {
        // A configuration cannot be written by hand.
        if (log.at(index).configuration())
            break;
        append.entries.push_back(log.at(index));
    }
    return append;
}

} // namespace

Message plausibleMessage(const Cluster& cluster, MessageKind kind, ServerId from, ServerId to) {
    const ServerState& sender = cluster.server(from);
    const ServerState& receiver = cluster.server(to);
    const Log& log = sender.persistent.log;
    const Term next = sender.persistent.currentTerm + (sender.role == Role::candidate ? 0 : 1);
    // A reply has the requester's term.
    const Term asked = std::max<Term>({1, sender.persistent.currentTerm, receiver.persistent.currentTerm});
    const Term present = std::max<Term>(1, sender.persistent.currentTerm);
    switch (kind) {
    case MessageKind::requestVote:
        return {from, to, next, RequestVote{.lastLogIndex = log.lastIndex(), .lastLogTerm = log.lastTerm()}};
    case MessageKind::preVote:
        return {from, to, sender.persistent.currentTerm + 1, PreVote{log.lastIndex(), log.lastTerm()}};
    case MessageKind::requestVoteReply:
        return {from, to, asked, RequestVoteReply{true}};
    case MessageKind::preVoteReply:
        return {from, to, receiver.persistent.currentTerm + 1, PreVoteReply{true}};
    case MessageKind::appendEntries:
        return {from, to, present, entriesFor(sender, receiver)};
    case MessageKind::appendEntriesReply: {
        const Index held = std::min(log.lastIndex(), receiver.persistent.log.lastIndex());
        return {from, to, asked, AppendEntriesReply{.success = true, .prevLogIndex = held, .matchIndex = held}};
    }
    case MessageKind::installSnapshot: {
        InstallSnapshot install;
        install.lastIncludedIndex = std::max<Index>(1, sender.appliedEnd());
        install.lastIncludedTerm = log.has(install.lastIncludedIndex) ? log.termAt(install.lastIncludedIndex)
                                                                      : std::max<Term>(1, log.baseTerm());
        return {from, to, present, std::move(install)};
    }
    default:
        return {from, to, present, emptyBody(kind)};
    }
}

} // namespace raft
