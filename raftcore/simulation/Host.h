// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Server.h"
#include "raftcore/simulation/Event.h"
#include "raftcore/simulation/actions/Observation.h"
#include "raftcore/simulation/environment/DiskState.h"
#include "raftcore/simulation/environment/LocalClock.h"
#include "raftcore/simulation/environment/Timing.h"
#include "raftcore/values/PersistentMap.h"

#include <limits>
#include <optional>
#include <vector>

// The machine that a server runs on, with its timers, disk, state machine and clients.

namespace raft {

inline constexpr Time kNever = std::numeric_limits<Time>::max();

/// A moment when something is due, with its order among everything due at that moment.
struct Due {
    Time time = kNever;
    std::uint64_t sequence = 0;
    /// The event that caused it.
    EventIndex cause = kNoEvent;

    bool operator==(const Due&) const = default;
    /// True when something is due at all.
    [[nodiscard]] bool isSet() const { return time != kNever; }
    [[nodiscard]] bool before(const Due& other) const {
        return time != other.time ? time < other.time : sequence < other.sequence;
    }
};

/// A disk write in progress.
struct DiskWrite {
    /// The server's number for the write.
    std::uint64_t number = 0;
    /// What the disk will hold when the write ends.
    PersistentState content;
    /// When it ends; not set while it collects more, until the previous write has ended (option batching).
    Due due;
    bool operator==(const DiskWrite&) const = default;
};

/// A message that waits until a write is durable.
struct HeldMessage {
    std::uint64_t write = 0;
    Message message;
    EventIndex cause = kNoEvent;
    bool operator==(const HeldMessage&) const = default;
};

/// A client's request that waits for its entry to be applied.
struct Waiting {
    /// The term of its entry.
    Term term = 0;
    /// The request's number.
    std::uint64_t request = 0;
    /// The client's attempt that was taken; 0 when it came without a message.
    std::uint32_t attempt = 0;
    bool operator==(const Waiting&) const = default;
};

/// A client's read without a log entry, sent as a message, that this server has not answered yet.
struct ClientRead {
    /// The request's number.
    std::uint64_t request = 0;
    /// The latest attempt received.
    std::uint32_t attempt = 0;
    /// Everything up to this index must be applied before the read starts, because the client has seen it.
    Index seenIndex = 0;
    ReadMode mode = ReadMode::readIndex;
    /// True once the server has started the read.
    bool begun = false;
    bool operator==(const ClientRead&) const = default;
};

/// A server and its surroundings.
struct Host {
    Server server;
    /// The configuration that it started with; without servers if it was created later.
    Shared<Configuration> initial;
    /// True after a crash: only the disk is left.
    bool stopped = false;
    /// True while frozen: it loses nothing and does nothing.
    bool paused = false;
    /// The server's own clock, which drives its timers and time limits.
    LocalClock clock;
    Due electionTimer;
    /// When the election timer was last started, to tell how long its timeout is.
    Time electionStarted = 0;
    Due heartbeatTimer;
    /// A leader must hear from a majority again by then.
    Due quorumLimit;
    /// A leader gives up transferring its leadership then.
    Due transferLimit;
    /// A leader stops waiting for new servers to catch up then.
    Due catchUpLimit;
    /// When committed entries will be applied.
    Due apply;
    /// The disk's state; never `lost`, since a lost disk is replaced at once.
    DiskState diskState = DiskState::ok;
    /// What the disk holds while writes take time; absent while every write is durable at once.
    Boxed<PersistentState> disk;
    /// Writes in progress, oldest first.
    std::vector<DiskWrite> writes;
    /// Messages waiting for those writes.
    std::vector<HeldMessage> held;
    /// Messages that arrived while it was paused, in the order in which they were due.
    std::vector<InFlight> inbox;
    Store store;
    /// Waiting requests, by the index of their entries.
    PersistentMap<Index, Waiting> waiting;
    /// Reads sent by clients, oldest first.
    std::vector<ClientRead> reads;
    /// How much longer a write takes while the disk is slow.
    TimeRange slowDisk = kSlowDisk;
    /// Its own options, where they differ from the cluster's.
    Boxed<Options> ownOptions;
    /// What is known about a guest; absent for our own servers. A guest does nothing by itself: its timers never run,
    /// and messages wait until their arrival is reported.
    std::optional<Knowledge> knowledge;
    /// The rules that it leaves out, where they are not those of the whole cluster.
    std::optional<Defects> ownDefects;

    /// See Hasher::addFields.
    static constexpr std::size_t kEarlyFields = 20;
    bool operator==(const Host&) const = default;

    [[nodiscard]] ServerId id() const { return server.state().id; }
    /// The persistent state that a restart would find.
    [[nodiscard]] const PersistentState& durable() const { return disk ? *disk : server.state().persistent; }
    /// True for an externally computed server.
    [[nodiscard]] bool isGuest() const { return knowledge.has_value(); }
    /// True if a part of its state, a bit of `part`, is known: always for our own servers; for those of a log, only
    /// what its lines state or imply.
    [[nodiscard]] bool knows(std::uint8_t each) const { return !knowledge || knowledge->has(each); }
    /// The log without what a live server has replaced by a snapshot.
    [[nodiscard]] Log compactedLog() const;
    /// True when it runs and is not paused.
    [[nodiscard]] bool isActive() const { return !stopped && !paused; }
    /// The first thing due on this host; not set when it is not running.
    [[nodiscard]] Due nextDue() const;
    [[nodiscard]] std::uint64_t hash() const;
};

} // namespace raft
