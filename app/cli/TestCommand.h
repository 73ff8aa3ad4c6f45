// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Scenario.h"

#include <QString>

/// `raftarium test`.
namespace raftarium {

struct TestArguments {
    raft::ProgramSource program{};
    bool asJson = false;
    /// Where to write JUnit's XML; empty for nowhere.
    QString junit{};
    /// How long random weather goes on after the situations.
    double minutes = 0;
};

/// Tests somebody's own Raft. Returns the exit status: 0 if all went as in Raft, 1 if not, 2 if it could not be built
/// or started.
int testOwnRaft(const TestArguments& arguments);

} // namespace raftarium
