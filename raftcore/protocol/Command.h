// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/CompactString.h"
#include "raftcore/values/Error.h"
#include "raftcore/values/Hash.h"

#include <cstdint>
#include <string>
#include <string_view>

// What a client asks of the replicated key-value store.

namespace raft {

/// The longest allowed key or value, in bytes.
inline constexpr std::size_t kMaximumWordLength = 256;

/// What a command does to the store.
enum class CommandKind : std::uint8_t {
    noOp,          ///< nothing
    set,           ///< sets a key's value
    get,           ///< reads a key's value
    del,           ///< deletes a key
    compareAndSet, ///< sets a key's value if it has the expected one
    openSession,   ///< opens a session for a client (§8; dissertation, section 6.3)
    unnamed,       ///< nothing; a command of which only the entry's term is known, or of another program
};

/// How a read makes sure that it sees the effects of everything answered before it (§8; dissertation, section 6.4).
enum class ReadMode : std::uint8_t {
    log,       ///< as an entry of the log
    readIndex, ///< by a round of heartbeats
    lease,     ///< by the leader's lease if it has one; else as readIndex
    local,     ///< not at all: any server answers at once from what it has applied, however old that is
};

inline constexpr std::size_t kReadModes = 4;

/// The mode's name in files: "log", "readIndex", "lease", "local".
const char* readModeName(ReadMode mode);

/// What a command found or did.
enum class ResultKind : std::uint8_t {
    done,     ///< it was done
    value,    ///< a get found this value
    absent,   ///< the key has no value
    mismatch, ///< a compare-and-set found this different value and did nothing
    opened,   ///< the session with this number is open
    expired,  ///< there is no such session, or it has moved on: nothing was done
};

/// The result's name in files: "done", "value", …
const char* resultName(ResultKind kind);

struct Result {
    ResultKind kind = ResultKind::done;
    /// With `value` and `mismatch`, what was found; with `opened`, the session.
    CompactString value;
    bool operator==(const Result&) const = default;
};

/// A command for the key-value store; it takes effect atomically when its log entry is applied.
struct Command {
    CommandKind kind = CommandKind::noOp;
    /// The key; empty for a no-op. For an unnamed command, another program's text for it, if known.
    std::string key;
    /// The new value of `set` and `compareAndSet`.
    std::string value;
    /// What `compareAndSet` expects to find.
    CompactString expected;
    /// The client's session: the index of the entry that opened it; 0 for a command without one (§8).
    std::uint64_t session = 0;
    /// The command's number in its session, from 1.
    std::uint64_t serial = 0;
    /// The number of the session's first command without an answer yet: the answers to all earlier ones can be
    /// discarded.
    std::uint64_t firstOutstanding = 0;

    bool operator==(const Command&) const = default;

    /// The command as the user writes it: "set x 1", "get x", "del x", "cas x 1 2" (expected, then new), "noop". Also
    /// "open session", which only clients send, and "a command" if it is unnamed.
    [[nodiscard]] std::string text() const;
    /// True if anything is known about the command besides its existence.
    [[nodiscard]] bool isNamed() const { return kind != CommandKind::unnamed || !key.empty(); }
    /// The command with this `text()`; another program's command if it is not one of ours.
    static Command named(std::string_view text);
    /// Parses a command as the user writes it. Errors name the wrong word and what is allowed.
    static Expected<Command> parse(std::string_view line);
};

} // namespace raft
