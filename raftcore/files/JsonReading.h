// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/JsonParts.h"
#include "raftcore/values/Error.h"

#include <string>
#include <string_view>
#include <vector>

// Reads JSON from untrusted files. Internal to raftcore/files.

namespace raft {

/// The longest text that can be read, in bytes.
inline constexpr std::size_t kMaximumJsonBytes = std::size_t{64} * 1024 * 1024;
/// How deeply lists and objects can be nested.
inline constexpr std::size_t kMaximumJsonDepth = 32;
/// How many values a text can contain, including nested ones.
inline constexpr std::size_t kMaximumJsonValues = 5'000'000;
/// How many duplicate fields are reported.
inline constexpr std::size_t kMaximumDuplicateKeys = 100;
/// How many fields one object can have.
inline constexpr std::size_t kMaximumJsonFields = 10'000;

/// Parses a text. Errors: invalid JSON, with line and column (from 1, in characters); and, with a JSON pointer,
/// integers beyond 64 bits and anything over the limits above. Duplicate fields are noted in `duplicateKeys` with the
/// object's pointer, and the first value counts. Memory use is at most a small multiple of the text's size, whatever
/// the text is.
Expected<Json> readJson(std::string_view text, std::vector<Error>& duplicateKeys);

} // namespace raft
