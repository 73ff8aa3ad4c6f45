// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/KnownState.h"
#include "raftcore/simulation/Cluster.h"
#include "raftcore/values/UnknownField.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

// What a file says about a run besides its events: expectations, and fields that only a newer program understands.

namespace raft {

/// The expected state of servers at one moment; absent fields can have any value.
struct Expectation : KnownState {
    /// The servers; empty means all.
    std::vector<ServerId> servers;
    /// The terms of all entries that the log holds, oldest first.
    std::optional<std::vector<Term>> log;
    /// Values by key; an absent value expects that the key has none.
    std::map<std::string, std::optional<std::string>> keys;
    std::optional<bool> stopped;
    std::optional<std::vector<ServerId>> voters;
    /// The value with which the server answered the last command or read handed to it. The inner optional is empty to
    /// expect that there is no such answer.
    std::optional<std::optional<std::string>> lastAnswer;
    bool operator==(const Expectation&) const = default;
};

/// The value with which a server answered the last command or read handed to it; none when it has not answered, or
/// answered without a value.
std::optional<std::string> lastAnswer(const Cluster& cluster, ServerId server);

/// The terms of all entries that a log holds.
std::vector<Term> heldTerms(const Log& log);

/// One text for each difference between the expected and the actual state; none when all is as expected.
std::vector<Text> differences(const Expectation& expectation, const Cluster& cluster);

/// A note from a file at one place of a branch: an expectation, or unknown fields of the action there.
struct Remark {
    /// For an expectation, how many events have happened before it; for an action, its event.
    EventIndex event = 0;
    std::optional<Expectation> expectation;
    /// The unknown fields of the expectation or, if there is none, of the action.
    std::vector<UnknownField> unknownFields;
    bool operator==(const Remark&) const = default;
};

} // namespace raft
