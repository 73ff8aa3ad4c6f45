// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"
#include "raftcore/values/Text.h"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>

// Steps in a log that look wrong, but have another possible reading.

namespace raft {

/// The position of a line in a log.
struct LogPlace {
    /// The position of its file among those that were read together, from 0.
    std::size_t file = 0;
    /// From 1.
    std::size_t line = 0;
    // clang-tidy mistakes the 0 in the generated code for a pointer.
    auto operator<=>(const LogPlace&) const = default; // NOLINT(modernize-use-nullptr)
};

/// A step that would be wrong if it had no excuse.
struct Doubt {
    enum class Step : std::uint8_t { secondLeader, secondVote, olderTerm, ignoredTerm };
    enum class Excuse : std::uint8_t {
        anotherRun,     ///< another run may have begun between the two lines
        sameName,       ///< two servers may share a name
        guessedTerm,    ///< a line does not say in which term it happened
        guessedWho,     ///< a line does not name its server
        lateLine,       ///< a line may have been printed before or after what it reports
        hearsay,        ///< a leader is known only from messages
        unhandled,      ///< a message may have been printed, and then dropped
        guessedMeaning, ///< a value may be that of a message, or of something else
    };
    Step step{};
    /// Absent only for an ignored term that is certain, which no two states show: the judge calls it wrong.
    std::optional<Excuse> excuse{};
    Term term = 0;
    /// The earlier line that it conflicts with.
    LogPlace witness{};
    /// The server that takes the step, as the log calls it; empty for that of the line.
    std::string subject{};

    /// Describes what the step looks like, what else it could be, and what to print to settle it. `line` names the
    /// witness.
    [[nodiscard]] Text textOf(const std::string& server, const std::string& line) const;
};

} // namespace raft
