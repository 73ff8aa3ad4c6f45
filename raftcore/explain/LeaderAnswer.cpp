// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Majorities.h"
#include "raftcore/explain/Questions.h"
#include "raftcore/explain/Reach.h"

#include <algorithm>
#include <utility>

// Why nobody leads, and why a server does not campaign (§5.2, §5.4.1).

namespace raft {

namespace {

bool campaigns(const Host& host) {
    const Role role = host.server.state().role;
    return host.isActive() && (role == Role::candidate || role == Role::preCandidate);
}

/// The time left on a timer, in whole milliseconds.
std::string timeLeft(const Cluster& cluster, const Due& timer) {
    return number((std::max<Time>(0, timer.time - cluster.now()) + 999) / 1000);
}

/// The candidate with the highest term and then the most votes; null if there is none.
const Host* bestCandidate(const Cluster& cluster) {
    const Host* best = nullptr;
    const auto rank = [](const Host& host) {
        return std::pair(host.server.state().persistent.currentTerm, host.server.state().votesGranted.size());
    };
    for (const Host& host : cluster.hosts()) {
        if (campaigns(host) && (!best || rank(host) > rank(*best)))
            best = &host;
    }
    return best;
}

/// Among the servers that may campaign, the one whose timer expires first; among those without a timer, the one with
/// the highest term. Null if none is running.
const Host* nextCandidate(const Cluster& cluster) {
    const Host* next = nullptr;
    const auto isBefore = [](const Host& a, const Host& b) {
        if (a.electionTimer.time != b.electionTimer.time)
            return a.electionTimer.time < b.electionTimer.time;
        return a.server.state().persistent.currentTerm > b.server.state().persistent.currentTerm;
    };
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && host.server.mayCampaign() && (!next || isBefore(host, *next)))
            next = &host;
    }
    return next;
}

/// Among the servers that may campaign, one with the most up-to-date log, which therefore knows the latest
/// configuration.
const Host& latestOf(const Cluster& cluster, const Host& first) {
    const Host* latest = &first;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && host.server.mayCampaign() &&
            explaining::isBehind(latest->server.state().persistent.log, host.server.state().persistent.log))
            latest = &host;
    }
    return *latest;
}

/// Adds a sentence if several election timers expire before any of the servers can hear from the others, and if
/// near-equal timeouts make this recur (§5.2).
bool addRivals(const Cluster& cluster, Text& text) {
    const Host* first = nextCandidate(cluster);
    if (!first || !first->electionTimer.isSet())
        return false;
    ServerSet rivals;
    const auto delay = [&cluster, first](const Host& host) {
        return cluster.linkTiming(first->id(), host.id()).latency.low;
    };
    Time travels = kNever;
    for (const Host& host : cluster.hosts()) {
        const bool isTimed = host.isActive() && host.server.mayCampaign() && host.electionTimer.isSet();
        if (!isTimed || (&host != first && host.electionTimer.time - first->electionTimer.time > delay(host)))
            continue;
        rivals.insert(host.id());
        if (&host != first)
            travels = std::min(travels, delay(host));
    }
    if (rivals.size() < 2)
        return false;
    text.next.push_back({QT_TRANSLATE_NOOP("text", "The election timers of %1 run out together: %2 ms are left."),
                         {explaining::namesOf(rivals, cluster), timeLeft(cluster, first->electionTimer)}});
    const TimeRange& timeout = cluster.timing().electionTimeout;
    if (timeout.high - timeout.low > travels)
        return false;
    text.next.push_back(
        {timeout.low == timeout.high
             ? QT_TRANSLATE_NOOP("text", "All election timeouts last %1 ms, so the same servers can campaign together "
                                         "again and again, and split the votes. Raft draws timeouts at random to "
                                         "prevent that.")
             : QT_TRANSLATE_NOOP("text", "All election timeouts last %1 to %2 ms, so the same servers can campaign "
                                         "together again and again, and split the votes. Raft draws timeouts that "
                                         "differ more to prevent that."),
         {milliseconds(timeout.low), milliseconds(timeout.high)}});
    return true;
}

/// How many votes a candidate has, or pre-votes before it campaigns; the template is about one majority or two.
Text votesText(const Cluster& cluster, const ServerState& candidate) {
    const Configuration& now = candidate.configuration;
    const bool asksFirst = candidate.role == Role::preCandidate;
    std::vector<std::string> values = explaining::majorityCounts(now, candidate.votesGranted);
    values.insert(values.begin(),
                  {cluster.nameOf(candidate.id), number(candidate.persistent.currentTerm + (asksFirst ? 1 : 0))});
    if (!now.outgoing.empty()) {
        return {asksFirst ? QT_TRANSLATE_NOOP(
                                "text", "%1 asks whether it could win term %2, and has pre-votes from %3 of the %4 new "
                                        "voters and from %6 of the %7 old ones; a majority of both is needed.")
                          : QT_TRANSLATE_NOOP("text", "%1 campaigns in term %2, and has the votes of %3 of the %4 new "
                                                      "voters and of %6 of the %7 old ones; a majority of both is "
                                                      "needed."),
                values};
    }
    return {
        asksFirst
            ? QT_TRANSLATE_NOOP(
                  "text",
                  "%1 asks whether it could win term %2, and has pre-votes from %3 of the %4 voters; a majority is %5.")
            : QT_TRANSLATE_NOOP("text", "%1 campaigns in term %2, and has the votes of %3 of the %4 voters; "
                                        "a majority is %5."),
        values};
}

/// The replies that a candidate has received, and why the others are missing.
Diagnosis campaignAnswer(const Cluster& cluster, const ServerState& candidate) {
    Text text = votesText(cluster, candidate);
    const ServerSet denials = candidate.votesDenied.intersection(candidate.configuration.allVoters());
    if (!denials.empty())
        text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 said no."), {explaining::namesOf(denials, cluster)}});
    ServerSet silent = candidate.configuration.allVoters().without(candidate.votesGranted.united(denials));
    silent.erase(candidate.id);
    const bool asksFirst = candidate.role == Role::preCandidate;
    const ServerSet away = explaining::addObstacles(cluster, candidate.id, silent,
                                                    asksFirst ? MessageKind::preVote : MessageKind::requestVote, text);
    silent = silent.without(away);
    // Waiting does not help a candidate that cannot win.
    if (!silent.empty() && candidate.configuration.isMajority(candidate.votesGranted.united(silent))) {
        text.next.push_back({silent.size() == 1 ? QT_TRANSLATE_NOOP("text", "%1's answer has not arrived.")
                                                : QT_TRANSLATE_NOOP("text", "The answers of %1 have not arrived."),
                             {explaining::namesOf(silent, cluster)}});
    }
    explaining::addOutdatedConfigurations(cluster, text);
    const bool isSplit = addRivals(cluster, text);
    return {std::move(text), isSplit ? Rule::randomizedTimeouts : asksFirst ? Rule::preVote : Rule::candidates2};
}

/// Names the running servers that are not voters in `candidate`'s configuration.
void addStrangers(const Cluster& cluster, const ServerState& candidate, Text& text) {
    const ServerSet voters = candidate.configuration.allVoters();
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && host.server.mayCampaign() && !voters.contains(host.id()))
            text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 is running, but has no vote in %2's configuration."),
                                 {cluster.nameOf(host.id()), cluster.nameOf(candidate.id)}});
    }
}

/// Adds a sentence if too few voters are left for a majority.
void addMinority(const ServerState& state, const ServerSet& away, Text& text) {
    const Configuration& now = state.configuration;
    const ServerSet near = state.configuration.allVoters().without(away);
    if (now.isMajority(near))
        return;
    text.next.push_back({now.outgoing.empty()
                             ? QT_TRANSLATE_NOOP("text", "That leaves %1 of the %2 voters; a majority is %3.")
                             : QT_TRANSLATE_NOOP("text", "That leaves %1 of the %2 new voters and %4 of the %5 old "
                                                         "ones; a majority of both is needed."),
                         explaining::majorityCounts(now, near)});
}

/// Nobody campaigns: says whose timer expires next, and which servers it can reach.
Diagnosis silenceAnswer(const Cluster& cluster) {
    const Host* next = nextCandidate(cluster);
    if (!next) {
        Text text = QT_TRANSLATE_NOOP("text", "No server that may campaign is running.");
        ServerSet idle;
        for (const Host& host : cluster.hosts()) {
            if (!host.isActive())
                idle.insert(host.id());
        }
        explaining::addObstacles(cluster, 0, idle, MessageKind::requestVote, text);
        return {std::move(text), Rule::candidates2};
    }
    Text text = QT_TRANSLATE_NOOP("text", "Nobody campaigns.");
    Rule rule = Rule::followers2;
    if (!next->electionTimer.isSet()) {
        text = QT_TRANSLATE_NOOP("text", "Nobody campaigns, and no election timer is running.");
    } else if (addRivals(cluster, text)) {
        rule = Rule::randomizedTimeouts;
    } else if (text.next.empty()) {
        text.next.push_back({QT_TRANSLATE_NOOP("text", "%1's election timer is the next to run out: %2 ms are left."),
                             {cluster.nameOf(next->id()), timeLeft(cluster, next->electionTimer)}});
    }
    const ServerState& state = latestOf(cluster, *next).server.state();
    const ServerSet away =
        explaining::addObstacles(cluster, state.id, state.configuration.allVoters(), MessageKind::requestVote, text);
    addMinority(state, away, text);
    if (!explaining::addOutdatedConfigurations(cluster, text))
        addStrangers(cluster, state, text);
    return {std::move(text), rule};
}

/// Names the leader, and what keeps the others from hearing it.
Text leadershipText(const Cluster& cluster, const ServerState& leader) {
    Text text{QT_TRANSLATE_NOOP("text", "%1 leads term %2."),
              {cluster.nameOf(leader.id), number(leader.persistent.currentTerm)}};
    if (cluster.findHost(leader.id)->paused) {
        text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 is paused."), {cluster.nameOf(leader.id)}});
        return text;
    }
    Text obstacles;
    const ServerSet away = explaining::addObstacles(cluster, leader.id, leader.configuration.allVoters(),
                                                    MessageKind::appendEntries, obstacles);
    if (leader.configuration.isMajority(leader.configuration.allVoters().without(away)))
        return text;
    text.next = std::move(obstacles.next);
    addMinority(leader, away, text);
    return text;
}

/// Why a follower whose election timer runs does not campaign.
Diagnosis followerAnswer(const Cluster& cluster, const Host& host) {
    const ServerState& state = host.server.state();
    const std::string name = cluster.nameOf(host.id());
    const std::string left = timeLeft(cluster, host.electionTimer);
    const std::string term = number(state.persistent.currentTerm);
    const bool hasLeader = state.leader != 0 && state.leader != host.id();
    if (hasLeader && cluster.timing().heartbeats == TimerMode::automatic &&
        explaining::isHeardLeading(cluster, state.leader, state.persistent.currentTerm, host.id())) {
        return {{QT_TRANSLATE_NOOP("text", "%1 does not campaign: each message from %2, the leader of term %3, "
                                           "restarts its election timer. %4 ms of it are left."),
                 {name, cluster.nameOf(state.leader), term, left}},
                Rule::electionTimer};
    }
    Text text{QT_TRANSLATE_NOOP("text", "%1 does not campaign yet: %2 ms of its election timer are left."),
              {name, left}};
    if (hasLeader) {
        text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 has heard from %2 as the leader of term %3."),
                             {name, cluster.nameOf(state.leader), term}});
        ServerSet ends;
        ends.insert(state.leader);
        if (!explaining::passes(cluster, MessageKind::appendEntries, state.leader, host.id()))
            ends.insert(host.id());
        explaining::addObstacles(cluster, state.leader, ends, MessageKind::appendEntries, text);
        const ServerState& other = cluster.server(state.leader);
        if (!other.configuration.members().contains(host.id()))
            text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 no longer counts %2 as a member."),
                                 {cluster.nameOf(state.leader), name}});
        if (!cluster.findHost(state.leader)->stopped &&
            (other.role != Role::leader || other.persistent.currentTerm != state.persistent.currentTerm))
            text.next.push_back(
                {QT_TRANSLATE_NOOP("text", "%1 no longer leads that term."), {cluster.nameOf(state.leader)}});
    }
    return {std::move(text), Rule::followers2};
}

} // namespace

Diagnosis whyNobodyLeads(const Cluster& cluster) {
    if (const ServerId leader = cluster.leader())
        return {leadershipText(cluster, cluster.server(leader)), Rule::candidates2, Outlook::reached};
    const Host* candidate = bestCandidate(cluster);
    Diagnosis answer = candidate ? campaignAnswer(cluster, candidate->server.state()) : silenceAnswer(cluster);
    if (!cluster.hasGuests() && explaining::followsEveryRule(cluster) && nextCandidate(cluster) &&
        !explaining::mayElect(cluster))
        addSentences(answer.text, std::exchange(answer.text, explaining::noElectionText(cluster)));
    return answer;
}

Diagnosis whyNotCampaigning(const Cluster& cluster, ServerId server) {
    const Host& host = *cluster.findHost(server);
    const ServerState& state = host.server.state();
    const std::string name = cluster.nameOf(server);
    if (host.stopped)
        return {{QT_TRANSLATE_NOOP("text", "%1 is stopped."), {name}}, Rule::restartFromDisk};
    if (host.paused)
        return {{QT_TRANSLATE_NOOP("text", "%1 is paused."), {name}}, Rule::followers2};
    if (state.role == Role::leader)
        return {leadershipText(cluster, state), Rule::leaders1, Outlook::reached};
    if (state.role != Role::follower) {
        Diagnosis answer = campaignAnswer(cluster, state);
        answer.outlook = Outlook::reached;
        return answer;
    }
    if (!host.server.mayCampaign())
        return {{QT_TRANSLATE_NOOP("text", "%1 does not campaign: in its own configuration it has no vote."), {name}},
                Rule::configurationInForce};
    if (host.electionTimer.isSet())
        return followerAnswer(cluster, host);
    // A leader that steps down without starting its timer makes a mistake.
    return {{cluster.timing().electionTimers == TimerMode::manual
                 ? QT_TRANSLATE_NOOP("text", "%1 does not campaign by itself: the election timers are manual.")
                 : QT_TRANSLATE_NOOP("text", "%1 does not campaign: its election timer is not running."),
             {name}},
            Rule::followers2};
}

} // namespace raft
