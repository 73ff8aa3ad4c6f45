// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Observation.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

// Somebody's own Raft, as far as the core knows it: servers that take inputs and say what follows. Whoever implements
// this starts the processes.

namespace raft {

/// A message that a live server sent.
struct LiveMessage {
    /// With the paper's fields, as far as they are understood.
    Message message{};
    /// The message as its receiver is to get it.
    CompactString wire{};
    /// The number of the call that it makes or answers; 0 if its sender waits for nothing.
    std::uint64_t call = 0;
    /// False if it lacks one of the paper's fields, so that nothing can be concluded from the others.
    bool isExact = true;
};

/// What a live server is given.
struct LiveInput {
    enum class Kind : std::uint8_t { start, until, deliver, lose, client };

    Kind kind = Kind::until;
    /// On the server's own clock, which begins with its process.
    Time time = 0;
    /// Its disk, a message as it was sent, or a command.
    CompactString text{};
    /// With `start`: which of how many servers it is, and what it draws chance from.
    ServerId server = 0;
    std::uint32_t servers = 0;
    std::uint64_t seed = 0;
    bool operator==(const LiveInput&) const = default;
};

/// An entry that a live server has applied.
struct AppliedEntry {
    Index index = 0;
    /// Null if it has none.
    Shared<Command> command{};
};

/// All that a live server says to one input.
struct LiveOutput {
    /// When it began to say something, on its own clock.
    Time time = 0;
    /// Its whole state afterwards, as far as it tells that.
    KnownState state{};
    std::optional<Log> log{};
    Shared<std::vector<OwnVariable>> variables{};
    /// All that its disk holds afterwards.
    CompactString disk{};
    std::vector<LiveMessage> sent{};
    std::vector<AppliedEntry> applied{};
    /// The index that it names for a command that it took; 0 if it names none.
    Index index = 0;
    std::string printed{};
    /// Why its process is gone: how it ended, after which input, and what it printed last. Usually empty.
    Text trouble{};

    /// True if more has happened since `before` than prints and changes of variables that Raft does not know.
    [[nodiscard]] bool isNews(const LiveOutput& before) const;
    /// True if a cluster cannot tell it from another output.
    [[nodiscard]] bool isLike(const LiveOutput& other) const;
    /// Adds what the same server said next.
    void add(const LiveOutput& later);
};

/// One process.
class LiveServer {
public:
    virtual ~LiveServer() = default;
    /// Hands it an input, of which `start` is the first. Several can be given before their outputs are taken.
    virtual void give(const LiveInput& input) = 0;
    /// The output to the oldest input that has none yet; nothing if that takes long, unless the caller `isPatient`.
    /// After one with trouble, all others have it, too.
    virtual std::optional<LiveOutput> take(bool isPatient) = 0;
};

/// What a program is like.
struct LiveTraits {
    /// What it calls its first server: 0 or 1.
    std::uint32_t first = 0;
    /// The parts of its state that it tells: bits of `part`.
    std::uint8_t parts = part::kAll;
    /// It tells each entry that it applies.
    bool tellsApplied = false;
    /// Its votes are understood, so that they can be counted.
    bool tellsVotes = false;
    /// It follows its own clock, so it cannot wait and cannot go back.
    bool isRealTime = false;
    /// A new process takes so long that people notice.
    bool startsSlowly = false;
};

/// A program. Its functions can be called from several threads.
class LiveProgram {
public:
    virtual ~LiveProgram() = default;
    [[nodiscard]] virtual LiveTraits traits() const = 0;
    /// A new process. One that cannot be started says so in its first output.
    [[nodiscard]] virtual std::unique_ptr<LiveServer> start() const = 0;
    /// A request that no server sent, as the program would have written it; nothing if that is not known.
    [[nodiscard]] virtual std::optional<LiveMessage> madeUp(const Message& message) const = 0;
};

/// Appends to what a server has printed, and keeps only the end of much.
void addPrinted(std::string& printed, std::string_view more);

} // namespace raft
