// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Goal.h"

#include "raftcore/history/Conditions.h"

// What the model and the execution of a run must agree on.

namespace raft::explore {

static void addServers(const Condition& condition, ServerSet& named) {
    visit(
        [&named](const auto& each) {
            if constexpr (requires { each.server; })
                named.insert(serverAt(each.server));
            if constexpr (requires { each.choice; }) {
                named.insert(serverAt(each.choice.from));
                named.insert(serverAt(each.choice.to));
            }
        },
        condition);
}

ServerSet serversOf(const Goal& goal) {
    ServerSet named;
    if (const auto* condition = std::get_if<Condition>(&goal))
        addServers(*condition, named);
    if (const auto* wanted = std::get_if<goal::Logs>(&goal)) {
        for (const goal::PartialLog& log : wanted->logs)
            named.insert(serverAt(log.server));
    }
    if (const auto* wins = std::get_if<goal::Wins>(&goal))
        named.insert(serverAt(wins->server));
    if (const auto* loses = std::get_if<goal::Loses>(&goal))
        named.insert(serverAt(loses->server));
    if (const Formula* formula = formulaOf(goal))
        named = formula->servers();
    named.erase(0);
    return named;
}

Term leadersTerm(const Cluster& cluster) {
    const ServerId leader = cluster.leader();
    return leader == 0 ? 0 : cluster.server(leader).persistent.currentTerm;
}

bool fits(const goal::PartialLog& wanted, const Log& log) {
    if (log.lastIndex() < wanted.terms.size() || (!wanted.isOpen && log.lastIndex() > wanted.terms.size()))
        return false;
    Index index = 0;
    for (const Term term : wanted.terms) {
        ++index;
        if (term != 0 && (index < log.baseIndex() || log.termAt(index) != term))
            return false;
    }
    return true;
}

bool mayHold(const Log& log, Index index, Term term, const Log& committed) {
    if (index >= log.baseIndex())
        return index <= log.lastIndex() && log.termAt(index) == term;
    return committed.has(index) ? committed.termAt(index) == term : log.baseTerm() >= term;
}

Term highestTermIn(const Cluster& cluster) {
    Term highest = 0;
    for (const Host& host : cluster.hosts())
        highest = std::max(highest, host.server.state().persistent.currentTerm);
    return highest;
}

const Formula* formulaOf(const Goal& goal) {
    const auto* formula = std::get_if<Shared<Formula>>(&goal);
    return formula ? formula->get() : nullptr;
}

} // namespace raft::explore
