// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/DirectedRun.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/search/Captions.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/Elections.h"

namespace raft::explore {

ClusterConfiguration withManualTimers(ClusterConfiguration start) {
    start.timing.link.latency = {kStepTime, kStepTime};
    start.timing.electionTimers = start.timing.heartbeats = TimerMode::manual;
    return start;
}

Expected<DirectedRun> DirectedRun::from(const Cluster& cluster, const Repairs& repairs) {
    WitnessReplay calm({cluster}, goal::Logs{});
    if (auto prepared = calm.prepare(repairs); !prepared)
        return std::unexpected(prepared.error());
    DirectedRun run(calm.cluster());
    run.witness_ = calm.witness();
    run.restoring_ = calm.restoring();
    run.exchange();
    if (!repairs.empty())
        run.caption(captionOf(repairs, cluster));
    run.witness_.steps = 0;
    return run;
}

bool DirectedRun::keepsPromises() { return safety_.conclude(cluster_) && safety_.holds(); }

bool DirectedRun::act(const Action& action) {
    PlacedAction placed{cluster_.eventCount(), cluster_.now(), action};
    const auto record = cluster_.act(action);
    if (!record)
        return false;
    witness_.actions.push_back(std::move(placed));
    safety_.observe(cluster_, *record);
    return true;
}

void DirectedRun::step() {
    const EventRecord record = cluster_.step();
    safety_.observe(cluster_, record);
}

void DirectedRun::exchange(const std::function<bool(const Message&)>& isWanted) {
    // Servers with defects can answer each other for ever.
    constexpr std::size_t kMostEvents = 20'000;
    for (std::size_t events = 0;; ++events) {
        for (const InFlight& flight : std::vector(cluster_.inFlight())) {
            if (!isWanted || events > kMostEvents || !isWanted(*flight.message))
                act(action::Drop{{flight.id, {}}});
        }
        if (cluster_.isQuiet() || cluster_.nextEventTime() == kNever || events > 2 * kMostEvents)
            return;
        step();
    }
}

void DirectedRun::wait(Time duration) {
    const Time end = cluster_.now() + duration;
    while (cluster_.nextEventTime() <= end)
        step();
    cluster_.advanceTo(end);
}

void DirectedRun::caption(Text text) {
    // Two captions cannot share a moment.
    if (!witness_.captions.empty() && witness_.captions.back().events == cluster_.eventCount())
        act(action::SetWeather{});
    witness_.captions.push_back({cluster_.eventCount(), cluster_.now(), std::move(text)});
    ++witness_.steps;
    cluster_.advanceTo(std::min(cluster_.now() + kStepTime, cluster_.nextEventTime()));
}

bool DirectedRun::elect(ServerId candidate, Term term, const ServerSet& asked) {
    // A file can start servers billions of terms apart.
    constexpr Term kMostTimeouts = 1'000;
    const auto termOf = [this](ServerId id) { return cluster_.server(id).persistent.currentTerm; };
    Text text;
    // A leader has no election timer.
    if (termOf(candidate) < term && cluster_.server(candidate).role == Role::leader)
        text = {QT_TRANSLATE_NOOP("text", "%1 crashes and restarts."), {cluster_.nameOf(candidate)}};
    for (Term reached = termOf(candidate); reached < term; ++reached) {
        if (cluster_.server(candidate).role == Role::leader &&
            !(act(action::Stop{candidate}) && act(action::Restart{candidate})))
            return false;
        if (term - reached > kMostTimeouts || !act(action::Timeout{candidate}))
            return false;
        exchange([&](const Message& message) {
            return message.isReply() || message.kind() == MessageKind::preVote ||
                   (message.kind() == MessageKind::requestVote && message.term == term && asked.contains(message.to));
        });
    }
    ServerSet voters;
    for (const ServerId id : asked) {
        if (id != candidate && termOf(id) == termOf(candidate) && cluster_.server(id).persistent.votedFor == candidate)
            voters.insert(id);
    }
    const bool wins = cluster_.server(candidate).role == Role::leader;
    addSentences(text, wins ? story::victoryText(cluster_, candidate, voters)
                            : Text(QT_TRANSLATE_NOOP("text", "%1 campaigns in term %3, and gets too few votes."),
                                   {cluster_.nameOf(candidate), {}, number(term)}));
    caption(std::move(text));
    return wins;
}

bool DirectedRun::elect(ServerId candidate) {
    return elect(candidate, highestTermIn(cluster_) + 1, cluster_.servers());
}

bool DirectedRun::submit(ServerId leader) {
    const Command command{CommandKind::set, "x", number(++commands_), {}};
    const Index index = cluster_.server(leader).persistent.log.lastIndex() + 1;
    if (!act(action::Submit{command, leader}))
        return false;
    exchange();
    caption({QT_TRANSLATE_NOOP("text", "%1 appends “%2” at index %3."),
             {cluster_.nameOf(leader), command.text(), number(index)}});
    return cluster_.server(leader).persistent.log.lastIndex() >= index;
}

bool DirectedRun::replicate(ServerId leader, ServerId follower, Index length) {
    const Log source = cluster_.server(leader).persistent.log;
    const Log former = cluster_.server(follower).persistent.log;
    const auto agreesAt = [&source](const Log& log, Index index) {
        return log.has(index) && log.termAt(index) == source.termAt(index);
    };
    const auto isDone = [&] { return agreesAt(cluster_.server(follower).persistent.log, length); };
    if (!source.has(length) || !act(action::Heartbeat{leader}))
        return false;
    exchange([&](const Message& message) { return message.from == follower || (message.to == follower && !isDone()); });
    const bool isKept = former.lastIndex() <= source.baseIndex() ||
                        (source.has(former.lastIndex()) && agreesAt(former, former.lastIndex()));
    caption({isKept ? QT_TRANSLATE_NOOP("text", "%1 accepts %2's entries up to index %4.")
                    : QT_TRANSLATE_NOOP("text", "%1 replaces its conflicting entries by %2's, up to index %4."),
             {cluster_.nameOf(follower), cluster_.nameOf(leader), {}, number(length)}});
    return isDone();
}

bool DirectedRun::replicate(ServerId leader) {
    if (!act(action::Heartbeat{leader}))
        return false;
    exchange([](const Message& /*message*/) { return true; });
    const ServerState& own = cluster_.server(leader);
    caption({QT_TRANSLATE_NOOP("text", "%1 replicates its log, and commits it up to index %2."),
             {cluster_.nameOf(leader), number(own.commitIndex)}});
    return own.commitIndex == own.persistent.log.lastIndex();
}

Witness DirectedRun::finish() {
    for (auto action = restoring_.rbegin(); action != restoring_.rend(); ++action)
        act(*action);
    return std::move(witness_);
}

} // namespace raft::explore
