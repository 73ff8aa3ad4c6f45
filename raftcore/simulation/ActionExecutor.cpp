// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/EventContext.h"
#include "raftcore/simulation/Reseeding.h"
#include "raftcore/simulation/actions/Actions.h"

#include <algorithm>

// What each action does to a cluster. Every action was checked before.

namespace raft {

/// Carries out one action, as part of its event.
class ActionExecutor {
public:
    ActionExecutor(Cluster& cluster, Cluster::EventContext& context) : cluster_(cluster), context_(context) {}

    /// The server that the action concerns; 0 when it concerns none, or several.
    static ServerId serverOf(const Cluster& cluster, const Action& action) {
        if (isChangeOfMembers(action) || action.is<action::LeaveJoint, action::Transfer>())
            return cluster.leader();
        return visit(
            [&cluster](const auto& each) -> ServerId {
                using Kind = std::decay_t<decltype(each)>;
                if constexpr (std::is_same_v<Kind, action::Observe>)
                    return each.what->action && each.server == 0 ? serverOf(cluster, *each.what->action) : each.server;
                else if constexpr (
                    requires { each.command; } || requires { each.mode; })
                    return each.server == 0 ? cluster.leader() : each.server;
                else if constexpr (requires { each.server; })
                    return each.server;
                else if constexpr (requires { each.choice; })
                    return receiverOf(cluster, each.choice);
                else
                    return 0;
            },
            action);
    }

    static void reseed(Cluster& cluster, std::uint64_t seed) { cluster.generator_ = Generator(seed); }

    void operator()(const action::Stop& stop) {
        context_.record.marks |= mark::kStop;
        Host& host = cluster_.host(stop.server);
        host.stopped = true;
        cluster_.giveUpWaiting(host, context_);
        cluster_.giveUpReads(host, context_);
        host.reads.clear();
        if (stop.lostEntries > 0 || stop.lostVote)
            loseWrites(host, stop);
        if (PersistentState left = host.durable(); host.server.loseInCrash(left, cluster_.effects_)) {
            if (left.log.lastIndex() < host.durable().log.lastIndex())
                context_.record.marks |= mark::kDeleted;
            host.disk = std::move(left);
        }
        // Only the disk survives a crash.
        loadFromDisk(host);
        host.store = {};
        host.paused = false;
        host.electionTimer = host.heartbeatTimer = host.quorumLimit = host.transferLimit = {};
        host.catchUpLimit = host.apply = {};
        host.writes.clear();
        host.held.clear();
        for (InFlight& message : host.inbox) {
            message.fate = LossReason::stopped;
            bringBack(std::move(message));
        }
        host.inbox.clear();
    }

    void operator()(const action::Restart& restart) {
        context_.record.marks |= mark::kStart;
        Host& host = cluster_.host(restart.server);
        loadFromDisk(host);
        // §7: the state machine starts from the snapshot; later entries are applied once they are committed again.
        if (host.durable().snapshot)
            host.store = Store::fromBytes(host.durable().snapshot->data);
        host.stopped = false;
        cluster_.awake(host).restarted();
        cluster_.startElectionTimer(host, context_.record.index);
        const PersistentState& now = host.server.state().persistent;
        cluster_.effects_.reasons.add(Reason::restarted,
                                      {now.currentTerm, now.log.lastIndex(), now.snapshotIndex(), now.votedFor});
        cluster_.settle(host, context_);
    }

    void operator()(const action::Pause& pause) {
        context_.record.marks |= mark::kStop;
        cluster_.host(pause.server).paused = true;
    }

    void operator()(const action::Resume& resume) {
        context_.record.marks |= mark::kStart;
        Host& host = cluster_.host(resume.server);
        host.paused = false;
        for (InFlight& message : host.inbox)
            bringBack(std::move(message));
        host.inbox.clear();
    }

    void operator()(const action::Timeout& timeout) { give(timeout.server, &Server::electionTimeout); }

    void operator()(const action::Heartbeat& heartbeat) { give(heartbeat.server, &Server::heartbeatTimeout); }

    void operator()(const action::Submit& submit) {
        const ServerId server = submit.server == 0 ? cluster_.leader() : submit.server;
        cluster_.submit(&cluster_.host(server), Shared<Command>(submit.command), context_);
    }

    void operator()(const action::Cut& cut) {
        context_.record.marks |= mark::kCut;
        cluster_.network_.own().cut(cut.from, cut.to);
        if (!cut.oneWay)
            cluster_.network_.own().cut(cut.to, cut.from);
    }

    void operator()(const action::Heal& heal) {
        context_.record.marks |= mark::kHeal;
        cluster_.network_.own().heal(heal.from, heal.to);
        if (!heal.oneWay)
            cluster_.network_.own().heal(heal.to, heal.from);
    }

    void operator()(const action::Partition& partition) {
        context_.record.marks |= mark::kCut;
        cluster_.network_.own().partition(partition.groups, cluster_.servers());
    }

    void operator()(const action::HealAll&) {
        context_.record.marks |= mark::kHeal;
        cluster_.network_.own().healAll();
    }

    void operator()(const action::Block& block) {
        context_.record.marks |= mark::kCut;
        cluster_.network_.own().block(block.blockade);
    }

    void operator()(const action::Unblock& unblock) {
        context_.record.marks |= mark::kHeal;
        cluster_.network_.own().unblock(unblock.blockade, cluster_.configuration_->behaviour);
    }

    void operator()(const action::Drop& drop) { cluster_.lose(take(drop.choice), LossReason::dropped, context_); }

    void operator()(const action::Delay& delay) {
        InFlight message = take(delay.choice);
        // The message continues from where it is now, at a new speed; it does not jump.
        message.part = message.partAt(cluster_.now_);
        message.since = cluster_.now_;
        message.due = std::max(message.due, cluster_.now_) + delay.by;
        context_.report(message);
        bringBack(std::move(message));
    }

    void operator()(const action::Duplicate& duplicate) {
        const InFlight& original = *cluster_.findMessage(*cluster_.choose(duplicate.choice));
        InFlight copy = original;
        const TimeRange latency = cluster_.linkTiming(copy.message->from, copy.message->to).latency;
        copy.id = ++cluster_.messageIds_;
        copy.sequence = ++cluster_.sequence_;
        copy.part = copy.partAt(cluster_.now_);
        copy.since = cluster_.now_;
        copy.due = cluster_.now_ + cluster_.generator_.between(latency.low, latency.high);
        copy.end = kCertain;
        copy.fate = LossReason::none;
        copy.arrived = false;
        copy.cause = context_.record.index;
        // Nothing happens at the receiver yet, and the copy only carries what the sender knew when it sent the
        // original.
        context_.record.cause = original.cause;
        context_.record.server = 0;
        context_.report(original);
        cluster_.launch(std::move(copy), context_);
    }

    void operator()(const action::Deliver& deliver) {
        const InFlight message = take(deliver.choice);
        context_.record.cause = message.cause;
        if (isClientParty(message.message->to))
            return cluster_.deliverToClient(message, context_);
        cluster_.deliver(cluster_.host(message.message->to), message, context_);
    }

    void operator()(const action::SetTiming& set) {
        Timing& timing = cluster_.timing_;
        const Timing before = timing;
        timing = set.appliedTo(before);
        if (set.from != 0) {
            timing.link = before.link;
            const LinkTiming own = set.appliedTo(cluster_.linkTiming(set.from, set.to));
            cluster_.network_.own().setOwnTiming(set.from, set.to, own);
        }
        for (Host& host : cluster_.hosts_) {
            if (set.electionTimeout)
                host.server.endLease();
            if (set.diskWrite)
                cluster_.adjustDisk(host);
        }
        if (timing.electionTimers != before.electionTimers)
            restartElectionTimers();
        if (timing.heartbeats != before.heartbeats)
            restartHeartbeatTimers();
    }

    void operator()(const action::SetWeather& set) { cluster_.weather_ = set.weather; }

    void operator()(const action::SetLoad& set) { cluster_.changeLoad(set.load, context_.record.index); }

    void operator()(const action::SetDefects& set) {
        if (set.server == 0)
            cluster_.defects_ = set.defects;
        for (Host& host : cluster_.hosts_) {
            if (set.server != 0 && set.server != host.id())
                continue;
            host.ownDefects = set.defects == cluster_.defects_ ? std::nullopt : std::optional(set.defects);
            host.server.setDefects(set.defects);
        }
    }

    void operator()(const action::SetPriority& set) {
        cluster_.priorities_ = withPriority(set.server, set.priority);
        for (Host& host : cluster_.hosts_)
            host.server.setPriorities(cluster_.priorities_);
    }

    void operator()(const action::SetOptions& set) {
        if (set.server == 0)
            cluster_.options_ = set.appliedTo(cluster_.options_);
        for (Host& host : cluster_.hosts_) {
            if (set.server != 0 && set.server != host.id())
                continue;
            Options own = set.appliedTo(host.server.options());
            host.ownOptions = own == cluster_.options_ ? Boxed<Options>() : Boxed<Options>(own);
            cluster_.awake(host).setOptions(own, cluster_.effects_);
            cluster_.settle(host, context_);
        }
    }

    void operator()(const action::Send& send) {
        Message message = send.message;
        completeMessage(message);
        cluster_.send(std::move(message), context_.record.index, context_);
    }

    void operator()(const action::Transfer& transfer) {
        give(cluster_.leader(), &Server::transferLeadership, transfer.to);
    }

    void operator()(const action::TakeSnapshot& take) {
        give(take.server, &Server::takeSnapshot, cluster_.host(take.server).store.toBytes());
    }

    void operator()(const action::ChangeConfiguration& change) {
        Configuration target;
        for (const ServerId id : change.voters)
            target.voters.insert(id);
        for (const ServerId id : change.learners) {
            if (!target.voters.contains(id))
                target.learners.insert(id);
        }
        target.leavesOnRequest = change.leavesOnRequest;
        changeTo(target, change.joint);
    }

    void operator()(const action::LeaveJoint&) { give(cluster_.leader(), &Server::leaveJointConfiguration); }

    void operator()(const action::AddServer& add) {
        Configuration target = present();
        if (add.voting || target.voters.contains(add.server)) {
            target.learners.erase(add.server);
            target.voters.insert(add.server);
        } else {
            target.learners.insert(add.server);
        }
        changeTo(target, usesJointConsensus());
    }

    void operator()(const action::RemoveServer& remove) {
        Configuration target = present();
        target.voters.erase(remove.server);
        target.learners.erase(remove.server);
        changeTo(target, usesJointConsensus());
    }

    void operator()(const action::Promote& promote) { (*this)(action::AddServer{promote.server, true}); }

    void operator()(const action::Read& read) {
        const ServerId server = read.server == 0 ? cluster_.leader() : read.server;
        cluster_.read(cluster_.host(server), read, context_);
    }

    void operator()(const action::Clock& set) {
        Host& host = cluster_.host(set.server);
        const LocalClock before = host.clock;
        const bool stopsAtZero = cluster_.configuration_->behaviour < Behaviour::third;
        const Time jump = stopsAtZero ? std::max(set.jump, -before.at(cluster_.now_)) : set.jump;
        host.clock.set(cluster_.now_, set.speed.value_or(before.speed()), jump);
        for (Due* due :
             {&host.electionTimer, &host.heartbeatTimer, &host.quorumLimit, &host.transferLimit, &host.catchUpLimit}) {
            if (!due->isSet())
                continue;
            const Time left = before.at(due->time) - before.at(cluster_.now_) - set.jump;
            due->time = cluster_.now_ + host.clock.lasting(std::max<Time>(0, left));
        }
    }

    void operator()(const action::Disk& disk) {
        Host& host = cluster_.host(disk.server);
        if (disk.state == DiskState::lost)
            return loseDisk(host);
        host.diskState = disk.state;
        if (disk.state == DiskState::slow)
            host.slowDisk = disk.by.value_or(kSlowDisk);
        cluster_.adjustDisk(host);
        if (host.isActive()) {
            cluster_.awake(host);
            cluster_.settle(host, context_);
        }
    }

    void operator()(const action::Observe& observe) {
        const Observation& seen = *observe.what;
        Host* host = observe.server == 0 ? nullptr : &cluster_.host(observe.server);
        ++cluster_.observations_;
        context_.isObserved = true;
        const bool isRunning = host && !host->stopped;
        if (seen.action && !(seen.live && isRunning && isInput(*seen.action))) {
            visit(*this, *seen.action);
            if (seen.live && host && !isRunning && !host->stopped)
                cluster_.adoptReported(*host, seen, context_);
        } else if (seen.kind == EventKind::lose) {
            lose(seen.message);
        } else if (seen.client) {
            cluster_.hear(seen, context_);
        } else if (seen.command && (!host || host->paused)) {
            cluster_.submit(nullptr, Shared<Command>(*seen.command), context_);
        } else if (host) {
            cluster_.observe(*host, seen, context_);
        }
        if (seen.live) {
            cluster_.token_ = seen.live->token;
            context_.routine = context_.routine && seen.live->remark.empty();
            if (context_.detail)
                context_.detail->remark = seen.live->remark;
        }
        context_.isObserved = false;
        cluster_.launchReported(seen.sent, context_);
    }

    void operator()(const action::TakeOver& over) {
        for (Host& host : cluster_.hosts_) {
            if (host.isGuest() && (over.server == 0 || over.server == host.id()))
                cluster_.takeOver(host, context_);
        }
    }

    /// Only the process of a live server notices this.
    void operator()(const action::HoldGoroutine&) {}

    void operator()(const action::AlignTimers&) {
        const Time shortest = cluster_.timing_.electionTimeout.low;
        spreadElectionTimers({shortest, shortest});
    }

    void operator()(const action::SpreadTimers&) { spreadElectionTimers(cluster_.timing_.electionTimeout); }

private:
    /// True for an action whose effects a live server reports itself.
    static bool isInput(const Action& action) {
        return action.is<action::Timeout, action::Heartbeat, action::Submit, action::Read, action::Deliver,
                         action::TakeSnapshot, action::HoldGoroutine>();
    }

    /// Gives a server an input with these values, and carries out its effects.
    void give(ServerId server, const auto& input, const auto&... values) {
        Host& host = cluster_.host(server);
        (cluster_.awake(host).*input)(values..., cluster_.effects_);
        cluster_.settle(host, context_);
    }

    /// The leader's configuration in force, without the outgoing one.
    [[nodiscard]] Configuration present() const {
        Configuration now = cluster_.server(cluster_.leader()).configuration;
        now.outgoing = {};
        return now;
    }

    /// Single-server changes are preferred when both methods are on.
    [[nodiscard]] bool usesJointConsensus() const { return !cluster_.options_.singleServerChanges; }

    void changeTo(const Configuration& target, bool joint) {
        for (const ServerId id : target.members())
            cluster_.ensureHost(id);
        give(cluster_.leader(), &Server::changeConfiguration, target, joint);
    }

    /// A server cannot run without its disk, so it crashes. It comes back empty but with the same identity, which Raft
    /// does not allow: it may have voted, or acknowledged entries.
    void loseDisk(Host& host) {
        if (!host.stopped)
            (*this)(action::Stop{host.id()});
        host.diskState = DiskState::ok;
        host.disk = PersistentState{};
        loadFromDisk(host);
    }

    /// The disk had reported the writes as durable. The lost data may already have been counted by a leader, or
    /// promised to a candidate, so the server may break its promises (Figure 2, persistent state).
    void loseWrites(Host& host, const action::Stop& stop) {
        PersistentState left = host.durable();
        if (stop.lostEntries > 0) {
            const Index last = left.log.lastIndex() - stop.lostEntries;
            left.log.truncateFrom(last + 1);
            left.appliedConfiguration = std::min(left.appliedConfiguration, last);
            context_.record.marks |= mark::kDeleted;
        }
        if (stop.lostVote)
            left.votedFor = 0;
        host.disk = std::move(left);
    }

    /// Fills in what a made-up message needs to pass as the sender's: besides the paper's fields, a server names the
    /// configuration with which its peer joined, and a snapshot has contents.
    void completeMessage(Message& message) const {
        const ServerState& sender = cluster_.server(message.from);
        const ServerState& receiver = cluster_.server(message.to);
        if (auto* answer = std::get_if<AppendEntriesReply>(&message.body)) {
            const Progress* known = receiver.progressOf(message.from);
            answer->memberSince = known ? known->memberSince : 0;
        }
        if (auto* request = std::get_if<InstallSnapshot>(&message.body)) {
            const auto& own = sender.persistent.snapshot;
            const bool isOwn = own && own->lastIncludedIndex == request->lastIncludedIndex;
            const Log& log = sender.persistent.log;
            const Index last = request->lastIncludedIndex;
            const bool isCovered = last >= log.baseIndex() && last <= log.lastIndex();
            request->data = isOwn ? own->data : cluster_.findHost(message.from)->store.toBytes();
            request->configuration = Shared(isOwn ? own->configuration : sender.configuration);
            request->logHash = isCovered ? log.hashUpTo(last) : 0;
            request->offset = 0;
            request->done = true;
        }
    }

    static ServerId receiverOf(const Cluster& cluster, const action::MessageChoice& choice) {
        const auto id = cluster.choose(choice);
        return id ? serverAt(cluster.findMessage(*id)->message->to) : 0;
    }

    /// Replaces the server by one that knows only what is on the disk.
    void loadFromDisk(Host& host) const {
        const Options& options = host.ownOptions ? *host.ownOptions : cluster_.options_;
        host.server =
            Server(host.id(), host.durable(), *host.initial, options, host.server.defects(), cluster_.priorities_);
        if (!cluster_.writesTakeTime(host))
            host.disk.reset();
    }

    /// The cluster's priorities, with one server's changed. They are sorted by server, so the order in which they were
    /// set does not matter.
    [[nodiscard]] Shared<Priorities> withPriority(ServerId server, std::uint32_t priority) const {
        Priorities changed;
        for (const Host& host : cluster_.hosts_) {
            const std::uint32_t each = host.id() == server ? priority : host.server.priority();
            if (each > 0)
                changed.known.emplace_back(host.id(), each);
        }
        return changed.known.empty() ? Shared<Priorities>() : Shared<Priorities>(std::move(changed));
    }

    InFlight take(const action::MessageChoice& choice) {
        return cluster_.takeMessage(*cluster_.findMessage(*cluster_.choose(choice)), context_);
    }

    /// Drops a message that was reported as lost.
    void lose(std::uint64_t id) {
        const InFlight message = cluster_.takeMessage(*cluster_.findMessage(id), context_);
        const LossReason reason = cluster_.lossOf(message);
        context_.routine = message.message->isRoutine();
        context_.record.cause = message.cause;
        context_.record.server = serverAt(message.message->to);
        cluster_.lose(message, reason == LossReason::none ? LossReason::chance : reason, context_);
    }

    /// Puts a message back in flight; it keeps its place in the order.
    void bringBack(InFlight message) {
        cluster_.inFlight_.push_back(std::move(message));
        cluster_.restoreHeap();
    }

    void restartElectionTimers() {
        for (Host& host : cluster_.hosts_) {
            host.electionTimer = {};
            if (!host.stopped && host.server.state().role != Role::leader)
                cluster_.startElectionTimer(host, context_.record.index);
        }
    }

    void restartHeartbeatTimers() {
        for (Host& host : cluster_.hosts_) {
            host.heartbeatTimer = {};
            if (!host.stopped && host.server.state().role == Role::leader)
                cluster_.startHeartbeatTimer(host, context_.record.index);
        }
    }

    void spreadElectionTimers(TimeRange range) {
        const auto isRunning = [](const Host& host) { return host.electionTimer.isSet(); };
        const Time steps =
            std::max<Time>(std::count_if(cluster_.hosts_.begin(), cluster_.hosts_.end(), isRunning), 2) - 1;
        Time position = 0;
        for (Host& host : cluster_.hosts_) {
            if (isRunning(host))
                cluster_.setElectionTimer(host, range.low + (range.high - range.low) * position++ / steps,
                                          context_.record.index);
        }
    }

    Cluster& cluster_;
    Cluster::EventContext& context_;
};

Ignorable<EventRecord> Cluster::act(const Action& action, Event* detail, Extent extent) {
    if (auto possible = check(action); !possible)
        return std::unexpected(possible.error());
    EventContext context(detail, extent);
    const auto* observe = action.as<action::Observe>();
    const Observation* seen = observe ? observe->what.get() : nullptr;
    begin(seen ? seen->kind : EventKind::action, {kNever, 0, seen ? seen->cause : kNoEvent},
          ActionExecutor::serverOf(*this, action), context);
    if (!seen || seen->action) {
        context.record.marks |= mark::kAction;
        if (context.detail)
            context.detail->action = seen ? *seen->action : action;
    }
    visit(ActionExecutor(*this, context), action);
    return finish(context);
}

Cluster reseeded(Cluster cluster, std::uint64_t seed) {
    ActionExecutor::reseed(cluster, seed);
    return cluster;
}

} // namespace raft
