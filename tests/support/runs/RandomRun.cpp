// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/runs/RandomRun.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/check/Linearizability.h"
#include "raftcore/protocol/Invariants.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "tests/support/runs/Weather.h"

#include <algorithm>
#include <map>

// The storm, the peace after it, and the checks of both.

namespace tests {

namespace action = raft::action;
using raft::Action;
using raft::Cluster;
using raft::EventRecord;
using raft::Host;
using raft::Index;
using raft::ServerId;
using raft::Time;

namespace {

/// The times during peace are the paper's.
constexpr raft::TimeRange kElectionTimeout{150'000, 300'000};
constexpr Time kHeartbeat = 50'000;
constexpr raft::TimeRange kLatency{5'000, 15'000};
constexpr raft::TimeRange kDiskWrite{0, 2'000};

raft::ClusterConfiguration withDefects(raft::ClusterConfiguration configuration, const raft::Defects& defects) {
    configuration.defects = defects;
    for (std::size_t i = 0; i < raft::kDefects; ++i) {
        const auto defect = static_cast<raft::Defect>(i);
        if (defects.has(defect))
            raft::turnOn(configuration.options, raft::defectText(defect).rule);
        if (defects.has(defect) && defect == raft::Defect::answerBeforeWriting)
            configuration.timing.diskWrite = {1'000, 50'000};
    }
    return configuration;
}

/// One run.
class Run {
public:
    Run(std::uint64_t seed, const RunSettings& settings)
        : settings_(settings)
        , weather_(seed)
        , cluster_(withDefects(weather_.cluster(), settings.defects))
        , safety_(cluster_) {
        report_.seed = seed;
        for (const Host& host : cluster_.hosts())
            before_[host.id()] = host.server.state();
    }

    RunReport play() {
        storm(weather_.events());
        if (good())
            recover();
        if (good() && !isDefective())
            checkHistory();
        if (report_.violation && settings_.afterwards > 0)
            keepRunning();
        for (std::size_t i = 0; i < safety_.violations().size(); ++i)
            report_.broken.push_back(safety_.violations()[i].property);
        report_.events = cluster_.eventCount();
        report_.time = cluster_.now();
        report_.requests = cluster_.requests().size();
        for (std::size_t i = 0; i < report_.requests; ++i)
            report_.answered += cluster_.requests()[i].status == raft::RequestStatus::answered ? 1 : 0;
        return std::move(report_);
    }

private:
    [[nodiscard]] bool good() const { return report_.problem.empty() || goesOn_; }
    [[nodiscard]] bool isDefective() const { return settings_.defects != raft::Defects(); }

    void fail(const std::string& what) {
        if (report_.problem.empty())
            report_.problem = "event " + raft::number(last_.index) + ": " + what;
    }

    /// A run with defects continues, in storm and in peace, to show that the program itself keeps working.
    void keepRunning() {
        goesOn_ = true;
        storm(cluster_.eventCount() + settings_.afterwards / 2);
        heal();
        const raft::EventIndex end = cluster_.eventCount() + settings_.afterwards / 2;
        while (cluster_.eventCount() < end && cluster_.nextEventTime() != raft::kNever)
            step();
    }

    void storm(raft::EventIndex end) {
        while (good() && cluster_.eventCount() < end) {
            const Time next = cluster_.now() + weather_.calm();
            playUntil(next);
            if (good())
                take(weather_.action(cluster_));
        }
    }

    void playUntil(Time time) {
        while (good() && cluster_.nextEventTime() < time)
            step();
        if (good())
            cluster_.advanceTo(time);
    }

    void step() {
        raft::Event event;
        check(cluster_.step(settings_.listener ? &event : nullptr), event);
    }

    void take(const Action& action) {
        if (!cluster_.check(action)) {
            const std::uint64_t hash = cluster_.hash();
            if (cluster_.act(action) || cluster_.hash() != hash)
                fail("the impossible action " + std::string(action.name()) + " changed something");
            return;
        }
        raft::Event event;
        const auto record = cluster_.act(action, settings_.listener ? &event : nullptr);
        if (!record)
            return fail("the action " + std::string(action.name()) + " was possible, but not done");
        check(*record, event);
    }

    void check(const EventRecord& record, const raft::Event& event) {
        if (settings_.listener)
            settings_.listener(event, cluster_);
        const bool inOrder = record.index == expectedIndex_ && record.time >= last_.time &&
                             (record.cause == raft::kNoEvent || record.cause < record.index);
        last_ = record;
        ++expectedIndex_;
        if (!inOrder)
            fail("index, time or cause are out of order");
        if (!safety_.observe(cluster_, record) && !report_.violation) {
            report_.violation = safety_.violations()[0];
            fail(std::string(propertyText(report_.violation->property).title) +
                 " does not hold: " + report_.violation->text.english());
        }
        if (isDefective())
            return;
        // Two ways to the same fact: the cluster adds up what leaders count, the checker compares all logs.
        if (cluster_.committed().lastIndex() != safety_.committedIndex() ||
            cluster_.committed().hash() != safety_.committedHash())
            fail("the cluster has committed up to index " + raft::number(cluster_.committed().lastIndex()) +
                 ", by the checker up to " + raft::number(safety_.committedIndex()));
        if (record.server != 0)
            checkInvariants(record);
    }

    void checkInvariants(const EventRecord& record) {
        const Host& host = *cluster_.findHost(record.server);
        raft::ServerState& before = before_[host.id()];
        const raft::ServerState& after = host.server.state();
        // A crash drops what is not on disk; only then may a server forget.
        const bool crashed = host.stopped || (record.marks & raft::mark::kStart) != 0;
        const auto broken = crashed ? raft::brokenInvariants(after) : raft::brokenInvariants(before, after);
        if (!broken.empty())
            fail(cluster_.nameOf(record.server) + ": " + broken.front().english());
        if (host.isActive() && after.role == raft::Role::leader) {
            const char* undone = leftUndone(host, before);
            if (*undone)
                fail(cluster_.nameOf(record.server) + " " + undone);
        }
        if ((record.marks & raft::mark::kLeader) != 0)
            checkLeases(record.server);
        before = after;
    }

    /// What a leader has failed to do although nothing will trigger it later; empty if there is nothing.
    static const char* leftUndone(const Host& host, const raft::ServerState& before) {
        const raft::ServerState& state = host.server.state();
        const raft::Configuration& now = state.configuration;
        raft::ServerSet self;
        self.insert(state.id);
        if (now.isMajority(self) && host.quorumLimit.isSet())
            return "is to hear from others, and is a majority alone";
        const std::uint64_t answered = now.majorityIndex([&state](ServerId id) {
            const raft::Progress* peer = state.progressOf(id);
            return id == state.id ? state.leadership.round : peer ? peer->ackedRound : 0;
        });
        if (answered > state.leadership.confirmed)
            return "does not see that a majority has answered a round";
        const bool isHeldUp = state.diskFull || state.transferTarget != 0;
        const bool isDecided = state.configurationIndex <= state.lastApplied && !state.nextConfiguration;
        if (!now.outgoing.empty() && !now.leavesOnRequest && isDecided && !isHeldUp)
            return "stays in a joint configuration";
        if (state.pendingChange && !state.pendingChange->isGivenUp && !host.catchUpLimit.isSet())
            return "waits for new servers without limit";
        const bool handsOver = before.role == raft::Role::leader && before.transferTarget != 0 &&
                               before.transferTarget == state.transferTarget;
        if (handsOver && before.persistent.log.lastIndex() != state.persistent.log.lastIndex())
            return "appended an entry while it handed its leadership over";
        return "";
    }

    /// With leases, all clocks run true, so no server may be elected while an earlier leader can still answer reads by
    /// its lease. (Votes of an older term can arrive late; a leader they elect commits nothing any more.)
    void checkLeases(ServerId elected) {
        if (!cluster_.options().leaseReads)
            return;
        const Time lease = cluster_.timing().electionTimeout.low * 9 / 10;
        for (const Host& host : cluster_.hosts()) {
            const raft::ServerState& state = host.server.state();
            const auto& began = state.leadership.leaseBegan;
            const bool isEarlier = state.persistent.currentTerm < cluster_.server(elected).persistent.currentTerm;
            if (isEarlier && !host.stopped && state.role == raft::Role::leader && began &&
                cluster_.now() < *began + lease)
                fail(cluster_.nameOf(elected) + " was elected during the lease of " + cluster_.nameOf(host.id()));
        }
    }

    /// Ends every fault left by the storm.
    void heal() {
        if (cluster_.network().hasCuts())
            take(action::HealAll{});
        while (!cluster_.network().blockades().empty())
            take(action::Unblock{cluster_.network().blockades().front()});
        if (!cluster_.weather().isCalm())
            take(action::SetWeather{});
        widen();
        action::SetTiming peace;
        peace.electionTimeout = kElectionTimeout;
        peace.heartbeat = kHeartbeat;
        peace.diskWrite = kDiskWrite;
        peace.electionTimers = raft::TimerMode::automatic;
        peace.heartbeats = raft::TimerMode::automatic;
        peace.latency = kLatency;
        peace.loss = 0;
        peace.duplication = 0;
        take(peace);
        const auto own = cluster_.network().ownTimings();
        for (const raft::OwnLinkTiming& link : own) {
            peace.from = link.from;
            peace.to = link.to;
            take(peace);
        }
        for (const Host& host : std::vector<Host>(cluster_.hosts())) {
            if (host.paused)
                take(action::Resume{host.id()});
            if (host.stopped)
                take(action::Restart{host.id()});
            if (host.diskState != raft::DiskState::ok)
                take(action::Disk{host.id(), raft::DiskState::ok});
            if (host.clock.speed() != raft::kTrueSpeed)
                take(action::Clock{host.id(), raft::kTrueSpeed, 0});
        }
    }

    /// With small messages, a load can ask for more than gets through, and the cluster would never catch up.
    void widen() {
        constexpr std::uint32_t kWide = 64;
        constexpr std::uint32_t kChunk = 1'000;
        const raft::Options& options = cluster_.options();
        action::SetOptions wide;
        wide.entriesPerMessage = kWide;
        if (options.batching != 0)
            wide.batching = kWide;
        wide.bytesPerMessage = 0;
        wide.inFlightBytes = 0;
        // Without this, removed servers that do not know they are removed would depose leaders for ever (§6).
        wide.leaderStickiness = true;
        if (options.snapshots.on) {
            wide.snapshots = options.snapshots;
            wide.snapshots->chunkBytes = std::max(options.snapshots.chunkBytes, kChunk);
        }
        take(wide);
    }

    /// Peace: a command must be committed and applied everywhere within a bounded time.
    void recover() {
        heal();
        const Time start = cluster_.now();
        const Time end = start + recoveryBound(cluster_);
        const std::size_t asked = cluster_.requests().size();
        while (good() && !(isAppliedEverywhere() && isSettled() && areReadsEnded(asked))) {
            submitAnew();
            if (cluster_.nextEventTime() > end)
                return fail(
                    unfinished(asked) +
                    raft::Text(" within %1 ms after the last fault", {raft::milliseconds(end - start)}).english());
            step();
        }
        report_.recovery = cluster_.now() - start;
    }

    [[nodiscard]] std::string unfinished(std::size_t asked) const {
        if (!isAppliedEverywhere())
            return "no command was applied on every server";
        return isSettled() ? areReadsEnded(asked) ? "all was done" : "a read that waited got no end"
                           : "a change of the configuration was not finished";
    }

    /// Whether every configuration change that the leader found or started is finished.
    [[nodiscard]] bool isSettled() const {
        const ServerId leader = cluster_.leader();
        if (leader == 0)
            return false;
        const raft::ServerState& state = cluster_.server(leader);
        const bool isLeft = state.configuration.outgoing.empty() || state.configuration.leavesOnRequest;
        return isLeft && !state.pendingChange && !state.nextConfiguration &&
               state.configurationIndex <= state.commitIndex;
    }

    /// Whether the reads among the first `asked` requests that members took have ended. A server that is no longer a
    /// member hears from no leader, so its reads can wait for ever.
    [[nodiscard]] bool areReadsEnded(std::size_t asked) const {
        for (std::size_t i = 0; i < asked; ++i) {
            const raft::Request& request = cluster_.requests()[i];
            const bool isRead = request.read && *request.read != raft::ReadMode::log;
            const bool isWaiting = isRead && request.status == raft::RequestStatus::waiting;
            if (isWaiting && request.client == 0 && isMember(request.server))
                return false;
        }
        return true;
    }

    /// Submits a command to each new leader. Without no-op entries, a leader can commit its predecessors' entries only
    /// together with one of its own.
    void submitAnew() {
        const ServerId leader = cluster_.leader();
        if (leader == 0 || cluster_.server(leader).persistent.currentTerm == asked_)
            return;
        // A leader takes no commands while it transfers leadership.
        if (cluster_.server(leader).transferTarget != 0)
            return;
        take(action::Submit{*raft::Command::parse("set x peace"), leader});
        // It also refuses commands while it has too many uncommitted entries.
        if (cluster_.requests()[cluster_.requests().size() - 1].status == raft::RequestStatus::refused)
            return;
        request_ = cluster_.requests().size();
        asked_ = cluster_.server(leader).persistent.currentTerm;
        index_ = cluster_.server(leader).persistent.log.lastIndex();
    }

    [[nodiscard]] bool isAppliedEverywhere() const {
        return request_ != 0 && cluster_.requests()[request_ - 1].status == raft::RequestStatus::answered &&
               std::all_of(cluster_.hosts().begin(), cluster_.hosts().end(), [this](const Host& host) {
                   return !isMember(host.id()) || host.server.state().lastApplied >= index_;
               });
    }

    /// Whether the server is in the current leader's configuration.
    [[nodiscard]] bool isMember(ServerId id) const {
        const ServerId leader = cluster_.leader();
        return leader == 0 || cluster_.server(leader).configuration.members().contains(id);
    }

    void checkHistory() {
        const auto result = raft::checkLinearizability(cluster_);
        report_.gaveUp = result.verdict == raft::Verdict::gaveUp;
        if (result.verdict == raft::Verdict::violated)
            fail("the history is not linearizable: " + result.text.english());
    }

    const RunSettings& settings_;
    /// True once a property is broken and the run continues.
    bool goesOn_ = false;
    Weather weather_;
    Cluster cluster_;
    raft::Safety safety_;
    RunReport report_;
    EventRecord last_;
    raft::EventIndex expectedIndex_ = 0;
    /// Each server's state after its last event.
    std::map<ServerId, raft::ServerState> before_;
    /// The request that must show progress: its number, its leader's term, and its log index.
    std::size_t request_ = 0;
    raft::Term asked_ = 0;
    Index index_ = 0;
};

} // namespace

Time recoveryBound(const Cluster& cluster) {
    constexpr Time kTimeouts = 40;
    constexpr Time kRoundTrip = 2 * (kLatency.high + kDiskWrite.high);
    Time stormPasses = 0;
    for (const raft::InFlight& message : cluster.inFlight())
        stormPasses = std::max(stormPasses, message.due - cluster.now());
    Index longest = 0;
    std::size_t largest = 0;
    for (const Host& host : cluster.hosts()) {
        const raft::PersistentState& state = host.server.state().persistent;
        longest = std::max(longest, state.log.lastIndex());
        largest = std::max(largest, state.snapshot ? state.snapshot->data.size() : 0);
    }
    // Each entry, and each chunk of a snapshot, can need its own message.
    const std::size_t chunks = largest / cluster.options().snapshots.chunkBytes;
    return stormPasses + kTimeouts * kElectionTimeout.high + 2 * static_cast<Time>(longest + chunks) * kRoundTrip;
}

RunReport randomRun(std::uint64_t seed, const RunSettings& settings) { return Run(seed, settings).play(); }

std::string replayCommand(std::uint64_t seed) {
    return "build/release/bin/soak --seed " + raft::number(seed) + " --runs 1";
}

} // namespace tests
