// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/Differences.h"

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/stage/DiscWords.h"

// Each call of add() compares one value as both clusters show it, and leaves out equal ones.

namespace scene {

static std::string stateWord(const raft::Cluster& cluster, raft::ServerId id, const Words& words) {
    const raft::Host* host = cluster.findHost(id);
    if (host == nullptr)
        return words.say(QT_TRANSLATE_NOOP("text", "is not there"));
    ServerFact fact;
    fact.role = host->server.state().role;
    fact.health = healthOf(*host);
    fact.membership = Members(cluster).of(*host);
    return roleWord(fact, words);
}

/// Describes the end of a log by its last entry.
static std::string logEndWords(const raft::Log& log, const Words& words) {
    if (log.lastIndex() == 0)
        return words.say(QT_TRANSLATE_NOOP("text", "nothing"));
    const std::string index = std::to_string(log.lastIndex());
    const std::string command = log.has(log.lastIndex()) ? shortCommand(log.at(log.lastIndex())) : std::string();
    if (command.empty())
        return words.say(
            {QT_TRANSLATE_NOOP("text", "up to index %1, term %2"), {index, std::to_string(log.lastTerm())}});
    return words.say(
        {QT_TRANSLATE_NOOP("text", "up to index %1, %2 of term %3"), {index, command, std::to_string(log.lastTerm())}});
}

std::vector<Difference> differencesOf(const raft::Cluster& one, const raft::Cluster& other, const Words& words) {
    std::vector<Difference> found;
    const auto add = [&](raft::ServerId server, const std::string& what, const std::string& a, const std::string& b) {
        if (a != b)
            found.push_back({server, what, a, b});
    };
    add(0, words.say(QT_TRANSLATE_NOOP("text", "Committed")), logEndWords(one.committed(), words),
        logEndWords(other.committed(), words));
    for (const raft::ServerId id : one.servers().united(other.servers())) {
        const std::string name = (one.findHost(id) != nullptr ? one : other).nameOf(id);
        add(id, name, stateWord(one, id, words), stateWord(other, id, words));
        if (one.findHost(id) == nullptr || other.findHost(id) == nullptr)
            continue;
        const raft::ServerState& a = one.server(id);
        const raft::ServerState& b = other.server(id);
        add(id, words.say({QT_TRANSLATE_NOOP("text", "%1 is in term"), {name}}),
            std::to_string(a.persistent.currentTerm), std::to_string(b.persistent.currentTerm));
        add(id, words.say({QT_TRANSLATE_NOOP("text", "%1 holds"), {name}}), logEndWords(a.persistent.log, words),
            logEndWords(b.persistent.log, words));
        add(id, words.say({QT_TRANSLATE_NOOP("text", "%1's commitIndex"), {name}}), std::to_string(a.commitIndex),
            std::to_string(b.commitIndex));
    }
    return found;
}

raft::ServerSet serversOf(const std::vector<Difference>& differences) {
    raft::ServerSet servers;
    for (const Difference& each : differences) {
        if (each.server != 0)
            servers.insert(each.server);
    }
    return servers;
}

} // namespace scene
