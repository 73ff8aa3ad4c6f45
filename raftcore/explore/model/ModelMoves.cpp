// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Model.h"

#include <algorithm>

// Which moves a state allows, and where they lead. This is the inner loop of a search.

namespace raft::explore {

namespace {

/// Joint consensus may choose any set of voters among this many servers; among more, it changes one at a time.
constexpr std::size_t kMostForAnyVoters = 7;

bool hasLeft(const State& state, Allowance allowance) { return state.left[static_cast<std::size_t>(allowance)] > 0; }

/// False if the limits do not allow that much.
bool spend(State& state, Allowance allowance, std::size_t amount = 1) {
    std::uint8_t& left = state.left[static_cast<std::size_t>(allowance)];
    if (left == kAny)
        return true;
    if (left < amount)
        return false;
    left = static_cast<std::uint8_t>(left - amount);
    return true;
}

/// By StepKind, after `delivery`.
constexpr std::array kCosts{Allowance::elections, Allowance::heartbeats, Allowance::commands,  Allowance::reads,
                            Allowance::changes,   Allowance::changes,    Allowance::snapshots, Allowance::transfers,
                            Allowance::crashes,   Allowance::silences};

} // namespace

void Model::listMoves(const State& state, std::vector<Move>& moves) {
    moves.clear();
    const Options& options = world_->start.options();
    const auto count = static_cast<std::uint8_t>(state.nodes.size());
    for (std::uint8_t place = 0; place < count; ++place) {
        const Role role = nodeFacts_[state.nodes[place]].role;
        if (role == Role::leader)
            listLeaderMoves(state, place, moves);
        else if (hasLeft(state, Allowance::elections))
            moves.push_back({StepKind::timeout, place});
        if (role == Role::follower && options.readIndex && hasLeft(state, Allowance::reads))
            moves.push_back({StepKind::read, place, 0, static_cast<std::uint32_t>(ReadMode::readIndex)});
    }
    listDeliveries(state, moves);
    for (std::uint8_t place = 0; place < count; ++place) {
        if (options.snapshots.on && hasLeft(state, Allowance::snapshots))
            moves.push_back({StepKind::snapshot, place});
        if (!hasLeft(state, Allowance::crashes))
            continue;
        moves.push_back({StepKind::crash, place});
        for (std::uint32_t lost = nodeFacts_[state.nodes[place]].unwritten; lost > 0; --lost)
            moves.push_back({StepKind::crash, place, 0, lost});
    }
    if (hasLeft(state, Allowance::silences))
        moves.push_back({StepKind::silence});
}

void Model::listDeliveries(const State& state, std::vector<Move>& moves) const {
    const bool canCutOff = isOrdered_ && hasLeft(state, Allowance::partitions);
    const std::uint8_t manners = hasLeft(state, Allowance::duplicates) ? 2 : 1;
    for (std::uint8_t manner = 0; manner < manners; ++manner) {
        for (const std::uint32_t each : state.messages) {
            const std::uint32_t message = each & ~State::kLate;
            const std::uint8_t to = messageFacts_[message].to;
            moves.push_back({StepKind::delivery, to, manner, message});
            for (const std::uint8_t side : {Move::kSenderCutOff, Move::kReceiverCutOff}) {
                if (canCutOff)
                    moves.push_back({StepKind::delivery, to, static_cast<std::uint8_t>(manner | side), message});
            }
        }
    }
}

void Model::listLeaderMoves(const State& state, std::uint8_t place, std::vector<Move>& moves) {
    const Options& options = world_->start.options();
    if (hasLeft(state, Allowance::commands))
        moves.push_back({StepKind::command, place});
    if (hasLeft(state, Allowance::heartbeats))
        moves.push_back({StepKind::heartbeat, place});
    if (hasLeft(state, Allowance::reads)) {
        const ReadMode mode = options.leaseReads  ? ReadMode::lease
                              : options.readIndex ? ReadMode::readIndex
                                                  : ReadMode::log;
        moves.push_back({StepKind::read, place, 0, static_cast<std::uint32_t>(mode)});
    }
    if (hasLeft(state, Allowance::changes) && isLatestLeader(state, place))
        listChanges(node(state.nodes[place]), moves);
    if (options.leadershipTransfer && hasLeft(state, Allowance::transfers)) {
        for (std::uint32_t target = 0; target < state.nodes.size(); ++target)
            moves.push_back({StepKind::transfer, place, 0, target});
    }
}

void Model::listChanges(const Node& leader, std::vector<Move>& moves) {
    const Options& options = world_->start.options();
    const Configuration& now = leader.state().configuration;
    const auto place = static_cast<std::uint8_t>(leader.place());
    if (now.leavesOnRequest)
        moves.push_back({StepKind::leaveJoint, place});
    if (!options.jointConsensus && !options.singleServerChanges)
        return;
    const std::size_t count = world_->size();
    const bool isAny = options.jointConsensus && count <= kMostForAnyVoters;
    const std::size_t choices = isAny ? (std::size_t{1} << count) - 1 : count;
    for (std::size_t choice = 0; choice < choices; ++choice) {
        Configuration target{now.voters, {}, {}, false};
        for (std::size_t other = 0; other < count; ++other) {
            const ServerId id = world_->host(other).id();
            const bool isChanged = isAny ? ((choice + 1) >> other & 1) != 0 : other == choice;
            if (isChanged && !target.voters.erase(id))
                target.voters.insert(id);
        }
        target.learners = now.learners.without(target.voters);
        moves.push_back({StepKind::change, place, 0, numberOf(target)});
    }
}

/// As Cluster::leader: the actions for changes and transfers reach no other.
bool Model::isLatestLeader(const State& state, std::size_t place) const {
    const NodeFacts& own = nodeFacts_[state.nodes[place]];
    for (std::size_t other = 0; other < state.nodes.size(); ++other) {
        const NodeFacts& rival = nodeFacts_[state.nodes[other]];
        if (rival.role == Role::leader && (rival.term > own.term || (rival.term == own.term && other < place)))
            return false;
    }
    return own.role == Role::leader;
}

/// What a server does not check itself. A move that was listed for a different state may be impossible here.
bool Model::isPossible(const State& state, const Move& move) const {
    if (move.kind == StepKind::delivery || move.kind == StepKind::silence)
        return true;
    if (!world_->host(move.place).isActive())
        return false;
    if (move.kind == StepKind::crash)
        return move.argument <= nodeFacts_[state.nodes[move.place]].unwritten;
    const bool needsLatest =
        move.kind == StepKind::change || move.kind == StepKind::leaveJoint || move.kind == StepKind::transfer;
    return !needsLatest || isLatestLeader(state, move.place);
}

Arrival Model::play(const State& from, const Move& move, State& to) {
    if (!isPossible(from, move))
        return Arrival::refused;
    to = from;
    const bool isAllowed = move.kind == StepKind::delivery ? takeMessage(move, to)
                                                           : spend(to, kCosts[static_cast<std::size_t>(move.kind) - 1]);
    if (!isAllowed)
        return Arrival::refused;
    Arrival arrival = Arrival::refused;
    if (move.kind != StepKind::silence) {
        arrival = takeOutcome(outcomeOf(from, move), move.place, to);
        // Where messages stand in line, even one without an effect makes way for the next.
        if (arrival == Arrival::refused && isOrdered_ && move.kind == StepKind::delivery && to.nodes == from.nodes)
            arrival = Arrival::ordinary;
    }
    for (std::uint8_t place = 0; move.kind == StepKind::silence && place < to.nodes.size(); ++place) {
        if (world_->host(place).isActive())
            arrival = std::max(arrival, takeOutcome(outcomeOf(from, {StepKind::silence, place}), place, to));
    }
    if (formula_)
        return judgeByFormula(from, move, to, arrival);
    return arrival == Arrival::ordinary && world_->watched == 0 && isGoal(to) ? Arrival::goal : arrival;
}

/// Takes the message of a delivery out of the state; false if it is not there, or may not arrive now.
bool Model::takeMessage(const Move& move, State& state) const {
    auto& messages = state.messages;
    const auto found = std::find_if(messages.begin(), messages.end(),
                                    [&move](std::uint32_t each) { return (each & ~State::kLate) == move.argument; });
    if (found == messages.end())
        return false;
    if (isOrdered_ && !overtake(move, static_cast<std::size_t>(found - messages.begin()), state))
        return false;
    if ((move.manner & Move::kDuplicated) == 0) {
        messages.erase(found);
        return true;
    }
    *found |= isOrdered_ ? State::kLate : 0;
    return spend(state, Allowance::duplicates);
}

/// The messages before this one on its link become late, as losses or by a partition.
bool Model::overtake(const Move& move, std::size_t position, State& state) const {
    const MessageFacts& own = messageFacts_[move.argument];
    std::size_t overtaken = 0;
    for (std::size_t i = 0; i < position; ++i) {
        std::uint32_t& other = state.messages[i];
        if ((other & State::kLate) == 0 && messageFacts_[other].from == own.from && messageFacts_[other].to == own.to) {
            other |= State::kLate;
            ++overtaken;
        }
    }
    if ((move.manner & (Move::kSenderCutOff | Move::kReceiverCutOff)) == 0)
        return spend(state, Allowance::losses, overtaken);
    const std::uint8_t cutOff = (move.manner & Move::kSenderCutOff) != 0 ? own.from : own.to;
    for (std::uint32_t& other : state.messages) {
        if (messageFacts(other).from == cutOff || messageFacts(other).to == cutOff)
            other |= State::kLate;
    }
    return overtaken > 0 && spend(state, Allowance::partitions);
}

Arrival Model::takeOutcome(std::uint32_t number, std::size_t place, State& state) {
    const Outcome& outcome = outcomes_[number];
    const std::uint32_t before = state.nodes[place];
    if (outcome.isRefused)
        return Arrival::refused;
    state.nodes[place] = outcome.node;
    if (nodeFacts_[before].term != nodeFacts_[outcome.node].term ||
        nodeFacts_[before].role != nodeFacts_[outcome.node].role)
        std::erase_if(state.messages, [&](std::uint32_t message) { return hasExpired(message, state); });
    const std::size_t kept = state.messages.size();
    for (std::uint32_t i = outcome.firstSent; i < outcome.endSent; ++i) {
        if (!hasExpired(sent_[i], state))
            state.messages.push_back(sent_[i]);
    }
    if (outcome.isGoal || (world_->watched != 0 && breaksPromise(number, before, place, state)))
        return Arrival::goal;
    const bool isIdle = outcome.node == before && state.messages.size() == kept && outcome.clients == 0;
    return isIdle ? Arrival::refused : Arrival::ordinary;
}

bool Model::hasExpired(std::uint32_t message, const State& state) const {
    const MessageFacts& facts = messageFacts(message);
    if (facts.expiry == Expiry::never)
        return false;
    const NodeFacts& receiver = nodeFacts_[state.nodes[facts.to]];
    if (receiver.term != facts.term)
        return receiver.term > facts.term;
    return facts.expiry == Expiry::ownTerm ||
           (facts.expiry == Expiry::unlessCandidate && receiver.role != Role::candidate) ||
           (facts.expiry == Expiry::asFollower && receiver.role <= Role::preCandidate);
}

} // namespace raft::explore
