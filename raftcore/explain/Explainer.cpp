// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Explainer.h"

#include "raftcore/explain/Reach.h"

#include <algorithm>

// Provides the names for an event's sentences.

namespace raft::explaining {

Explainer::Explainer(const Event& event_, const Cluster& after_) : event(event_), after(after_) {
    const ServerId server = event.record.server;
    if (server != 0)
        self = after.nameOf(server);
    if (event.record.client != 0)
        self = after.nameOf(clientParty(event.record.client));
    if (!event.message)
        return;
    const Message& message = *event.message->message;
    peer = after.nameOf(message.from == server ? message.to : message.from);
}

std::string Explainer::entry(Index index) const {
    const Log& log = state().persistent.log;
    if (!log.has(index))
        return {};
    return log.at(index).configuration() ? asWords(QT_TRANSLATE_NOOP("text", "a configuration"))
                                         : quoted(log.at(index).command());
}

std::string Explainer::command() const {
    if (event.message) {
        if (const auto* request = std::get_if<ClientRequest>(&event.message->message->body))
            return quoted(request->command.get());
    }
    return event.requests.empty() ? std::string() : quoted(event.requests.front().command.get());
}

std::string Explainer::names(const ServerSet& servers) const { return namesOf(servers, after); }

bool Explainer::isCommitted(Index index) const {
    return holdsEntryOf(state().persistent.log, after.committed(), index);
}

std::string Explainer::members(const Configuration& configuration) const {
    std::string text = names(configuration.voters);
    if (!configuration.outgoing.empty())
        text = names(configuration.outgoing) + " | " + text;
    if (!configuration.learners.empty())
        text += " (+ " + names(configuration.learners) + ")";
    return text;
}

ServerSet Explainer::receivers() const {
    ServerSet servers;
    for (const InFlight& message : event.sent) {
        if (!isClientParty(message.message->to))
            servers.insert(message.message->to);
    }
    return servers;
}

bool Explainer::has(Reason reason) const {
    return std::any_of(event.reasons.begin(), event.reasons.end(),
                       [reason](const Because& because) { return because.reason == reason; });
}

bool Explainer::sentHeartbeatsAlone() const {
    return std::all_of(event.sent.begin(), event.sent.end(),
                       [](const InFlight& message) { return message.message->isHeartbeat(); });
}

std::string Explainer::messageKind() const {
    return event.message ? messageKindName(event.message->message->kind()) : std::string();
}

std::string quoted(const Command* command) {
    if (!command)
        return asWords(QT_TRANSLATE_NOOP("text", "a no-op"));
    if (!command->isNamed())
        return asWords(QT_TRANSLATE_NOOP("text", "a command"));
    //: Around a command, or another quotation
    return asWords(QT_TRANSLATE_NOOP("text", "“")) + command->text() + asWords(QT_TRANSLATE_NOOP("text", "”"));
}

} // namespace raft::explaining
