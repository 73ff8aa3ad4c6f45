// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Model.h"

#include <algorithm>

// Numbers servers, messages and pasts, and computes each step of a server once.

namespace raft::explore {

/// Reads of the search are numbered from here, far above the requests of any run.
static constexpr std::uint64_t kFirstRead = std::uint64_t{1} << 40;

Model::Model(const World& world) : world_(&world), isOrdered_(world.limits[Allowance::losses] != kAny) {
    for (std::size_t place = 0; place < world.size(); ++place)
        start_.nodes.push_back(numberOf(Node(world, place)));
    std::vector<const InFlight*> flights;
    for (const InFlight& flight : world.start.inFlight()) {
        if (flight.fate == LossReason::none && world.canArrive(*flight.message))
            flights.push_back(&flight);
    }
    std::sort(flights.begin(), flights.end(), [](const InFlight* a, const InFlight* b) { return a->id < b->id; });
    for (const InFlight* flight : flights) {
        const std::uint32_t message = numberOf(Message(*flight->message));
        if (!hasExpired(message, start_))
            start_.messages.push_back(message);
    }
    start_.past = numberOf(SafetyHistory(world));
    start_.left = world.limits.most;
}

std::uint32_t Model::numberOf(Node&& node) {
    const Signature signature = node.signature();
    const std::uint64_t hash = Hasher().add(node.place()).add(signature.parts).value();
    if (const std::uint32_t known = nodeNumbers_.find(hash); known != NumberTable::kAbsent)
        return known;
    const auto number = static_cast<std::uint32_t>(nodes_.size());
    nodeNumbers_.insert(hash, number);
    const ServerState& state = node.state();
    nodeFacts_.push_back(
        {hash, state.persistent.currentTerm, state.role, signature.namesServers, isMarked(node), node.unwritten()});
    hasNames_ = hasNames_ || signature.namesServers;
    parts_.insert(parts_.end(), signature.parts.begin(), signature.parts.end());
    Prefixes prefixes(node.log());
    nodes_.push_back({std::move(node), std::move(prefixes)});
    return number;
}

static bool namesServers(const Message& message, const Configuration& usual) {
    if (const auto* install = std::get_if<InstallSnapshot>(&message.body))
        return *install->configuration != usual;
    const auto* append = std::get_if<AppendEntries>(&message.body);
    return append && std::any_of(append->entries.begin(), append->entries.end(),
                                 [](const Entry& entry) { return entry.configuration(); });
}

std::uint32_t Model::numberOf(Message&& message) {
    const std::uint64_t hash = message.hash();
    if (const std::uint32_t known = messageNumbers_.find(hash); known != NumberTable::kAbsent)
        return known;
    const auto number = static_cast<std::uint32_t>(messages_.size());
    messageNumbers_.insert(hash, number);
    Message anonymous = message;
    anonymous.from = anonymous.to = 0;
    const auto placeOf = [this](ServerId id) { return static_cast<std::uint8_t>(world_->placeOf(id)); };
    messageFacts_.push_back({anonymous.hash(), message.term, placeOf(message.isClients() ? message.to : message.from),
                             placeOf(message.to), message.kind(), expiryOf(message), message.isReply(),
                             message.isDenial(), namesServers(message, *world_->host(0).initial), isMarked(message)});
    hasNames_ = hasNames_ || messageFacts_.back().namesServers;
    messages_.emplace_back(std::move(message));
    return number;
}

std::uint32_t Model::numberOf(SafetyHistory&& past) {
    const std::uint64_t hash = past.hash();
    if (const std::uint32_t known = pastNumbers_.find(hash); known != NumberTable::kAbsent)
        return known;
    const auto number = static_cast<std::uint32_t>(pasts_.size());
    pastNumbers_.insert(hash, number);
    hasNames_ = hasNames_ || past.namesServers();
    pasts_.push_back({std::move(past), hash});
    return number;
}

std::uint32_t Model::numberOf(const Configuration& configuration) {
    const std::uint64_t hash = hashOf(configuration);
    if (const std::uint32_t known = configurationNumbers_.find(hash); known != NumberTable::kAbsent)
        return known;
    const auto number = static_cast<std::uint32_t>(configurations_.size());
    configurationNumbers_.insert(hash, number);
    configurations_.emplace_back(configuration);
    return number;
}

/// An old request never expires: its refusal can tell the sender of a newer term.
Model::Expiry Model::expiryOf(const Message& message) const {
    const Defects& defects = world_->defects;
    if (!world_->reductions.irrelevance || defects.has(Defect::forgetTerm) ||
        defects.has(Defect::writeVoteBeforeTerm) || isMarked(message))
        return Expiry::never;
    switch (message.kind()) {
    case MessageKind::requestVoteReply:
        return message.isDenial()                   ? Expiry::ownTerm
               : defects.has(Defect::countOldVotes) ? Expiry::never
                                                    : Expiry::unlessCandidate;
    case MessageKind::preVoteReply:
        return Expiry::ownTerm;
    case MessageKind::appendEntriesReply:
        return defects.has(Defect::countOldReplies) ? Expiry::never : Expiry::asFollower;
    case MessageKind::installSnapshotReply:
        return Expiry::asFollower;
    case MessageKind::readIndexReply:
    case MessageKind::timeoutNow:
        return Expiry::laterTerm;
    default:
        return Expiry::never;
    }
}

Step Model::stepOf(const State& state, const Move& move) const {
    const Node& own = node(state.nodes[move.place]);
    const Options& options = world_->start.options();
    Step step{move.kind, move.kind == StepKind::silence ? 0 : own.state().id};
    if (move.kind == StepKind::delivery) {
        step.message = messages_[move.argument];
        step.isDuplicated = (move.manner & Move::kDuplicated) != 0;
    } else if (move.kind == StepKind::command) {
        // Each command differs from all others, without a counter that would tell states apart.
        const std::string value = number(own.state().persistent.currentTerm) + "." + number(own.log().lastIndex() + 1);
        step.command = Shared(Command{CommandKind::set, world_->key, value, {}});
    } else if (move.kind == StepKind::read) {
        step.command = Shared(Command{CommandKind::get, world_->key, {}, {}});
        step.mode = static_cast<ReadMode>(move.argument);
        step.read = kFirstRead + pasts_[state.past].past.requests();
    } else if (move.kind == StepKind::change) {
        step.configuration = configurations_[move.argument];
        const ServerSet& before = own.state().configuration.voters;
        const ServerSet& after = step.configuration->voters;
        const bool isSingle = before.without(after).size() + after.without(before).size() <= 1;
        step.isJoint = options.jointConsensus && !(isSingle && options.singleServerChanges);
    } else if (move.kind == StepKind::transfer) {
        step.target = world_->host(move.argument).id();
    } else if (move.kind == StepKind::crash) {
        step.lostEntries = move.argument;
    }
    return step;
}

Plan Model::planOf(const std::vector<Move>& moves) {
    Plan plan;
    State state = start_;
    State next;
    for (const Move& move : moves) {
        plan.push_back(stepOf(state, move));
        const Arrival arrival = play(state, move, next);
        RAFT_ASSERT(arrival != Arrival::refused);
        std::swap(state, next);
    }
    return plan;
}

std::uint32_t Model::outcomeOf(const State& state, const Move& move) {
    // Reads need different numbers while they are in progress together.
    const std::uint64_t read = move.kind == StepKind::read ? pasts_[state.past].past.requests() : 0;
    const std::uint64_t input =
        (std::uint64_t{move.argument} + read * kReadModes) << 4 | static_cast<unsigned>(move.kind);
    const std::uint64_t key = std::uint64_t{state.nodes[move.place]} << 36 | input;
    if (const std::uint32_t known = outcomeNumbers_.find(key); known != NumberTable::kAbsent)
        return known;
    const auto number = static_cast<std::uint32_t>(outcomes_.size());
    outcomes_.push_back(compute(state, move));
    outcomeNumbers_.insert(key, number);
    return number;
}

Model::Outcome Model::compute(const State& state, const Move& move) {
    const Node& before = node(state.nodes[move.place]);
    Node after = before;
    const Step step = stepOf(state, move);
    Reaction reaction = after.take(step);
    Outcome outcome;
    outcome.isRefused = reaction.isRefused;
    if (outcome.isRefused)
        return outcome;
    judge(before, after, reaction, outcome);
    if (formula_)
        outcome.counts = formula_->countsOf(before.state(), after.state(), step.message.get());
    outcome.node = numberOf(std::move(after));
    outcome.firstSent = static_cast<std::uint32_t>(sent_.size());
    for (Message& message : reaction.sent) {
        if (world_->canArrive(message))
            sent_.push_back(numberOf(std::move(message)));
    }
    outcome.endSent = static_cast<std::uint32_t>(sent_.size());
    if (!reaction.clients.empty()) {
        clients_.push_back(std::move(reaction.clients));
        outcome.clients = static_cast<std::uint32_t>(clients_.size());
    }
    return outcome;
}

std::uint64_t Model::bytes() const {
    // What they own on the heap, as measured in clusters of three and five.
    const std::uint64_t node = sizeof(KnownNode) + sizeof(NodeFacts) + 512 + world_->size() * (sizeof(Progress) + 16);
    const std::uint64_t message = sizeof(Message) + sizeof(MessageFacts) + 128;
    const std::uint64_t past = sizeof(KnownPast) + 1024;
    return nodes_.size() * node + messages_.size() * message + pasts_.size() * past + clients_.size() * 256 +
           outcomes_.capacity() * sizeof(Outcome) + sent_.capacity() * sizeof(std::uint32_t) + nodeNumbers_.bytes() +
           messageNumbers_.bytes() + pastNumbers_.bytes() + outcomeNumbers_.bytes() + nextPasts_.bytes() +
           verdicts_.bytes();
}

} // namespace raft::explore
