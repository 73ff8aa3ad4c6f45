// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/JsonValue.h"
#include "raftcore/protocol/Message.h"

#include <optional>

// Reads messages between servers as `messageJson` writes them. Internal to raftcore/files.

namespace raft {

/// A message between servers, without its number; for anything else, notes a problem and returns nothing. A missing
/// field is 0, false or empty.
std::optional<Message> readMessage(JsonObject& object);

/// An entry as messages and states write it: `term`, `kind`, `command` and `configuration`.
std::optional<Entry> readSentEntry(const JsonValue& value);

} // namespace raft
