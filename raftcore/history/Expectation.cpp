// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Remark.h"

// Compares what is expected of servers with their actual state.

namespace raft {

namespace {

/// A part of a state as files write it.
struct StateText {
    std::string operator()(Role role) const { return roleName(role); }
    std::string operator()(bool value) const { return value ? "true" : "false"; }
    std::string operator()(ServerId id) const { return id == 0 ? "null" : number(id); }
    std::string operator()(std::uint64_t value) const { return number(value); }
    std::string operator()(const std::optional<std::string>& text) const { return text.value_or("null"); }
    std::string operator()(const auto& numbers) const { return "[" + listOf(numbers) + "]"; }
};

void compareServer(const Expectation& expected, const Cluster& cluster, const Host& host, std::vector<Text>& found) {
    const auto compare = [&](const std::string& field, const auto& wanted, const auto& value) {
        if (wanted && StateText()(*wanted) != StateText()(value))
            found.push_back({QT_TRANSLATE_NOOP("text", "%1 %2: expected %3, found %4"),
                             {cluster.nameOf(host.id()), field, StateText()(*wanted), StateText()(value)}});
    };
    const ServerState& state = host.server.state();
    compare("role", expected.role, state.role);
    compare("currentTerm", expected.currentTerm, state.persistent.currentTerm);
    compare("votedFor", expected.votedFor, state.persistent.votedFor);
    compare("commitIndex", expected.commitIndex, state.commitIndex);
    compare("lastApplied", expected.lastApplied, state.lastApplied);
    if (expected.log)
        compare("log", expected.log, heldTerms(state.persistent.log));
    for (const auto& [key, value] : expected.keys) {
        const std::string* present = host.store.find(key);
        compare("key " + key, &value, present ? std::optional(*present) : std::nullopt);
    }
    compare("stopped", expected.stopped, host.stopped);
    compare("voters", expected.voters, state.configuration.voters);
    if (expected.lastAnswer)
        compare("lastAnswer", expected.lastAnswer, lastAnswer(cluster, host.id()));
}

} // namespace

std::optional<std::string> lastAnswer(const Cluster& cluster, ServerId server) {
    const PersistentVector<Request>& requests = cluster.requests();
    for (std::size_t i = requests.size(); i-- > 0;) {
        const Request& request = requests[i];
        if (request.server != server)
            continue;
        if (request.status == RequestStatus::answered && request.result.kind == ResultKind::value)
            return request.result.value;
        return std::nullopt;
    }
    return std::nullopt;
}

std::vector<Term> heldTerms(const Log& log) {
    std::vector<Term> terms;
    for (Index i = log.baseIndex() + 1; i <= log.lastIndex(); ++i)
        terms.push_back(log.termAt(i));
    return terms;
}

std::vector<Text> differences(const Expectation& expectation, const Cluster& cluster) {
    std::vector<Text> found;
    std::vector<ServerId> servers = expectation.servers;
    if (servers.empty()) {
        for (const ServerId id : cluster.servers())
            servers.push_back(id);
    }
    for (const ServerId id : servers) {
        if (const Host* host = cluster.findHost(id))
            compareServer(expectation, cluster, *host, found);
        else
            found.push_back({QT_TRANSLATE_NOOP("text", "there is no server %1"), {number(id)}});
    }
    return found;
}

} // namespace raft
