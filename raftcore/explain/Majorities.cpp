// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Majorities.h"

#include "raftcore/explain/Reach.h"

#include <algorithm>

namespace raft::explaining {

ServerSet reachOf(const Cluster& cluster, ServerId asker, MessageKind request) {
    // Each kind of reply follows its request.
    const auto reply = static_cast<MessageKind>(static_cast<std::size_t>(request) + 1);
    ServerSet reached;
    for (const Host& host : cluster.hosts()) {
        const bool isLinked = host.id() == asker ||
                              (passes(cluster, request, asker, host.id()) && passes(cluster, reply, host.id(), asker));
        const bool hasRoom = request != MessageKind::appendEntries || host.diskState != DiskState::full;
        if (host.isActive() && isLinked && (hasRoom || host.id() == asker))
            reached.insert(host.id());
    }
    return reached;
}

bool reachesMajority(const Cluster& cluster, ServerId asker, MessageKind request) {
    return cluster.server(asker).configuration.isMajority(reachOf(cluster, asker, request));
}

ServerSet answersUnderWay(const Cluster& cluster, ServerId asker) {
    ServerSet senders;
    for (const InFlight& each : cluster.inFlight()) {
        if (each.message->to == asker && !isClientParty(each.message->from) && cluster.lossOf(each) == LossReason::none)
            senders.insert(each.message->from);
    }
    for (const Host& host : cluster.hosts()) {
        const auto isToAsker = [&](const HeldMessage& each) {
            return each.message.to == asker && passes(cluster, each.message.kind(), host.id(), asker);
        };
        const auto isFromAsker = [asker](const InFlight& each) { return each.message->from == asker; };
        if (host.isActive() && (std::any_of(host.held.begin(), host.held.end(), isToAsker) ||
                                std::any_of(host.inbox.begin(), host.inbox.end(), isFromAsker)))
            senders.insert(host.id());
    }
    for (const InFlight& each : cluster.findHost(asker)->inbox) {
        if (!isClientParty(each.message->from))
            senders.insert(each.message->from);
    }
    return senders;
}

/// Whether no log can change before the next leader is elected.
static bool areLogsFinal(const Cluster& cluster) {
    const auto isOfLeader = [](const Message& message) {
        return message.kind() == MessageKind::appendEntries || message.kind() == MessageKind::installSnapshot;
    };
    const auto isUnderWay = [&](const InFlight& each) { return isOfLeader(*each.message); };
    const auto mayChangeLogs = [&](const Host& host) {
        return host.isGuest() || !host.server.defects().empty() || !host.held.empty() ||
               (host.isActive() && host.server.state().role == Role::leader) ||
               std::any_of(host.inbox.begin(), host.inbox.end(), isUnderWay);
    };
    return std::none_of(cluster.hosts().begin(), cluster.hosts().end(), mayChangeLogs) &&
           std::none_of(cluster.inFlight().begin(), cluster.inFlight().end(), isUnderWay);
}

/// The servers that would refuse this one their votes, because they have seen a change of members that it has missed.
static ServerSet aheadByChange(const Cluster& cluster, const ServerState& asker) {
    const auto endOf = [](const ServerState& each) {
        return std::pair(each.persistent.log.lastTerm(), each.persistent.log.lastIndex());
    };
    ServerSet ahead;
    for (const Host& host : cluster.hosts()) {
        const ServerState& other = host.server.state();
        if (other.configuration != asker.configuration && endOf(other) > endOf(asker))
            ahead.insert(host.id());
    }
    return ahead;
}

/// Whether these servers are a majority of a configuration that is on its way to the asker. It counts once it arrives.
static bool isMajoritySoon(const Cluster& cluster, ServerId asker, const ServerSet& servers) {
    const auto decides = [&servers](const Entry& each) {
        return each.configuration() && each.configuration()->isMajority(servers);
    };
    return std::ranges::any_of(cluster.inFlight(), [&](const InFlight& each) {
        const auto* request = std::get_if<AppendEntries>(&each.message->body);
        return request && each.message->to == asker && each.fate == LossReason::none &&
               each.message->term >= cluster.server(asker).persistent.currentTerm &&
               std::ranges::any_of(request->entries, decides);
    });
}

bool mayElect(const Cluster& cluster) {
    const bool isFinal = areLogsFinal(cluster);
    return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), [&](const Host& host) {
        const ServerState& state = host.server.state();
        if (!host.isActive())
            return false;
        ServerSet voters = reachOf(cluster, host.id(), MessageKind::requestVote);
        if (state.role == Role::candidate)
            voters = voters.united(answersUnderWay(cluster, host.id()));
        if (isFinal)
            voters = voters.without(aheadByChange(cluster, state));
        if (state.role == Role::candidate)
            voters = voters.united(state.votesGranted);
        return state.configuration.isMajority(voters) || isMajoritySoon(cluster, host.id(), voters);
    });
}

Text noElectionText(const Cluster& cluster) {
    const auto running = static_cast<std::size_t>(std::count_if(cluster.hosts().begin(), cluster.hosts().end(),
                                                                [](const Host& host) { return host.isActive(); }));
    const bool doAllVote = std::all_of(cluster.hosts().begin(), cluster.hosts().end(), [&cluster](const Host& host) {
        return host.server.state().configuration.voters == cluster.servers();
    });
    if (running == 0)
        return kNoServerRuns;
    const auto isCutOff = [&cluster](const Host& one) {
        return one.isActive() && std::any_of(cluster.hosts().begin(), cluster.hosts().end(), [&](const Host& other) {
                   return other.isActive() && other.id() != one.id() && cluster.network().isCut(one.id(), other.id());
               });
    };
    if (running == 2 && cluster.hosts().size() == 3 &&
        std::all_of(cluster.hosts().begin(), cluster.hosts().end(),
                    [&](const Host& host) { return !host.isActive() || isCutOff(host); }) &&
        doAllVote)
        return QT_TRANSLATE_NOOP("text", "The two running servers do not reach each other, so nobody can be elected.");
    if (2 * running > cluster.hosts().size() && !cluster.network().hasCuts() &&
        !cluster.network().blockades().empty() && doAllVote)
        return QT_TRANSLATE_NOOP("text", "Enough servers run, but with these messages blocked nobody can be elected.");
    if (2 * running > cluster.hosts().size() || !doAllVote)
        return QT_TRANSLATE_NOOP("text", "No server can get a majority, so nobody can be elected.");
    return {running == 1 ? QT_TRANSLATE_NOOP("text", "Only %1 of %2 servers runs, so nobody can be elected.")
                         : QT_TRANSLATE_NOOP("text", "Only %1 of %2 servers run, so nobody can be elected."),
            {number(running), number(cluster.hosts().size())}};
}

} // namespace raft::explaining
