// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Text.h"

#include <cstdint>
#include <expected>
#include <initializer_list>
#include <string>
#include <string_view>

// What functions return instead of a value when input was bad: where, what was found, what is allowed.

namespace raft {

/// Bad input, or an action that is not possible now.
struct Error {
    /// The place: a JSON pointer, an option's name, a server's name. Empty if there is only one.
    std::string where;
    /// What was found there, as a sentence without its full stop.
    Text problem;
    /// What is allowed there; empty if the problem already says it.
    Text allowed;

    bool operator==(const Error&) const = default;

    /// The whole error in English on one line: "where: problem; allowed".
    [[nodiscard]] std::string message() const;
};

/// A key as part of a JSON pointer, shortened and made printable for a message.
std::string pointerPart(std::string_view key);

/// A value, or the error that replaces it.
template <typename T>
using Expected = std::expected<T, Error>;

/// An Expected that callers need not look at. For every other one, the compiler warns if they do not.
template <typename T>
struct Ignorable : Expected<T> {
    using std::expected<T, Error>::expected;
    Ignorable(Expected<T> result) : Expected<T>(std::move(result)) {}
};

/// An error to return from a function whose result is an Expected.
inline std::unexpected<Error> failure(std::string where, Text problem, Text allowed = {}) {
    return std::unexpected<Error>(Error{std::move(where), std::move(problem), std::move(allowed)});
}

/// An error unless `value` is from `low`, which is 0 or 1, to `high`. `found` is the problem, with %1 for the value.
Expected<void> mustBeWithin(const char* where, const char* found, std::uint64_t value, std::uint64_t low,
                            std::uint64_t high);

/// The first error among the results of independent checks, if there is one.
Expected<void> firstFailure(std::initializer_list<Expected<void>> results);

} // namespace raft
