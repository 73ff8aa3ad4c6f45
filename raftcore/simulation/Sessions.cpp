// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/EventContext.h"

#include <algorithm>

// The load's clients (§8; dissertation, chapter 6): sending requests, retrying, and finding the leader.

namespace raft {

/// True when the load's commands are sent as clients' messages.
bool Cluster::hasClients() const { return options_.sessions || load_.clients > 0 || configuration_->isLive; }

void Cluster::ensureClients(std::size_t count) {
    for (std::size_t id = clients_.size() + 1; id <= count; ++id)
        clients_.emplace_back().id = id;
}

/// Starts the idle clients of a closed load one after another, so that they do not send in step.
void Cluster::startClients(EventIndex cause) {
    ensureClients(load_.clientCount());
    for (Client& client : clients_) {
        if (keepsSending(client) && client.isIdle())
            client.timer = dueIn(load_.thinkTime * static_cast<Time>(client.id - 1) / load_.clients, cause);
    }
}

/// True when the client keeps sending by itself, some time after each answer.
bool Cluster::keepsSending(const Client& client) const { return load_.isClosed() && client.id <= load_.clients; }

/// Changes what the clients ask for. A new rate counts from now, not from the start of the run.
void Cluster::changeLoad(const Load& load, EventIndex cause) {
    const bool isNewRate = load.rate != load_.rate;
    load_ = load;
    if (isNewRate) {
        loadSince_ = now_;
        loadBefore_ = loadCount_;
        nextCommand_ = {};
        if (load.rate > 0)
            startLoad(cause);
    }
    settleClients();
    if (load.isOn() && hasClients())
        startClients(cause);
}

/// Adjusts idle clients to a new load: those no longer needed stop, and none waits longer than the new think time. A
/// client with a command in progress or waiting finishes that first.
void Cluster::settleClients() {
    for (Client& client : clients_) {
        if (client.request != 0 || !client.backlog.empty() || !client.timer.isSet())
            continue;
        if (!keepsSending(client))
            client.timer = {};
        else
            client.timer.time = std::min(client.timer.time, now_ + load_.thinkTime);
    }
}

/// The load's next command. Each value is unique, so an answer shows which command it saw; keys are used in turn.
Command Cluster::nextCommand() {
    const std::uint64_t count = ++loadCount_;
    Command command{CommandKind::set, "k" + number(count % load_.keys), number(count), {}};
    if (load_.reads + load_.compares == 0)
        return command;
    const std::uint64_t drawn = generator_.below(kWhole);
    if (drawn < load_.reads)
        return {CommandKind::get, command.key, {}, {}};
    if (drawn < std::uint64_t{load_.reads} + load_.compares) {
        command.kind = CommandKind::compareAndSet;
        // The value that the last command for this key wrote, if it wrote one.
        command.expected = number(count > load_.keys ? count - load_.keys : 0);
    }
    return command;
}

/// The read mode in use: the load's, or the log if that mode's option is off.
ReadMode Cluster::readModeNow() const {
    const ReadMode mode = load_.readMode;
    if (mode == ReadMode::local)
        return mode;
    const bool isOn = mode == ReadMode::lease ? options_.leaseReads : options_.readIndex;
    return isOn ? mode : ReadMode::log;
}

/// Gives the next command of an open load to the client whose turn it is.
void Cluster::enqueue(Shared<Command> command, EventIndex cause) {
    ensureClients(load_.clientCount());
    Client& client = clients_[static_cast<std::size_t>(loadCount_ % load_.clientCount())];
    client.backlog.push_back(std::move(command));
    if (client.request == 0 && !client.timer.isSet())
        client.timer = dueIn(0, cause);
}

/// True when any server can answer such a read, so that reads can be spread.
static bool isForEveryServer(ReadMode mode) { return mode == ReadMode::readIndex || mode == ReadMode::local; }

/// A client opens its session, sends its next command, or retries: the same command with the same number, so that it is
/// executed only once.
void Cluster::stepClient(Client& client, EventContext& context) {
    begin(EventKind::client, client.timer, 0, context);
    context.record.marks |= mark::kClient;
    context.record.client = static_cast<std::uint8_t>(client.id);
    client.timer = {};
    // The client stops treating a server that did not answer as the leader. That server may still have appended the
    // command.
    const bool isSilent = client.asked != 0;
    if (isSilent) {
        ++client.silences;
        client.server = client.asked == client.server ? 0 : client.server;
        loseTrack(client);
    }
    if (client.request == 0)
        beginRequest(client, context);
    const auto position = static_cast<std::size_t>(client.request - 1);
    Request request = requests_[position];
    const ReadMode mode = request.read.value_or(ReadMode::log);
    const ServerId known = whomToAsk(client);
    client.asked = known != 0 ? known : anyServer();
    ++client.attempts;
    request.server = client.asked;
    requests_.set(position, request);
    context.report(request);
    const Command& command = *request.command;
    if (client.attempts > 1) {
        effects_.reasons.add(isSilent ? Reason::clientRetries : Reason::clientSentOn,
                             {client.asked, client.attempts, command.serial, command.session});
    } else if (command.kind == CommandKind::openSession) {
        effects_.reasons.add(Reason::clientOpens, {client.asked});
    } else {
        effects_.reasons.add(Reason::clientAsks,
                             {client.asked, static_cast<std::uint64_t>(mode), command.serial, command.session});
    }
    client.timer = dueIn(kClientPatience << std::min(client.silences, kMostDoublings), context.record.index);
    // A local read returns what the server has, however old, so the server need not catch up with what the client has
    // seen.
    const Index seen = mode == ReadMode::local ? 0 : client.seenIndex;
    send({clientParty(client.id), client.asked, 0,
          ClientRequest{.request = request.id,
                        .attempt = client.attempts,
                        .read = mode,
                        .command = request.command,
                        .seenIndex = seen}},
         context.record.index, context);
    noteReasons(context);
    effects_.clear();
}

/// Creates the request for the client's next step.
void Cluster::beginRequest(Client& client, EventContext& context) {
    if (!options_.sessions)
        client.session = client.serial = 0;
    Request request{.client = client.id};
    Command command{CommandKind::openSession, {}, {}, {}};
    if (client.session != 0 || !options_.sessions) {
        command = client.backlog.empty() ? nextCommand() : *client.backlog.front();
        if (!client.backlog.empty())
            client.backlog.erase(client.backlog.begin());
        const ReadMode mode = readModeNow();
        if (command.kind == CommandKind::get && mode != ReadMode::log) {
            request.read = mode;
        } else if (client.session != 0) {
            command.session = client.session;
            command.serial = command.firstOutstanding = ++client.serial;
        }
    }
    request.command = Shared<Command>(std::move(command));
    client.request = keepRequest(std::move(request), context).id;
    client.attempts = 0;
}

ServerId Cluster::anyServer() { return hosts_[static_cast<std::size_t>(generator_.below(hosts_.size()))].id(); }

/// A message reached a client: an answer, a refusal, or something that it no longer waits for.
void Cluster::deliverToClient(const InFlight& flight, EventContext& context) {
    const Message& message = *flight.message;
    const ClientReply& reply = std::get<ClientReply>(message.body);
    Client& client = clients_[static_cast<std::size_t>(clientAt(message.to) - 1)];
    context.record.client = static_cast<std::uint8_t>(client.id);
    context.report(flight);
    if (client.request != reply.request || (!reply.success && client.attempts != reply.attempt)) {
        effects_.reasons.add(Reason::clientIgnores, {message.from});
    } else if (!reply.success) {
        takeRefusal(client, message.from, reply, context);
    } else {
        takeAnswer(client, message.from, reply, context);
    }
    noteReasons(context);
    effects_.clear();
}

/// The server does not lead, or no longer does. The client must ask again, and may not know whether its command will be
/// executed.
void Cluster::takeRefusal(Client& client, ServerId from, const ClientReply& reply, EventContext& context) {
    client.server = reply.leaderHint;
    client.asked = 0;
    client.silences = 0;
    client.timer = dueIn(kClientPause, context.record.index);
    if (reply.appended) {
        effects_.reasons.add(Reason::outcomeUnknown, {from, whomToAsk(client)});
        loseTrack(client);
        context.report(requestAt(client.request));
    } else {
        effects_.reasons.add(Reason::clientRefused, {from, reply.leaderHint, whomToAsk(client)});
    }
}

/// The command may have been appended, and the client will not hear about it. A read without a log entry changes
/// nothing, so its outcome does not matter.
void Cluster::loseTrack(const Client& client) {
    const auto position = static_cast<std::size_t>(client.request - 1);
    Request request = requests_[position];
    if (request.read)
        return;
    request.status = RequestStatus::unknown;
    requests_.set(position, request);
}

/// The server that the client asks next; 0 when any will do.
ServerId Cluster::whomToAsk(const Client& client) const {
    const auto& read = requestAt(client.request).read;
    return isForEveryServer(read.value_or(ReadMode::log)) ? 0 : client.server;
}

/// The client has its answer and continues; if its session has expired, it opens another.
void Cluster::takeAnswer(Client& client, ServerId from, const ClientReply& reply, EventContext& context) {
    Request request = requestAt(reply.request);
    effects_.reasons.add(
        reply.result.kind == ResultKind::expired ? Reason::clientExpired : Reason::clientAnswered,
        {from, reply.request, reply.index, static_cast<std::uint64_t>(request.read.value_or(ReadMode::log))});
    client.lastEnded = client.request;
    client.request = 0;
    client.attempts = 0;
    client.asked = 0;
    client.silences = 0;
    client.seenIndex = std::max(client.seenIndex, reply.index);
    if (!isForEveryServer(request.read.value_or(ReadMode::log)))
        client.server = from;
    if (reply.result.kind == ResultKind::opened) {
        client.serial = 0;
        client.session = reply.index;
    }
    if (reply.result.kind == ResultKind::expired)
        client.session = client.serial = 0;
    const bool isOpening = request.command->kind == CommandKind::openSession;
    const Time pause = keepsSending(client) && !isOpening ? load_.thinkTime : 0;
    const bool hasMore = keepsSending(client) || !client.backlog.empty();
    client.timer = hasMore ? dueIn(pause, context.record.index) : Due{};
    request.index = reply.index;
    request.server = from;
    request.result = reply.result;
    endRequest(std::move(request), RequestStatus::answered, context);
}

} // namespace raft
