// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"

#include <QString>
#include <optional>

/// `raftarium test`.
namespace raftarium {

struct TestArguments {
    raft::ProgramSource program{};
    bool asJson = false;
    /// Where to write the JUnit XML report; empty for none.
    QString junit{};
    /// How long to run with random faults after the situations.
    double minutes = 0;
    /// The only part to play, from 0 for A.
    std::optional<std::size_t> part{};
    /// The only situation to play, and where to save its run; usually empty.
    QString situation{};
    QString saved{};
};

/// Tests the user's own Raft. Returns the exit status: 0 if it behaved like Raft, 1 if not, 2 if it could not be built
/// or started.
int testOwnRaft(const TestArguments& arguments);

} // namespace raftarium
