// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/KnownState.h"
#include "raftcore/protocol/Message.h"
#include "raftcore/simulation/actions/Action.h"
#include "raftcore/simulation/actions/EventKind.h"
#include "raftcore/values/Boxed.h"

#include <cstdint>
#include <vector>

// Reports about a guest: an externally computed server of a cluster.

namespace raft {

/// A message that a guest sent.
struct Sending {
    /// Its number in the cluster; 0 for the next one. Numbers rise in the order of sending.
    std::uint64_t id = 0;
    Message message;
    /// When it arrives or is lost; kNever if unknown.
    Time due = 0;
    /// As in `InFlight`.
    std::uint32_t token = 0;
    /// A live server's own fields, a line of "name: value" for each.
    CompactString fields{};
    bool operator==(const Sending&) const = default;
};

/// The parts of a server's state that can be reported, as bits.
namespace part {
inline constexpr std::uint8_t kRole = 1U << 0;
inline constexpr std::uint8_t kCurrentTerm = 1U << 1;
inline constexpr std::uint8_t kVotedFor = 1U << 2;
inline constexpr std::uint8_t kLog = 1U << 3;
inline constexpr std::uint8_t kCommitIndex = 1U << 4;
inline constexpr std::uint8_t kLastApplied = 1U << 5;
inline constexpr std::uint8_t kAll = (1U << 6) - 1;
} // namespace part

/// The outcome of a client's request to guests.
enum class Heard : std::uint8_t {
    nothing, ///< not yet
    done,    ///< it was done
    value,   ///< a read found a value
    absent,  ///< a read found none
    refused, ///< it certainly had no effect
    unknown, ///< it will never be known whether it had an effect
};

/// A client's request to guests, or their answer. A client has one request at a time.
struct ClientWord {
    /// The client, from 1.
    std::uint64_t client = 0;
    /// The outcome of its request; `nothing` means that it sends `Observation::command` now.
    Heard heard = Heard::nothing;
    /// The value that a read found.
    CompactString answer;
    bool operator==(const ClientWord&) const = default;
};

/// A variable of a live server.
struct OwnVariable {
    /// The name that its author gave it.
    std::string name;
    std::string value;
    /// Its name in Figure 2; empty if it has none.
    std::string meaning{};
    bool operator==(const OwnVariable&) const = default;
};

/// Details that only a live server reports: a guest that also gets inputs.
struct LiveDetails {
    /// The variables that have changed.
    std::vector<OwnVariable> variables{};
    /// The index at which it took a client's command; 0 if it took none.
    Index index = 0;
    /// Why no correct Raft could take this step, or why its process has ended; usually empty.
    CompactString remark{};
    /// The `id` of the rule that the step breaks.
    CompactString breaks{};
    /// Lets the code that runs the servers find their state after the event. Not stored in files.
    std::uint32_t token = 0;
    /// The last entry that its snapshot covers; absent if that has not changed.
    std::optional<Index> covered{};
    bool operator==(const LiveDetails&) const = default;
};

/// One thing that happened on a guest. A long log holds millions of them, so rare fields are stored out of line.
struct Observation {
    /// What happened; `report` if only a state was printed.
    EventKind kind = EventKind::report;
    /// The parts of the state that were inferred rather than reported: bits of `part`.
    std::uint8_t follows = 0;
    /// The event that caused it; kNoEvent if there is none, or it is unknown. For a message, it is found automatically.
    EventIndex cause = kNoEvent;
    /// The message in flight that arrived or was lost, by its number; 0 for none.
    std::uint64_t message = 0;
    /// The state afterwards, as far as it is known.
    KnownState state;
    /// How the log ends afterwards; absent if that is not known.
    Boxed<LogEnding> log;
    /// The command that a client handed to it.
    Boxed<Command> command;
    /// A client's request or answer, when it is unknown which server was asked and when.
    Boxed<ClientWord> client;
    /// An action on the guest, or on the network.
    Boxed<Action> action;
    std::vector<Sending> sent;
    /// What the other program says happened, in its own words; usually empty.
    CompactString text;
    /// The line of its log that says so, from 1; 0 for none.
    std::uint64_t line = 0;
    Boxed<LiveDetails> live;
    bool operator==(const Observation&) const = default;

    /// The parts of the state that it reports: bits of `part`.
    [[nodiscard]] std::uint8_t parts() const;
};

/// What is known of a guest's state.
struct Knowledge {
    /// True while all of it is known, so that one can tell what a server that follows Raft would do.
    bool isComplete = false;
    /// The parts that were reported or inferred: bits of `part`.
    std::uint8_t parts = 0;
    /// Which of those were inferred.
    std::uint8_t follows = 0;
    /// The first unknown entry of its log; 0 if all are known.
    Index firstUnknown = 0;
    /// The last entry that a live server has replaced by a snapshot. Its log stays whole here, so that it can be
    /// judged.
    Index covered = 0;
    /// See Hasher::addFields.
    static constexpr std::size_t kEarlyFields = 4;
    bool operator==(const Knowledge&) const = default;

    /// True if a part of the state is known.
    [[nodiscard]] bool has(std::uint8_t each) const { return (parts & each) != 0; }
    /// True if every entry of the log is known.
    [[nodiscard]] bool hasWholeLog() const { return has(part::kLog) && firstUnknown == 0; }
};

} // namespace raft
