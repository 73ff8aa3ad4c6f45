// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"
#include "raftcore/logs/LogReading.h"

#include <expected>
#include <vector>

// Converts the logs of other Raft implementations into runs that open like any other.

namespace raft {

/// A recording, and the run that it describes, computed to its end.
struct ComputedLog {
    Scenario recording;
    Timeline timeline;
    /// The log has its own wording, and no election was recognized in it: the line table is worth a look.
    bool saysLittle = false;
};

/// The most relevant run of a log, as a recording: the first with a wrong step, else the first with one that cannot be
/// told, else the last. Its servers are guests, each wrong step has a caption, and it opens at the first. If no step is
/// wrong, a caption explains why there was no leader for a long time, or quotes the test program. `say` puts the
/// captions into words. Errors are those of `readLog`.
std::expected<ComputedLog, std::vector<Error>> computeLog(std::vector<LogFile> files, const Text::Wording& say,
                                                          const LogReading& how = {});

/// A log, and how to read it.
struct WholeLog {
    std::vector<LogFile> files{};
    LogReading how{};
};

/// The runs of two logs in one recording, each as above: the first is the main branch, the second a branch from the
/// beginning, named after its file. Servers are paired by rank, and take their names from the larger cluster.
std::expected<ComputedLog, std::vector<Error>> runsOfLogs(WholeLog one, WholeLog other, const Text::Wording& say);

} // namespace raft
