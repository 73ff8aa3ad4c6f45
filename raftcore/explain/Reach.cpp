// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Reach.h"

#include <algorithm>
#include <array>
#include <utility>

// Inspects hosts and links for obstacles to a reply.

namespace raft::explaining {

namespace {

/// Obstacles that can keep a server from replying, the most severe first.
enum class Obstacle : std::uint8_t {
    stopped,
    paused,
    noRoom,
    cut,
    requestLost,
    replyLost,
    writing,
    none,
};

/// A sentence about one server, and one about several: %1 is their names, %2 the asker, %3 the request.
struct ObstacleWords {
    const char* one;
    const char* several;
};

constexpr std::array<ObstacleWords, static_cast<std::size_t>(Obstacle::none)> kObstacleWords{{
    {QT_TRANSLATE_NOOP("text", "%1 is stopped."), QT_TRANSLATE_NOOP("text", "%1 are stopped.")},
    {QT_TRANSLATE_NOOP("text", "%1 is paused."), QT_TRANSLATE_NOOP("text", "%1 are paused.")},
    {QT_TRANSLATE_NOOP("text", "%1's disk is full."), QT_TRANSLATE_NOOP("text", "The disks of %1 are full.")},
    {QT_TRANSLATE_NOOP("text", "No message passes between %2 and %1."),
     QT_TRANSLATE_NOOP("text", "No message passes between %2 and any of %1.")},
    {QT_TRANSLATE_NOOP("text", "No %3 from %2 reaches %1."),
     QT_TRANSLATE_NOOP("text", "No %3 from %2 reaches any of %1.")},
    {QT_TRANSLATE_NOOP("text", "No answer from %1 reaches %2."),
     QT_TRANSLATE_NOOP("text", "No answer from any of %1 reaches %2.")},
    {QT_TRANSLATE_NOOP("text", "%1's answer to %2 waits for the disk of %1."),
     QT_TRANSLATE_NOOP("text", "The answers of %1 to %2 wait for their disks.")},
}};

/// Each kind of reply follows its request.
MessageKind replyTo(MessageKind request) { return static_cast<MessageKind>(static_cast<std::size_t>(request) + 1); }

Obstacle obstacleBetween(const Cluster& cluster, ServerId asker, const Host& host, MessageKind request) {
    if (host.stopped)
        return Obstacle::stopped;
    if (host.paused)
        return Obstacle::paused;
    if (host.id() == asker)
        return Obstacle::none;
    if (cluster.network().isCut(asker, host.id()) && cluster.network().isCut(host.id(), asker))
        return Obstacle::cut;
    if (!passes(cluster, request, asker, host.id()))
        return Obstacle::requestLost;
    if (!passes(cluster, replyTo(request), host.id(), asker))
        return Obstacle::replyLost;
    if (host.diskState == DiskState::full && request == MessageKind::appendEntries)
        return Obstacle::noRoom;
    const bool isHeld = std::any_of(host.held.begin(), host.held.end(), [asker, request](const HeldMessage& each) {
        return each.message.to == asker && each.message.kind() == replyTo(request);
    });
    return isHeld ? Obstacle::writing : Obstacle::none;
}

} // namespace

std::string namesOf(const ServerSet& servers, const Cluster& cluster) {
    constexpr std::size_t kShown = 6;
    const std::size_t count = servers.size();
    static const std::string comma = asWords(QT_TRANSLATE_NOOP("text", ", "));
    std::string text;
    std::size_t position = 0;
    for (const ServerId id : servers) {
        ++position;
        if (count > kShown && position >= kShown && position < count)
            continue;
        text += text.empty() ? "" : comma;
        if (count > kShown && position == count)
            text += "…" + comma;
        text += cluster.nameOf(id);
    }
    return count > kShown ? text + " (" + number(count) + ")" : text;
}

std::vector<std::string> majorityCounts(const Configuration& configuration, const ServerSet& agreeing) {
    const auto count = [](const ServerSet& servers) { return number(servers.size()); };
    return {count(agreeing.intersection(configuration.voters)), count(configuration.voters),
            number(configuration.votesNeeded()), count(agreeing.intersection(configuration.outgoing)),
            count(configuration.outgoing)};
}

bool followsEveryRule(const Cluster& cluster) {
    return std::all_of(cluster.hosts().begin(), cluster.hosts().end(),
                       [](const Host& host) { return host.server.defects().empty(); });
}

bool passes(const Cluster& cluster, MessageKind kind, ServerId from, ServerId to) {
    return !cluster.network().isCut(from, to) && !cluster.network().isBlocked(kind, from, to) &&
           cluster.linkTiming(from, to).loss < kCertain;
}

bool isHeardLeading(const Cluster& cluster, ServerId leader, Term term, ServerId to) {
    const Host* host = cluster.findHost(leader);
    return host && host->isActive() && host->server.state().role == Role::leader &&
           host->server.state().persistent.currentTerm == term &&
           host->server.state().configuration.members().contains(to) &&
           passes(cluster, MessageKind::appendEntries, leader, to);
}

bool isBehind(const Log& log, const Log& other) {
    return std::pair(log.lastTerm(), log.lastIndex()) < std::pair(other.lastTerm(), other.lastIndex());
}

bool holdsEntryOf(const Log& leader, const Log& follower, Index index) {
    if (index <= follower.baseIndex())
        return true;
    const bool isDiscarded = index < leader.baseIndex();
    const bool isKnown = index <= leader.lastIndex();
    return follower.has(index) && (isDiscarded || (isKnown && follower.termAt(index) == leader.termAt(index)));
}

ServerSet addObstacles(const Cluster& cluster, ServerId asker, const ServerSet& others, MessageKind request,
                       Text& text) {
    std::array<ServerSet, kObstacleWords.size()> found;
    ServerSet named;
    for (const ServerId id : others) {
        const Host* host = cluster.findHost(id);
        const Obstacle obstacle = host ? obstacleBetween(cluster, asker, *host, request) : Obstacle::none;
        if (obstacle == Obstacle::none)
            continue;
        found[static_cast<std::size_t>(obstacle)].insert(id);
        if (obstacle != Obstacle::writing)
            named.insert(id);
    }
    for (std::size_t i = 0; i < found.size(); ++i) {
        if (found[i].empty())
            continue;
        text.next.push_back({found[i].size() == 1 ? kObstacleWords[i].one : kObstacleWords[i].several,
                             {namesOf(found[i], cluster), cluster.nameOf(asker), messageKindName(request)}});
    }
    return named;
}

bool addOutdatedConfigurations(const Cluster& cluster, Text& text) {
    std::vector<const ServerState*> running;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && host.server.mayCampaign())
            running.push_back(&host.server.state());
    }
    if (running.empty())
        return false;
    const ServerState& latest = **std::max_element(running.begin(), running.end(), [](const auto* a, const auto* b) {
        return isBehind(a->persistent.log, b->persistent.log);
    });
    const ServerSet voters = latest.configuration.allVoters();
    const std::size_t said = text.next.size();
    for (const ServerState* each : running) {
        if (each->configurationIndex >= latest.configurationIndex || each->configuration.allVoters() == voters)
            continue;
        const bool isRemoved = !latest.configuration.members().contains(each->id) &&
                               latest.configurationIndex <= cluster.committed().lastIndex();
        text.next.push_back({isRemoved ? QT_TRANSLATE_NOOP("text", "%1 was removed and does not know it.")
                                       : QT_TRANSLATE_NOOP("text", "%1 has not heard of %2's configuration."),
                             {cluster.nameOf(each->id), cluster.nameOf(latest.id)}});
    }
    if (text.next.size() == said)
        return false;
    Text obstacles;
    const ServerSet away = addObstacles(cluster, latest.id, voters, MessageKind::requestVote, obstacles);
    text.next.push_back(
        {latest.configuration.isMajority(voters.without(away)) ? QT_TRANSLATE_NOOP("text", "%1's voters are %2.")
         : away.size() == 1 ? QT_TRANSLATE_NOOP("text", "%1's voters are %2, so it needs %3.")
                            : QT_TRANSLATE_NOOP("text", "%1's voters are %2, so it needs votes from among %3."),
         {cluster.nameOf(latest.id), namesOf(voters, cluster), namesOf(away, cluster)}});
    return true;
}

} // namespace raft::explaining
