// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/ThingNames.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>

// The kind of object, then the servers and numbers that distinguish it from others.

namespace scene {

/// In the order of `Subject`.
static constexpr std::array<const char*, 43> kKinds{
    "",          "server",     "message",    "link",        "entry",   "timer",     "vote",       "votes",  "log",
    "nextIndex", "matchIndex", "index",      "commitIndex", "loss",    "partition", "sentence",   "rule",   "hint",
    "band",      "bookmark",   "trouble",    "branch",      "present", "snapshot",  "majorities", "client", "clients",
    "lostEntry", "committed",  "conditions", "difference",  "event",   "side",      "operation",  "value",  "witness",
    "caption",   "control",    "mistake",    "answer",      "folded",  "term",      "fields"};
static_assert(static_cast<std::size_t>(Subject::opened) + 1 == kKinds.size());

/// A name without characters that are special to other programs; letters of all languages are kept.
static std::string simple(std::string name) {
    for (char& c : name) {
        if (!raft::isAsciiLetter(c) && !raft::isDigit(c) && !raft::isBeyondAscii(c) && c != '.' && c != '_')
            c = '-';
    }
    return name;
}

/// The message with this id, in flight or lost; null if it is neither.
static const raft::Message* messageOf(const Frame& frame, std::uint64_t id) {
    for (const raft::InFlight& flight : frame.cluster.inFlight()) {
        if (flight.id == id)
            return &*flight.message;
    }
    for (std::size_t i = 0; frame.arrows && i < frame.arrows->size(); ++i) {
        if (const raft::InFlight& flight = (*frame.arrows)[i].message; flight.id == id)
            return &*flight.message;
    }
    const auto lost = std::find_if(frame.losses.begin(), frame.losses.end(),
                                   [id](const Loss& loss) { return loss.message.id == id; });
    return lost == frame.losses.end() ? nullptr : &*lost->message.message;
}

std::string thingName(const Frame& frame, const Id& id) {
    std::string name = kKinds[static_cast<std::size_t>(id.subject)];
    const auto add = [&](const std::string& part) { name += "-" + simple(part); };
    const auto addServer = [&](raft::ServerId server) {
        if (server != 0)
            add(frame.cluster.findHost(server) != nullptr ? frame.cluster.nameOf(server) : raft::number(server));
    };
    if (id.subject == Subject::message || id.subject == Subject::loss) {
        if (const raft::Message* message = messageOf(frame, id.number)) {
            add(raft::messageKindName(message->kind()));
            addServer(message->from);
            addServer(message->to);
            return name;
        }
    }
    addServer(id.server);
    addServer(id.peer);
    if (id.number > 0)
        add(raft::number(id.number));
    return name;
}

} // namespace scene
