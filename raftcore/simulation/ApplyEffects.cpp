// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/EventContext.h"

#include <algorithm>

// Carries out a server's effects after an input: writing, sending, setting timers, applying.

namespace raft {

/// Carries out the pending `effects_` in the order that safety requires: disk, then network, then timers.
void Cluster::settle(Host& host, EventContext& context) {
    write(host, context);
    noteReasons(context);
    context.changed |= effects_.changed;
    orderTimers(host, context.record.index);
    if (!effects_.reads.empty())
        endReads(host, context);
    const ServerState& state = host.server.state();
    noteCommitted(state.persistent.log, state.commitIndex);
    if ((effects_.changed & change::kSnapshot) != 0)
        compactCommitted();
    if (state.lastApplied < host.server.endToApply() && !host.apply.isSet())
        host.apply = dueIn(0, context.record.index);
    if (state.role != Role::leader && !host.waiting.empty())
        giveUpWaiting(host, context);
    effects_.clear();
}

/// Leaders 4: a commitIndex rises beyond what the cluster has committed only where a leader has counted a majority;
/// all other servers learn from leaders.
void Cluster::noteCommitted(const Log& log, Index commitIndex) {
    if (commitIndex <= committed_.lastIndex())
        return;
    if (log.baseIndex() > committed_.lastIndex())
        committed_.startAfter(log.baseIndex(), log.baseTerm(), log.hashUpTo(log.baseIndex()));
    for (Index index = committed_.lastIndex() + 1; index <= std::min(commitIndex, log.lastIndex()); ++index)
        committed_.append(log.at(index));
}

/// Drops the committed entries that every server has compacted, so that memory does not grow with the run.
void Cluster::compactCommitted() {
    Index held = committed_.lastIndex();
    for (const Host& each : hosts_)
        held = std::min(held, each.server.state().persistent.log.baseIndex());
    if (held > committed_.baseIndex())
        committed_.discardUpTo(held);
}

/// The entries of a server's log before an event that are not in its log after it. A snapshot covers committed entries,
/// which are not lost.
std::vector<LostEntry> Cluster::lostEntries(const Log& before, const ServerState& after) const {
    const Log& log = after.persistent.log;
    const auto isLost = [&](Index index) {
        const Log& kept = index <= log.baseIndex() ? committed_ : log;
        return index > log.lastIndex() || (kept.has(index) && kept.termAt(index) != before.termAt(index));
    };
    std::vector<LostEntry> lost;
    // Logs that agree at one index agree up to there (Log Matching), so the lost entries are a suffix.
    for (Index index = before.lastIndex(); index > before.baseIndex() && isLost(index); --index)
        lost.push_back({after.id, index, before.at(index), requestOf(before.at(index))});
    std::reverse(lost.begin(), lost.end());
    return lost;
}

/// The request that brought an entry's command; 0 if no client asked for it.
std::uint64_t Cluster::requestOf(const Entry& entry) const {
    const Command* command = entry.command();
    if (!command || command->kind == CommandKind::unnamed)
        return 0;
    for (std::size_t number = requests_.size(); number > 0; --number) {
        if (requests_[number - 1].command.get() == command)
            return number;
    }
    return 0;
}

/// Persistent state first (Figure 2): a message leaves only when everything written before it is durable.
void Cluster::write(Host& host, EventContext& context) {
    if (!host.disk) {
        // Every write is durable at once, and can cause another one (a new leader's no-op entry).
        while (!host.server.state().pendingWrites.empty())
            host.server.persisted(host.server.state().writesIssued, effects_);
    } else if ((effects_.changed & change::kPersistent) != 0) {
        beginWrite(host, context);
    }
    if (!host.writes.empty())
        noteSentAhead(host);
    for (Message& message : effects_.messages) {
        if (host.writes.empty() || host.server.sendsAhead(message)) {
            if (!host.writes.empty() && message.kind() == MessageKind::appendEntriesReply)
                effects_.reasons.add(Reason::ruleLeftOut, {static_cast<std::uint64_t>(Defect::answerBeforeWriting)});
            send(std::move(message), context.record.index, context);
        } else {
            host.held.push_back({host.writes.back().number, std::move(message), context.record.index});
        }
    }
}

void Cluster::beginWrite(Host& host, const EventContext& context) {
    const ServerState& state = host.server.state();
    const Options& options = host.server.options();
    const bool gathers = options.batching != 0 && !options.asyncWrites && !host.writes.empty();
    if (gathers) {
        // Writes issued while the disk is busy share the next write, which starts when this one ends.
        effects_.reasons.add(Reason::writeGathered);
        if (host.writes.back().due.isSet())
            host.writes.push_back({});
        host.writes.back().number = state.writesIssued;
        host.writes.back().content = state.persistent;
        return;
    }
    // A disk writes in the order of the requests: a write never ends before an earlier one.
    Due due = writeDue(host, context.record.index);
    if (!host.writes.empty())
        due.time = std::max(due.time, host.writes.back().due.time);
    host.writes.push_back({state.writesIssued, state.persistent, due});
}

Due Cluster::writeDue(const Host& host, EventIndex cause) {
    Time slowness = generator_.between(timing_.diskWrite.low, timing_.diskWrite.high);
    if (host.diskState == DiskState::slow)
        slowness += generator_.between(host.slowDisk.low, host.slowDisk.high);
    return dueIn(slowness, cause);
}

/// A leader can send entries while its own disk is still writing them (option asyncWrites).
void Cluster::noteSentAhead(const Host& host) {
    const Index durable = host.server.state().durableIndex;
    Index last = 0;
    for (const Message& message : effects_.messages) {
        const auto* request = std::get_if<AppendEntries>(&message.body);
        if (request && host.server.sendsAhead(message))
            last = std::max(last, request->prevLogIndex + request->entries.size());
    }
    if (last > durable)
        effects_.reasons.add(Reason::sentAhead, {durable + 1, last});
}

void Cluster::endWrite(Host& host, EventContext& context) {
    RAFT_ASSERT(host.disk && !host.writes.empty());
    const DiskWrite ended = std::move(host.writes.front());
    host.writes.erase(host.writes.begin());
    host.disk = ended.content;
    if (!host.writes.empty() && !host.writes.front().due.isSet())
        host.writes.front().due = writeDue(host, context.record.index);
    effects_.reasons.add(Reason::stateWritten,
                         {ended.content.currentTerm, ended.content.log.lastIndex(), ended.content.votedFor});
    const auto firstLater = std::find_if(host.held.begin(), host.held.end(),
                                         [&](const HeldMessage& held) { return held.write > ended.number; });
    for (auto held = host.held.begin(); held != firstLater; ++held)
        send(std::move(held->message), context.record.index, context);
    host.held.erase(host.held.begin(), firstLater);
    awake(host).persisted(ended.number, effects_);
    adjustDisk(host);
}

bool Cluster::writesTakeTime(const Host& host) const {
    return timing_.diskWrite.high > 0 || host.diskState == DiskState::slow;
}

/// While writes take time, the host stores the disk's content separately from the server's state.
void Cluster::adjustDisk(Host& host) {
    if (writesTakeTime(host) && !host.disk)
        host.disk = host.durable();
    if (!writesTakeTime(host) && host.writes.empty() && !host.stopped)
        host.disk.reset();
}

void Cluster::orderTimers(Host& host, EventIndex cause) {
    if (effects_.electionTimer == TimerOrder::restart)
        startElectionTimer(host, cause);
    if (effects_.electionTimer == TimerOrder::stop)
        host.electionTimer = {};
    if (effects_.heartbeatTimer == TimerOrder::restart)
        startHeartbeatTimer(host, cause);
    if (effects_.heartbeatTimer == TimerOrder::stop)
        host.heartbeatTimer = {};
    orderLimit(host, host.quorumLimit, effects_.quorumLimit, cause);
    orderLimit(host, host.transferLimit, effects_.transferLimit, cause);
    orderLimit(host, host.catchUpLimit, effects_.catchUpLimit, cause);
}

/// Time limits follow the server's clock, even when the timers are manual.
void Cluster::orderLimit(const Host& host, Due& limit, const LimitOrder& order, EventIndex cause) {
    if (order.order == TimerOrder::restart && !host.isGuest())
        limit = dueIn(host.clock.lasting(std::max<Time>(0, order.time - host.clock.at(now_))), cause);
    if (order.order == TimerOrder::stop)
        limit = {};
}

/// §5.2: each timeout is drawn anew, uniformly from the range. Learners do not campaign and have no timer.
void Cluster::startElectionTimer(Host& host, EventIndex cause) {
    host.electionTimer = {};
    if (host.isGuest() || timing_.electionTimers == TimerMode::manual || !host.server.mayCampaign())
        return;
    const Time timeout = generator_.between(timing_.electionTimeout.low, timing_.electionTimeout.high);
    setElectionTimer(host, timeout, cause);
}

void Cluster::setElectionTimer(Host& host, Time timeout, EventIndex cause) {
    host.electionStarted = now_;
    host.electionTimer = dueIn(host.clock.lasting(timeout), cause);
}

void Cluster::startHeartbeatTimer(Host& host, EventIndex cause) {
    host.heartbeatTimer = host.isGuest() || timing_.heartbeats == TimerMode::manual
                              ? Due{}
                              : dueIn(host.clock.lasting(timing_.heartbeat), cause);
}

void Cluster::send(Message&& message, EventIndex cause, EventContext& context, std::uint32_t token) {
    if (context.isObserved && !message.isClients())
        return;
    context.sentNews = context.sentNews || message.isNews();
    const LinkTiming& link = linkTiming(message.from, message.to);
    InFlight flight;
    flight.id = ++messageIds_;
    flight.sent = flight.since = now_;
    flight.cause = cause;
    flight.token = token;
    flight.due = now_ + generator_.between(link.latency.low, link.latency.high);
    flight.sequence = ++sequence_;
    flight.fate = lossOnLink(message);
    if (flight.fate != LossReason::none) {
        flight.due = now_;
        flight.end = 0;
    } else if (generator_.chance(link.loss)) {
        flight.fate = LossReason::chance;
        flight.end = static_cast<std::uint32_t>(generator_.between(kCertain / 5, kCertain / 5 * 4));
        flight.due = now_ + (flight.due - now_) * flight.end / kCertain;
    }
    flight.message = Shared<Message>(std::move(message));
    std::optional<InFlight> copy;
    if (flight.fate == LossReason::none && generator_.chance(link.duplication)) {
        copy = flight;
        copy->id = ++messageIds_;
        copy->sequence = ++sequence_;
        copy->due = now_ + generator_.between(link.latency.low, link.latency.high);
    }
    launch(std::move(flight), context);
    if (copy)
        launch(std::move(*copy), context);
}

/// Why the link would lose the message now; `none` when it would let it pass.
LossReason Cluster::lossOnLink(const Message& message) const {
    // Clients can reach every server, but their messages can be blocked.
    if (!message.isClients() && network_->isCut(message.from, message.to))
        return LossReason::cut;
    const bool blocked = network_->isBlocked(message.kind(), message.from, message.to);
    return blocked ? LossReason::blocked : LossReason::none;
}

void Cluster::lose(const InFlight& message, LossReason reason, EventContext& context) {
    context.record.marks |= mark::kLoss;
    if (isClientParty(message.message->to))
        context.record.client = static_cast<std::uint8_t>(clientAt(message.message->to));
    if (!context.detail)
        return;
    context.detail->message = message;
    context.detail->loss = reason;
}

void Cluster::deliver(Host& host, const InFlight& message, EventContext& context) {
    context.report(message);
    if (message.message->isClients())
        return takeRequest(host, *message.message, context);
    awake(host).receive(*message.message, effects_);
    settle(host, context);
}

/// All servers 1: applies everything committed and not yet applied, in order, each entry once.
void Cluster::applyCommitted(Host& host, EventContext& context) {
    host.apply = {};
    const ServerState& state = host.server.state();
    const Log& log = state.persistent.log;
    // §7: entries that were discarded before this server applied them are in the snapshot that replaced them.
    const Index covered = state.persistent.snapshotIndex();
    if (state.lastApplied < covered)
        host.store = Store::fromBytes(state.persistent.snapshot->data);
    const Index last = host.server.endToApply();
    for (Index index = std::max(state.lastApplied, covered) + 1; index <= last; ++index) {
        const Entry& entry = log.at(index);
        const bool isKnown = entry.command() && host.store.knows(*entry.command());
        const Result result = entry.command() ? host.store.apply(*entry.command(), index) : Result{};
        if (isKnown) {
            const std::uint64_t isKept = result.kind == ResultKind::expired ? 0 : 1;
            effects_.reasons.add(Reason::commandKnown,
                                 {index, entry.command()->session, entry.command()->serial, isKept});
        }
        answerApplied(host, index, result, context);
    }
    awake(host).applied(effects_);
    beginReads(host);
    if (host.server.wantsSnapshot())
        host.server.takeSnapshot(host.store.toBytes(), effects_);
}

} // namespace raft
