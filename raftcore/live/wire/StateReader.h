// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/wire/OwnNames.h"

// Follows the state of one process. Internal to raftcore/live/wire.

namespace raft::own {

/// Derives the paper's state from a program's own variables and from the messages that it sent.
class StateReader {
public:
    /// The dialect must outlive this object.
    explicit StateReader(Dialect& dialect) : dialect_(dialect) {}

    /// Takes a line with `state`. An error names the field and what is allowed.
    Expected<void> read(const Json& line, std::uint32_t servers);
    /// Adds the state to an output that already has its messages.
    void addTo(LiveOutput& output);

private:
    struct Found;

    void readCounts(Found& found, const Json& line);
    void readVoteAndRole(Found& found, const Json& line, std::uint32_t servers);
    std::int64_t baseOf(Found& found, const Json* log) const;
    Expected<void> findLog(Found& found, const Json& state);
    void listVariables(Found& found);
    void dropDeleted(std::optional<std::int64_t> last, std::vector<OwnEntry>& entries);
    void readLog(const std::vector<OwnEntry>& entries, std::int64_t base, std::int64_t baseTerm);
    [[nodiscard]] std::string logText() const;
    void infer(const Message& message);

    Dialect& dialect_;
    KnownState said_;
    std::optional<Log> log_;
    /// The entries of the log as they were reported.
    std::vector<OwnEntry> entries_;
    Shared<std::vector<OwnVariable>> variables_;
    /// The result of GetState, and the value of the role variable, which is often a number.
    std::optional<bool> leads_;
    std::optional<Term> claimedTerm_;
    std::string roleValue_;
    /// The role that the server's messages last showed, in which term, and the variable's value at that time.
    Role shown_ = Role::follower;
    Term shownTerm_ = 0;
    std::string shownValue_;
};

} // namespace raft::own
