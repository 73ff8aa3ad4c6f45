// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/ServerVariables.h"
#include "widgets/inspector/FieldParts.h"
#include "widgets/scene/frame/Membership.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"

// The fields of a server: first the state of Figure 2, then the machine it runs on.

namespace raftarium {

using raft::Field;

static QString presentRole(const raft::Host& host) {
    if (host.stopped)
        return FieldParts::tr("stopped");
    const QString role = roleWords(host.server.state().role);
    return host.paused ? FieldParts::tr("%1, paused").arg(role) : role;
}

/// A server's value, or "?" if its log does not contain it.
static QString ifKnown(const raft::Host& host, std::uint8_t part, const QString& value) {
    return host.knows(part) ? value : QStringLiteral("?");
}

static void addVariable(FieldParts& parts, const raft::Host& host, const raft::ServerVariable& variable) {
    const std::uint64_t value = variable.read(host.server.state());
    const QString text = variable.isServer ? parts.name(static_cast<raft::ServerId>(value)) : QString::number(value);
    parts.add(QLatin1String(fieldName(variable.field)), ifKnown(host, variable.part, text),
              {host.id(), variable.field});
}

static void addPersistent(FieldParts& parts, const raft::Host& host) {
    const raft::ServerId id = host.id();
    const raft::PersistentState& state = host.server.state().persistent;
    // The last entries are enough: the logs view shows all of them.
    constexpr raft::Index kLastEntries = 12;
    parts.heading(FieldParts::tr("On all servers, persistent"));
    for (const raft::ServerVariable& each : raft::kPersistentVariables)
        addVariable(parts, host, each);
    const raft::Log log = host.compactedLog();
    if (log.baseIndex() > state.log.baseIndex())
        parts.add(FieldParts::tr("snapshot"),
                  FieldParts::tr("up to index %1, term %2").arg(log.baseIndex()).arg(log.baseTerm()));
    else if (state.snapshot)
        parts.add(FieldParts::tr("snapshot"), FieldParts::tr("up to index %1, term %2, %n bytes", nullptr,
                                                             static_cast<int>(state.snapshot->data.size()))
                                                  .arg(state.snapshot->lastIncludedIndex)
                                                  .arg(state.snapshot->lastIncludedTerm));
    const raft::Index entries = log.lastIndex() - log.baseIndex();
    parts.add(QStringLiteral("log[]"),
              ifKnown(host, raft::part::kLog,
                      entries == 0 ? FieldParts::tr("empty")
                                   : FieldParts::tr("%n entries", nullptr, static_cast<int>(entries))));
    const raft::Index first = entries > kLastEntries ? log.lastIndex() - kLastEntries + 1 : log.baseIndex() + 1;
    for (raft::Index index = first; index <= log.lastIndex(); ++index)
        parts.add(QStringLiteral("  log[%1]").arg(index),
                  log.termAt(index) == 0 ? QStringLiteral("?") : parts.entry(log.at(index)),
                  {id, Field::log, 0, index});
}

static void addTimers(FieldParts& parts, const raft::Host& host) {
    parts.heading(FieldParts::tr("Timers"));
    const raft::Time now = parts.cluster().now();
    const auto left = [&](const raft::Due& due) {
        return due.isSet() ? FieldParts::tr("%1 left").arg(stretchWords(due.time - now)) : parts.none();
    };
    const bool manual = parts.cluster().timing().electionTimers == raft::TimerMode::manual;
    parts.add(FieldParts::tr("election timer"), manual ? FieldParts::tr("manual") : left(host.electionTimer));
    if (host.electionTimer.isSet())
        parts.add(FieldParts::tr("election timeout"), stretchWords(host.electionTimer.time - host.electionStarted));
    parts.add(FieldParts::tr("heartbeat timer"), left(host.heartbeatTimer));
    if (host.quorumLimit.isSet())
        parts.add(FieldParts::tr("CheckQuorum timer"), left(host.quorumLimit));
    if (host.catchUpLimit.isSet())
        parts.add(FieldParts::tr("catch-up timer"), left(host.catchUpLimit));
}

/// The last index of each pipelined message in flight.
static QString underWayWords(const raft::Progress& peer) {
    QStringList words;
    for (const raft::SentEntries& sent : peer.underWay)
        words += FieldParts::tr("up to index %1").arg(sent.lastIndex);
    return words.empty() ? FieldParts::tr("nothing") : enumeration(words);
}

static void addLeading(FieldParts& parts, const raft::ServerState& state) {
    if (state.peers.empty())
        return;
    parts.heading(FieldParts::tr("On leaders, volatile"));
    for (const raft::LeaderVariable& each : raft::kLeaderVariables) {
        for (const raft::Progress& peer : state.peers)
            parts.add(QStringLiteral("%1[%2]").arg(QLatin1String(fieldName(each.field)), parts.name(peer.peer)),
                      peer.*each.member, {state.id, each.field, peer.peer});
    }
    for (const raft::Progress& peer : state.peers) {
        if (peer.isPipelined)
            parts.add(FieldParts::tr("in flight to %1").arg(parts.name(peer.peer)), underWayWords(peer));
    }
    for (const raft::Progress& peer : state.peers) {
        if (peer.snapshot)
            parts.add(FieldParts::tr("sends its snapshot to %1").arg(parts.name(peer.peer)),
                      FieldParts::tr("byte %1 of %2").arg(peer.snapshotOffset).arg(peer.snapshot->data.size()));
    }
    if (state.transferTarget != 0)
        parts.add(FieldParts::tr("transfers leadership to"), parts.name(state.transferTarget));
}

static QString diskWords(raft::DiskState state) {
    switch (state) {
    case raft::DiskState::slow:
        return FieldParts::tr("slow");
    case raft::DiskState::full:
        return FieldParts::tr("full");
    default:
        return FieldParts::tr("healthy");
    }
}

static void addMachine(FieldParts& parts, const raft::Host& host) {
    parts.heading(FieldParts::tr("Machine"));
    const raft::Time now = parts.cluster().now();
    const raft::Time ahead = host.clock.at(now) - now;
    parts.add(FieldParts::tr("disk"), diskWords(host.diskState));
    parts.add(FieldParts::tr("clock speed"), figureText(raft::speedText(host.clock.speed())));
    if (ahead != 0) {
        parts.add(FieldParts::tr("clock"), ahead > 0 ? FieldParts::tr("%1 ahead").arg(stretchWords(ahead))
                                                     : FieldParts::tr("%1 behind").arg(stretchWords(-ahead)));
    }
    if (host.disk || !host.writes.empty()) {
        parts.heading(FieldParts::tr("Disk"));
        parts.add(FieldParts::tr("currentTerm on disk"), host.durable().currentTerm);
        parts.add(FieldParts::tr("votedFor on disk"), parts.name(host.durable().votedFor));
        parts.add(FieldParts::tr("last index on disk"), host.durable().log.lastIndex());
        if (host.durable().snapshot)
            parts.add(FieldParts::tr("snapshot on disk up to"), host.durable().snapshotIndex());
        parts.add(FieldParts::tr("pending writes"), host.writes.size());
        parts.add(FieldParts::tr("messages waiting for them"), host.held.size());
    }
    if (!host.inbox.empty())
        parts.add(FieldParts::tr("messages waiting for the process"), host.inbox.size());
    parts.heading(FieldParts::tr("Key-value store"));
    host.store.keys().forEach([&parts, &host](const std::string& key, const std::string& value) {
        parts.add(QString::fromStdString(key), QString::fromStdString(value), {host.id(), Field::key, 0, 0, key});
    });
    if (host.store.keys().empty())
        parts.add(FieldParts::tr("keys"), FieldParts::tr("none yet"));
}

static void addReads(FieldParts& parts, const raft::ServerState& state) {
    const raft::Leadership& leadership = state.leadership;
    if (leadership.round != 0)
        parts.add(FieldParts::tr("heartbeat rounds, confirmed"),
                  QStringLiteral("%1, %2").arg(leadership.round).arg(leadership.confirmed));
    if (leadership.leaseBegan)
        parts.add(FieldParts::tr("lease began"), timeWords(*leadership.leaseBegan));
    if (!state.reads.empty())
        parts.add(FieldParts::tr("pending reads"), state.reads.size());
}

static void addSessions(FieldParts& parts, const raft::Store& store) {
    if (store.sessions().empty())
        return;
    parts.heading(FieldParts::tr("Client sessions"));
    store.sessions().forEach([&parts](std::uint64_t id, const raft::Session& session) {
        parts.add(FieldParts::tr("session %1").arg(id), FieldParts::tr("executed up to number %1").arg(session.serial));
        for (const raft::Answer& answer : session.answers) {
            parts.add(FieldParts::tr("  answer to number %1").arg(answer.serial),
                      FieldParts::resultWords(answer.result));
        }
    });
}

/// Why a server does not vote; empty if it does.
static QString whyNoVoter(const raft::Cluster& cluster, const raft::Host& host) {
    const raft::Configuration& own = host.server.state().configuration;
    if (own.learners.contains(host.id()))
        return FieldParts::tr("no, a learner");
    if (!own.isVoter(host.id()))
        return FieldParts::tr("no, it is not in the cluster");
    const bool isRemoved = scene::Members(cluster).of(host) == scene::Membership::removed;
    return isRemoved ? FieldParts::tr("no, it was removed, and has not heard of it") : QString();
}

void FieldParts::addServer(const raft::Host& host) {
    const raft::ServerState& state = host.server.state();
    add(tr("role"), ifKnown(host, raft::part::kRole, presentRole(host)), {host.id(), Field::role});
    if (!host.isGuest() || state.leader != 0)
        add(tr("known leader"), name(state.leader), {host.id(), Field::leader});
    if (const QString why = whyNoVoter(cluster(), host); !why.isEmpty())
        add(tr("voter"), why);
    add(tr("voters"), names(state.configuration.voters));
    if (host.server.options().electionPriority) {
        add(tr("priority"), host.server.priority());
        if (state.targetPriority)
            add(tr("defers to priority"), *state.targetPriority);
    }
    if (!state.configuration.outgoing.empty())
        add(tr("voters of C-old"), names(state.configuration.outgoing));
    if (state.configuration.leavesOnRequest)
        add(tr("leaves C-old"), tr("when asked to"));
    if (!state.configuration.learners.empty())
        add(tr("learners"), names(state.configuration.learners));
    if (state.nextConfiguration)
        add(tr("voters once index %1 is applied").arg(state.nextConfiguration->index),
            names(state.nextConfiguration->configuration.voters));
    if (state.pendingChange)
        add(tr("new servers catching up"),
            state.pendingChange->isGivenUp
                ? tr("abandoned; the servers added for it still have to leave")
                : tr("round %1, to index %2").arg(state.pendingChange->round).arg(state.pendingChange->roundEnd));
    addPersistent(*this, host);
    heading(tr("On all servers, volatile"));
    for (const raft::ServerVariable& each : raft::kVolatileVariables)
        addVariable(*this, host, each);
    if (state.receiving)
        add(tr("receives a snapshot"),
            tr("up to index %1, %n bytes so far", nullptr, static_cast<int>(state.receiving->data.size()))
                .arg(state.receiving->lastIncludedIndex));
    if (state.role == raft::Role::preCandidate) {
        heading(tr("On pre-candidates"));
        add(tr("would vote for it"), names(state.votesGranted));
        add(tr("would not vote for it"), names(state.votesDenied));
    }
    if (state.role == raft::Role::candidate) {
        heading(tr("On candidates"));
        add(tr("votes granted"), names(state.votesGranted));
        add(tr("votes denied"), names(state.votesDenied));
    }
    // External logs contain none of the remaining fields.
    if (host.isGuest())
        return;
    addLeading(*this, state);
    addReads(*this, state);
    addTimers(*this, host);
    addMachine(*this, host);
    addSessions(*this, host.store);
}

} // namespace raftarium
