// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Log.h"
#include "raftcore/simulation/Event.h"
#include "raftcore/values/Text.h"

// The simulation makes events, but people remember what happened: "S2 was cut off, so its command was lost." A story is
// a list of such steps.

namespace raft {

enum class StoryKind : std::uint8_t {
    start,         ///< what is special about the cluster before the first event
    action,        ///< somebody did something
    election,      ///< the first candidate since the last outcome, or a rival
    noWinner,      ///< a candidate fails
    noMajority,    ///< a candidate cannot reach a majority
    leader,        ///< an election is won
    command,       ///< a command arrives, is refused, or is sent again
    stuck,         ///< a leader cannot commit a command as things stand
    committed,     ///< commands are committed
    overwritten,   ///< a server deletes a command that others may still hold
    lost,          ///< a command will never be committed
    stepsDown,     ///< a leader gives up
    repair,        ///< a leader looks for the end of what a follower shares with it
    snapshot,      ///< a snapshot is taken or sent
    caughtUp,      ///< a log that was behind or wrong equals the leader's
    configuration, ///< a change of members begins, or takes effect
    read,          ///< a read is answered, or cannot be
    detail,        ///< a rule at work that changes nothing for the clients: a late message is ignored
    mistake,       ///< a server leaves out a rule
    violation,     ///< a safety property breaks
    standing,      ///< how things are; only a folded story ends with this
};

/// Its name in JSON: "noWinner".
const char* storyKindName(StoryKind kind);

/// An entry, and where it stands in the logs that hold it.
struct IndexedEntry {
    Index index = 0;
    Entry entry{};
    bool operator==(const IndexedEntry&) const = default;
};

struct StoryStep {
    /// The event after which it is true, and its time.
    EventIndex event = 0;
    Time time = 0;
    StoryKind kind = StoryKind::action;
    /// One sentence, or a few of which the first stands by itself.
    Text text{};
    /// What it is about. The first server is the one that acts. A command that is in no log has the index 0.
    std::vector<ServerId> servers{};
    std::vector<IndexedEntry> commands{};
    /// True for what only sets the scene, such as a blocked message, and for what only repeats the routine.
    bool isMinor = false;
    bool operator==(const StoryStep&) const = default;

    /// Whether it is what an action has led to, rather than a part of the way there.
    [[nodiscard]] bool isOutcome() const;
    /// Whether somebody does something in it.
    [[nodiscard]] bool isAction() const { return kind == StoryKind::action || kind == StoryKind::command; }
};

} // namespace raft
