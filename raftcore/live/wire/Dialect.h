// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/LiveProgram.h"

#include <map>

// How one program writes what all Rafts have in common.

namespace raft {

/// A program's own names, by the paper's.
using OwnNames = std::map<std::string, std::string, std::less<>>;

/// What a program's variables and fields are, by how they behaved. This comes before what their names suggest.
struct Vocabulary {
    OwnNames variables{};
    OwnNames entry{};
    std::map<MessageKind, OwnNames> messages{};
    /// What tells the last index that a snapshot covers: a variable, or "#" and a field of the first entry; and what to
    /// add to it.
    std::string base{};
    std::int64_t baseShift = 0;
    /// How many entries stand before the first real one after a snapshot.
    std::optional<std::size_t> laterDummies{};
    /// Its commitIndex is a position in the list that a snapshot has left.
    bool isCommitRelative = false;

    [[nodiscard]] const OwnNames& fieldsOf(MessageKind kind) const;
};

/// The lines of all processes, in the order in which they were read.
struct Transcript {
    struct Line {
        /// The position of its process's start.
        std::size_t process = 0;
        std::string text{};
    };
    std::vector<LiveInput> starts{};
    std::vector<Line> lines{};
};

/// The conventions learned from a program's first run, which begins with empty logs. Read-only after that.
struct Dialect {
    LiveTraits traits{.parts = 0};
    bool isLearning = true;
    /// How many entries its log has before the first real one.
    std::optional<std::size_t> dummies{};
    /// Whether a variable always gives the end of the log. Some programs keep deleted entries after that end.
    std::optional<bool> reportsEnd{};
    /// What to add to its commitIndex, and to the indexes in its messages, to get the paper's.
    std::int64_t stateShift = 0;
    std::optional<std::int64_t> messageShift{};
    /// The first request of each kind, and an entry with a command, as the program wrote them.
    std::map<MessageKind, std::string> requests{};
    std::string entry{};
    Vocabulary vocabulary{};
    /// Only kept while it is learning.
    Transcript transcript{};
};

/// Draws the conclusions from the transcript of `playKnownRun`, and ends the learning.
void learnFromKnownRun(Dialect& dialect);

/// A request in the program's own format; nothing if it has sent none of that kind.
std::optional<LiveMessage> madeUpIn(const Dialect& dialect, const Message& message);

} // namespace raft
