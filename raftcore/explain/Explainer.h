// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Explain.h"

#include <optional>
#include <string>
#include <vector>

// An event that is being put into words. Internal to raftcore/explain.

namespace raft::explaining {

/// One statement in two forms: as a whole sentence, and in a few words that follow the server's name.
struct Phrase {
    Text sentence;
    Text brief;
    /// The form of the sentence for when another clause follows, with its verb: "S1 steps down, … and"; usually empty.
    Text opening{};
};

/// Fills both templates with the same arguments.
inline Phrase phrase(const char* sentence, const char* brief, const std::vector<std::string>& arguments) {
    return {Text(sentence, arguments), Text(brief, arguments)};
}

/// The event, the cluster after it, and the names that nearly every sentence needs.
struct Explainer {
    Explainer(const Event& event_, const Cluster& after_);

    const Event& event;
    const Cluster& after;
    /// The name of the server or client where it happened; empty for none.
    std::string self;
    /// The name at the other end of the event's message; empty when there is no message.
    std::string peer;

    /// A server's display name.
    [[nodiscard]] std::string name(std::uint64_t id) const { return after.nameOf(static_cast<ServerId>(id)); }
    /// The rules that the server where it happened leaves out.
    [[nodiscard]] const Defects& defects() const { return after.findHost(event.record.server)->server.defects(); }
    /// That server's state.
    [[nodiscard]] const ServerState& state() const { return after.server(event.record.server); }
    /// Describes the entry at this index of the server's log: its command in quotation marks, "a command" when that has
    /// no name, "a no-op" or "a configuration"; empty when the log does not have it.
    [[nodiscard]] std::string entry(Index index) const;
    /// True if the server's entry at this index, or what its snapshot says of it, is committed in the cluster.
    [[nodiscard]] bool isCommitted(Index index) const;
    /// The command that a client sends in the event, or gets an answer to, in quotation marks; empty when there is
    /// none.
    [[nodiscard]] std::string command() const;
    /// A list of names; a long one is shortened to the first few, the last, and the total number.
    [[nodiscard]] std::string names(const ServerSet& servers) const;
    /// The voters of a configuration, and its learners: "S1, S2, S3 (+ S4)"; a joint one has "|" between old and new.
    [[nodiscard]] std::string members(const Configuration& configuration) const;
    /// The servers to which messages were sent.
    [[nodiscard]] ServerSet receivers() const;
    [[nodiscard]] bool has(Reason reason) const;
    /// True when none of the sent messages carries an entry.
    [[nodiscard]] bool sentHeartbeatsAlone() const;
    /// The name of the kind of the event's message; empty if there is no message.
    [[nodiscard]] std::string messageKind() const;
};

/// A command in quotation marks; "a command", without them, when it has no name, and "a no-op" for null.
std::string quoted(const Command* command);

/// The words for an action (Actions.cpp). Nothing when its reasons say more: for a forced timeout or heartbeat, a
/// submitted command, a delivery and a restart.
std::optional<Phrase> actionPhrase(const Explainer& explainer);

/// The words for an event without action or reasons (World.cpp): a loss, a wait, a message that changed nothing.
Phrase eventPhrase(const Explainer& explainer);
/// Adds sentences about circumstances (World.cpp): messages that a finished disk write released, an early delivery.
void addCircumstances(const Explainer& explainer, std::vector<Text>& more);

/// A change in words (Changes.cpp).
ChangeText changeText(const Change& change, const Cluster& cluster);

} // namespace raft::explaining
