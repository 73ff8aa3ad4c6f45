// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Standing.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/simulation/Parting.h"
#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/LogValues.h"
#include "raftcore/story/Names.h"

#include <algorithm>

namespace raft::story {

bool isPredictable(const Cluster& cluster) { return !cluster.hasGuests() && explaining::followsEveryRule(cluster); }

bool leads(const Host& host) {
    return !host.stopped && host.knows(part::kRole) && host.server.state().role == Role::leader;
}

ServerId knownLeader(const Cluster& cluster) {
    const ServerId leader = cluster.leader();
    return leader != 0 && leads(*cluster.findHost(leader)) ? leader : 0;
}

ServerId furthestAhead(const Cluster& cluster, ServerId asker, MessageKind request) {
    const auto termOf = [&cluster](ServerId id) { return cluster.server(id).persistent.currentTerm; };
    ServerId ahead = asker;
    for (const ServerId id : reachOf(cluster, asker, request))
        ahead = cluster.findHost(id) && termOf(id) > termOf(ahead) ? id : ahead;
    return ahead;
}

/// The leader, the servers that have confirmed its entry at this index, and those whose answers are under way.
static ServerSet confirmersOf(const Cluster& cluster, ServerId leader, Index index) {
    ServerSet confirmers = explaining::answersUnderWay(cluster, leader);
    for (const Host& host : cluster.hosts()) {
        const Progress* peer = cluster.server(leader).progressOf(host.id());
        if (host.id() == leader || (peer && peer->matchIndex >= index))
            confirmers.insert(host.id());
    }
    return confirmers;
}

/// Counts what the leader knows to be stored, and what it can still hear of.
static bool mayCommitAnything(const Cluster& cluster, ServerId leader) {
    const ServerState& state = cluster.server(leader);
    ServerSet holders = reachOf(cluster, leader, MessageKind::appendEntries)
                            .united(confirmersOf(cluster, leader, state.commitIndex + 1));
    for (const Host& host : cluster.hosts()) {
        // A full disk still confirms what it has.
        const bool confirms = host.isActive() && host.server.state().persistent.log.lastIndex() > state.commitIndex &&
                              explaining::passes(cluster, MessageKind::appendEntries, leader, host.id()) &&
                              explaining::passes(cluster, MessageKind::appendEntriesReply, host.id(), leader);
        if (confirms)
            holders.insert(host.id());
    }
    return state.persistent.log.lastIndex() > state.commitIndex ? state.configuration.isMajority(holders) : false;
}

bool mayCommitNewEntries(const Cluster& cluster, ServerId leader) {
    const ServerState& state = cluster.server(leader);
    if (reachesMajority(cluster, leader, MessageKind::appendEntries))
        return true;
    // The next configuration can have a majority within reach.
    const bool isChanging = !state.configuration.outgoing.empty() || state.nextConfiguration || state.pendingChange;
    return isChanging && (state.configurationIndex <= state.commitIndex || mayCommitAnything(cluster, leader));
}

/// Such a server looks healthy, so it would seem to be cut off. Empty if no voter within reach has a full disk.
static Text fullDisksText(const Cluster& cluster, ServerId leader) {
    ServerSet full;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && host.diskState == DiskState::full &&
            cluster.server(leader).configuration.isVoter(host.id()) &&
            (host.id() == leader || explaining::passes(cluster, MessageKind::appendEntries, leader, host.id())))
            full.insert(host.id());
    }
    if (full.empty())
        return {};
    return counted(full.size(), kRunsWithFullDisk, QT_TRANSLATE_NOOP("text", "%1 run, but their disks are full."),
                   {serverNames(full, cluster)});
}

Text shortfallOf(const Cluster& cluster, ServerId asker, MessageKind request) {
    if (Text full = fullDisksText(cluster, asker); !full.empty() && request == MessageKind::appendEntries) {
        ServerSet down;
        for (const Host& host : cluster.hosts()) {
            if (host.stopped && cluster.server(asker).configuration.isVoter(host.id()))
                down.insert(host.id());
        }
        // That is the other half of the reason.
        if (down.size() == 1 && full.source == kRunsWithFullDisk)
            full = {QT_TRANSLATE_NOOP("text", "%2 is down, and the disk of %1 is full."),
                    {full.arguments.front(), serverNames(down, cluster)}};
        addSentences(full, QT_TRANSLATE_NOOP("text", "That leaves too few for a commit."));
        return full;
    }
    const Configuration& members = cluster.server(asker).configuration;
    const ServerSet reached = reachOf(cluster, asker, request);
    const auto share = [&](const char* sentence, const ServerSet& voters) {
        return Text(sentence,
                    {cluster.nameOf(asker), number(reached.intersection(voters).size()),
                     members.outgoing.empty() ? countOfVoters(voters, cluster) : serverNames(voters, cluster)});
    };
    const auto isOnlyHalfLinked = [&](const Host& host) {
        return host.isActive() && !reached.contains(host.id()) &&
               explaining::passes(cluster, request, asker, host.id());
    };
    if (members.outgoing.empty() && std::ranges::any_of(cluster.hosts(), isOnlyHalfLinked))
        return share(kHearsOnly, members.voters);
    // The picture counts the votes that a candidate has so far, and a count of servers would seem to contradict that.
    if (members.outgoing.empty() && request == MessageKind::requestVote)
        return {kGetsTooFewVotes,
                {cluster.nameOf(asker), number(reached.intersection(members.voters).size()),
                 number(members.voters.size())}};
    if (members.outgoing.empty())
        return share(kReachesOnly, members.voters);
    if (reached.intersection(members.voters).size() >= members.votesNeeded())
        return share(QT_TRANSLATE_NOOP("text", "%1 needs both majorities, but reaches only %2 of the old voters %3."),
                     members.outgoing);
    Text text = share(kLacksNewMajority, members.voters);
    if (2 * reached.intersection(members.outgoing).size() <= members.outgoing.size())
        addSentences(text, QT_TRANSLATE_NOOP("text", "It lacks the old majority, too."));
    return text;
}

Prospect prospectOf(const Cluster& cluster) {
    if (!isPredictable(cluster))
        return Prospect::unknown;
    const ServerId leader = cluster.leader();
    if (leader == 0 || cluster.findHost(leader)->paused)
        return explaining::mayElect(cluster) ? Prospect::electionPossible : Prospect::electionImpossible;
    if (reachesMajority(cluster, leader, MessageKind::appendEntries))
        return Prospect::leaderHasMajority;
    return mayCommitNewEntries(cluster, leader) ? Prospect::unknown : Prospect::leaderLacksMajority;
}

/// `isFinal` says that it cannot commit the entries that it has, either.
static Text powerlessText(const Cluster& cluster, ServerId leader, bool isFinal) {
    const Configuration& members = cluster.server(leader).configuration;
    if (!members.outgoing.empty()) {
        Text text(isFinal ? QT_TRANSLATE_NOOP("text", "%1 still leads, but cannot commit.")
                          : QT_TRANSLATE_NOOP("text", "%1 still leads, but cannot commit new commands."),
                  {cluster.nameOf(leader)});
        addSentences(text, shortfallOf(cluster, leader, MessageKind::appendEntries));
        return text;
    }
    Text text(isFinal
                  ? kCannotCommit
                  : QT_TRANSLATE_NOOP("text", "%1 still leads, but with only %2 of %3 it cannot commit new commands."),
              {cluster.nameOf(leader),
               number(reachOf(cluster, leader, MessageKind::appendEntries).intersection(members.voters).size()),
               countOfVoters(members.voters, cluster)});
    const auto hears = [&](const Host& host) {
        return host.id() == leader ||
               (host.isActive() && explaining::passes(cluster, MessageKind::appendEntries, leader, host.id()));
    };
    addSentences(text, fullDisksText(cluster, leader));
    if (std::all_of(cluster.hosts().begin(), cluster.hosts().end(), hears))
        addSentences(text, kHeartbeatsGoOn);
    return text;
}

/// For a leader that sends nothing more, or nothing that arrives.
static Text silenceText(const Cluster& cluster, ServerId leader) {
    for (const InFlight& each : cluster.inFlight()) {
        const Host* receiver = cluster.findHost(each.message->to);
        if (const auto commands = commandsIn(*each.message); !commands.empty() && each.message->from == leader &&
                                                             each.fate == LossReason::none && receiver &&
                                                             receiver->isActive())
            return {QT_TRANSLATE_NOOP("text", "%1 has already sent %2, but no heartbeat follows."),
                    {cluster.nameOf(leader), commandNames(commands)}};
    }
    return QT_TRANSLATE_NOOP("text", "The others will hear nothing from their leader.");
}

/// Whether all running servers follow a stopped one whose messages would still reach them, and who could not hear them.
static bool followDeafLeader(const Cluster& cluster) {
    return std::ranges::all_of(cluster.hosts(), [&cluster](const Host& host) {
        const Host* leader = cluster.findHost(host.server.state().leader);
        return host.stopped || (leader && leader->stopped &&
                                explaining::passes(cluster, MessageKind::appendEntries, leader->id(), host.id()) &&
                                !explaining::passes(cluster, MessageKind::appendEntriesReply, host.id(), leader->id()));
    });
}

/// Whether half of the voters run out of a leader's reach, and are no majority either.
static bool isOtherHalfStuck(const Cluster& cluster, ServerId leader) {
    const ServerSet& voters = cluster.server(leader).configuration.voters;
    const auto isApart = [&](const Host& host) {
        return host.isActive() && voters.contains(host.id()) && cluster.network().isCut(leader, host.id());
    };
    const auto apart = static_cast<std::size_t>(std::ranges::count_if(cluster.hosts(), isApart));
    return apart > 1 && 2 * apart == voters.size() && !explaining::mayElect(cluster);
}

/// Names the voters that are down, if the servers cut off from a leader would be a majority with them.
static Text otherSideShortText(const Cluster& cluster, ServerId leader) {
    const Configuration& members = cluster.server(leader).configuration;
    ServerSet apart;
    ServerSet down;
    for (const Host& host : cluster.hosts()) {
        if (members.isVoter(host.id()) && cluster.network().isCut(leader, host.id()))
            (host.isActive() ? apart : down).insert(host.id());
    }
    if (apart.empty() || members.isMajority(apart) || !members.isMajority(apart.united(down)) ||
        sidesOf(cluster.network(), cluster.servers()).size() != 2)
        return {};
    return {kOtherSideIsShort, {serverNames(down, cluster)}};
}

Text gainOfChangeText(const Cluster& cluster, ServerId leader) {
    const ServerSet reached = reachOf(cluster, leader, MessageKind::appendEntries);
    // The leader may have joined later.
    const Configuration& first = *cluster.hosts().front().initial;
    const ServerSet& voters = cluster.server(leader).configuration.voters;
    const bool hasNewVoters = !voters.without(first.voters).empty();
    // Without the change, a removed server that runs would count, and those beyond a cut might be the majority.
    const auto mightCount = [&](const Host& host) {
        return host.isActive() && first.voters.contains(host.id()) &&
               (!voters.contains(host.id()) || (hasNewVoters && !reached.contains(host.id())));
    };
    const ServerSet left = reached.intersection(first.voters);
    if (left.empty() || first.isMajority(left) || std::ranges::any_of(cluster.hosts(), mightCount))
        return {};
    return {kTooFewBeforeChange, {number(left.size()), number(first.voters.size())}};
}

bool isSlowLink(const Cluster& cluster, ServerId one, ServerId other) {
    const auto isSlow = [&cluster](ServerId from, ServerId to) {
        const LinkTiming* own = cluster.network().ownTiming(from, to);
        return own && own->latency.low > cluster.timing().link.latency.high;
    };
    return isSlow(one, other) || isSlow(other, one);
}

/// Empty unless one follower within reach has a slow disk or a slow link, and the others are too few.
static Text neededSlowServerText(const Cluster& cluster, ServerId leader) {
    const ServerSet reached = reachOf(cluster, leader, MessageKind::appendEntries);
    const Configuration& members = cluster.server(leader).configuration;
    const auto hasSlowDisk = [&cluster](ServerId id) { return cluster.findHost(id)->diskState == DiskState::slow; };
    ServerSet slow;
    for (const Host& host : cluster.hosts()) {
        if (const ServerId id = host.id();
            reached.contains(id) && members.isVoter(id) && (hasSlowDisk(id) || isSlowLink(cluster, leader, id)))
            slow.insert(id);
    }
    if (slow.size() != 1 || slow.contains(leader) || members.isMajority(reached.without(slow)))
        return {};
    return {hasSlowDisk(*slow.begin()) ? kNeedsSlowDisk : kNeedsSlowLink, {serverNames(slow, cluster)}};
}

Text prospectText(const Cluster& cluster, Prospect now, Prospect before) {
    const ServerId leader = cluster.leader();
    if (now == Prospect::leaderLacksMajority) {
        Text text = powerlessText(cluster, leader, !mayCommitAnything(cluster, leader));
        addSentences(text, isOtherHalfStuck(cluster, leader) ? Text(kOthersCannotElect)
                                                             : otherSideShortText(cluster, leader));
        return text;
    }
    if (now == Prospect::electionImpossible)
        return explaining::noElectionText(cluster);
    if (now == Prospect::electionPossible && before == Prospect::electionImpossible)
        return kCanElectAgain;
    if (now == Prospect::electionPossible && before == Prospect::leaderLacksMajority && followDeafLeader(cluster))
        return kOthersCanElectNow;
    if (now == Prospect::electionPossible)
        return leader == 0 ? kNobodyLeads : silenceText(cluster, leader);
    // A higher term within reach or under way is about to end its rule.
    const auto deposes = [&](const InFlight& each) {
        return each.message->to == leader && each.message->kind() == MessageKind::requestVote &&
               each.fate == LossReason::none && each.message->term > cluster.server(leader).persistent.currentTerm;
    };
    if (now == Prospect::unknown || furthestAhead(cluster, leader, MessageKind::appendEntries) != leader ||
        std::any_of(cluster.inFlight().begin(), cluster.inFlight().end(), deposes))
        return {};
    const Configuration& members = cluster.server(leader).configuration;
    const ServerSet reached = reachOf(cluster, leader, MessageKind::appendEntries);
    // The picture of a joint configuration counts confirmations, and other counts would seem to contradict those.
    if (!members.outgoing.empty())
        return {before == Prospect::leaderHasMajority ? kKeepsBothMajorities : kReachesBothAgain,
                {cluster.nameOf(leader)}};
    Text text(before == Prospect::leaderHasMajority ? kKeepsMajority : kReachesAgain,
              {cluster.nameOf(leader), number(reached.intersection(members.voters).size()),
               countOfVoters(members.voters, cluster)});
    if (before == Prospect::leaderHasMajority)
        addSentences(text, gainOfChangeText(cluster, leader));
    addSentences(text, neededSlowServerText(cluster, leader));
    return text;
}

Text unopposedText(const Cluster& cluster, ServerId follower) {
    const ServerId leader = knownLeader(cluster);
    if (leader == 0 || leader == follower || !isPredictable(cluster))
        return {};
    const Log& leading = cluster.server(leader).persistent.log;
    const Log& log = cluster.server(follower).persistent.log;
    const Index next = leading.lastIndex() + 1;
    if (!log.has(next) || !log.at(next).command() || log.termAt(next - 1) != leading.lastTerm() ||
        log.lastTerm() >= cluster.server(leader).persistent.currentTerm)
        return {};
    return {QT_TRANSLATE_NOOP("text", "%1 keeps %2, since the leader has nothing else in its place."),
            {cluster.nameOf(follower), commandNames({{next, log.at(next)}})}};
}

Text heldUpCommitText(const Cluster& cluster, const Message& lost) {
    const auto* answer = std::get_if<AppendEntriesReply>(&lost.body);
    if (!answer || !answer->success || !isPredictable(cluster) || knownLeader(cluster) != lost.to)
        return {};
    const ServerState& leader = cluster.server(lost.to);
    const Log& log = leader.persistent.log;
    const Index index = answer->matchIndex;
    if (lost.term != leader.persistent.currentTerm || index <= leader.commitIndex ||
        !holdsEntry(log, index, lost.term) || !log.at(index).command())
        return {};
    ServerSet holders;
    for (const Host& host : cluster.hosts()) {
        if (holdsEntry(host.server.state().persistent.log, index, lost.term))
            holders.insert(host.id());
    }
    if (!leader.configuration.isMajority(holders) ||
        leader.configuration.isMajority(confirmersOf(cluster, lost.to, index)))
        return {};
    return {kHeldUnknown, {cluster.nameOf(lost.to), commandNames({{index, log.at(index)}})}};
}

Text changeOfMajority(const Cluster& before, const Cluster& after) {
    const Prospect earlier = prospectOf(before);
    const Prospect now = prospectOf(after);
    if (earlier == Prospect::unknown || now == Prospect::unknown)
        return {};
    const bool hadOne = earlier == Prospect::leaderHasMajority || explaining::mayElect(before);
    const bool hasOne = now == Prospect::leaderHasMajority || explaining::mayElect(after);
    if (hadOne && !hasOne && now == Prospect::leaderLacksMajority &&
        after.server(after.leader()).configuration.outgoing.empty()) {
        const ServerSet& voters = after.server(after.leader()).configuration.voters;
        return {QT_TRANSLATE_NOOP("text", "No majority is left: %1 has only %2 of %3."),
                {after.nameOf(after.leader()),
                 number(reachOf(after, after.leader(), MessageKind::appendEntries).intersection(voters).size()),
                 number(voters.size())}};
    }
    if (hadOne != hasOne)
        return hasOne ? QT_TRANSLATE_NOOP("text", "A majority is back.")
                      : QT_TRANSLATE_NOOP("text", "No majority is left.");
    if (earlier == Prospect::leaderHasMajority && now == Prospect::leaderLacksMajority)
        return {QT_TRANSLATE_NOOP("text", "%1 has no majority."), {after.nameOf(after.leader())}};
    return {};
}

static Text leaderText(const Cluster& cluster, const Host& leader) {
    const std::string name = cluster.nameOf(leader.id());
    const std::string term = number(leader.server.state().persistent.currentTerm);
    if (!leader.knows(part::kCurrentTerm))
        return {QT_TRANSLATE_NOOP("text", "%1 leads."), {name}};
    // A leader that has not applied all that is committed would name an old value.
    const bool isCurrent = !leader.isGuest() && leader.server.state().lastApplied == cluster.committed().lastIndex();
    if (const std::string key = isCurrent && leader.store.keys().empty()
                                    ? deletedKey(cluster.committed(), cluster.committed().lastIndex())
                                    : std::string();
        !key.empty())
        return {QT_TRANSLATE_NOOP("text", "%1 leads term %2, and %3 is deleted."), {name, term, key}};
    if (!isCurrent || leader.store.keys().size() != 1)
        return {QT_TRANSLATE_NOOP("text", "%1 leads term %2."), {name, term}};
    Text text(QT_TRANSLATE_NOOP("text", "%1 leads term %2, and %3 is %4."), {name, term});
    leader.store.keys().forEach([&text](const std::string& key, const std::string& value) {
        text.arguments.push_back(shortened(printable(key), 24));
        text.arguments.push_back(valueName(value));
    });
    return text;
}

Text standingOf(const Cluster& cluster) {
    const ServerId leader = knownLeader(cluster);
    ServerSet rivals;
    ServerSet stopped;
    ServerSet paused;
    ServerSet unreached;
    bool isAllKnown = true;
    bool hasCandidate = false;
    const Prospect prospect = prospectOf(cluster);
    for (const Host& host : cluster.hosts()) {
        isAllKnown = isAllKnown && host.knows(part::kRole);
        hasCandidate = hasCandidate || (host.isActive() && host.server.state().role == Role::candidate);
        // That a server is down no longer matters once it is removed.
        if (!host.isActive() && leader != 0 && !cluster.server(leader).configuration.members().contains(host.id()))
            continue;
        if (!host.isActive())
            (host.stopped ? stopped : paused).insert(host.id());
        else if (leads(host) && host.id() != leader)
            rivals.insert(host.id());
        else if (prospect == Prospect::leaderHasMajority && host.id() != leader &&
                 !explaining::passes(cluster, MessageKind::appendEntries, leader, host.id()))
            unreached.insert(host.id());
    }
    Text text;
    if (leader != 0 && prospect != Prospect::leaderLacksMajority)
        text = leaderText(cluster, *cluster.findHost(leader));
    else if (leader == 0 && isAllKnown && prospect == Prospect::electionPossible && hasCandidate)
        text = QT_TRANSLATE_NOOP("text", "Nobody leads, and an election is under way.");
    else if (leader == 0 && isAllKnown)
        text = prospect == Prospect::electionPossible && cluster.timing().electionTimers == TimerMode::automatic
                   ? QT_TRANSLATE_NOOP("text", "Nobody leads, and the election timers run down.")
                   : QT_TRANSLATE_NOOP("text", "Nobody leads.");
    // A plain "cannot commit" would seem to deny the commits that the picture shows.
    if (prospect == Prospect::leaderLacksMajority)
        addSentences(text,
                     powerlessText(cluster, leader,
                                   cluster.server(leader).commitIndex == 0 && !mayCommitAnything(cluster, leader)));
    else if (prospect == Prospect::electionImpossible)
        addSentences(text, prospectText(cluster, prospect, prospect));
    const auto add = [&](const ServerSet& servers, const char* one, const char* several) {
        if (!servers.empty())
            addSentences(text, counted(servers.size(), one, several, {serverNames(servers, cluster)}));
    };
    add(rivals, QT_TRANSLATE_NOOP("text", "%1 acts as leader, too."),
        QT_TRANSLATE_NOOP("text", "%1 act as leaders, too."));
    add(unreached, QT_TRANSLATE_NOOP("text", "%1 does not hear the leader."),
        QT_TRANSLATE_NOOP("text", "%1 do not hear the leader."));
    add(stopped, QT_TRANSLATE_NOOP("text", "%1 is stopped."), QT_TRANSLATE_NOOP("text", "%1 are stopped."));
    add(paused, QT_TRANSLATE_NOOP("text", "%1 is paused."), QT_TRANSLATE_NOOP("text", "%1 are paused."));
    return text;
}

bool isSettled(const Cluster& cluster) {
    const ServerId leader = knownLeader(cluster);
    if (leader == 0)
        return false;
    const ServerState& state = cluster.server(leader);
    return std::all_of(cluster.hosts().begin(), cluster.hosts().end(), [&](const Host& host) {
        return host.id() == leader
                   ? host.isActive()
                   : !host.isActive() || !state.configuration.isVoter(host.id()) ||
                         (host.server.state().leader == leader &&
                          explaining::isHeardLeading(cluster, leader, state.persistent.currentTerm, host.id()));
    });
}

} // namespace raft::story
