// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Invariants.h"
#include "raftcore/simulation/EventContext.h"
#include "raftcore/simulation/actions/ServerActions.h"

#include <algorithm>
#include <functional>
#include <utility>

// Applies reports about guests, which are externally computed servers.
//
// While a guest's full state is known, a copy of it gets the same input. If the copy then matches every reported value,
// the guest followed Raft, and our own server's reasons explain the event. Otherwise the reported values are adopted.

namespace raft {

namespace {

/// An input to a server.
using Input = std::function<void(Server&, Effects&)>;

/// A no-op command stands for an entry without one.
Shared<Command> proposed(const Command& command) {
    return command.kind == CommandKind::noOp ? Shared<Command>() : Shared<Command>(command);
}

/// The kind of an event as its server sees it: an action on a live server stands for a timer, a message or a command.
EventKind kindOf(const Observation& seen, const Message* message) {
    if (seen.live && seen.command)
        return EventKind::client;
    if (!seen.action)
        return seen.kind;
    if (message)
        return EventKind::deliver;
    return seen.action->is<action::Timeout>() ? EventKind::timeout : EventKind::heartbeat;
}

/// The inputs that could have caused this event on a server in this state; `message` is what arrived, or null.
std::vector<Input> inputsOf(const Observation& seen, const Message* message, const ServerState& state) {
    std::vector<Input> inputs;
    switch (kindOf(seen, message)) {
    case EventKind::timeout:
        return {&Server::electionTimeout};
    case EventKind::heartbeat:
        return {&Server::heartbeatTimeout};
    case EventKind::apply:
        return {&Server::applied};
    case EventKind::deliver:
        if (message && !message->isClients())
            inputs.emplace_back([message](Server& server, Effects& effects) { server.receive(*message, effects); });
        break;
    case EventKind::client:
        if (seen.command) {
            inputs.emplace_back(
                [&seen](Server& server, Effects& effects) { server.propose(proposed(*seen.command), effects); });
        }
        break;
    case EventKind::limit:
        if (state.role != Role::leader)
            break;
        inputs.emplace_back(&Server::quorumTimeout);
        if (state.transferTarget != 0)
            inputs.emplace_back(&Server::transferTimeout);
        if (state.pendingChange)
            inputs.emplace_back(&Server::catchUpTimeout);
        break;
    case EventKind::wait:
    case EventKind::lose:
    case EventKind::persisted:
    case EventKind::action:
    case EventKind::report:
        break;
    }
    return inputs;
}

/// Our copy of a live server keeps its whole log, so it cannot explain these.
bool isAboutSnapshot(const Observation& seen, const Message* message, const std::vector<Host>& hosts) {
    if (!seen.live)
        return false;
    const bool installs = message && (message->kind() == MessageKind::installSnapshot ||
                                      message->kind() == MessageKind::installSnapshotReply);
    const auto hasOne = [](const Host& each) { return each.knowledge && each.knowledge->covered > 0; };
    return seen.live->covered || (seen.action && seen.action->is<action::TakeSnapshot>()) ||
           (installs && std::any_of(hosts.begin(), hosts.end(), hasOne));
}

/// Finds the first unknown entry. Entries before the last one found are known.
void noteUnknown(const Log& log, Index& first) {
    Index index = std::max(first, log.baseIndex() + 1);
    while (index <= log.lastIndex() && log.termAt(index) != 0)
        ++index;
    first = index <= log.lastIndex() ? index : 0;
}

/// True if a server that follows Raft matches every reported value after this input.
bool isExplainedBy(const Input& input, Server server, const Observation& seen) {
    Effects effects;
    input(server, effects);
    while (!server.state().pendingWrites.empty())
        server.persisted(server.state().writesIssued, effects);
    // A live server reports everything that it sends, so its reply must match ours, too.
    const auto isSent = [&seen](const Message& own) {
        return !own.isReply() || std::any_of(seen.sent.begin(), seen.sent.end(), [&own](const Sending& each) {
            return each.message.kind() == own.kind() && each.message.isDenial() == own.isDenial();
        });
    };
    if (seen.live && !std::all_of(effects.messages.begin(), effects.messages.end(), isSent))
        return false;
    return seen.state.agreesWith(server.state()) && (!seen.log || seen.log->agreesWith(server.state().persistent.log));
}

} // namespace

std::uint8_t Observation::parts() const {
    const auto bit = [](bool isReported, std::uint8_t each) { return isReported ? each : std::uint8_t{0}; };
    // The end of a log says little while its beginning is unknown.
    const bool isWhole = log && log->prevLogIndex == 0;
    return static_cast<std::uint8_t>(bit(state.role.has_value(), part::kRole) |
                                     bit(state.currentTerm.has_value(), part::kCurrentTerm) |
                                     bit(state.votedFor.has_value(), part::kVotedFor) | bit(isWhole, part::kLog) |
                                     bit(state.commitIndex.has_value(), part::kCommitIndex) |
                                     bit(state.lastApplied.has_value(), part::kLastApplied));
}

void Cluster::observe(Host& host, const Observation& seen, EventContext& context) {
    std::optional<InFlight> taken;
    if (const InFlight* flight = seen.message == 0 ? nullptr : findMessage(seen.message)) {
        taken = takeMessage(*flight, context);
        context.record.cause = taken->cause;
    }
    const Message* message = taken ? taken->message.get() : nullptr;
    context.routine = seen.kind == EventKind::heartbeat || (message && message->isRoutine()) ||
                      (seen.live && seen.kind == EventKind::report);
    if (seen.kind == EventKind::wait && taken) {
        taken->arrived = true;
        host.inbox.push_back(std::move(*taken));
        return;
    }
    if (host.knowledge->isComplete && !isAboutSnapshot(seen, message, hosts_)) {
        awake(host);
        for (const Input& input : inputsOf(seen, message, host.server.state())) {
            if (!isExplainedBy(input, host.server, seen))
                continue;
            if (seen.live && seen.command && message && message->kind() == MessageKind::clientRequest)
                return takeRequest(host, *message, context);
            if (kindOf(seen, message) == EventKind::client)
                return submit(&host, Shared<Command>(*seen.command), context);
            if (seen.kind == EventKind::apply)
                applyCommitted(host, context);
            else
                input(host.server, effects_);
            return settle(host, context);
        }
    }
    adoptReported(host, seen, context);
    if (seen.live && seen.command)
        takeCommand(host, seen, message, context);
}

/// A live server has accepted or refused a client's command where ours would have decided differently.
void Cluster::takeCommand(Host& host, const Observation& seen, const Message* message, EventContext& context) {
    const auto* sent = message ? std::get_if<ClientRequest>(&message->body) : nullptr;
    Request request;
    if (!sent)
        request = keepRequest({.command = Shared<Command>(*seen.command), .server = host.id()}, context);
    const Attempt attempt = sent ? Attempt{sent->request, sent->attempt} : Attempt{request.id, 0};
    if (seen.live->index != 0) {
        host.waiting.set(seen.live->index,
                         {host.server.state().persistent.currentTerm, attempt.request, attempt.number});
        if (!sent)
            context.report(request);
    } else if (sent) {
        refuseClient(host, attempt, false, context);
    } else {
        endRequest(std::move(request), RequestStatus::refused, context);
    }
}

/// Adopts a guest's reported values as its state.
void Cluster::adoptReported(Host& host, const Observation& seen, EventContext& context) {
    const Index applied = host.server.state().lastApplied;
    awake(host).adopt(seen.state, seen.log ? &*seen.log : nullptr, effects_);
    const ServerState& state = host.server.state();
    for (Index index = applied + 1; index <= state.appliedEnd(); ++index) {
        const Log& log = state.persistent.log;
        const Command* command = log.has(index) ? log.at(index).command() : nullptr;
        const Result result = command ? host.store.apply(*command, index) : Result();
        if (seen.live && log.has(index))
            answerApplied(host, index, result, context);
    }
    Knowledge& known = *host.knowledge;
    if (seen.live && seen.live->covered) {
        known.covered = *seen.live->covered;
        if (known.covered > 0) {
            effects_.reasons.add(Reason::snapshotReported, {known.covered});
            context.routine = false;
        }
    }
    // An inferred part without a value is no longer known.
    known.parts = static_cast<std::uint8_t>((known.parts & ~seen.follows) | seen.parts());
    known.follows = static_cast<std::uint8_t>((known.follows & ~seen.parts()) | seen.follows);
    noteUnknown(state.persistent.log, known.firstUnknown);
    // Nothing can be predicted from a state that no correct server can be in.
    const bool isAllReported = seen.live && known.parts == part::kAll && known.firstUnknown == 0;
    known.isComplete = (known.isComplete || isAllReported) && brokenInvariants(state).empty();
    settle(host, context);
}

/// A client sends a request to guests, or reports their answer.
void Cluster::hear(const Observation& seen, EventContext& context) {
    const ClientWord& word = *seen.client;
    ensureClients(static_cast<std::size_t>(word.client));
    Client& client = clients_[static_cast<std::size_t>(word.client - 1)];
    context.record.marks |= mark::kClient;
    context.record.client = static_cast<std::uint8_t>(word.client);
    if (word.heard == Heard::nothing) {
        const Request request =
            keepRequest({.command = Shared<Command>(*seen.command), .client = client.id, .isObserved = true}, context);
        client.request = request.id;
        context.report(request);
        return;
    }
    client.lastEnded = std::exchange(client.request, 0);
    Request request = requestAt(client.lastEnded);
    const RequestStatus status = word.heard == Heard::refused   ? RequestStatus::refused
                                 : word.heard == Heard::unknown ? RequestStatus::unknown
                                                                : RequestStatus::answered;
    if (word.heard == Heard::value)
        request.result = {ResultKind::value, word.answer};
    else if (word.heard == Heard::absent)
        request.result.kind = ResultKind::absent;
    endRequest(std::move(request), status, context);
}

/// Puts the reported messages in flight. The network decides what happens to a live server's message.
void Cluster::launchReported(const std::vector<Sending>& sent, EventContext& context) {
    for (const Sending& each : sent) {
        if (configuration_->isLive) {
            send(Message(each.message), context.record.index, context, each.token);
            continue;
        }
        InFlight flight;
        flight.id = each.id == 0 ? messageIds_ + 1 : each.id;
        messageIds_ = std::max(messageIds_, flight.id);
        flight.sent = flight.since = now_;
        flight.due = std::max(each.due, now_);
        flight.sequence = ++sequence_;
        flight.cause = context.record.index;
        flight.message = Shared<Message>(each.message);
        context.sentNews = context.sentNews || each.message.isNews();
        launch(std::move(flight), context);
    }
}

/// A guest becomes one of our servers: its timers start, and its waiting messages arrive.
void Cluster::takeOver(Host& host, EventContext& context) {
    host.knowledge.reset();
    awake(host).startRunning(effects_);
    settle(host, context);
    for (InFlight& flight : inFlight_) {
        if (flight.message->to == host.id() && flight.due == kNever)
            flight.due = now_ + linkTiming(flight.message->from, host.id()).latency.high;
    }
    restoreHeap();
}

} // namespace raft
