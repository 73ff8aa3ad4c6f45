// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/questions/RuleDeductions.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/search/Captions.h"

#include <algorithm>

// The arguments of §5.4, applied to everything that a future can draw on: each log that a crash could leave behind, and
// each message that may still arrive.

namespace raft::explore {

namespace {

/// The term and the index of a log's last entry, ordered as §5.4.1 compares logs.
using Tip = std::pair<Term, Index>;

Tip tipOf(const Log& log) { return {log.lastTerm(), log.lastIndex()}; }

/// The last entry that a message brings; nothing if it cannot change a log.
std::optional<Tip> tipOf(const Message& message) {
    if (const auto* install = std::get_if<InstallSnapshot>(&message.body))
        return Tip(install->lastIncludedTerm, install->lastIncludedIndex);
    const auto* append = std::get_if<AppendEntries>(&message.body);
    if (!append || append->entries.empty())
        return std::nullopt;
    return Tip(append->entries.back().term, append->prevLogIndex + append->entries.size());
}

/// What a server has in memory, and all that it could find on its disk after a crash.
std::vector<const PersistentState*> versionsOf(const Host& host) {
    std::vector<const PersistentState*> versions{&host.server.state().persistent, &host.durable()};
    for (const DiskWrite& write : host.writes)
        versions.push_back(&write.content);
    return versions;
}

/// Those in flight, those that wait for a disk, and those that wait at a paused server.
std::vector<const Message*> messagesToCome(const Cluster& cluster) {
    std::vector<const Message*> messages;
    for (const InFlight& flight : cluster.inFlight())
        messages.push_back(flight.message.get());
    for (const Host& host : cluster.hosts()) {
        for (const HeldMessage& held : host.held)
            messages.push_back(&held.message);
        for (const InFlight& flight : host.inbox)
            messages.push_back(flight.message.get());
    }
    return messages;
}

bool reaches(const Cluster& cluster, const Log& log, const Tip& entry) {
    return mayHold(log, entry.second, entry.first, cluster.committed());
}

/// True if the server holds the entry, and still would after a crash.
bool keeps(const Cluster& cluster, const Host& host, const Tip& entry) {
    const auto versions = versionsOf(host);
    return std::all_of(versions.begin(), versions.end(),
                       [&](const PersistentState* each) { return reaches(cluster, each->log, entry); });
}

ServerSet keepersOf(const Cluster& cluster, const Tip& entry) {
    ServerSet keepers;
    for (const Host& host : cluster.hosts()) {
        if (keeps(cluster, host, entry))
            keepers.insert(host.id());
    }
    return keepers;
}

using ConfigurationVisit = std::function<void(const Configuration&)>;

/// Visits the configurations after an index in all logs, snapshots and messages, and those that a leader is about to
/// append.
void forEachConfiguration(const Cluster& cluster, Index after, const ConfigurationVisit& visit) {
    const auto note = [&](Index index, const Configuration* configuration) {
        if (configuration && index > after)
            visit(*configuration);
    };
    for (const Host& host : cluster.hosts()) {
        const ServerState& state = host.server.state();
        if (state.pendingChange)
            visit(state.pendingChange->target);
        for (const PersistentState* version : versionsOf(host)) {
            const Log& log = version->log;
            for (Index index = std::max(after, log.baseIndex()) + 1; index <= log.lastIndex(); ++index)
                note(index, log.at(index).configuration());
            if (version->snapshot)
                note(version->snapshotIndex(), &version->snapshot->configuration);
        }
    }
    for (const Message* message : messagesToCome(cluster)) {
        if (const auto* install = std::get_if<InstallSnapshot>(&message->body))
            note(install->lastIncludedIndex, install->configuration.get());
        if (const auto* append = std::get_if<AppendEntries>(&message->body)) {
            Index index = append->prevLogIndex;
            for (const Entry& entry : append->entries)
                note(++index, entry.configuration());
        }
    }
}

/// The configuration by which every server counts, also after a crash; null while a change is in progress, or some
/// server has not stored the last one.
const Configuration* settledConfiguration(const Cluster& cluster) {
    const Configuration& common = cluster.hosts().front().server.state().configuration;
    bool isSettled = common.outgoing.empty();
    Index first = ~Index{0};
    for (const Host& host : cluster.hosts()) {
        const ServerState& state = host.server.state();
        const Index index = state.configurationIndex;
        first = std::min(first, index);
        isSettled = isSettled && state.configuration == common && !state.nextConfiguration &&
                    index <= cluster.committed().lastIndex() &&
                    host.durable().appliedConfiguration == state.persistent.appliedConfiguration;
        const Log& log = state.persistent.log;
        const Index known = std::max(index, log.baseIndex());
        isSettled =
            isSettled && (index == 0 || (known <= log.lastIndex() && keeps(cluster, host, {log.termAt(known), known})));
    }
    if (isSettled) {
        forEachConfiguration(cluster, first,
                             [&](const Configuration& other) { isSettled = isSettled && other == common; });
    }
    return isSettled ? &common : nullptr;
}

/// True if every log without the entry is less up to date than every log with it.
bool isUnrivalled(const Cluster& cluster, const Tip& entry) {
    for (const Host& host : cluster.hosts()) {
        for (const PersistentState* version : versionsOf(host)) {
            if (tipOf(version->log) >= entry && !reaches(cluster, version->log, entry))
                return false;
        }
    }
    return true;
}

/// Always true in a run from empty logs. A file can start servers with logs and commits that Raft could not have made.
bool isCommitSound(const Cluster& cluster) {
    const Tip last = tipOf(cluster.committed());
    const Configuration* configuration = settledConfiguration(cluster);
    return isUnrivalled(cluster, last) && (!configuration || configuration->isMajority(keepersOf(cluster, last)));
}

/// True if no leader, elected already or with votes already given, can tell a server to delete the entry.
bool isUnchallenged(const Cluster& cluster, const Tip& entry) {
    for (const Host& host : cluster.hosts()) {
        const ServerState& state = host.server.state();
        if (state.role >= Role::candidate && state.persistent.currentTerm > entry.first &&
            !reaches(cluster, state.persistent.log, entry))
            return false;
    }
    const auto messages = messagesToCome(cluster);
    return std::all_of(messages.begin(), messages.end(), [&](const Message* message) {
        if (message->term <= entry.first || !tipOf(*message))
            return true;
        // What a leader has sent is a part of its log, which was checked above.
        const Host* sender = cluster.findHost(message->from);
        return sender && sender->server.state().role == Role::leader &&
               sender->server.state().persistent.currentTerm == message->term;
    });
}

/// The servers that will hold an uncommitted entry for ever, if they are a majority; otherwise none.
///
/// A majority alone is not enough (Figure 8). But if a majority has stored it, or a later entry of the same log, and
/// nobody without that one is more up to date, then every future leader needs the vote of one of them, and so has it.
ServerSet guardiansOf(const Cluster& cluster, Index index, Term term) {
    const Configuration* configuration = settledConfiguration(cluster);
    std::vector<Tip> tried;
    for (const Host& host : cluster.hosts()) {
        const Log& log = host.durable().log;
        if (!configuration || !log.has(index) || log.termAt(index) != term)
            continue;
        // Of each term's entries, the first is held most widely.
        for (Index at = index; at <= log.lastIndex(); ++at) {
            const Tip entry(log.termAt(at), at);
            if ((at > index && log.termAt(at - 1) == entry.first) ||
                std::find(tried.begin(), tried.end(), entry) != tried.end())
                continue;
            tried.push_back(entry);
            const ServerSet keepers = keepersOf(cluster, entry).intersection(configuration->voters);
            if (configuration->isMajority(keepers) && isUnrivalled(cluster, entry) && isUnchallenged(cluster, entry))
                return keepers;
        }
    }
    return {};
}

/// False if the message fails the consistency check with each log that the server can have after a crash.
bool mayAccept(const Host& host, const Message& message) {
    const auto* append = std::get_if<AppendEntries>(&message.body);
    const auto versions = versionsOf(host);
    return !append || std::any_of(versions.begin(), versions.end(), [append](const PersistentState* each) {
        const Index previous = append->prevLogIndex;
        return previous <= each->log.baseIndex() ||
               (each->log.has(previous) && each->log.termAt(previous) == append->prevLogTerm);
    });
}

/// The most up to date that a server's log can become before the next election is won.
Tip highestTipOf(const Cluster& cluster, const Host& host, const std::vector<const Message*>& messages) {
    const Term term = host.durable().currentTerm;
    Tip highest;
    if (cluster.leader() != 0 && leadersTerm(cluster) >= term)
        highest = {leadersTerm(cluster), ~Index{0}};
    for (const PersistentState* version : versionsOf(host))
        highest = std::max(highest, tipOf(version->log));
    // Once one message has changed the log, the others may fit, too.
    bool mayChange = cluster.leader() != 0;
    Tip highestSent = highest;
    for (const Message* message : messages) {
        if (const auto tip = tipOf(*message); tip && message->to == host.id() && message->term >= term) {
            highestSent = std::max(highestSent, *tip);
            mayChange = mayChange || mayAccept(host, *message);
        }
    }
    return mayChange ? highestSent : highest;
}

/// The least up to date that it can become: a crash or a leader may take entries away.
Tip lowestTipOf(const Cluster& cluster, const Host& host, const std::vector<const Message*>& messages) {
    const Term term = host.durable().currentTerm;
    const ServerId leader = cluster.leader();
    if (leader != 0 && term < leadersTerm(cluster))
        return {};
    Tip lowest = tipOf(host.durable().log);
    for (const PersistentState* version : versionsOf(host)) {
        const Tip tip = tipOf(version->log);
        if (leader != 0 && term == leadersTerm(cluster) &&
            !reaches(cluster, cluster.server(leader).persistent.log, tip))
            return {};
        lowest = std::min(lowest, tip);
    }
    Tip lowestSent = lowest;
    bool mayChange = false;
    for (const Message* message : messages) {
        if (const auto tip = tipOf(*message); tip && message->to == host.id() && message->term >= term) {
            lowestSent = std::min(lowestSent, *tip);
            mayChange = mayChange || !keeps(cluster, host, *tip);
        }
    }
    return mayChange ? lowestSent : lowest;
}

/// The votes that a candidate has, or that are on their way to it.
ServerSet votesGivenTo(const ServerState& state, const std::vector<const Message*>& messages) {
    if (state.role != Role::candidate)
        return {};
    ServerSet given = state.votesGranted;
    for (const Message* message : messages) {
        if (message->kind() == MessageKind::requestVoteReply && message->to == state.id && !message->isDenial() &&
            message->term == state.persistent.currentTerm)
            given.insert(message->from);
    }
    return given;
}

bool isVoterAnywhere(const Cluster& cluster, const Host& host) {
    const ServerState& state = host.server.state();
    bool isVoter = host.initial->isVoter(state.id) || state.configuration.isVoter(state.id) || state.helpsOut ||
                   state.role != Role::follower;
    if (!isVoter) {
        forEachConfiguration(cluster, 0,
                             [&](const Configuration& each) { isVoter = isVoter || each.isVoter(state.id); });
    }
    return isVoter;
}

Claim ruledOut(Text detail, std::optional<Rule> rule, ServerId server = 0) {
    return {Certainty::no, server, QT_TRANSLATE_NOOP("text", "No"), std::move(detail), rule};
}

} // namespace

std::optional<Claim> ruleOutWin(const Cluster& cluster, ServerId server) {
    const Host& own = *cluster.findHost(server);
    const std::string name = cluster.nameOf(server);
    if (!isVoterAnywhere(cluster, own)) {
        return ruledOut({QT_TRANSLATE_NOOP("text", "%1 is not a voter, so it does not campaign unless the "
                                                   "configuration changes."),
                         {name}},
                        Rule::configurationInForce, server);
    }
    const Configuration* configuration = settledConfiguration(cluster);
    if (!configuration)
        return std::nullopt;
    const auto messages = messagesToCome(cluster);
    const Tip highest = highestTipOf(cluster, own, messages);
    ServerSet refusing;
    for (const ServerId id : configuration->voters.without(votesGivenTo(own.server.state(), messages))) {
        const Host* voter = cluster.findHost(id);
        if (voter && id != server && lowestTipOf(cluster, *voter, messages) > highest)
            refusing.insert(id);
    }
    if (refusing.empty() || configuration->isMajority(configuration->voters.without(refusing)))
        return std::nullopt;
    Text detail{refusing.size() == 1
                    ? QT_TRANSLATE_NOOP("text", "The log of %2 is more up to date, so %1 gets at most %3 of the %4 "
                                                "votes that it needs.")
                    : QT_TRANSLATE_NOOP("text", "The logs of %2 are more up to date, so %1 gets at most %3 of the %4 "
                                                "votes that it needs."),
                {name, namesIn(refusing, cluster), number(configuration->voters.size() - refusing.size()),
                 number(configuration->votesNeeded())}};
    detail.next.emplace_back(QT_TRANSLATE_NOOP("text", "Only a new leader could bring it up to date."));
    return ruledOut(std::move(detail), Rule::electionRestriction, server);
}

std::optional<Claim> decideTerm(const Cluster& cluster, ServerId server, Term term) {
    const Host& own = *cluster.findHost(server);
    const ServerState& state = own.server.state();
    const std::vector<std::string> words{cluster.nameOf(server), number(term)};
    const bool isInTerm = state.persistent.currentTerm == term;
    if (isInTerm && state.role == Role::leader)
        return Claim{Certainty::yes,
                     server,
                     QT_TRANSLATE_NOOP("text", "Yes: it has won"),
                     {QT_TRANSLATE_NOOP("text", "%1 leads term %2."), words}};
    if (own.durable().currentTerm >= term && !(isInTerm && state.role == Role::candidate))
        return ruledOut(
            {QT_TRANSLATE_NOOP("text", "%1 is not a candidate of term %2, and its next election has a later term."),
             words},
            Rule::candidates1, server);
    const Configuration* configuration = settledConfiguration(cluster);
    if (!configuration)
        return std::nullopt;
    // A new leader of an earlier term could still change the logs.
    const bool isNext = std::all_of(cluster.hosts().begin(), cluster.hosts().end(), [term](const Host& each) {
        return each.durable().currentTerm + (each.server.state().role == Role::candidate ? 0 : 1) >= term;
    });
    const auto messages = messagesToCome(cluster);
    ServerSet refusing;
    for (const ServerId id : configuration->voters.without(isInTerm ? votesGivenTo(state, messages) : ServerSet())) {
        const Host* voter = cluster.findHost(id);
        if (!voter || id == server)
            continue;
        const PersistentState& disk = voter->durable();
        if (disk.currentTerm > term || (disk.currentTerm == term && disk.votedFor != 0 && disk.votedFor != server) ||
            (isNext && lowestTipOf(cluster, *voter, messages) > highestTipOf(cluster, own, messages)))
            refusing.insert(id);
    }
    if (configuration->isMajority(configuration->voters.without(refusing)))
        return std::nullopt;
    return ruledOut({QT_TRANSLATE_NOOP("text", "%1 has no majority without %3. Each of them has given its vote of term "
                                               "%2 away, is in a later term, or has a more up-to-date log."),
                     {words[0], words[1], namesIn(refusing, cluster)}},
                    Rule::requestVoteReceiver2, server);
}

bool hasFixedVoters(const Cluster& cluster) {
    const Configuration* configuration = settledConfiguration(cluster);
    return configuration && configuration->voters == cluster.servers();
}

bool isCutOffFromVotes(const Cluster& cluster, ServerId server) {
    const Configuration* configuration = settledConfiguration(cluster);
    if (!configuration)
        return false;
    const auto messages = messagesToCome(cluster);
    ServerSet reached = votesGivenTo(cluster.server(server), messages);
    reached.insert(server);
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && explaining::passes(cluster, MessageKind::requestVote, server, host.id()) &&
            explaining::passes(cluster, MessageKind::requestVoteReply, host.id(), server))
            reached.insert(host.id());
    }
    // A request that was sent before its link became lossy may still arrive.
    for (const Message* message : messages) {
        const Host* asked = cluster.findHost(message->to);
        if (message->kind() == MessageKind::requestVote && message->from == server && asked && asked->isActive() &&
            !cluster.network().isCut(server, message->to))
            reached.insert(message->to);
    }
    return !configuration->isMajority(reached);
}

ServerSet votersAheadOf(const Cluster& cluster, ServerId server) {
    const ServerState& own = cluster.server(server);
    const ServerSet voters = own.configuration.allVoters();
    ServerSet ahead;
    for (const Host& host : cluster.hosts()) {
        if (voters.contains(host.id()) && explaining::isBehind(own.persistent.log, host.server.state().persistent.log))
            ahead.insert(host.id());
    }
    return own.configuration.isMajority(voters.without(ahead)) ? ServerSet() : ahead;
}

bool isCommitted(const Cluster& cluster, Index index, Term term) {
    return mayHold(cluster.committed(), index, term, cluster.committed());
}

std::string secondsOf(Time time) {
    const Time whole = time / 1'000;
    return asFigure(number(whole / 1'000) + "." + number(1'000 + whole % 1'000).substr(1));
}

std::optional<Claim> ruleOutLoss(const Cluster& cluster, Index index, Term term, const Background& background) {
    const std::vector<std::string> times{secondsOf(background.safeAt.value_or(0)),
                                         secondsOf(background.committedAt.value_or(0))};
    if (isCommitted(cluster, index, term) && isCommitSound(cluster)) {
        Claim claim = ruledOut(
            QT_TRANSLATE_NOOP("text", "It is committed, so every later leader holds it (Leader Completeness)."),
            Rule::electionRestriction);
        claim.brief = {!background.safeAt || !background.committedAt ? QT_TRANSLATE_NOOP("text", "No: it is safe")
                       : times[0] == times[1]                        ? QT_TRANSLATE_NOOP("text", "No: safe since %1 s")
                                              : QT_TRANSLATE_NOOP("text", "No: safe since %1 s, committed since %2 s"),
                       times};
        return claim;
    }
    const ServerSet guardians = guardiansOf(cluster, index, term);
    if (guardians.empty())
        return std::nullopt;
    Claim claim = ruledOut({QT_TRANSLATE_NOOP("text", "A majority has it on disk (%1), and no server without it is up "
                                                      "to date enough to get one of these votes."),
                            {namesIn(guardians, cluster)}},
                           Rule::electionRestriction);
    claim.brief = {isCommitted(cluster, index, term) ? QT_TRANSLATE_NOOP("text", "No: it is safe")
                   : background.safeAt ? QT_TRANSLATE_NOOP("text", "No: safe since %1 s, but not committed yet")
                                       : QT_TRANSLATE_NOOP("text", "No: safe, but not committed yet"),
                   times};
    return claim;
}

std::optional<Claim> ruleOutCommit(const Cluster& cluster, ServerId server, Index index) {
    const Log& log = cluster.server(server).persistent.log;
    const Log& committed = cluster.committed();
    const Index shared = std::min(index, committed.lastIndex());
    if (shared >= std::max(log.baseIndex(), committed.baseIndex()) && log.termAt(shared) != committed.termAt(shared) &&
        isCommitSound(cluster)) {
        return ruledOut(
            {shared == index
                 ? QT_TRANSLATE_NOOP("text", "A different entry, of term %2, is committed at index %1.")
                 : QT_TRANSLATE_NOOP("text", "It comes after an entry that can never be committed: a different one, of "
                                             "term %2, is committed at index %1."),
             {number(shared), number(committed.termAt(shared))}},
            Rule::electionRestriction);
    }
    std::vector<Term> tried{log.termAt(index)};
    for (const Host& host : cluster.hosts()) {
        const Log& other = host.durable().log;
        if (!other.has(index) || std::find(tried.begin(), tried.end(), other.termAt(index)) != tried.end())
            continue;
        tried.push_back(other.termAt(index));
        if (const ServerSet guardians = guardiansOf(cluster, index, tried.back()); !guardians.empty()) {
            return ruledOut({QT_TRANSLATE_NOOP("text", "A majority (%3) has a different entry at index %1, of term %2, "
                                                       "and every later leader will hold that one."),
                             {number(index), number(tried.back()), namesIn(guardians, cluster)}},
                            Rule::electionRestriction);
        }
    }
    return std::nullopt;
}

} // namespace raft::explore
