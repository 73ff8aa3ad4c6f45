// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

// What clients of another program's store asked for, and what they got.

namespace raft {

/// What a client asked for.
struct ClientCall {
    enum class Kind : std::uint8_t { read, write, compareAndSet, append };

    Kind kind = Kind::read;
    std::string key{};
    /// What is written or appended.
    std::string value{};
    /// What a compareAndSet has to find.
    std::string expected{};
    /// The step of the trace in which it was asked.
    std::size_t asked = 0;
    /// The step in which it was answered; 0 if it had no effect, or its effect is unknown.
    std::size_t answered = 0;
    /// What a read found; absent if the key has no value.
    std::optional<std::string> found{};
};

/// A read that lacks what was appended before it.
struct LostAppend {
    const ClientCall* read = nullptr;
    const ClientCall* append = nullptr;
};

/// The first such read; nothing if there is none. Our own store has no append, so its check doesn't cover this.
std::optional<LostAppend> firstLostAppend(const std::vector<ClientCall>& calls);

} // namespace raft
