// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Effects.h"
#include "raftcore/simulation/Store.h"
#include "raftcore/simulation/actions/Action.h"
#include "raftcore/simulation/actions/EventKind.h"
#include "raftcore/simulation/environment/Timing.h"

#include <optional>
#include <string>
#include <variant>
#include <vector>

// What happened in a cluster, one event at a time: a short record for every event, full detail on request.

namespace raft {

/// What is notable about an event, as bits.
namespace mark {
inline constexpr std::uint16_t kInteresting = 1U << 0; ///< more than a heartbeat that only resets timers
inline constexpr std::uint16_t kElection = 1U << 1;    ///< a server became a candidate
inline constexpr std::uint16_t kLeader = 1U << 2;      ///< a server became leader
inline constexpr std::uint16_t kStepDown = 1U << 3;    ///< a leader stepped down
inline constexpr std::uint16_t kTerm = 1U << 4;        ///< a server's term rose
inline constexpr std::uint16_t kCommit = 1U << 5;      ///< a leader's commitIndex rose
inline constexpr std::uint16_t kClient = 1U << 6;      ///< a client submitted a command
inline constexpr std::uint16_t kAnswer = 1U << 7;      ///< a client got an answer
inline constexpr std::uint16_t kStop = 1U << 8;        ///< a server was stopped or paused
inline constexpr std::uint16_t kStart = 1U << 9;       ///< a server was restarted or resumed
inline constexpr std::uint16_t kCut = 1U << 10;        ///< links were cut or messages blocked
inline constexpr std::uint16_t kHeal = 1U << 11;       ///< links were healed or messages unblocked
inline constexpr std::uint16_t kLoss = 1U << 12;       ///< a message was lost
inline constexpr std::uint16_t kAction = 1U << 13;     ///< an action was taken
inline constexpr std::uint16_t kApply = 1U << 14;      ///< entries were applied
inline constexpr std::uint16_t kDeleted = 1U << 15;    ///< a server deleted entries that conflict with its leader's
} // namespace mark

/// An event in short: what a long run stores for each.
struct EventRecord {
    EventIndex index = 0;
    Time time = 0;
    /// The event that caused it, or kNoEvent.
    EventIndex cause = kNoEvent;
    /// The server where it happened; 0 for none, or several.
    ServerId server = 0;
    EventKind kind = EventKind::action;
    /// The client where it happened; 0 for none.
    std::uint8_t client = 0;
    /// Bits of `mark`.
    std::uint16_t marks = 0;
    bool operator==(const EventRecord&) const = default;
};

/// Why a message was lost.
enum class LossReason : std::uint8_t {
    none,    ///< it was not lost
    chance,  ///< the link is lossy
    cut,     ///< the link is cut
    blocked, ///< its kind is blocked
    stopped, ///< its receiver is stopped
    dropped, ///< an action dropped it
};

/// A message in flight. Between `since` and `due` it moves at constant speed from `part` to `end` of its way.
struct InFlight {
    /// Its number, from 1, in sending order.
    std::uint64_t id = 0;
    Shared<Message> message;
    Time sent = 0;
    Time since = 0;
    Time due = 0;
    /// Its order among everything due at the same moment.
    std::uint64_t sequence = 0;
    /// The event that sent it.
    EventIndex cause = kNoEvent;
    /// How far it had come at `since`, in millionths of its way.
    std::uint32_t part = 0;
    /// How far it will have come at `due`, in millionths of its way; less than kCertain when it will be lost on the
    /// way.
    std::uint32_t end = kCertain;
    /// Why it will be lost when due; `none` when it will arrive, as far as is known now.
    LossReason fate = LossReason::none;
    /// True when it has reached its receiver, which was paused: a link can no longer lose it.
    bool arrived = false;
    /// Lets the code that runs live servers find the message as it was sent. Not part of the hash.
    std::uint32_t token = 0;
    /// See Hasher::addFields.
    static constexpr std::size_t kEarlyFields = 11;
    bool operator==(const InFlight&) const = default;

    /// How far it has come at `time`, in millionths of its way.
    [[nodiscard]] std::uint32_t partAt(Time time) const;
    [[nodiscard]] std::uint64_t hash() const;
};

/// A part of a server's state, under the name used in files and on screen.
enum class Field : std::uint8_t {
    currentTerm,
    votedFor,
    role,
    leader,
    log,
    commitIndex,
    lastApplied,
    votes,
    nextIndex,
    matchIndex,
    electionTimer,
    transferTarget,
    configuration,
    snapshot,
    receivedBytes,
    snapshotOffset,
    stopped,
    paused,
    key,
    clock, ///< the clock's speed; 1 is that of logical time
    disk,  ///< the state of the disk, by name
};

/// The field's name in files: "currentTerm", "nextIndex", …
const char* fieldName(Field field);

/// Where a log or a snapshot ends.
struct LogEnd {
    Index index = 0;
    Term term = 0;
    bool operator==(const LogEnd&) const = default;
};

/// A value before or after a change: none, a number, a text, or, for the fields `log` and `snapshot`, where it ends.
using FieldValue = std::variant<std::monostate, std::int64_t, std::string, LogEnd>;

/// One change that an event made, with old and new value.
struct Change {
    ServerId server = 0;
    Field field{};
    /// The other server, for `nextIndex`, `matchIndex` and `snapshotOffset`; otherwise 0.
    ServerId peer = 0;
    /// The key, for the field `key`.
    std::string key;
    FieldValue from;
    FieldValue to;
    bool operator==(const Change&) const = default;
};

enum class RequestStatus : std::uint8_t {
    waiting,  ///< no answer yet
    answered, ///< the client has the result
    refused,  ///< the server does not lead
    unknown,  ///< the server stopped, stepped down or was silent, so the command may or may not take effect; a client
              ///< of the load retries, and can still get an answer
};

/// A client's request and its outcome.
struct Request {
    /// Its number, from 1.
    std::uint64_t id = 0;
    Shared<Command> command{};
    /// The client of the load that sent it as a message; 0 when it was handed to a server directly.
    std::uint64_t client = 0;
    Time submitted = 0;
    /// The event that submitted it.
    EventIndex event = kNoEvent;
    /// When it was answered, refused or given up.
    Time ended = 0;
    Result result{};
    /// The index of its entry once that is applied; otherwise 0.
    Index index = 0;
    // Small fields are grouped to save memory: a long run holds many requests.
    ServerId server = 0;
    /// The leader that a refusing server named; 0 for none.
    ServerId hint = 0;
    RequestStatus status = RequestStatus::waiting;
    /// How it reads, if it is a read without a log entry.
    std::optional<ReadMode> read{};
    /// The request went to external servers, and the answer is as their client reported it.
    bool isObserved = false;
    /// The event in which it ended. It follows from the run, so no hash has it.
    EventIndex endedIn = kNoEvent;
    /// Later fields count in hashes only where they are used.
    static constexpr std::size_t kEarlyFields = 12;
    bool operator==(const Request&) const = default;
};

/// An entry that a server deleted because its leader holds a different one there (§5.3).
struct LostEntry {
    ServerId server = 0;
    Index index = 0;
    Entry entry;
    /// The client's request that it came from; 0 if there is none.
    std::uint64_t request = 0;
    bool operator==(const LostEntry&) const = default;
};

/// How much of an event to report.
enum class Extent : std::uint8_t {
    full,           ///< everything
    withoutChanges, ///< all but `changes` and `lost`, which take most of the time
};

/// An event in full, for explanations, lists and exports.
struct Event {
    EventRecord record;
    /// Why each thing was done, in order, with the deciding values.
    ReasonList reasons;
    /// The action, if the event is one.
    std::optional<Action> action;
    /// The message that arrived or was lost, or that the action concerned.
    std::optional<InFlight> message;
    LossReason loss = LossReason::none;
    std::vector<InFlight> sent;
    /// Changes of the servers' state, with old and new values.
    std::vector<Change> changes;
    /// Entries that a server lost, by index.
    std::vector<LostEntry> lost;
    /// Requests that were submitted or ended, or whose outcome became unknown.
    std::vector<Request> requests;
    /// As in `LiveDetails`.
    CompactString remark;

    /// Null if the event does not have it.
    [[nodiscard]] const Because* reason(Reason wanted) const {
        for (const Because& each : reasons) {
            if (each.reason == wanted)
                return &each;
        }
        return nullptr;
    }
};

} // namespace raft
