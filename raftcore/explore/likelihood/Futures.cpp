// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/likelihood/Futures.h"

#include "raftcore/explore/search/Repairs.h"
#include "raftcore/history/Faults.h"
#include "raftcore/simulation/Reseeding.h"
#include "raftcore/simulation/actions/Actions.h"

#include <algorithm>

// A future can rest after any event, so a piece of work is short however long a future takes.

namespace raft::explore {

Time horizonFor(const Cluster& cluster) {
    constexpr Time kRounds = 10;
    const Timing& timing = cluster.timing();
    const Time roundTrip = 2 * (timing.link.latency.high + timing.diskWrite.high);
    return kRounds * std::max({timing.electionTimeout.high, timing.heartbeat, roundTrip});
}

HeldEntry latestUncommitted(const Cluster& cluster) {
    const Log& committed = cluster.committed();
    HeldEntry latest;
    Term term = 0;
    for (const Host& host : cluster.hosts()) {
        const Log& log = host.server.state().persistent.log;
        const Index last = log.lastIndex();
        if (!log.has(last) || last <= committed.baseIndex())
            continue;
        if (committed.has(last) && committed.termAt(last) == log.lastTerm())
            continue;
        if (std::pair(log.lastTerm(), last) > std::pair(term, latest.index)) {
            latest = {host.id(), last};
            term = log.lastTerm();
        }
    }
    return latest;
}

std::optional<Time> Odds::commitWithin(std::size_t percent) const {
    const std::size_t rank = (done * percent + 99) / 100;
    return rank > 0 && rank <= commitTimes.size() ? std::optional(commitTimes[rank - 1]) : std::nullopt;
}

namespace {

/// Takes an action unless the cluster is already as the action would leave it, or has nothing to apply it to.
void assumeAction(Cluster& cluster, const Action& action) { [[maybe_unused]] const auto done = cluster.act(action); }

void assumeRepair(Cluster& cluster) {
    for (const ServerId id : cluster.servers()) {
        if (cluster.findHost(id)->diskState == DiskState::full)
            assumeAction(cluster, action::Disk{id, DiskState::ok});
        assumeAction(cluster, action::Restart{id});
        assumeAction(cluster, action::Resume{id});
    }
    action::SetTiming revived;
    revived.loss = cluster.timing().link.loss;
    for (const Action& each : linkRepairs(cluster, revived))
        assumeAction(cluster, each);
}

/// The start of one future. The seed comes first, since whatever starts a timer draws its timeout.
Cluster assumedStart(const Cluster& moment, const Assumptions& assumptions, std::uint64_t seed) {
    Cluster cluster = reseeded(moment, seed);
    if (cluster.hasGuests())
        assumeAction(cluster, action::TakeOver{});
    action::SetTiming timers;
    if (assumptions.redrawsTimers) {
        timers.electionTimers = TimerMode::manual;
        assumeAction(cluster, timers);
    }
    timers.electionTimers = timers.heartbeats = TimerMode::automatic;
    assumeAction(cluster, timers);
    if (assumptions.weather)
        assumeAction(cluster, action::SetWeather{*assumptions.weather});
    if (assumptions.incident == Incident::leaderStops && cluster.leader() != 0)
        assumeAction(cluster, action::Stop{cluster.leader()});
    if (assumptions.incident == Incident::repair)
        assumeRepair(cluster);
    return cluster;
}

} // namespace

/// Follows one entry. It has to see each commit when it happens, since a snapshot soon hides what was committed.
class FollowedEntry {
public:
    FollowedEntry(const Cluster& cluster, const HeldEntry& held)
        : index_(held.index)
        , entry_(cluster.server(held.server).persistent.log.at(held.index)) {
        see(cluster.committed(), cluster.committed().lastIndex());
        for (const Host& host : cluster.hosts())
            see(host.server.state());
    }

    void see(const ServerState& state) { see(state.persistent.log, state.committedEnd()); }
    [[nodiscard]] bool wasCommitted() const { return wasCommitted_; }
    [[nodiscard]] bool isRuledOut() const { return isRuledOut_; }
    [[nodiscard]] bool isLostIn(const Cluster& cluster) const {
        return isRuledOut_ || std::none_of(cluster.hosts().begin(), cluster.hosts().end(), [this](const Host& host) {
                   const Log& log = host.server.state().persistent.log;
                   return log.has(index_) ? log.at(index_) == entry_ : index_ <= log.baseIndex();
               });
    }

private:
    void see(const Log& log, Index commitIndex) {
        if (commitIndex >= index_ && log.has(index_)) {
            (log.at(index_) == entry_ ? wasCommitted_ : isRuledOut_) = true;
        } else if (commitIndex >= index_) {
            // Only the last term of the snapshot is known. Terms never decrease along a log, and the entries of one
            // term come from one leader.
            wasCommitted_ = wasCommitted_ || log.baseTerm() == entry_.term;
            isRuledOut_ = isRuledOut_ || log.baseTerm() < entry_.term;
        } else if (commitIndex >= log.baseIndex() && log.termAt(commitIndex) > entry_.term) {
            // No entry of an earlier term can come after that one.
            isRuledOut_ = true;
        }
    }

    Index index_;
    Entry entry_;
    bool wasCommitted_ = false;
    bool isRuledOut_ = false;
};

/// What happened in one future.
struct FutureRecord {
    ServerId winner = 0;
    bool leaderStays = false;
    std::optional<Time> commitTime{};
    bool hasCommand = false;
    bool wasCommitted = false;
    bool isLost = false;
};

/// What all futures have in common.
struct Futures::Origin {
    Cluster cluster;
    Assumptions assumptions;
    std::optional<FollowedEntry> entry{};
    /// Who leads after the incident, and in which term.
    ServerId leader = 0;
    Term leadersTerm = 0;
};

class Futures::Future {
public:
    Future(const Origin& origin, std::size_t number)
        : origin_(origin)
        , seed_(Hasher().add(origin.cluster.configuration().seed).add(std::uint64_t{number}).value())
        , cluster_(assumedStart(origin.cluster, origin.assumptions, seed_))
        , entry_(origin.entry) {}

    /// Runs one event; false when the future has ended.
    bool step() {
        if (wantsCommand()) {
            commandsTerm_ = cluster_.server(cluster_.leader()).persistent.currentTerm;
            record_.hasCommand = true;
            note(actAt(cluster_, cluster_.now(), action::Submit{{CommandKind::set, "x", "1", {}}}, nullptr,
                       Extent::full));
            return true;
        }
        const NextStep next = nextFault(cluster_, seed_);
        if (timeOfNext(cluster_, next) - origin_.cluster.now() > origin_.assumptions.horizon)
            return false;
        note(doNext(cluster_, next, nullptr));
        // A committed entry is followed to the end: a rule may be left out, or a disk may have lost it.
        return record_.winner == 0 || !record_.commitTime || (entry_ && !entry_->isRuledOut());
    }

    [[nodiscard]] FutureRecord record() const {
        FutureRecord record = record_;
        record.leaderStays = origin_.leader != 0 && cluster_.leader() == origin_.leader;
        record.wasCommitted = entry_ && entry_->wasCommitted();
        record.isLost = entry_ && entry_->isLostIn(cluster_);
        return record;
    }

private:
    [[nodiscard]] bool wantsCommand() const {
        const bool isOpen = entry_ && !entry_->wasCommitted() && !entry_->isRuledOut();
        if (!origin_.assumptions.addsCommand || cluster_.load().isOn() || (record_.commitTime && !isOpen))
            return false;
        const Host* host = cluster_.findHost(cluster_.leader());
        if (!host || !host->isActive() || host->diskState == DiskState::full)
            return false;
        const ServerState& state = host->server.state();
        const Log& log = state.persistent.log;
        const bool isBusy = log.lastTerm() == state.persistent.currentTerm && log.lastIndex() > state.commitIndex;
        return !isBusy && state.transferTarget == 0 && state.persistent.currentTerm != commandsTerm_;
    }

    void note(const EventRecord& event) {
        if (!record_.commitTime && cluster_.committed().lastIndex() > origin_.cluster.committed().lastIndex())
            record_.commitTime = cluster_.now() - origin_.cluster.now();
        const Host* host = cluster_.findHost(event.server);
        if (!host)
            return;
        const ServerState& state = host->server.state();
        // Late votes can still elect a server for a term before that of the present leader; it does not lead next.
        const bool wins = (event.marks & mark::kLeader) != 0 && state.persistent.currentTerm >= origin_.leadersTerm;
        if (wins && record_.winner == 0)
            record_.winner = event.server;
        if (entry_)
            entry_->see(state);
    }

    const Origin& origin_;
    std::uint64_t seed_;
    Cluster cluster_;
    std::optional<FollowedEntry> entry_;
    /// The last term whose leader got a command.
    Term commandsTerm_ = 0;
    FutureRecord record_;
};

/// A future that has not begun, is running, or has ended.
struct Futures::Slot {
    std::unique_ptr<Future> running;
    std::optional<FutureRecord> record;
};

static Expected<void> mustHaveFutures(const Cluster& cluster) {
    if (cluster.isLive())
        return failure({}, QT_TRANSLATE_NOOP("text", "these servers run as other programs, and Raftarium runs futures "
                                                     "only with its own servers"));
    if (const ServerId unknown = unknownGuestIn(cluster)) {
        return failure({}, {QT_TRANSLATE_NOOP("text", "futures need the whole state of each server, and the log "
                                                      "gives no complete and valid state of %1 at this moment"),
                            {cluster.nameOf(unknown)}});
    }
    return {};
}

static Expected<void> mustHoldFollowed(const Cluster& cluster, const HeldEntry& entry) {
    const Host* host = cluster.findHost(entry.server);
    if (entry.index == 0 || (host && host->server.state().persistent.log.has(entry.index)))
        return {};
    return failure({},
                   {QT_TRANSLATE_NOOP("text", "the log of %1 does not hold entry %2"),
                    {cluster.nameOf(entry.server), number(entry.index)}},
                   QT_TRANSLATE_NOOP("text", "choose an entry that is in a log at this moment"));
}

Expected<Futures> Futures::begin(Cluster cluster, const Assumptions& assumptions, const HeldEntry& entry,
                                 std::size_t count) {
    RAFT_ASSERT(assumptions.horizon >= 0);
    const auto valid = firstFailure({mustHaveFutures(cluster), mustHoldFollowed(cluster, entry),
                                     validate(assumptions.weather.value_or(Weather()))});
    if (!valid)
        return std::unexpected(valid.error());
    auto origin = std::make_unique<Origin>(Origin{std::move(cluster), assumptions});
    if (assumptions.horizon == 0)
        origin->assumptions.horizon = horizonFor(origin->cluster);
    if (entry.index != 0)
        origin->entry.emplace(origin->cluster, entry);
    const Cluster start = assumedStart(origin->cluster, assumptions, 0);
    origin->leader = start.leader();
    if (origin->leader != 0)
        origin->leadersTerm = start.server(origin->leader).persistent.currentTerm;
    return Futures(std::move(origin), count);
}

Futures::Futures(std::unique_ptr<Origin> origin, std::size_t count) : origin_(std::move(origin)), slots_(count) {}
Futures::Futures(Futures&&) noexcept = default;
Futures& Futures::operator=(Futures&&) noexcept = default;
Futures::~Futures() = default;

bool Futures::advance(std::size_t effort, const Workers& workers) {
    constexpr std::size_t kEventsPerEffort = 4;
    workers.run([&](std::size_t worker) { work(done_ + worker, workers.count, effort * kEventsPerEffort); });
    while (done_ < slots_.size() && slots_[done_].record)
        ++done_;
    return done_ < slots_.size();
}

/// Within a piece, each future belongs to one thread.
void Futures::work(std::size_t first, std::size_t stride, std::size_t events) {
    for (std::size_t number = first; number < slots_.size() && events > 0; number += stride) {
        Slot& slot = slots_[number];
        if (!slot.record && !slot.running) {
            slot.running = std::make_unique<Future>(*origin_, number);
            // Copying the cluster takes about as long as one event for each server.
            events -= std::min(events, origin_->cluster.hosts().size());
        }
        for (; slot.running && events > 0; --events) {
            if (!slot.running->step())
                slot = {nullptr, slot.running->record()};
        }
    }
}

Odds Futures::odds() const {
    Odds odds{done_, slots_.size(), origin_->assumptions.horizon, origin_->leader};
    for (std::size_t number = 0; number < done_; ++number) {
        const FutureRecord& record = *slots_[number].record;
        if (record.winner != 0)
            ++odds.wins[record.winner];
        else
            ++(record.leaderStays ? odds.stays : odds.nobody);
        if (record.commitTime)
            odds.commitTimes.push_back(*record.commitTime);
        odds.withCommand += record.hasCommand ? 1 : 0;
        if (record.isLost)
            ++odds.lost;
        else if (origin_->entry)
            ++(record.wasCommitted ? odds.committed : odds.open);
        odds.lostAfterCommit += record.isLost && record.wasCommitted ? 1 : 0;
    }
    std::sort(odds.commitTimes.begin(), odds.commitTimes.end());
    return odds;
}

} // namespace raft::explore
