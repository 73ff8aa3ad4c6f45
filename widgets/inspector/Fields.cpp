// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/inspector/Fields.h"

#include "raftcore/protocol/MessageFields.h"
#include "widgets/inspector/FieldParts.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"

#include <QLocale>
#include <QStringList>

#include "raftcore/live/LiveRun.h"
#include <concepts>

// The fields of messages, links and entries.

namespace raftarium {

QString FieldParts::name(raft::ServerId id) const { return id == 0 ? none() : nameOf(cluster_, id); }

QString FieldParts::names(const raft::ServerSet& servers) const {
    return servers.empty() ? none() : namesOf(servers, cluster_);
}

/// The command of an entry that holds no configuration.
static QString commandWords(const raft::Entry& entry) {
    if (!entry.command())
        return FieldParts::tr("no-op");
    return entry.command()->kind == raft::CommandKind::unnamed ? FieldParts::tr("a command")
                                                               : QString::fromStdString(entry.command()->text());
}

QString FieldParts::entry(const raft::Entry& entry) {
    if (entry.configuration())
        return tr("term %1, configuration").arg(entry.term);
    const QString command = commandWords(entry);
    if (entry.command() && entry.command()->session != 0) {
        return tr("term %1, %2, number %3 of session %4")
            .arg(entry.term)
            .arg(command)
            .arg(entry.command()->serial)
            .arg(entry.command()->session);
    }
    return tr("term %1, %2").arg(entry.term).arg(command);
}

QString FieldParts::resultWords(const raft::Result& result) {
    switch (result.kind) {
    case raft::ResultKind::value:
        return QString::fromStdString(result.value);
    case raft::ResultKind::absent:
        return tr("no value");
    case raft::ResultKind::mismatch:
        return tr("not set: the value is %1").arg(QString::fromStdString(result.value));
    case raft::ResultKind::opened:
        return tr("session %1 is open").arg(QString::fromStdString(result.value));
    case raft::ResultKind::expired:
        return tr("session expired");
    case raft::ResultKind::done:
        break;
    }
    return tr("done");
}

/// Adds a message's fields, except those without information.
struct FieldParts::MessageLines {
    FieldParts& parts;

    void operator()(const char* name, std::uint64_t value) const { add(name, QString::number(value)); }
    void operator()(const char* name, std::same_as<bool> auto value) const { add(name, yesNo(value)); }
    void operator()(const char* name, const std::string& text) const { add(name, QString::fromStdString(text)); }
    void operator()(const char* name, raft::ReadMode mode) const { add(name, readModeWords(mode)); }
    void operator()(const char* name, raft::NamedServer server) const { add(name, parts.name(server.id)); }
    template <typename T>
    void operator()(const char* name, const raft::Unless0<T>& value) const {
        if (value.value != T())
            (*this)(name, value.value);
    }
    template <typename T>
    void operator()(const char* name, const std::optional<T>& value) const {
        if (value)
            (*this)(name, *value);
    }
    void operator()(const char* name, const raft::CompactString& bytes) const {
        addList(name, tr("%n bytes", nullptr, static_cast<int>(bytes.size())));
    }
    void operator()(const char*, const raft::Configuration& value) const {
        parts.add(tr("voters"), parts.names(value.voters));
    }
    void operator()(const char* name, const raft::NumberedEntries& value) const {
        const auto count = static_cast<int>(value.entries.size());
        addList(name, count == 0 ? tr("none: a heartbeat") : tr("%n entries", nullptr, count));
        raft::Index index = value.before;
        for (const raft::Entry& each : value.entries)
            parts.add(QStringLiteral("  entries[%1]").arg(++index), entry(each));
    }
    void operator()(const char* name, const raft::Outcome& outcome) const {
        if (outcome.reply.success)
            add(name, resultWords(outcome.reply.result));
        else if (outcome.reply.appended)
            add(name, tr("unknown: it was appended, and may or may not be executed"));
    }

private:
    void add(const char* name, const QString& value) const { parts.add(QString::fromLatin1(name), value); }
    /// Lists are marked with brackets, as in Figure 2.
    void addList(const char* name, const QString& value) const {
        parts.add(QString::fromLatin1(name) + QStringLiteral("[]"), value);
    }
};

void FieldParts::addMessage(const raft::InFlight& flight, Fate fate, const QString& ownFields) {
    const raft::Message& message = *flight.message;
    add(tr("from"), name(message.from));
    add(tr("to"), name(message.to));
    for (const QString& line : ownFields.split(u'\n', Qt::SkipEmptyParts))
        add(line.section(QStringLiteral(": "), 0, 0), line.section(QStringLiteral(": "), 1));
    if (ownFields.isEmpty()) {
        if (!message.isClients())
            add(QStringLiteral("term"), message.term);
        raft::forEachField(message, MessageLines{*this});
    } else if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        MessageLines{*this}("entries", raft::NumberedEntries{append->entries, append->prevLogIndex});
    }
    heading(tr("In flight"));
    add(tr("number"), flight.id);
    add(tr("sent"), timeWords(flight.sent));
    if (fate == Fate::hidden)
        return;
    const raft::Time left = std::max<raft::Time>(0, flight.due - cluster_.now());
    add(flight.fate == raft::LossReason::none ? tr("arrives in") : tr("is lost in"), stretchWords(left));
}

static QString percent(std::uint32_t millionths) {
    return QLocale().toString(millionths / 10'000.0, 'g', 6) + QStringLiteral(" %");
}

void FieldParts::addDirection(raft::ServerId from, raft::ServerId to) {
    const raft::LinkTiming& timing = cluster_.linkTiming(from, to);
    heading(name(from) + QStringLiteral(" → ") + name(to));
    // External servers don't use our network, and their logs say nothing about theirs.
    if (const raft::Host* sender = cluster_.findHost(from); sender && sender->isGuest()) {
        add(tr("state"), QStringLiteral("?"));
        return;
    }
    add(tr("state"), cluster_.network().isCut(from, to) ? tr("cut") : tr("open"));
    add(tr("latency"),
        QStringLiteral("%1–%2").arg(QString::number(timing.latency.low / 1000), stretchWords(timing.latency.high)));
    add(tr("lost"), percent(timing.loss));
    add(tr("duplicated"), percent(timing.duplication));
    QStringList blocked;
    for (std::size_t kind = 0; kind < raft::kMessageKinds; ++kind) {
        const auto each = static_cast<raft::MessageKind>(kind);
        if (cluster_.network().isBlocked(each, from, to))
            blocked += messageKindWords(each);
    }
    add(tr("blocked"), blocked.isEmpty() ? tr("nothing") : enumeration(blocked));
    std::size_t underWay = 0;
    for (const raft::InFlight& flight : cluster_.inFlight())
        underWay += flight.message->from == from && flight.message->to == to ? 1 : 0;
    add(tr("messages in flight"), underWay);
}

void FieldParts::addClient(const raft::Client& client) {
    add(tr("session"), client.session == 0 ? none() : QString::number(client.session));
    add(tr("last serial number"), client.serial);
    add(tr("presumed leader"), name(client.server));
    add(tr("index seen"), client.seenIndex);
    heading(tr("In progress"));
    if (client.request == 0) {
        add(tr("waits for"), tr("nothing"));
    } else {
        add(tr("waits for"), QString::fromStdString(cluster_.requestAt(client.request).command->text()));
        if (cluster_.requestAt(client.request).status == raft::RequestStatus::unknown)
            add(tr("outcome"), tr("unknown: it may have been executed"));
        add(tr("asked"), name(client.asked));
        add(tr("attempts"), client.attempts);
    }
    if (client.timer.isSet()) {
        add(client.request == 0 ? tr("next command in") : tr("asks again in"),
            stretchWords(std::max<raft::Time>(0, client.timer.time - cluster_.now())));
    }
    if (!client.backlog.empty())
        add(tr("queued commands"), client.backlog.size());
    if (client.lastEnded == 0)
        return;
    const raft::Request& last = cluster_.requestAt(client.lastEnded);
    heading(tr("Last answer"));
    add(tr("to", "the command that an answer belongs to"), QString::fromStdString(last.command->text()));
    add(tr("by"), name(last.server));
    add(tr("result"), resultWords(last.result));
    add(tr("at"), timeWords(last.ended));
}

void FieldParts::addClients() {
    for (const raft::Client& client : cluster_.clients()) {
        add(name(raft::clientParty(client.id)),
            client.request == 0 ? none() : QString::fromStdString(cluster_.requestAt(client.request).command->text()));
    }
}

void FieldParts::addEntry(const raft::Host& host, raft::Index index) {
    const raft::ServerState& state = host.server.state();
    const raft::Entry& own = state.persistent.log.at(index);
    add(tr("index"), index);
    const raft::Variable place{host.id(), raft::Field::log, 0, index};
    add(QStringLiteral("term"), own.term, place);
    if (own.configuration()) {
        add(tr("voters"), names(own.configuration()->voters));
        add(tr("voters of C-old"), names(own.configuration()->outgoing));
        add(tr("learners"), names(own.configuration()->learners));
    } else {
        add(tr("command"), commandWords(own), place);
    }
    add(tr("committed here"), yesNo(index <= state.commitIndex));
    add(tr("applied here"), yesNo(index <= state.lastApplied));
    raft::ServerSet same;
    raft::ServerSet other;
    for (const raft::Host& each : cluster_.hosts()) {
        const raft::Log& log = each.server.state().persistent.log;
        if (log.has(index))
            (log.at(index) == own ? same : other).insert(each.id());
    }
    heading(tr("In the cluster"));
    add(tr("on servers"), names(same));
    add(tr("different entry on"), names(other));
}

static const raft::InFlight* findFlight(const raft::Cluster& cluster, std::uint64_t number) {
    if (const raft::InFlight* flight = cluster.findMessage(number))
        return flight;
    for (const raft::Host& host : cluster.hosts()) {
        for (const raft::InFlight& waiting : host.inbox) {
            if (waiting.id == number)
                return &waiting;
        }
    }
    return nullptr;
}

static const raft::Client* findClient(const raft::Cluster& cluster, const scene::Id& id) {
    const bool isThere =
        id.subject == scene::Subject::client && id.number >= 1 && id.number <= cluster.clients().size();
    return isThere ? &cluster.clients()[static_cast<std::size_t>(id.number - 1)] : nullptr;
}

std::vector<FieldLine> fieldsOf(const raft::Cluster& cluster, const scene::Id& id, Fate fate) {
    FieldParts parts(cluster);
    const raft::Host* host = cluster.findHost(id.server);
    if ((id.subject == scene::Subject::server || id.subject == scene::Subject::snapshot) && host) {
        parts.addServer(*host);
    } else if (id.subject == scene::Subject::entry && host) {
        if (host->server.state().persistent.log.has(id.number))
            parts.addEntry(*host, id.number);
    } else if (id.subject == scene::Subject::message) {
        if (const raft::InFlight* flight = findFlight(cluster, id.number))
            parts.addMessage(*flight, fate);
    } else if (const raft::Client* client = findClient(cluster, id)) {
        parts.addClient(*client);
    } else if (id.subject == scene::Subject::clients) {
        parts.addClients();
    } else if (id.subject == scene::Subject::link && host && cluster.findHost(id.peer)) {
        parts.addDirection(id.server, id.peer);
        parts.addDirection(id.peer, id.server);
    }
    return parts.lines();
}

QString titleOf(const raft::Cluster& cluster, const scene::Id& id) {
    const FieldParts parts(cluster);
    const QString name = parts.name(id.server);
    switch (id.subject) {
    case scene::Subject::server:
    case scene::Subject::snapshot:
        return name;
    case scene::Subject::entry:
        return FieldParts::tr("Entry %1 of %2").arg(id.number).arg(name);
    case scene::Subject::link:
        return FieldParts::tr("Link %1–%2").arg(name, parts.name(id.peer));
    case scene::Subject::client:
        return FieldParts::tr("Client %1").arg(parts.name(raft::clientParty(id.number)));
    case scene::Subject::clients:
        return FieldParts::tr("%n clients", nullptr, static_cast<int>(cluster.clients().size()));
    case scene::Subject::message:
        break;
    default:
        return {};
    }
    const raft::InFlight* flight = findFlight(cluster, id.number);
    if (!flight)
        return FieldParts::tr("Message %1").arg(id.number);
    return FieldParts::tr("%1, %2 → %3")
        .arg(messageKindWords(flight->message->kind()), parts.name(flight->message->from),
             parts.name(flight->message->to));
}

/// As in `raft::Sending`; empty unless a live server has sent the message.
static QString ownFieldsOf(const raft::BranchHistory& history, const raft::InFlight& flight) {
    // A copy leads back to its original.
    for (raft::EventIndex event = flight.cause; event != raft::kNoEvent; event = history.record(event).cause) {
        const auto placed = raft::firstActionFrom(history.actions(), event);
        const raft::Observation* seen = placed != history.actions().end() && placed->event == event
                                            ? raft::liveObservation(placed->action)
                                            : nullptr;
        if (!seen)
            break;
        for (const raft::Sending& each : seen->sent) {
            if (each.message == *flight.message)
                return QString::fromStdString(each.fields.text());
        }
    }
    return {};
}

std::vector<FieldLine> fieldsOf(const raft::Timeline& timeline, const scene::Id& id, Fate fate) {
    const raft::Cluster& cluster = timeline.present();
    const raft::InFlight* flight = id.subject == scene::Subject::message ? findFlight(cluster, id.number) : nullptr;
    if (!flight)
        return fieldsOf(cluster, id, fate);
    FieldParts parts(cluster);
    parts.addMessage(*flight, fate, ownFieldsOf(timeline.history(), *flight));
    return parts.lines();
}

} // namespace raftarium
