// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/StallSearch.h"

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

/// The whole run, if no further command is committed.
std::optional<Witness> stallAfter(DirectedRun run, const ServerSet& stopped) {
    const Cluster& cluster = run.cluster();
    for (const ServerId id : stopped)
        run.act(action::Stop{id});
    // Messages and heartbeats must be quick beside the timeouts, whatever the run had chosen (§5.6).
    Timing usual;
    usual.link.latency = {kStepTime / 2, kStepTime / 2};
    run.act(action::SetTiming::differing(usual, cluster.timing()));
    const std::vector<std::string> names{namesIn(cluster.servers().without(stopped), cluster),
                                         stopped.empty() ? "" : namesIn(stopped, cluster),
                                         number(StallSearch::kTimeouts)};
    run.caption(
        {stopped.empty()
             ? QT_TRANSLATE_NOOP("text", "From now on, timers run and no message is lost.")
             : QT_TRANSLATE_NOOP("text", "From now on, timers run, and no message is lost among %1. Stopped: %2."),
         names});
    const std::size_t earlier = cluster.requests().size();
    for (std::size_t round = 1; round <= StallSearch::kTimeouts; ++round) {
        run.act(action::Submit{{CommandKind::set, "y", number(round), {}}});
        run.wait(usual.electionTimeout.high);
        for (std::size_t i = earlier; i < cluster.requests().size(); ++i) {
            if (cluster.requests()[i].status == RequestStatus::answered)
                return std::nullopt;
        }
    }
    // A change of the configuration may have come into force meanwhile.
    if (!isMinorityForAll(stopped, cluster))
        return std::nullopt;
    run.caption(
        {QT_TRANSLATE_NOOP("text", "%1 are a majority, but have committed no new command in %3 election timeouts."),
         names});
    return run.witness();
}

} // namespace

Expected<StallSearch> StallSearch::begin(const Cluster& cluster) {
    return DirectedRun::from(cluster, allRepairs(cluster)).map([](DirectedRun start) {
        return StallSearch(std::move(start));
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
    for (const ServerSet& stopped : minoritiesOf(run.cluster())) {
        if (auto witness = stallAfter(run, stopped)) {
            finding_.witness = Shared(std::move(*witness));
            finding_.ending = Ending::found;
            return false;
        }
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
    return {QT_TRANSLATE_NOOP("text", "A connected majority went on committing in each case that was tried: %1, after "
                                      "up to %2 large steps such as elections, commands and crashes."),
            {statesOf(finding_.states), number(finding_.depth)}};
}

} // namespace raft::explore
