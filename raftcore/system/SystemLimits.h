// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

// What the machine, the container and the job leave to this process.
namespace raft {

struct SystemLimits {
    static constexpr std::uint64_t kNone = ~std::uint64_t{0};

    /// The bytes that it can still use, and those that it can still reserve.
    std::uint64_t memory = kNone;
    std::uint64_t addressSpace = kNone;
    /// How many processors its control group may keep busy.
    std::uint64_t processors = kNone;
};

/// What the system does not report is no limit. Linux reads them from `proc` and `sys` below `root`.
SystemLimits systemLimits(const std::string& root = {});

} // namespace raft
