// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/live/OwnNames.h"

// Follows the state of one process. Internal to raftcore/files/live.

namespace raft::own {

/// The paper's state, out of variables with their author's names and out of the messages that were sent.
class StateReader {
public:
    /// The dialect must outlive this object.
    explicit StateReader(Dialect& dialect) : dialect_(dialect) {}

    /// Takes a line with `state`. An error names the field and what is allowed.
    Expected<void> read(const Json& line, std::uint32_t servers);
    /// Puts the state into an output, which has its messages already.
    void tell(LiveOutput& output);

private:
    struct Found;

    void readCounts(Found& found, const Json& line);
    void readVoteAndRole(Found& found, const Json& line, std::uint32_t servers);
    Expected<void> findLog(Found& found, const Json& state);
    void listVariables(Found& found);
    void cutBehind(std::optional<std::int64_t> last, std::vector<OwnEntry>& entries);
    void readLog(const std::vector<OwnEntry>& entries, std::int64_t base, std::int64_t baseTerm);
    [[nodiscard]] std::string logText() const;
    void infer(const Message& message);

    Dialect& dialect_;
    KnownState said_;
    std::optional<Log> log_;
    /// The entries of the log as they were told.
    std::vector<OwnEntry> entries_;
    Shared<std::vector<OwnVariable>> variables_;
    /// What GetState says, and the value of the variable for the role, which is often a number.
    std::optional<bool> leads_;
    std::string roleValue_;
    /// The role that its messages have last shown, in which term, and what the variable held then.
    Role shown_ = Role::follower;
    Term shownTerm_ = 0;
    std::string shownValue_;
};

} // namespace raft::own
