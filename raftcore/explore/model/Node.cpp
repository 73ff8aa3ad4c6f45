// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Node.h"

#include <algorithm>

// Does for one server what Cluster does in ApplyEffects.cpp and Clients.cpp. ModelTest holds the two together.

namespace raft::explore {

static std::uint64_t operationAt(Index index, Term term) { return Hasher().add(index).add(term).value(); }

Node::Node(const World& world, std::size_t place)
    : world_(&world)
    , place_(place)
    , server_(world.host(place).server)
    , store_(world.host(place).store)
    , now_(world.host(place).clock.at(world.start.now())) {
    const Host& host = world.host(place);
    std::size_t next = 0;
    for (const Due& due : {host.quorumLimit, host.transferLimit, host.catchUpLimit})
        limits_[next++] = due.isSet() ? host.clock.at(due.time) : kNever;
    if ((world.watched & bitOf(Property::electionSafety)) == 0)
        return;
    for (const Host& other : world.start.hosts()) {
        const ServerState& witness = other.server.state();
        const Term term = witness.persistent.currentTerm;
        // A server that obeys an old leader names it as the leader of its own term.
        const bool isTrusted = other.id() == host.id() || !world.defects.has(Defect::obeyOldLeader);
        if (witness.leader == host.id() && isTrusted && !hasLed(term))
            led_.push_back(term);
    }
}

bool Node::hasLed(Term term) const { return std::find(led_.begin(), led_.end(), term) != led_.end(); }

void Node::tick() { server_.tick(now_, world_->electionTimeout(), world_->start.configuration().behaviour); }

/// Leases rely on timers that do not run out early, so a search must not force such a timeout.
bool Node::trustsLeader() const {
    const auto& heard = state().leaderHeardAt;
    return server_.options().leaseReads && ((heard && now_ - *heard < world_->electionTimeout()) ||
                                            (state().votesFrom != 0 && now_ < state().votesFrom));
}

Reaction Node::take(const Step& step) {
    Reaction reaction;
    Effects effects;
    const Time end = now_ + (step.kind == StepKind::silence ? world_->seats[place_].silence : 0);
    const auto limitsBefore = limits_;
    tick();
    begin(step, effects, reaction);
    if (reaction.isRefused)
        return reaction;
    for (bool isDue = true; isDue;) {
        settle(effects, reaction);
        isDue = state().lastApplied < server_.endToApply();
        if (isDue)
            apply(effects, reaction);
        else
            isDue = runOutLimit(end, effects);
    }
    // Whoever is heard after a transfer or a catch-up has begun keeps the quorum until after their limits.
    const bool hasNewLimit = limits_[1] != limitsBefore[1] || limits_[2] != limitsBefore[2];
    now_ = end + (hasNewLimit ? 1 : 0);
    return reaction;
}

void Node::begin(const Step& step, Effects& effects, Reaction& reaction) {
    const ServerState& own = state();
    switch (step.kind) {
    case StepKind::delivery:
        if (const auto* request = std::get_if<ClientRequest>(&step.message->body))
            return propose(request->command, false, effects, reaction);
        return server_.receive(*step.message, effects);
    case StepKind::timeout:
        reaction.isRefused = trustsLeader();
        return server_.electionTimeout(effects);
    case StepKind::heartbeat:
        return server_.heartbeatTimeout(effects);
    case StepKind::read:
        if (step.mode != ReadMode::log) {
            reaction.clients.push_back({step.read, step.command});
            server_.read(step.read, step.mode, effects);
            reaction.isRefused = !effects.reads.empty() && !effects.reads.back().ready;
            return;
        }
        [[fallthrough]];
    case StepKind::command:
        return propose(step.command, world_->hasClients, effects, reaction);
    case StepKind::change:
        reaction.isRefused = server_.refusalOf(*step.configuration, step.isJoint) != ChangeRefusal::none;
        return server_.changeConfiguration(*step.configuration, step.isJoint, effects);
    case StepKind::leaveJoint:
        return server_.leaveJointConfiguration(effects);
    case StepKind::snapshot:
        reaction.isRefused = own.diskFull || own.settledEnd() <= own.persistent.snapshotIndex();
        return reaction.isRefused ? void() : server_.takeSnapshot(store_.toBytes(), effects);
    case StepKind::transfer:
        reaction.isRefused = own.role != Role::leader || own.transferTarget != 0 || step.target == own.id ||
                             !own.configuration.isVoter(step.target);
        return reaction.isRefused ? void() : server_.transferLeadership(step.target, effects);
    case StepKind::crash:
        return restart(step.lostEntries, effects);
    case StepKind::silence:
        return;
    }
}

void Node::propose(const Shared<Command>& command, bool isWatched, Effects& effects, Reaction& reaction) {
    const Index index = server_.propose(command, effects);
    reaction.isRefused = index == 0;
    if (index == 0 || !isWatched)
        return;
    const Term term = state().persistent.currentTerm;
    reaction.clients.push_back({operationAt(index, term), command});
    if (!server_.answersAtOnce()) {
        waiting_.emplace_back(index, term);
        return;
    }
    Store future = store_;
    Result result;
    for (Index next = std::max(state().lastApplied, log().baseIndex()) + 1; next <= index; ++next) {
        if (const Command* each = log().at(next).command())
            result = future.apply(*each, next);
    }
    reaction.clients.push_back({operationAt(index, term), {}, result});
}

void Node::restart(std::uint32_t lostEntries, Effects& effects) {
    const Host& host = world_->host(place_);
    PersistentState disk = state().persistent;
    if (lostEntries > 0) {
        const Index last = disk.log.lastIndex() - lostEntries;
        disk.log.truncateFrom(last + 1);
        disk.appliedConfiguration = std::min(disk.appliedConfiguration, last);
    }
    server_.loseInCrash(disk, effects);
    store_ = disk.snapshot ? Store::fromBytes(disk.snapshot->data) : Store();
    server_ =
        Server(host.id(), std::move(disk), *host.initial, server_.options(), server_.defects(), world_->priorities);
    tick();
    server_.setDiskFull(host.diskState == DiskState::full, effects);
    server_.restarted();
    limits_.fill(kNever);
    unwritten_ = 0;
}

void Node::settle(Effects& effects, Reaction& reaction) {
    write(effects, reaction);
    std::size_t next = 0;
    for (const LimitOrder& order : {effects.quorumLimit, effects.transferLimit, effects.catchUpLimit}) {
        if (order.order != TimerOrder::keep)
            limits_[next] = order.order == TimerOrder::restart ? order.time : kNever;
        ++next;
    }
    for (const ReadEnd& end : effects.reads) {
        if (end.ready && world_->hasClients)
            reaction.clients.push_back({end.read, {}, store_.read(world_->key)});
    }
    const Term term = state().persistent.currentTerm;
    if (state().role != Role::leader)
        waiting_.clear();
    else if ((world_->watched & bitOf(Property::electionSafety)) != 0 && !hasLed(term))
        led_.push_back(term);
    effects.clear();
}

/// Every write ends at once, but a crash may still lose entries on which nothing relies. That matters only if a message
/// has gone ahead of them: otherwise the run is as good without the step that appended them.
void Node::write(Effects& effects, Reaction& reaction) {
    const Index written = state().durableIndex - std::min<Index>(unwritten_, state().durableIndex);
    while (!state().pendingWrites.empty())
        server_.persisted(state().writesIssued, effects);
    for (const Because& because : effects.reasons) {
        if (because.reason == Reason::entriesDeleted || because.reason == Reason::ownEntriesDropped)
            reaction.deleted = {because.values[of::Deletion::first], because.values[of::Deletion::last]};
    }
    bool isAwaited = !server_.options().asyncWrites && !server_.defects().has(Defect::answerBeforeWriting);
    for (Message& message : effects.messages) {
        isAwaited = isAwaited || !server_.sendsAhead(message);
        reaction.sent.push_back(std::move(message));
    }
    // A leader has counted its own copy of what it has committed, also one that has just removed itself.
    const bool hasCounted = state().role == Role::leader || (effects.changed & change::kRole) != 0;
    const Index safe = std::max({written, state().persistent.snapshotIndex(), hasCounted ? state().commitIndex : 0});
    unwritten_ = isAwaited || safe >= log().lastIndex() ? 0 : static_cast<std::uint32_t>(log().lastIndex() - safe);
}

void Node::apply(Effects& effects, Reaction& reaction) {
    const Index covered = state().persistent.snapshotIndex();
    if (state().lastApplied < covered)
        store_ = Store::fromBytes(state().persistent.snapshot->data);
    const Index last = server_.endToApply();
    for (Index index = std::max(state().lastApplied, covered) + 1; index <= last; ++index) {
        const Entry& entry = log().at(index);
        const Result result = entry.command() ? store_.apply(*entry.command(), index) : Result{};
        if (std::erase(waiting_, std::pair(index, entry.term)) > 0)
            reaction.clients.push_back({operationAt(index, entry.term), {}, result});
    }
    server_.applied(effects);
    if (server_.wantsSnapshot())
        server_.takeSnapshot(store_.toBytes(), effects);
}

/// False if no time limit runs out until `end`.
bool Node::runOutLimit(Time end, Effects& effects) {
    constexpr std::array kRunOut{&Server::quorumTimeout, &Server::transferTimeout, &Server::catchUpTimeout};
    const auto first = std::min_element(limits_.begin(), limits_.end());
    if (*first > end)
        return false;
    now_ = std::max(now_, std::exchange(*first, kNever));
    tick();
    (server_.*kRunOut[static_cast<std::size_t>(first - limits_.begin())])(effects);
    return true;
}

} // namespace raft::explore
