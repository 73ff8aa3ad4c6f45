// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/Cluster.h"

#include "raftcore/simulation/EventContext.h"
#include "raftcore/simulation/StartingDisks.h"
#include "raftcore/simulation/actions/ClientActions.h"

#include <algorithm>
#include <tuple>

// Finds the next thing due in a cluster, and runs each event from start to finish.

namespace raft {

namespace {

/// Orders a heap so that the earliest is on top.
struct DueLater {
    bool operator()(const InFlight& a, const InFlight& b) const {
        return a.due != b.due ? a.due > b.due : a.sequence > b.sequence;
    }
};

/// The marks that a reason adds to its event, as bits of `mark`.
std::uint16_t marksOf(const Because& because) {
    switch (because.reason) {
    case Reason::roleReported:
        return static_cast<Role>(because.values[of::NewRole::role]) == Role::leader      ? mark::kLeader
               : static_cast<Role>(because.values[of::NewRole::role]) == Role::candidate ? mark::kElection
                                                                                         : 0;
    case Reason::electionStarted:
    case Reason::electionRestarted:
    case Reason::electionAfterPreVote:
    case Reason::electionTransferred:
        return mark::kElection | mark::kTerm;
    case Reason::electionWon:
        return mark::kLeader;
    case Reason::leaderSteppedDown:
    case Reason::leaderRemoved:
    case Reason::leaderWithoutRoom:
    case Reason::quorumLost:
        return mark::kStepDown;
    case Reason::termAdopted:
    case Reason::termReported:
        return mark::kTerm;
    case Reason::commitAdvanced:
    case Reason::commitReported:
        return mark::kCommit;
    case Reason::entriesApplied:
    case Reason::appliedReported:
        return mark::kApply;
    case Reason::entriesDeleted:
    case Reason::deletionReported:
    case Reason::logDiscarded:
    case Reason::ownEntriesDropped:
        return mark::kDeleted;
    default:
        return 0;
    }
}

} // namespace

Cluster::Cluster(const Cluster& other) = default;
Cluster::Cluster(Cluster&& other) noexcept = default;
Cluster& Cluster::operator=(const Cluster& other) = default;
Cluster& Cluster::operator=(Cluster&& other) noexcept = default;
Cluster::~Cluster() = default;

Cluster::Cluster(ClusterConfiguration configuration)
    : configuration_(std::move(configuration))
    , generator_(configuration_->seed)
    , timing_(configuration_->timing)
    , options_(configuration_->options)
    , defects_(configuration_->defects)
    , weather_(configuration_->weather)
    , network_(Network()) {
    Priorities priorities;
    Configuration members;
    for (const StartingServer& start : configuration_->servers) {
        (start.voting ? members.voters : members.learners).insert(start.id);
        if (start.priority > 0)
            priorities.known.emplace_back(start.id, start.priority);
    }
    if (!priorities.known.empty())
        priorities_ = Shared<Priorities>(std::move(priorities));
    const bool slowDisks = timing_.diskWrite.high > 0;
    const Shared<Configuration> shared(members);
    std::vector<PersistentState> disks = startingDisks(*configuration_, members);
    for (const std::size_t place : byBeginningOfLog(configuration_->servers)) {
        const StartingServer& start = configuration_->servers[place];
        Host added;
        PersistentState disk = std::move(disks[place]);
        if (slowDisks)
            added.disk = disk;
        added.initial = shared;
        const Options own = start.options.appliedTo(options_);
        if (!(own == options_))
            added.ownOptions = own;
        added.ownDefects = start.defects;
        added.server = Server(start.id, std::move(disk), members, own, start.defects.value_or(defects_), priorities_);
        added.stopped = start.stopped;
        if (start.guest)
            added.knowledge = start.known ? Knowledge{true, part::kAll, 0} : Knowledge();
        if (!start.stopped)
            startCommitted(added, start.commitIndex);
        hosts_.push_back(std::move(added));
    }
    std::sort(hosts_.begin(), hosts_.end(), [](const Host& a, const Host& b) { return a.id() < b.id(); });
    for (Host& each : hosts_) {
        if (each.id() == configuration_->leader)
            startLeading(each);
        else if (!each.stopped)
            startElectionTimer(each, kNoEvent);
    }
    noteCommitted(server(configuration_->servers[configuration_->mostUpToDate()].id).persistent.log,
                  configuration_->committed);
    noteDueEverywhere();
    changeLoad(configuration_->load, kNoEvent);
}

/// The others hear of it with its first heartbeat.
void Cluster::startLeading(Host& host) {
    KnownState leading;
    leading.role = Role::leader;
    awake(host).adopt(leading, nullptr, effects_);
    host.server.startRunning(effects_);
    orderTimers(host, kNoEvent);
    effects_.clear();
}

/// A server can start with a commitIndex; it has then applied those entries.
void Cluster::startCommitted(Host& host, Index commitIndex) {
    const PersistentState& disk = host.server.state().persistent;
    const Index covered = disk.snapshotIndex();
    if (disk.snapshot)
        host.store = Store::fromBytes(disk.snapshot->data);
    for (Index index = covered + 1; index <= commitIndex; ++index) {
        if (const Command* command = disk.log.at(index).command())
            host.store.apply(*command, index);
    }
    host.server.startWith(std::max(commitIndex, covered));
    noteCommitted(host.server.state().persistent.log, host.server.state().commitIndex);
}

Time Cluster::nextEventTime() const {
    Time first = nextCommand_.time;
    for (const Client& client : clients_)
        first = std::min(first, client.timer.time);
    if (!inFlight_.empty())
        first = std::min(first, inFlight_.front().due);
    for (const Due& due : hostsDue_)
        first = std::min(first, due.time);
    return std::max(first, now_);
}

bool Cluster::isQuiet() const {
    const bool writing =
        std::any_of(hosts_.begin(), hosts_.end(), [](const Host& each) { return !each.writes.empty(); });
    return inFlight_.empty() && !writing && nextEventTime() > now_;
}

EventRecord Cluster::step(Event* detail, Extent extent) {
    Due first = nextCommand_;
    Host* firstHost = nullptr;
    Client* firstClient = nullptr;
    for (Client& client : clients_) {
        if (client.timer.before(first)) {
            first = client.timer;
            firstClient = &client;
        }
    }
    for (std::size_t i = 0; i < hostsDue_.size(); ++i) {
        if (hostsDue_[i].before(first)) {
            first = hostsDue_[i];
            firstHost = &hosts_[i];
            firstClient = nullptr;
        }
    }
    EventContext context(detail, extent);
    if (!inFlight_.empty() && Due{inFlight_.front().due, inFlight_.front().sequence, kNoEvent}.before(first)) {
        stepMessage(context);
    } else if (firstHost) {
        stepHost(*firstHost, first, context);
    } else if (firstClient) {
        stepClient(*firstClient, context);
    } else {
        RAFT_ASSERT(first.isSet());
        stepLoad(context);
    }
    return finish(context);
}

void Cluster::advanceTo(Time time) {
    RAFT_ASSERT(time >= now_ && time <= nextEventTime());
    now_ = time;
}

void Cluster::begin(EventKind kind, const Due& due, ServerId server, EventContext& context) {
    justEnded_.clear();
    // Both values are spelled out: some versions of Clang find `= {}` ambiguous when compiling for browsers.
    justDeleted_ = {0, 0};
    if (context.reportsChanges)
        context.before = hosts_;
    // Anything due while the server was paused is overdue when it wakes up.
    if (due.isSet())
        now_ = std::max(now_, due.time);
    context.record.index = events_;
    context.record.time = now_;
    context.record.kind = kind;
    context.record.cause = due.cause;
    context.record.server = server;
}

EventRecord Cluster::finish(EventContext& context) {
    ++events_;
    noteDue(context);
    const bool routine = context.routine && context.changed == 0 && !context.sentNews;
    if (!routine)
        context.record.marks |= mark::kInteresting;
    if (context.detail)
        context.detail->record = context.record;
    if (context.detail && context.reportsChanges) {
        context.detail->changes = changesBetween(context.before, hosts_, now_);
        if ((context.record.marks & mark::kDeleted) != 0) {
            const Host* own = findHost(context.record.server);
            const Host& before = context.before[static_cast<std::size_t>(own - hosts_.data())];
            context.detail->lost = lostEntries(before.server.state().persistent.log, own->server.state());
        }
    }
    return context.record;
}

/// Only an action can change what is due on hosts other than the event's own.
void Cluster::noteDue(const EventContext& context) {
    if (context.record.kind == EventKind::action)
        return noteDueEverywhere();
    if (context.record.server == 0)
        return;
    const Host* own = findHost(context.record.server);
    hostsDue_[static_cast<std::size_t>(own - hosts_.data())] = own->nextDue();
}

void Cluster::noteDueEverywhere() {
    hostsDue_.resize(hosts_.size());
    std::transform(hosts_.begin(), hosts_.end(), hostsDue_.begin(), [](const Host& each) { return each.nextDue(); });
}

void Cluster::stepHost(Host& host, const Due& due, EventContext& context) {
    for (const auto& [timer, kind, runOut] :
         {std::tuple(&host.electionTimer, EventKind::timeout, &Server::electionTimeout),
          std::tuple(&host.heartbeatTimer, EventKind::heartbeat, &Server::heartbeatTimeout),
          std::tuple(&host.quorumLimit, EventKind::limit, &Server::quorumTimeout),
          std::tuple(&host.transferLimit, EventKind::limit, &Server::transferTimeout),
          std::tuple(&host.catchUpLimit, EventKind::limit, &Server::catchUpTimeout)}) {
        if (!(*timer == due))
            continue;
        begin(kind, due, host.id(), context);
        *timer = {};
        context.routine = kind == EventKind::heartbeat;
        (awake(host).*runOut)(effects_);
        return settle(host, context);
    }
    if (due == host.apply) {
        begin(EventKind::apply, due, host.id(), context);
        applyCommitted(host, context);
    } else {
        begin(EventKind::persisted, due, host.id(), context);
        endWrite(host, context);
    }
    settle(host, context);
}

void Cluster::stepMessage(EventContext& context) {
    std::pop_heap(inFlight_.begin(), inFlight_.end(), DueLater());
    InFlight message = std::move(inFlight_.back());
    inFlight_.pop_back();
    const Due due{message.due, message.sequence, message.cause};
    const Message& content = *message.message;
    context.routine = content.isRoutine();
    const LossReason loss = lossOf(message);
    if (loss != LossReason::none) {
        begin(EventKind::lose, due, serverAt(content.to), context);
        return lose(message, loss, context);
    }
    if (isClientParty(content.to)) {
        begin(EventKind::deliver, due, 0, context);
        return deliverToClient(message, context);
    }
    Host& receiver = host(content.to);
    if (receiver.paused) {
        begin(EventKind::wait, due, content.to, context);
        message.arrived = true;
        context.report(message);
        receiver.inbox.push_back(std::move(message));
    } else {
        begin(EventKind::deliver, due, content.to, context);
        deliver(receiver, message, context);
    }
}

/// Schedules the load's next command. Its time follows from its number, so every second gets its exact number of
/// commands even when the interval is not a whole number of microseconds.
void Cluster::startLoad(EventIndex cause) {
    const std::uint64_t place = loadCount_ - loadBefore_ + 1;
    const Time due = loadSince_ + static_cast<Time>(place * 1'000'000 / load_.rate);
    nextCommand_ = dueIn(due - now_, cause);
}

LossReason Cluster::lossOf(const InFlight& message) const {
    const Message& content = *message.message;
    LossReason loss = message.fate;
    if (loss == LossReason::none && !message.arrived)
        loss = lossOnLink(content);
    if (loss == LossReason::none && !isClientParty(content.to) && findHost(content.to)->stopped)
        loss = LossReason::stopped;
    return loss;
}

const InFlight* Cluster::nextMessage() const {
    if (inFlight_.empty())
        return nullptr;
    const InFlight& front = inFlight_.front();
    const Due due{front.due, front.sequence, front.cause};
    const bool isClients =
        std::any_of(clients_.begin(), clients_.end(), [&due](const Client& each) { return each.timer.before(due); });
    const bool earlier =
        nextCommand_.before(due) || isClients ||
        std::any_of(hostsDue_.begin(), hostsDue_.end(), [&due](const Due& each) { return each.before(due); });
    return earlier ? nullptr : &front;
}

const InFlight* Cluster::nextDelivery() const {
    const InFlight* next = nextMessage();
    if (!next || lossOf(*next) != LossReason::none)
        return nullptr;
    return !isClientParty(next->message->to) && findHost(next->message->to)->paused ? nullptr : next;
}

void Cluster::stepLoad(EventContext& context) {
    begin(EventKind::client, nextCommand_, 0, context);
    Command command = nextCommand();
    startLoad(context.record.index);
    if (hasClients()) {
        effects_.reasons.add(Reason::clientEnqueues);
        noteReasons(context);
        effects_.clear();
        context.routine = true;
        return enqueue(Shared<Command>(std::move(command)), context.record.index);
    }
    const ServerId target = leader();
    context.record.server = target;
    Host* receiver = target == 0 || host(target).paused ? nullptr : &host(target);
    if (receiver && command.kind == CommandKind::get)
        return read(*receiver, {command.key, target, readModeNow()}, context);
    submit(receiver, Shared<Command>(std::move(command)), context);
}

/// The server of a host, with its local time set and ready to take an input.
Server& Cluster::awake(Host& host) {
    host.server.tick(host.clock.at(now_), timing_.electionTimeout.low, configuration_->behaviour);
    host.server.setDiskFull(host.diskState == DiskState::full, effects_);
    return host.server;
}

/// A new server has an empty disk, and belongs to no configuration until it learns of one.
void Cluster::ensureHost(ServerId id) {
    if (findHost(id))
        return;
    Host added;
    added.initial = Shared<Configuration>(Configuration());
    if (timing_.diskWrite.high > 0)
        added.disk = PersistentState();
    added.server = Server(id, {}, {}, options_, defects_, priorities_);
    const auto place = std::lower_bound(hosts_.begin(), hosts_.end(), id,
                                        [](const Host& each, ServerId wanted) { return each.id() < wanted; });
    hosts_.insert(place, std::move(added));
}

Cluster Cluster::withoutDefects() const {
    Cluster other = *this;
    other.defects_ = {};
    for (Host& each : other.hosts_) {
        each.ownDefects.reset();
        each.server.setDefects({});
    }
    return other;
}

void Cluster::takeDefects(const Cluster& other) {
    defects_ = other.defects_;
    for (Host& each : hosts_) {
        const Host* same = other.findHost(each.id());
        each.ownDefects = same ? same->ownDefects : std::nullopt;
        each.server.setDefects(each.ownDefects.value_or(defects_));
    }
}

const Host* Cluster::searchHost(ServerId id) const {
    const auto found = std::lower_bound(hosts_.begin(), hosts_.end(), id,
                                        [](const Host& each, ServerId wanted) { return each.id() < wanted; });
    return found != hosts_.end() && found->id() == id ? &*found : nullptr;
}

const ServerState& Cluster::server(ServerId id) const {
    const Host* found = findHost(id);
    RAFT_ASSERT(found);
    return found->server.state();
}

std::string Cluster::nameOf(ServerId id) const {
    if (isClientParty(id))
        return "C" + number(clientAt(id));
    for (const StartingServer& start : configuration_->servers) {
        if (start.id == id && !start.name.empty())
            return start.name;
    }
    return "S" + number(id);
}

ServerId Cluster::leader() const {
    ServerId found = 0;
    Term term = 0;
    for (const Host& each : hosts_) {
        const ServerState& state = each.server.state();
        if (each.stopped || state.role != Role::leader || (found != 0 && state.persistent.currentTerm <= term))
            continue;
        found = each.id();
        term = state.persistent.currentTerm;
    }
    return found;
}

bool Cluster::hasGuests() const {
    return std::any_of(hosts_.begin(), hosts_.end(), [](const Host& each) { return each.isGuest(); });
}

ServerSet Cluster::servers() const {
    ServerSet all;
    for (const Host& each : hosts_)
        all.insert(each.id());
    return all;
}

const LinkTiming& Cluster::linkTiming(ServerId from, ServerId to) const {
    const LinkTiming* own = network_->ownTiming(from, to);
    return own ? *own : timing_.link;
}

void Cluster::launch(InFlight&& message, EventContext& context) {
    if (context.detail)
        context.detail->sent.push_back(message);
    inFlight_.push_back(std::move(message));
    std::push_heap(inFlight_.begin(), inFlight_.end(), DueLater());
}

/// Takes one of `inFlight_` out, as the message that the event concerns.
InFlight Cluster::takeMessage(const InFlight& message, EventContext& context) {
    context.report(message);
    InFlight taken = message;
    inFlight_.erase(inFlight_.begin() + (&message - inFlight_.data()));
    restoreHeap();
    return taken;
}

void Cluster::restoreHeap() { std::make_heap(inFlight_.begin(), inFlight_.end(), DueLater()); }

void Cluster::noteReasons(EventContext& context) {
    for (const Because& because : effects_.reasons) {
        context.record.marks |= marksOf(because);
        if (because.reason == Reason::entriesDeleted || because.reason == Reason::deletionReported ||
            because.reason == Reason::ownEntriesDropped)
            justDeleted_ = {because.values[of::Deletion::first], because.values[of::Deletion::last]};
        if (context.detail)
            context.detail->reasons.add(because);
    }
}

bool Cluster::operator==(const Cluster& other) const {
    return configuration_ == other.configuration_ && now_ == other.now_ && events_ == other.events_ &&
           sequence_ == other.sequence_ && messageIds_ == other.messageIds_ && generator_ == other.generator_ &&
           timing_ == other.timing_ && options_ == other.options_ && defects_ == other.defects_ &&
           weather_ == other.weather_ && network_ == other.network_ && hosts_ == other.hosts_ &&
           inFlight_ == other.inFlight_ && committed_ == other.committed_ && requests_ == other.requests_ &&
           load_ == other.load_ && nextCommand_ == other.nextCommand_ && loadCount_ == other.loadCount_ &&
           loadSince_ == other.loadSince_ && loadBefore_ == other.loadBefore_ && clients_ == other.clients_;
}

std::uint64_t Cluster::hash() const {
    Hasher hasher;
    hasher.add(now_).add(events_).add(sequence_).add(messageIds_).add(generator_).add(network_).add(timing_);
    hasher.add(options_).add(defects_.bits()).add(priorities_).add(weather_).add(hosts_);
    // The order within the heap is not part of the cluster's state.
    std::uint64_t messages = 0;
    for (const InFlight& message : inFlight_)
        messages += message.hash();
    hasher.add(messages).add(requests_.size()).add(requestsHash_);
    hasher.add(load_).add(nextCommand_).add(loadCount_).add(loadSince_).add(loadBefore_).add(clients_);
    return hasher.value();
}

} // namespace raft
