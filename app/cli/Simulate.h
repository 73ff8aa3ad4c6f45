// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/reports/PrintedRun.h"
#include "raftcore/simulation/ClusterConfiguration.h"
#include "raftcore/simulation/Event.h"

#include <QString>
#include <optional>
#include <string>

/// `raftarium simulate`.
namespace raftarium {

using Output = raft::PrintedRun::Output;

struct SimulateArguments {
    /// The starting point, unless a file gives it; must be valid (`raft::problemsOf` finds nothing).
    raft::ClusterConfiguration configuration;
    /// The scenario file to run; empty for a new cluster.
    QString file;
    /// The branch of the file to run; empty means the main branch.
    std::string branch;
    /// Run until this logical time, in microseconds, including all events at that moment.
    std::optional<raft::Time> untilTime;
    /// Run this many events.
    std::optional<raft::EventIndex> untilEvent;
    raft::PrintedRun::Settings printed;
};

/// How long a cluster without a file runs by default, in microseconds.
inline constexpr raft::Time kDefaultRun = 10'000'000;

/// Runs a cluster without a window and prints the requested output. A file's steps run up to the requested end. Returns
/// the program's exit status.
int simulate(const SimulateArguments& arguments);

} // namespace raftarium
