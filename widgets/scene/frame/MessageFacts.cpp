// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/MessageFacts.h"

namespace scene {

static MessageShape shapeOf(const raft::Message& message) {
    switch (message.kind()) {
    case raft::MessageKind::requestVote:
        return MessageShape::requestVote;
    case raft::MessageKind::preVote:
        return MessageShape::preVote;
    case raft::MessageKind::timeoutNow:
        return MessageShape::timeoutNow;
    case raft::MessageKind::appendEntries:
        return message.isHeartbeat() ? MessageShape::heartbeat : MessageShape::appendEntries;
    case raft::MessageKind::readIndex:
        return MessageShape::readIndex;
    case raft::MessageKind::installSnapshot:
        return MessageShape::installSnapshot;
    case raft::MessageKind::clientRequest:
        return MessageShape::client;
    case raft::MessageKind::requestVoteReply:
    case raft::MessageKind::appendEntriesReply:
    case raft::MessageKind::preVoteReply:
    case raft::MessageKind::installSnapshotReply:
    case raft::MessageKind::readIndexReply:
    case raft::MessageKind::clientReply:
        break;
    }
    return message.isUndecided() ? MessageShape::undecided
           : message.isDenial()  ? MessageShape::denied
                                 : MessageShape::granted;
}

bool isCutOneWay(const raft::Network& network, raft::ServerId from, raft::ServerId to) {
    return network.isCut(from, to) && !network.isCut(to, from);
}

MessageFact messageFact(const raft::InFlight& flight, raft::Time time) {
    const raft::Message& message = *flight.message;
    MessageFact fact;
    fact.id = flight.id;
    fact.from = message.from;
    fact.to = message.to;
    fact.term = message.term;
    fact.shape = shapeOf(message);
    fact.isClients = message.isClients();
    fact.isVote =
        message.kind() == raft::MessageKind::requestVoteReply || message.kind() == raft::MessageKind::preVoteReply;
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        for (const raft::Entry& entry : append->entries)
            fact.entries.push_back(entry.term);
    }
    fact.part = static_cast<double>(flight.partAt(time)) / raft::kCertain;
    return fact;
}

} // namespace scene
