// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Client.h"
#include "raftcore/simulation/ClusterConfiguration.h"
#include "raftcore/simulation/Event.h"
#include "raftcore/simulation/Host.h"
#include "raftcore/simulation/actions/Action.h"
#include "raftcore/simulation/environment/Network.h"
#include "raftcore/values/Generator.h"

#include <utility>
#include <vector>

// A whole cluster on a logical clock, as one value: servers, disks, network and clients.

namespace raft {

namespace action {
struct MessageChoice;
struct Read;
} // namespace action

/// A cluster at one moment. It is a regular value: a copy continues exactly as the original does. It advances one event
/// at a time, and the same configuration, seed and actions give the same events on every platform.
class Cluster {
public:
    /// A cluster at time 0, before its first event. The configuration must be valid (`problemsOf` finds nothing).
    explicit Cluster(ClusterConfiguration configuration);
    /// A cluster of `servers` empty servers (1 to kMaximumServers).
    Cluster(std::size_t servers, std::uint64_t seed) : Cluster(ClusterConfiguration::ofSize(servers, seed)) {}
    // Not inline, so that the containers of all its parts are instantiated once, and not wherever a cluster is copied.
    Cluster(const Cluster& other);
    Cluster(Cluster&& other) noexcept;
    Cluster& operator=(const Cluster& other);
    Cluster& operator=(Cluster&& other) noexcept;
    ~Cluster();

    /// The configuration that it started from.
    [[nodiscard]] const ClusterConfiguration& configuration() const { return *configuration_; }
    /// Renames the servers; the configuration must otherwise be the one that the cluster started from.
    void takeNames(const Shared<ClusterConfiguration>& configuration) { configuration_ = configuration; }
    /// The present logical time: that of the last event, or the one that advanceTo() reached.
    [[nodiscard]] Time now() const { return now_; }
    [[nodiscard]] EventIndex eventCount() const { return events_; }
    /// When the next event happens by itself; kNever when nothing is due.
    [[nodiscard]] Time nextEventTime() const;
    /// True when no message is in flight, no write is in progress, and nothing is due at the present microsecond.
    [[nodiscard]] bool isQuiet() const;

    /// Advances by exactly one event; something must be due (`nextEventTime() != kNever`). With `detail`, also reports
    /// the event, which takes longer.
    EventRecord step(Event* detail = nullptr, Extent extent = Extent::full);
    /// Lets time pass without an event; `time` is from now() to nextEventTime().
    void advanceTo(Time time);
    /// Carries out an action now, as one event. An impossible action changes nothing and returns an error.
    Ignorable<EventRecord> act(const Action& action, Event* detail = nullptr, Extent extent = Extent::full);
    /// An error that says why the action is impossible now, or nothing.
    [[nodiscard]] Expected<void> check(const Action& action) const;
    /// The same as if no server were a guest.
    [[nodiscard]] Expected<void> checkAsOwn(const Action& action) const;

    /// The hosts, sorted by server number.
    [[nodiscard]] const std::vector<Host>& hosts() const { return hosts_; }
    /// The host with this server, or null.
    [[nodiscard]] const Host* findHost(ServerId id) const {
        // Servers are usually numbered without gaps; then a server's position follows from its number.
        if (id >= 1 && id <= hosts_.size() && hosts_[id - 1].id() == id)
            return &hosts_[id - 1];
        return searchHost(id);
    }
    /// The state of a server, which must exist.
    [[nodiscard]] const ServerState& server(ServerId id) const;
    /// The name of a server ("S" and its number unless it has its own), or of a client at one end of a message ("C" and
    /// its number).
    [[nodiscard]] std::string nameOf(ServerId id) const;
    /// The running leader of the highest term; 0 when there is none. A paused one counts as running.
    [[nodiscard]] ServerId leader() const;
    /// How many observations of guests it has taken.
    [[nodiscard]] std::uint64_t observations() const { return observations_; }
    /// True if any server is computed externally.
    [[nodiscard]] bool hasGuests() const;
    /// True while its guests get inputs, or got them when the run was recorded.
    [[nodiscard]] bool isLive() const { return configuration_->isLive && hasGuests(); }
    /// The token of the last observation; see `LiveDetails`.
    [[nodiscard]] std::uint32_t token() const { return token_; }
    /// All servers that exist.
    [[nodiscard]] ServerSet servers() const;
    /// Messages in flight, in no particular order, without those waiting at paused servers.
    [[nodiscard]] const std::vector<InFlight>& inFlight() const { return inFlight_; }
    /// The message in flight with this number, or null.
    [[nodiscard]] const InFlight* findMessage(std::uint64_t id) const;
    /// The message that arrives, is lost or begins to wait in the next event; null when another event comes first.
    [[nodiscard]] const InFlight* nextMessage() const;
    /// Why a message would be lost if it were due now, or `none`.
    [[nodiscard]] LossReason lossOf(const InFlight& message) const;
    /// The message that will be delivered next; null when another event comes first.
    [[nodiscard]] const InFlight* nextDelivery() const;
    /// The message that a choice selects, or an error that says why there is none.
    [[nodiscard]] Expected<std::uint64_t> choose(const action::MessageChoice& choice) const;
    [[nodiscard]] const Network& network() const { return *network_; }
    [[nodiscard]] const Timing& timing() const { return timing_; }
    [[nodiscard]] const Options& options() const { return options_; }
    /// The rules that servers leave out, unless one has a set of its own (Host::ownDefects).
    [[nodiscard]] const Defects& defects() const { return defects_; }
    /// The same cluster, following every rule from now on.
    [[nodiscard]] Cluster withoutDefects() const;
    /// Copies the defects of another cluster with the same servers.
    void takeDefects(const Cluster& other);
    /// The requests that the last event ended, by number, or whose outcome it made unknown.
    [[nodiscard]] const std::vector<std::uint64_t>& justEnded() const { return justEnded_; }
    /// The first and the last index of the entries that the last event deleted because a leader has different ones
    /// there (§5.3); 0 when it deleted none.
    [[nodiscard]] const std::pair<Index, Index>& justDeleted() const { return justDeleted_; }
    /// The rates of random faults. Only a Timeline turns them into actions.
    [[nodiscard]] const Weather& weather() const { return weather_; }
    /// The requests that clients send automatically.
    [[nodiscard]] const Load& load() const { return load_; }
    /// The timing of one direction of a link.
    [[nodiscard]] const LinkTiming& linkTiming(ServerId from, ServerId to) const;
    /// The cluster's committed entries, as one log: for each, a leader has counted a majority. No crash undoes that, no
    /// matter who has heard of it (§5.3, §5.4). The log begins after the entries that every server has compacted.
    [[nodiscard]] const Log& committed() const { return committed_; }
    /// All requests of clients, oldest first; request number n is at position n − 1.
    [[nodiscard]] const PersistentVector<Request>& requests() const { return requests_; }
    /// The request with this number, which must exist.
    [[nodiscard]] const Request& requestAt(std::uint64_t number) const {
        return requests_[static_cast<std::size_t>(number - 1)];
    }

    /// The load's clients that send messages, by number; none when commands are handed to servers directly.
    [[nodiscard]] const std::vector<Client>& clients() const { return clients_; }

    bool operator==(const Cluster& other) const;
    /// A hash of the whole cluster, the same on every platform.
    [[nodiscard]] std::uint64_t hash() const;

private:
    friend class ActionExecutor;
    struct EventContext;
    /// One attempt to send a client's request.
    struct Attempt {
        std::uint64_t request;
        std::uint32_t number;
    };

    // Cluster.cpp: one event from start to finish.
    void startCommitted(Host& host, Index commitIndex);
    void startLeading(Host& host);
    Host& host(ServerId id) { return const_cast<Host&>(*findHost(id)); }
    [[nodiscard]] const Host* searchHost(ServerId id) const;
    void ensureHost(ServerId id);
    Server& awake(Host& host);
    void begin(EventKind kind, const Due& due, ServerId server, EventContext& context);
    EventRecord finish(EventContext& context);
    void noteDue(const EventContext& context);
    void noteDueEverywhere();
    void stepHost(Host& host, const Due& due, EventContext& context);
    void stepMessage(EventContext& context);
    void noteReasons(EventContext& context);
    void launch(InFlight&& message, EventContext& context);
    InFlight takeMessage(const InFlight& message, EventContext& context);
    void restoreHeap();
    void startLoad(EventIndex cause);
    void stepLoad(EventContext& context);

    // ApplyEffects.cpp: carrying out the effects of an input.
    void settle(Host& host, EventContext& context);
    void write(Host& host, EventContext& context);
    void beginWrite(Host& host, const EventContext& context);
    Due writeDue(const Host& host, EventIndex cause);
    void noteSentAhead(const Host& host);
    void orderTimers(Host& host, EventIndex cause);
    [[nodiscard]] bool writesTakeTime(const Host& host) const;
    void adjustDisk(Host& host);
    void orderLimit(const Host& host, Due& limit, const LimitOrder& order, EventIndex cause);
    void startElectionTimer(Host& host, EventIndex cause);
    void setElectionTimer(Host& host, Time timeout, EventIndex cause);
    void startHeartbeatTimer(Host& host, EventIndex cause);
    void send(Message&& message, EventIndex cause, EventContext& context, std::uint32_t token = 0);
    [[nodiscard]] LossReason lossOnLink(const Message& message) const;
    void lose(const InFlight& message, LossReason reason, EventContext& context);
    void deliver(Host& host, const InFlight& message, EventContext& context);
    void endWrite(Host& host, EventContext& context);
    void noteCommitted(const Log& log, Index commitIndex);
    void compactCommitted();
    [[nodiscard]] std::vector<LostEntry> lostEntries(const Log& before, const ServerState& after) const;
    [[nodiscard]] std::uint64_t requestOf(const Entry& entry) const;
    void applyCommitted(Host& host, EventContext& context);

    // Guests.cpp: externally computed servers.
    void observe(Host& host, const Observation& seen, EventContext& context);
    void adoptReported(Host& host, const Observation& seen, EventContext& context);
    void takeCommand(Host& host, const Observation& seen, const Message* message, EventContext& context);
    void hear(const Observation& seen, EventContext& context);
    void launchReported(const std::vector<Sending>& sent, EventContext& context);
    void takeOver(Host& host, EventContext& context);

    // Clients.cpp: requests and their outcomes.
    Request keepRequest(Request request, EventContext& context);
    void submit(Host* host, Shared<Command> command, EventContext& context);
    void answerUncommitted(Host& host, Index index, EventContext& context);
    void giveUpOne(const Host& host, const Waiting& waiting, EventContext& context);
    void answerApplied(Host& host, Index index, const Result& result, EventContext& context);
    void read(Host& host, const action::Read& read, EventContext& context);
    void endReads(Host& host, EventContext& context);
    void giveUpReads(const Host& host, EventContext& context);
    void giveUpWaiting(Host& host, EventContext& context);
    void endRequest(Request request, RequestStatus status, EventContext& context);

    // Sessions.cpp: the load's clients.
    [[nodiscard]] bool hasClients() const;
    void ensureClients(std::size_t count);
    void startClients(EventIndex cause);
    void changeLoad(const Load& load, EventIndex cause);
    void settleClients();
    [[nodiscard]] bool keepsSending(const Client& client) const;
    Command nextCommand();
    [[nodiscard]] ReadMode readModeNow() const;
    void enqueue(Shared<Command> command, EventIndex cause);
    void stepClient(Client& client, EventContext& context);
    void beginRequest(Client& client, EventContext& context);
    ServerId anyServer();
    void deliverToClient(const InFlight& flight, EventContext& context);
    void takeRefusal(Client& client, ServerId from, const ClientReply& reply, EventContext& context);
    void loseTrack(const Client& client);
    [[nodiscard]] ServerId whomToAsk(const Client& client) const;
    void takeAnswer(Client& client, ServerId from, const ClientReply& reply, EventContext& context);

    // ClientRequests.cpp: how servers handle clients' messages.
    void takeRequest(Host& host, const Message& message, EventContext& context);
    void takeRead(Host& host, ServerId from, const ClientRequest& request, EventContext& context);
    void beginReads(Host& host);
    void endRead(Host& host, const ReadEnd& end, EventContext& context);
    void refuseClient(const Host& host, const Attempt& attempt, bool appended, EventContext& context);
    void replyToClient(const Host& host, ClientReply reply, EventContext& context);

    Due dueIn(Time delay, EventIndex cause) { return {now_ + delay, ++sequence_, cause}; }

    Shared<ClusterConfiguration> configuration_;
    Time now_ = 0;
    EventIndex events_ = 0;
    std::uint64_t sequence_ = 0;
    std::uint64_t messageIds_ = 0;
    Generator generator_;
    Timing timing_;
    Options options_;
    Defects defects_;
    Weather weather_;
    /// The priorities that every server knows; none when all are 0.
    Shared<Priorities> priorities_;
    Shared<Network> network_;
    std::vector<Host> hosts_;
    /// The first thing due on each host, by position in `hosts_`. Every step scans all of them, and the hosts
    /// themselves are large.
    std::vector<Due> hostsDue_;
    /// A heap with the earliest message first.
    std::vector<InFlight> inFlight_;
    /// Derived from the events so far and never affects the run, so it is not part of the hash.
    Log committed_;
    PersistentVector<Request> requests_;
    /// Like `committed_`, it is derived and never affects the run.
    std::vector<std::uint64_t> justEnded_;
    std::pair<Index, Index> justDeleted_;
    std::uint64_t observations_ = 0;
    std::uint32_t token_ = 0;
    /// Updated with every change of `requests_`, so that hashing does not have to visit them all.
    std::uint64_t requestsHash_ = 0;
    Load load_;
    /// When the next command of an open load is due.
    Due nextCommand_;
    std::uint64_t loadCount_ = 0;
    /// When the present rate took effect, and how many commands had come before.
    Time loadSince_ = 0;
    std::uint64_t loadBefore_ = 0;
    std::vector<Client> clients_;
    /// The effects of the present input; empty between events. Kept to reuse its memory.
    Effects effects_;
};

} // namespace raft
