// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/Json.h"
#include "raftcore/simulation/Event.h"

#include <nlohmann/json.hpp>
#include <string>

// The JSON that events, states and scenarios have in common. Internal to raftcore/files.

namespace raft {

/// A message: its number, type and ends, and its fields as the paper names them.
Json messageJson(std::uint64_t id, const Message& message);
/// The same for a message in flight.
inline Json messageJson(const InFlight& flight) { return messageJson(flight.id, *flight.message); }

Json entryJson(Index index, const Entry& entry);

/// One end of a message: a server's number, or a client as "C" and its number.
Json endJson(ServerId end);

/// A server's number; null for none.
Json serverJson(ServerId id);

/// A set of servers as a list of numbers.
Json serversJson(const ServerSet& servers);

/// A configuration: voters, outgoing, learners, and how a joint configuration is left (null if it is not joint).
Json configurationJson(const Configuration& configuration);

/// A request's status in files.
const char* statusName(RequestStatus status);

/// The value on one line. Invalid UTF-8 is replaced.
std::string onOneLine(const Json& json);

} // namespace raft
