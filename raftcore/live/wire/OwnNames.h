// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/JsonParts.h"
#include "raftcore/live/wire/Dialect.h"

// Finds the paper's variables and fields under the names that people give them. Internal to raftcore/live/wire.

namespace raft::own {

/// A name reduced to its letters, in lower case.
std::string plain(std::string_view name);

/// How well a name matches what the paper calls `meaning`: 0 is the best; nothing if it doesn't match.
std::optional<std::size_t> rankOf(std::string_view name, std::string_view meaning);

/// The field of an object with the best name for `meaning`; null if there is none.
const Json* fieldOf(const Json& object, std::string_view meaning, const OwnNames& learned = {});
/// A whole number within the range that files hold; nothing for any other value, and for null.
std::optional<std::int64_t> wholeOf(const Json* value);
/// A term or an index; programs write "none" as a negative number, which becomes 0.
inline std::uint64_t notNegative(std::int64_t value) { return value < 0 ? 0 : static_cast<std::uint64_t>(value); }

/// An entry as a program reports it.
struct OwnEntry {
    std::int64_t term = 0;
    std::optional<std::string> command{};
    bool operator==(const OwnEntry&) const = default;

    [[nodiscard]] Entry entry() const;
};

/// The command in an entry, or in a program's report of what it has applied.
std::optional<std::string> commandOf(const Json& object, const OwnNames& learned = {});

/// The entries in a value, however deeply nested; nothing if it holds none.
std::optional<std::vector<OwnEntry>> entriesOf(const Json& value, const OwnNames& learned);

/// A lab has the fields of a message in `args`, next to the bytes that it sends.
const Json& fieldsOf(const Json& message);
/// Identified by name, or else by fields. A message that is not in the paper is carried as a ReadIndex, which changes
/// nothing.
MessageKind kindOf(const Json& message);

/// A variable of a state, or of a struct in it.
struct StateVariable {
    std::string path;
    std::string name;
    const Json* value = nullptr;
    const char* meaning = "";
};
std::vector<StateVariable> variablesOf(const Json& state);

/// Reads a message of server `from`, and learns from it. An error names the field and what is allowed.
Expected<LiveMessage> messageOf(const Json& json, ServerId from, std::uint32_t servers, Dialect& dialect);

/// An error that names a field, shows its value and says what is allowed.
std::unexpected<Error> wrongValue(std::string field, const Json& value, Text allowed);

/// What `wholeOf` takes, for an error.
Text allowedWhole();

/// A value, or the items of a list; none for null or a missing field.
std::vector<const Json*> itemsAt(const Json& line, const char* name);

} // namespace raft::own
