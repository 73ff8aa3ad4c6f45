// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Model.h"
#include "raftcore/history/Conditions.h"

#include <algorithm>

// Whether a step or a state is the goal. What depends on one server alone is decided once, when it gets its number.

namespace raft::explore {

namespace {

template <class Kind>
const Kind* conditionOf(const Goal& goal) {
    const auto* condition = std::get_if<Condition>(&goal);
    return condition ? condition->as<Kind>() : nullptr;
}

bool isOrAny(ServerId wanted, ServerId id) { return wanted == 0 || wanted == id; }

} // namespace

bool Model::isMarked(const Node& node) const {
    const Goal& goal = world_->goal;
    const ServerState& state = node.state();
    const bool runs = !world_->host(node.place()).stopped;
    if (const auto* role = conditionOf<condition::HasRole>(goal))
        return runs && isOrAny(role->server, state.id) && state.role == role->role;
    if (const auto* term = conditionOf<condition::HasTerm>(goal))
        return term->server == state.id && state.persistent.currentTerm >= term->term;
    if (const auto* committed = conditionOf<condition::Committed>(goal))
        return runs && isOrAny(committed->server, state.id) && state.commitIndex >= committed->index;
    if (const auto* applied = conditionOf<condition::Applied>(goal))
        return applied->server == state.id && state.lastApplied >= applied->index;
    if (conditionOf<condition::Leaders>(goal))
        return runs && state.role == Role::leader;
    // For the other goals, the marked servers are those that stand in the way.
    if (const auto* wanted = std::get_if<goal::Logs>(&goal)) {
        return std::any_of(wanted->logs.begin(), wanted->logs.end(), [&](const goal::PartialLog& each) {
            return each.server == state.id && !fits(each, node.log());
        });
    }
    const auto* loses = std::get_if<goal::Loses>(&goal);
    return loses && isOrAny(loses->server, state.id) &&
           mayHold(node.log(), loses->index, loses->term, world_->start.committed());
}

bool Model::isMarked(const Message& message) const {
    if (formula_)
        return formula_->seesMessages();
    const auto* before = conditionOf<condition::Before>(world_->goal);
    return before && before->choice.fits(before->choice.id, message);
}

bool Model::isHeld(const State& state, Index index) const {
    return std::any_of(state.nodes.begin(), state.nodes.end(), [&](std::uint32_t number) {
        const Node& leader = node(number);
        if (leader.state().role != Role::leader || leader.state().commitIndex >= index || !leader.log().has(index))
            return false;
        ServerSet holders;
        for (const std::uint32_t other : state.nodes) {
            const Log& log = node(other).log();
            if (log.has(index) && log.termAt(index) == leader.log().termAt(index))
                holders.insert(node(other).state().id);
        }
        return leader.state().configuration.isMajority(holders);
    });
}

bool Model::isGoal(const State& state) const {
    const Goal& goal = world_->goal;
    std::uint64_t marked = 0;
    for (const std::uint32_t number : state.nodes)
        marked += nodeFacts_[number].isMarked ? 1 : 0;
    if (std::holds_alternative<goal::Logs>(goal) || std::holds_alternative<goal::Loses>(goal))
        return marked == 0;
    if (const auto* leaders = conditionOf<condition::Leaders>(goal))
        return marked == leaders->count;
    if (const auto* held = conditionOf<condition::Held>(goal))
        return isHeld(state, held->index);
    if (conditionOf<condition::Before>(goal)) {
        return std::any_of(state.messages.begin(), state.messages.end(),
                           [this](std::uint32_t message) { return messageFacts(message).isMarked; });
    }
    // Losing all messages takes no step.
    return marked > 0 || conditionOf<condition::Quiet>(goal);
}

/// Adds a step to the counts of the new state, and evaluates the goal there.
Arrival Model::judgeByFormula(const State& from, const Move& move, State& to, Arrival arrival) {
    const bool isDelivery = move.kind == StepKind::delivery;
    if (arrival == Arrival::refused && !(isDelivery && formula_->seesMessages()))
        return arrival;
    Hasher key;
    const bool hasServer = move.kind != StepKind::silence;
    if (hasServer) {
        const std::uint32_t outcome = outcomeOf(from, move);
        to.counts = formula_->combined(from.counts, outcomes_[outcome].counts);
        key.add(formula_->seesSteps() ? outcome : 0);
    }
    for (std::size_t place = 0; place < to.nodes.size(); ++place)
        key.add(formula_->servers().contains(world_->host(place).id()) ? to.nodes[place] : 0);
    std::uint32_t verdict = verdicts_.find(key.add(to.counts).value());
    if (verdict == NumberTable::kAbsent) {
        Formula::Situation situation{{},
                                     hasServer ? &node(from.nodes[move.place]).state() : nullptr,
                                     isDelivery ? messages_[move.argument].get() : nullptr,
                                     to.counts};
        for (const std::uint32_t number : to.nodes)
            situation.servers.push_back(&node(number).state());
        verdict = formula_->holds(situation) ? 1 : 0;
        verdicts_.insert(key.value(), verdict);
    }
    if (verdict != 0)
        return Arrival::goal;
    return to.counts == from.counts ? arrival : Arrival::ordinary;
}

/// Decides what follows from one server's step alone.
void Model::judge(const Node& before, const Node& after, const Reaction& reaction, Outcome& outcome) const {
    const ServerState& old = before.state();
    const ServerState& now = after.state();
    const Term term = now.persistent.currentTerm;
    outcome.takesLead = now.role == Role::leader && (old.role != Role::leader || old.persistent.currentTerm != term);
    outcome.changesLog = before.log().hash() != after.log().hash();
    outcome.changesPast =
        now.commitIndex > old.commitIndex || now.lastApplied > old.lastApplied || !reaction.clients.empty();
    const Goal& goal = world_->goal;
    if ((world_->watched & bitOf(Property::leaderAppendOnly)) != 0) {
        outcome.isGoal = outcome.changesLog && !hasOnlyAppended(before, after);
    } else if (const auto* wins = std::get_if<goal::Wins>(&goal)) {
        const bool isNext =
            outcome.takesLead && (wins->term != 0 ? term == wins->term : term > leadersTerm(world_->start));
        outcome.isGoal = isNext && wins->server == now.id;
        outcome.isRefused = isNext && !outcome.isGoal;
    } else if (const auto* commits = std::get_if<goal::Commits>(&goal)) {
        const Log& log = after.log().has(commits->index) ? after.log() : before.log();
        const bool counts =
            now.role == Role::leader || (old.role == Role::leader && old.persistent.currentTerm == term);
        outcome.isGoal = counts && now.commitIndex >= commits->index && log.has(commits->index) &&
                         log.termAt(commits->index) == commits->term;
    } else if (const auto* deleted = conditionOf<condition::Deleted>(goal)) {
        outcome.isGoal = deleted->index != 0 && reaction.deleted.first <= deleted->index &&
                         deleted->index <= reaction.deleted.second;
    }
}

/// Checks a step against the other servers and the past, which it brings up to date. `before` was the server's node.
bool Model::breaksPromise(std::uint32_t number, std::uint32_t before, std::size_t place, State& state) {
    const Outcome& outcome = outcomes_[number];
    if (!outcome.changesPast && !outcome.takesLead && !outcome.changesLog)
        return false;
    const std::uint32_t pastBefore = state.past;
    bool isBroken = false;
    if (outcome.changesPast) {
        const std::uint64_t key = std::uint64_t{state.past} << 32 | number;
        std::uint32_t next = nextPasts_.find(key);
        if (next == NumberTable::kAbsent) {
            SafetyHistory past = pasts_[state.past].past;
            const std::uint32_t broken =
                past.note(node(before), node(outcome.node),
                          outcome.clients == 0 ? std::vector<ClientEvent>() : clients_[outcome.clients - 1]);
            next = 2 * numberOf(std::move(past)) + (broken != 0 ? 1 : 0);
            nextPasts_.insert(key, next);
        }
        state.past = next / 2;
        isBroken = next % 2 != 0;
    }
    const KnownNode& own = nodes_[outcome.node];
    const bool checksMatching = outcome.changesLog && (world_->watched & bitOf(Property::logMatching)) != 0;
    for (std::size_t i = 0; i < state.nodes.size() && !isBroken; ++i) {
        const NodeFacts& facts = nodeFacts_[state.nodes[i]];
        const KnownNode& other = nodes_[state.nodes[i]];
        // An acknowledgement can arrive late, so a commit concerns leaders that have been elected since.
        if (facts.role == Role::leader && (state.past != pastBefore || (i == place && outcome.takesLead)))
            isBroken = pasts_[state.past].past.lacksCommitted(facts.term, other.node.log(), other.prefixes);
        if (i == place)
            continue;
        isBroken = isBroken || (outcome.takesLead && other.node.hasLed(nodeFacts_[outcome.node].term)) ||
                   (checksMatching && !areMatching(own.node.log(), own.prefixes, other.node.log(), other.prefixes));
    }
    return isBroken;
}

} // namespace raft::explore
