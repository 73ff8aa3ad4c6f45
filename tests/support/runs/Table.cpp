// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/runs/Table.h"

#include "raftcore/check/DefectText.h"
#include "tests/support/runs/RandomRun.h"

#include <algorithm>
#include <cstdio>

// Runs each broken Raft until its mistake shows.

namespace tests {

std::optional<std::uint64_t> runsUntilBroken(raft::Defect defect, std::uint64_t seed, std::uint64_t most) {
    const auto& promise = raft::defectText(defect).breaks;
    RunSettings settings;
    settings.defects.insert(defect);
    // A broken log can be noticed before anything wrong is applied.
    settings.afterwards = 1'000;
    for (std::uint64_t run = 0; promise && run < most; ++run) {
        const RunReport report = randomRun(seed + run, settings);
        if (std::find(report.broken.begin(), report.broken.end(), *promise) != report.broken.end())
            return run + 1;
    }
    return std::nullopt;
}

std::uint64_t printTable(std::uint64_t seed, std::uint64_t most) {
    std::uint64_t missing = 0;
    for (std::size_t i = 0; i < raft::kDefects; ++i) {
        const raft::DefectText& about = raft::defectText(static_cast<raft::Defect>(i));
        if (!about.breaks)
            continue;
        const auto runs = runsUntilBroken(static_cast<raft::Defect>(i), seed, most);
        missing += runs ? 0 : 1;
        std::printf("%-24s %-22s %s\n", about.name, raft::propertyText(*about.breaks).title,
                    runs ? std::to_string(*runs).c_str() : "not found");
        std::fflush(stdout);
    }
    return missing;
}

} // namespace tests
