// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/StallSearch.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/search/Captions.h"
#include "raftcore/simulation/actions/Actions.h"

namespace raft::explore {

namespace {

/// Divided by the cube of the number of servers, which is about what one beginning costs.
constexpr std::uint64_t kMostStallWork = 100'000;

bool isMinorityForAll(const ServerSet& stopped, const Cluster& cluster) {
    const ServerSet running = cluster.servers().without(stopped);
    return std::all_of(cluster.hosts().begin(), cluster.hosts().end(),
                       [&running](const Host& each) { return each.server.state().configuration.isMajority(running); });
}

/// Nobody, and each largest minority of neighbours.
std::vector<ServerSet> minoritiesOf(const Cluster& cluster) {
    const std::vector<Host>& hosts = cluster.hosts();
    std::vector<ServerSet> minorities(1);
    for (std::size_t first = 0; first < hosts.size() && hosts.size() > 2; ++first) {
        ServerSet stopped;
        for (std::size_t i = 0; i < (hosts.size() - 1) / 2; ++i)
            stopped.insert(hosts[(first + i) % hosts.size()].id());
        if (isMinorityForAll(stopped, cluster))
            minorities.push_back(stopped);
    }
    return minorities;
}

/// Messages and heartbeats must be quick beside the timeouts, whatever the run had chosen (§5.6).
void startTimers(DirectedRun& run) {
    Timing usual;
    usual.link.latency = {kStepTime / 2, kStepTime / 2};
    run.act(action::SetTiming::differing(usual, run.cluster().timing()));
}

/// The whole run, if no further command is committed. All servers but `others` reach each other.
std::optional<Witness> stallBeside(DirectedRun run, const ServerSet& others) {
    const Cluster& cluster = run.cluster();
    const std::size_t earlier = cluster.requests().size();
    for (std::size_t round = 1; round <= StallSearch::kTimeouts; ++round) {
        run.act(action::Submit{{CommandKind::set, "y", number(round), {}}});
        run.wait(Timing().electionTimeout.high);
        for (std::size_t i = earlier; i < cluster.requests().size(); ++i) {
            if (cluster.requests()[i].status == RequestStatus::answered)
                return std::nullopt;
        }
    }
    // A change of the configuration may have come into force meanwhile.
    if (!isMinorityForAll(others, cluster))
        return std::nullopt;
    run.caption(
        {QT_TRANSLATE_NOOP("text", "%1 are a majority, but have committed no new command in %3 election timeouts."),
         {namesIn(cluster.servers().without(others), cluster), {}, number(StallSearch::kTimeouts)}});
    return run.witness();
}

std::optional<Witness> stallAfterStopping(DirectedRun run, const ServerSet& stopped) {
    const Cluster& cluster = run.cluster();
    for (const ServerId id : stopped)
        run.act(action::Stop{id});
    startTimers(run);
    run.caption(
        {stopped.empty()
             ? QT_TRANSLATE_NOOP("text", "From now on, timers run and no message is lost.")
             : QT_TRANSLATE_NOOP("text", "From now on, timers run, and no message is lost among %1. Stopped: %2."),
         {namesIn(cluster.servers().without(stopped), cluster), stopped.empty() ? "" : namesIn(stopped, cluster)}});
    return stallBeside(std::move(run), stopped);
}

/// Timers that begin to run are all set anew, which would hide one that a deposed leader forgets.
std::optional<Witness> stallAfterDeposing(DirectedRun run, const ServerSet& stopped) {
    const ServerId rival = *stopped.begin();
    startTimers(run);
    if (!run.act(action::Timeout{rival}))
        return std::nullopt;
    run.exchange([rival](const Message& message) { return message.from == rival; });
    run.caption({QT_TRANSLATE_NOOP("text", "%1 campaigns; the answers are lost."), {run.cluster().nameOf(rival)}});
    return stallAfterStopping(std::move(run), stopped);
}

/// The leader is in the minority and goes on running. Of the majority, it reaches one server.
std::optional<Witness> stallBesideOldLeader(DirectedRun run, const ServerSet& minority) {
    const Cluster& cluster = run.cluster();
    const ServerId leader = cluster.leader();
    const ServerSet majority = cluster.servers().without(minority);
    const ServerId loyal = *majority.begin();
    for (const ServerId id : cluster.servers()) {
        if (id != leader && id != loyal)
            run.act(minority.contains(id) ? Action(action::Stop{id}) : Action(action::Cut{leader, id}));
    }
    startTimers(run);
    run.caption(
        {QT_TRANSLATE_NOOP("text",
                           "From now on, timers run, and no message is lost among %1. The leader %2 reaches only %3."),
         {namesIn(majority, cluster), cluster.nameOf(leader), cluster.nameOf(loyal)}});
    return stallBeside(std::move(run), minority);
}

std::optional<Witness> stallAfter(const DirectedRun& run) {
    const ServerId leader = run.cluster().leader();
    for (const ServerSet& minority : minoritiesOf(run.cluster())) {
        auto witness = stallAfterStopping(run, minority);
        if (!witness && leader != 0 && !minority.empty())
            witness =
                minority.contains(leader) ? stallBesideOldLeader(run, minority) : stallAfterDeposing(run, minority);
        if (witness)
            return witness;
    }
    return std::nullopt;
}

/// Running servers that all reach each other. They are gathered in the order of their numbers, from this host on.
ServerSet connectedFrom(const Cluster& cluster, std::size_t first) {
    ServerSet group;
    for (std::size_t i = 0; i < cluster.hosts().size(); ++i) {
        const Host& host = cluster.hosts()[(first + i) % cluster.hosts().size()];
        bool fits = host.isActive() && host.diskState == DiskState::ok;
        for (const ServerId other : group) {
            for (std::size_t each = 0; each < kMessageKinds; ++each) {
                const auto kind = static_cast<MessageKind>(each);
                fits = fits && explaining::passes(cluster, kind, other, host.id()) &&
                       explaining::passes(cluster, kind, host.id(), other);
            }
        }
        if (fits)
            group.insert(host.id());
    }
    return group;
}

/// Repairs nothing, since a repair may end the very stall that the user is looking at.
std::optional<Witness> stallAsItStands(const Cluster& cluster) {
    for (std::size_t first = 0; first < cluster.hosts().size() && !cluster.hasGuests(); ++first) {
        const ServerSet group = connectedFrom(cluster, first);
        const ServerSet others = cluster.servers().without(group);
        if (!isMinorityForAll(others, cluster))
            continue;
        DirectedRun run(cluster);
        run.act(action::SetWeather{});
        run.act(action::SetLoad{});
        startTimers(run);
        run.caption({QT_TRANSLATE_NOOP("text", "Nothing is repaired. Timers run, and %1 reach each other."),
                     {namesIn(group, cluster)}});
        return stallBeside(std::move(run), others);
    }
    return std::nullopt;
}

} // namespace

Expected<StallSearch> StallSearch::begin(const Cluster& cluster) {
    return DirectedRun::from(cluster, allRepairs(cluster)).transform([&cluster](DirectedRun start) {
        return StallSearch(cluster, std::move(start));
    });
}

void StallSearch::add(DirectedRun run) {
    Hasher key;
    for (const Host& host : run.cluster().hosts()) {
        const ServerState& own = host.server.state();
        key.add(own.persistent).add(own.role).add(own.commitIndex).add(own.transferTarget);
    }
    if (seen_.insert(key.value()).second)
        open_.push_back(std::move(run));
}

void StallSearch::addSuccessors(const DirectedRun& run) {
    const Cluster& cluster = run.cluster();
    const ServerId leader = cluster.leader();
    for (const ServerId id : cluster.servers()) {
        const auto take = [&](const std::vector<Action>& actions, const char* caption) {
            DirectedRun next = run;
            if (!std::all_of(actions.begin(), actions.end(), [&next](const Action& each) { return next.act(each); }))
                return;
            next.exchange();
            next.caption({caption, {cluster.nameOf(id)}});
            add(std::move(next));
        };
        // An election that is lost is a step, too.
        if (DirectedRun next = run;
            id == leader ? next.submit(id) : next.elect(id) || next.witness().steps > run.witness().steps)
            add(std::move(next));
        take({action::Stop{id}, action::Restart{id}}, QT_TRANSLATE_NOOP("text", "%1 crashes and restarts."));
        if (leader == 0)
            continue;
        if (DirectedRun next = run;
            id != leader && next.replicate(leader, id, cluster.server(leader).persistent.log.lastIndex()))
            add(std::move(next));
        take({action::RemoveServer{id}},
             QT_TRANSLATE_NOOP("text", "The leader begins to remove %1; its messages are lost."));
        take({action::Transfer{id}},
             QT_TRANSLATE_NOOP("text", "The leader begins a transfer to %1; its messages are lost."));
    }
}

bool StallSearch::advance(std::size_t /*effort*/, const Workers& /*workers*/) {
    if (finding_.ending != Ending::none)
        return false;
    const DirectedRun run = std::move(open_.front());
    open_.pop_front();
    ++finding_.states;
    finding_.depth = run.witness().steps;
    const bool hasOwnState = moment_.eventCount() > 0 || !allRepairs(moment_).empty();
    auto witness = finding_.states == 1 && hasOwnState ? stallAsItStands(moment_) : std::nullopt;
    if (!witness)
        witness = stallAfter(run);
    if (witness) {
        finding_.witness = Shared(std::move(*witness));
        finding_.ending = Ending::found;
        return false;
    }
    const std::uint64_t size = run.cluster().hosts().size();
    const bool isFull = seen_.size() * size * size * size > kMostStallWork;
    if (finding_.depth < kMostSteps && !isFull)
        addSuccessors(run);
    if (open_.empty())
        finding_.ending = isFull ? Ending::states : Ending::exhausted;
    return !open_.empty();
}

Text StallSearch::coverage() const {
    Text text = finding_.ending == Ending::exhausted ? QT_TRANSLATE_NOOP("text", "No within limits.")
                                                     : QT_TRANSLATE_NOOP("text", "Unknown: the search was cut short.");
    text.next.push_back(
        {QT_TRANSLATE_NOOP("text", "A connected majority went on committing in each case that was tried: %1, after "
                                   "up to %2 large steps such as elections, commands and crashes."),
         {statesOf(finding_.states), number(finding_.depth)}});
    return text;
}

} // namespace raft::explore
